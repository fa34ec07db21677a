package io.nonet.jobs.internal.mistakes;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.template.TemplateData;
import io.nonet.jobs.internal.values.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the uses of ports that a group does not have. Nomad validates only those in the services of tasks. */
public final class PortLabels {
    private static final String VARIABLE = "NOMAD_(?:HOST_|ALLOC_)?(?:PORT|ADDR|IP)_([\\w-]+)";
    private static final Pattern IN_SETTING = Pattern.compile("(?<!\\$)\\$\\{" + VARIABLE + "}");
    private static final Pattern ANYWHERE = Pattern.compile("\\b" + VARIABLE);

    private final GroupBlock group;
    private final Set<String> labels = new TreeSet<>();

    public PortLabels(GroupBlock group) {
        this.group = group;
        Stream.concat(group.ports().stream(), group.tasks().stream().flatMap(task -> task.resources().ports().stream()))
                .forEach(port -> labels.add(port.label()));
    }

    /** Those in the group's own services, and in their checks. */
    List<String> inServices() {
        List<String> found = new ArrayList<>();
        for (ServiceBlock service : group.services()) {
            if (lacks(service.port())) {
                found.add(service.origin().locate("service " + service.name() + " has " + words(service.port())));
            }
            service.checks().stream()
                    .filter(check -> !check.type().equals("script") && lacks(check.port()))
                    .forEach(check -> found.add(check.origin()
                            .locate("a check of service " + service.name() + " has " + words(check.port()))));
        }
        return found;
    }

    /** Those in the settings of a task's driver. In a network of the group, Docker's driver ignores its list of ports. */
    List<String> in(TaskBlock task, JsonNode config) {
        boolean publishes = task.driver().equals("docker")
                && (task.networkMode().isEmpty()
                        ? group.networks().stream()
                                .allMatch(network -> network.mode().matches("|host"))
                        : !task.networkMode().startsWith("container:"));
        Stream<String> published = publishes
                ? task.publishedPorts().stream()
                        .filter(port -> lacks(port) || (port.matches("\\d+") && !labels.contains(port)))
                : Stream.empty();
        Stream<String> inVariables = Texts.in(config)
                .flatMap(text -> IN_SETTING.matcher(text).results())
                .map(use -> use.group(1))
                .filter(label -> lacksVariable(task, label));
        return Stream.concat(published, inVariables)
                .distinct()
                .map(label -> "is given " + words(label))
                .toList();
    }

    /** Of each variable such as {@code NOMAD_PORT_http} that its tasks name, whether it has a value. A task starts without one, too. */
    public Map<String, Boolean> variables() {
        Map<String, Boolean> found = new TreeMap<>();
        for (TaskBlock task : group.tasks()) {
            task.texts().get().stream()
                    .flatMap(text -> ANYWHERE.matcher(text).results())
                    .forEach(use -> found.put(use.group(), !lacksVariable(task, use.group(1))));
        }
        return found;
    }

    /** Nomad adds the ports of proxies itself. */
    private boolean lacks(String label) {
        return !labels.contains(label)
                && !label.matches("(?s)\\d*|connect[-_].*|.*(\\$\\{|" + TemplateData.PLACEHOLDER + ").*");
    }

    /** The name of another task may stand before a label, and the task may set such a variable itself. */
    private boolean lacksVariable(TaskBlock task, String label) {
        String name = inVariable(label);
        return lacks(label)
                && task.environment().get().keySet().stream()
                        .noneMatch(own -> own.startsWith("NOMAD_") && own.endsWith("_" + label))
                && labels.stream()
                        .noneMatch(known -> inVariable(known).equals(name)
                                || group.tasks().stream().anyMatch(other -> inVariable(other.name() + "_" + known)
                                        .equals(name)));
    }

    private static String inVariable(String label) {
        return label.replaceAll("\\W", "_");
    }

    private String words(String label) {
        return "the port \"" + label + "\", which group " + group.name() + " does not have"
                + Typos.suggestion(label, labels);
    }
}
