@import gg.jte.support.ForSupport
@import io.nonet.reports.internal.html.Page
@import io.nonet.reports.internal.html.Page.Assets
@import io.nonet.reports.internal.html.Survival
@import io.nonet.reports.model.RequestStats.Counts
@import io.nonet.reports.summary.internal.Narrative
@import io.nonet.reports.model.internal.RehearsalSummary
@import io.nonet.reports.model.RunReport
@import io.nonet.reports.model.RunReport.BoundedMeasurement
@import io.nonet.reports.model.internal.Words
@import java.util.List
@param RunReport run
@param Assets assets
@param String index
!{var begun = run.started().startedAt();}
!{var end = run.endNanos();}
!{var narrative = Narrative.ofPage(run);}
!{var failures = Survival.otherFailures(run);}
!{var rehearsal = Narrative.rehearsal(run);}
!{var verdictWords = rehearsal.map(RehearsalSummary::result).orElse(run.ending().word());}
!{var taskFiles = run.taskFiles();}
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${assets.policy()}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<meta name="generator" content="nonet report">
<title>${verdictWords} – ${narrative.title()}</title>
<style>$unsafe{assets.style()}</style>
</head>
<body data-end="${Words.plainSeconds(end)}" data-begun="${begun.toString()}">
<a class="skip" href="#timeline">Skip to the timeline</a>
<header class="verdict v-${run.ending().word()}">
@if(!index.isEmpty())<a id="index" href="${index}">All runs</a>@endif
<p class="badge"><span aria-hidden="true">${Page.icon(run.ending().word())}</span> ${verdictWords}</p>
<h1>${narrative.title()}</h1>
<p class="outcome">${narrative.outcome()}</p>
@if(rehearsal.isPresent())
@for(var runbook : rehearsal.get().runbooks())
@if(runbook.failed().filter(step -> step <= runbook.steps().size()).isPresent())
<p class="first-failure"><a href="#runbook">Failed step:</a> ${runbook.steps().get(runbook.failed().get() - 1)}</p>
@endif
@endfor
@elseif(!run.ending().byHand() && run.diagnosis().problems().isEmpty() && !failures.isEmpty() && !narrative.outcome().contains(Page.gist(failures.getFirst().why())))
<p class="first-failure">${Page.gist(failures.getFirst().why())} <a href="#failures">See the failures</a></p>
@endif
@if(!narrative.reason().isEmpty())
<p class="reason">${narrative.reason()}</p>
@endif
@if(!run.outcome().events().isEmpty() || !run.outcome().gaps().isEmpty())
<h2 class="part">What the cluster did</h2>
<ul class="story" id="outcome">
@for(var event : run.outcome().events())
<li>${Narrative.dated(run, event.fromNanos(), event.text())}@if(!event.lines().isEmpty())<pre>${String.join("\n", event.lines())}</pre>@endif</li>
@endfor
@for(var gap : run.outcome().gaps())
<li><em>${gap}</em></li>
@endfor
</ul>
<h2 class="part">What was done to it</h2>
@endif
@if(!narrative.story().isEmpty())
<ul class="story">
@for(var sentence : narrative.story())
<li>${sentence}</li>
@endfor
</ul>
@endif
<dl class="facts">
<div><dt>Took</dt><dd>${Words.length(end)}</dd></div>
<div><dt>Started</dt><dd><time datetime="${run.started().startedAt().toString()}">${run.started().startedAt().toString().substring(0, 19).replace('T', ' ')} UTC</time></dd></div>
@if(run.started().seed().isPresent())
<div><dt>Seed</dt><dd>${run.started().seed().get().toString()}</dd></div>
@endif
<div><dt>Nodes</dt><dd>${run.started().nodes().size()}</dd></div>
@if(run.placed().isPresent() && run.placed().get().like().isPresent())
<div><dt>Agents like</dt><dd><bdi>${run.placed().get().like().get()}</bdi></dd></div>
@endif
@for(var version : run.started().versions().entrySet())
<div><dt>${version.getKey()}</dt><dd>${version.getValue()}</dd></div>
@endfor
@for(var image : run.started().images().entrySet())
<div><dt>${image.getKey()}</dt><dd title="${image.getValue()}">${Words.digest(image.getValue())}</dd></div>
@endfor
<div><dt>Checks</dt><dd>@if(run.checks().isEmpty())none@else${run.passedChecks().size()} of ${run.checks().size()} held${run.leftOut().results() > 0 ? ", of those on this page" : ""}@endif</dd></div>
@if(!run.faults().isEmpty())<div><dt>Faults</dt><dd>${run.allFaults()}</dd></div>@endif
@if(run.requests().total().total() > 0)<div><dt>Requests</dt><dd>${run.requests().total().total()}</dd></div>@endif
</dl>
<p class="repeat"><span class="label">${run.ending().byHand() ? "Launched with:" : "Run it again:"}</span> <bdi><code id="command">${run.started().command()}</code></bdi> <button type="button" id="copy" hidden>Copy</button></p>
</header>
<nav aria-label="Sections">
@if(rehearsal.isPresent())<a href="#change">Result</a> @if(!rehearsal.get().runbooks().isEmpty())<a href="#runbook">Runbook</a>@endif@elseif(!run.diagnosis().problems().isEmpty())<a href="#problems">Problems</a>@endif
@if(!failures.isEmpty())<a href="#failures">Failures</a>@endif
@if(!taskFiles.isEmpty())<a href="#tasks">Tasks</a>@endif
<a href="#timeline">Timeline</a> <a href="#clients">Clients</a> @if(!run.commands().isEmpty())<a href="#commands">Commands</a> @endif<a href="#proved">Checks</a> @if(!run.measurements().isEmpty())<a href="#budgets">Figures</a>@endif @if(!run.histories().isEmpty())<a href="#histories">Histories</a> @endif<a href="#seen">Events</a> <a href="#made-of">Environment</a>
</nav>
<main>
@if(rehearsal.isPresent())
@template.rehearsal(run = run, rehearsal = rehearsal.get())
@else
@template.problems(run = run)
@if(!run.tried().isEmpty())
@template.trial(run = run)
@endif
@endif
@if(!failures.isEmpty())
<section id="failures" aria-labelledby="h-failures">
<h2 id="h-failures">Failures</h2>
<ol class="failures">
@for(var failure : failures)
<li><a class="failure" href="#seen" data-at="${Words.plainSeconds(failure.nanos())}"><time>${Words.timeOfDay(begun, failure.nanos())}, ${Words.at(failure.nanos())}</time> <strong><bdi>${failure.what()}</bdi></strong> <span class="go">show the events 5 s before and after</span></a>
@if(!failure.why().isBlank())<pre>${failure.why().strip()}</pre>@endif
</li>
@endfor
</ol>
@if(run.leftOut().failures() > 0)
<p class="note">${run.leftOut().failures()} more are in run.json beside this page.</p>
@endif
</section>
@endif
@if(!taskFiles.isEmpty())
<section id="tasks" aria-labelledby="h-tasks">
<h2 id="h-tasks">Tasks</h2>
<ul class="tasks">
@for(var folder : taskFiles.entrySet())
<li>@if(folder.getKey().isEmpty())The cluster:@else<code>${folder.getKey()}</code>@endif
@for(var file : folder.getValue())
<a href="${file}">${file.substring(file.lastIndexOf('/') + 1, file.length() - ".txt".length())}</a>
@endfor
</li>
@endfor
</ul>
</section>
@endif
<section id="timeline" aria-labelledby="h-timeline">
<h2 id="h-timeline">Timeline</h2>
<div class="tools" role="toolbar" aria-label="Time shown" hidden>
<button type="button" data-zoom="in" title="Zoom in (+)">+</button><button type="button" data-zoom="out" title="Zoom out (−)">−</button><button type="button" data-zoom="left" title="Earlier (Shift+←)">◀</button><button type="button" data-zoom="right" title="Later (Shift+→)">▶</button><button type="button" data-zoom="all" title="Whole run (0)">All</button>
<output id="window" aria-live="polite"></output>
<span class="hint">Zoom with + and −, by dragging or by a double click. Shift-drag to move, arrow keys to go from bar to bar.</span>
</div>
<svg class="defs" width="0" height="0" aria-hidden="true"><defs>
<pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="hatch-bg" width="6" height="6"/><rect class="hatch-line" width="2" height="6"/></pattern>
<pattern id="ice" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="ice-bg" width="6" height="6"/><rect class="ice-line" width="1.5" height="6"/></pattern>
</defs></svg>
<div id="lanes">
<div class="lane axis" aria-hidden="true"><span class="name">seconds</span><svg class="track" id="axis"></svg></div>
@for(var group : run.lanes())
<h3 class="group">${group.name()}@if(group.leftOut() > 0) <span class="more">and ${group.leftOut()} more in run.json</span>@endif</h3>
@for(var lane : group.eventful())
@template.lane(lane = lane, end = end)
@endfor
@if(!group.quiet().isEmpty())
<details class="quiet"><summary>${group.quietLabel()}</summary>
@for(var lane : group.quiet())
@template.lane(lane = lane, end = end)
@endfor
</details>
@endif
@endfor
<div id="clients">
<h3 class="group">Clients</h3>
@if(run.requests().total().total() == 0)
<p class="empty">No client sent a request.</p>
@else
<div class="chart" id="rate" role="img" aria-label="Requests per second: ${run.requests().total().ok()} answered, ${run.requests().total().fail()} failed, ${run.requests().total().info()} with an unknown outcome." data-step="${Words.plainSeconds(run.requests().intervalNanos())}" data-ok="${run.requests().series(Counts::ok)}" data-fail="${run.requests().series(Counts::fail)}" data-info="${run.requests().series(Counts::info)}"><span class="name">requests per second</span></div>
<div class="chart" id="latency" role="img" aria-label="Latency of answered requests: median ${Words.rough(run.requests().total().latencies().p50())} ms, 99 % within ${Words.rough(run.requests().total().latencies().p99())} ms, at most ${Words.rough(run.requests().total().latencies().max())} ms." data-p50="${run.requests().series(counts -> counts.latencies().p50())}" data-p99="${run.requests().series(counts -> counts.latencies().p99())}" data-max="${run.requests().series(counts -> counts.latencies().max())}"><span class="name">latency of answers, ms</span></div>
@endif
</div>
</div>
@if(run.requests().total().total() > 0)
<details id="numbers"><summary>The charts in numbers</summary>
<div class="scroll"><table>
<caption>Requests that ended within ${Words.length(run.requests().rowNanos())} from each time on; latencies of those that were answered, in milliseconds</caption>
<thead><tr><th scope="col">From</th><th scope="col">Answered</th><th scope="col">Failed</th><th scope="col">Unknown</th><th scope="col">p50</th><th scope="col">p99</th><th scope="col">max</th></tr></thead>
<tbody>
@for(var row : ForSupport.of(run.requests().rows()))
!{var latencies = row.get().latencies();}
<tr><th scope="row">${Words.at(row.getIndex() * run.requests().rowNanos())}</th><td>${row.get().ok()}</td><td>${row.get().fail()}</td><td>${row.get().info()}</td>@if(row.get().ok() > 0)<td>${Words.rough(latencies.p50())}</td><td>${Words.rough(latencies.p99())}</td><td>${Words.rough(latencies.max())}</td>@else<td>–</td><td>–</td><td>–</td>@endif</tr>
@endfor
</tbody></table></div></details>
<div class="scroll"><table>
<caption>Requests by operation; latencies of those that were answered, in milliseconds</caption>
<thead><tr><th scope="col">Operation</th><th scope="col" class="n">Answered</th><th scope="col" class="n">Failed</th><th scope="col" class="n">Unknown</th><th scope="col" class="n">p50</th><th scope="col" class="n">p90</th><th scope="col" class="n">p99</th><th scope="col" class="n">max</th></tr></thead>
<tbody>
@for(var named : run.requests().operations().entrySet())
!{var operation = named.getValue();}
<tr><th scope="row">${named.getKey()}</th><td class="n">${operation.ok()}</td><td class="n">${operation.fail()}</td><td class="n">${operation.info()}</td>@if(operation.ok() > 0)<td class="n">${Words.rough(operation.latencies().p50())}</td><td class="n">${Words.rough(operation.latencies().p90())}</td><td class="n">${Words.rough(operation.latencies().p99())}</td><td class="n">${Words.rough(operation.latencies().max())}</td>@else<td class="n">–</td><td class="n">–</td><td class="n">–</td><td class="n">–</td>@endif</tr>
@endfor
</tbody></table></div>
@if(!run.requests().errors().isEmpty())
<p class="errors">Errors: @for(var error : run.requests().errors().entrySet())<span><bdi><code>${error.getKey()}</code></bdi> × ${error.getValue().toString()}</span> @endfor</p>
@endif
@endif
</section>
@if(!run.commands().isEmpty())
<section id="commands" aria-labelledby="h-commands">
<h2 id="h-commands">Commands</h2>
<div class="scroll"><table>
<thead><tr><th scope="col" class="n">Time</th><th scope="col" class="n">At</th><th scope="col">Command</th><th scope="col" class="n">Took</th><th scope="col">Result</th></tr></thead>
<tbody>
@for(var command : Page.rows(run.commands()))
<tr class="${command.failed() ? "broken" : "kept"}"><td class="n">${Words.timeOfDay(begun, command.fromNanos())}</td><td class="n">${Words.at(command.fromNanos())}</td><td><bdi><code>nonet ${command.line()}</code></bdi></td><td class="n">${command.exitCode().isPresent() ? Words.length(command.toNanos() - command.fromNanos()) : "–"}</td><td>${command.result()}</td></tr>
@endfor
</tbody></table></div>
@if(!Page.missingRows(run.commands()).isEmpty())
<p class="note"><code>nonet report --format md</code> lists all ${run.commands().size()} commands.</p>
@endif
</section>
@endif
<section id="proved" aria-labelledby="h-proved">
<h2 id="h-proved">Checks that held</h2>
@if(run.passedChecks().isEmpty())
<p class="empty">None.</p>
@endif
<ul class="proved">
@for(var check : Page.rows(run.passedChecks()))
<li><span class="ok" aria-hidden="true">✓</span> <bdi>${Words.name(check.last())}</bdi>@if(check.held() > 1) <span class="times">× ${check.held()}</span>@endif</li>
@endfor
</ul>
<p class="note">${Page.missingRows(run.passedChecks())}</p>
@if(run.leftOut().results() > 0)
<p class="note">This page leaves out ${run.leftOut().results()} checks, promises, figures, steps and phases. They are in run.json beside it.</p>
@endif
@if(!run.faults().isEmpty())
<h3>Faults</h3>
<ul class="faults">
@for(var fault : Page.rows(Narrative.activeFirst(run)))
<li><strong><bdi title="${String.join(", ", fault.targets())}">${fault.name()}</bdi></strong>@if(!fault.proof().isBlank()) – <bdi>${fault.proof()}</bdi>@endif@if(!fault.missingStage().isEmpty()) <span class="missing">${fault.missingStage()}</span>@endif <span class="stages">${Narrative.dated(run, fault.fromNanos(), fault.stageTimes())}</span></li>
@endfor
</ul>
<p class="note">${Page.missingRows(run.allFaults())}</p>
@endif
</section>
@template.promises(promises = Page.rows(run.brokenPromisesFirst()))
@if(!Page.missingRows(run.brokenPromisesFirst()).isEmpty())
<p class="note">${Page.missingRows(run.brokenPromisesFirst())}</p>
@endif
@if(!run.measurements().isEmpty())
<section id="budgets" aria-labelledby="h-budgets">
<h2 id="h-budgets">Figures</h2>
@if(!run.overLimitFirst().isEmpty())
<div class="scroll"><table>
<thead><tr><th scope="col">Figure</th><th scope="col" class="n">Measured</th><th scope="col" class="n">Limit</th><th scope="col" class="n">Used</th><th scope="col"><span class="hidden">Chart</span></th><th scope="col">How the limit is calculated</th></tr></thead>
<tbody>
@for(var figure : Page.rows(run.overLimitFirst()))
<tr class="${figure.withinBound() ? "kept" : "broken"}"><th scope="row">${Words.name(figure.measured().name())}</th><td class="n">${Words.amount(figure.measured())}</td><td class="n">${Words.limit(figure.bound())}</td><td class="n">${figure.usedPercent()}@if(!figure.withinBound()) <strong>over</strong>@endif</td><td><svg class="meter" viewBox="0 0 100 8" preserveAspectRatio="none" aria-hidden="true"><rect class="whole" width="100" height="8"/><rect class="value" width="${figure.valueMark()}" height="8"/><rect class="bound" x="${figure.boundMark()}" width="${BoundedMeasurement.MARK_WIDTH}" height="8"/></svg></td><td class="formula">${figure.bound().formula()}</td></tr>
@endfor
</tbody></table></div>
<p class="note">${Page.missingRows(run.overLimitFirst())}</p>
@endif
@if(!run.otherMeasurements().isEmpty())
<h3>Figures without a limit</h3>
<dl class="facts">
@for(var figure : Page.rows(run.otherMeasurements()))
<div><dt>${Words.name(figure.name())}</dt><dd><bdi>${Words.amount(figure)}</bdi></dd></div>
@endfor
</dl>
<p class="note">${Page.missingRows(run.otherMeasurements())}</p>
@endif
</section>
@endif
@if(!run.histories().isEmpty())
<section id="histories" aria-labelledby="h-histories">
<h2 id="h-histories">Histories</h2>
@for(var history : run.histories())
!{var verdict = Words.of(history.judged().verdict());}
<article class="history">
<h3><span class="badge v-${verdict}"><span aria-hidden="true">${Page.icon(verdict)}</span> ${verdict}</span> <bdi>${history.judged().name()}</bdi></h3>
<p class="note"><bdi>${history.judged().reason()}</bdi>: ${history.operations()} operations of model <bdi>${history.judged().model()}</bdi>@if(!history.judged().keys().isEmpty()), keys <bdi>${String.join(", ", Page.rows(history.judged().keys()))}</bdi> ${Page.missingRows(history.judged().keys())}@endif</p>
@for(var window : history.windows())
<figure class="window">
<figcaption>@if(window.key().isPresent())key <bdi><code>${window.key().get()}</code></bdi>: @endif${window.reason()}</figcaption>
@if(window.clients().isEmpty())
<p class="empty">The run file has none of its operations.</p>
@else
<p class="tools" hidden><button type="button" class="show-time" data-a="${Words.plainSeconds(window.shownFromNanos())}" data-b="${Words.plainSeconds(window.shownToNanos())}">Show this time in the timeline</button></p>
<div class="operations">
<div class="lane ends" aria-hidden="true"><span class="name"></span><span class="track"><span>${Words.precise(window.shownFromNanos())}</span><span>the violation is marked</span><span>${Words.precise(window.shownToNanos())}</span></span></div>
@for(var client : window.clients().entrySet())
<div class="lane"><span class="name" title="${client.getKey()}">${client.getKey()}</span><svg class="track" role="group" aria-label="${client.getKey()}, ${client.getValue().size()} operations">
<rect class="marked-time" x="${window.position(window.fromNanos())}" width="${window.width(window.fromNanos(), window.toNanos())}" height="100%"/>
@for(var one : client.getValue())
<svg class="op o-${Words.of(one.request().outcome())}${one.marked() ? " in-window" : ""}" x="${window.position(one.fromNanos())}" width="${window.width(one.fromNanos(), one.toNanos())}" role="img" aria-label="${one.describe()}"><title>${one.describe()}</title><rect width="100%" height="100%"/><text x="4" y="50%">${one.words()}</text></svg>
@endfor
</svg></div>
@endfor
</div>
@if(window.leftOut() > 0)
<p class="note">${window.leftOut()} more operations are in run.json.</p>
@endif
<div class="scroll"><table>
<caption>The operations that show the violation, by the time they began</caption>
<thead><tr><th scope="col">Client</th><th scope="col">Operation</th><th scope="col">Server</th><th scope="col">Outcome</th><th scope="col" class="n">From</th><th scope="col" class="n">To</th></tr></thead>
<tbody>
@for(var one : window.marked())
<tr><th scope="row">${one.client()}</th><td><code>${one.words()}</code></td><td>${one.target()}</td><td>${one.outcome()}</td><td class="n">${Words.precise(one.fromNanos())}</td><td class="n">${Words.precise(one.toNanos())}</td></tr>
@endfor
</tbody></table></div>
@endif
</figure>
@endfor
@if(history.violation() && history.windowsLeftOut() > 0)
<p class="note">nonet judge shows ${history.windowsLeftOut()} more violations.</p>
@endif
@if(!history.clients().isEmpty())
<details open="${!history.violation()}"><summary>The operations of each client over the whole run</summary>
<div class="operations">
@for(var lane : history.clients())
<div class="lane"><span class="name" title="${lane.name()}">${lane.name()}</span><svg class="track" role="group" aria-label="${lane.name()}">
@for(var bar : lane.bars())
<svg class="bar t-${Words.of(bar.tone())}" x="${Words.percent(bar.fromNanos(), end)}" width="${Words.percent(bar.toNanos() - bar.fromNanos(), end)}" role="img" aria-label="${bar.describe()}"><title>${bar.describe()}</title><rect width="100%" height="100%"/></svg>
@endfor
</svg></div>
@endfor
</div></details>
@endif
</article>
@endfor
@if(run.leftOut().histories() > 0)
<p class="note">${run.leftOut().histories()} more histories are in run.json.</p>
@endif
</section>
@endif
<section id="seen" aria-labelledby="h-seen" tabindex="-1">
<h2 id="h-seen">Events</h2>
<div class="tools" id="filters" hidden>
<label>Find <input type="search" id="find" autocomplete="off"></label>
<span id="kinds" role="group" aria-label="Kinds"></span>
<button type="button" id="everything">The whole run</button>
<output id="shown" aria-live="polite"></output>
</div>
@if(run.leftOut().entries() > 0)
<p class="note">This page shows ${run.entries().size()} of ${run.entries().size() + run.leftOut().entries()} events, ${run.ending().byHand() ? "without the log lines that repeat. All are in commands/ and nodes/" : "those near failures first. All are in run.json"} beside it.</p>
@endif
<div class="scroll"><table class="log">
<thead><tr><th scope="col">Time, UTC</th><th scope="col">Kind</th><th scope="col">Where</th><th scope="col">What</th></tr></thead>
<tbody id="rows">
@for(var entry : run.entries())
<tr class="k-${Words.of(entry.kind())}" data-t="${Words.plainSeconds(entry.nanos())}"><td class="n">${Words.timeOfDay(begun, entry.nanos()).replace(" UTC", "")} ${Words.at(entry.nanos())}</td><td>${Words.of(entry.kind())}</td><td>${entry.source()}</td><td class="text">${entry.text()}</td></tr>
@endfor
</tbody></table></div>
</section>
<section id="made-of" aria-labelledby="h-made-of">
<h2 id="h-made-of">Environment</h2>
<dl class="parts">
<div><dt>Run</dt><dd><bdi><code>${run.started().runId()}</code></bdi>, ${run.observations()} observations</dd></div>
@if(run.placed().isPresent())
<div><dt>Provider</dt><dd><bdi>${run.placed().get().where()}</bdi></dd></div>
@endif
@for(var image : run.started().images().entrySet())
<div><dt>Image ${image.getKey()}</dt><dd><code>${image.getValue()}</code></dd></div>
@endfor
<div><dt>Nodes</dt><dd>@for(var node : run.started().nodes())<span class="node"><bdi><code>${node.name()}</code></bdi> ${node.role()}</span> @endfor</dd></div>
</dl>
!{var differences = run.placed().map(Words::differences).orElse(List.of());}
@if(!differences.isEmpty())
<details><summary>Differences from a stock install: ${differences.size()}</summary>
<ul>@for(var difference : differences)<li>${difference}</li>@endfor</ul></details>
@endif
@if(!run.attachments().isEmpty())
<details><summary>${run.attachments().size()} files with logs and states</summary>
<ul class="files">
@for(var file : run.attachments())
<li><a href="${file}">${file}</a></li>
@endfor
</ul></details>
@endif
</section>
</main>
<div id="tip" role="tooltip" hidden></div>
@for(String script : assets.scripts())
<script>$unsafe{script}</script>
@endfor
</body>
</html>
