package io.nonet.trial.internal.disturb;

import io.nonet.chaos.ProcessFault;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.Nodes;
import io.nonet.cluster.Service;
import io.nonet.jobs.internal.ClientAgent;
import io.nonet.jobs.internal.model.Strategy;
import io.nonet.jobs.internal.running.JobTimes;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.State;
import io.nonet.observe.internal.Repair;
import io.nonet.scenarios.workload.Polling;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.DrainedItself;
import io.nonet.trial.internal.round.JobObservation.StillThere;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Drains a Nomad client for a disturbance. The drain has no deadline, since one would hide that it is stuck. For batch jobs it has a
 * deadline that has already passed, since only that stops their work.
 */
final class ClientDrain {
    /** The time allowed for {@code shutdown_delay} and status updates. */
    private static final Duration TO_STOP = Duration.ofMinutes(1);

    private static final Duration FOR_THE_DRAINER = Duration.ofSeconds(8);

    private static final Duration LONGEST_DEADLINE = Duration.ofMinutes(5);

    private final RoundContext context;
    private final NodeSpec client;
    private final Nodes nodes;
    private final List<Allocation> there;
    private final String id;
    private long lastProgress;

    /** Picks a client that runs some of these groups. */
    ClientDrain(RoundContext context, Predicate<Group> which) {
        this(context, context.victims.pickClient(which));
    }

    ClientDrain(RoundContext context, NodeSpec client) {
        this.context = context;
        this.client = client;
        this.nodes = context.cluster.nomad().nodes();
        this.there = new ArrayList<>(context.jobs.running().stream()
                .filter(allocation -> allocation.nodeName().equals(client.name()))
                .toList());
        this.id = there.get(0).nodeId();
    }

    private void begin() {
        context.faults
                .operator()
                .drain(context.jobs.areBatchJobs() ? DrainSpec.forced() : DrainSpec.withoutDeadline(), client.name());
        context.waits.forCluster(
                "Nomad drains " + client.name(),
                Polling.SOON,
                Waits.that(() -> nodes.read(id)
                        .filter(node -> node.lastDrain() != null
                                && node.schedulingEligibility().equals("ineligible"))
                        .isPresent()));
        context.notes.tookEffect(
                client.name() + " was drained while it ran " + MessageText.count(there.size(), "allocation"));
    }

    /** @param circumstances runs the beginning of the drain, such as under a fault */
    void drain(Consumer<Runnable> circumstances) {
        try {
            circumstances.accept(this::begin);
            if (awaitEnd()) {
                context.recovery.awaitElsewhere(AbsentClients.of(client), TrialJob::unplaced);
            }
            context.faults.hold();
        } finally {
            context.story.step("make " + client.name() + " eligible again", context.cluster::endDrains);
            record(State.UP);
        }
        context.faults.evaluateSkippedJobs();
    }

    /** Restarts an agent that drains its client when it stops. Nobody makes the client eligible again while the jobs are measured. */
    void byRestart() {
        if (new ClientAgent(context.cluster, context.cluster.machines(), client).sparesSystemJobs()) {
            there.removeIf(one -> context.jobs.groups().stream().anyMatch(group -> group.isSystem() && group.has(one)));
        }
        context.faults.afterwards(() -> {
            if (isIneligible()) {
                Repair.perform(
                        context.cluster.timeline(),
                        "make " + client.name() + " eligible again",
                        () -> nodes.stopDrain(id, true));
            }
            record(State.UP);
        });
        context.faults.during(new ProcessFault(client, Service.NOMAD, ProcessFault.Action.RESTART), () -> {
            record(State.DRAINED);
            // Its deadline ends a drain that is stuck.
            context.jobs
                    .timers
                    .clients()
                    .drainDeadline()
                    .filter(deadline -> deadline.compareTo(LONGEST_DEADLINE) <= 0)
                    .ifPresent(deadline -> context.waits.until(
                            "the drain has ended by its deadline",
                            deadline.plus(Polling.SOON),
                            Waits.that(() -> left().isEmpty())));
            if (awaitEnd()) {
                context.recovery.awaitElsewhere(AbsentClients.of(client), TrialJob::unplaced);
            }
        });
        DrainedItself seen = new DrainedItself(client.name(), isIneligible());
        context.jobs.all.forEach(job -> context.notes.saw(job, seen));
    }

    private boolean isIneligible() {
        return nodes.read(id)
                .filter(node -> node.schedulingEligibility().equals("ineligible"))
                .isPresent();
    }

    private void record(State state) {
        context.cluster.timeline().record(new NodeState(client.name(), Optional.empty(), state));
    }

    /** The allocations that were on the client, and have not ended. */
    private List<Allocation> left() {
        Set<String> ids = there.stream().map(Allocation::id).collect(Collectors.toSet());
        return nodes.allocations(id).stream()
                .filter(allocation -> ids.contains(allocation.id()) && !allocation.isEnded())
                .toList();
    }

    /** Returns whether the drain has ended by itself. Gives up early if Nomad waits for a replacement that it cannot place. */
    private boolean awaitEnd() {
        Duration limit = context.jobs.all.stream()
                .map(job -> new JobTimes(job.spec()).drainDeadline(there.size()))
                .max(Comparator.naturalOrder())
                .orElseThrow()
                .plus(TO_STOP)
                .plus(context.jobs.killTimeout().multipliedBy(there.size()));
        lastProgress = context.cluster.timeline().nanos();
        context.waits.until(client.name() + " is drained", limit, () -> {
            List<Allocation> left = left();
            return left.isEmpty() || isStuck(left)
                    ? Optional.empty()
                    : Optional.of("it still runs "
                            + Phrases.some(left.stream().map(Allocation::name).toList()));
        });
        List<Allocation> left = left();
        boolean onlySystemJobs = context.jobs.groups().stream()
                .allMatch(group ->
                        context.jobs.of(group).isSystem() || left.stream().noneMatch(group::has));
        for (Group group : context.jobs.groups()) {
            // Nomad stops system jobs last, so others hold them up.
            if (left.stream().anyMatch(group::has)
                    && (onlySystemJobs || !context.jobs.of(group).isSystem())) {
                stuck(group, limit);
            }
        }
        return left.isEmpty();
    }

    /** Whether nothing moves any more: each group that is left lacks a replacement, and all its other instances have long been healthy. */
    private boolean isStuck(List<Allocation> left) {
        List<Group> waiting = context.jobs.groups().stream()
                .filter(group ->
                        !context.jobs.of(group).isSystem() && left.stream().anyMatch(group::has))
                .toList();
        boolean isQuiet = !waiting.isEmpty()
                && left.stream().allMatch(TrialJob::isPlaced)
                && waiting.stream().allMatch(group -> {
                    TrialJob job = context.jobs.of(group);
                    Map<Group, String> unplaced = job.unplaced();
                    return (unplaced.containsKey(group) || group.neverMigrates())
                            && job.shortcomings(any -> true, unplaced).isEmpty();
                });
        if (!isQuiet) {
            lastProgress = context.cluster.timeline().nanos();
            return false;
        }
        long minHealthy = waiting.stream()
                .mapToLong(group -> minHealthyTime(group).toNanos())
                .max()
                .orElseThrow();
        return context.cluster.timeline().since(lastProgress).compareTo(FOR_THE_DRAINER.plusNanos(minHealthy)) > 0;
    }

    private static Duration minHealthyTime(Group group) {
        return group.block().migrate().minHealthyTime().orElse(Strategy.MIN_HEALTHY_TIME);
    }

    private void stuck(Group group, Duration limit) {
        TrialJob job = context.jobs.of(group);
        Optional<String> noRoom = Optional.ofNullable(job.unplaced().get(group));
        context.notes.waitedInVain(job, new StillThere(group.name(), client.name(), limit, noRoom, job.shortcomings()));
    }
}
