package io.nonet.jobs.internal.prepare;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.internal.TopologyText;
import io.nonet.jobs.internal.mistakes.LostBehaviour;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Finding;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.topology.Agent;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.LeftOutSettings;
import io.nonet.topology.profiles.internal.FolderReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobGapsTest {
    private static final String DENY = "acl { enabled = true  default_policy = \"deny\" }\n";
    private static final String TEMPLATE = "'Tasks':[{'Name':'t','Templates':[{'EmbeddedTmpl':'{{ key `a` }}'}]}]";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            template | none   | token           | none    | 1
            template | 1.6.3  | token           | none    | 0
            template | 1.6.3  | none            | none    | 1
            template | 1.10.5 | token           | none    | 1
            template | 1.10.5 | token           | default | 0
            template | 2.0.7  | token           | default | 1
            template | 2.0.7  | token lends     | none    | 0
            template | none   | token lends     | none    | 0
            template | 2.0.7  | token identity  | none    | 1
            block    | 2.0.7  | token identity  | none    | 0
            block    | 2.0.7  | token           | none    | 1
            service  | none   | none            | none    | 1
            service  | none   | token           | none    | 0
            dns      | none   | token           | none    | 1
            dns      | none   | token           | default | 0
            nothing  | none   | none            | none    | 0""")
    void anAccessThatTheFilesDoNotGiveIsAGap(String use, String version, String inNomad, String inConsul, int gaps)
            throws IOException {
        Topology like = like(
                DENY + (inConsul.equals("default") ? "acl { tokens { default = \"secret-one\" } }" : ""),
                (inNomad.contains("token") ? "consul { token = \"secret-two\" }\n" : "")
                        + (inNomad.contains("lends") ? "client { template { use_client_consul_token = true } }\n" : "")
                        + (inNomad.contains("identity") ? "consul { task_identity { aud = [\"consul.io\"] } }" : ""));
        Topology topology = version.equals("none") ? like : like.withVersion(Agent.NOMAD, version);
        String group = switch (use) {
            case "template" -> TEMPLATE;
            case "block" -> "'Consul':{}," + TEMPLATE;
            case "service" -> "'Services':[{'Name':'www'}]";
            case "dns" -> "'Tasks':[{'Name':'t','Env':{'DB':'db.service.consul'}}]";
            default -> "'Services':[{'Name':'www','Provider':'nomad'}]";
        };

        assertThat(gaps(group, topology)).hasSize(gaps).allMatch("access-added"::equals);
        assertThat(gaps(group, asRunning(topology)))
                .as("on the running cluster")
                .hasSize(gaps);
    }

    @Test
    void aRunningClusterStillKnowsWhatItsAgentsLack() throws IOException {
        Topology topology = like("of_next_year = \"secret-three\"", "client { node_max_allocs = 2 }");

        assertThat(LeftOutSettings.gaps(asRunning(topology)))
                .satisfiesExactly(
                        newer -> assertThat(newer).contains("client.node_max_allocs"),
                        unknown -> assertThat(unknown).contains("of_next_year"));
    }

    @Test
    void aConsulThatAllowsByDefaultNeedsNoToken() throws IOException {
        assertThat(gaps(TEMPLATE, like("acl { enabled = true }", ""))).isEmpty();
        assertThat(gaps(TEMPLATE, Topology.builder().acl(true).build())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            'Tasks':[{'Name':'alloc'}]
            'Tasks':[{'Name':'t','Lifecycle':{'Hook':'prestart'}}]
            'Tasks':[{'Name':'t','Driver':'docker','Config':{'pid_mode':'host'}}]""")
    void whatCurrentVersionsRefuseIsAGapUntilAVersionIsNamed(String group) {
        Topology named = Topology.nineNodes().withVersion(Agent.NOMAD, "1.6.3");

        assertThat(gaps(group, Topology.nineNodes())).containsExactly("version-not-named");
        assertThat(gaps(group, named)).isEmpty();
        assertThat(gaps(group, asRunning(named))).isEmpty();
    }

    @Test
    void aTranslatedBlockDisconnectIsNoLostBehaviour() {
        JobModel job = JobReader.read(TestingJob.job("{'Name':'g','MaxClientDisconnect':5000000000}"));
        String text = "job \"shop\" {\n group \"g\" {\n %s\n }\n}";

        assertThat(LostBehaviour.of(
                        text.formatted("max_client_disconnect = \"5s\""),
                        job,
                        job.groups().getFirst()))
                .containsExactly(LostBehaviour.OLD_DISCONNECT_SETTINGS_WORK);
        assertThat(LostBehaviour.of(
                        text.formatted("disconnect {\n lost_after = \"5s\"\n }"),
                        job,
                        job.groups().getFirst()))
                .isEmpty();
    }

    private static List<String> gaps(String group, Topology topology) {
        JobSpec spec = TestingJob.job("{'Name':'g'," + group + "}");
        return JobAdapter.of(new JobFile("shop.nomad", "job \"shop\" {}"), topology, _ -> spec)
                .substitutes()
                .gaps()
                .stream()
                .map(Finding::id)
                .toList();
    }

    private static Topology asRunning(Topology topology) {
        String label = TopologyText.write(topology, Addresses.assign(topology, Subnet.parse("10.83.7.0/24")));
        assertThat(label).doesNotContain("secret-");
        return TopologyText.read(topology.name(), label).orElseThrow();
    }

    private Topology like(String consul, String nomad) throws IOException {
        Files.writeString(
                Files.createDirectory(folder.resolve("consul.d")).resolve("consul.hcl"), "server = true\n" + consul);
        Files.writeString(
                Files.createDirectory(folder.resolve("nomad.d")).resolve("nomad.hcl"),
                "server { enabled = true }\nclient { enabled = true }\n" + nomad);
        return FolderReader.installed().read(folder, "agents", List.of());
    }
}
