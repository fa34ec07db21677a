package io.nonet.operator.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkFaultsTest {
    @Test
    void aRoleInALinkStandsForEachOtherNode() {
        assertThat(NetworkFaults.withNodeNames(
                        List.of("a>all"), word -> word.equals("all") ? List.of("a", "b", "c") : List.of(word)))
                .containsExactly("a>b", "a>c");
    }

    @Test
    void linksAcceptTheSameWordsAsNodes() {
        assertThat(NetworkFaults.withNodeNames(
                        List.of("leader:consul>consul-0", "host>leader:consul"),
                        word -> List.of(word.equals("leader:consul") ? "consul-2" : word)))
                .containsExactly("consul-2>consul-0", "host>consul-2");
    }
}
