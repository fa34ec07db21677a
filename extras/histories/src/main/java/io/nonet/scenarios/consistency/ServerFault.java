package io.nonet.scenarios.consistency;

import io.nonet.chaos.Fault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.link.Partition;
import io.nonet.cluster.Service;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The faults of Consul's servers during which clients read and write. */
enum ServerFault {
    /** The leader is cut off from all nodes, and believes that it leads until its lease ends. */
    LEADER_ISOLATED,
    /** The leader is paused, and still believes that it leads when it resumes. */
    LEADER_FROZEN,
    FOLLOWER_ISOLATED,
    /** The leader and one follower no longer reach each other; the other follower reaches both. */
    BRIDGE,
    /** The leader can only receive. */
    ONE_WAY,
    /** The leader's agent is killed, and starts again only when the fault is healed. */
    LEADER_KILLED,
    ROLLING_RESTART;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /**
     * The fault to inject; empty for {@link #ROLLING_RESTART}.
     *
     * @param followers in the order of the topology, at least one; a fault of one follower hits the first
     */
    Optional<Fault> fault(Topology topology, String leader, List<String> followers) {
        String follower = followers.get(0);
        return switch (this) {
            case LEADER_ISOLATED -> Optional.of(NetworkFault.drop(Partition.isolate(topology, leader)));
            case FOLLOWER_ISOLATED -> Optional.of(NetworkFault.drop(Partition.isolate(topology, follower)));
            case BRIDGE -> Optional.of(NetworkFault.drop(Partition.split(List.of(List.of(leader), List.of(follower)))));
            case ONE_WAY -> Optional.of(NetworkFault.drop(Partition.oneWay(List.of(leader), followers)));
            case LEADER_FROZEN -> Optional.of(new ProcessFault(leader, Service.CONSUL, Action.PAUSE));
            case LEADER_KILLED -> Optional.of(new ProcessFault(leader, Service.CONSUL, Action.KILL));
            case ROLLING_RESTART -> Optional.empty();
        };
    }
}
