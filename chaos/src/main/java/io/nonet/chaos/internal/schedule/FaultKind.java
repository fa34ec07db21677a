package io.nonet.chaos.internal.schedule;

import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault.Failure;
import io.nonet.chaos.Fault;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/**
 * The kinds of faults that a random schedule may have, each with its default weight and the way in which it is drawn.
 *
 * <p>Add a new kind at the end and with the weight 0, because order and weights determine the schedule of a seed. It is then drawn only if
 * a user sets its weight. A fault's {@code kind()} must be its constant here, in lower case and with hyphens.
 */
public enum FaultKind {
    PARTITION(5, RandomFaults::drawPartition),
    LATENCY(2, RandomFaults::drawLatency),
    LOSS(1, RandomFaults::drawLoss),
    KILL(3, (random, topology) -> RandomFaults.drawProcessFault(random, topology, Action.KILL)),
    STOP(1, (random, topology) -> RandomFaults.drawProcessFault(random, topology, Action.STOP)),
    PAUSE(2, (random, topology) -> RandomFaults.drawProcessFault(random, topology, Action.PAUSE)),
    RESTART(1, (random, topology) -> RandomFaults.drawProcessFault(random, topology, Action.RESTART)),
    BANDWIDTH(1, RandomFaults::drawBandwidth),
    DISK_FULL(1, (random, topology) -> RandomFaults.drawDiskFault(random, topology, Failure.FULL)),
    DISK_STALL(1, (random, topology) -> RandomFaults.drawDiskFault(random, topology, Failure.STALL)),
    MACHINE_DOWN(2, RandomFaults::drawPowerCut),
    TOO_MANY_OPEN_FILES(0, (random, topology) -> RandomFaults.drawOfAgent(random, topology, OpenFilesFault::new)),
    CPU_STARVATION(0, (random, topology) -> RandomFaults.drawOfAgent(random, topology, CpuStarvationFault::new));

    private final int defaultWeight;

    @SuppressWarnings("ImmutableEnumChecker") // a method without state
    private final BiFunction<SeededRandom, Topology, Fault> draw;

    FaultKind(int defaultWeight, BiFunction<SeededRandom, Topology, Fault> draw) {
        this.defaultWeight = defaultWeight;
        this.draw = draw;
    }

    public static List<FaultKind> all() {
        return List.of(values());
    }

    /** The name, as in {@link Fault#kind()}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public int defaultWeight() {
        return defaultWeight;
    }

    /** Draws a fault of this kind. Works for every topology. */
    public Fault draw(SeededRandom random, Topology topology) {
        return draw.apply(random, topology);
    }
}
