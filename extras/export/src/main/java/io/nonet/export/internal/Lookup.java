package io.nonet.export.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.Role;
import java.util.List;

/**
 * Says how an exported script or test finds, on its own new cluster, the node or allocation that a name or an ID meant when the commands
 * were recorded. A step's number is that of the one after the lookup.
 */
sealed interface Lookup {
    /** The name as it was typed. */
    record Same(String name) implements Lookup {}

    /** The first characters of an ID. */
    record Prefix(Lookup id, int length) implements Lookup {}

    /** One that a variable holds. */
    sealed interface Variable extends Lookup {
        /** What to call it, unless that name is taken. */
        String noun();
    }

    record Leader(int step, Agent agent, String noun) implements Variable {}

    /** One of the nodes with a role that are left without these, in the order of the topology. */
    record Other(int step, Role role, List<Lookup> taken, int index, String noun) implements Variable {}

    /** Nomad's ID of a client. */
    record NodeId(int step, Lookup node) implements Variable {
        @Override
        public String noun() {
            return "nodeId";
        }
    }

    /**
     * The ID, or else the client, of one of a job's allocations that have a status. They are sorted by their groups, and then by age.
     *
     * @param count how many it had
     */
    record Allocation(int step, String job, String status, int count, int index, boolean isId) implements Variable {
        @Override
        public String noun() {
            return isId ? "allocationId" : "jobClient";
        }
    }
}
