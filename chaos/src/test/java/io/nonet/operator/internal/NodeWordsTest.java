package io.nonet.operator.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeWordsTest {
    @Test
    void tellsTheServiceFromAnyWordsForNodes() {
        List<String> words = new ArrayList<>(List.of("consul-1", "consul-9", "all,consul-0", "datacenter:east"));
        new NodeWords.Candidates().forEach(words::add);
        Topology nine = Topology.nineNodes();
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            Collections.shuffle(words, random);
            List<String> nodes = words.subList(0, 1 + random.nextInt(3));
            assertThat(NodeWords.of(nodes, nine)).isEqualTo(new NodeWords(nodes, null));
            for (String service : List.of("consul", "machine", "plain-api", "misspelt")) {
                assertThat(NodeWords.of(
                                Stream.concat(nodes.stream(), Stream.of(service))
                                        .toList(),
                                nine))
                        .isEqualTo(new NodeWords(nodes, service));
            }
        }
    }
}
