package io.nonet.chaos.link.internal;

import io.nonet.chaos.link.Effect;
import io.nonet.cluster.internal.HostSpeed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A test call, made by the script {@code call.pl}, that verifies a network fault's effect on a service of any protocol. Toxiproxy ends a
 * connection only after it has passed on the caller's bytes, so the time to that end shows a delay. For this module only.
 *
 * @param toClosedPort whether a refusal is the usual answer
 */
public record TaskProbe(Effect effect, boolean toClosedPort) {
    /** Linux asks again only after a second. */
    private static final Duration TO_CONNECT = Duration.ofMillis(400);

    private static final int MOST_TRIES_WITHOUT_LOSS = 40;

    /**
     * A call, compared with its control.
     *
     * @param isTold whether the node can tell this caller from others
     */
    public record Seen(boolean hasEffect, boolean works, boolean isTold, String words) {}

    /** @param least how long the effect delays the end of such a call */
    private record Exchange(long bytes, Duration least) {}

    private Exchange exchange() {
        if (effect instanceof Effect.Latency latency) {
            return new Exchange(1, latency.latency().minus(latency.jitter()));
        }
        if (effect instanceof Effect.Bandwidth bandwidth) {
            // A third of a second's worth, but a service may hang up after the first tenth.
            return new Exchange(
                    bandwidth.kilobytesPerSecond() * 333L,
                    Duration.ofMillis(Math.min(90, 30_000 / bandwidth.kilobytesPerSecond())));
        }
        if (effect instanceof Effect.Slice slice) {
            return new Exchange(slice.bytes() * 4L, slice.pause());
        }
        if (effect instanceof Effect.SlowClose close) {
            return new Exchange(1, close.delay());
        }
        return new Exchange(effect instanceof Effect.LimitData limit ? limit.bytes() : 0, Duration.ZERO);
    }

    public List<String> words(HostSpeed speed, boolean expectsEffect) {
        Duration toConnect = speed.stretch(TO_CONNECT);
        // So many that all get through only once in thousands of runs.
        int tries = effect instanceof Effect.Loss loss
                ? Math.min(400 / loss.percent() + 2, expectsEffect ? Integer.MAX_VALUE : MOST_TRIES_WITHOUT_LOSS)
                : 1;
        Duration linger = expectsEffect ? exchange().least().multipliedBy(4).plusSeconds(8) : toConnect;
        boolean ends = !(effect instanceof Effect.LimitData);
        return Stream.of(
                        toConnect.toMillis() / 1000.0,
                        tries,
                        exchange().bytes(),
                        (ends ? linger : toConnect).toMillis() / 1000.0,
                        ends ? 1 : 0)
                .map(String::valueOf)
                .toList();
    }

    /**
     * Empty if not even the control got through, as to an instance that is just starting.
     *
     * @param line such as {@code host 10.0.0.1:80 closed 1 closed 304}
     */
    public Optional<Seen> read(String node, String line) {
        String[] words = line.split(" ", -1);
        String control = words[2];
        String result = words[4];
        long usual = Long.parseLong(words[3]);
        long millis = Long.parseLong(words[5]);
        if (control.equals("silent") || (control.equals("refused") && !toClosedPort)) {
            return Optional.empty();
        }
        long least = exchange().least().toMillis();
        boolean isLate = least > 0
                && millis >= least
                && (control.equals("open") ? result.equals("closed") : millis - usual >= least / 2);
        boolean hasEffect = effect instanceof Effect.Refuse
                ? result.equals("refused")
                : exchange().bytes() == 0 ? result.equals("silent") : result.equals("closed") && (least == 0 || isLate);
        String caller = words[0].equals("node") ? node : "a task on " + node;
        return Optional.of(new Seen(
                hasEffect,
                result.equals(control) && !isLate,
                !words[0].equals("unmatched"),
                "%s to %s: %s after %d ms, its control %s after %d ms"
                        .formatted(caller, words[1], result, millis, control, usual)));
    }
}
