package io.nonet.trial.internal.run;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.round.Group;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Computes how much of the {@code grace} of a {@code check_restart} is left. In a group's service it counts from the start of the
 * allocation, so a young allocation hides the restarts that an older one would get.
 */
final class CheckRestartGrace {
    private static final Duration LONGEST = Duration.ofMinutes(2);

    /** Nomad's client starts to count a moment after the allocation was made. */
    private static final Duration MARGIN = Duration.ofSeconds(3);

    private CheckRestartGrace() {}

    /** How long it takes until none hides anything, except those that are too long to wait for. */
    static Duration left(TrialJobs jobs, Instant now) {
        return jobs.groups().stream()
                .flatMap(group -> hiding(group)
                        .flatMap(grace -> jobs.running().stream()
                                .filter(group::has)
                                .map(Allocation::createTime)
                                .flatMap(Stream::ofNullable)
                                .map(created -> Duration.between(
                                        now, created.plus(grace).plus(MARGIN)))))
                .filter(time -> !time.isNegative())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private static Stream<Duration> hiding(Group group) {
        return group.block().services().stream()
                .flatMap(service -> service.checks().stream())
                .filter(group::outrunsARestart)
                .map(CheckBlock::restartGrace)
                .flatMap(grace -> grace.stream())
                .filter(grace -> grace.compareTo(LONGEST) <= 0);
    }
}
