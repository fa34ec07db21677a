package io.nonet.chaos.link.internal;

import static io.nonet.chaos.link.internal.TestingClient.BRIDGED;
import static io.nonet.chaos.link.internal.TestingClient.ELSEWHERE;
import static io.nonet.chaos.link.internal.TestingClient.ON_HOST;
import static io.nonet.chaos.link.internal.TestingClient.OTHER;
import static io.nonet.chaos.link.internal.TestingClient.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.internal.fault.TestingMachine;
import io.nonet.chaos.link.Partition;
import io.nonet.client.internal.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules that the scripts in {@code task-traffic} make of an order. {@code ServiceFaultsIT} shows what a kernel does with them. */
class TaskRulesTest {
    private static final String TO_DB = "ct original ip daddr " + OTHER + " ct original proto-dst 5432";

    private TestingClient client;

    @BeforeEach
    void makeClient(@TempDir Path folder) throws IOException {
        client = new TestingClient(folder);
    }

    @Test
    void aCutDropsOnlyWhatItsCallersSendToItsInstances() throws Exception {
        client.apply("f1", client.order("drop", "web"));

        assertThat(rules("drop"))
                .containsExactly("meta l4proto { tcp, udp } ct mark { " + mark(BRIDGED) + " } " + TO_DB + " drop");
    }

    @Test
    void marksATaskByItsAddressOrElseByItsGroup() throws Exception {
        client.apply("f1", client.order("drop", "web"));

        assertThat(client.chain("mark_arriving")).last().isEqualTo("ip saddr 172.26.64.5 ct mark set " + mark(BRIDGED));
        assertThat(client.chain("mark_leaving"))
                .filteredOn(rule -> rule.contains("cgroupv2"))
                .isNotEmpty()
                .allMatch(rule -> rule.endsWith("/groups/b\" ct mark set " + mark(ON_HOST)));
    }

    @Test
    void aClientWithoutCallersHitsNothing() throws Exception {
        client.list("web", ELSEWHERE, OTHER + ":80");
        client.apply("f1", client.order("drop", "web"));

        assertThat(client.chain("faults")).isEmpty();
        assertThat(client.read("table")).contains("counter f1 {}");
    }

    /** The marks are 2 for other clients, which have rules of their own, 3 for health checks, and 4 for other nodes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *        | false | ct mark != { 2 }
            *        | true  | ct mark != { 2, 3 }
            10.1.1.7 | false | ct mark != { 2, 4 }
            10.1.1.7 | true  | ct mark != { 2, 3, 4 }
            10.1.1.1 | false | ct mark 4 ct original ip saddr 10.1.1.1
            """)
    void sparesThoseWhoAreNoCallers(String callers, boolean sparesChecks, String match) throws Exception {
        client.apply("f1", client.order("drop", callers).put("sparesChecks", sparesChecks));

        assertThat(rules("drop")).singleElement().asString().contains(match + " " + TO_DB);
    }

    @Test
    void countsBeforeItDropsButNeitherChecksNorProbes() throws Exception {
        client.apply("f1", client.order("drop", "*"));

        assertThat(client.chain("faults"))
                .satisfiesExactly(
                        tcp -> assertThat(tcp)
                                .contains("ct mark != 3", "ip dscp != 59")
                                .endsWith("counter name f1"),
                        udp -> assertThat(udp).contains("udp").endsWith("counter name f1"),
                        both -> assertThat(both).endsWith("drop"));
    }

    @Test
    void aLossDropsItsShare() throws Exception {
        client.apply("f1", client.order("drop", "web").put("percent", 10));

        assertThat(rules("drop")).singleElement().asString().endsWith("numgen random mod 100 < 10 drop");
    }

    @Test
    void aRefusalResetsTcpAndRejectsTheRest() throws Exception {
        client.apply("f1", client.order("refuse", "web"));

        assertThat(rules("reject")).hasSize(2).first().asString().endsWith("with tcp reset");
        assertThat(rules("drop")).isEmpty();
    }

    @Test
    void aDelayGoesThroughAProxyThatStaysUntilItsConnectionsHaveEnded() throws Exception {
        ObjectNode order = client.order("proxy", "web");
        order.putArray("toxics").addObject().put("name", "f1-latency");
        client.apply("f1", order);

        assertThat(client.chain("to_proxies"))
                .singleElement()
                .asString()
                .endsWith(TO_DB + " dnat to " + SELF + ":40000");
        assertThat(rules("reject")).singleElement().asString().contains("established", "proto-src != { 40000 }");
        assertThat(client.read("proxies")).contains("\"upstream\":\"" + OTHER + ":5432\"", "f1-latency");

        client.write("connections", "ESTAB");
        client.run("remove", "f1");
        client.roundAfter(1);
        assertThat(client.read("proxies")).contains("upstream").doesNotContain("f1-latency");

        client.delete("connections");
        client.run("round");
        assertThat(client.read("proxies")).isEqualTo("{}");
        assertThat(client.run("round")).isEqualTo("done");
    }

    @Test
    void overlappingDelaysDoNotResetEachOthersConnections() throws Exception {
        ObjectNode ofNode = client.order("proxy", SELF);
        ofNode.withObject("/calls/0").put("name", TaskTraffic.PROXIES + "node");
        client.apply("f1", client.order("proxy", "web"));
        client.apply("f2", ofNode);

        assertThat(rules("reject")).hasSize(2).allMatch(rule -> rule.contains("!= { 40000, 40001 }"));
    }

    @Test
    void aPartitionDropsOnlyItsDirectionAndLeavesTheAgentsToTheirLinks() throws Exception {
        TestingMachine machine =
                (TestingMachine) client.cluster.machines().all().get(6);
        String peer = client.cluster.machines().all().get(7).node().name();
        TaskOrder.ofNodes(
                        client.cluster,
                        client.cluster.machines(),
                        Partition.oneWay(List.of(machine.node().name()), List.of(peer)),
                        Set.of())
                .apply("f1");

        client.run("apply", "f1", machine.commands().get(0).split(" apply f1 ")[1]);

        assertThat(client.chain("faults"))
                .singleElement()
                .asString()
                .contains("proto-dst != { 4646, 4647")
                .endsWith("ip daddr " + OTHER + " drop");
    }

    @Test
    void hitsAnInstanceThatHasMovedAtBothPlacesUntilTheOldOneMustHaveEnded() throws Exception {
        client.apply("f1", client.order("drop", "web"));
        client.list("db", ELSEWHERE, SELF + ":6000");

        client.roundAfter(29);
        assertThat(rules("drop")).hasSize(2);
        client.roundAfter(1);
        assertThat(rules("drop")).singleElement().asString().contains(SELF, "6000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[{\"AllocID\":", "{\"error\": 1}", "No cluster leader"})
    void keepsItsInstancesWhileTheAgentGivesNoList(String answer) throws Exception {
        client.apply("f1", client.order("drop", "web"));
        client.write("service-db", answer);

        client.roundAfter(60);

        assertThat(rules("drop")).singleElement().asString().contains(TO_DB);
    }

    @Test
    void hitsExactlyTheInstancesAtAddressesOfNodesInListsOfConsulAndNomad() throws Exception {
        Random random = new Random(1);
        var list = Json.object().arrayNode();
        List<String> expected = IntStream.range(20_000, 20_200)
                .boxed()
                .<String>mapMulti((port, hit) -> {
                    int host = 1 + random.nextInt(18);
                    String address = "10.1.1." + host;
                    ObjectNode entry = list.addObject().put("Address", address);
                    switch (random.nextInt(3)) {
                        case 0 -> entry.put("AllocID", ELSEWHERE).put("Port", port);
                        case 1 ->
                            entry.put("ServiceID", "db")
                                    .put("ServiceAddress", "")
                                    .put("ServicePort", port);
                        default ->
                            entry.put("ServiceID", "_nomad-task-" + ELSEWHERE + "-db")
                                    .put("Address", SELF)
                                    .put("ServiceAddress", address)
                                    .put("ServicePort", port);
                    }
                    if (host <= 9) {
                        hit.accept(address + " ct original proto-dst " + port + " drop");
                    }
                })
                .toList();
        client.write("service-db", list.toString());

        client.apply("f1", client.order("drop", "web"));

        assertThat(rules("drop")).map(rule -> rule.split("daddr ")[1]).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void theLastOrderTakesTheTableWithItAndRestoresTheRetries() throws Exception {
        client.apply("f1", client.order("drop", "web"));
        client.apply("f2", client.order("refuse", "*"));
        assertThat(client.read("tcp_syn_retries")).isEqualTo("6");

        assertThat(client.run("keep", "f2")).isEqualTo("f1");
        assertThat(rules("drop")).isEmpty();
        assertThat(rules("reject")).isNotEmpty();
        assertThat(client.read("tcp_syn_retries")).isEqualTo("1");

        client.run("remove", "f2");
        assertThat(client.read("table")).contains("delete table").doesNotContain("chain");
    }

    @ParameterizedTest
    @CsvSource({"web, bridge-172.26", "*, bridge-172.26 host node", "10.1.1.8, ''"})
    void probesFromEachKindOfPlaceThatHasACaller(String callers, String places) throws Exception {
        client.apply("f1", client.order("drop", callers));

        assertThat(client.run("places", "f1")).isEqualTo(places);
    }

    private List<String> rules(String verdict) throws IOException {
        return client.chain("faults").stream()
                .filter(rule -> rule.contains(verdict))
                .toList();
    }

    private static int mark(String allocation) {
        return 16 + Integer.parseInt(allocation.substring(0, 7), 16);
    }
}
