package io.nonet.junit;

import io.nonet.junit.internal.NotPassed;
import io.nonet.observe.Finding;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.Notes;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.LeftOutSettings;
import io.nonet.topology.internal.LikeSummary;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a test how its cluster differs from the user's files, and keeps it from passing if that can change the outcome. */
final class TestGaps {
    private TestGaps() {}

    /** Records what became of the agents' files, as a command prints it before a launch. */
    static void describe(Topology topology, Timeline timeline) {
        LikeSummary.differences(topology).forEach(line -> Notes.notCovered(timeline, line));
    }

    /** Returns why a test on this cluster is inconclusive; empty if neither its agents nor the test have a gap. */
    static Optional<NotPassed> of(Topology topology, List<Finding> ofTest) {
        List<String> gaps = Stream.concat(
                        LeftOutSettings.gaps(topology).stream(), ofTest.stream().map(Finding::text))
                .distinct()
                .toList();
        return gaps.isEmpty()
                ? Optional.empty()
                : Optional.of(new NotPassed(Verdict.INCONCLUSIVE, String.join("\n", gaps)));
    }
}
