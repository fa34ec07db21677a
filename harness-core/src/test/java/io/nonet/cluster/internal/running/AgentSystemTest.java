package io.nonet.cluster.internal.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.nonet.client.RaftStatistics;
import io.nonet.client.ServerHealth;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.internal.NamedNode;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentSystemTest {
    private Map<String, String> leaders = Map.of();
    private Map<String, RaftStatistics> rafts = Map.of();
    private RunningCluster cluster;
    private AgentSystem system;

    @BeforeEach
    void launch(@TempDir Path folder) {
        cluster = StandingCluster.of(folder, NamedMachine::new);
        system = new TestingSystem(cluster);
    }

    @Test
    void distinguishesAgentsThatAnswerFromSilentOnes() {
        leaders = Map.of("consul-1", "consul-1", "consul-2", "consul-1");

        assertThat(system.answers(system.servers().get(0))).isFalse();
        assertThat(system.answers(system.servers().get(1))).isTrue();
    }

    @Test
    void distinguishesTheLeaderOfAMajorityFromThatOfAll() {
        leaders = Map.of("consul-0", "consul-1", "consul-1", "consul-1", "consul-2", "consul-2");

        assertThat(system.majorityLeader().name()).isEqualTo("consul-1");
        assertThat(system.leader(system.servers().subList(0, 2)).name()).isEqualTo("consul-1");
        assertThatExceptionOfType(NoAgreedLeaderException.class)
                .isThrownBy(system::leader)
                .withMessageContaining("all agents")
                .withMessageContaining("consul-0, consul-1: consul-1; from consul-2: consul-2");
    }

    @Test
    void aMinorityDoesNotDetermineTheLeader() {
        leaders = Map.of("consul-0", "consul-0");

        assertThatExceptionOfType(NoAgreedLeaderException.class)
                .isThrownBy(system::majorityLeader)
                .withMessageContaining("most agents")
                .withMessageContaining("consul-1: no answer");
    }

    @Test
    void aServerThatNamesAnotherLeaderIsNotAFollower() {
        leaders = Map.of("consul-0", "consul-0", "consul-1", "consul-2", "consul-2", "consul-2");
        assertThat(system.follower())
                .hasValueSatisfying(node -> assertThat(node.name()).isEqualTo("consul-1"));

        leaders = Map.of("consul-0", "consul-0");
        assertThat(system.follower()).isEmpty();
    }

    @Test
    void aServerHasCaughtUpWithTheLeadersTermAndCommittedEntries() {
        leaders = Map.of("consul-0", "consul-0", "consul-1", "consul-0", "consul-2", "consul-0");
        rafts = Map.of("consul-0", raft(3, 40, 38), "consul-1", raft(3, 38, 20), "consul-2", raft(3, 37, 37));
        assertThat(system.hasCaughtUp(foundUnhealthy("consul-1"))).isTrue();
        assertThat(system.hasCaughtUp(foundUnhealthy("consul-2"))).isFalse();
        assertThat(system.hasCaughtUp(foundUnhealthy("unknown"))).isFalse();

        rafts = Map.of("consul-0", raft(3, 40, 38), "consul-1", raft(2, 40, 38));
        assertThat(system.hasCaughtUp(foundUnhealthy("consul-1"))).isFalse();
    }

    @Test
    void comparesVersionsWithoutTheSuffixOfACustomBuild() {
        NodeSpec server = system.servers().get(0);

        assertThat(system.runsVersion(server, "1.14.3")).isTrue();
        assertThat(system.runsVersion(server, "1.14.3-own-1f0c")).isTrue();
        assertThat(system.runsVersion(server, "1.14.30")).isFalse();
    }

    @Test
    void wordsForFollowersStandForDifferentServersThatAnswer() {
        leaders = Map.of("consul-0", "consul-1", "consul-1", "consul-1", "consul-2", "consul-1");
        assertThat(resolve("follower:consul,leader:consul", "follower:consul"))
                .containsExactly("consul-0", "consul-1", "consul-2");

        leaders = Map.of("consul-1", "consul-1", "consul-2", "consul-1");
        assertThat(resolve("followers:consul")).containsExactly("consul-2");
        assertThatExceptionOfType(EnvironmentUnusableException.class)
                .isThrownBy(() -> resolve("follower:consul,follower:consul"));
    }

    @Test
    void asksFirstTheServerThatHasAnsweredLast() {
        AnyServer anyServer = new AnyServer();
        List<String> asked = new ArrayList<>();
        Set<String> down = new HashSet<>(Set.of("consul-0"));
        BiFunction<NodeSpec, Duration, String> question = (server, _) -> {
            asked.add(server.name());
            if (down.contains(server.name())) {
                throw new MachineException(server.name(), "is down");
            }
            return server.name();
        };

        assertThat(anyServer.ask(system, false, question)).isEqualTo("consul-1");
        assertThat(anyServer.ask(system, false, question)).isEqualTo("consul-1");
        down.add("consul-1");
        assertThat(anyServer.ask(system, false, question)).isEqualTo("consul-2");
        assertThat(asked).containsExactly("consul-0", "consul-1", "consul-1", "consul-1", "consul-0", "consul-2");

        down.add("consul-2");
        assertThatExceptionOfType(MachineException.class).isThrownBy(() -> anyServer.ask(system, false, question));
    }

    @Test
    void withoutALeaderOnlyNamesAndRolesResolve() {
        leaders = Map.of("consul-0", "consul-0");
        assertThatExceptionOfType(NoAgreedLeaderException.class)
                .isThrownBy(() -> resolve("leader:consul"))
                .withMessageContaining("consul-server");
        assertThat(cluster.nodes("consul-2,consul-server"))
                .extracting(NodeSpec::name)
                .containsExactly("consul-2", "consul-0", "consul-1");
        for (String word : List.of("consul-server", "", "consul-0,", "leader:vault", "datacenter:")) {
            assertThatExceptionOfType(TopologyException.class).isThrownBy(() -> cluster.node(word));
        }
    }

    private List<String> resolve(String... words) {
        return new NodeResolver(cluster, cluster.directory(), cluster.procedure(), agent -> system)
                .resolve(List.of(words)).stream().map(NamedNode::name).toList();
    }

    private static RaftStatistics raft(long term, long lastLogIndex, long commitIndex) {
        return new RaftStatistics("", term, lastLogIndex, commitIndex, commitIndex);
    }

    private static ServerHealth foundUnhealthy(String name) {
        return new ServerHealth(name, name, name + ":8300", "alive", "1.14.3", false, null, 2, 30, false, true, null);
    }

    /** A machine whose address is its name. */
    private record NamedMachine(NodeSpec node) implements PartialMachine {
        @Override
        public String address() {
            return node.name();
        }
    }

    /** Three servers that answer with the values of the test. */
    private final class TestingSystem extends AgentSystem {
        TestingSystem(RunningCluster cluster) {
            super(
                    cluster,
                    cluster.directory(),
                    cluster.machines(),
                    cluster.outages(),
                    cluster.credentials(),
                    cluster.reports(),
                    Agent.CONSUL,
                    new ConsulControl(cluster, cluster.machines(), cluster.credentials()),
                    new SeenLeaders(),
                    (_, _) -> false);
        }

        @Override
        void ping(NodeSpec node, Duration limit) {
            leader(node, limit);
        }

        @Override
        public Optional<String> leader(NodeSpec asked, Duration limit) {
            return Optional.of(Optional.ofNullable(leaders.get(asked.name()))
                            .orElseThrow(() -> new MachineException(asked.name(), "silent"))
                    + ":8300");
        }

        @Override
        AgentStatus self(NodeSpec node) {
            return new AgentStatus("1.14.3", Optional.ofNullable(rafts.get(node.name())));
        }
    }
}
