package io.nonet.trial.internal.verdict;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a stop did to the requests of a service whose answers are slow.
 *
 * @param answer how long a good answer usually took
 */
record SlowAnswers(Requests requests, Duration answer) {
    /** With fewer under way at an instance, it is luck whether one of them is young enough to be cut off. */
    private static final int ENOUGH = 3;
    /** For clients to learn that an instance is leaving. */
    private static final Duration TO_LEARN = Duration.ofSeconds(3);

    /** Empty if the service is not slow. */
    static Optional<SlowAnswers> of(Requests requests) {
        List<Duration> times = requests.all().stream()
                .filter(request -> !request.isFailure())
                .map(Answered::latency)
                .sorted()
                .toList();
        return times.stream()
                .skip(times.size() / 2)
                .findFirst()
                .filter(usual -> usual.compareTo(Requests.SLOW) >= 0)
                .map(usual -> new SlowAnswers(requests, usual));
    }

    /** A note if too few requests were under way to show that a stop of this group cuts none off. */
    Optional<Finding> tooFew(Group group, List<StopSignal> stops) {
        long fewest = requests.all().stream().collect(Collectors.groupingBy(Answered::target)).values().stream()
                        // Those that were there at the beginning.
                        .filter(own -> own.get(0).startNanos() < requests.from() + answer.toNanos())
                        .mapToLong(SlowAnswers::underWayAtLast)
                        .min()
                        .orElse(0)
                // A balancer shares them among the instances.
                / (requests.probe().through().isPresent() ? group.count() : 1);
        if (fewest >= ENOUGH
                || (!stops.isEmpty() && stops.stream().allMatch(this::answeredAfter))
                || isOutlastedBy(group)) {
            return Optional.empty();
        }
        return Optional.of(FindingType.NOT_SHOWN.finding(
                "Not shown for %s: an answer takes %s, and an instance had only %s under way. That is too few to tell whether a stop cuts one off. None can be with shutdown_delay = \"%ds\"."
                        .formatted(
                                requests.probe(),
                                Phrases.seconds(answer),
                                Phrases.count(fewest, "request"),
                                safeDelay())));
    }

    /** Whether an instance that was stopped has still finished a request that was under way, and had the time to finish any. */
    private boolean answeredAfter(StopSignal stop) {
        Set<String> wentOn = requests.all().stream()
                .filter(request -> request.startNanos() > stop.nanos() + Requests.SLOW.toNanos())
                .map(Answered::target)
                .collect(Collectors.toSet());
        return stop.toStop().compareTo(answer) > 0
                && requests.all().stream()
                        .filter(request ->
                                request.target().startsWith(stop.client() + " ") && !wentOn.contains(request.target()))
                        .anyMatch(request -> Requests.end(request) > stop.nanos() + Requests.SLOW.toNanos());
    }

    private static long underWayAtLast(List<Answered> own) {
        long last = own.get(own.size() - 1).startNanos();
        return own.stream().filter(request -> Requests.end(request) >= last).count();
    }

    /** The cause of failures, if requests had been under way for a while. */
    Optional<Finding> cutOff() {
        long count = requests.failed().stream()
                .filter(request ->
                        request.latency().compareTo(Requests.SLOW.dividedBy(2)) > 0 && !Requests.hasTimedOut(request))
                .count();
        return Optional.of(FindingType.CUT_OFF.finding(
                        "%s of service %s broke off while under way. An answer takes %s, and the instance ended before that."
                                .formatted(
                                        Phrases.count(count, "request"),
                                        requests.probe().service(),
                                        Phrases.seconds(answer))))
                .filter(any -> count > 0);
    }

    /** Whether the group's instances go on for longer than an answer takes, once the service was removed. */
    boolean isOutlastedBy(Group group) {
        return services(group).stream()
                .allMatch(service -> group.shutdownDelay(service).compareTo(answer) > 0);
    }

    Advice longerDelay(Group group) {
        return ShutdownDelay.advice(
                group,
                services(group),
                Duration.ofSeconds(safeDelay()),
                "Keep tasks running until their slowest answers are sent.");
    }

    private List<ServiceBlock> services(Group group) {
        return ServiceProbe.asked(group, List.of(requests.probe()));
    }

    private long safeDelay() {
        return answer.plus(TO_LEARN).toSeconds();
    }
}
