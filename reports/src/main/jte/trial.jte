@import io.nonet.reports.internal.html.DependencyGraph
@import io.nonet.reports.internal.html.Survival
@import io.nonet.reports.model.RunReport
@import io.nonet.reports.model.internal.TrialClaims
@import io.nonet.reports.model.internal.Words
@param RunReport run
<section id="tried" aria-labelledby="h-tried">
<h2 id="h-tried">Does the job survive?</h2>
<div class="scroll"><table>
<thead><tr><th scope="col">Disturbance</th>@if(Survival.hasSeveralJobs(run.tried()))<th scope="col">Job</th>@endif<th scope="col">Survived</th><th scope="col" class="n">Requests failed</th><th scope="col">May fail</th><th scope="col" class="n">No answer for</th><th scope="col" class="n">Back after</th><th scope="col">Why</th></tr></thead>
<tbody>
@for(var one : Survival.rows(run.tried()))
<tr class="${Survival.survived(one) ? "kept" : "broken"}"><th scope="row">${one.disturbance()}</th>@if(Survival.hasSeveralJobs(run.tried()))<td>${Survival.job(one)}</td>@endif<td>@if(Survival.survived(one))<span class="ok" aria-hidden="true">✓</span> yes@else<strong>${Survival.word(one)}</strong>@endif</td><td class="n">${Survival.requests(one)}</td><td class="rule">${Survival.mayFail(one)}</td><td class="n">${Survival.seconds(one.longestSilence())}</td><td class="n">${Survival.backAfter(one)}</td><td>@for(var line : Survival.lead(one))<p>${line}</p>@endfor@for(var line : one.reason().lines().toList())<p>${line}</p>@endfor@for(var remark : Survival.remarks(one))<p class="note">${remark}</p>@endfor@for(var left : one.leftOver())@if(!one.reason().contains(left))<p class="note">Left over: ${left}</p>@endif@endfor
@if(Survival.pageOf(one, run).isPresent())<p class="note"><a href="${Survival.pageOf(one, run).get()}">Timeline of its cluster</a></p>
@elseif(Survival.failedAt(one, run).isPresent())<p><a class="failure" href="#seen" data-at="${Words.plainSeconds(Survival.failedAt(one, run).get())}"><span class="go">Events at its end</span></a></p>
@endif</td></tr>
@endfor
</tbody></table></div>
@if(Survival.rule(run.tried()).isPresent())
<p class="note">${Survival.rule(run.tried()).get()}</p>
@endif
@template.dependencies(graph = DependencyGraph.of(run.tried()))
@if(!TrialClaims.of(run.tried()).isEmpty())
<h3>Evidence</h3>
<ul>@for(var claim : TrialClaims.of(run.tried()))<li><strong>${TrialClaims.sentence(claim)}</strong> ${claim.evidence()}</li>@endfor</ul>
@endif
@if(!Survival.asked(run.tried()).isEmpty())
<h3>Asked</h3>
<ul>@for(var asked : Survival.asked(run.tried()))<li>${asked}</li>@endfor</ul>
@endif
@if(!Survival.notChecked(run.tried()).isEmpty())
<h3>Out of scope</h3>
<ul>@for(var gap : Survival.notChecked(run.tried()))<li>${gap}</li>@endfor</ul>
@endif
@if(!Survival.clusters(run.tried()).isEmpty())
<h3>Tried on</h3>
<ul>@for(var cluster : Survival.clusters(run.tried()))<li>${cluster}</li>@endfor</ul>
@endif
</section>
