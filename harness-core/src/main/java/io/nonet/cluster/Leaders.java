package io.nonet.cluster;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The leaders of Consul and Nomad; {@link AgentSystem} finds them.
 *
 * <p>{@code consul} and {@code nomad} return whom all servers name, or all of the given ones; the methods that end in {@code OfMost} whom
 * a majority names, while the others may be down or cut off. All throw {@link NoAgreedLeaderException} if there is no such leader.
 */
public final class Leaders {
    private final Cluster cluster;
    private final Procedure procedure;

    Leaders(Cluster cluster) {
        this.cluster = cluster;
        this.procedure = new Procedure(cluster);
    }

    public NodeSpec consul() {
        return cluster.consulSystem().leader();
    }

    public NodeSpec consul(List<NodeSpec> servers) {
        return cluster.consulSystem().leader(servers);
    }

    public NodeSpec nomad() {
        return cluster.nomadSystem().leader();
    }

    public NodeSpec nomad(List<NodeSpec> servers) {
        return cluster.nomadSystem().leader(servers);
    }

    public NodeSpec consulOfMost() {
        return cluster.consulSystem().majorityLeader();
    }

    public NodeSpec nomadOfMost() {
        return cluster.nomadSystem().majorityLeader();
    }

    /**
     * Waits until most servers follow another leader than this one, and returns it.
     *
     * @throws NotReadyException if they do not within a minute, with what they said last; at once if there is no other server, or if
     *     active faults leave no quorum
     */
    public NodeSpec awaitConsulOtherThan(NodeSpec old) {
        return awaitOther(cluster.consulSystem(), old, procedure::usualLimit);
    }

    /** The same with another time limit. */
    public NodeSpec awaitConsulOtherThan(NodeSpec old, Duration limit) {
        return awaitOther(cluster.consulSystem(), old, () -> limit);
    }

    /** The same for Nomad. */
    public NodeSpec awaitNomadOtherThan(NodeSpec old) {
        return awaitOther(cluster.nomadSystem(), old, procedure::usualLimit);
    }

    public NodeSpec awaitNomadOtherThan(NodeSpec old, Duration limit) {
        return awaitOther(cluster.nomadSystem(), old, () -> limit);
    }

    private NodeSpec awaitOther(AgentSystem system, NodeSpec old, Supplier<Duration> limitToAsk) {
        String what = system.agent().title() + " has another leader than " + old.name();
        return procedure.step("wait until " + what, () -> {
            long start = cluster.timeline().nanos();
            Duration limit = limitToAsk.get();
            AtomicReference<NodeSpec> leader = new AtomicReference<>(old);
            AtomicReference<Optional<String>> hopeless = new AtomicReference<>(Optional.empty());
            Optional<String> problem = procedure.lastProblem(
                    limit,
                    () -> {
                        leader.set(system.majorityLeader());
                        return old.equals(leader.get())
                                ? Optional.of("most servers still name " + old.name())
                                : Optional.empty();
                    },
                    () -> {
                        hopeless.set(whyHopeless(system, old));
                        return requireNonNull(hopeless.get()).isPresent();
                    });
            if (problem.isEmpty()) {
                return requireNonNull(leader.get());
            }
            Optional<String> why = requireNonNull(hopeless.get());
            throw new NotReadyException(
                    cluster.name(),
                    why.isPresent() ? cluster.timeline().since(start) : limit,
                    List.of("expected that " + what + ": " + why.orElse(problem.get())));
        });
    }

    private Optional<String> whyHopeless(AgentSystem system, NodeSpec old) {
        if (system.servers().equals(List.of(old))) {
            return Optional.of("it has no other server");
        }
        return Quorum.lossByFaults(cluster, system);
    }
}
