package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.RestartBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.scenarios.workload.Polling;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation.Crashed;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A disturbance that kills a task each time it has started, until its restart attempts are used up. If that would take long, it kills it once. */
final class CrashingTask implements DisturbanceAction {
    private static final Duration LONGEST_LOOP = Duration.ofSeconds(75);

    /** Beyond any delay of the file. */
    private static final Duration TO_REPLACE = Duration.ofSeconds(5);

    @Override
    public Impact impact() {
        return Impact.of(Kind.OUTAGE, DisturbanceEffect.USES_UP_ATTEMPTS);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(
                groups, group -> victim(group).isPresent(), "no group has a task of its own");
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        return victim(group)
                .filter(group::isGivenUpFor)
                .map(task -> SelectionReason.toRun(
                        "Nomad gives " + group + " up for good if task " + task.name() + " fails often enough"))
                .or(() -> victim(group)
                        .filter(task -> task.restart().pausesForHours())
                        .map(task -> SelectionReason.toRun("task " + task.name() + " of " + group + " waits for up to "
                                + Phrases.time(task.restart().interval()) + " if it fails often enough")));
    }

    @Override
    public void run(RoundContext context) {
        context.victims
                .next(this::selectionReason, group -> victim(group).isPresent())
                .ifPresent(group -> crash(context, group, victim(group).orElseThrow()));
    }

    /** One with which Nomad would give the group up, and else a main task. Empty for a gateway, whose only task Nomad adds. */
    private static Optional<TaskBlock> victim(Group group) {
        return group.block().tasks().stream()
                .filter(TaskBlock::lasts)
                .min(Comparator.comparing((TaskBlock task) ->
                                !group.isGivenUpFor(task) && !task.restart().pausesForHours())
                        .thenComparing(task -> !task.isMain()));
    }

    private static void crash(RoundContext context, Group group, TaskBlock block) {
        TrialJob job = context.jobs.of(group);
        RestartBlock restart = block.restart();
        boolean isReplaced = !group.replacements().equals(Optional.of(0));
        Duration pause = restart.fails() ? (isReplaced ? group.rescheduleDelay() : Duration.ZERO) : restart.interval();
        Duration loop = restart.longestDelay().plusSeconds(1).multipliedBy(restart.attempts());
        int most = loop.plus(pause).compareTo(LONGEST_LOOP) > 0 ? 1 : restart.attempts() + 1;

        Allocation instance = context.victims.pickInstance(group);
        Task first = Task.named(job.running.nomad(), instance, block.name());
        int crashes = 0;
        boolean isUsedUp = false;
        while (crashes < most && !isUsedUp) {
            context.waits.forCluster(
                    "the task runs",
                    restart.longestDelay().plus(Waits.RECOVERY),
                    Waits.that(() -> first.reload().state().state().equals("running")));
            isUsedUp = kill(context, first.reload());
            crashes++;
        }
        context.notes.tookEffect(first.description() + " got SIGKILL " + MessageText.count(crashes, "time"));
        boolean isGone = isUsedUp
                && restart.fails()
                && !isReplaced
                && context.waits
                        .until(
                                "Nomad replaces the instance",
                                TO_REPLACE,
                                Waits.that(() -> job.running.allocations().stream()
                                                .filter(group::has)
                                                .filter(one ->
                                                        !one.id().equals(instance.id()) && TrialJob.isPlaced(one))
                                                .count()
                                        >= group.count()))
                        .isPresent();
        if (isGone) {
            context.notes.givesUp();
        }
        context.notes.saw(job, new Crashed(group.name(), block.name(), crashes, isUsedUp, isGone));
    }

    /** Returns whether that has used up its attempts. */
    private static boolean kill(RoundContext context, Task task) {
        Supplier<Optional<Event>> decision = () -> task.newEvents().stream()
                .filter(EventType.RESTART_DECISION::matches)
                .findFirst();
        context.story.step("kill " + task.description(), task::kill);
        context.waits.forCluster(
                "Nomad has decided on a restart",
                Polling.SOON,
                Waits.that(() -> decision.get().isPresent()));
        return decision.get()
                .filter(event -> EventType.NOT_RESTARTING.matches(event) || EventType.ATTEMPTS_USED_UP.matches(event))
                .isPresent();
    }
}
