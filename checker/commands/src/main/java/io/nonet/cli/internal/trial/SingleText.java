package io.nonet.cli.internal.trial;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Single;
import io.nonet.reports.internal.html.Survival;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the sentences about each service with a single instance: whether it recovers by itself, with its data, and how fast. */
final class SingleText {
    private SingleText() {}

    private record Seen(JobTried result, Single single) {}

    /** One for each that was down, or has data. */
    static List<String> sentences(List<JobTried> tried) {
        return tried.stream()
                .flatMap(one -> singles(one).map(single -> new Seen(one, single)))
                .filter(seen -> !seen.single().downFor().isZero()
                        || !seen.single().cameBack()
                        || seen.single().withData().isPresent())
                .collect(Collectors.groupingBy(
                        seen -> List.of(
                                Survival.job(seen.result()), seen.single().group()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(SingleText::sentence)
                .toList();
    }

    static Duration downtime(JobTried result) {
        return singles(result)
                .map(Single::downFor)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private static Stream<Single> singles(JobTried result) {
        return result.details().stream().flatMap(details -> details.singles().stream());
    }

    private static String sentence(List<Seen> all) {
        String subject = "The single instance of group " + all.get(0).single().group();
        List<Seen> back = all.stream().filter(seen -> seen.single().cameBack()).toList();
        List<String> gone = all.stream()
                .filter(seen -> !seen.single().cameBack())
                .map(seen -> seen.result().disturbance())
                .toList();
        Duration longest = back.stream()
                .map(seen -> seen.single().downFor())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        String data = all.stream()
                .flatMap(seen -> seen.single().withData().stream())
                .reduce(Boolean::logicalAnd)
                .map(isKept -> isKept ? " with its data" : " without its data")
                .orElse("");
        if (longest.isZero()) {
            return subject
                    + (gone.isEmpty()
                            ? " was never seen down, and runs" + data
                            : " did not come back after " + Phrases.some(gone))
                    + ".";
        }
        return subject + " came back" + data + " within " + Phrases.seconds(longest)
                + (gone.isEmpty()
                        ? "."
                        : all.stream()
                                        .allMatch(seen ->
                                                seen.single().cameBack() || FindingType.HANGS.isIn(seen.result()))
                                ? ", but nothing restarts it if it hangs."
                                : ". It did not recover from " + Phrases.some(gone) + ".");
    }
}
