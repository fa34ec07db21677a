package io.nonet.chaos.internal.fault;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.FaultException;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.chaos.link.internal.TaskOrder;
import io.nonet.chaos.link.internal.TaskProbe.Seen;
import io.nonet.chaos.link.internal.TaskTraffic;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Waiting;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** Injects, verifies and heals a network fault that affects the traffic of tasks, not that of the agents. */
class TaskMechanism extends Mechanism {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String NO_CALL =
            "no call that the fault would hit: no caller runs, no instance takes TCP connections at the address of a node, or the client's agents do not answer";

    final TaskTraffic traffic;

    /** The packets of callers that the fault has met; known once it is healed. */
    long packets;

    private final Supplier<TaskOrder> source;
    private @Nullable TaskOrder order;
    private Optional<String> whyLost = Optional.empty();

    TaskMechanism(Cluster cluster, Machines machines, Supplier<TaskOrder> source) {
        this.traffic = new TaskTraffic(cluster, machines);
        this.source = source;
    }

    private TaskOrder order() {
        if (order == null) {
            order = source.get();
        }
        return order;
    }

    @Override
    void checkApplies() {
        if (traffic.cluster().topology().nomadClients().isEmpty()) {
            throw new UnsupportedFaultException("This cluster has no Nomad client, and so no tasks.");
        }
    }

    @Override
    void checkBefore() {
        order().install();
        // A probe also finds no call if a client's agent answers late.
        List<Seen> seen = await(
                "before the fault, calls get through",
                false,
                all -> !all.isEmpty() && all.stream().allMatch(Seen::works));
        if (!seen.stream().allMatch(Seen::isTold)) {
            throw new UnsupportedFaultException(
                    "This kernel cannot tell apart the tasks on a client's own network: it needs cgroup v2, and nft_socket of Linux 5.13. Name a node as the caller, or all callers.");
        }
    }

    @Override
    void inject() {
        order().apply(id);
    }

    @Override
    boolean isLost() {
        whyLost = traffic.losses(id).entrySet().stream()
                .map(loss -> loss.getKey() + ": " + loss.getValue())
                .findFirst();
        return whyLost.isPresent();
    }

    @Override
    Optional<String> whyLost() {
        return whyLost;
    }

    @Override
    void heal() {
        packets += traffic.remove(id);
    }

    @Override
    String awaitEffect() {
        List<Seen> seen = await(
                "each call shows the fault",
                true,
                all -> !all.isEmpty() && all.stream().allMatch(Seen::hasEffect));
        return seen.size() + " of " + seen.size() + " calls show it, such as from "
                + seen.get(0).words();
    }

    @Override
    String awaitHealed() {
        try {
            int calls = await(
                            "calls get through again",
                            false,
                            all -> all.stream().allMatch(Seen::works))
                    .size();
            return calls == 0
                    ? "its rules are gone; no instance takes calls now"
                    : calls + " of " + calls + " calls go as their controls do";
        } catch (TopologyException e) {
            return "its rules are gone, and so is the service";
        }
    }

    private List<Seen> await(String what, boolean expectsEffect, Predicate<List<Seen>> holds) {
        TaskOrder known = order();
        AtomicReference<List<Seen>> last = new AtomicReference<>(List.of());
        try {
            return Waiting.await(what)
                    .pollInSameThread()
                    .atMost(traffic.clusterMachines().all().get(0).hostSpeed().stretch(LIMIT))
                    .until(() -> known.probe(expectsEffect), all -> {
                        last.set(all);
                        return holds.test(all);
                    });
        } catch (ConditionTimeoutException e) {
            String wrong = requireNonNull(last.get()).stream()
                    .filter(one -> !holds.test(List.of(one)))
                    .map(Seen::words)
                    .limit(3)
                    .collect(Collectors.joining("; "));
            throw new FaultException("Expected: " + what + "; found " + (wrong.isEmpty() ? NO_CALL : wrong), e);
        }
    }
}
