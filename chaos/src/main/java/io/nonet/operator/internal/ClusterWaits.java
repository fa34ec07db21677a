package io.nonet.operator.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.client.ClientException;
import io.nonet.client.Member;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.operation.OperationCall;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.observe.Observation.Step;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;

/** Waits until a cluster reaches a state, such as having a leader, even while faults are active. It changes nothing. */
record ClusterWaits(Cluster cluster, AgentSystems systems) {
    /** A silent server must not keep the others from being asked. */
    private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

    private static final List<String> DOWN_CLIENT = List.of("down", "disconnected");
    private static final List<String> LOST_MEMBER = List.of("FAILED", "LEFT");

    String awaitLeader(Agent agent) {
        return await(
                agent.title() + " has a leader",
                () -> cluster.node("leader:" + agent.label()).name(),
                name -> true);
    }

    void awaitNoLeader(Agent agent) {
        AgentSystem system = system(agent);
        await(
                agent.title() + " has no leader",
                () ->
                        Parallel.map(system.servers(), server -> leads(system, server) ? server.name() + " leads" : "")
                                .stream()
                                .filter(words -> !words.isEmpty())
                                .toList(),
                List::isEmpty);
    }

    private static boolean leads(AgentSystem system, NodeSpec server) {
        try {
            return system.leader(List.of(server)).equals(server);
        } catch (NoAgreedLeaderException e) {
            return false;
        }
    }

    void awaitDown(Agent agent, String node) {
        String name = cluster.node(node).name();
        AgentSystem system = system(agent);
        await(
                agent.title() + " has lost " + name,
                () -> agent == Agent.NOMAD
                        ? nomad().nodes().current(name).map(NodeStub::status).orElse("gone")
                        : system.members(system.majorityLeader()).stream()
                                .filter(member -> member.name().equals(name))
                                .map(Member::status)
                                .map(Enum::name)
                                .findFirst()
                                .orElse("gone"),
                status -> status.equals("gone") || (agent == Agent.NOMAD ? DOWN_CLIENT : LOST_MEMBER).contains(status));
    }

    List<Allocation> awaitAllocations(String job, String status, int count) {
        AtomicReference<List<Allocation>> found = new AtomicReference<>(List.of());
        await(
                "the job " + job + " has " + MessageText.count(count, status + " allocation"),
                () -> {
                    List<Allocation> all = nomad().inNamespace("*").allocations().list().stream()
                            .filter(allocation -> allocation.jobId().equals(job))
                            .sorted(Comparator.comparing(Allocation::taskGroup)
                                    .thenComparingLong(Allocation::createIndex)
                                    .thenComparing(Allocation::name))
                            .toList();
                    found.set(all.stream()
                            .filter(allocation -> allocation.clientStatus().equals(status))
                            .toList());
                    return all.stream().map(Allocation::clientStatus).toList();
                },
                statuses -> statuses.stream().filter(status::equals).count() >= count);
        return requireNonNull(found.get());
    }

    /** Any server, so that it works without a leader. */
    private NomadClient nomad() {
        return cluster.nomad().withCallTimeout(CALL_LIMIT).stale();
    }

    private AgentSystem system(Agent agent) {
        return systems.of(agent);
    }

    private <T> T await(String what, Supplier<T> look, Predicate<T> holds) {
        AtomicReference<String> last = new AtomicReference<>("the first look did not end");
        Supplier<Optional<T>> attempt = () -> {
            try {
                T seen = look.get();
                last.set(seen.toString());
                return Optional.of(seen).filter(holds);
            } catch (ClientException | MachineException | NoAgreedLeaderException e) {
                last.set(cluster.timeline().redaction().apply(String.valueOf(e.getMessage())));
                return Optional.empty();
            }
        };
        Supplier<T> wait = () -> within(what, OperationCall.RECOVERY, attempt)
                // Only now, since it asks all agents for their timers, and those with faults are slow to answer.
                .or(() -> within(what, systems.withSlack(CALL_LIMIT), attempt))
                .orElseThrow(() -> new ConditionTimeoutException("Waited over " + OperationCall.RECOVERY.toSeconds()
                        + " s until " + what + " in cluster " + cluster.name() + ". Last seen: " + last.get()));
        return cluster.timeline()
                .run(
                        Step.waiting("wait until " + what, OperationCall.RECOVERY),
                        wait,
                        e -> String.valueOf(e.getMessage()));
    }

    private static <T> Optional<T> within(String what, Duration limit, Supplier<Optional<T>> attempt) {
        try {
            return Waiting.await(what).atMost(limit).until(attempt::get, Optional::isPresent);
        } catch (ConditionTimeoutException e) {
            return Optional.empty();
        }
    }
}
