package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.scenarios.workload.internal.JobParts;
import io.nonet.scenarios.workload.internal.JobService;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Time limits for a job, from the durations in its file. */
public record JobTimes(JobSpec spec) {
    /** Default of {@code migrate}: {@code DefaultMigrateStrategy} in {@code api/tasks.go} of Nomad 1.4.3. */
    private static final Duration HEALTHY_DEADLINE = Duration.ofMinutes(5);

    private static final Duration SHORTEST_DRAIN = Duration.ofMinutes(1);
    private static final Duration LONGEST_DRAIN = Duration.ofMinutes(10);
    /** Also for services without a check. */
    private static final Duration SHORTEST_STABLE_TIME = Duration.ofSeconds(2);
    /** Default of {@code update}: {@code DefaultUpdateStrategy} in {@code api/tasks.go} of Nomad 1.4.3. */
    private static final Duration MIN_HEALTHY_TIME = Duration.ofSeconds(10);

    public JobTimes {
        requireNonNull(spec, "spec");
    }

    /**
     * The deadline for draining a client. Allocations may leave one after the other, so it is their number × the longest {@code
     * healthy_deadline} of {@code migrate}; at least 1 min, for a busy machine, and at most 10 min.
     *
     * @param allocations how many allocations of the job run on the client
     */
    public Duration drainDeadline(int allocations) {
        Duration all = JobParts.groups(spec).stream()
                .map(group -> duration(group, "Migrate", "HealthyDeadline").orElse(HEALTHY_DEADLINE))
                .reduce(Duration.ZERO, JobTimes::longer)
                .multipliedBy(allocations);
        return all.compareTo(LONGEST_DRAIN) > 0 ? LONGEST_DRAIN : longer(SHORTEST_DRAIN, all);
    }

    /** How long a new allocation may take to get healthy: the longest {@code healthy_deadline} of {@code update}; zero without one. */
    public Duration startLimit() {
        return JobParts.groups(spec).stream()
                .flatMap(group -> duration(group, "Update", "HealthyDeadline").stream())
                .reduce(Duration.ZERO, JobTimes::longer);
    }

    /**
     * How long a healthy job must stay healthy. Consul reports a dead task as healthy until its next check: so 2 × the longest interval
     * plus timeout of a check, at least 2 s. A group without a service has no check: so at least the {@code min_healthy_time} of its {@code
     * update}, as in a deployment.
     */
    public Duration look() {
        return Stream.concat(
                        JobService.inConsul(spec).stream()
                                .flatMap(service -> service.checks().stream())
                                .map(check -> check.cycle().multipliedBy(2)),
                        JobParts.groups(spec).stream()
                                .filter(group ->
                                        group.findValues("Services").stream().allMatch(JsonNode::isEmpty))
                                .map(this::minHealthyTime))
                .reduce(SHORTEST_STABLE_TIME, JobTimes::longer);
    }

    /** How long a deployment goes on after all allocations have become healthy: the longest {@code min_healthy_time} of {@code update}. */
    public Duration minHealthyTime() {
        return JobParts.groups(spec).stream().map(this::minHealthyTime).reduce(Duration.ZERO, JobTimes::longer);
    }

    private Duration minHealthyTime(JsonNode group) {
        return duration(group, "Update", "MinHealthyTime").orElse(MIN_HEALTHY_TIME);
    }

    /** A duration from a block of the group, or else of the job. */
    private Optional<Duration> duration(JsonNode group, String block, String field) {
        return Stream.of(group, spec.json())
                .map(part -> part.path(block).path(field).asLong())
                .filter(nanos -> nanos > 0)
                .findFirst()
                .map(Duration::ofNanos);
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }
}
