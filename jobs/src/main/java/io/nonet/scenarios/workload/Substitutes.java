package io.nonet.scenarios.workload;

import io.nonet.observe.Finding;
import java.util.List;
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
}
