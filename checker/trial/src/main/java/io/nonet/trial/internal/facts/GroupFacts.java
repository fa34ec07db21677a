package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Span;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The facts about one task group that the verdict's rules read. They are derived from the record of one disturbance (a round), such as a drain. */
public final class GroupFacts implements Located {
    public final RoundFacts round;
    public final Impact impact;
    public final JobRecord job;
    public final GroupRecord seen;
    public final Group group;

    /** The user's, as far as they hold for this group. */
    public final Limits limits;

    /** The services that got requests. */
    public final List<ServiceFacts> services;

    /** The names of all services that callers use. */
    public final List<String> serviceNames;

    public final TaskEvents events;
    public final TaskFacts tasks;

    /** The tasks that did not stop within their {@code kill_timeout}. */
    public final List<String> killed;

    public final GroupData data;
    public final Optional<ReleaseFacts> release;
    public final boolean isSingle;
    public final Duration downFor;

    /** The number of instances of its service with the fewest, or 0 without a service. */
    public final int instances;

    private final List<String> unasked;

    GroupFacts(RoundFacts round, JobRecord job, GroupRecord seen, List<ServiceFacts> ofJob) {
        RoundRecord record = round.record;
        this.round = round;
        this.job = job;
        this.seen = seen;
        impact = record.impact();
        group = seen.group();
        limits = Tolerance.limitsOf(record, List.of(group));
        services = ofJob.stream().filter(one -> one.probe.reaches(group)).toList();
        serviceNames = group.services().stream()
                .filter(service -> !record.members().isAddress(service))
                .map(ServiceBlock::name)
                .toList();
        events = round.events(seen);
        tasks = TaskFacts.of(impact, job, seen, events);
        killed = events.killedAfterTimeout();
        data = new GroupData(record, seen);
        release = job.badReleaseOf(group).map(bad -> new ReleaseFacts(record, seen, bad));
        isSingle = record.isSingle(group);
        downFor = record.downFor(seen);
        instances = serviceNames.stream().mapToInt(record::instances).min().orElse(0);
        unasked = serviceNames.stream()
                .filter(name ->
                        ofJob.stream().noneMatch(one -> one.probe.service().equals(name)))
                .toList();
    }

    @Override
    public Origin origin() {
        return group.origin();
    }

    public Stream<Answered> failedRequests() {
        return services.stream().flatMap(service -> service.failed.stream());
    }

    public List<ServiceProbe> probes() {
        return services.stream().map(service -> service.probe).toList();
    }

    /** This group and those that share a service with it, in the order of their files. */
    public List<GroupRecord> members() {
        List<Group> beside = round.record.members().beside(group);
        return round.record.groups().stream()
                .filter(one -> one.equals(seen) || beside.contains(one.group()))
                .toList();
    }

    /** Whether its own programs have started again, and no check of the user has passed since. */
    public boolean mayHaveLostData() {
        return events.have(EventType.STARTED)
                && !round.checkPassed()
                && !job.substitutes().standIns();
    }

    public boolean answersAgain() {
        return services.stream().allMatch(ServiceFacts::isBack);
    }

    /** Whether it or one of its services has failed. */
    public boolean hasSuffered() {
        return services.stream().anyMatch(ServiceFacts::hasSuffered)
                || !unhealthyTooLong().isEmpty()
                || wasDownTooLong();
    }

    /** Whether it has suffered in the rollout of a version that Nonet has not broken. */
    public boolean hasSufferedInAnUpdate() {
        return hasSuffered() && impact.has(DisturbanceEffect.UPDATES) && !impact.has(DisturbanceEffect.BREAKS_RELEASE);
    }

    /** Its services without requests that had no healthy instance when they should have, each with that time. */
    public Map<String, Duration> unhealthyTooLong() {
        Map<String, Duration> found = new LinkedHashMap<>();
        for (String service : unasked) {
            Span down = round.record.servicesDown().get(service);
            if (mustStayUp() && down != null && (!mayBeDown(service) || limits.isTooLong(down.longest()))) {
                found.put(service, down.longest());
            }
        }
        return found;
    }

    public boolean mayBeDown(String service) {
        return Tolerance.mayBeDown(impact, limits, round.record.instances(service));
    }

    /** Whether a group without a service was down for too long. */
    public boolean wasDownTooLong() {
        return mustStayUp() && group.services().isEmpty() && limits.exceedsMaxOutage(downFor);
    }

    private boolean mustStayUp() {
        return impact.kind() != Kind.OUTAGE && !job.isBatch();
    }

    /** Whether another group that it needs had no healthy instance at some time, which may have kept its tasks from starting. */
    public boolean lackedAService() {
        return round.record.groups().stream()
                .filter(other -> other.down().isPresent() && !other.group().equals(group))
                .anyMatch(other -> round.record.needs(List.of(group), other.group()));
    }

    /** Whether all that was seen says that the group only answers questions: a twin of one that keeps data or works alone does harm. */
    public boolean mayHaveTwin() {
        return whyNoTwin().isEmpty();
    }

    /** A clause that speaks against one more instance; empty if {@linkplain #mayHaveTwin nothing does}. */
    public Optional<String> whyNoTwin() {
        if (services.stream().anyMatch(service -> service.traffic.showsState())
                || seen.disks().wroteData()
                || !data.atStop.isEmpty()) {
            return Optional.of("it keeps data, which two instances would not share");
        } else if (group.keepsDataOrWorksAlone()) {
            return Optional.of("its file gives it storage of its own, or allows only one copy");
        } else if (probes().stream().noneMatch(ServiceProbe::speaksHttp)) {
            return Optional.of("it does not answer HTTP, and may be a database or a worker that must run alone");
        }
        return round.checkFailed()
                ? Optional.of("your check has failed, so it may keep state in memory")
                : Optional.empty();
    }
}
