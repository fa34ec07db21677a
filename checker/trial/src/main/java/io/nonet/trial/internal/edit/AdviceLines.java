package io.nonet.trial.internal.edit;

import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.jobs.internal.edit.Statement;
import java.util.List;
import java.util.Optional;

/** Finds the lines of a job file that a suggested change (advice, written as HCL) would alter. */
public final class AdviceLines {
    private AdviceLines() {}

    /**
     * The lines of the attributes that have another value than the advised one. None if the advice only adds lines, or the text is not HCL.
     *
     * @param lines as for {@link AdviceEditor#merge}
     */
    public static List<Integer> in(String text, String lines) {
        try {
            List<Statement> own = attributes(Statement.file(text));
            return attributes(Statement.file(lines)).stream()
                    .filter(wanted -> !List.of("name", "destination").contains(wanted.name))
                    .flatMap(wanted -> own.stream().filter(one -> contradicts(one, wanted)))
                    .map(Statement::line)
                    .distinct()
                    .toList();
        } catch (NotEditableException e) {
            return List.of();
        }
    }

    private static List<Statement> attributes(Statement file) {
        return file.inwards().filter(one -> !one.isBlock()).toList();
    }

    private static boolean contradicts(Statement own, Statement wanted) {
        return own.name.equals(wanted.name)
                && !own.value().equals(wanted.value())
                && block(own).equals(block(wanted))
                && mayBeInSame("group", own, wanted)
                && mayBeInSame("task", own, wanted);
    }

    /** A group and its tasks count as one, since both take a {@code shutdown_delay}. */
    private static String block(Statement attribute) {
        return attribute
                .outwards()
                .skip(1)
                .findFirst()
                .map(Statement::kind)
                .orElse("")
                .replace("task", "group");
    }

    /** What stands outside of all groups holds for each. */
    private static boolean mayBeInSame(String kind, Statement one, Statement other) {
        return label(kind, one).isEmpty()
                || label(kind, other).isEmpty()
                || label(kind, one).equals(label(kind, other));
    }

    private static Optional<String> label(String kind, Statement inner) {
        return inner.outwards()
                .filter(block -> block.isBlock() && block.name.equals(kind))
                .map(Statement::label)
                .findFirst();
    }
}
