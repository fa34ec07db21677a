package io.nonet.topology;

import java.util.List;

/** How the agents of a topology behave if they follow your own agents' files, as with {@code --like}. Immutable. Do not implement it. */
public interface AgentBehaviour {
    /** The name of the folder with the files, as you have given it. */
    String folder();

    /** Returns these nodes, but each Nomad client without settings of its own gets those of a client in the files. */
    List<NodeSpec> adopt(List<NodeSpec> nodes);

    /** Returns a copy in which all servers have this multiplier for Raft's time-outs. */
    AgentBehaviour withRaftMultiplier(int multiplier);
}
