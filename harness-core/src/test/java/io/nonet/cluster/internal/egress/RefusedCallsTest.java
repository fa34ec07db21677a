package io.nonet.cluster.internal.egress;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import org.junit.jupiter.api.Test;

class RefusedCallsTest {
    private static final Topology CLUSTER =
            Topology.builder().subnet(Subnet.parse("10.83.7.0/24")).build();

    @Test
    void namesEachDestinationOnceAndEachHostInOneOption() {
        RefusedCalls calls = RefusedCalls.parse(CLUSTER, """
                192.0.2.7 443 api.example.com
                192.0.2.8 443 api.example.com
                192.0.2.7 80 api.example.com
                192.0.2.9 0 192.0.2.9
                """);

        assertThat(calls.destinations()).containsExactly("192.0.2.9", "api.example.com:443", "api.example.com:80");
        assertThat(calls.words(CLUSTER))
                .containsOnlyOnce("--allow api.example.com")
                .contains("--allow 192.0.2.9");
        assertThat(calls.byHost()).hasSize(2);
    }

    @Test
    void passesOverAgentsThatCallAFormerNodeButNotAnotherCluster() {
        RefusedCalls calls = RefusedCalls.parse(CLUSTER, """
                10.83.7.12 8301 10.83.7.12
                10.83.7.1 5432 10.83.7.1
                192.0.2.7 8301 192.0.2.7
                """);

        assertThat(calls.destinations()).containsExactly("10.83.7.1:5432", "192.0.2.7:8301");
    }

    @Test
    void aReplacedLogDriverIsToldButIsNoRefusedCall() {
        RefusedCalls calls =
                RefusedCalls.parse(CLUSTER, "replaced: the log driver gelf at logs.example.com\n".repeat(2));

        assertThat(calls.isEmpty()).isTrue();
        assertThat(calls.allWords(CLUSTER)).singleElement().asString().containsOnlyOnce("gelf at logs.example.com");
    }

    @Test
    void advisesNoOptionThatAnOfflineClusterIgnores() {
        assertThat(RefusedCalls.parse(CLUSTER, "192.0.2.7 25 192.0.2.7")
                        .words(CLUSTER.toBuilder().offline(true).build()))
                .contains("192.0.2.7:25")
                .doesNotContain("--allow");
    }
}
