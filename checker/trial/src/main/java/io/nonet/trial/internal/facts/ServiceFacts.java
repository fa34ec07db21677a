package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.Origin;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Tells what the test requests to one service show about it during a disturbance, for the verdict's rules. */
public final class ServiceFacts implements Located {
    public final RoundFacts round;
    public final Impact impact;
    public final Traffic traffic;
    public final ServiceProbe probe;
    public final Requests requests;
    public final List<Answered> failed;

    /** The job's groups that get these requests. */
    public final List<GroupRecord> groups;

    public final Tolerance tolerance;
    public final boolean hasFailedTooOften;
    public final boolean wasSilentTooLong;

    /** How long a new instance failed its requests before it was ready; empty if none did. */
    public final Optional<Duration> unready;

    /** Empty unless its answers are slow. */
    public final Optional<SlowAnswers> slow;

    private final JobRecord job;

    ServiceFacts(RoundFacts round, JobRecord job, Traffic traffic) {
        this.round = round;
        this.job = job;
        this.traffic = traffic;
        impact = round.record.impact();
        probe = traffic.probe();
        requests = traffic.requests();
        failed = requests.failed();
        groups = job.groups().stream()
                .filter(seen -> probe.reaches(seen.group()))
                .toList();
        tolerance = new Tolerance(
                round.record, traffic, groups.stream().map(GroupRecord::group).toList());
        hasFailedTooOften = !failed.stream().allMatch(tolerance::allows);
        wasSilentTooLong = !tolerance.allowsSilence();
        unready = round.record.unready(traffic);
        slow = SlowAnswers.of(requests);
    }

    public boolean isBack() {
        return traffic.stillFailing().isEmpty();
    }

    /** After a crash only the requests to what has crashed may fail. For a single instance that time is part of its outage. */
    public boolean wasUnreadyTooLong() {
        return impact.kind() != Kind.OUTAGE
                && round.record.answering(traffic) > 1
                && unready.filter(tolerance.limits::isTooLong).isPresent();
    }

    /** Whether its requests count against its groups. */
    public boolean hasSuffered() {
        return hasFailedTooOften
                || wasSilentTooLong
                || wasUnreadyTooLong()
                || (!isBack() && impact.kind() != Kind.OUTAGE);
    }

    /** Whether the service has a check in this job's file. A probe may also have the blocks of other jobs and versions. */
    public boolean hasCheck() {
        return probe.registrations().stream().anyMatch(block -> !block.checks().isEmpty());
    }

    @Override
    public Origin origin() {
        return job.groups().stream()
                .flatMap(seen -> seen.group().services().stream())
                .filter(service -> service.name().equals(probe.service()))
                .findFirst()
                .orElseThrow()
                .origin();
    }
}
