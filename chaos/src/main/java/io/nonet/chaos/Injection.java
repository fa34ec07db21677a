package io.nonet.chaos;

import static io.nonet.observe.Observation.Fault.ENDED_EARLY;

import io.nonet.chaos.internal.FaultJson;
import io.nonet.chaos.link.internal.LinkException;
import io.nonet.client.ClientException;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Readiness;
import io.nonet.cluster.internal.ClusterClients;
import io.nonet.cluster.internal.Waiting;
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

/**
 * An injected fault. {@link #close} heals it, so a try-with-resources block heals it even if a test fails or is interrupted.
 *
 * <p>Thread-safe.
 */
public final class Injection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Injection.class);

    final FaultInjector injector;
    private final ActiveFault active;
    final Mechanism mechanism;
    private final long orderedAt;
    private volatile boolean healed;
    private volatile boolean wasAwaited;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    Injection(FaultInjector injector, ActiveFault active, Mechanism mechanism, long orderedAt) {
        this.injector = injector;
        this.active = active;
        this.mechanism = mechanism;
        this.orderedAt = orderedAt;
    }

    /** The fault's id, such as {@code f1}, by which other processes can heal it. */
    public String id() {
        return active.id();
    }

    public Fault fault() {
        return active.fault();
    }

    /** The time just before its injection, in nanoseconds of the timeline; it was in place a little later. */
    public long orderedAt() {
        return orderedAt;
    }

    /** Whether the cluster still lists this fault: nobody has healed it, in any process. */
    public boolean isActive() {
        return injector.journal.find(active).isPresent();
    }

    /**
     * Waits until the fault's effect is verified; returns how, in a sentence.
     *
     * @throws VacuousFaultException if no effect is seen in time; the message says what still works
     */
    public String awaitEffect() {
        try {
            String proof = mechanism.awaitEffect();
            injector.journal.saveProof(active, proof);
            record(FaultStage.PROVED, proof);
            return proof;
        } catch (FaultException e) {
            throw new VacuousFaultException(fault().description() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Heals this fault and leaves all others in place. Safe to repeat. If another process has healed it, or it has ended by itself after
     * {@link #awaitEffect}, this is logged and recorded: a test may have checked less than it seems.
     *
     * @throws FaultException if it cannot be healed; it then stays in the list of active faults
     */
    public void heal() {
        new Injections(List.of(this)).heal();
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
        Optional<ActiveFault> known = injector.journal.find(active);
        if (known.isEmpty()) {
            // Its target may be gone, or have another fault by now.
            isClosed.set(true);
            return isRecordedAsHealed() ? Optional.empty() : Optional.of(ENDED_EARLY);
        }
        boolean lost = known.get().proof().isPresent() && isLost();
        try {
            mechanism.heal();
        } catch (LinkException | MachineException | ConditionTimeoutException e) {
            throw new FaultException("Cannot heal " + label() + ": " + e.getMessage(), e);
        }
        injector.journal.remove(id());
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

    /** Whether this run has healed it in another way, such as {@link Chaos#healAll}. */
    private boolean isRecordedAsHealed() {
        return injector.cluster.timeline().snapshot().fault(label()).stream()
                .anyMatch(seen -> seen.observation().stage() == FaultStage.HEALED);
    }

    /**
     * Waits until it is verified that the fault is gone; returns how, in a sentence.
     *
     * @throws FaultException if it is not gone in time; the message says what does not work
     */
    public String awaitHealed() {
        wasAwaited = true;
        String proof = mechanism.awaitHealed();
        record(FaultStage.HEAL_PROVED, proof);
        return proof;
    }

    /**
     * Checks, after {@link #heal}, that a {@link ServiceFault} has hit a call other than those of its proof. Does nothing for other faults.
     *
     * @throws VacuousFaultException if not
     */
    public void requireMetTraffic() {
        mechanism.vacuity().ifPresent(why -> {
            throw new VacuousFaultException(fault().description() + ": " + why, new FaultException(why));
        });
    }

    /**
     * Waits until the cluster is {@linkplain io.nonet.cluster.Readiness ready} again, including the votes of all servers. Use it when no
     * other fault is active. The result is recorded as a check. If the cluster does not {@linkplain io.nonet.cluster.Readiness#heal heal by
     * itself} and a repair by Nonet makes it ready, the run has a warning instead.
     *
     * @return how long it took
     * @throws io.nonet.cluster.NotReadyException if it is not ready within the limit
     */
    public Duration awaitHealthy(Duration limit) {
        Timeline timeline = injector.cluster.timeline();
        String name = "the cluster is ready again after " + label();
        String checkId = "ready-after-" + id() + "-" + fault().kind();
        String expected =
                "within " + Readiness.of(injector.cluster).withSlack(limit).toSeconds() + " s";
        long start = timeline.nanos();
        try {
            Readiness.of(injector.cluster)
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

    /**
     * Heals it, and waits until what it has hit works again. It does not wait while other faults are active, which may keep that from
     * working.
     */
    @Override
    public void close() {
        new Injections(List.of(this)).close();
    }

    /** Does nothing the second time. */
    void awaitUsable() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        // A server that was away needs some seconds to find its leader.
        onlyNode().ifPresent(ClusterClients.of(injector.cluster)::askServersOtherThan);
        if (!wasAwaited) {
            awaitHealed();
        }
        onlyNode().ifPresent(this::awaitTokens);
    }

    /** The node that it has hit, or the one at an end of all its links. */
    private Optional<NodeSpec> onlyNode() {
        Predicate<String> isHit = name -> fault() instanceof NodeFault own
                ? own.node().equals(name)
                : FaultInjector.linksOf(fault())
                        .filter(links -> links.partition().ways().stream()
                                .allMatch(way ->
                                        way.from().equals(name) || way.to().equals(name)))
                        .isPresent();
        return injector.cluster.topology().nodes().stream()
                .filter(node -> isHit.test(node.name()))
                .findFirst();
    }

    /** An agent that has just started refuses valid tokens until it has found a server. */
    private void awaitTokens(NodeSpec node) {
        Topology topology = injector.cluster.topology();
        if (fault() instanceof NodeFault && topology.acl() && topology.hasConsul()) {
            Waiting.await("Consul on " + node.name() + " accepts tokens")
                    .atMost(Duration.ofMinutes(1)
                            .plus(AgentSystem.consul(injector.cluster).timers().slack()))
                    .ignoreExceptionsInstanceOf(ClientException.class)
                    .untilAsserted(() -> injector.cluster.consul(node).agent().self());
        }
    }

    /** Returns its id in the run, such as {@code f1 kill}. */
    private String label() {
        return id() + " " + fault().kind();
    }

    void record(FaultStage stage, String detail) {
        Optional<Boolean> endedEarly =
                stage == FaultStage.HEALED ? Optional.of(detail.startsWith(ENDED_EARLY)) : Optional.empty();
        injector.cluster
                .timeline()
                .record(new Observation.Fault(
                        label(),
                        fault().kind(),
                        fault().targets(),
                        stage,
                        Optional.of(detail),
                        Optional.of(AffectedParts.of(fault())),
                        endedEarly,
                        stage == FaultStage.INJECTED
                                ? Optional.of(
                                        FaultJson.MAPPER.valueToTree(fault()).toString())
                                : Optional.empty()));
    }
}
