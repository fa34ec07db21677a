package io.nonet.trial.internal.run;

import io.nonet.trial.internal.start.StartFacts;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Shares among the clusters of a trial whether the jobs have started on each, so that one cluster can end the trial for all. Thread-safe. */
final class Starts {
    private final Map<List<Object>, Set<String>> allocationsByCause = new HashMap<>();
    private volatile boolean hasSucceeded;
    private final Set<TrialCluster> failedForGood = ConcurrentHashMap.newKeySet();

    /** Notes that an instance has failed. Returns whether another has failed for the same cause. */
    synchronized boolean failsTwice(StartFacts facts) {
        Set<String> allocations =
                allocationsByCause.computeIfAbsent(facts.cause().key(), key -> new HashSet<>());
        allocations.add(facts.start().allocation().id());
        return allocations.size() > 1;
    }

    void succeeded() {
        hasSucceeded = true;
    }

    /** Notes that the failed start on this cluster is the jobs' own fault. */
    void failedForGood(TrialCluster place) {
        failedForGood.add(place);
    }

    /** Whether no cluster needs to go on after this one. One on which the jobs run still has something to show. */
    boolean endsTheTrial(TrialCluster place) {
        return failedForGood.contains(place) && !hasSucceeded;
    }
}
