package io.nonet.cli.trial;

import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.internal.FindingType;
import java.util.List;
import java.util.stream.Stream;

/** The command that takes the user further after a result. */
final class NextCommand {
    private NextCommand() {}

    /** @param command that of the trial */
    static List<String> lines(List<JobTried> tried, List<Problem> problems, String command) {
        if (hasDoubtfulVolume(tried, problems)) {
            boolean hasDowntime = tried.stream().anyMatch(FindingType.SINGLE_DOWNTIME::isIn);
            String records = " --records 'PUT /PATH/{n} hello -> GET /PATH/{n}'";
            return next(
                    "test its data with two requests of its API, which write and read record {n}, such as",
                    command + records + (hasDowntime ? " --recovery" : ""));
        } else if (problems.isEmpty()) {
            return List.of();
        } else if (problems.get(0).severity() == Severity.SINGLE_DOWNTIME) {
            return next(
                    "if it only has to come back by itself and with its data, accept the downtime",
                    command + " --recovery");
        } else if (!problems.get(0).changes().isEmpty()) {
            return next("let Nonet try the changes, and print those that help as a diff", command + " --fix");
        }
        return next("see the timeline and the logs", "./nonet report --open");
    }

    /** Whether an empty or unmounted volume is the worst that is known. */
    private static boolean hasDoubtfulVolume(List<JobTried> tried, List<Problem> problems) {
        if (problems.isEmpty() || problems.get(0).severity().isInherent()) {
            return tried.stream().anyMatch(FindingType.EMPTY_VOLUME::isIn);
        }
        return problems.get(0).severity() == Severity.DATA_AT_RISK
                || problems.get(0).evidence().get(0).findings().stream().allMatch(FindingType.UNUSED_VOLUME::matches);
    }

    private static List<String> next(String purpose, String command) {
        return Stream.concat(Paragraphs.wrap("Next: " + purpose + ":", 0).stream(), Stream.of("  " + command))
                .toList();
    }
}
