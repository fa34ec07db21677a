package io.nonet.chaos.internal.schedule;

import static io.nonet.chaos.internal.schedule.Testing.NINE;
import static io.nonet.chaos.internal.schedule.Testing.alone;
import static io.nonet.chaos.internal.schedule.Testing.cut;
import static io.nonet.chaos.internal.schedule.Testing.entry;
import static io.nonet.chaos.internal.schedule.Testing.kill;
import static io.nonet.chaos.internal.schedule.Testing.latency;
import static io.nonet.chaos.internal.schedule.Testing.loss;
import static io.nonet.chaos.internal.schedule.Testing.schedule;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.cluster.Service;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OverlapsTest {
    private static final Fault CONSUL_0 = kill("consul-0", Service.CONSUL);

    @Test
    void faultsOfDifferentNodesMayOverlap() {
        assertThat(problem(entry(0, 9, CONSUL_0), entry(1, 5, kill("consul-1", Service.CONSUL))))
                .isEmpty();
        assertThat(problem(entry(0, 9, alone("consul-0")), entry(1, 5, alone("consul-1"))))
                .isEmpty();
    }

    @Test
    void anAgentHasOneFaultAtATime() {
        assertThat(problem(entry(0, 9, CONSUL_0), entry(1, 5, CONSUL_0)))
                .hasValueSatisfying(why -> assertThat(why).contains("fault 2", "has the fault kill consul-0/consul"));
    }

    @Test
    void aMachineFaultExcludesFaultsOfItsAgentsAndLinks() {
        Fault down = new MachineFault("consul-0");

        assertThat(problem(entry(0, 9, down), entry(1, 5, CONSUL_0))).isPresent();
        assertThat(problem(entry(0, 9, down), entry(1, 5, alone("consul-0")))).isPresent();
        assertThat(problem(entry(0, 9, down), entry(1, 5, kill("consul-1", Service.CONSUL))))
                .isEmpty();
    }

    @Test
    void anAgentMayHaveAnotherFaultAfterTheFirst() {
        assertThat(problem(entry(0, 5, CONSUL_0), entry(5, 9, CONSUL_0))).isEmpty();
    }

    @Test
    void bothAgentsOfAServerMayHaveFaults() {
        assertThat(problem(
                        entry(0, 9, kill("nomad-server-0", Service.CONSUL)),
                        entry(1, 5, kill("nomad-server-0", Service.NOMAD))))
                .isEmpty();
    }

    @Test
    void onlyOneAgentOfANomadClientMayHaveAFault() {
        assertThat(problem(
                        entry(0, 9, kill("nomad-client-0", Service.CONSUL)),
                        entry(1, 5, kill("nomad-client-0", Service.NOMAD))))
                .isPresent();
    }

    @Test
    void aPartitionMayNotBeginWhileItsAgentsAreDown() {
        assertThat(problem(entry(0, 9, CONSUL_0), entry(1, 5, alone("consul-0"))))
                .hasValueSatisfying(why -> assertThat(why).contains("it can only be verified with consul-0/consul"));
    }

    @Test
    void anAgentMayHaveAFaultDuringAPartition() {
        assertThat(problem(entry(0, 9, alone("consul-0")), entry(1, 9, CONSUL_0)))
                .isEmpty();
    }

    @Test
    void anAgentMayNotBeDownWhenAPartitionEnds() {
        assertThat(problem(entry(0, 9, alone("consul-0")), entry(1, 10, CONSUL_0)))
                .hasValueSatisfying(why -> assertThat(why).contains("it would outlast partition consul-0 |"));
    }

    @Test
    void lossNeedsNoAgents() {
        assertThat(problem(entry(0, 9, CONSUL_0), entry(1, 12, loss("consul-0", "consul-1"))))
                .isEmpty();
    }

    @Test
    void latencyAndLossShareNoLinksWithOtherFaults() {
        assertThat(problem(entry(0, 9, latency("consul-0", "consul-1")), entry(1, 5, alone("consul-0"))))
                .isPresent();
        assertThat(problem(entry(0, 9, alone("consul-0")), entry(1, 5, loss("consul-1", "consul-0"))))
                .isPresent();
        assertThat(problem(entry(0, 9, alone("consul-0")), entry(1, 5, loss("consul-1", "consul-2"))))
                .isEmpty();
    }

    @Test
    void aPartitionMustAffectAnotherPairOfNodes() {
        assertThat(problem(entry(0, 9, alone("consul-0")), entry(1, 5, cut("consul-1", "consul-0"))))
                .hasValueSatisfying(why -> assertThat(why).contains("other faults already affect all its links"));
    }

    @Test
    void aPartitionMayNotHideAnEarlierOne() {
        assertThat(problem(entry(0, 5, cut("consul-1", "consul-0")), entry(1, 9, alone("consul-0"))))
                .hasValueSatisfying(
                        why -> assertThat(why).contains("it would affect all links of partition consul-1 | consul-0"));
    }

    @Test
    void severalPartitionsMayNotHideOneTogether() {
        Fault both = NetworkFault.drop(Partition.split(List.of(List.of("consul-0"), List.of("consul-1", "consul-2"))));

        assertThat(problem(
                        entry(0, 9, cut("consul-0", "consul-1")),
                        entry(1, 9, cut("consul-0", "consul-2")),
                        entry(2, 9, both)))
                .isPresent();
    }

    private static Optional<String> problem(Schedule.Entry... entries) {
        return new Overlaps(NINE).problem(schedule(entries));
    }
}
