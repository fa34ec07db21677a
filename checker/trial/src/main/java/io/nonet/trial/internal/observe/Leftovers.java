package io.nonet.trial.internal.observe;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Phrases;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the services in Consul, and the processes, of allocations that have ended. */
public final class Leftovers {
    private Leftovers() {}

    /** What is still left of each job after the time limit. */
    public static Map<TrialJob, List<String>> await(
            Cluster cluster, Machines machines, TrialJobs jobs, JobWatch watch) {
        Map<TrialJob, List<String>> left = new HashMap<>();
        new Waits(cluster.timeline())
                .until("stopped allocations are cleaned up", Waits.RECOVERY.plus(jobs.killTimeout()), () -> {
                    jobs.all.forEach(job -> left.put(job, find(cluster, machines, job, watch)));
                    return left.values().stream().flatMap(List::stream).findFirst();
                });
        return left;
    }

    private static List<String> find(Cluster cluster, Machines machines, TrialJob job, JobWatch watch) {
        Set<String> placed = job.running.allocations().stream()
                .filter(TrialJob::isPlaced)
                .map(Allocation::id)
                .collect(Collectors.toSet());
        Map<String, Allocation> ended = job.groups.stream()
                .flatMap(group -> watch.allocations(group).stream())
                .filter(allocation -> !placed.contains(allocation.id()))
                .collect(Collectors.toMap(Allocation::id, Function.identity()));
        if (ended.isEmpty()) {
            return List.of();
        }
        Stream<String> services = job.running.services().stream()
                .flatMap(name -> cluster.consul().health().service(name).stream())
                .filter(instance -> ServiceBlock.allocationId(instance.service().id())
                        .filter(ended::containsKey)
                        .isPresent())
                .map(instance -> "service " + instance.service().name() + " on "
                        + instance.node().name() + " is still in Consul, but its allocation has ended");
        Stream<String> processes = ended.values().stream()
                .map(Allocation::nodeName)
                .distinct()
                .flatMap(client -> AllocationsScript.allocationsAlive(machines.of(client)).stream())
                .flatMap(id -> Stream.ofNullable(ended.get(id)))
                .map(allocation ->
                        "a process of " + Phrases.name(allocation) + " still runs, but its allocation has ended");
        return Stream.concat(services, processes).toList();
    }
}
