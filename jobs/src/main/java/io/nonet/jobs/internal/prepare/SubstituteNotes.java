package io.nonet.jobs.internal.prepare;

import io.nonet.observe.Finding;
import io.nonet.observe.internal.NoteType;
import io.nonet.scenarios.workload.Substitutes;
import java.util.List;
import java.util.function.UnaryOperator;

/** Makes and rewords the {@link Substitutes} of a job. */
final class SubstituteNotes {
    private SubstituteNotes() {}

    /** Returns a copy with each text changed, such as to hide secrets. */
    static Substitutes changing(Substitutes substitutes, UnaryOperator<String> change) {
        return new Substitutes(
                substitutes.standIns(),
                substitutes.madeUp().stream().map(change).toList(),
                substitutes.notChecked().stream().map(change).toList(),
                substitutes.gaps().stream()
                        .map(gap -> new Finding(gap.id(), gap.kind(), change.apply(gap.text()), gap.duration()))
                        .toList());
    }

    static Substitutes ofGaps(NoteType type, List<String> texts) {
        return new Substitutes(
                false, List.of(), List.of(), texts.stream().map(type::note).toList());
    }

    static Substitutes of(List<String> madeUp) {
        return new Substitutes(false, madeUp, List.of());
    }
}
