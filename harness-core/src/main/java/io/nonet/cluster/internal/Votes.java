package io.nonet.cluster.internal;

import java.util.List;
import java.util.Optional;

/**
 * The Raft voters of Consul or Nomad, and whether they have lost their quorum.
 *
 * @param voters by the Raft configuration: the names of servers, and the addresses of voters that are no node any more; empty if no server tells
 * @param lostQuorum why the voters cannot elect a leader, in a sentence; empty if they can, or if that is not known
 */
public record Votes(List<String> voters, Optional<String> lostQuorum) {
    public Votes {
        voters = List.copyOf(voters);
    }
}
