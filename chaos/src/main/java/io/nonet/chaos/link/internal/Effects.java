package io.nonet.chaos.link.internal;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.internal.Probe.Kind;
import io.nonet.chaos.link.internal.Probe.Method;
import io.nonet.chaos.link.internal.Probe.Result;
import io.nonet.topology.Link;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Says for each {@link Effect} which toxic of Toxiproxy brings it about, and which probes show it. */
final class Effects {
    /** A probe may be a bit faster than expected: Toxiproxy keeps the rate only on average, and catches up after it slept too long. */
    private static final double LEAST_SHARE = 0.9;
    /** The bytes by which a probe exceeds the limit, so that its end does not get through. */
    private static final int EXCESS = 2000;

    private static final int DEVIATIONS = 4;
    /**
     * The number of datagrams that a probe should lose on average. The result may differ by four standard deviations, which 1 run in
     * 15 000 exceeds. With 20 it is then still more than 0.
     */
    private static final int AVERAGE_LOST = 20;
    /** The time that a probe should take on a slow link: far longer than without the fault, but short enough to wait for. */
    private static final Duration SLOW_PROBE = Duration.ofSeconds(1);

    private Effects() {}

    /**
     * The toxic that causes this effect in one direction of a connection; empty if none does. For this package only.
     *
     * @param fault the fault's id
     * @param stream the direction: "upstream" or "downstream"
     */
    static Optional<Toxic> toxic(Effect any, String fault, String stream) {
        return switch (any) {
            case Effect.Latency effect ->
                Toxic.of(
                        fault,
                        "latency",
                        stream,
                        Map.of(
                                "latency",
                                effect.latency().toMillis(),
                                "jitter",
                                effect.jitter().toMillis()));
            case Effect.Bandwidth effect ->
                Toxic.of(fault, "bandwidth", stream, Map.of("rate", (long) effect.kilobytesPerSecond()));
            case Effect.Slice effect -> toxicOfSlice(effect, fault, stream);
            case Effect.LimitData effect ->
                Toxic.of(fault, "limit_data", stream, Map.of("bytes", (long) effect.bytes()));
            case Effect.SlowClose effect ->
                Toxic.of(
                        fault,
                        "slow_close",
                        stream,
                        Map.of("delay", effect.delay().toMillis()));
            case Effect.Drop _, Effect.Refuse _, Effect.Loss _ -> Optional.empty();
        };
    }

    /**
     * The probe that shows this effect on a TCP link, with the result that it must have; empty if none does. {@link LinkProof} runs it.
     * For this package only.
     *
     * @param partition tells whether the fault affects the requests on this link, the answers, or both
     */
    static Map<Probe, Predicate<Result>> tcpProbe(Effect any, Link link, Partition partition) {
        return switch (any) {
            case Effect.Drop _ -> tcpProbeOfDrop(link, partition);
            case Effect.Refuse _ -> tcpProbeOfRefuse(link, partition);
            case Effect.Latency effect -> tcpProbeOfLatency(effect, link, partition);
            case Effect.Bandwidth effect -> tcpProbeOfBandwidth(effect, link, partition);
            case Effect.Slice effect -> tcpProbeOfSlice(effect, link, partition);
            case Effect.LimitData effect -> tcpProbeOfLimitData(effect, link, partition);
            case Effect.SlowClose effect ->
                partition.hitsAnswers(link)
                        ? Map.of(new Probe(link, Method.CLOSE, 0), result -> result.tookAtLeast(effect.delay()))
                        : Map.of();
            case Effect.Loss _ -> Map.of();
        };
    }

    /** The probe that shows this effect on datagrams. Called only for effects that affect datagrams. For this package only. */
    static Map<Probe, Predicate<Result>> udpProbe(Effect any, Link link) {
        return switch (any) {
            case Effect.Latency effect -> udpProbeOfLatency(effect, link);
            case Effect.Loss effect -> udpProbeOfLoss(effect, link);
            default -> Map.of(new Probe(link, Method.DATAGRAMS, 3), result -> result.answers() == 0);
        };
    }

    private static Map<Probe, Predicate<Result>> tcpProbeOfDrop(Link link, Partition partition) {
        if (partition.hitsRequests(link)) {
            return Map.of(new Probe(link, Method.HELLO, 0), result -> result.kind() == Kind.SILENT);
        }
        // Only answers are lost: the agent gets the hello, and may close the connection.
        boolean losesAnswer = partition.hitsAnswers(link) && Probe.answersHello(link.port());
        return Probe.helloIf(losesAnswer, link, 0, result -> result.kind() != Kind.DATA);
    }

    private static Map<Probe, Predicate<Result>> tcpProbeOfRefuse(Link link, Partition partition) {
        Probe hello = new Probe(link, Method.HELLO, 0);
        return partition.hitsRequests(link) ? Map.of(hello, hello::isRefusedBy) : Map.of();
    }

    /** Only the datagram is delayed, never its answer. */
    private static Map<Probe, Predicate<Result>> udpProbeOfLatency(Effect.Latency effect, Link link) {
        return Map.of(new Probe(link, Method.TIMED_DATAGRAM, 1), result -> result.tookAtLeast(leastDelay(effect)));
    }

    private static Map<Probe, Predicate<Result>> tcpProbeOfLatency(
            Effect.Latency effect, Link link, Partition partition) {
        boolean delaysHello = partition.hitsRequests(link);
        boolean delaysAnswer = partition.hitsAnswers(link) && Probe.answersHello(link.port());
        Duration least = leastDelay(effect).multipliedBy(delaysHello && delaysAnswer ? 2 : 1);
        return Probe.helloIf(delaysHello || delaysAnswer, link, 0, result -> result.tookAtLeast(least));
    }

    /**
     * The delay that a probe must show. If the jitter is as large as the latency, some data is not delayed at all, but most of it is
     * delayed by at least half of the latency.
     */
    private static Duration leastDelay(Effect.Latency effect) {
        Duration half = effect.latency().dividedBy(2);
        Duration least = effect.latency().minus(effect.jitter());
        return least.compareTo(half) > 0 ? least : half;
    }

    private static Map<Probe, Predicate<Result>> tcpProbeOfBandwidth(
            Effect.Bandwidth effect, Link link, Partition partition) {
        int bytes = (int) Math.min(Effect.LARGE, effect.kilobytesPerSecond() * SLOW_PROBE.toMillis());
        Duration least = Duration.ofMillis(Math.round(LEAST_SHARE * bytes / effect.kilobytesPerSecond()));
        return Probe.helloIf(partition.hitsRequests(link), link, bytes, result -> result.tookAtLeast(least));
    }

    private static Map<Probe, Predicate<Result>> tcpProbeOfSlice(Effect.Slice effect, Link link, Partition partition) {
        long pieces = Math.min(
                Effect.LARGE / effect.bytes(),
                SLOW_PROBE.toNanos() / effect.pause().toNanos() + 1);
        Duration least = effect.pause().multipliedBy(pieces - 1);
        return Probe.helloIf(
                partition.hitsRequests(link),
                link,
                (int) (pieces * effect.bytes()),
                result -> result.tookAtLeast(least));
    }

    private static Optional<Toxic> toxicOfSlice(Effect.Slice effect, String fault, String stream) {
        Map<String, Long> attributes = Map.of(
                "average_size",
                (long) effect.bytes(),
                "size_variation",
                0L,
                "delay",
                effect.pause().toNanos() / 1000);
        return Toxic.of(fault, "slicer", stream, attributes);
    }

    private static Map<Probe, Predicate<Result>> tcpProbeOfLimitData(
            Effect.LimitData effect, Link link, Partition partition) {
        boolean shows = partition.hitsRequests(link) && Probe.answersHello(link.port());
        return Probe.helloIf(shows, link, effect.bytes() + EXCESS, result -> result.kind() == Kind.CLOSED);
    }

    private static Map<Probe, Predicate<Result>> udpProbeOfLoss(Effect.Loss effect, Link link) {
        int datagrams = AVERAGE_LOST * 100 / effect.percent();
        double share = effect.percent() / 100.0;
        double deviation = Math.sqrt(datagrams * share * (1 - share));
        return Map.of(
                new Probe(link, Method.DATAGRAMS, datagrams),
                result -> Math.abs(datagrams - result.answers() - datagrams * share) <= DEVIATIONS * deviation);
    }
}
