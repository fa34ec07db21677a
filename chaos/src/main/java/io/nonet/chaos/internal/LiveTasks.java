package io.nonet.chaos.internal;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.support.internal.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * The tasks that have a running process on one machine at one moment. It is read from the machine, so it may differ from what Nomad
 * believes.
 *
 * @param lines of {@code live-tasks.pl}
 *
 */
public record LiveTasks(String node, Set<String> lines) {
    /** The script knows how these start their tasks. */
    public static final Set<String> DRIVERS = Set.of("docker", "exec", "java", "raw_exec");

    private static final List<String> COMMAND = List.of("perl", "-e", Resources.text(LiveTasks.class, "live-tasks.pl"));
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Map<Cluster, List<PowerCut>> AT_POWER_CUTS = Collections.synchronizedMap(new WeakHashMap<>());

    private record PowerCut(Instant time, LiveTasks ended) {}

    public LiveTasks {
        lines = Set.copyOf(lines);
    }

    /**
     * Empty if the machine is off.
     *
     * @throws MachineException if it may be up, and does not tell
     */
    public static Optional<LiveTasks> on(Machine machine) {
        try {
            return Optional.of(read(machine, machine.run(LIMIT, "cannot look at its tasks", COMMAND)));
        } catch (MachineException e) {
            if (machine.isUp() || machine.silence().isPresent()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static LiveTasks read(Machine machine, String output) {
        return new LiveTasks(machine.node().name(), output.lines().collect(Collectors.toSet()));
    }

    /** Cuts a machine's power, and keeps which tasks that has ended. Nomad never learns whether they had done their work. */
    public static void cutPower(Cluster cluster, Machine machine) {
        machine.cutPower(COMMAND)
                .ifPresent(output -> AT_POWER_CUTS
                        .computeIfAbsent(cluster, any -> new CopyOnWriteArrayList<>())
                        .add(new PowerCut(cluster.timeline().instant(), read(machine, output))));
    }

    /** What ran on a node at each power cut by this process, oldest first. */
    public static List<LiveTasks> atPowerCuts(Cluster cluster, String node) {
        return AT_POWER_CUTS.getOrDefault(cluster, List.of()).stream()
                .map(PowerCut::ended)
                .filter(cut -> cut.node.equals(node))
                .toList();
    }

    /** The times at which a power cut by this process has ended a process of an allocation, oldest first. */
    public static List<Instant> powerCutsOf(Cluster cluster, String allocation) {
        return AT_POWER_CUTS.getOrDefault(cluster, List.of()).stream()
                .filter(cut -> cut.ended().runsAnyOf(allocation))
                .map(PowerCut::time)
                .toList();
    }

    public boolean runs(String allocation, String task) {
        return lines.contains(allocation + "/" + task);
    }

    /** Whether one process of the task has run for at least this long. */
    public boolean hasRunFor(String allocation, String task, Duration time) {
        String prefix = allocation + "/" + task + "\t";
        return lines.stream()
                .anyMatch(line ->
                        line.startsWith(prefix) && Long.parseLong(line.substring(prefix.length())) >= time.toMillis());
    }

    public boolean runsAnyOf(String allocation) {
        return lines.stream().anyMatch(line -> line.startsWith(allocation + "/"));
    }

    /** Whether the client has got the allocation, and has not yet deleted its folder. */
    public boolean has(String allocation) {
        return lines.contains(allocation);
    }
}
