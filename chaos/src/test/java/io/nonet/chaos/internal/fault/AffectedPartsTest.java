package io.nonet.chaos.internal.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Fault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.internal.schedule.FaultKind;
import io.nonet.chaos.internal.schedule.SeededRandom;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.observe.ClusterSystem;
import io.nonet.observe.Observation.Fault.Affected;
import io.nonet.observe.Observation.Fault.Sides;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AffectedPartsTest {
    private static final List<String> TWO = List.of("a", "b");
    private static final List<String> ONE = List.of("c");

    @Test
    void aSplitHasItsSmallerSideFirstWhateverItsDescription() {
        Partition reworded = new Partition(
                "c stands alone", Partition.split(List.of(TWO, ONE)).ways());

        assertThat(sides(reworded)).contains(new Sides(ONE, TWO, true));
    }

    @Test
    void aOneWayCutHasItsSendersFirst() {
        assertThat(sides(Partition.oneWay(TWO, ONE))).contains(new Sides(TWO, ONE, false));
    }

    @Test
    void aBridgeIsOnNeitherSide() {
        assertThat(sides(Partition.bridge(List.of("a", "b", "c"), "b"))).contains(new Sides(List.of("a"), ONE, true));
    }

    @Test
    void otherShapesHaveNoSides() {
        assertThat(sides(Partition.ring(List.of("a", "b", "c")))).isEmpty();
        assertThat(sides(Partition.ring(List.of("a", "b", "c", "d", "e")))).isEmpty();
        assertThat(sides(Partition.split(List.of(TWO, ONE, List.of("d"))))).isEmpty();
        assertThat(sides(Partition.links(List.of("a>b", "c>d")))).isEmpty();
    }

    @Test
    void namesProtocolAndSystemOnlyIfTheFaultIsLimitedToThem() {
        Partition cut = Partition.oneWay(TWO, ONE);
        Scope scope = new Scope(Scope.Protocols.UDP, Scope.Services.NOMAD);

        assertThat(AffectedParts.of(NetworkFault.of(cut, scope, new Effect.Drop())))
                .isEqualTo(Affected.ofTraffic(sides(cut), Optional.of("udp"), Optional.of(ClusterSystem.NOMAD)));
        assertThat(AffectedParts.of(NetworkFault.drop(cut)))
                .isEqualTo(Affected.ofTraffic(sides(cut), Optional.empty(), Optional.empty()));
    }

    @Test
    void aFaultOfAnAgentHasItsNodeAndService() {
        Fault kill = FaultKind.KILL.draw(new SeededRandom(1), Topology.nineNodes());
        Affected affected = AffectedParts.of(kill);

        assertThat(kill.targets())
                .containsExactly(
                        affected.node().orElseThrow() + "/" + affected.service().orElseThrow());
    }

    private static Optional<Sides> sides(Partition partition) {
        return AffectedParts.of(NetworkFault.drop(partition)).sides();
    }
}
