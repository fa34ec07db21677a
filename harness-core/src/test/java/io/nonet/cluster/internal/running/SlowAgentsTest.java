package io.nonet.cluster.internal.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Consul's servers need 12 s for an answer, which no first time limit allows. */
class SlowAgentsTest {
    private static final Duration ANSWER = Duration.ofSeconds(12);

    private final List<Duration> limits = new CopyOnWriteArrayList<>();
    private Set<String> quick = Set.of();
    private String supervisor = "run: consul: (pid 7) 9s; run: log: (pid 6) 9s";
    private RunningCluster cluster;
    private AgentSystem system;
    private NodeSpec first;

    @BeforeEach
    void attach(@TempDir Path folder) {
        cluster = StandingCluster.of(folder, SlowMachine::new);
        system = new SlowSystem();
        first = system.servers().get(0);
    }

    @Test
    void theyAnswerAndHaveALeader() {
        assertThat(system.answers(first)).isTrue();
        assertThat(system.leader()).isEqualTo(first);
        assertThat(system.majorityLeader()).isEqualTo(first);
        assertThat(system.selfDeclaredLeader()).contains(first);
        assertThat(system.isLeaderKnown()).isTrue();
    }

    @Test
    void theyReachEachOther() {
        assertThat(Reachability.from(cluster.machines(), cluster.outages(), first, system.servers(), Port.CONSUL_RPC))
                .isEqualTo(system.servers());
    }

    @Test
    void aMajorityDoesNotWaitForTheRest() {
        quick = Set.of("consul-1", "consul-2");
        assertThat(system.majorityLeader()).isEqualTo(first);
        assertThat(limits).hasSize(3);
    }

    @Test
    void oneThatItsSupervisorHasFrozenIsNotWaitedFor() {
        supervisor = "run: consul: (pid 7) 9s, paused; run: log: (pid 6) 9s";
        assertThat(system.answers(first)).isFalse();
        assertThat(limits).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | {"type": "process", "node": "consul-0", "service": "CONSUL", "action": "PAUSE"}
            false | {"type": "machine", "node": "consul-0"}
            true  | {"type": "machine", "node": "consul-1"}
            true  | {"type": "cpu-starvation", "node": "consul-0", "agent": "CONSUL"}
            false | {"links": {"effect": {"type": "drop"}, "partition": {"ways": [{"from": "host", "to": "consul-0"}]}}}
            true  | {"links": {"effect": {"type": "drop"}, "partition": {"ways": [{"from": "consul-1", "to": "consul-0"}]}}}
            true  | {"links": {"effect": {"type": "latency"}, "partition": {"ways": [{"from": "host", "to": "consul-0"}]}}}
            """)
    void onlyAFaultThatSilencesItEndsTheWait(boolean isWaitedFor, String fault) throws IOException {
        Files.writeString(cluster.directory().faults(), "[{\"id\": \"f1\", \"fault\": " + fault + "}]");
        assertThat(system.answers(first)).isEqualTo(isWaitedFor);
    }

    private final class SlowMachine implements PartialMachine {
        private final NodeSpec node;

        SlowMachine(NodeSpec node) {
            this.node = node;
        }

        @Override
        public NodeSpec node() {
            return node;
        }

        @Override
        public String address() {
            return node.name();
        }

        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            if (!command.get(0).endsWith("/probe")) {
                return new ExecResult(0, supervisor, "");
            }
            String result = Long.parseLong(command.get(1)) < ANSWER.toMillis() ? " silent 1\n" : " data 1\n";
            return new ExecResult(0, command.stream().skip(2).collect(Collectors.joining(result, "", result)), "");
        }
    }

    private final class SlowSystem extends AgentSystem {
        SlowSystem() {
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
            limits.add(limit);
            if (!quick.contains(node.name()) && limit.compareTo(ANSWER) < 0) {
                throw new MachineException(node.name(), "late", new TimeoutException());
            }
        }

        @Override
        public Optional<String> leader(NodeSpec asked, Duration limit) {
            ping(asked, limit);
            return Optional.of("consul-0:8300");
        }
    }
}
