package io.nonet.jobs.internal.prepare;

import io.nonet.observe.Finding;
import io.nonet.observe.internal.NoteType;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Lists what Nonet has replaced in order to run a job, such as dummy tasks and placeholder values, and what was therefore not tested.
 *
 * @param standIns whether stand-ins ran in place of their tasks
 * @param madeUp each thing that Nonet made up or changed, without its value
 * @param notChecked what a verdict does not speak of because of these
 * @param gaps what it would speak of, and is not shown. They allow no pass
 */
public record Substitutes(boolean standIns, List<String> madeUp, List<String> notChecked, List<Finding> gaps) {
    public static final Substitutes NONE = new Substitutes(false, List.of(), List.of());

    public Substitutes {
        madeUp = madeUp.stream().distinct().toList();
        notChecked = notChecked.stream().distinct().toList();
        gaps = gaps.stream().distinct().toList();
    }

    /** Creates substitutes that leave no gap in the verdict. */
    public Substitutes(boolean standIns, List<String> madeUp, List<String> notChecked) {
        this(standIns, madeUp, notChecked, List.of());
    }

    public Substitutes and(Substitutes more) {
        return new Substitutes(
                standIns || more.standIns,
                Stream.concat(madeUp.stream(), more.madeUp.stream()).toList(),
                Stream.concat(notChecked.stream(), more.notChecked.stream()).toList(),
                Stream.concat(gaps.stream(), more.gaps.stream()).toList());
    }

    /** Returns a copy with each text changed, such as to hide secrets. */
    Substitutes changing(UnaryOperator<String> change) {
        return new Substitutes(
                standIns,
                madeUp.stream().map(change).toList(),
                notChecked.stream().map(change).toList(),
                gaps.stream()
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
