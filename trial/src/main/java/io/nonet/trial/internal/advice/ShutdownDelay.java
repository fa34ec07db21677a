package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Advises a {@code shutdown_delay} in the block in which it has an effect on a service. */
public final class ShutdownDelay {
    private ShutdownDelay() {}

    /** Those of these services whose instances stop at the moment at which they are removed. */
    static List<ServiceBlock> lacking(Group group, List<ServiceBlock> services) {
        return services.stream()
                .filter(service -> group.shutdownDelay(service).isZero())
                .toList();
    }

    /** For a task that has to run for as long as another, which has the service. */
    public static Advice ofHelper(Group group, String task, Duration delay) {
        return ServiceAdvice.inGroup(
                group,
                "shutdown_delay",
                "Keep this task running for as long as the one that has the service.",
                ServiceAdvice.block("task \"" + task + "\"", line(delay)));
    }

    /** Rounded up to seconds. */
    private static String line(Duration delay) {
        return "shutdown_delay = \"" + delay.plusMillis(999).toSeconds() + "s\"";
    }

    /** For at least one service of the group. */
    public static Advice advice(Group group, List<ServiceBlock> services, Duration delay, String why) {
        String line = line(delay);
        List<TaskBlock> tasks = group.block().tasks().stream()
                .filter(task ->
                        services.stream().anyMatch(service -> service.task().equals(Optional.of(task.name()))))
                .toList();
        boolean isForGroup =
                services.stream().anyMatch(service -> service.task().isEmpty());
        List<String> lines = new ArrayList<>(isForGroup ? List.of(line) : List.of());
        tasks.forEach(task -> lines.add(ServiceAdvice.block("task \"" + task.name() + "\"", line)));
        return new Advice(
                "shutdown_delay",
                why + (tasks.isEmpty() ? "" : " A service in a task needs the delay in that task."),
                ServiceAdvice.block("group \"" + group.name() + "\"", String.join("\n", lines)),
                Findings.location(isForGroup ? group.origin() : tasks.get(0).origin()));
    }
}
