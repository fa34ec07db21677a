package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;

/**
 * Clock skew on a node, which is not supported: {@link Chaos#inject} throws {@link UnsupportedFaultException}. Containers share their
 * host's clock, and Nonet does not change the clocks of droplets. The type exists so that saved schedules with this fault still open.
 *
 * @param offset by which the clock would be ahead; negative for behind
 */
@JsonTypeName("clock")
public record ClockFault(String node, Duration offset) implements NodeFault {
    public static final String KIND = "clock-skew";

    public ClockFault {
        requireNonNull(node, "node");
        requireNonNull(offset, "offset");
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public String deed() {
        return "its clock is " + offset.toMillis() + " ms ahead";
    }

    @Override
    public Footprint footprint() {
        return Footprint.breaks(node);
    }

    /** The exception that says why it is not supported. */
    public static UnsupportedFaultException unsupported() {
        return new UnsupportedFaultException("Clock skew is not supported: a container uses the clock of its host,"
                + " so changing it would affect the whole host, and the clock of a droplet is controlled by its own time"
                + " service.");
    }
}
