package io.nonet.cluster.internal.running;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.Job;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.Nodes;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.NodeNames;
import io.nonet.observe.Observation;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Drains a Nomad client, and waits for the end. */
record ClientDrain(Cluster cluster, ClusterDirectory directory, Procedure steps, NodeSpec client) {
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    void run() {
        run(DrainSpec.within(DEADLINE));
    }

    /** @param limit for the wait; Nomad's deadline stays the same */
    void run(Duration limit) {
        run(DrainSpec.within(DEADLINE), limit);
    }

    void run(DrainSpec how) {
        run(how, how.deadline().isZero() ? Duration.ofHours(1) : how.deadline().plus(Procedure.LIMIT));
    }

    private void run(DrainSpec how, Duration limit) {
        begin(
                how,
                procedure -> procedure
                        .lastProblem(limit, () -> whatIsLeft(how), () -> false)
                        .ifPresent(problem -> {
                            throw new NotReadyException(cluster.name(), limit, List.of(problem));
                        }));
    }

    void begin(DrainSpec how) {
        begin(how, procedure -> {});
    }

    private void begin(DrainSpec how, Consumer<Procedure> then) {
        if (!client.is(Role.NOMAD_CLIENT)) {
            throw new IllegalArgumentException("Cannot drain " + client.name() + "; the Nomad clients are "
                    + String.join(", ", NodeNames.names(cluster.topology().nomadClients())));
        }
        Procedure procedure = steps;
        procedure.step("drain " + client.name(), () -> {
            directory.addDrained(client.name());
            procedure.require("Nomad accepts the drain", () -> {
                nodes().drain(registration().id(), how);
                return true;
            });
            cluster.timeline()
                    .record(new Observation.NodeState(client.name(), Optional.empty(), Observation.State.DRAINED));
            then.accept(procedure);
        });
    }

    /** Returns the clients that were still ineligible. Asks nobody if none was drained. */
    static List<NodeSpec> endAll(Cluster cluster, ClusterDirectory directory, Procedure steps) {
        List<String> names = directory.readDrained();
        List<NodeSpec> ended = new ArrayList<>();
        for (NodeSpec client : cluster.topology().nomadClients()) {
            if (names.contains(client.name())) {
                ClientDrain drain = new ClientDrain(cluster, directory, steps, client);
                steps.require(client.name() + " is eligible", () -> {
                    NodeStub node = drain.registration();
                    if (!node.isEligible()) {
                        drain.nodes().stopDrain(node.id(), true);
                        ended.add(client);
                    }
                    return true;
                });
            }
        }
        directory.forgetDrained();
        return List.copyOf(ended);
    }

    private Optional<String> whatIsLeft(DrainSpec how) {
        NodeStub node = registration();
        List<String> left = nodes().allocations(node.id()).stream()
                .filter(allocation -> !allocation.isEnded())
                .filter(allocation -> !how.ignoreSystemJobs() || !isOfSystemJob(allocation))
                .map(allocation -> allocation.name() + " (" + allocation.clientStatus() + ", desired "
                        + allocation.desiredStatus() + ")")
                .toList();
        return node.drain() || !left.isEmpty()
                ? Optional.of(client.name() + " is still being drained, and has the allocations " + left)
                : Optional.empty();
    }

    private static boolean isOfSystemJob(Allocation allocation) {
        Job job = allocation.job();
        return job != null && job.type().equals("system");
    }

    private NodeStub registration() {
        return nodes().current(client.name())
                .orElseThrow(() -> new MachineException(client.name(), "is not registered with Nomad"));
    }

    private Nodes nodes() {
        return cluster.nomad().nodes();
    }
}
