package io.nonet.cluster;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Procedure;
import io.nonet.cluster.internal.Quorum;
import io.nonet.observe.Timeline;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The leaders of Consul and Nomad; {@link AgentSystem} finds them.
 *
 * <p>{@code consul} and {@code nomad} return whom all servers name, or all of the given ones; the methods that end in {@code OfMost} whom
 * a majority names, while the others may be down or cut off. All throw {@link NoAgreedLeaderException} if there is no such leader.
 */
public final class Leaders {
    private static final Pattern LEADERSHIP =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z).*cluster leadership (acquired|lost)|==> Starting");
    private static final int LOG_LINES = 10_000;

    private final Cluster cluster;
    private final Procedure procedure;

    Leaders(Cluster cluster) {
        this.cluster = cluster;
        this.procedure = new Procedure(cluster);
    }

    public NodeSpec consul() {
        return AgentSystem.consul(cluster).leader();
    }

    public NodeSpec consul(List<NodeSpec> servers) {
        return AgentSystem.consul(cluster).leader(servers);
    }

    public NodeSpec nomad() {
        return AgentSystem.nomad(cluster).leader();
    }

    public NodeSpec nomad(List<NodeSpec> servers) {
        return AgentSystem.nomad(cluster).leader(servers);
    }

    public NodeSpec consulOfMost() {
        return AgentSystem.consul(cluster).majorityLeader();
    }

    public NodeSpec nomadOfMost() {
        return AgentSystem.nomad(cluster).majorityLeader();
    }

    /**
     * Waits until most servers follow another leader than this one, and returns it.
     *
     * @throws IllegalArgumentException if the node has not led during this test, so that the wait would prove nothing
     * @throws NotReadyException if they do not within a minute, with what they said last; at once if there is no other server, or if
     *     active faults leave no quorum
     */
    public NodeSpec awaitConsulOtherThan(NodeSpec old) {
        return awaitOther(AgentSystem.consul(cluster), old, procedure::usualLimit);
    }

    /** Works like the overload above, but with another time limit. */
    public NodeSpec awaitConsulOtherThan(NodeSpec old, Duration limit) {
        return awaitOther(AgentSystem.consul(cluster), old, () -> limit);
    }

    /** Waits until most Nomad servers follow another leader than this one, and returns it. */
    public NodeSpec awaitNomadOtherThan(NodeSpec old) {
        return awaitOther(AgentSystem.nomad(cluster), old, procedure::usualLimit);
    }

    public NodeSpec awaitNomadOtherThan(NodeSpec old, Duration limit) {
        return awaitOther(AgentSystem.nomad(cluster), old, () -> limit);
    }

    private NodeSpec awaitOther(AgentSystem system, NodeSpec old, Supplier<Duration> limitToAsk) {
        requireLed(system, old);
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

    private void requireLed(AgentSystem system, NodeSpec node) {
        String name = system.agent().title();
        String advice = ". Pass what cluster.leaders()." + system.agent().label() + "() has returned before the fault.";
        if (!node.is(system.agent().servers())) {
            throw new IllegalArgumentException(
                    node.name() + " is no " + name + " server, so it has never led " + name + advice);
        }
        if (!ClusterParts.of(cluster).seenLeaders.contains(Map.entry(system.agent(), node.name()))
                && !hasLedByItsLog(system, node)) {
            throw new IllegalArgumentException(node.name() + " has not led " + name
                    + " during this test, so no election" + " is needed for another leader" + advice);
        }
    }

    /** Whether a server's log shows that it has led. This is for a leader that the test has found with a client of its own. */
    private boolean hasLedByItsLog(AgentSystem system, NodeSpec node) {
        Timeline timeline = cluster.timeline();
        Instant start = timeline.instant().minusNanos(timeline.nanos());
        String log = Machine.find(cluster, node)
                .map(machine -> machine.log(system.service(), LOG_LINES))
                .orElse("");
        boolean leads = false;
        for (MatchResult change : LEADERSHIP.matcher(log).results().toList()) {
            if (change.group(1) != null && Instant.parse(change.group(1)).isAfter(start)) {
                return true;
            }
            leads = "acquired".equals(change.group(2));
        }
        return leads;
    }

    private Optional<String> whyHopeless(AgentSystem system, NodeSpec old) {
        if (system.servers().equals(List.of(old))) {
            return Optional.of("it has no other server");
        }
        return Quorum.lossByFaults(cluster, system);
    }
}
