package io.nonet.jobs.internal.mistakes;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.template.TemplateValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the uses of ports that a group does not have. Nomad validates only those in the services of tasks. */
final class PortLabels {
    private final GroupBlock group;
    private final Set<String> labels = new TreeSet<>();

    PortLabels(GroupBlock group) {
        this.group = group;
        Stream.concat(group.ports().stream(), group.tasks().stream().flatMap(task -> task.resources().ports().stream()))
                .forEach(port -> labels.add(port.label()));
    }

    /** Returns the mistakes in the group's own services, and in their checks. */
    List<Obstacle> inServices() {
        List<Obstacle> found = new ArrayList<>();
        for (ServiceBlock service : group.services()) {
            if (lacks(service.port())) {
                found.add(Obstacle.at(service.origin(), "service " + service.name() + " has " + words(service.port())));
            }
            service.checks().stream()
                    .filter(check -> !check.type().equals("script") && lacks(check.port()))
                    .forEach(check -> found.add(Obstacle.at(
                            check.origin(), "a check of service " + service.name() + " has " + words(check.port()))));
        }
        return found;
    }

    /** Returns the mistakes in the settings of a task's driver. In a network of the group, Docker's driver ignores its list of ports. */
    List<String> in(TaskBlock task) {
        boolean publishes = task.driver().equals("docker")
                && (task.networkMode().isEmpty()
                        ? group.networks().stream()
                                .allMatch(network -> network.mode().matches("|host"))
                        : !task.networkMode().startsWith("container:"));
        Stream<String> published = publishes
                ? task.publishedPorts().stream()
                        .filter(port -> lacks(port) || (port.matches("\\d+") && !labels.contains(port)))
                : Stream.empty();
        return published.distinct().map(label -> "is given " + words(label)).toList();
    }

    /** Nomad adds the ports of proxies itself. */
    boolean lacks(String label) {
        return !labels.contains(label)
                && !label.matches("(?s)\\d*|connect[-_].*|.*(\\$\\{|" + TemplateValues.PLACEHOLDER + ").*");
    }

    /** Whether variables such as {@code NOMAD_PORT_…} end in this. The name of another task may stand before a label. */
    boolean hasVariable(String label) {
        String name = inVariable(label);
        return (!lacks(label) && !label.matches("\\d+"))
                || labels.stream()
                        .anyMatch(known -> inVariable(known).equals(name)
                                || group.tasks().stream()
                                        .anyMatch(other -> inVariable(other.name() + "_" + known)
                                                .equals(name)));
    }

    static String inVariable(String label) {
        return label.replaceAll("\\W", "_");
    }

    String words(String label) {
        return "the port \"" + label + "\", which group " + group.name() + " does not have"
                + Typos.suggestion(label, labels);
    }
}
