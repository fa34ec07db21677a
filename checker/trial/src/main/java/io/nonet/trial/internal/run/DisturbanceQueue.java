package io.nonet.trial.internal.run;

import io.nonet.observe.Finding;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.trial.internal.finding.FindingType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Hands the disturbances of a trial to its clusters, and remembers those that were requested but not run. Safe for use by several threads. */
final class DisturbanceQueue {
    final TrialDifferences differences = new TrialDifferences();
    final Starts starts = new Starts();

    /** The disturbances that share a round, and get their own only if a job notices that. */
    final List<Disturbance> together;

    private final Queue<Disturbance> waiting;
    private final Set<Disturbance> unfinished = new ConcurrentSkipListSet<>();
    private final Set<String> skipped = new CopyOnWriteArraySet<>();
    private final Map<String, String> notChosen = new ConcurrentSkipListMap<>();
    private final Set<Finding> notDone = new CopyOnWriteArraySet<>();

    DisturbanceQueue(List<Disturbance> disturbances, List<Disturbance> together) {
        this.together = together;
        this.waiting = new ConcurrentLinkedQueue<>(disturbances);
        unfinished.addAll(disturbances);
    }

    /** Takes the next one that a cluster wants; empty if none is left. */
    Optional<Disturbance> next(Predicate<Disturbance> isWanted) {
        for (Disturbance one : waiting) {
            if (isWanted.test(one) && take(one)) {
                return Optional.of(one);
            }
        }
        return Optional.empty();
    }

    /** Takes this one. Returns false if another cluster has. */
    boolean take(Disturbance disturbance) {
        return waiting.remove(disturbance);
    }

    boolean has(Predicate<Disturbance> isWanted) {
        return waiting.stream().anyMatch(isWanted);
    }

    /** Offers all again that have no result, and returns them. Call it when no cluster works. */
    List<Disturbance> reopen() {
        waiting.clear();
        waiting.addAll(unfinished);
        return List.copyOf(waiting);
    }

    /** Call it once a disturbance has its results, or was skipped. */
    void finish(Disturbance disturbance) {
        unfinished.remove(disturbance);
    }

    /** Notes a disturbance that has no result, and that nobody asked for by name. */
    void leftOut(String words) {
        skipped.add(words);
    }

    /** Describes the skipped disturbances. */
    List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Leaves out one that may harm the jobs, and that the user has not chosen. */
    void notChosen(Disturbance disturbance, String words) {
        notChosen.put(disturbance.label(), words);
        leftOut(words);
    }

    /** Their words, by their labels. */
    Map<String, String> notChosen() {
        return Collections.unmodifiableMap(notChosen);
    }

    /** Notes something else that was asked for and is not done. The trial cannot pass then. */
    void notDone(FindingType type, String sentence) {
        notDone.add(type.finding(sentence));
    }

    /** Returns the findings about skipped disturbances, and one for those that the trial did not get to. */
    List<Finding> notDone() {
        Optional<String> rest = unfinished.stream().map(Disturbance::label).reduce((some, more) -> some + ", " + more);
        return Stream.concat(
                        notDone.stream(),
                        rest
                                .map(labels -> FindingType.INCONCLUSIVE.finding(
                                        "Not tried, since the trial ended before: " + labels + "."))
                                .stream())
                .toList();
    }
}
