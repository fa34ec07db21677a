package io.nonet.trial.internal.advice;

import static io.nonet.trial.internal.advice.ServiceAdvice.at;
import static io.nonet.trial.internal.advice.ServiceAdvice.block;
import static io.nonet.trial.internal.advice.ServiceAdvice.inTask;

import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Advice;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Group;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Suggests the changes of a job file that let a failing job start. */
public final class StartAdvice {
    private StartAdvice() {}

    public static Advice mapTo(Group group, PortBlock port, int number) {
        String why = "Map the port with to = " + number + ".";
        return at(port.origin(), group, AdviceKind.PORT_TO, why, inPort(port, "to = " + number));
    }

    public static Advice fixAt(Group group, PortBlock port, int number) {
        String why = "Reserve port " + number
                + ", which allows one instance on each client. Or let the task listen on NOMAD_HOST_PORT_"
                + port.label() + ".";
        return at(port.origin(), group, AdviceKind.STATIC_PORT, why, inPort(port, "static = " + number));
    }

    public static Advice publish(Group group, TaskBlock task, String port) {
        String line = Stream.concat(task.publishedPorts().stream(), Stream.of(port))
                .collect(Collectors.joining("\", \"", "ports = [\"", "\"]"));
        return at(
                task.origin(),
                group,
                AdviceKind.PUBLISHED_PORTS,
                "Publish the port with " + line + ".",
                inTask(task.name(), block("config", line)));
    }

    public static Advice memory(Group group, TaskBlock task, int megabytes) {
        String why = "Try " + megabytes + " MB. How much it needs is not known.";
        String lines = inTask(task.name(), block("resources", "memory = " + megabytes));
        return ServiceAdvice.withValue(
                at(task.resources().origin(), group, AdviceKind.MEMORY, why, lines), List.of(task.name()), megabytes);
    }

    public static Advice sidecar(Group group, TaskBlock task) {
        return at(
                task.origin(),
                group,
                AdviceKind.SIDECAR,
                "Let it run beside the main tasks.",
                inTask(task.name(), block("lifecycle", "sidecar = true")));
    }

    private static String inPort(PortBlock port, String line) {
        return block("network", block("port \"" + port.label() + "\"", line));
    }
}
