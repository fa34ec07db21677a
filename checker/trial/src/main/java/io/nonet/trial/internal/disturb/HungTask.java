package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.Processes;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation.Hung;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A disturbance that freezes the tasks behind the services of one allocation. Their processes and ports stay, so only a check can tell.
 *
 * <p>For a service in the group, it freezes all main tasks. If some services have a {@code check_restart}, it freezes only their tasks. It
 * waits up to 45 s for the end of the {@code grace}, and as long for the restart.
 */
final class HungTask implements DisturbanceAction {
    /** The time allowed for a grace to end, and for a {@code check_restart} to act. What takes longer is computed. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(45);

    /** The time allowed for Nomad's look at the checks, and for the news of a restart. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private static final Duration TO_SEE_NO_RESTART = Duration.ofSeconds(4);

    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, DisturbanceEffect.FREEZES_TASK);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(groups, HungTask::hasService, "no group has a service");
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        if (group.checks().isEmpty() || !hasService(group)) {
            return Optional.empty();
        }
        if (group.services().stream().anyMatch(HungTask::isWatched)) {
            return Optional.of(SelectionReason.toRun(group + " relies on a check_restart"));
        }
        boolean isAlone =
                !group.isSystem() && group.count() == 1 && all.beside(group).isEmpty();
        return Optional.of(new SelectionReason(
                group + " has no check_restart, so nothing restarts " + (isAlone ? "its only instance" : "an instance")
                        + " if that hangs",
                isAlone,
                true));
    }

    @Override
    public void run(RoundContext context) {
        context.victims.next(this::selectionReason, HungTask::hasService).ifPresent(group -> hang(context, group));
    }

    private static boolean hasService(Group group) {
        return !serving(group).isEmpty();
    }

    /** Returns the time from the hang until Nomad tells the task to stop, at the latest. The kernel passes a check of the port for it. */
    private static Optional<Duration> timeToRestart(Group group) {
        return group.checks().stream()
                .filter(check -> !check.type().equals("tcp"))
                .flatMap(check -> check.timeToRestart().map(check.timeToCritical()::plus).stream())
                .min(Comparator.naturalOrder());
    }

    private static void hang(RoundContext context, Group group) {
        TrialJob job = context.jobs.of(group);
        Allocation instance = context.victims.pickInstance(group);
        List<Task> tasks = Task.of(job.running.nomad(), instance.id()).stream()
                .filter(task -> serving(group).contains(task.name()))
                .toList();
        List<String> names = tasks.stream().map(Task::name).sorted().toList();
        Duration grace = graceLeft(group, tasks, context.cluster.timeline().instant());
        Optional<Duration> computed = timeToRestart(group)
                .filter(time -> grace.compareTo(LONGEST_WAIT) > 0 || time.compareTo(LONGEST_WAIT) > 0);
        Optional<Duration> awaited = timeToRestart(group).filter(any -> computed.isEmpty());
        awaited.ifPresent(any -> context.waits.hold("the grace of the check_restart is over", grace));

        long since = context.cluster.timeline().nanos();
        Supplier<Optional<Task>> stillHanging = () -> tasks.stream()
                .filter(task -> task.newEvents().stream().noneMatch(EventType.EXIT::matches))
                .findFirst();
        try {
            long frozen = context.story.step(
                    "freeze " + tasks.get(0).description(),
                    () -> Processes.freeze(context.cluster.machines(), instance, names));
            if (frozen == 0) {
                context.notes.notShown(
                        job, "Nonet found no process of " + tasks.get(0).description());
                return;
            }
            context.notes.tookEffect("all processes of " + tasks.get(0).description() + " got SIGSTOP and were frozen");
            // The check of an only instance decides nothing unless it restarts that.
            boolean isKnown = context.jobs.groups().size() == 1
                    && group.count() == 1
                    && group.services().stream().noneMatch(HungTask::isWatched);
            Duration toNotice = group.checks().stream()
                    .filter(check -> !isKnown)
                    .map(check -> check.timeToCritical().plus(check.cycle()))
                    .reduce(context.limits.oneLostRequest(), BinaryOperator.maxBy(Comparator.naturalOrder()));
            boolean wasNoticed = context.waits
                    .until(
                            "a check notices the hang",
                            toNotice,
                            Waits.that(() -> job.running.healthy().stream()
                                    .noneMatch(one -> one.id().equals(instance.id()))))
                    .isEmpty();
            Duration toStop = names.stream()
                    .map(group::killTimeout)
                    .reduce(group.shutdownDelay().plus(MARGIN), Duration::plus);
            context.waits.until(
                    "Nomad restarts the task",
                    awaited.filter(any -> wasNoticed)
                            .map(toStop::plus)
                            .orElse(TO_SEE_NO_RESTART)
                            .plus(context.limits.hold()),
                    Waits.that(() -> stillHanging.get().isEmpty()));
            Optional<Task> hanging = stillHanging.get();
            boolean wasRestarted = hanging.isEmpty();
            context.notes.saw(
                    job,
                    new Hung(
                            group.name(),
                            hanging.orElse(tasks.get(0)).description(),
                            context.cluster.timeline().since(since),
                            wasNoticed,
                            wasRestarted,
                            computed.filter(any -> wasNoticed && !wasRestarted)));
        } finally {
            context.story.step(
                    "let what is still frozen go on",
                    () -> Processes.thaw(context.cluster.machines(), instance, names));
        }
    }

    /** The names of the tasks behind its services: those with a {@code check_restart}, if any has one. A service of the group has all main tasks. */
    private static List<String> serving(Group group) {
        List<ServiceBlock> watched =
                group.services().stream().filter(HungTask::isWatched).toList();
        List<ServiceBlock> services = watched.isEmpty() ? group.services() : watched;
        return group.block().tasks().stream()
                .filter(task -> services.stream()
                        .anyMatch(service ->
                                service.task().map(task.name()::equals).orElse(task.isMain())))
                .map(TaskBlock::name)
                .toList();
    }

    private static boolean isWatched(ServiceBlock service) {
        return service.checks().stream().anyMatch(check -> check.timeToRestart().isPresent());
    }

    private static Duration graceLeft(Group group, List<Task> tasks, Instant now) {
        Instant started = tasks.stream()
                .flatMap(task -> Stream.ofNullable(task.state().startedAt()))
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        Duration age = Duration.between(started, now);
        return group.checks().stream()
                .flatMap(check -> check.restartGrace().stream())
                .map(grace -> grace.minus(age))
                .reduce(Duration.ZERO, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }
}
