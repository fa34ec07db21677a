package io.nonet.scenarios.workload;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What ran in place of things that jobs name.
 *
 * @param standIns whether stand-ins ran in place of their tasks
 * @param madeUp each thing that Nonet made up or changed, without its value
 * @param notChecked what a verdict does not cover because of these
 */
public record Substitutes(boolean standIns, List<String> madeUp, List<String> notChecked) {
    public static final Substitutes NONE = new Substitutes(false, List.of(), List.of());

    public Substitutes {
        madeUp = madeUp.stream().distinct().toList();
        notChecked = notChecked.stream().distinct().toList();
    }

    public Substitutes and(Substitutes more) {
        return new Substitutes(
                standIns || more.standIns,
                Stream.concat(madeUp.stream(), more.madeUp.stream()).toList(),
                Stream.concat(notChecked.stream(), more.notChecked.stream()).toList());
    }

    /** The same with each text changed, such as to hide secrets. */
    Substitutes changing(UnaryOperator<String> change) {
        return new Substitutes(
                standIns,
                madeUp.stream().map(change).toList(),
                notChecked.stream().map(change).toList());
    }

    static Substitutes of(List<String> madeUp) {
        return new Substitutes(false, madeUp, List.of());
    }
}
