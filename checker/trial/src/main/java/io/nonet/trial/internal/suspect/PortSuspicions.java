package io.nonet.trial.internal.suspect;

import io.nonet.docker.internal.ImageConfig;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Finding;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Predicts port mistakes from a job file. It compares the ports that a group's services use with those that its containers get, and that
 * their images expose.
 */
record PortSuspicions(GroupBlock group, Function<TaskBlock, Optional<ImageConfig>> images) {

    List<Finding> all() {
        List<Finding> found = new ArrayList<>();
        for (PortBlock port : group.ports()) {
            if (group.lastingServices().stream().anyMatch(service -> uses(service, port))) {
                of(port).ifPresent(
                                text -> found.add(Findings.at(port.origin(), FindingType.NOT_STARTED.finding(text))));
            }
        }
        return found;
    }

    /** A proxy may listen at the ports of a service in the mesh. */
    private static boolean uses(ServiceBlock service, PortBlock port) {
        return service.isAtHost()
                && service.proxy().isEmpty()
                && (service.port().equals(port.label())
                        || service.checks().stream()
                                .anyMatch(check -> check.port().equals(port.label())));
    }

    private Optional<String> of(PortBlock port) {
        List<TaskBlock> tasks = group.tasks().stream()
                .filter(task -> !group.isolates(task) || task.publishedPorts().contains(port.label()))
                .filter(TaskBlock::lasts)
                .toList();
        if (tasks.isEmpty()) {
            return Optional.of("No container gets the port " + port.label() + ". Add ports = [\"" + port.label()
                    + "\"] to the task's config.");
        }
        List<ImageConfig> known = tasks.stream()
                .flatMap(task -> images.apply(task).stream())
                .filter(image -> !image.ports().isEmpty())
                .toList();
        if (known.size() < tasks.size()) {
            return Optional.empty();
        }
        boolean isOnHost = tasks.stream().allMatch(task -> task.networkMode().equals("host"));
        int target = port.to() > 0 && !isOnHost ? port.to() : port.number();
        List<Integer> exposed = known.stream()
                .flatMap(image -> image.ports().stream())
                .distinct()
                .toList();
        // A further port, such as one for metrics, is often not declared.
        boolean areAllTaken = exposed.stream()
                .allMatch(number -> group.ports().stream()
                        .anyMatch(other -> !other.equals(port) && (other.to() == number || other.number() == number)));
        if (!areAllTaken
                && !exposed.contains(target)
                && tasks.stream().noneMatch(task -> mayBeTold(task, port, target))) {
            return Optional.of(mismatch(port, target, exposed, isOnHost ? "static" : "to"));
        }

        return Optional.empty();
    }

    private static String mismatch(PortBlock port, int target, List<Integer> exposed, String setting) {
        String numbers = exposed.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return "The port " + port.label() + " leads to " + (target > 0 ? "port " + target : "a random port")
                + " of the task, but its image exposes " + numbers + ". Set "
                + (exposed.size() == 1 ? setting + " = " + numbers : "\"" + setting + "\" to one of these") + ".";
    }

    /** Whether the job may tell a task to listen at a port: by its variable, by its number, or in a file whose text is elsewhere. */
    private static boolean mayBeTold(TaskBlock task, PortBlock port, int number) {
        return !task.artifacts().isEmpty() || task.namesPort(port.label(), number);
    }
}
