package io.nonet.cluster.internal.launch;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Timeline;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.util.function.Supplier;

/** The caller's side of a launch: it keeps the record, tells the user, and decides what becomes of a cluster that fails. */
public interface LaunchListener {
    /**
     * The run in which a launch is recorded.
     *
     * @param id goes into the labels of all that the launch creates
     */
    record Run(String id, Timeline timeline) {}

    /** Gets the topology with its final name. It is called a second time if another project has taken that name at the same moment. */
    Run begin(Topology named);

    /** Gets a sentence for the user, such as which leftovers were removed. */
    void note(String line);

    /** The cluster has its name and its network now. */
    default void reserved(Addresses addresses) {}

    /** The cluster has not become ready. Its machines still run, so that their logs can be saved. */
    default void failed(RunningCluster cluster, RuntimeException cause) {}

    /** Whether a cluster that fails stays for inspection. */
    default boolean keep() {
        return false;
    }

    /** The removal of the cluster begins. */
    default void removing() {}

    /** The launch ends with an exception, and the cluster still exists. */
    default void left() {}

    /**
     * The process was told to end. This is called in the thread that cleans up.
     *
     * @param cleanUp must be called once. It removes what the launch has created, and returns a sentence on how that went
     */
    default void interrupted(Supplier<String> cleanUp) {
        note(cleanUp.get());
    }
}
