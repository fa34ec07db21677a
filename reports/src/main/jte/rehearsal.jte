@import gg.jte.support.ForSupport
@import io.nonet.reports.internal.html.Survival
@import io.nonet.reports.model.internal.RehearsalSummary
@import io.nonet.reports.model.RunReport
@import java.util.Optional
@param RunReport run
@param RehearsalSummary rehearsal
<section id="change" aria-labelledby="h-change">
<h2 id="h-change">What the rehearsal showed</h2>
@for(var line : rehearsal.problem().orElse("").lines().toList())
<p class="problem">${line}</p>
@endfor
@for(var text : rehearsal.details())
<p>${text}</p>
@endfor
@if(!run.tried().isEmpty())
<details><summary>What was asked of the jobs, and what is out of scope</summary>
<ul>@for(var asked : Survival.asked(run.tried()))<li>Asked: ${asked}</li>@endfor@for(var gap : Survival.notChecked(run.tried()))<li>Out of scope: ${gap}</li>@endfor@for(var cluster : Survival.clusters(run.tried()))<li>Tried on ${cluster}</li>@endfor</ul></details>
@endif
</section>
@if(!rehearsal.runbooks().isEmpty())
<section id="runbook" aria-labelledby="h-runbook">
<h2 id="h-runbook">Runbook</h2>
@for(var runbook : rehearsal.runbooks())
<h3>${runbook.title()}</h3>
<ol>
@for(var step : ForSupport.of(runbook.steps()))
@if(runbook.failed().equals(Optional.of(step.getIndex() + 1)))
<li class="failure-step">${step.get()} <strong>✗ failed: the problem showed here</strong></li>
@else
<li>${step.get()}</li>
@endif
@endfor
</ol>
@endfor
</section>
@endif
