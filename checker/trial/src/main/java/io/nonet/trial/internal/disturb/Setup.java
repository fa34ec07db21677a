package io.nonet.trial.internal.disturb;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.steps.Heartbeats;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.Dependency;
import io.nonet.trial.internal.observe.Disks;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.traffic.Clients;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster, the running jobs and the test clients of a trial ({@code nonet try}). They stay the same from one disturbance to the next.
 *
 * @param service the service that disturbances aim at; empty for all
 * @param addresses by which the check reaches the services
 * @param disturbed the nodes that the current disturbance aims at, each with the moment of its latest hit; safe for use by several threads
 * @param dependencies who calls whom; empty until a disturbance has needed that
 */
public record Setup(
        RunningCluster cluster,
        TrialJobs jobs,
        Clients clients,
        Disks disks,
        Heartbeats heartbeats,
        Limits limits,
        Optional<String> service,
        Optional<JobCheck> check,
        Map<String, InetSocketAddress> addresses,
        Map<String, Long> disturbed,
        List<Dependency> dependencies) {
    /** The requests of each probe since this moment of the timeline. */
    public List<Requests> requestsSince(long nanos) {
        return clients.requestsSince(nanos);
    }

    /**
     * Waits until the requests of all probes succeed.
     *
     * @param limit how long they may go on failing
     * @param since from when on their failures count, on the timeline
     * @return the probes whose requests still fail, each with how they do
     */
    public Map<ServiceProbe, String> awaitRequests(String what, Duration limit, long since) {
        Map<ServiceProbe, String> failing = new LinkedHashMap<>();
        if (clients.probes().isEmpty()) {
            return failing;
        }
        long justNow = cluster.timeline().nanos() - Requests.LONG_ENOUGH.toNanos();
        Duration toShowIt = Requests.LATELY.plus(limits.requestTimeout().multipliedBy(3));
        new Waits(cluster.timeline()).until(what, limit.plus(toShowIt), () -> {
            failing.clear();
            // Answers of long ago do not show that those of now will come.
            Stream.of(Math.min(since, justNow), justNow)
                    .flatMap(from -> requestsSince(from).stream())
                    .forEach(some -> some.notWorking().ifPresent(how -> failing.putIfAbsent(some.probe(), how)));
            return failing.values().stream().findFirst();
        });
        return failing;
    }

    /** Returns the dependencies of the user's service and those on it, or all if there is no such service. */
    public List<Dependency> chosenDependencies() {
        return dependencies.stream()
                .filter(one -> service.map(name ->
                                one.service().equals(name) || one.caller().provides(name))
                        .orElse(true))
                .toList();
    }
}
