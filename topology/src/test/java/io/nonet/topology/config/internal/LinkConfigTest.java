package io.nonet.topology.config.internal;

import static io.nonet.topology.config.internal.TestingNodes.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.LinkTable;
import io.nonet.topology.internal.ListenedLink;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LinkConfigTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final List<ListenedLink> LINKS = LinkTable.of(NINE).at(NINE.node("nomad-client-0"));
    private static final TestingNodes.Rendered CLIENT = TestingNodes.files(NINE, "nomad-client-0");

    @Test
    void toxiproxyHasAProxyForEveryLink() {
        JsonNode proxies = json(CLIENT.proxies());

        assertThat(proxies).hasSize(LINKS.size());
        assertThat(proxies.get(1)).isEqualTo(json("""
                {"name": "nomad-client-0>consul-1:8300", "listen": "127.0.0.1:20001",
                 "upstream": "10.83.7.12:8300", "enabled": true}"""));
        assertThat(proxies.get(15).get("name").asText()).isEqualTo("nomad-client-0>nomad-client-2:4646");
        assertThat(proxies.get(15).get("upstream").asText()).isEqualTo("10.83.7.19:4646");
        assertThat(proxies.get(16)).isEqualTo(json("""
                {"name": "host>nomad-client-0:8501", "listen": "10.83.7.17:20016",
                 "upstream": "10.83.7.17:8501", "enabled": true}"""));
    }

    @Test
    void redirectsEveryLinkToItsProxy() {
        String rules = CLIENT.packetFilter();

        assertThat(rules).contains("10.83.7.11 . 8300 : 20000,\n").contains("10.83.7.19 . 4646 : 20015\n");
        assertThat(Pattern.compile(" \\. \\d+ : \\d+").matcher(rules).results()).hasSize(LINKS.size() - 2);
    }

    @Test
    void takesEverySourceExceptTheNodesForTheHost() {
        String fromHost =
                "iifname \"eth*\" ip daddr 10.83.7.17 ip saddr != { 10.83.7.11, 10.83.7.12, 10.83.7.13, 10.83.7.14,"
                        + " 10.83.7.15, 10.83.7.16, 10.83.7.17, 10.83.7.18, 10.83.7.19 }";
        assertThat(CLIENT.packetFilter())
                .contains(fromHost + " meta l4proto tcp redirect to : tcp dport map { 8501 : 20016, 4646 : 20017 }")
                .containsSubsequence(
                        "tcp dport { 20016, 20017 } " + fromHost + " accept",
                        "iifname != \"lo\" tcp dport { 8474, 20016, 20017 } drop")
                .contains("tcp dport { 8474, 20016, 20017 } meta nfproto ipv6 drop");
    }

    @Test
    void doesNotRedirectToxiproxysOwnConnections() {
        assertThat(CLIENT.packetFilter())
                .containsSubsequence(
                        "type nat hook output",
                        "meta skuid \"toxiproxy\" return",
                        "redirect to : ip daddr . tcp dport");
    }

    @Test
    void loadingTheRulesReplacesEarlierOnes() {
        assertThat(CLIENT.packetFilter())
                .startsWith("table inet nonet\ndelete table inet nonet\n\ntable inet nonet {\n");
    }

    @Test
    void aNodeWithoutLinksHasAnEmptyMap() {
        assertThat(TestingNodes.files(Topology.of(Layout.SINGLE), "node-0").packetFilter())
                .contains("type ipv4_addr . inet_service : inet_service\n  }\n")
                .contains("8501 : 20000");
    }
}
