package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The requests to a service that responds slowly. They show whether stopping a task cuts off requests in flight.
 *
 * @param answer how long a good answer usually took
 */
public record SlowAnswers(Requests requests, Duration answer) {
    /** With fewer under way at an instance, it is luck whether one of them is young enough to be cut off. */
    private static final int ENOUGH = 3;
    /** The time allowed for clients to learn that an instance is leaving. */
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

    /** Whether they show that a stop of this group cuts none off, if none has failed. */
    public boolean showSafeStop(Group group, List<StopSignal> stops) {
        return fewestUnderWay(group) >= ENOUGH
                || (!stops.isEmpty() && stops.stream().allMatch(this::answeredAfter))
                || isOutlastedBy(group);
    }

    /** At any of the group's instances, when it got its last request. */
    public long fewestUnderWay(Group group) {
        return requests.all().stream().collect(Collectors.groupingBy(Answered::target)).values().stream()
                        // Those that were there at the beginning.
                        .filter(own -> own.get(0).startNanos() < requests.from() + answer.toNanos())
                        .mapToLong(SlowAnswers::underWayAtLast)
                        .min()
                        .orElse(0)
                // A balancer shares them among the instances.
                / (requests.probe().through().isPresent() ? group.count() : 1);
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
        long last = own.getLast().startNanos();
        return own.stream().filter(request -> Requests.end(request) >= last).count();
    }

    /** How many broke off after they had been under way for a while. */
    public long cutOff() {
        return requests.failed().stream()
                .filter(one -> one.latency().compareTo(Requests.SLOW.dividedBy(2)) > 0 && !Requests.hasTimedOut(one))
                .count();
    }

    /** Whether the group's instances go on for longer than an answer takes, once the service was removed. */
    public boolean isOutlastedBy(Group group) {
        return services(group).stream().allMatch(one -> group.shutdownDelay(one).compareTo(answer) > 0);
    }

    public List<ServiceBlock> services(Group group) {
        return ServiceProbe.asked(group, List.of(requests.probe()));
    }

    /** The {@code shutdown_delay} with which a stop cuts none off, in whole seconds. */
    public Duration safeDelay() {
        return Duration.ofSeconds(answer.plus(TO_LEARN).toSeconds());
    }
}
