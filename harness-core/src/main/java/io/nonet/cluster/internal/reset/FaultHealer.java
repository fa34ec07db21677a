package io.nonet.cluster.internal.reset;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.support.internal.Implementations;
import java.util.List;
import java.util.Optional;

/** Heals the faults that a test has left. The module {@code chaos} provides this service, since it builds on this one. */
public interface FaultHealer {
    /** Empty if that module is not on the class path. The faults are then those of another process. */
    static Optional<FaultHealer> find() {
        return Implementations.find(FaultHealer.class);
    }

    /** Removes the faults with these ids, and does not wait for the cluster. */
    void heal(RunningCluster cluster, List<String> ids);

    /** Removes them, and waits until what they have hit works again. */
    void healAndVerify(RunningCluster cluster, List<String> ids);
}
