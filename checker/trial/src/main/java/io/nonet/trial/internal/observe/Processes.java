package io.nonet.trial.internal.observe;

import io.nonet.cluster.internal.RunningCluster;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.trial.internal.start.TaskProcesses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The processes of an allocation on its client, whatever Nomad believes of them. */
public final class Processes {
    private Processes() {}

    /** Whether any is alive. */
    public static boolean run(Cluster cluster, Allocation allocation) {
        return AllocationsScript.allocationsAlive(RunningCluster.of(cluster).machines().of(allocation.nodeName()))
                .contains(allocation.id());
    }

    /** Returns the processes of each task that has any. Processes whose task is not known are under the empty name. */
    public static Map<String, TaskProcesses> byTask(Cluster cluster, Allocation allocation) {
        Map<String, TaskProcesses> tasks = new HashMap<>();
        AllocationsScript.run(RunningCluster.of(cluster).machines().of(allocation.nodeName()), List.of("sockets", allocation.id()))
                .forEach(line -> {
                    String[] fields = line.split("\t", -1);
                    List<TaskProcesses.Socket> sockets = Stream.of(fields)
                            .skip(2)
                            .map(socket -> socket.split(" ", -1))
                            .map(parts -> new TaskProcesses.Socket(
                                    parts[0].equals("udp"), parts[1], Integer.parseInt(parts[2])))
                            .toList();
                    tasks.put(fields[0], new TaskProcesses(fields[1].equals("1"), sockets));
                });
        return tasks;
    }

    /** Sends SIGSTOP to all of some tasks. Returns how many it has seen stopped. */
    public static long freeze(Cluster cluster, Allocation allocation, List<String> tasks) {
        return signal(cluster, allocation, "freeze", tasks);
    }

    /** Lets them go on, if they are still there. */
    public static void thaw(Cluster cluster, Allocation allocation, List<String> tasks) {
        var _ = signal(cluster, allocation, "thaw", tasks);
    }

    private static long signal(Cluster cluster, Allocation allocation, String mode, List<String> tasks) {
        return AllocationsScript.run(
                        RunningCluster.of(cluster).machines().of(allocation.nodeName()),
                        Stream.concat(Stream.of(mode, allocation.id()), tasks.stream())
                                .toList())
                .count();
    }
}
