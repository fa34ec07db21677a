package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Advice;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Advises a {@code shutdown_delay} in the block in which it has an effect on a service. */
public final class ShutdownDelay {
    /** The time allowed for callers to learn that an instance is leaving. */
    private static final Duration USUAL = Duration.ofSeconds(5);

    /** By default Traefik reads the catalog every 15 s, and may hold a change back for 2 s. */
    private static final Duration TRAEFIKS_LAG = Duration.ofSeconds(17);

    private static final Duration BEHIND_TRAEFIK = Duration.ofSeconds(20);

    private ShutdownDelay() {}

    /** Advises a delay for the services of these probes whose instances stop before their callers know that. */
    public static Optional<Advice> whereLacking(Group group, List<ServiceProbe> probes, String why) {
        boolean isPolled = probes.stream().anyMatch(probe -> probe.through().equals(Optional.of(Balancer.TRAEFIK)));
        List<ServiceBlock> lacking = ServiceProbe.asked(group, probes).stream()
                .filter(service -> group.stopsTooSoon(service) || (isPolled && !outlastsTraefik(group, service)))
                .toList();
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        boolean mayBePolled =
                isPolled || probes.stream().allMatch(probe -> probe.through().isEmpty());
        return Optional.of(
                mayBePolled && lacking.stream().anyMatch(ServiceBlock::isBehindTraefik)
                        ? advice(
                                group,
                                lacking,
                                BEHIND_TRAEFIK,
                                why + " By default Traefik reads the catalog only every 15 s.")
                        : advice(group, lacking, USUAL, why));
    }

    /** Whether a Traefik with its default settings, if the service has one, stops using an instance before that ends. */
    public static boolean outlastsTraefik(Group group, ServiceBlock service) {
        return !service.isBehindTraefik() || group.shutdownDelay(service).compareTo(TRAEFIKS_LAG) >= 0;
    }

    /** Removes it from a single instance, wherever the file has one. */
    public static Advice none(Group group) {
        List<String> targets = new ArrayList<>(group.block().shutdownDelay().isZero() ? List.of() : List.of(""));
        group.block().tasks().stream()
                .filter(task -> !task.shutdownDelay().isZero())
                .forEach(task -> targets.add(task.name()));
        String why =
                "Stop the only instance at once. While it waits, callers do not find it, and its replacement cannot start.";
        return at(group.origin(), group, targets, Duration.ZERO, why);
    }

    /** Advises a delay for a task that has to run for as long as another, which has the service. */
    public static Advice ofHelper(Group group, String task, Duration delay) {
        String why = "Keep this task running for as long as the one that has the service.";
        return at(group.origin(), group, List.of(task), delay, why);
    }

    /** @param targets the names of tasks; an empty one for the group itself */
    private static Advice at(Origin origin, Group group, List<String> targets, Duration delay, String why) {
        long seconds = delay.plusMillis(999).toSeconds();
        String line = "shutdown_delay = \"" + seconds + "s\"";
        String lines = targets.stream()
                .map(task -> task.isEmpty() ? line : ServiceAdvice.inTask(task, line))
                .collect(Collectors.joining("\n"));
        AdviceKind kind = delay.isZero() ? AdviceKind.NO_SHUTDOWN_DELAY : AdviceKind.SHUTDOWN_DELAY;
        return ServiceAdvice.withValue(ServiceAdvice.at(origin, group, kind, why, lines), targets, seconds);
    }

    /** Advises a delay for at least one service of the group. */
    public static Advice advice(Group group, List<ServiceBlock> services, Duration delay, String why) {
        List<TaskBlock> tasks = group.block().tasks().stream()
                .filter(task ->
                        services.stream().anyMatch(service -> service.task().equals(Optional.of(task.name()))))
                .toList();
        boolean isForGroup =
                services.stream().anyMatch(service -> service.task().isEmpty());
        List<String> targets = new ArrayList<>(isForGroup ? List.of("") : List.of());
        tasks.forEach(task -> targets.add(task.name()));
        return at(
                isForGroup ? group.origin() : tasks.get(0).origin(),
                group,
                targets,
                delay,
                why
                        + (tasks.isEmpty()
                                ? ""
                                : " The group's own delay does not cover a service that is inside a task."));
    }
}
