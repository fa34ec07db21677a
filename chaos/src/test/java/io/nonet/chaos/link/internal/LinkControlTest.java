package io.nonet.chaos.link.internal;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.internal.fault.TestingCluster;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.Way;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkControlTest {
    private static final LinkFault SLOW = new LinkFault(
            Partition.oneWay(List.of("consul-0"), List.of("consul-1")),
            Scope.ALL,
            new Effect.Latency(Duration.ofMillis(200), Duration.ZERO));

    private static final LinkFault CUT =
            LinkFault.drop(Partition.split(List.of(List.of("consul-0"), List.of("consul-1"))));

    private TestingCluster testing;
    private LinkControl control;

    @BeforeEach
    void findCluster(@TempDir Path folder) {
        testing = TestingCluster.in(folder);
        control = new LinkControl(testing.cluster(), testing.cluster().machines());
    }

    @Test
    void checksForNetemOnlyOnce() {
        assertThat(control.asHere(SLOW)).isEqualTo(SLOW);
        assertThat(control.unsupported(SLOW)).isEmpty();

        assertThat(testing.machine("consul-0").commands())
                .containsOnlyOnce("tc qdisc replace dev lo root netem")
                .hasSize(2);
    }

    @Test
    void withoutFaultsEveryProxyIsEnabledAndHasNoToxics() {
        assertThat(states(Map.of()).values()).hasSize(9).allSatisfy(node -> {
            assertThat(node.proxies())
                    .isNotEmpty()
                    .allMatch(ToxicProxy::enabled)
                    .allMatch(proxy -> proxy.toxics().isEmpty());
            assertThat(node.outgoing()).isEmpty();
            assertThat(node.incoming()).isEmpty();
        });
    }

    @Test
    void dropAffectsBothDirectionsOfConnectionsFromBothNodes() {
        Map<String, NodeLinks> states = states(Map.of("f1", CUT));

        assertThat(cuts(states, "consul-0", "consul-0>consul-1:8300")).containsExactly("dport", "sport");
        assertThat(cuts(states, "consul-1", "consul-1>consul-0:8301")).containsExactly("dport", "sport");
        assertThat(cuts(states, "consul-0", "consul-0>consul-2:8300")).isEmpty();
    }

    @Test
    void oneWayDropAffectsOneDirectionOfConnectionsFromBothNodes() {
        LinkFault oneWay = LinkFault.drop(Partition.oneWay(List.of("consul-0"), List.of("consul-1")));

        Map<String, NodeLinks> states = states(Map.of("f1", oneWay));

        assertThat(cuts(states, "consul-0", "consul-0>consul-1:8300")).containsExactly("dport");
        assertThat(cuts(states, "consul-1", "consul-1>consul-0:8300")).containsExactly("sport");
        assertThat(node(states, "consul-0").outgoing()).containsExactly("ip daddr 10.1.1.2 meta l4proto udp drop");
        assertThat(node(states, "consul-0").incoming()).noneMatch(rule -> rule.contains("udp"));
    }

    @Test
    void oneNodeDropsTheDatagramsOfBothDirections() {
        Map<String, NodeLinks> states = states(Map.of("f1", CUT));

        assertThat(node(states, "consul-0").outgoing()).contains("ip daddr 10.1.1.2 meta l4proto udp drop");
        assertThat(node(states, "consul-0").incoming()).contains("ip saddr 10.1.1.2 meta l4proto udp drop");
        assertThat(node(states, "consul-1").outgoing()).noneMatch(rule -> rule.contains("udp"));
    }

    @Test
    void faultsCombineAndHealingOneLeavesTheOthers() {
        LinkFault slow = new LinkFault(
                CUT.partition(), Scope.ALL, new Effect.Latency(Duration.ofMillis(200), Duration.ofMillis(50)));
        LinkFault refused = LinkFault.refuse(Partition.oneWay(List.of("consul-0"), List.of("consul-1")));
        Map<String, LinkFault> all = new LinkedHashMap<>();
        all.put("f1", CUT);
        all.put("f2", slow);
        all.put("f3", refused);

        ToxicProxy merged = proxy(states(all), "consul-0", "consul-0>consul-1:8300");
        assertThat(cuts(states(all), "consul-0", "consul-0>consul-1:8300"))
                .as("a refusal gets through")
                .isEmpty();
        assertThat(cuts(states(all), "consul-1", "consul-1>consul-0:8300")).hasSize(2);
        all.remove("f1");
        ToxicProxy healed = proxy(states(all), "consul-0", "consul-0>consul-1:8300");

        assertThat(merged.enabled()).isFalse();
        assertThat(merged.toxics()).hasSize(2);
        assertThat(healed.enabled()).isFalse();
        assertThat(healed.toxics()).extracting(Toxic::attributes).containsOnly(Map.of("latency", 200L, "jitter", 50L));
        assertThat(proxy(states(all), "consul-1", "consul-1>consul-0:8300").enabled())
                .isTrue();
    }

    @Test
    void aScopeLimitsProtocolAndService() {
        Scope nomadsUdp = new Scope(Scope.Protocols.UDP, Scope.Services.NOMAD);
        Partition between = Partition.split(List.of(List.of("nomad-server-0"), List.of("nomad-server-1")));

        Map<String, NodeLinks> states = states(Map.of("f1", new LinkFault(between, nomadsUdp, new Effect.Loss(30))));

        assertThat(states.values())
                .allSatisfy(node -> assertThat(node.proxies())
                        .allMatch(proxy -> proxy.toxics().isEmpty()));
        assertThat(node(states, "nomad-server-0").outgoing())
                .containsExactly("ip daddr 10.1.1.5 udp dport 4648 numgen random mod 100 < 30 drop");
    }

    @Test
    void theSenderDelaysDatagramsAndDelaysAddUp() {
        Effect slow = new Effect.Latency(Duration.ofMillis(200), Duration.ofMillis(50));
        Partition ways = Partition.oneWay(List.of("nomad-server-0"), List.of("nomad-server-1", "consul-0"));
        Scope nomad = new Scope(Scope.Protocols.UDP, Scope.Services.NOMAD);
        Map<String, LinkFault> faults = new LinkedHashMap<>();
        faults.put(
                "f1",
                new LinkFault(Partition.oneWay(List.of("nomad-server-0"), List.of("nomad-server-1")), nomad, slow));
        faults.put("f2", new LinkFault(ways, new Scope(Scope.Protocols.UDP, Scope.Services.ALL), slow));

        Map<String, NodeLinks> states = states(faults);

        NodeLinks sender = node(states, "nomad-server-0");
        assertThat(sender.delays()).containsExactly("200:50", "200:50", "400:100");
        assertThat(sender.outgoing())
                .containsExactly(
                        "ip daddr 10.1.1.1 udp dport 8301 meta priority set 1:1",
                        "ip daddr 10.1.1.5 udp dport 8301 meta priority set 1:2",
                        "ip daddr 10.1.1.5 udp dport 4648 meta priority set 1:3");
        assertThat(node(states, "nomad-server-1").delays()).isEmpty();
        assertThat(node(states, "nomad-server-1").incoming()).isEmpty();
    }

    @Test
    void trafficFromTheHostIsDroppedByTheReceivingNode() {
        LinkFault cut = LinkFault.drop(Partition.oneWay(List.of("host"), List.of("consul-0")));

        Map<String, NodeLinks> states = states(Map.of("f1", cut));

        ToxicProxy proxy = proxy(states, "consul-0", "host>consul-0:8501");
        assertThat(proxy.listen()).isEqualTo("10.1.1.1:20010");
        assertThat(proxy.upstream()).isEqualTo("10.1.1.1:8501");
        assertThat(cuts(states, "consul-0", "host>consul-0:8501")).containsExactly("dport");
        assertThat(states.values())
                .allSatisfy(node -> assertThat(node.outgoing()).isEmpty());
    }

    @Test
    void theTableOfRulesIsReplacedOrDeleted() {
        NodeLinks none = new NodeLinks(List.of(), List.of(), List.of(), List.of());
        NodeLinks some = new NodeLinks(List.of(), List.of("ip daddr 10.1.1.2 drop"), List.of(), List.of());

        assertThat(LinkRules.table(none)).isEqualTo("table inet nonet_faults\ndelete table inet nonet_faults\n");
        assertThat(LinkRules.table(some)).startsWith(LinkRules.table(none)).contains("hook output");
    }

    @Test
    void anIsolatedNodeDropsItsOwnDatagrams() {
        Set<Way> ways =
                Partition.isolate(Topology.nineNodes(), "nomad-server-1").ways();

        assertThat(LinkControl.droppingNodes(ways))
                .hasSize(ways.size())
                .allSatisfy((way, node) -> assertThat(node).isEqualTo("nomad-server-1"));
    }

    @Test
    void theSenderOrReceiverDropsDatagrams() {
        Set<Way> ways = Partition.halves(List.of("a", "b", "c", "d", "e")).ways();

        assertThat(LinkControl.droppingNodes(ways))
                .hasSize(ways.size())
                .allSatisfy((way, node) -> assertThat(node).isIn(way.from(), way.to()));
        assertThat(Set.copyOf(LinkControl.droppingNodes(ways).values())).containsExactlyInAnyOrder("a", "b");
    }

    private Map<String, NodeLinks> states(Map<String, LinkFault> faults) {
        Map<String, NodeLinks> byName = new LinkedHashMap<>();
        control.desired(faults).forEach((node, state) -> byName.put(node.name(), state));
        return byName;
    }

    /** {@code dport} if the requests of a link are dropped, and {@code sport} if its answers are. */
    private static List<String> cuts(Map<String, NodeLinks> states, String node, String link) {
        String port = proxy(states, node, link).listen().replaceFirst(".*:", "");
        return Stream.concat(node(states, node).incoming().stream(), node(states, node).outgoing().stream())
                .map(rule -> rule.split(" ", -1))
                .filter(words -> words[0].equals("tcp") && words[2].equals(port))
                .map(words -> words[1])
                .toList();
    }

    private static NodeLinks node(Map<String, NodeLinks> states, String name) {
        return requireNonNull(states.get(name));
    }

    private static ToxicProxy proxy(Map<String, NodeLinks> states, String node, String name) {
        return node(states, node).proxies().stream()
                .filter(proxy -> proxy.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
