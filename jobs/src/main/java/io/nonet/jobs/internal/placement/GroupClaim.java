package io.nonet.jobs.internal.placement;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.ResourcesBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The CPU, memory and ports that one allocation of a task group takes on its client, and the allocations with which it cannot share a client. */
public final class GroupClaim {
    /** Nomad's defaults for a task. */
    private static final int USUAL_MHZ = 100;

    private static final int USUAL_MB = 300;

    final JobModel job;
    final GroupBlock group;

    public GroupClaim(JobModel job, GroupBlock group) {
        this.job = job;
        this.group = group;
    }

    public Stream<PortBlock> ports() {
        return Stream.concat(
                group.ports().stream(), group.tasks().stream().flatMap(task -> task.resources().ports().stream()));
    }

    public List<String> hostNetworks() {
        return ports().filter(PortBlock::namesHostNetwork)
                .map(PortBlock::hostNetwork)
                .toList();
    }

    public Set<Integer> staticPorts() {
        return ports().filter(PortBlock::isStatic).map(PortBlock::number).collect(Collectors.toSet());
    }

    public long megahertz() {
        return total(any -> true, ResourcesBlock::megahertz, USUAL_MHZ);
    }

    /** Without the tasks that end early. Nomad counts those only where they ask for more than the others. */
    public long leastMegahertz() {
        return total(TaskBlock::lasts, ResourcesBlock::megahertz, USUAL_MHZ);
    }

    public long megabytes() {
        return total(any -> true, ResourcesBlock::megabytes, USUAL_MB);
    }

    public long leastMegabytes() {
        return total(TaskBlock::lasts, ResourcesBlock::megabytes, USUAL_MB);
    }

    private long total(Predicate<TaskBlock> counts, Function<ResourcesBlock, Optional<Integer>> resource, int usual) {
        return Stream.concat(
                        group.tasks().stream().filter(counts).map(TaskBlock::resources),
                        group.proxies().stream().map(ProxyBlock::resources))
                .mapToLong(resources -> resource.apply(resources).orElse(usual))
                .sum();
    }

    /** Whether no client runs an instance of each. For the group itself: two of its instances. */
    boolean excludes(GroupClaim other) {
        return !Collections.disjoint(staticPorts(), other.staticPorts()) || isApart(other, Constraint.DISTINCT_HOSTS);
    }

    /** Whether a constraint with this operator is about the instances of both: that of their group, or of their job. */
    boolean isApart(GroupClaim other, String operator) {
        return job.id().equals(other.job.id())
                && group.placement().constraints().stream()
                        .filter(rule -> rule.operator().equals(operator)
                                && !rule.right().equals("false"))
                        .anyMatch(rule -> equals(other) || !rule.origin().isIn(group.origin()));
    }
}
