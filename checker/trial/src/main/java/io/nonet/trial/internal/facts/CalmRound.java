package io.nonet.trial.internal.facts;

import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.CheckRecord;
import io.nonet.trial.internal.round.CheckRecord.Run;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobObservation.BrokenCalls;
import io.nonet.trial.internal.round.JobObservation.WithoutConsul;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.Span;
import io.nonet.trial.internal.round.Trouble;
import io.nonet.trial.internal.round.Troubles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The record of one disturbance (a round) without the periods in which the host or the cluster had unplanned trouble, such as an overload.
 * A failure that remains is the job's own.
 */
public final class CalmRound {

    /** A host counts as busy once work takes fifteen times as long. A quick answer has room for twice that. */
    private static final int SLOWDOWN = 30;

    private static final int ENOUGH_REQUESTS = 5;

    /** The round with the troubled time cut out. */
    public final RoundRecord record;

    private final RoundRecord whole;
    private final TroubledTime troubled;

    public CalmRound(RoundRecord round, Troubles troubles) {
        this.whole = round;
        Map<Group, TaskEvents> events = new HashMap<>();
        for (JobRecord job : round.jobs()) {
            for (GroupRecord seen : job.groups()) {
                // The tasks of a broken release end as Nonet has planned.
                boolean isBroken = job.badReleaseOf(seen.group()).isPresent();
                events.put(
                        seen.group(),
                        TaskEvents.since(seen.group(), seen.before(), isBroken ? List.of() : seen.seen()));
            }
        }
        this.troubled = new TroubledTime(
                troubles,
                round.limits().requestTimeout(),
                events,
                round.timeZero().orElse(Instant.EPOCH),
                round.groups().stream()
                        .filter(seen -> seen.down().isPresent())
                        .map(GroupRecord::group)
                        .collect(Collectors.toSet()));
        Map<String, Span> servicesDown = new HashMap<>();
        round.servicesDown().forEach((service, span) -> calm(span).ifPresent(rest -> servicesDown.put(service, rest)));
        this.record = new RoundRecord(
                round.disturbance(),
                round.impact(),
                round.limits(),
                round.evidence(),
                Optional.empty(),
                round.check().map(this::calm),
                round.traffic().stream().map(this::calm).toList(),
                servicesDown,
                round.jobs().stream().map(job -> calm(job, troubles.end())).toList(),
                round.timeZero(),
                round.service());
    }

    public boolean explainsTheOutcome() {
        return troubled.explainsTheOutcome();
    }

    public long failingSeconds() {
        return failed().flatMapToLong(request -> LongStream.rangeClosed(
                        TimeUnit.NANOSECONDS.toSeconds(request.startNanos()),
                        TimeUnit.NANOSECONDS.toSeconds(Requests.end(request))))
                .distinct()
                .count();
    }

    public boolean hasCallerFailed() {
        return failed().anyMatch(request -> !Requests.isAnswered(request))
                || record.check().stream()
                        .flatMap(runs -> runs.during().stream())
                        .anyMatch(run -> run.error().isPresent())
                || troubled.hasCalmFailure();
    }

    /**
     * Whether a caller that is usually quick answered nothing while its calls were broken, although another service on the same host
     * answered every request. A busy host slows all down. It does not pick one out for just the time of a fault.
     */
    public boolean hasCallerHungAlone() {
        boolean hasHung = whole.jobs().stream()
                .flatMap(job -> job.observations().stream())
                .flatMap(seen -> seen instanceof BrokenCalls calls ? calls.callers().stream() : Stream.empty())
                .anyMatch(caller -> caller.requests() >= ENOUGH_REQUESTS
                        && caller.unanswered() == caller.requests()
                        && caller.usual()
                                        .multipliedBy(SLOWDOWN)
                                        .compareTo(whole.limits().requestTimeout())
                                < 0);
        return hasHung
                && whole.troubles().orElseThrow().all().stream().noneMatch(Trouble::hasLastingEffect)
                && whole.traffic().stream()
                        .anyMatch(some -> some.probe().isRequest()
                                && some.requests().anySucceeded()
                                && some.requests().failed().isEmpty());
    }

    private Stream<Answered> failed() {
        return record.traffic().stream().flatMap(some -> some.requests().failed().stream());
    }

    private Traffic calm(Traffic some) {
        Requests requests = some.requests();
        List<Answered> calm = requests.all().stream()
                .filter(one -> !troubled.touches(one.startNanos(), Requests.end(one)))
                .map(one -> new Answered(
                        one.target(), troubled.calm(one.startNanos()), one.latency(), one.body(), one.error()))
                .toList();
        return new Traffic(
                new Requests(requests.probe(), calm, troubled.calm(requests.from()), troubled.calm(requests.to())),
                some.stillFailing(),
                some.kept(),
                some.writes(),
                some.noWrites(),
                some.isPaced());
    }

    /** A run may have lasted until the next began. The judge needs a last one, so it passes if it was troubled. */
    private CheckRecord calm(CheckRecord runs) {
        List<Run> all =
                Stream.concat(runs.during().stream(), runs.after().stream()).toList();
        List<Run> during = new ArrayList<>();
        List<Run> after = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Run run = all.get(i);
            boolean isLast = i == all.size() - 1;
            long end = isLast
                    ? whole.troubles().orElseThrow().end()
                    : all.get(i + 1).start();
            boolean isCalm = !troubled.touches(run.start(), Math.max(run.start(), end));
            if (isCalm || isLast) {
                (i < runs.during().size() ? during : after)
                        .add(new Run(troubled.calm(run.start()), isCalm ? run.error() : Optional.empty()));
            }
        }
        return new CheckRecord(during, after);
    }

    /** Nobody knows where in a span its longest part lies, so all troubled time may be in that. */
    private Optional<Span> calm(Span span) {
        if (!troubled.touches(span.first(), span.last())) {
            return Optional.of(new Span(troubled.calm(span.first()), troubled.calm(span.last()), span.longest()));
        }
        long first = troubled.calm(span.first());
        long last = troubled.calm(span.last());
        Duration rest = span.longest().minusNanos(span.last() - span.first() - (last - first));
        return Optional.of(new Span(first, last, rest))
                .filter(calm -> calm.longest().toNanos() > 0);
    }

    private JobRecord calm(JobRecord job, long end) {
        long troubledNanos = end - troubled.calm(end);
        return new JobRecord(
                job.id(),
                job.file(),
                job.substitutes(),
                job.missingServices(),
                job.findings(),
                job.observations().stream().map(this::calm).toList(),
                job.unhealthy(),
                Duration.ofNanos(Math.max(0, job.backAfter().toNanos() - troubledNanos)),
                job.leftovers(),
                job.groups().stream().map(this::calm).toList(),
                job.badReleases(),
                job.phases());
    }

    private JobObservation calm(JobObservation observation) {
        return observation instanceof WithoutConsul time
                ? new WithoutConsul(troubled.calm(time.from()), troubled.calm(time.to()))
                : observation;
    }

    private GroupRecord calm(GroupRecord seen) {
        return new GroupRecord(
                seen.group(),
                seen.pinnedTo(),
                seen.wasSpared(),
                seen.before(),
                seen.seen(),
                seen.after(),
                seen.hasHealthy(),
                seen.down().flatMap(this::calm),
                seen.copies(),
                seen.output(),
                seen.disks());
    }
}
