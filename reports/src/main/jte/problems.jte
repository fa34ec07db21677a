@import io.nonet.reports.model.internal.ProblemWords
@import io.nonet.reports.internal.html.Survival
@import io.nonet.reports.model.RunReport
@import io.nonet.reports.model.internal.Words
@param RunReport run
@if(!run.diagnosis().problems().isEmpty())
<section id="problems" aria-labelledby="h-problems">
<h2 id="h-problems">Problems</h2>
<ol>
@for(var problem : run.diagnosis().problems())
<li><h3>${ProblemWords.heading(problem, Words::fileName)}</h3>
<p>${ProblemWords.whatHappened(problem)}</p>
@if(ProblemWords.why(problem).isPresent())
<p><strong>Why:</strong> ${ProblemWords.why(problem).get()}</p>
@endif
@for(var text : ProblemWords.more(problem))
<p><strong>Also:</strong> ${text}</p>
@endfor
@if(problem.remedy().isPresent())
<p><strong>Fix:</strong> ${problem.remedy().get()}</p>
@endif
@for(var change : problem.changes())
<p>${ProblemWords.heading(change, Words.fileName(problem.file()))}</p>
<pre>${ProblemWords.lines(change)}</pre>
@endfor
@if(ProblemWords.log(problem).isPresent())
<p class="note">${ProblemWords.log(problem).get()}</p>
@endif
</li>
@endfor
</ol>
</section>
@endif
@if(!Survival.otherChanges(run).isEmpty())
<section id="advice" aria-labelledby="h-advice">
<h2 id="h-advice">What ${run.diagnosis().problems().isEmpty() ? "" : "else "}to change in the job file</h2>
@if(Survival.otherChanges(run).get(0).edit().isEmpty())
<p class="note">This run is from an earlier release, so each change stands for one disturbance alone. Give a group that keeps data no second instance and no canary.</p>
@endif
@for(var advice : Survival.otherChanges(run))
<p><strong>${advice.stanza()}</strong>${Survival.where(advice.location())}: ${advice.why()}</p>
<pre>${advice.lines()}</pre>
@endfor
</section>
@endif
