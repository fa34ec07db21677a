package io.nonet.trial.internal.traffic;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import java.util.stream.Collectors;
import java.util.Comparator;
import io.nonet.trial.internal.round.Group;
import io.nonet.cluster.MachineException;
import java.util.Map;
import java.util.Optional;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.store.RunningTask;
import io.nonet.jobs.internal.model.ServiceBlock;
import java.util.Set;
import java.util.stream.Stream;
import io.nonet.jobs.internal.model.TaskBlock;
import java.util.TreeMap;

import io.nonet.client.nomad.Allocations;
import java.util.List;

/** Tells which programs of a group take the connections of a service. It looks at one running instance, since all are alike. */
record Listeners(Cluster cluster, RunningJob job, Group group, ServiceBlock service) {
    /** @throws MachineException if the client cannot tell */
    List<RunningTask> candidates() {
        List<String> publishers = group.block().tasks().stream()
                .filter(task -> task.publishedPorts().contains(service.port()))
                .map(TaskBlock::name)
                .toList();
        return allocation().stream()
                .flatMap(allocation -> RunningTask.of(cluster, group.block(), allocation).stream())
                .filter(task -> publishers.isEmpty() || publishers.contains(task.name()))
                .toList();
    }

    /** Those of these tasks that listen on the service's port, each with only the programs that do. */
    List<RunningTask> owners(List<RunningTask> tasks) {
        return tasks.stream()
                .map(task -> task.behind(ports(task)))
                .filter(task -> !task.ports().isEmpty())
                .toList();
    }

    /** The service's port as a task sees it. A sidecar may pass connections to another. */
    private Set<Integer> ports(RunningTask task) {
        boolean isMapped = group.block().isInBridge() || isIsolated(task);
        Map<String, Integer> outside = allocation().map(one -> allocations().ports(one.id())).orElse(Map.of());
        List<String> own = service.proxy().map(ProxyBlock::forwardsTo).orElse(List.of());
        return (own.isEmpty() ? Stream.of(service.port()) : own.stream())
                .map(label -> isMapped ? task.port(label).orElse(group.block().innerPort(label)) : label)
                .flatMap(port -> port.matches("\\d{1,5}")
                        ? Stream.of(Integer.valueOf(port))
                        : Stream.ofNullable(outside.get(port)))
                .collect(Collectors.toSet());
    }

    private boolean isIsolated(RunningTask task) {
        return group.block().tasks().stream()
                .anyMatch(block -> block.name().equals(task.name()) && group.block().isolates(block));
    }

    /**
     * Where a task takes connections past any proxy of its group. Only ports count that Nomad has given to the allocation, and that no
     * other task can have.
     *
     * @return by the ports that it sees
     */
    Map<Integer, Target> ownPorts(RunningTask task) {
        Map<Integer, Target> found = new TreeMap<>();
        if (isIsolated(task)) {
            return found;
        }
        allocation().ifPresent(allocation -> {
            String address = cluster.machine(allocation.nodeName()).address();
            allocations().publishedPorts(allocation.id()).forEach((inside, outside) -> {
                int port = group.block().isInBridge() ? inside : outside;
                if (task.ports().contains(port)) {
                    found.put(port, new Target(allocation.nodeName(), address, outside));
                }
            });
        });
        return found;
    }

    private Allocations allocations() {
        return job.nomad().allocations();
    }

    private Optional<Allocation> allocation() {
        return job.running().stream().filter(group::has).min(Comparator.comparing(Allocation::name));
    }
}
