package io.nonet.trial.internal.observe;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import java.util.List;
import java.util.stream.Stream;

/** The processes of an allocation on its client, whatever Nomad believes of them. */
public final class Processes {
    private Processes() {}

    /** Whether any is alive. */
    public static boolean run(Cluster cluster, Allocation allocation) {
        return AllocationsScript.allocationsAlive(cluster.machine(allocation.nodeName()))
                .contains(allocation.id());
    }

    /** Sends SIGSTOP to all of some tasks. Returns how many it has seen stopped. */
    public static long freeze(Cluster cluster, Allocation allocation, List<String> tasks) {
        return signal(cluster, allocation, "freeze", tasks);
    }

    /** Lets them go on, if they are still there. */
    public static void thaw(Cluster cluster, Allocation allocation, List<String> tasks) {
        var unused = signal(cluster, allocation, "thaw", tasks);
    }

    private static long signal(Cluster cluster, Allocation allocation, String mode, List<String> tasks) {
        return AllocationsScript.run(
                        cluster.machine(allocation.nodeName()),
                        Stream.concat(Stream.of(mode, allocation.id()), tasks.stream())
                                .toList())
                .count();
    }
}
