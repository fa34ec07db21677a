package io.nonet.trial.internal.observe;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.internal.Machines;
import io.nonet.trial.internal.start.TaskProcesses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The processes of an allocation on its client, whatever Nomad believes of them. */
public final class Processes {
    private Processes() {}

    /** Whether any is alive. */
    public static boolean run(Machines machines, Allocation allocation) {
        return AllocationsScript.allocationsAlive(machines.of(allocation.nodeName()))
                .contains(allocation.id());
    }

    /** Returns the processes of each task that has any. Processes whose task is not known are under the empty name. */
    public static Map<String, TaskProcesses> byTask(Machines machines, Allocation allocation) {
        Map<String, TaskProcesses> tasks = new HashMap<>();
        AllocationsScript.run(machines.of(allocation.nodeName()), List.of("sockets", allocation.id()))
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
    public static long freeze(Machines machines, Allocation allocation, List<String> tasks) {
        return signal(machines, allocation, "freeze", tasks);
    }

    /** Lets them go on, if they are still there. */
    public static void thaw(Machines machines, Allocation allocation, List<String> tasks) {
        var _ = signal(machines, allocation, "thaw", tasks);
    }

    private static long signal(Machines machines, Allocation allocation, String mode, List<String> tasks) {
        return AllocationsScript.run(
                        machines.of(allocation.nodeName()),
                        Stream.concat(Stream.of(mode, allocation.id()), tasks.stream())
                                .toList())
                .count();
    }
}
