package io.nonet.jobs.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.Strategy;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Time limits for a job, from the durations in its file. */
public record JobTimes(JobSpec spec) {
    private static final Duration SHORTEST_DRAIN = Duration.ofMinutes(1);
    private static final Duration LONGEST_DRAIN = Duration.ofMinutes(10);
    /** This time also holds for services without a check. */
    private static final Duration SHORTEST_STABLE_TIME = Duration.ofSeconds(2);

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
        Duration all = job().groups().stream()
                .map(group -> aboveZero(group.migrate().healthyDeadline()).orElse(Strategy.HEALTHY_DEADLINE))
                .reduce(Duration.ZERO, JobTimes::longer)
                .multipliedBy(allocations);
        return all.compareTo(LONGEST_DRAIN) > 0 ? LONGEST_DRAIN : longer(SHORTEST_DRAIN, all);
    }

    /** How long a new allocation may take to get healthy: the longest {@code healthy_deadline} of {@code update}; zero without one. */
    public Duration startLimit() {
        return job().groups().stream()
                .flatMap(group -> ofUpdate(group, Strategy::healthyDeadline).stream())
                .reduce(Duration.ZERO, JobTimes::longer);
    }

    /**
     * How long a healthy job must stay healthy. Consul reports a dead task as healthy until its next check: so 2 × the longest interval
     * plus timeout of a check, at least 2 s. A group without a service has no check: so at least the {@code min_healthy_time} of its {@code
     * update}, as in a deployment.
     */
    public Duration look() {
        return Stream.concat(
                        job().servicesInConsul().stream()
                                .flatMap(service -> service.checks().stream())
                                .map(check -> check.cycle().multipliedBy(2)),
                        job().groups().stream()
                                .filter(group -> group.allServices().isEmpty())
                                .map(this::minHealthyTime))
                .reduce(SHORTEST_STABLE_TIME, JobTimes::longer);
    }

    /** How long a deployment goes on after all allocations have become healthy: the longest {@code min_healthy_time} of {@code update}. */
    public Duration minHealthyTime() {
        return job().groups().stream().map(this::minHealthyTime).reduce(Duration.ZERO, JobTimes::longer);
    }

    private Duration minHealthyTime(GroupBlock group) {
        return ofUpdate(group, Strategy::minHealthyTime).orElse(Strategy.MIN_HEALTHY_TIME);
    }

    /** A duration from the group's block, or else from the job's. */
    private Optional<Duration> ofUpdate(GroupBlock group, Function<Strategy, Optional<Duration>> setting) {
        return aboveZero(setting.apply(group.update())).or(() -> aboveZero(setting.apply(job().update())));
    }

    private static Optional<Duration> aboveZero(Optional<Duration> time) {
        return time.filter(given -> given.compareTo(Duration.ZERO) > 0);
    }

    private JobModel job() {
        return JobReader.read(spec);
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }
}
