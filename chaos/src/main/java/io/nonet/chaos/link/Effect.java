package io.nonet.chaos.link;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.topology.TopologyException;
import java.time.Duration;

/**
 * What a network fault does to the traffic.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(Effect.Drop.class),
    @JsonSubTypes.Type(Effect.Refuse.class),
    @JsonSubTypes.Type(Effect.Latency.class),
    @JsonSubTypes.Type(Effect.Bandwidth.class),
    @JsonSubTypes.Type(Effect.Slice.class),
    @JsonSubTypes.Type(Effect.LimitData.class),
    @JsonSubTypes.Type(Effect.SlowClose.class),
    @JsonSubTypes.Type(Effect.Loss.class)
})
public sealed interface Effect {
    /** The size in bytes of the largest TLS hello that an agent reads completely; used to measure the speed of a link. */
    int LARGE = 60_000;

    /** The smallest delay in milliseconds that can be measured reliably. */
    int LEAST_MILLIS = 20;

    private static void checkMeasurable(String what, Duration time) {
        if (time.toMillis() < LEAST_MILLIS) {
            throw new TopologyException(what, "at least " + LEAST_MILLIS + " ms", time.toMillis() + " ms");
        }
    }

    private static void checkRange(String what, int value, int least, int most, String unit) {
        if (value < least || value > most) {
            throw new TopologyException(what, "from " + least + " to " + most + " " + unit, Integer.toString(value));
        }
    }

    /** The kind of effect: {@code partition} if it cuts; else its type in JSON, such as {@code latency}. */
    default String kind() {
        JsonTypeName type = getClass().getAnnotation(JsonTypeName.class);
        return cuts() ? "partition" : type.value();
    }

    /** Whether it affects TCP connections. */
    default boolean hitsTcp() {
        return !(this instanceof Loss);
    }

    /** Whether it affects UDP datagrams. */
    default boolean hitsUdp() {
        return cuts() || this instanceof Latency || this instanceof Loss;
    }

    /** Whether it blocks all traffic, instead of delaying or reducing it. */
    default boolean cuts() {
        return this instanceof Drop || this instanceof Refuse;
    }

    /** Drops all traffic silently. Agents notice it only by their own time-outs, and a connection that outlasts it goes on. */
    @JsonTypeName("drop")
    record Drop() implements Effect {

        @Override
        public String toString() {
            return "drop";
        }
    }

    /**
     * Refuses new connections from the sender and closes its existing ones. Connections that the receiver has opened still work in both
     * directions; use the fault in both directions to block everything. Datagrams cannot be refused, so they are dropped.
     */
    @JsonTypeName("refuse")
    record Refuse() implements Effect {

        @Override
        public String toString() {
            return "refuse";
        }
    }

    /**
     * Delays traffic. Datagrams are delayed only if the machines' kernel has netem.
     *
     * @param latency added in each direction; at least 20 ms, because less cannot be measured reliably on a busy machine
     * @param jitter the random variation of the latency, up or down; at most the latency. Both together are at most 4 s, because agents
     *     close connections that are silent for 5 s ({@code rpc_handshake_timeout} and {@code https_handshake_timeout} of Consul and
     *     Nomad), so a longer delay would be a partition
     */
    @JsonTypeName("latency")
    record Latency(Duration latency, Duration jitter) implements Effect {
        private static final Duration LONGEST = Duration.ofSeconds(4);

        public Latency {
            requireNonNull(latency, "latency");
            requireNonNull(jitter, "jitter");
            checkMeasurable("latency", latency);
            if (jitter.isNegative() || jitter.compareTo(latency) > 0) {
                throw new TopologyException(
                        "jitter", "from 0 to the latency, " + latency.toMillis() + " ms", jitter.toMillis() + " ms");
            }
            if (latency.plus(jitter).compareTo(LONGEST) > 0) {
                throw new TopologyException(
                        "latency",
                        "at most " + LONGEST.toMillis()
                                + " ms including jitter, because agents close connections that are silent for"
                                + " 5 s: more would be a partition",
                        latency.plus(jitter).toMillis() + " ms");
            }
        }

        @Override
        public String toString() {
            return "latency " + latency.toMillis() + " ms, jitter " + jitter.toMillis() + " ms";
        }
    }

    /**
     * Limits the bandwidth of TCP connections.
     *
     * @param kilobytesPerSecond for each connection and direction; from 1 to 1000, because a higher limit cannot be measured reliably
     */
    @JsonTypeName("bandwidth")
    record Bandwidth(int kilobytesPerSecond) implements Effect {

        public Bandwidth {
            checkRange("bandwidth", kilobytesPerSecond, 1, 1000, "kB/s");
        }

        @Override
        public String toString() {
            return "bandwidth " + kilobytesPerSecond + " kB/s";
        }
    }

    /**
     * Splits TCP data into small pieces, with a pause after each.
     *
     * @param bytes the maximum size of a piece, from 1 to 6000
     * @param pause after each piece; at most 100 ms, and long enough that {@link #LARGE} bytes take 50 ms more, because less cannot be
     *     measured reliably
     */
    @JsonTypeName("slice")
    record Slice(int bytes, Duration pause) implements Effect {
        private static final Duration LONGEST = Duration.ofMillis(100);
        private static final Duration MEASURABLE = Duration.ofMillis(50);

        public Slice {
            requireNonNull(pause, "pause");
            checkRange("slice", bytes, 1, LARGE / 10, "bytes");
            Duration least = MEASURABLE.dividedBy(LARGE / bytes - 1).plusNanos(1000);
            if (pause.compareTo(least) < 0 || pause.compareTo(LONGEST) > 0) {
                throw new TopologyException(
                        "slice",
                        "a pause from " + micros(least) + " to " + micros(LONGEST) + " µs after " + bytes + " bytes",
                        micros(pause) + " µs");
            }
        }

        private static long micros(Duration time) {
            return time.toNanos() / 1000;
        }

        @Override
        public String toString() {
            return "slices of " + bytes + " bytes, " + micros(pause) + " µs apart";
        }
    }

    /**
     * Closes TCP connections after an amount of data.
     *
     * @param bytes for each connection and direction; from 0 to 50 000, because agents answer probes that are a bit larger than that
     */
    @JsonTypeName("limit-data")
    record LimitData(int bytes) implements Effect {

        public LimitData {
            checkRange("limit", bytes, 0, 50_000, "bytes");
        }

        @Override
        public String toString() {
            return "limit " + bytes + " bytes";
        }
    }

    /**
     * Delays the closing of TCP connections.
     *
     * @param delay at least 20 ms, as for {@link Latency}, and at most a minute
     */
    @JsonTypeName("slow-close")
    record SlowClose(Duration delay) implements Effect {
        private static final Duration LONGEST = Duration.ofMinutes(1);

        public SlowClose {
            checkMeasurable("slow close", delay);
            if (delay.compareTo(LONGEST) > 0) {
                throw new TopologyException(
                        "slow close", "at most " + LONGEST.toSeconds() + " s", delay.toMillis() + " ms");
            }
        }

        @Override
        public String toString() {
            return "slow close, " + delay.toMillis() + " ms";
        }
    }

    /**
     * Drops some of the UDP datagrams at random.
     *
     * @param percent from 1 to 100
     */
    @JsonTypeName("loss")
    record Loss(int percent) implements Effect {

        public Loss {
            checkRange("loss", percent, 1, 100, "percent");
        }

        @Override
        public String toString() {
            return "loss " + percent + " %";
        }
    }
}
