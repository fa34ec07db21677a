package io.nonet.operator.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.operator.internal.CheckedStatus.AgentStatus;
import io.nonet.operator.internal.CheckedStatus.NodeStatus;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests whom the check of Consul blames for a fault, and whom it does not ask. */
class SystemCheckTest {
    private static final Topology NINE = Topology.nineNodes();

    @TempDir
    private Path folder;

    @Test
    void blamesAnIsolatedClientAndNotTheLeader() {
        assertThat(problems(isolate("nomad-client-0"), "consul-0", Map.of("nomad-client-0", "failed")))
                .singleElement()
                .asString()
                .startsWith("nomad-client-0: cut off from Consul's leader consul-0 (fault f1: partition ");
    }

    @Test
    void blamesAnIsolatedServerAndNotThoseWhoMissIt() {
        assertThat(problems(isolate("consul-1"), "consul-0", Map.of()))
                .singleElement()
                .asString()
                .startsWith("consul-1: cut off from Consul's leader consul-0 (fault f1: ");
        assertThat(problems(isolate("consul-1"), "nobody", Map.of()))
                .singleElement()
                .asString()
                .startsWith("consul-1: cut off from Consul's servers consul-0, consul-2 (fault f1: ");
    }

    @Test
    void namesTheFaultThatSilencesAnAgent() {
        Map<String, String> silent = Map.of("consul-1", "no answer");

        assertThat(problems(new ProcessFault("consul-1", Service.CONSUL, Action.PAUSE), "consul-0", silent))
                .containsExactly("consul-1: expected the Consul agent to be alive, found no answer"
                        + " (fault f1: pause consul-1/consul)");
        assertThat(problems(hide("consul-1"), "consul-0", silent))
                .containsExactly(
                        "consul-1: this host is cut off from the Consul agent (fault f1: partition host | consul-1)");
    }

    @Test
    void aPartitionOfNomadOrOfDatagramsCutsNoConsulAgentOff() {
        for (Scope scope : List.of(
                new Scope(Scope.Protocols.BOTH, Scope.Services.NOMAD),
                new Scope(Scope.Protocols.UDP, Scope.Services.ALL))) {
            Fault fault = NetworkFault.of(Partition.isolate(NINE, "nomad-client-0"), scope, new Effect.Drop());

            assertThat(problems(fault, "consul-0", Map.of())).isEmpty();
        }
    }

    @Test
    void asksNoServerThatAFaultSilences() {
        SystemCheck check = check(
                new ProcessFault("consul-0", Service.CONSUL, Action.PAUSE),
                new MachineFault("consul-1"),
                hide("consul-2"));

        assertThat(check.bestServer()).isEmpty();
        assertThat(check.whySilent(check.system().servers())).contains("fault f1: ", "fault f2: ", "fault f3: ");
    }

    private static Fault isolate(String node) {
        return NetworkFault.drop(Partition.isolate(NINE, node));
    }

    private static Fault hide(String node) {
        return NetworkFault.drop(Partition.halves(List.of(Link.HOST, node)));
    }

    /** @param statuses of the agents that are not alive */
    private List<String> problems(Fault fault, String leader, Map<String, String> statuses) {
        List<NodeStatus> nodes = new ArrayList<>();
        for (NodeSpec node : NINE.nodes()) {
            AgentStatus agent = new AgentStatus(
                    URI.create("https://127.0.0.1:1"),
                    node.name().equals(leader),
                    statuses.getOrDefault(node.name(), "alive"));
            nodes.add(new NodeStatus(node, "-", true, Optional.of(agent), Optional.empty(), Optional.empty()));
        }
        return check(fault).problems(nodes);
    }

    private SystemCheck check(Fault... faults) {
        List<ActiveFault> active = new ArrayList<>();
        for (Fault fault : faults) {
            active.add(new ActiveFault("f" + (active.size() + 1), fault, Instant.EPOCH, Optional.empty()));
        }
        RunningCluster cluster = StandingCluster.of(folder, UnaskedMachine::new);
        return SystemCheck.of(cluster, cluster.directory(), cluster.systems(), new FaultsInPlace(active, List.of()))
                .get(0);
    }

    private record UnaskedMachine(NodeSpec node) implements PartialMachine {
        @Override
        public boolean isUp() {
            return true;
        }

        @Override
        public URI consul() {
            throw new AssertionError("The agent on " + node.name() + " was asked");
        }
    }
}
