@import io.nonet.reports.model.Lane
@import io.nonet.reports.model.internal.Words
@param Lane lane
@param long end
<div class="lane"><span class="name" title="${lane.name()}">${lane.name()}</span><svg class="track" role="group" aria-label="${lane.name()}, ${lane.bars().size()} entries">
@for(var bar : lane.bars())
@if(bar.toNanos() == bar.fromNanos())
<svg class="bar moment t-${Words.of(bar.tone())}" x="${Words.percent(bar.fromNanos(), end)}" width="5" data-a="${Words.plainSeconds(bar.fromNanos())}" data-b="${Words.plainSeconds(bar.toNanos())}" role="img" tabindex="-1" aria-label="${bar.describe()}"><rect width="5" height="100%"/></svg>
@else
<svg class="bar t-${Words.of(bar.tone())}" x="${Words.percent(bar.fromNanos(), end)}" width="${Words.percent(bar.toNanos() - bar.fromNanos(), end)}" data-a="${Words.plainSeconds(bar.fromNanos())}" data-b="${Words.plainSeconds(bar.toNanos())}" role="img" tabindex="-1" aria-label="${bar.describe()}"><rect width="100%" height="100%"/>@if(!bar.label().isEmpty())<text x="4" y="50%">${bar.label()}</text>@endif</svg>
@endif
@endfor
</svg></div>
