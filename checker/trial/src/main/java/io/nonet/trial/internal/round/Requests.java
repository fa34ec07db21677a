package io.nonet.trial.internal.round;

import io.nonet.jobs.internal.relay.Relay;
import io.nonet.scenarios.workload.Answered;
import io.nonet.support.internal.MessageText;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The test requests that one {@link ServiceProbe} has sent during a period, with statistics about their failures.
 *
 * @param all those that have ended
 * @param from the beginning of that time, on the timeline
 * @param to its end: no earlier request is still under way
 */
public record Requests(ServiceProbe probe, List<Answered> all, long from, long to) {
    /** The error of a request that could not be sent. */
    public static final String NO_INSTANCE = "no instance";

    /** The error of one whose instance was not there, or went away. */
    public static final String CLOSED = Relay.CLOSED;

    /** A service that needs this long for an answer is slow: a stop may cut its requests off. */
    public static final Duration SLOW = Duration.ofMillis(500);

    /** A request that began later says nothing about a retry. */
    private static final Duration AT_ONCE = Duration.ofMillis(500);

    /** If every fourth request fails, so many succeed in a row once in 100,000 times. */
    private static final int ENOUGH = 40;

    public static final Duration LONG_ENOUGH = Duration.ofSeconds(2);
    /** The number of requests that is enough for services that take seconds to answer. */
    private static final int ENOUGH_IF_SLOW = 8;

    /** A service that is slow, or has failed, must answer well for so long. One that fails now and then may do so for a moment. */
    public static final Duration LATELY = Duration.ofSeconds(10);

    public Requests {
        all = List.copyOf(all);
    }

    /**
     * Some of a probe's requests, without the bodies of their answers.
     *
     * @param to the moment before which all requests have ended
     */
    public static Requests of(ServiceProbe probe, Stream<Answered> requests, long from, long to) {
        return new Requests(
                probe,
                requests.filter(request -> request.startNanos() < to)
                        .sorted(Comparator.comparingLong(Answered::startNanos))
                        .map(one -> new Answered(one.target(), one.startNanos(), one.latency(), "", one.error()))
                        .toList(),
                from,
                Math.max(from, to));
    }

    /** Returns the requests of a part of the time, up to the first that had not ended then. */
    public Requests within(long begin, long end) {
        List<Answered> later =
                all.stream().filter(request -> request.startNanos() >= begin).toList();
        long settled = later.stream()
                .filter(request -> end(request) > end)
                .mapToLong(Answered::startNanos)
                .reduce(end, Math::min);
        return of(probe, later.stream(), begin, settled);
    }

    /** One that could not be sent, since no instance was listed. */
    public static Answered withoutInstance(long start) {
        return new Answered("nobody", start, Duration.ZERO, "", Optional.of(NO_INSTANCE));
    }

    /** A status of its own is an answer: a caller cannot be asked to have its dependency's data. That of a balancer is none. */
    public static boolean isAnswered(Answered request) {
        return request.error().map(error -> error.matches("\\d{3}|not serving")).orElse(true);
    }

    /** Whether no instance was listed for a request, or a balancer knew none. */
    public static boolean foundNoInstance(Answered request) {
        return request.error()
                .filter(error -> error.equals(NO_INSTANCE) || error.matches("(404|503) of .*"))
                .isPresent();
    }

    /** Whether a request that failed had found an instance that took its connection. */
    public static boolean hasReachedAnInstance(Answered request) {
        return !foundNoInstance(request) && !request.error().equals(Optional.of(CLOSED));
    }

    public static boolean hasTimedOut(Answered request) {
        return request.error().equals(Optional.of("timeout"));
    }

    /** When a request ended, on the timeline. */
    public static long end(Answered request) {
        return request.startNanos() + request.latency().toNanos();
    }

    public List<Answered> failed() {
        return all.stream().filter(Answered::isFailure).toList();
    }

    public boolean anySucceeded() {
        return all.size() > failed().size();
    }

    /** When the last request that failed began; empty if none did. */
    public Optional<Long> lastFailure() {
        return failed().stream().map(Answered::startNanos).max(Comparator.naturalOrder());
    }

    /** Why the service does not count as working at the end; empty if enough requests have succeeded in a row. */
    public Optional<String> notWorking() {
        long clean = lastFailure().orElse(from);
        long answers =
                all.stream().filter(request -> request.startNanos() > clean).count();
        Duration time = Duration.ofNanos(to - clean);
        if ((lastFailure().isEmpty() && answers >= ENOUGH && time.compareTo(LONG_ENOUGH) >= 0)
                || (answers >= ENOUGH_IF_SLOW && time.compareTo(LATELY) >= 0)) {
            return Optional.empty();
        }
        List<Answered> late = all.stream()
                .filter(request -> request.startNanos() >= to - LATELY.toNanos())
                .toList();
        List<Answered> failed = late.stream().filter(Answered::isFailure).toList();
        return Optional.of(
                failed.isEmpty()
                        ? probe + ": only " + MessageText.count(answers, "answer") + " so far"
                        : "%s: %d of the last %d requests failed, the last %s"
                                .formatted(probe, failed.size(), late.size(), words(failed.getLast())));
    }

    /** The longest time in which no client got a good answer. */
    public Duration silence() {
        return longestSilence().longest();
    }

    /** When that was. */
    public Span longestSilence() {
        Span longest = new Span(from, from, Duration.ZERO);
        long last = from;
        LongStream answers =
                all.stream().filter(request -> !request.isFailure()).mapToLong(Requests::end);
        for (long end : LongStream.concat(answers.sorted(), LongStream.of(to)).toArray()) {
            if (end - last > longest.longest().toNanos()) {
                longest = new Span(last, end, Duration.ofNanos(end - last));
            }
            last = end;
        }
        return longest;
    }

    /** How long the service was down: its longest silence, unless no request failed. */
    Duration outage() {
        return failed().isEmpty() ? Duration.ZERO : silence();
    }

    public boolean wasDownTooLong(Limits limits) {
        Duration slowest =
                all.stream().map(Answered::latency).max(Duration::compareTo).orElse(Duration.ZERO);
        return outage().compareTo(limits.acceptableSilence(slowest)) > 0;
    }

    /**
     * Whether a retry would have succeeded. The next request to another instance stands for it, which is the same call a moment later. A
     * caller that has waited for its whole time limit has failed anyway.
     */
    public boolean retryHides(Answered failed) {
        long end = end(failed);
        return !hasTimedOut(failed)
                && !foundNoInstance(failed)
                && all.stream()
                        .dropWhile(next -> next.startNanos() < end)
                        .takeWhile(next -> next.startNanos() <= end + AT_ONCE.toNanos())
                        .filter(next -> !next.equals(failed))
                        .filter(next ->
                                probe.through().isPresent() || !next.target().equals(failed.target()))
                        .findFirst()
                        .filter(next -> !next.isFailure())
                        .isPresent();
    }

    /**
     * The longest time in which an instance that had just been listed as healthy failed its requests until it was ready, while the other instances answered
     * theirs; empty if there was no such instance.
     *
     * @param gap an instance that got no request for this time was not listed
     */
    public Optional<Duration> unready(Duration gap) {
        Map<String, List<Answered>> byTarget = all.stream()
                .filter(request -> !request.error().equals(Optional.of(NO_INSTANCE)))
                .collect(Collectors.groupingBy(Answered::target));
        Duration longest = Duration.ZERO;
        for (List<Answered> own : byTarget.values()) {
            long previous = from;
            Answered first = null;
            for (Answered request : own) {
                boolean isNew = request.startNanos() - previous > gap.toNanos();
                if (isNew) {
                    first = request.isFailure() ? request : null;
                } else if (first != null && !request.isFailure()) {
                    Duration time = Duration.ofNanos(request.startNanos() - first.startNanos());
                    longest = othersFailed(first, request) ? longest : Collections.max(List.of(longest, time));
                    first = null;
                }
                previous = end(request);
            }
        }
        return Optional.of(longest).filter(time -> !time.isZero());
    }

    /** Whether an instance that had worked before failed between these requests to another one, as when a backend of all is gone. */
    private boolean othersFailed(Answered first, Answered last) {
        Set<String> worked = new HashSet<>();
        for (Answered request : all) {
            if (request.startNanos() > last.startNanos()) {
                break;
            } else if (!request.isFailure()) {
                worked.add(request.target());
            } else if (request.startNanos() >= first.startNanos()
                    && !request.target().equals(first.target())
                    && worked.contains(request.target())) {
                return true;
            }
        }
        return false;
    }

    /** When and how a request failed. */
    public static String words(Answered request) {
        return request.error().equals(Optional.of(NO_INSTANCE))
                ? String.format(
                        Locale.ROOT, "at %.3f s, when no instance was listed as healthy", request.startNanos() / 1e9)
                : request.toString();
    }
}
