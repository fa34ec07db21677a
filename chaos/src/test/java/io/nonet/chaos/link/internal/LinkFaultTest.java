package io.nonet.chaos.link.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.internal.Probe.Method;
import io.nonet.topology.Link;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkFaultTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final Probe RPC =
            new Probe(new Link("consul-0", NINE.node("consul-1"), Port.CONSUL_RPC), Method.HELLO, 0);
    private static final Probe GOSSIP =
            new Probe(new Link("consul-0", NINE.node("consul-1"), Port.CONSUL_SERF), Method.DATAGRAMS, 3);
    private static final Partition BOTH = Partition.split(List.of(List.of("consul-0"), List.of("consul-1")));
    private static final Effect SLOW = new Effect.Latency(Duration.ofMillis(200), Duration.ZERO);
    private static final Partition WAY = Partition.oneWay(List.of("consul-0"), List.of("consul-1"));
    private static final Scope UDP = new Scope(Scope.Protocols.UDP, Scope.Services.ALL);

    @Test
    void bandwidthOfUdpIsUnsupported() {
        assertThat(new LinkFault(WAY, UDP, new Effect.Bandwidth(10)).unsupported())
                .hasValueSatisfying(reason -> assertThat(reason)
                        .contains("The fault bandwidth is not supported for UDP")
                        .contains("netem"));
        assertThat(new LinkFault(WAY, Scope.ALL, new Effect.Bandwidth(10)).unsupported())
                .isEmpty();
    }

    @Test
    void latencyCanBeLimitedToTcp() {
        LinkFault slow = new LinkFault(WAY, Scope.ALL, SLOW);

        assertThat(slow.delaysUdp()).isTrue();
        assertThat(slow.dropsUdp()).isFalse();
        assertThat(slow.tcpOnly().delaysUdp()).isFalse();
        assertThat(slow.tcpOnly().hitsTcp()).isTrue();
    }

    @Test
    void affectsOnlyItsProtocol() {
        LinkFault tcp = fault(Scope.Protocols.TCP, Scope.Services.ALL, new Effect.Drop());

        assertThat(ProbeOverlap.hits(tcp, RPC)).isTrue();
        assertThat(ProbeOverlap.hits(tcp, GOSSIP)).isFalse();
        assertThat(ProbeOverlap.hits(fault(Scope.Protocols.BOTH, Scope.Services.ALL, new Effect.Bandwidth(10)), GOSSIP))
                .isFalse();
    }

    @Test
    void affectsOnlyItsService() {
        assertThat(ProbeOverlap.hits(fault(Scope.Protocols.BOTH, Scope.Services.NOMAD, new Effect.Drop()), RPC))
                .isFalse();
        assertThat(ProbeOverlap.hits(fault(Scope.Protocols.BOTH, Scope.Services.CONSUL, new Effect.Drop()), RPC))
                .isTrue();
    }

    @Test
    void affectsConnectionsInBothDirectionsAndDatagramsInOne() {
        LinkFault back = LinkFault.drop(Partition.oneWay(List.of("consul-1"), List.of("consul-0")));

        assertThat(ProbeOverlap.hits(back, RPC)).isTrue();
        assertThat(ProbeOverlap.hits(back, GOSSIP)).isFalse();
    }

    @Test
    void aCutHidesMeasuredEffectsButNoOtherCut() {
        LinkFault cut = fault(Scope.Protocols.BOTH, Scope.Services.ALL, new Effect.Drop());

        assertThat(ProbeOverlap.hides(cut, SLOW, RPC)).isTrue();
        assertThat(ProbeOverlap.hides(cut, new Effect.Loss(30), GOSSIP)).isTrue();
        assertThat(ProbeOverlap.hides(cut, new Effect.Refuse(), RPC)).isFalse();
        assertThat(ProbeOverlap.hides(fault(Scope.Protocols.UDP, Scope.Services.ALL, new Effect.Drop()), SLOW, RPC))
                .isFalse();
    }

    @Test
    void aLossHidesAnotherLoss() {
        assertThat(ProbeOverlap.hides(
                        fault(Scope.Protocols.UDP, Scope.Services.ALL, new Effect.Loss(30)),
                        new Effect.Loss(20),
                        GOSSIP))
                .isTrue();
        assertThat(ProbeOverlap.hides(fault(Scope.Protocols.TCP, Scope.Services.ALL, SLOW), SLOW, RPC))
                .isFalse();
    }

    @Test
    void explainsEffectsThatLookTheSame() {
        LinkFault cut = fault(Scope.Protocols.BOTH, Scope.Services.ALL, new Effect.Refuse());
        LinkFault slow = fault(Scope.Protocols.TCP, Scope.Services.ALL, SLOW);
        LinkFault lossy = fault(Scope.Protocols.UDP, Scope.Services.ALL, new Effect.Loss(30));

        assertThat(ProbeOverlap.explains(cut, new Effect.Drop(), RPC)).isTrue();
        assertThat(ProbeOverlap.explains(lossy, new Effect.Drop(), GOSSIP)).isTrue();
        assertThat(ProbeOverlap.explains(slow, SLOW, RPC)).isTrue();
        assertThat(ProbeOverlap.explains(slow, new Effect.Bandwidth(10), RPC)).isTrue();

        assertThat(ProbeOverlap.explains(lossy, new Effect.Drop(), RPC)).isFalse();
        assertThat(ProbeOverlap.explains(slow, new Effect.Drop(), RPC)).isFalse();
        assertThat(ProbeOverlap.explains(slow, new Effect.LimitData(100), RPC)).isFalse();
        assertThat(ProbeOverlap.explains(slow, SLOW, GOSSIP)).isFalse();
    }

    private static LinkFault fault(Scope.Protocols protocols, Scope.Services services, Effect effect) {
        return new LinkFault(BOTH, new Scope(protocols, services), effect);
    }
}
