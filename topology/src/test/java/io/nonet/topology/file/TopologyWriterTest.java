package io.nonet.topology.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.Layout;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TopologyWriterTest {
    @Test
    void aWrittenTopologyIsReadAsItWas() {
        Random random = new Random(4);
        List<String> pieces =
                List.of("a", "no", "1.0", " ", "#", ": ", "\"", "'", "\\", "${", "&", "*", "!", "é", "[", "null");
        for (int i = 0; i < 200; i++) {
            String text = random.ints(1 + random.nextInt(4), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            Topology topology = Topology.builder()
                    .layout(Layout.values()[i % 3])
                    .group(NodeGroup.named("edge")
                            .names(List.of("pi-98", "7"))
                            .runs(Role.NOMAD_CLIENT)
                            .datacenter("Far_Away")
                            .nodeClass(text)
                            .meta("disk.kind", text)
                            .hostVolume(new HostVolume("data[0]", "/srv/" + text, random.nextBoolean()))
                            .hostNetwork("vpn")
                            .pool("big")
                            .cpu(9000)
                            .memory(500)
                            .privileged(random.nextBoolean())
                            .capability("net_admin")
                            .drivers(Driver.DOCKER))
                    .consul(random.nextBoolean())
                    .acl(random.nextBoolean())
                    .offline(random.nextBoolean())
                    .allow("db.example.com", "192.0.2.0/24")
                    .plainApi(random.nextBoolean())
                    .region("eu")
                    .version(Agent.NOMAD, "pi-98=1.6.1")
                    .build();

            String yaml = TopologyFile.write(topology);

            assertThat(TopologyFile.parse("saved.yaml", yaml)).as(yaml).isEqualTo(topology);
        }
    }

    @Test
    void statedBehaviourCannotLeadToAnotherCluster() {
        assertThatThrownBy(
                        () -> TopologyFile.parse("a.yaml", "like: [{nodes: consul-0, consul: 'retry_join = [\"a\"]'}]"))
                .isInstanceOf(TopologyFileException.class)
                .hasMessageContaining("retry_join");
    }

    @Test
    void namesAndACountMustAgree() {
        assertThatThrownBy(() -> TopologyFile.parse(
                        "a.yaml", "layout: single\ngroups:\n  a: {names: [b, c], count: 3, runs: nomad-client}"))
                .isInstanceOf(TopologyFileException.class)
                .hasMessageContaining("a.yaml:3");
    }
}
