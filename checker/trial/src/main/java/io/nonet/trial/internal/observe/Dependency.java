package io.nonet.trial.internal.observe;

import io.nonet.chaos.link.internal.ServiceCatalog;
import io.nonet.chaos.link.internal.TaskTraffic;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Reach;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A task group that calls a service of another group.
 *
 * @param wasSeen whether it has called; if not, its file only looks the service up
 */
public record Dependency(Group caller, String service, boolean wasSeen) {
    /** Long enough for most tasks that call by a timer. */
    private static final Duration TO_WATCH = Duration.ofSeconds(10);

    /** Each service that a group could call: those with a port that it does not provide itself. */
    public static Stream<ServiceBlock> candidates(Group caller, List<Group> groups) {
        return groups.stream()
                .flatMap(group -> group.services().stream())
                .filter(service -> !service.hasVariableInName()
                        && !caller.provides(service.name())
                        && (!service.port().isEmpty() || service.proxy().isPresent()));
    }

    /** Watches who calls whom while Nonet's clients send their requests, and an action runs. */
    public static List<Dependency> watch(
            Cluster cluster, Machines machines, AgentSystems systems, TrialJobs jobs, Runnable meanwhile) {
        List<TaskTraffic.Call> calls = new TaskTraffic(cluster, machines).watch(() -> {
            meanwhile.run();
            new Waits(cluster.timeline())
                    .hold("Nonet has watched who calls whom for " + TO_WATCH.toSeconds() + " s", TO_WATCH);
        });
        Map<String, List<String>> instances = new HashMap<>();
        List<Allocation> running = jobs.running();
        Set<Dependency> found = new LinkedHashSet<>();
        for (Group caller : jobs.groups()) {
            Set<String> targets = calls.stream()
                    .filter(call -> running.stream()
                            .anyMatch(one -> caller.has(one) && one.id().startsWith(call.allocation())))
                    .map(TaskTraffic.Call::target)
                    .collect(Collectors.toSet());
            candidates(caller, jobs.groups()).forEach(service -> {
                boolean wasSeen = !Collections.disjoint(
                        targets,
                        instances.computeIfAbsent(service.name(), new ServiceCatalog(cluster, systems)::instances));
                if (wasSeen || caller.block().lookups().stream().anyMatch(lookup -> service.isFoundBy(lookup))) {
                    found.add(new Dependency(caller, service.name(), wasSeen));
                }
            });
        }
        return List.copyOf(found);
    }

    /** The caller, and then all groups that were seen to call it, themselves or through others. */
    public List<Group> withTheirCallers(List<Dependency> all) {
        List<Dependency> seen = all.stream().filter(Dependency::wasSeen).toList();
        return Reach.from(
                caller,
                seen.stream().map(Dependency::caller).toList(),
                (called, other) ->
                        seen.stream().anyMatch(one -> one.caller.equals(other) && called.provides(one.service)));
    }
}
