package io.nonet.jobs.internal.standin;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the ports on which a group's {@link StandIns} listen, the dummy programs that replace its real tasks. A job file does not always
 * say which task has a port, so each gets the likeliest.
 */
final class StandInPorts {
    private final GroupBlock group;
    /** The tasks that do not end by themselves. */
    private final List<TaskBlock> lasting;

    StandInPorts(GroupBlock group, List<TaskBlock> lasting) {
        this.group = group;
        this.lasting = lasting;
    }

    /** The arguments of the script {@code stand-in} for the ports of each task, by the task's name. */
    Map<String, List<String>> arguments() {
        Map<String, List<String>> arguments = new HashMap<>();
        for (TaskBlock task : lasting) {
            Stream<String> own = labels(task.resources().ports());
            Stream<String> ofGroup = Stream.concat(labels(group.ports()), numbers())
                    .distinct()
                    .filter(port -> listensOn(task, port) && !isEnvoys(port));
            arguments.put(
                    task.name(),
                    Stream.concat(own, ofGroup)
                            .map(port -> variable(task, port) + ":" + options(port))
                            .toList());
        }
        return arguments;
    }

    private static Stream<String> labels(List<PortBlock> ports) {
        return ports.stream().map(PortBlock::label);
    }

    private boolean isEnvoys(String port) {
        Set<String> taken = group.proxies().stream()
                .flatMap(proxy -> proxy.listensOn().stream())
                .collect(Collectors.toSet());
        return taken.contains(port) || taken.contains(group.innerPort(port));
    }

    private Stream<String> numbers() {
        return Stream.concat(
                        group.allServices().stream().flatMap(StandInPorts::portsOf),
                        group.proxies().stream().flatMap(proxy -> proxy.forwardsTo().stream()))
                .filter(port -> port.matches("\\d{1,5}"));
    }

    private static Stream<String> portsOf(ServiceBlock service) {
        return Stream.concat(
                Stream.of(service.port()), service.checks().stream().map(CheckBlock::port));
    }

    private boolean listensOn(TaskBlock task, String port) {
        // In a network of its own, a task is in nobody's way.
        return (group.isolates(task) && (publishes(task, port) || registers(task, port) || port.matches("\\d+")))
                || owner(port).name().equals(task.name());
    }

    private TaskBlock owner(String port) {
        return Collections.min(
                lasting,
                Comparator.comparing((TaskBlock task) -> !publishes(task, port))
                        .thenComparing(group::isolates)
                        .thenComparing(task -> !registers(task, port))
                        .thenComparing(task ->
                                task.texts().get().stream().noneMatch(text -> text.contains("NOMAD_PORT_" + port)))
                        .thenComparing(task -> !task.isMain()));
    }

    private static boolean publishes(TaskBlock task, String port) {
        return task.publishedPorts().contains(port);
    }

    private static boolean registers(TaskBlock task, String port) {
        return task.services().stream().flatMap(StandInPorts::portsOf).anyMatch(port::equals);
    }

    private String variable(TaskBlock task, String port) {
        if (port.matches("\\d+")) {
            return port;
        }
        boolean isMapped = group.isolates(task)
                || (group.isInBridge() && !task.networkMode().equals("host"));
        return (isMapped ? "NOMAD_PORT_" : "NOMAD_HOST_PORT_") + port.replaceAll("\\W", "_");
    }

    /** What the checks of a port speak. */
    private String options(String port) {
        Set<String> options = new TreeSet<>();
        for (ServiceBlock service : group.allServices()) {
            for (CheckBlock check : service.checks()) {
                if (service.portOf(check).equals(port)) {
                    if (check.usesTls()) {
                        options.add("ssl");
                    }
                    if (check.type().equals("grpc")) {
                        options.add("http2");
                    }
                }
            }
        }
        return String.join(",", options);
    }
}
