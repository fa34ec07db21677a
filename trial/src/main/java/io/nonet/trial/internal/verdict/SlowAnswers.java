package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /**
     * The moment when an instance got its stop signal.
     *
     * @param nanos on the timeline
     */
    record Stop(String client, long nanos) {
        /** Those of a group in a round. */
        static List<Stop> of(RoundRecord round, GroupRecord seen) {
            return new TaskEvents(seen.group(), seen.before(), seen.seen())
                    .all().stream()
                            .filter(one -> one.event().type().equals("Killing"))
                            .flatMap(one -> Stream.ofNullable(one.event().time())
                                    .flatMap(
                                            time -> round.timeZero().map(zero -> Duration.between(zero, time)).stream())
                                    .map(since -> new Stop(one.allocation().nodeName(), since.toNanos())))
                            .toList();
        }
    }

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
    Optional<Finding> tooFew(Group group, List<Stop> stops) {
        long fewest = requests.all().stream().collect(Collectors.groupingBy(Answered::target)).values().stream()
                // Those that were there at the beginning.
                .filter(own -> own.get(0).startNanos() < requests.from() + answer.toNanos())
                .mapToLong(SlowAnswers::underWayAtLast)
                .min()
                .orElse(0);
        if (fewest >= ENOUGH
                || (!stops.isEmpty() && stops.stream().allMatch(this::answeredAfter))
                || group.shutdownDelay().compareTo(answer) > 0) {
            return Optional.empty();
        }
        return Optional.of(Findings.note(
                Findings.NOT_SHOWN,
                "Not shown for %s: an answer takes %s, and an instance had only %s under way. That is too few to tell whether a stop cuts one off. None can be with shutdown_delay = \"%ds\"."
                        .formatted(
                                requests.probe(),
                                Phrases.seconds(answer),
                                Phrases.count(fewest, "request"),
                                safeDelay())));
    }

    /** Whether an instance that was stopped has still finished a request that was under way. */
    private boolean answeredAfter(Stop stop) {
        Set<String> wentOn = requests.all().stream()
                .filter(request -> request.startNanos() > stop.nanos() + Requests.SLOW.toNanos())
                .map(Answered::target)
                .collect(Collectors.toSet());
        return requests.all().stream()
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
                .filter(request -> request.latency().compareTo(Requests.SLOW.dividedBy(2)) > 0
                        && !request.error().equals(Optional.of("timeout")))
                .count();
        return Optional.of(Findings.cause(
                        "cut-off",
                        "%s of service %s broke off while under way. An answer takes %s, and the program does not finish it once it is stopped."
                                .formatted(
                                        Phrases.count(count, "request"),
                                        requests.probe().service(),
                                        Phrases.seconds(answer))))
                .filter(any -> count > 0);
    }

    Advice longerDelay(Group group) {
        return new Advice(
                "shutdown_delay",
                "Keep tasks running until their slowest answers are sent."
                        + Phrases.line(group.block().origin()),
                """
                group "%s" {
                  shutdown_delay = "%ds"
                }""".formatted(group.name(), safeDelay()));
    }

    private long safeDelay() {
        return answer.plus(TO_LEARN).toSeconds();
    }
}
