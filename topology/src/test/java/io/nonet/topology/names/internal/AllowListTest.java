package io.nonet.topology.names.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Egress;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowListTest {
    @Test
    void equalChoicesGiveEqualTopologies() {
        assertThat(Topology.builder()
                        .allow("API.example.com.", "192.0.2.0/24")
                        .allow(" api.example.com")
                        .build())
                .isEqualTo(Topology.builder()
                        .allow("192.0.2.0/24", "api.example.com")
                        .build());
        assertThat(Topology.builder().allow("db", "all").build().allow()).containsExactly("all");
    }

    @Test
    void anOfflineClusterAllowsNothing() {
        Topology offline = Topology.builder().allow("all").offline(true).build();

        assertThat(offline.allow()).isEmpty();
        assertThat(Egress.isFiltered(offline)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "db:5432",
                "https://me:hunter2@db",
                "me:hunter2@db",
                "*.example.com",
                "a,b",
                "192.0.2",
                "192.0.2.256",
                "192.0.2.010",
                "192.0.2.0/33",
                "::1",
                "a b",
                "-a",
                "a..b"
            })
    void refusesWhatIsNoHost(String value) {
        assertThatThrownBy(() -> Topology.builder().allow(value))
                .isInstanceOf(TopologyException.class)
                .hasMessageNotContaining("hunter2");
    }

    /** The values go into a shell script and into the rules of nft. */
    @Test
    void acceptsNothingThatMeansSomethingInAScript() {
        Random random = new Random(1);
        String alphabet = "aaZ0012559...//-_'\";$`{}#\\ \n*é";
        int accepted = 0;
        for (int run = 0; run < 20_000; run++) {
            String value = random.ints(1 + random.nextInt(6), 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining("", random.nextBoolean() ? "10.0." : "", ""));
            List<String> hosts;
            try {
                hosts = Topology.builder().allow(value).build().allow();
            } catch (TopologyException e) {
                continue;
            }
            accepted++;
            assertThat(hosts).singleElement().asString().matches("[-\\w.]+|[\\d.]+/\\d+");
            assertThat(Topology.builder()
                            .allow(hosts.toArray(String[]::new))
                            .build()
                            .allow())
                    .isEqualTo(hosts);
        }
        assertThat(accepted).isBetween(500, 15_000);
    }

    @Test
    void agentsAreConfinedUnlessAHostIsAllowedOrAClientDownloadsByItself() {
        Topology usual = Topology.nineNodes();
        Topology old = usual.withVersion(Agent.NOMAD, "nomad-client-1=1.4.3");

        assertThat(List.of(usual, old.toBuilder().offline(true).build())).allMatch(Egress::confinesAgents);
        assertThat(List.of(
                        old,
                        usual.toBuilder().allow("db").build(),
                        usual.toBuilder().allow("all").build()))
                .noneMatch(Egress::confinesAgents);
    }
}
