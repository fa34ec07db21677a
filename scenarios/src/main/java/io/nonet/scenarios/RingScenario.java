package io.nonet.scenarios;

import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Way;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.internal.WriteTraffic;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.NodeSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Five servers in a ring. Each receives from a majority, but from a different one.
 *
 * <ul>
 *   <li><b>Both ways:</b> neighbours reach each other. The leader and its two neighbours are a majority and keep working. The other
 *       two servers each reach one of these neighbours, which refuses its vote; {@link RaftSteps#checkLeaderStays} says why.
 *   <li><b>One way:</b> each server receives from the next two, as in Jepsen's majorities ring ({@link Partition#ring}). Of any two
 *       servers only one receives from the other, so no request gets an answer, and neither votes ({@code runCandidate} of HashiCorp's
 *       Raft v1.3.11) nor stored entries are counted. The leader steps down without answers ({@code checkLeaderLease}), and there is no
 *       new one. That is correct: Raft needs a majority whose servers reach <em>each other</em>.
 * </ul>
 */
@NonetTest(config = "/topologies/five-servers.yaml")
@Scenario(
        name = "ring",
        summary = "A ring of servers has a leader only if its links work both ways.",
        typicalSeconds = 65)
record RingScenario(RunningCluster cluster, Story story) implements ClusterStory {
    @Test
    @DisplayName("Consul keeps its leader when servers reach only their neighbours")
    void consulsLeaderStaysAmongNeighbours() {
        neighbours(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("Nomad keeps its leader when servers reach only their neighbours")
    void nomadsLeaderStaysAmongNeighbours() {
        neighbours(RaftSteps.nomad(cluster, story));
    }

    @Test
    @DisplayName("Consul has no leader when the links in a ring work one way")
    void nobodyLeadsConsulInARingOfOneWay() {
        oneWay(RaftSteps.consul(cluster, story));
    }

    @Test
    @DisplayName("Nomad has no leader when the links in a ring work one way")
    void nobodyLeadsNomadInARingOfOneWay() {
        oneWay(RaftSteps.nomad(cluster, story));
    }

    private void neighbours(RaftSteps raft) {
        List<NodeSpec> ring = raft.serversLeaderFirst();
        Set<Way> ways = new HashSet<>();
        for (int i = 0; i < ring.size(); i++) {
            Way way =
                    new Way(ring.get(i).name(), ring.get((i + 2) % ring.size()).name());
            ways.add(way);
            ways.add(way.reversed());
        }
        raft.checkLeaderStays(
                "let each server reach only its two neighbours in a ring",
                new Partition("neighbours in a ring of " + RaftSteps.listed(ring), ways),
                List.of(ring.get(0), ring.get(1), ring.get(4)));
    }

    private void oneWay(RaftSteps raft) {
        List<NodeSpec> servers = raft.system().servers();
        NodeSpec leader = raft.leader();
        long term = raft.recordLeader(leader);
        WriteTraffic before = raft.writeForAWhile("before the fault");
        Partition ring = Partition.ring(names(servers));
        try (var cut = inject("let each server receive only from the next two in a ring", NetworkFault.drop(ring))) {
            premise("the fault took effect", cut::awaitEffect);
            raft.checkNoLeader(servers);
            raft.checkNothingAcknowledged(servers);
            raft.checkNoLeader(servers);
            NodeSpec elected = raft.healNetwork(cut);
            raft.checkLaterTerm("a leader was elected in a later term", elected, term);
        }
        raft.checkNoWriteLost(before, raft.writeForAWhile("after the fault"));
        awaitReady();
    }
}
