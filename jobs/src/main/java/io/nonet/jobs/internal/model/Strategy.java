package io.nonet.jobs.internal.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of a job's {@code update} or {@code migrate} block. Settings that the file leaves out are empty.
 *
 * @param isGiven whether the file has such a block
 * @param settings the names of all that are neither zero nor false, such as {@code auto_revert}
 */
public record Strategy(
        Origin origin,
        boolean isGiven,
        Optional<Integer> maxParallel,
        Optional<String> healthCheck,
        Optional<Duration> minHealthyTime,
        Optional<Duration> healthyDeadline,
        Optional<Duration> progressDeadline,
        Optional<Boolean> autoRevert,
        Optional<Duration> stagger,
        Optional<Integer> canary,
        List<String> settings) {
    /** Default of both blocks: {@code DefaultUpdateStrategy} and {@code DefaultMigrateStrategy} in {@code api/tasks.go} of Nomad 1.4.3. */
    public static final Duration HEALTHY_DEADLINE = Duration.ofMinutes(5);

    /** Default of both blocks, from the same place. */
    public static final Duration MIN_HEALTHY_TIME = Duration.ofSeconds(10);

    public Strategy {
        settings = List.copyOf(settings);
    }

    /** This block of a group, with the settings that only its job's has. */
    Strategy or(Strategy ofJob) {
        return new Strategy(
                isGiven || !ofJob.isGiven ? origin : ofJob.origin,
                isGiven || ofJob.isGiven,
                maxParallel.or(ofJob::maxParallel),
                healthCheck.or(ofJob::healthCheck),
                minHealthyTime.or(ofJob::minHealthyTime),
                healthyDeadline.or(ofJob::healthyDeadline),
                progressDeadline.or(ofJob::progressDeadline),
                autoRevert.or(ofJob::autoRevert),
                stagger.or(ofJob::stagger),
                canary.or(ofJob::canary),
                Stream.concat(settings.stream(), ofJob.settings.stream())
                        .distinct()
                        .toList());
    }

    /** Whether instances may stop before new ones are healthy: several at once, or new ones without a check. */
    public boolean stopsEarly() {
        return maxParallel.orElse(1) != 1 || healthCheck.equals(Optional.of("task_states"));
    }
}
