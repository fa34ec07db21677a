package io.nonet.chaos.internal.fault;

import static io.nonet.observe.Observation.Fault.ENDED_EARLY;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.Injection;
import io.nonet.chaos.NodeFault;
import io.nonet.chaos.VacuousFaultException;
import io.nonet.chaos.link.internal.LinkException;
import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.cluster.internal.running.ClusterClients;
import io.nonet.cluster.internal.running.Readiness;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Timeline;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One injection of a fault, which follows it through its stages. Thread-safe. */
public final class FaultInjection implements Injection {
    private static final Logger LOG = LoggerFactory.getLogger(FaultInjection.class);

    private final Cluster cluster;
    private final ClusterClients clients;
    private final AgentSystems systems;
    private final Readiness readiness;
    final FaultJournal journal;
    private final ActiveFault active;
    final Mechanism mechanism;
    private final long orderedAt;
    private volatile boolean healed;
    private volatile boolean wasAwaited;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    FaultInjection(
            Cluster cluster,
            ClusterClients clients,
            AgentSystems systems,
            Readiness readiness,
            FaultJournal journal,
            ActiveFault active,
            Mechanism mechanism,
            long orderedAt) {
        this.cluster = cluster;
        this.clients = clients;
        this.systems = systems;
        this.readiness = readiness;
        this.journal = journal;
        this.active = active;
        this.mechanism = mechanism;
        this.orderedAt = orderedAt;
    }

    @Override
    public String id() {
        return active.id();
    }

    @Override
    public Fault fault() {
        return active.fault();
    }

    @Override
    public long orderedAt() {
        return orderedAt;
    }

    @Override
    public boolean isActive() {
        return journal.find(active).isPresent();
    }

    @Override
    public String awaitEffect() {
        try {
            String proof = mechanism.awaitEffect();
            journal.saveProof(active, proof);
            record(FaultStage.PROVED, proof);
            return proof;
        } catch (FaultException e) {
            throw new VacuousFaultException(fault().description() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void heal() {
        if (!healed) {
            journal.lockedFor(List.of(fault()), () -> {
                healUnderLock();
                return this;
            });
        }
    }

    boolean isHealed() {
        return healed;
    }

    void healUnderLock() {
        if (healed) {
            return;
        }
        Optional<String> detail = remove();
        healed = true;
        detail.ifPresent(how -> record(FaultStage.HEALED, how));
        detail.filter(how -> how.startsWith(ENDED_EARLY))
                .ifPresent(how -> LOG.warn("Fault {} {} was no longer in place: {}", id(), fault().description(), how));
    }

    /** Returns how it has ended; empty if the run has that already. */
    private Optional<String> remove() {
        Optional<ActiveFault> known = journal.find(active);
        if (known.isEmpty()) {
            // Its target may be gone, or have another fault by now.
            isClosed.set(true);
            return isRecordedAsHealed() ? Optional.empty() : Optional.of(ENDED_EARLY);
        }
        boolean lost = known.get().proof().isPresent() && isLost();
        try {
            mechanism.heal();
        } catch (LinkException | MachineException | ConditionTimeoutException e) {
            throw new FaultException("Cannot heal " + FaultRecords.label(active) + ": " + e.getMessage(), e);
        }
        journal.remove(id());
        return Optional.of(
                lost
                        ? ENDED_EARLY
                                + mechanism
                                        .whyLost()
                                        .map(why -> " (" + why + ")")
                                        .orElse("")
                        : "healed");
    }

    private boolean isLost() {
        try {
            return mechanism.isLost();
        } catch (MachineException | EnvironmentUnusableException e) {
            // Unknown. If the node cannot be healed either, that is reported.
            return false;
        }
    }

    /** Whether this run has healed it in another way, such as {@code Chaos.healAll}. */
    private boolean isRecordedAsHealed() {
        return cluster.timeline().snapshot().fault(FaultRecords.label(active)).stream()
                .anyMatch(seen -> seen.observation().stage() == FaultStage.HEALED);
    }

    @Override
    public String awaitHealed() {
        wasAwaited = true;
        String proof = mechanism.awaitHealed();
        record(FaultStage.HEAL_PROVED, proof);
        return proof;
    }

    @Override
    public void requireMetTraffic() {
        mechanism.vacuity().ifPresent(why -> {
            throw new VacuousFaultException(fault().description() + ": " + why, new FaultException(why));
        });
    }

    @Override
    public Duration awaitHealthy(Duration limit) {
        Timeline timeline = cluster.timeline();
        String name = "the cluster is ready again after " + FaultRecords.label(active);
        String checkId = "ready-after-" + id() + "-" + fault().kind();
        String expected = "within " + systems.withSlack(limit).toSeconds() + " s";
        long start = timeline.nanos();
        try {
            readiness
                    .check()
                    .heal(limit)
                    .ifPresent(took -> timeline.record(
                            Observation.Check.of(name, true, expected, "after " + took.toMillis() + " ms")
                                    .withId(checkId)));
        } catch (NotReadyException e) {
            timeline.record(Observation.Check.of(name, false, expected, String.join("; ", e.problems()))
                    .withId(checkId));
            throw e;
        }
        return timeline.since(start);
    }

    @Override
    public void close() {
        heal();
        if (journal.read().isEmpty() && !Thread.currentThread().isInterrupted()) {
            awaitUsable();
        }
    }

    /** Does nothing the second time. */
    void awaitUsable() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        // A server that was away needs some seconds to find its leader.
        onlyNode().ifPresent(clients::askServersOtherThan);
        if (!wasAwaited) {
            awaitHealed();
        }
        onlyNode().ifPresent(this::awaitTokens);
    }

    /** The node that it has hit, or the one at an end of all its links. */
    private Optional<NodeSpec> onlyNode() {
        Predicate<String> isHit = name -> fault() instanceof NodeFault own
                ? own.node().equals(name)
                : fault().linkFault()
                        .filter(links -> links.partition().ways().stream()
                                .allMatch(way ->
                                        way.from().equals(name) || way.to().equals(name)))
                        .isPresent();
        return cluster.topology().nodes().stream()
                .filter(node -> isHit.test(node.name()))
                .findFirst();
    }

    /** An agent that has just started refuses valid tokens until it has found a server. */
    private void awaitTokens(NodeSpec node) {
        Topology topology = cluster.topology();
        if (fault() instanceof NodeFault && topology.acl() && topology.hasConsul()) {
            Waiting.await("Consul on " + node.name() + " accepts tokens")
                    .atMost(Duration.ofMinutes(1).plus(systems.consul().timers().slack()))
                    .ignoreExceptionsInstanceOf(ClientException.class)
                    .untilAsserted(() -> cluster.consul(node).agent().self());
        }
    }

    void record(FaultStage stage, String detail) {
        FaultRecords.record(cluster.timeline(), active, stage, detail);
    }
}
