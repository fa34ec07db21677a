package io.nonet.scenarios.trial;

import io.nonet.client.nomad.Allocation;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.scenarios.trial.Spans.Span;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What happened to the jobs during one disturbance.
 *
 * @param before the allocations that ran when it began
 * @param requests of each probe
 * @param unhealthy what each job lacks that did not get healthy again
 * @param backAfter how long each job took to be healthy and to answer again, if it did
 * @param losses of each group that is back, and whose disks were compared
 * @param ofCheck what the user's check found
 * @param leftovers services and processes of ended allocations
 * @param trouble what went wrong in the cluster or on the host without a disturbance; empty if nothing did
 */
record Outcome(
        Disturbance disturbance,
        List<Allocation> before,
        Stage stage,
        JobWatch watch,
        List<Requests> requests,
        Map<Job, String> unhealthy,
        Map<Job, Duration> backAfter,
        Map<Group, DataLoss> losses,
        List<Finding> ofCheck,
        Map<Job, List<String>> leftovers,
        Optional<String> trouble) {
    List<Requests> requests(Group group) {
        return requests.stream().filter(some -> some.probe().reaches(group)).toList();
    }

    /** By the group's requests, which notice an outage at once; else by its health. */
    Duration downFor(Group group) {
        return requests(group).stream()
                .map(Requests::outage)
                .max(Comparator.naturalOrder())
                .or(() -> watch.down.of(group).map(Span::longest))
                .orElse(Duration.ZERO);
    }

    /** For how long a new instance failed the requests of a probe before it was ready; empty if none did. */
    Optional<Duration> unready(Requests some) {
        // Clients ask each listed instance many times a second, unless answers are slow.
        return some.unready(stage.limits.requestTimeout().plusSeconds(1));
    }

    DataLoss loss(Group group) {
        return losses.getOrDefault(group, DataLoss.NONE);
    }

    /** Whether the requests of a probe still failed at the end; if so, how. */
    Optional<String> stillFailing(Requests some) {
        return Optional.ofNullable(stage.failing().get(some.probe()));
    }

    /** Whether the jobs can take the next disturbance as they are. */
    boolean isBack() {
        return unhealthy.isEmpty() && !stage.hasFailure() && !Findings.anyFailure(ofCheck);
    }
}
