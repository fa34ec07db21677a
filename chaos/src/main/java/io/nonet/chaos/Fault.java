package io.nonet.chaos;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.annotation.JsonTypeIdResolver;
import io.nonet.chaos.link.Way;
import io.nonet.cluster.Service;
import io.nonet.topology.Topology;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a fault; {@link Chaos#inject} injects it.
 *
 * <p>Each type of fault is one record with everything about it: its JSON form, what it affects, how it is drawn at random, and how it is
 * injected, proved and healed. {@link Kind} lists them; {@code docs/internals/extending.md} says how to add one.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.CUSTOM, property = "type")
@JsonTypeIdResolver(FaultTypeNames.class)
public sealed interface Fault permits NetworkFault, NodeFault, ServiceFault, TaskPartition {
    /**
     * The list of faults. Each kind has its class, its default weight in random schedules, and the method that draws it.
     *
     * <p>Add new kinds at the end and with the weight 0, because order and weights determine the schedule of a seed. They are drawn only if
     * a user sets their weight.
     *
     * <p>A fault's {@code kind()} is its constant in lower case, with hyphens, and {@code JsonTypeName} names it in files. One that needs more
     * than a topology to be drawn, such as {@link ServiceFault}, is only in {@code types}.
     */
    enum Kind {
        PARTITION(NetworkFault.class, 5, NetworkFault::drawPartition),
        LATENCY(NetworkFault.class, 2, NetworkFault::drawLatency),
        LOSS(NetworkFault.class, 1, NetworkFault::drawLoss),
        KILL(ProcessFault.class, 3, ProcessFault.Action.KILL::draw),
        STOP(ProcessFault.class, 1, ProcessFault.Action.STOP::draw),
        PAUSE(ProcessFault.class, 2, ProcessFault.Action.PAUSE::draw),
        RESTART(ProcessFault.class, 1, ProcessFault.Action.RESTART::draw),
        BANDWIDTH(NetworkFault.class, 1, NetworkFault::drawBandwidth),
        DISK_FULL(DiskFault.class, 1, DiskFault.Failure.FULL::draw),
        DISK_STALL(DiskFault.class, 1, DiskFault.Failure.STALL::draw),
        MACHINE_DOWN(MachineFault.class, 2, MachineFault::draw),
        CLOCK_SKEW(ClockFault.class, 0, ClockFault::draw),
        TOO_MANY_OPEN_FILES(OpenFilesFault.class, 0, OpenFilesFault::draw),
        CPU_STARVATION(CpuStarvationFault.class, 0, CpuStarvationFault::draw);

        private final Class<? extends Fault> type;
        private final int defaultWeight;

        @SuppressWarnings("ImmutableEnumChecker") // a method without state
        private final BiFunction<SeededRandom, Topology, Fault> draw;

        Kind(Class<? extends Fault> type, int defaultWeight, BiFunction<SeededRandom, Topology, Fault> draw) {
            this.type = type;
            this.defaultWeight = defaultWeight;
            this.draw = draw;
        }

        /** The kinds that random schedules may contain: all but the one that no cluster supports. */
        public static List<Kind> supported() {
            return Stream.of(values()).filter(kind -> kind != CLOCK_SKEW).toList();
        }

        /** All classes of faults, also those that need more than a topology has, and so are never drawn. */
        static Stream<Class<? extends Fault>> types() {
            return Stream.<Class<? extends Fault>>concat(
                            Stream.of(values()).map(kind -> kind.type),
                            Stream.of(SealFault.class, ServiceFault.class, TaskPartition.class, FullClientDisk.class))
                    .distinct();
        }

        /** The name, as in {@link Fault#kind()}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public int defaultWeight() {
            return defaultWeight;
        }

        /**
         * Draws a fault of this kind. Works for every topology.
         *
         * @throws UnsupportedFaultException if the kind is not {@linkplain #supported supported}
         */
        public Fault draw(SeededRandom random, Topology topology) {
            return draw.apply(random, topology);
        }
    }

    /** The kind of fault, such as {@code partition} or {@code kill}. */
    String kind();

    /** The affected links, agents or machines, as text. */
    List<String> targets();

    /** Kind and targets, such as {@code kill consul-0/consul}. */
    default String description() {
        return kind() + " " + String.join(", ", targets());
    }

    /** What the fault does to its targets, as text, such as {@code SIGKILL}. */
    String deed();

    /**
     * Checks that the topology has all nodes and services that the fault names.
     *
     * @throws io.nonet.topology.TopologyException if one is missing; the message lists the known ones
     */
    void check(Topology topology);

    /** The node whose machine must stay up, because the fault ends when it is powered off; empty if there is none. */
    default Optional<String> onMachine() {
        return Optional.empty();
    }

    /** The parts of the cluster that the fault affects while it is active. */
    Footprint footprint();

    /**
     * Creates the mechanism that injects, proves and heals this fault on a cluster. For this package only.
     *
     * @throws UnsupportedFaultException if no cluster supports this fault
     * @throws io.nonet.topology.TopologyException if the cluster has no node of this name; the message lists the nodes
     */
    Mechanism mechanism(FaultInjector injector);

    /**
     * The parts of a cluster that a fault affects. {@link io.nonet.chaos.internal.schedule.Overlaps} compares them to decide whether two faults can
     * be active at the same time.
     *
     * @param pairs the pairs of nodes whose traffic the fault changes; {@code from} is the node whose name sorts first
     * @param cuts whether the fault blocks that traffic. Otherwise it changes it in a way that must be measured, such as a latency
     * @param needs the agents that must answer so that the fault and its end can be verified, as {@code node/service}
     * @param breaks the agents that the fault breaks, as {@code node/service}
     */
    record Footprint(Set<Way> pairs, boolean cuts, Set<String> needs, Set<String> breaks) {
        /** The footprint of a fault that breaks these services of one node, and does not affect the network. */
        static Footprint breaks(String node, Service... services) {
            Set<String> broken =
                    Arrays.stream(services).map(service -> agent(node, service)).collect(Collectors.toSet());
            return new Footprint(Set.of(), false, Set.of(), broken);
        }

        /** An agent as {@code node/service}, such as {@code consul-0/consul}. */
        static String agent(String node, Service service) {
            return node + "/" + service.label();
        }
    }
}
