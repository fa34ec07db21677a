package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.Origin;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Limits;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The facts about one job that the verdict's rules read. They are derived from the record of one disturbance (a round), such as a drain. */
public final class JobFacts implements Located {
    public final RoundFacts round;
    public final JobRecord record;
    public final Impact impact;
    public final Limits limits;
    public final List<ServiceFacts> services;
    public final List<GroupFacts> groups;
    public final List<ReleaseFacts> releases;

    public JobFacts(RoundFacts round, JobRecord record) {
        this.round = round;
        this.record = record;
        impact = round.record.impact();
        limits = round.record.limits();
        services = round.record.traffic().stream()
                .map(some -> new ServiceFacts(round, record, some))
                .filter(service -> !service.groups.isEmpty())
                .toList();
        groups = record.groups().stream()
                .map(seen -> new GroupFacts(round, record, seen, services))
                .toList();
        releases = groups.stream().flatMap(group -> group.release.stream()).toList();
    }

    /** Empty if it did not come back. What Nonet has brought back after a bad release would not be back. */
    public Optional<Duration> backAfter() {
        List<BadRelease> harmful = record.badReleases().stream()
                .filter(release -> release.lost() > 0)
                .toList();
        Duration time = harmful.stream().map(BadRelease::computed).reduce(record.backAfter(), Duration::plus);
        boolean isBack = record.unhealthy().isEmpty()
                && services.stream().allMatch(ServiceFacts::isBack)
                && harmful.stream().allMatch(release -> release.outcome() == BadRelease.Outcome.REVERTED);
        return isBack ? Optional.of(time) : Optional.empty();
    }

    /** Returns the longest outage, including the time that Nonet did not wait for. It is empty without requests. */
    public Optional<Duration> longestSilence() {
        return services.stream()
                .map(service -> releases.stream()
                        .filter(release -> service.probe.reaches(release.group()))
                        .map(ReleaseFacts::computedOutage)
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO)
                        .plus(service.requests.silence()))
                .max(Comparator.naturalOrder());
    }

    /** Whether a request, the user's check or an exit code tells anything of it. */
    public boolean wasAsked() {
        return !services.isEmpty() || round.check.isPresent() || record.isBatch();
    }

    /** Returns the place of the first group that lacks instances, or else of the first. */
    @Override
    public Origin origin() {
        Comparator<GroupRecord> completeLast = Comparator.comparing(
                seen -> seen.hasHealthy() && seen.after().size() >= seen.group().count());
        return Collections.min(record.groups(), completeLast).group().origin();
    }

    public static List<JobFacts> jobs(RoundFacts round) {
        return round.record.jobs().stream().map(job -> new JobFacts(round, job)).toList();
    }
}
