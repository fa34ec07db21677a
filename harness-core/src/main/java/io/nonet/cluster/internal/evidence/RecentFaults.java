package io.nonet.cluster.internal.evidence;

import io.nonet.cluster.internal.RecordedFault;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Tells which injected faults were active when a test failed. A try-with-resources block heals its fault before anyone sees the exception,
 * and an exception has no timestamp. So faults that were healed at the very end of the run count as active, and earlier ones are listed
 * with their times.
 */
final class RecentFaults {
    /** The time that an exception may need to get from the end of a healing to JUnit. */
    private static final Duration UNWINDING = Duration.ofSeconds(1);

    /** A healing is recorded at its end, so the one before it in nested blocks has ended this much earlier. */
    private static final Duration HEALING = Duration.ofSeconds(2);

    private RecentFaults() {}

    /**
     * A sentence for each fault, the latest first.
     *
     * @param active all that the cluster has now, including those of other runs
     * @param now on the run's timeline
     */
    static List<String> of(Observations run, List<RecordedFault> active, long now) {
        Map<String, List<TimedObservation<Fault>>> byId = new LinkedHashMap<>();
        // The id in a run has the kind, as in "f1 kill". A healed fault's id may be given out again.
        for (TimedObservation<Fault> seen : run.ofType(Fault.class)) {
            if (seen.observation().stage() == FaultStage.INJECTED) {
                byId.remove(seen.observation().id());
            }
            byId.computeIfAbsent(seen.observation().id(), id -> new ArrayList<>())
                    .add(seen);
        }
        List<String> sentences = new ArrayList<>();
        List<List<TimedObservation<Fault>>> healed = new ArrayList<>();
        List<RecordedFault> others = new ArrayList<>(active);
        byId.forEach((id, stages) -> {
            if (stages.stream().anyMatch(seen -> seen.observation().stage() == FaultStage.HEALED)) {
                healed.add(stages);
            } else {
                others.removeIf(fault -> id.startsWith(fault.id() + " "));
                sentences.add(title(stages) + " is active");
            }
        });
        others.forEach(fault -> sentences.add(
                "Fault " + fault.id() + " (" + (fault.type() + " " + fault.node()).strip() + ") is active"));
        healed.sort(Comparator.comparingLong(stages -> -end(stages)));
        long unwindingSince = now - UNWINDING.toNanos();
        for (List<TimedObservation<Fault>> stages : healed) {
            if (end(stages) >= unwindingSince) {
                sentences.add(title(stages) + " was active, and was healed only as the test ended");
                unwindingSince = Math.min(unwindingSince, healedAt(stages) - HEALING.toNanos());
            } else {
                sentences.add(title(stages)
                        + String.format(
                                Locale.ROOT,
                                " was active until %.1f s before the test ended",
                                (now - healedAt(stages)) / 1e9));
            }
        }
        return sentences;
    }

    private static long end(List<TimedObservation<Fault>> stages) {
        return stages.getLast().nanos();
    }

    private static long healedAt(List<TimedObservation<Fault>> stages) {
        return stages.stream()
                .filter(seen -> seen.observation().stage() == FaultStage.HEALED)
                .findFirst()
                .orElseThrow()
                .nanos();
    }

    private static String title(List<TimedObservation<Fault>> stages) {
        Fault fault = stages.get(0).observation();
        return "Fault " + fault.id() + " (" + String.join(", ", fault.targets()) + ")";
    }
}
