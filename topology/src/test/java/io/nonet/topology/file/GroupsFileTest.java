package io.nonet.topology.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.Agent;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupsFileTest {
    private static final String SERVERS = "groups:\n  core: {count: 3, runs: [consul-server, nomad-server]}\n";
    private static final String WHOLE = SERVERS + """
              edge:
                count: 2
                runs: nomad-client
                datacenter: US_east.1
                class: high memory
                pool: gpu
                meta: {rack: 7, disk.type: "s${s"}
                drivers: [exec]
                host-volumes: {data: /srv/data, certs: {path: /etc/ssl, read-only: true}}
                host-networks: [public]
                cpu: 8000
                memory: 4096
                privileged: true
                capabilities: [CAP_NET_ADMIN]
            acl: true
            plain-api: true
            """;

    @Test
    void aFileMeansWhatTheBuilderDoes() {
        Topology built = Topology.builder()
                .group(NodeGroup.named("core").count(3).runs(Role.CONSUL_SERVER, Role.NOMAD_SERVER))
                .group(NodeGroup.named("edge")
                        .count(2)
                        .runs(Role.NOMAD_CLIENT)
                        .datacenter("US_east.1")
                        .nodeClass("high memory")
                        .pool("gpu")
                        .meta("rack", "7")
                        .meta("disk.type", "s${s")
                        .drivers(Driver.EXEC)
                        .hostVolume("data", "/srv/data")
                        .hostVolume(new HostVolume("certs", "/etc/ssl", true))
                        .hostNetwork("public")
                        .cpu(8000)
                        .memory(4096)
                        .privileged(true)
                        .capability("net_admin"))
                .acl(true)
                .plainApi(true)
                .build();

        assertThat(parse(WHOLE)).isEqualTo(built).isEqualTo(built.toBuilder().build());
        assertThat(built.nodes())
                .extracting(NodeSpec::name)
                .containsExactly("core-0", "core-1", "core-2", "edge-0", "edge-1");
        assertThat(built.datacenters()).containsExactly("dc1", "US_east.1");
        assertThat(built.nodesIn("US_east.1")).isEqualTo(built.nomadClients());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {layout: nine}                                                         | 9 | 3 | 3 | 3
            {layout: three}                                                        | 3 | 3 | 3 | 3
            {layout: single}                                                       | 1 | 1 | 1 | 1
            {consul: false}                                                        | 6 | 0 | 3 | 3
            {consul: false, layout: three}                                         | 3 | 0 | 3 | 3
            {nomad: false}                                                         | 3 | 3 | 0 | 0
            {nomad: false, layout: single}                                         | 1 | 1 | 0 | 0
            {nomad: false, groups: {a: {count: 5, runs: [consul-server]}}}         | 5 | 5 | 0 | 0
            {nomad-clients: 2, layout: three}                                      | 5 | 3 | 3 | 5
            {nomad-clients: 2, layout: nine}                                       | 8 | 3 | 3 | 2
            {groups: {a: {runs: nomad-client}}, layout: single}                    | 2 | 1 | 1 | 2
            {groups: {a: {runs: nomad-client}}, consul-servers: 1, nomad-servers: 3} | 5 | 1 | 3 | 1
            """)
    void hasTheNodesThatItNames(String yaml, int nodes, int consulServers, int nomadServers, int clients) {
        Topology topology = parse(yaml);

        assertThat(List.of(
                        topology.nodes(), topology.consulServers(), topology.nomadServers(), topology.nomadClients()))
                .extracting(List::size)
                .containsExactly(nodes, consulServers, nomadServers, clients);
        assertThat(topology.nodes(Agent.CONSUL)).hasSize(consulServers == 0 ? 0 : nodes);
        assertThat(topology.toBuilder().build()).isEqualTo(topology);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a: {runs: nomad-client}                                         | 2 | groups                  | no Nomad server
            a: {runs: [nomad-server, nomad-client]}                         | 2 | groups                  | consul: false
            a: {runs: consul-server};b:;  runs: nomad-server;  count: 2     | 5 | groups.b.count          | 1, 3 or 5
            a: {runs: [consul-server, nomad-server]};b: {runs: consul-server} | 3 | groups.b              | 1, 3 or 5
            a:;  runs: nomad-client;  host-volumes:;    data:               | 5 | groups.a.host-volumes.data | /srv/data
            a:;  runs: nomad-client;  host-volumes:;    data: {read-only: true} | 5 | groups.a.host-volumes.data | no path
            a:;  runs: nomad-client;  host-volumes: {data: srv}             | 4 | groups.a.host-volumes.data | absolute
            a: {runs: nomad-server, class: big}                             | 2 | groups.a                | nomad-client
            a: {count: 3}                                                   | 2 | groups.a                | nomad-server
            a: {runs: [nomad-clent]}                                        | 2 | groups.a.runs           | did you mean nomad-client
            a: {runs: nomad-client, capabilities: [net_admn]}               | 2 | groups.a.capabilities[0] | did you mean net_admin
            a: {runs: nomad-client, privileged: yes}                        | 2 | groups.a.privileged     | true or false
            A: {runs: nomad-client}                                         | 2 | groups.A                | a-z
            """)
    void groupsThatCannotWorkAreRefusedWithTheirLine(String groups, int line, String key, String hint) {
        assertThatThrownBy(() -> parse("groups:\n  " + groups.replace(";", "\n  ") + "\n"))
                .isInstanceOfSatisfying(TopologyFileException.class, e -> {
                    assertThat(lineOf(e)).isEqualTo(line);
                    assertThat(e.getCause())
                            .isInstanceOfSatisfying(
                                    TopologyException.class,
                                    cause -> assertThat(cause.rule()).isEqualTo(key));
                })
                .hasMessageContaining(hint);
    }

    @Test
    void consulServersContradictNoConsul() {
        assertThatThrownBy(() -> parse(SERVERS + "consul: false\n"))
                .isInstanceOfSatisfying(
                        TopologyFileException.class, e -> assertThat(lineOf(e)).isEqualTo(3));
    }

    @Test
    void nothingIsAllowedUnasked() {
        Topology topology = parse(SERVERS + "  work: {runs: nomad-client}\n");

        assertThat(topology.node("work-0").client()).isEqualTo(ClientSettings.DEFAULT);
        assertThat(List.of(topology.acl(), topology.plainApi(), ClientSettings.DEFAULT.privileged()))
                .containsOnly(false);
    }

    @Test
    void aDamagedFileIsReadOrRefusedWithALineOfIt() {
        Random random = new Random(45);
        String inserted = "{}[]:,-\n \"'~0aZ.";
        int refused = 0;
        for (int i = 0; i < 2000; i++) {
            StringBuilder text = new StringBuilder(WHOLE);
            int at = random.nextInt(text.length());
            text.replace(
                    at,
                    at + random.nextInt(12),
                    inserted.substring(random.nextInt(inserted.length())).substring(0, random.nextInt(2)));
            try {
                Topology topology = parse(text.toString());
                assertThat(topology.toBuilder().build()).as("%s", text).isEqualTo(topology);
            } catch (TopologyFileException e) {
                refused++;
                assertThat(lineOf(e))
                        .as("%s", text)
                        .isBetween(1, 1 + (int) text.toString().lines().count());
            }
        }
        assertThat(refused).isBetween(1000, 1990);
    }

    private static Topology parse(String yaml) {
        return TopologyFile.parse("nonet.yaml", yaml);
    }

    /** The message begins with the file, the line and the column. */
    private static int lineOf(TopologyFileException refusal) {
        return Integer.parseInt(String.valueOf(refusal.getMessage()).split(":", -1)[1]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{nomad: false, nomad-clients: 2}",
                "{nomad: false, consul: false}",
                "{nomad: false, vault: true}",
                "{groups: {a: {runs: [consul-server]}}}"
            })
    void refusesWhatContradictsConsulAloneOrDoesNotAskForIt(String yaml) {
        assertThatThrownBy(() -> parse(yaml))
                .isInstanceOf(TopologyFileException.class)
                .hasMessageContaining("Nomad");
    }

    @Test
    void writesConsulAloneAsItReadsIt() {
        Topology alone = parse("{nomad: false, layout: three, acl: true}");

        assertThat(parse(TopologyFile.write(alone))).isEqualTo(alone);
        assertThat(alone.agents()).containsExactly(Agent.CONSUL);
    }
}
