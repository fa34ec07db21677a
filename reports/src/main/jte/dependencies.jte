@import io.nonet.reports.internal.html.DependencyGraph
@param DependencyGraph graph
@if(!graph.arrows().isEmpty())
<h3 id="h-calls">Who calls whom, and whether the caller survived</h3>
<div class="scroll"><svg class="calls" width="${graph.width()}" height="${graph.height()}" role="group" aria-labelledby="h-calls">
<defs><marker id="tip" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="5" markerHeight="5" orient="auto"><polygon points="0,0 8,4 0,8"></polygon></marker></defs>
@for(var arrow : graph.arrows())
<g class="call-${arrow.style()}"><title>${arrow.from().name()} calls ${arrow.to().name()}</title><path d="${arrow.path()}" marker-end="url(#tip)"></path><text x="${arrow.middleX()}" y="${arrow.middleY() - 7}">${arrow.label()}</text></g>
@endfor
@for(var box : graph.boxes())
<g><title>${box.name()}</title><rect x="${box.x()}" y="${box.y()}" width="${DependencyGraph.WIDTH}" height="${DependencyGraph.HEIGHT}" rx="6"></rect><text x="${box.x() + DependencyGraph.WIDTH / 2}" y="${box.y() + 21}">${box.label()}</text></g>
@endfor
</svg></div>
@endif
