package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.MachineFault;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.cluster.internal.running.Readiness;
import io.nonet.junit.Story;
import io.nonet.observe.internal.Notes;
import io.nonet.operator.Operator;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.CheckRuns;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Takes the faults of a disturbance through their steps: it injects them, verifies their effect, keeps them for a while, heals them, and
 * verifies that too.
 */
public final class FaultSteps {
    /** Long enough for a task that asks an agent every few seconds to notice that it is gone. */
    private static final Duration SHORTEST_FAULT = Duration.ofSeconds(3);

    private final Setup setup;
    private final Cluster cluster;
    private final Readiness readiness;
    private final Story story;
    private final Waits waits;
    private final CheckRuns check;
    private final RoundNotes notes;
    private final Queue<Runnable> repairs;
    private List<String> unhealed = List.of();
    private long injectedAt;
    private long provedAt;
    private long heldUntil;
    private long healedAt;

    FaultSteps(Setup setup, CheckRuns check, RoundNotes notes, Queue<Runnable> repairs) {
        this.repairs = repairs;
        this.setup = setup;
        this.cluster = setup.cluster();
        this.readiness = setup.cluster().readiness();
        this.story = new Story(cluster.timeline());
        this.waits = new Waits(cluster.timeline());
        this.check = check;
        this.notes = notes;
    }

    /** Injects a fault that affects tasks, runs an action once it takes effect, holds it, heals it, and waits for the cluster. */
    void withFault(Fault fault, Runnable meanwhile) {
        during(fault, meanwhile);
        awaitCluster();
    }

    /** Injects, holds and heals a fault without waiting for the cluster, which is still disturbed in another way. */
    public Injection during(Fault fault, Runnable meanwhile) {
        return inject(fault, proof -> {
            notes.tookEffect(proof);
            meanwhile.run();
            hold();
        });
    }

    /**
     * Takes a fault of the cluster's own agents through these steps. The user's check runs only after the cluster has coped with it and
     * before it is healed, since a check may need the cluster.
     */
    void withClusterFault(Fault fault, Runnable untilCoped) {
        duringClusterFaults(List.of(fault), untilCoped);
        awaitCluster();
    }

    /** Takes several faults of the cluster's own agents through these steps at once, without waiting for the cluster. */
    void duringClusterFaults(List<Fault> faults, Runnable untilCoped) {
        inject(faults, proof -> {
            untilCoped.run();
            notes.tookEffect(proof);
            waits.hold("the jobs have run with the fault for " + SHORTEST_FAULT.toSeconds() + " s", SHORTEST_FAULT);
            hold();
            check.end();
        });
    }

    /** Injects faults in their order, and heals them together, since their targets need each other to start. The action holds them. */
    void withFaults(List<Fault> faults, String what, Runnable meanwhile) {
        inject(faults, proof -> {
            notes.tookEffect(what);
            meanwhile.run();
            check.awaitRun();
        });
        awaitCluster();
    }

    private void inject(List<Fault> faults, Consumer<String> meanwhile) {
        if (faults.size() == 1) {
            inject(faults.get(0), meanwhile);
            return;
        }
        List<Injection> injections = new ArrayList<>();
        try {
            injectedAt = cluster.timeline().nanos();
            story.step("inject the faults", () -> faults.forEach(fault -> injections.add(order(fault))));
            List<String> proofs = story.step(
                    "prove the faults",
                    () -> Parallel.map(injections, one -> words(one.fault()) + ": " + one.awaitEffect()));
            provedAt = cluster.timeline().nanos();
            meanwhile.accept(String.join("; ", proofs));
            heldUntil = cluster.timeline().nanos();
        } finally {
            story.step("heal the faults", () -> injections.forEach(Injection::heal));
        }
        healedAt = cluster.timeline().nanos();
        story.step("prove that they are healed", () -> injections.forEach(Injection::awaitHealed));
    }

    /** It waits for nothing, since a round measures from the moment of the order. */
    Operator operator() {
        return Operator.on(cluster).withoutWaiting();
    }

    /** Puts a fault in place, without its proof. */
    Injection order(Fault fault) {
        return operator().inject(fault).each().get(0);
    }

    private static String words(Fault fault) {
        return fault.kind() + " on " + String.join(", ", fault.targets());
    }

    private Injection inject(Fault fault, Consumer<String> meanwhile) {
        String what = words(fault);
        try (Injection injection = story.step("inject " + what, () -> order(fault))) {
            injectedAt = injection.orderedAt();
            String proof = story.step("prove the fault", injection::awaitEffect);
            provedAt = cluster.timeline().nanos();
            meanwhile.accept(what + ": " + proof);
            heldUntil = cluster.timeline().nanos();
            story.step("heal the fault", injection::heal);
            healedAt = cluster.timeline().nanos();
            story.step("prove that it is healed", injection::awaitHealed);
            return injection;
        }
    }

    /** Waits until the cluster has healed by itself. If it does not, the jobs are measured on it as it is. */
    void awaitCluster() {
        unhealed = story.await(
                "wait until the cluster is ready",
                setup.jobs().timers.recovery(),
                () -> readiness.check().awaitUnaided());
        if (!unhealed.isEmpty()) {
            Notes.incident(cluster.timeline(), notHealed());
            afterwards(() -> {
                readiness.check().recover(Polling.READY_AGAIN);
                unhealed = List.of();
            });
        }
        evaluateSkippedJobs();
    }

    /** Throws an {@link InconclusiveException} if the cluster has not healed by itself, for which no job is to blame */
    public void requireHealed() {
        if (!unhealed.isEmpty()) {
            throw new InconclusiveException(notHealed());
        }
    }

    private String notHealed() {
        return "The cluster did not heal by itself: " + Phrases.some(unhealed) + ".";
    }

    /** Puts off Nonet's repairs until the jobs' recovery is measured. */
    void afterwards(Runnable deed) {
        repairs.add(deed);
    }

    /** Call it when a client has returned or become eligible. It takes effect {@link #afterwards}. */
    void evaluateSkippedJobs() {
        afterwards(() -> new Workarounds(cluster.topology(), cluster.nomad()).evaluateSkippedJobs(cluster.timeline()));
    }

    /** Keeps the cluster as it is for as long as the user wants, and until the user's check has run. */
    public void hold() {
        waits.hold(
                "the fault was held for " + setup.limits().hold().toSeconds() + " s more",
                setup.limits().hold());
        check.awaitRun();
    }

    /** When a fault was last injected, on the timeline; 0 if none was. */
    public long injectedAt() {
        return injectedAt;
    }

    /** Returns when the effect of a fault was last verified, on the timeline. */
    long provedAt() {
        return provedAt;
    }

    /** When the healing of the last fault began. */
    long heldUntil() {
        return heldUntil;
    }

    /** When it was healed. */
    public long healedAt() {
        return healedAt;
    }

    /** Why the user's check failed under the last fault, for each run that did. */
    List<String> checkErrors() {
        return check.between(provedAt, heldUntil).stream()
                .flatMap(run -> run.error().stream())
                .toList();
    }

    /** A fault that cuts a client's power, without taking Nonet's own clients with it. */
    Fault powerCut(NodeSpec client) {
        return new MachineFault(leave(client).name());
    }

    /** Lets Nonet's own clients do without a node. Returns it. */
    public NodeSpec leave(NodeSpec node) {
        setup.clients().leave(node);
        return node;
    }

    /** Call it after all nodes were off. */
    void restartRelay() {
        setup.clients().restartRelay();
    }
}
