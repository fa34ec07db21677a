package io.nonet.scenarios.workload.internal;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds checks that no application can pass, since no container gets their port. */
public final class ClosedPorts {
    private ClosedPorts() {}

    /** A sentence for each such port. */
    public static List<String> of(JobSpec spec) {
        return JobParts.groups(spec).stream().flatMap(ClosedPorts::of).toList();
    }

    private static Stream<String> of(JsonNode group) {
        List<ObjectNode> tasks = JobParts.blocks(group, "Tasks");
        if (MeshProxy.isIn(group) || !tasks.stream().allMatch(new StandInPorts(group, tasks)::hasOwnNetwork)) {
            return Stream.empty();
        }
        Set<String> checked = JobParts.ofGroupAndTasks(group, "Services").stream()
                .filter(service -> text(service, "Address").isEmpty()
                        && service.findValuesAsText("AddressMode").stream()
                                .allMatch(mode -> mode.matches("|auto|host")))
                .flatMap(service -> service.path("Checks")
                        .valueStream()
                        .filter(check -> !text(check, "Type").equals("script"))
                        .map(check -> text(text(check, "PortLabel").isEmpty() ? service : check, "PortLabel")))
                .collect(Collectors.toSet());
        return JobParts.ports(group).stream()
                .map(port -> text(port, "Label"))
                .filter(port ->
                        checked.contains(port) && tasks.stream().noneMatch(task -> StandInPorts.publishes(task, port)))
                .map(port -> "Group " + text(group, "Name") + " checks the port " + port
                        + ", which no container publishes. Add ports = [\"" + port
                        + "\"] to the task's config, or network_mode = \"host\".");
    }
}
