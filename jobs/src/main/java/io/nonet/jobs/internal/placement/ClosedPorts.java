package io.nonet.jobs.internal.placement;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds checks that no application can pass, since no container gets their port. */
public final class ClosedPorts {
    private ClosedPorts() {}

    /** A sentence for each such port. */
    public static List<String> of(JobModel job) {
        return job.groups().stream().flatMap(ClosedPorts::of).toList();
    }

    private static Stream<String> of(GroupBlock group) {
        if (!group.proxies().isEmpty() || !group.tasks().stream().allMatch(group::isolates)) {
            return Stream.empty();
        }
        Set<String> checked = group.allServices().stream()
                .filter(ServiceBlock::isAtHost)
                .flatMap(service -> service.checks().stream()
                        .filter(check -> !check.type().equals("script"))
                        .map(service::portOf))
                .collect(Collectors.toSet());
        return group.ports().stream()
                .map(PortBlock::label)
                .filter(port -> checked.contains(port)
                        && group.tasks().stream()
                                .noneMatch(task -> task.publishedPorts().contains(port)))
                .map(port -> "Group " + group.name() + " checks the port " + port
                        + ", which no container publishes. Add ports = [\"" + port
                        + "\"] to the task's config, or network_mode = \"host\".");
    }
}
