@import io.nonet.reports.internal.html.Page.Assets
@import io.nonet.pipeline.internal.report.RepositoryReport
@import io.nonet.reports.model.internal.Words
@param RepositoryReport report
@param Assets assets
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${assets.policy()}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<meta name="generator" content="nonet try">
<title>nonet try: ${report.sentence()}</title>
<style>$unsafe{assets.style()}</style>
</head>
<body>
<header class="verdict v-${report.status().map(Words::of).orElse("not-tried")}">
<h1>nonet try</h1>
<p class="outcome">${report.sentence()}</p>
@for(var note : report.notes())
<p class="reason">${note}</p>
@endfor
</header>
<main>
<section aria-labelledby="h-jobs">
<h2 id="h-jobs">Jobs</h2>
<div class="scroll"><table class="runs">
<thead><tr><th scope="col">Status</th><th scope="col">Job</th><th scope="col">Result</th><th scope="col">Findings</th><th scope="col" class="n">Took</th></tr></thead>
<tbody>
@for(int i = 0; i < report.jobs().size(); i++)
!{var job = report.jobs().get(i);}
<tr><td><span class="badge v-${Words.of(job.status())}">${job.status().word()}</span></td><th scope="row"><a href="#job-${i}">${job.name()}</a></th><td>${job.result()}</td><td>${job.findingIds()}</td><td class="n">${Words.length(job.took().toNanos())}</td></tr>
@endfor
</tbody></table></div>
</section>
@for(int i = 0; i < report.jobs().size(); i++)
!{var job = report.jobs().get(i);}
<section id="job-${i}">
<h2>${job.name()}: ${job.result()}</h2>
<p class="note">${String.join(", ", job.files())}@if(job.run().isPresent()) · <a href="${job.run().get()}/report.html">Report of its run</a>@endif</p>
<ul class="failures">
@for(var finding : job.findingsWithoutRepeats())
<li><strong>${finding.title()}</strong> at ${finding.place().toString()}@if(finding.acceptedBecause().isPresent()), accepted: ${finding.acceptedBecause().get()}@endif<pre>${finding.description()}</pre></li>
@endfor
</ul>
@for(var gap : job.notChecked())
<p class="note">Out of scope: ${gap}</p>
@endfor
</section>
@endfor
</main>
</body>
</html>
