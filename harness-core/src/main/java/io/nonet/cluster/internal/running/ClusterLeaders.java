package io.nonet.cluster.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Leaders;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.Machines;
import io.nonet.observe.Timeline;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Asks the agents who leads. */
final class ClusterLeaders implements Leaders {
    private static final Pattern LEADERSHIP =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z).*cluster leadership (acquired|lost)|==> Starting");
    private static final int LOG_LINES = 10_000;

    private final Cluster cluster;
    private final Machines machines;
    private final AgentSystems systems;
    private final Quorums quorums;
    private final Procedure procedure;

    ClusterLeaders(Cluster cluster, Machines machines, AgentSystems systems, Quorums quorums, Procedure procedure) {
        this.cluster = cluster;
        this.machines = machines;
        this.systems = systems;
        this.quorums = quorums;
        this.procedure = procedure;
    }

    @Override
    public NodeSpec consul() {
        return systems.consul().leader();
    }

    @Override
    public NodeSpec consul(List<NodeSpec> servers) {
        return systems.consul().leader(servers);
    }

    @Override
    public NodeSpec nomad() {
        return systems.nomad().leader();
    }

    @Override
    public NodeSpec nomad(List<NodeSpec> servers) {
        return systems.nomad().leader(servers);
    }

    @Override
    public NodeSpec consulOfMost() {
        return systems.consul().majorityLeader();
    }

    @Override
    public NodeSpec nomadOfMost() {
        return systems.nomad().majorityLeader();
    }

    @Override
    public NodeSpec awaitConsulOtherThan(NodeSpec old) {
        return awaitOther(systems.consul(), old, procedure::usualLimit);
    }

    @Override
    public NodeSpec awaitConsulOtherThan(NodeSpec old, Duration limit) {
        return awaitOther(systems.consul(), old, () -> limit);
    }

    @Override
    public NodeSpec awaitNomadOtherThan(NodeSpec old) {
        return awaitOther(systems.nomad(), old, procedure::usualLimit);
    }

    @Override
    public NodeSpec awaitNomadOtherThan(NodeSpec old, Duration limit) {
        return awaitOther(systems.nomad(), old, () -> limit);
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
        if (!systems.wasSeenLeading(system.agent(), node) && !hasLedByItsLog(system, node)) {
            throw new IllegalArgumentException(node.name() + " has not led " + name
                    + " during this test, so no election" + " is needed for another leader" + advice);
        }
    }

    /** Whether a server's log shows that it has led. This is for a leader that the test has found with a client of its own. */
    private boolean hasLedByItsLog(AgentSystem system, NodeSpec node) {
        Timeline timeline = cluster.timeline();
        Instant start = timeline.instant().minusNanos(timeline.nanos());
        String log = machines.find(node)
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
        return quorums.lossByFaults(system);
    }
}
