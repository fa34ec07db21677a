@import io.nonet.reports.internal.html.IndexView
@import io.nonet.reports.internal.html.Page
@import io.nonet.reports.internal.html.Page.Assets
@import io.nonet.reports.model.internal.Words
@param IndexView view
@param Assets assets
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${assets.policy()}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<meta name="generator" content="nonet report">
<title>${view.verdicts()}: ${view.title()}</title>
<style>$unsafe{assets.style()}</style>
</head>
<body>
<header class="verdict v-${view.worst()}">
<h1>${view.title()}</h1>
<p class="outcome">${view.outcome()}</p>
<p class="reason">${view.time()} <bdi>${view.providers()}</bdi></p>
</header>
<main>
@if(!view.problems().isEmpty())
<section id="problems" aria-labelledby="h-problems">
<h2 id="h-problems">Runs without a report</h2>
<ul class="failures">
@for(var problem : view.problems())
<li>${problem}</li>
@endfor
</ul>
</section>
@endif
<section aria-labelledby="h-runs">
<h2 id="h-runs">Runs</h2>
<div class="scroll"><table class="runs">
<thead><tr><th scope="col">Verdict</th><th scope="col">Run</th><th scope="col" class="n">Took</th><th scope="col" class="n">Checks held</th><th scope="col" class="n">Faults</th><th scope="col">Closest to its limit</th><th scope="col" class="n">Started</th></tr></thead>
<tbody>
@for(var row : view.rows())
<tr><td><span class="badge v-${row.verdict()}"><span aria-hidden="true">${Page.icon(row.verdict())}</span> ${row.verdict()}</span></td><th scope="row"><a href="${row.link()}">${row.run().title()}</a>@if(!row.why().isEmpty())<div class="why">${row.why()}</div>@endif</th><td class="n" data-label="Took">${Words.length(row.run().endNanos())}</td><td class="n" data-label="Checks held">${row.run().passedChecks().size()} of ${row.run().checks().size()}</td><td class="n" data-label="Faults">${row.run().allFaults()}</td><td data-label="Closest to its limit">@if(row.closestToLimit().isPresent())<bdi>${Words.name(row.closestToLimit().get().measured().name())}</bdi>: ${row.closestToLimit().get().usedPercent()}@endif</td><td class="n" data-label="Started">${row.run().started().startedAt().toString().substring(11, 19)}</td></tr>
@endfor
</tbody></table></div>
</section>
@template.promises(promises = view.promises())
</main>
</body>
</html>
