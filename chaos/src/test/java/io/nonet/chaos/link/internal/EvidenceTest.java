package io.nonet.chaos.link.internal;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.internal.Probe.Method;
import io.nonet.chaos.link.internal.Probe.Result;
import io.nonet.topology.Link;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class EvidenceTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final Result DATA = Result.parse("data 3.4");
    private static final Result CLOSED = Result.parse("closed 2.0");
    private static final Result REFUSED = Result.parse("refused 0.1");
    private static final Result SILENT = Result.parse("silent 500.0");

    @Test
    void dropShowsAsSilenceOnAllLinksOfBothProtocols() {
        Map<Probe, Predicate<Result>> expected = evidence(LinkFault.drop(Partition.isolate(NINE, "consul-0")));

        // Ten links of its own, two to it from each of the eight others; gossip both ways with all of them.
        assertThat(expected.keySet()).filteredOn(Probe::tcp).hasSize(26);
        assertThat(expected.keySet()).filteredOn(target -> !target.tcp()).hasSize(16);
        Predicate<Result> tcp = expectation(expected, hello(Port.CONSUL_RPC));
        assertThat(tcp.test(SILENT)).isTrue();
        assertThat(List.of(DATA, CLOSED, REFUSED)).noneMatch(tcp::test);
        Predicate<Result> udp = expectation(expected, datagrams(3));
        assertThat(udp.test(Result.parse("0 answered"))).isTrue();
        assertThat(udp.test(Result.parse("1 answered"))).isFalse();
    }

    @Test
    void refuseShowsAsRefusedConnections() {
        Map<Probe, Predicate<Result>> expected =
                evidence(LinkFault.refuse(Partition.oneWay(List.of("consul-0"), List.of("consul-1"))));

        assertThat(expected.keySet())
                .filteredOn(Probe::tcp)
                .hasSize(2)
                .allMatch(target -> target.link().from().equals("consul-0"));
        Predicate<Result> tcp = expectation(expected, hello(Port.CONSUL_RPC));
        assertThat(tcp.test(REFUSED)).isTrue();
        assertThat(tcp.test(SILENT)).isFalse();
    }

    @Test
    void latencyAddsUpOverBothDirections() {
        Effect latency = new Effect.Latency(Duration.ofMillis(200), Duration.ofMillis(50));
        Map<Probe, Predicate<Result>> expected = evidence(
                new LinkFault(Partition.split(List.of(List.of("consul-0"), List.of("consul-1"))), Scope.ALL, latency));

        Predicate<Result> datagram = expectation(
                expected, new Probe(link("consul-0", "consul-1", Port.CONSUL_SERF), Method.TIMED_DATAGRAM, 1));
        assertThat(datagram.test(Result.parse("data 149.0"))).isFalse();
        assertThat(datagram.test(Result.parse("data 150.0"))).isTrue();
        assertThat(datagram.test(SILENT)).isFalse();
        Predicate<Result> both = expectation(expected, hello(Port.CONSUL_RPC));
        assertThat(both.test(Result.parse("data 299.0"))).isFalse();
        assertThat(both.test(Result.parse("data 300.0"))).isTrue();
        Predicate<Result> gossip = expectation(expected, hello(Port.CONSUL_SERF));
        assertThat(gossip.test(Result.parse("closed 150.0"))).isTrue();
        assertThat(gossip.test(SILENT)).isFalse();
    }

    @Test
    void lossShowsAsItsShareWithinFourDeviations() {
        Map<Probe, Predicate<Result>> expected = evidence(new LinkFault(
                Partition.oneWay(List.of("consul-0"), List.of("consul-1")), Scope.ALL, new Effect.Loss(30)));

        Predicate<Result> share = expectation(expected, datagrams(66));
        assertThat(share.test(Result.parse("46 answered"))).isTrue();
        assertThat(share.test(Result.parse("38 answered"))).isTrue();
        assertThat(share.test(Result.parse("66 answered"))).isFalse();
        assertThat(share.test(Result.parse("20 answered"))).isFalse();
    }

    @Test
    void refusesUnknownResults() {
        assertThatThrownBy(() -> Result.parse("maybe 1.0")).hasMessageContaining("maybe 1.0");
    }

    @Test
    void aLossOfOnePercentDiffersFromNone() {
        Predicate<Result> one = only(
                new Effect.Loss(1), new Probe(link("consul-0", "consul-1", Port.CONSUL_SERF), Method.DATAGRAMS, 2000));

        assertThat(one.test(Result.parse("1980 answered"))).isTrue();
        assertThat(one.test(Result.parse("2000 answered"))).isFalse();
    }

    @Test
    void latencyShowsEvenIfTheJitterIsAsLarge() {
        Predicate<Result> slow =
                only(new Effect.Latency(Duration.ofMillis(200), Duration.ofMillis(200)), hello(Port.CONSUL_RPC));

        assertThat(slow.test(Result.parse("data 100.0"))).isTrue();
        assertThat(slow.test(DATA)).isFalse();
        assertThat(slow.test(SILENT)).isFalse();
    }

    @Test
    void limitedBandwidthDelaysALargeHello() {
        Predicate<Result> narrow = only(new Effect.Bandwidth(100), hello(Port.CONSUL_SERF, 60_000));

        assertThat(narrow.test(Result.parse("closed 540.0"))).isTrue();
        assertThat(narrow.test(Result.parse("closed 500.0"))).isFalse();
    }

    @Test
    void slicesAddAPauseEach() {
        Predicate<Result> sliced = only(new Effect.Slice(100, Duration.ofMillis(10)), hello(Port.CONSUL_RPC, 10_100));

        assertThat(sliced.test(Result.parse("data 1000.0"))).isTrue();
        assertThat(sliced.test(Result.parse("data 900.0"))).isFalse();
    }

    @Test
    void aDataLimitClosesTheConnectionOfALargerHello() {
        Predicate<Result> limited = only(new Effect.LimitData(500), hello(Port.CONSUL_RPC, 2500));

        assertThat(limited.test(CLOSED)).isTrue();
        assertThat(List.of(DATA, REFUSED, SILENT)).noneMatch(limited::test);
    }

    @Test
    void slowCloseDelaysTheEndOfTheConnection() {
        Predicate<Result> slow = only(
                new Effect.SlowClose(Duration.ofMillis(300)),
                new Probe(link("consul-1", "consul-0", Port.CONSUL_RPC), Method.CLOSE, 0));

        assertThat(slow.test(Result.parse("closed 301.0"))).isTrue();
        assertThat(slow.test(CLOSED)).isFalse();
    }

    @Test
    void onPortsThatAnswerOnlyDataCounts() {
        assertThat(hello(Port.CONSUL_RPC).isAnsweredBy(DATA)).isTrue();
        assertThat(hello(Port.CONSUL_RPC).isAnsweredBy(CLOSED)).isFalse();
        assertThat(hello(Port.CONSUL_SERF).isAnsweredBy(CLOSED)).isTrue();
        assertThat(List.of(REFUSED, SILENT)).noneMatch(hello(Port.CONSUL_SERF)::isAnsweredBy);
    }

    @Test
    void faultsOfTheHostShowOnItsHttpsConnections() {
        Partition between = Partition.split(List.of(List.of("host"), List.of("nomad-server-0")));
        Map<Probe, Predicate<Result>> dropped = evidence(LinkFault.drop(between));
        Probe consul = new Probe(link("host", "nomad-server-0", Port.CONSUL_HTTPS), Method.HELLO, 0);
        Probe nomad = new Probe(link("host", "nomad-server-0", Port.NOMAD_HTTPS), Method.HELLO, 0);

        assertThat(dropped).containsOnlyKeys(consul, nomad);
        assertThat(expectation(dropped, consul).test(SILENT)).isTrue();
        Predicate<Result> refused = expectation(evidence(LinkFault.refuse(between)), nomad);
        // The container engine accepts connections to a published port, then closes them.
        assertThat(List.of(REFUSED, CLOSED)).allMatch(refused::test);
        assertThat(List.of(DATA, SILENT)).noneMatch(refused::test);
    }

    @Test
    void aFaultWithoutAffectedLinksShowsNothing() {
        LinkFault nomads = new LinkFault(
                Partition.split(List.of(List.of("consul-0"), List.of("consul-1"))),
                new Scope(Scope.Protocols.BOTH, Scope.Services.NOMAD),
                new Effect.Drop());

        assertThat(LinkProof.unseen(NINE, nomads))
                .hasValueSatisfying(reason -> assertThat(reason).contains("tcp and udp of nomad"));
    }

    /** The expected result of a probe for this effect in one direction between two Consul servers. */
    private static Predicate<Result> only(Effect effect, Probe target) {
        Partition way = Partition.oneWay(List.of("consul-0"), List.of("consul-1"));
        return expectation(evidence(new LinkFault(way, Scope.ALL, effect)), target);
    }

    private static Map<Probe, Predicate<Result>> evidence(LinkFault fault) {
        return LinkProof.evidence(NINE, fault);
    }

    private static Link link(String from, String to, Port port) {
        return new Link(from, NINE.node(to), port);
    }

    private static Probe hello(Port port) {
        return hello(port, 0);
    }

    private static Probe hello(Port port, int bytes) {
        return new Probe(link("consul-0", "consul-1", port), Method.HELLO, bytes);
    }

    private static Probe datagrams(int count) {
        return new Probe(link("consul-0", "consul-1", Port.CONSUL_SERF), Method.DATAGRAMS, count);
    }

    private static Predicate<Result> expectation(Map<Probe, Predicate<Result>> expected, Probe target) {
        assertThat(expected).containsKey(target);
        return requireNonNull(expected.get(target));
    }
}
