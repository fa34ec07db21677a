package io.nonet.jobs.internal.prepare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.values.Texts;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdaptedJobTest {
    private static final Topology OFFLINE = Topology.builder().offline(true).build();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'Networks': [{'Mode': 'cni/mine'}]                             | set mode = "bridge"
            'Services': [{'Connect': {'SidecarService': {}}}]              | --connect
            'Tasks': [{'Name': 'main', 'Vault': {}}]                       | --vault
            'Tasks': [{'Templates': [{'EmbeddedTmpl': '{{ secret $a }}'}]}] | no block vault
            'Tasks': [{'Resources': {'Devices': [{'Name': 'gpu'}]}}]       | remove device
            'Tasks': [{'Driver': 'qemu'}]                                  | qemu
            'Tasks': [{'Artifacts': [{'GetterSource': 'https://a.test/b'}]}] | offline""", quoteCharacter = '`')
    void namesWhatKeepsItFromRunning(String part, String words) {
        assertThat(JobObstacles.obstacles(adapted(JobNeeds.NONE, part), OFFLINE).texts())
                .singleElement()
                .asString()
                .contains(words);
    }

    @Test
    void anObstacleHasTheLineOfItsBlock() {
        JobFile file = new JobFile("my.nomad", "job \"shop\" {\n task \"main\" {\n  artifact {}\n }\n}");
        JobSpec spec =
                TestingJob.job("{'Name': 'main', 'Tasks': [{'Name': 'main', 'Driver': 'qemu', 'Artifacts': [{}]}]}");

        assertThat(JobObstacles.obstacles(JobAdapter.of(file, any -> spec), OFFLINE)
                        .texts())
                .satisfiesExactly(
                        driver -> assertThat(driver).contains("line 2", "qemu"),
                        artifact -> assertThat(artifact).contains("line 3", "artifact"));
    }

    @Test
    void acceptsSupportedFeatures() {
        assertThat(JobObstacles.obstacles(adapted(JobNeeds.NONE, """
                'Networks': [{'Mode': 'bridge'}], 'Volumes': {'data': {'Type': 'host'}},
                'Services': [{'Connect': {'Native': true}}], 'Tasks': [{'Vault': null, 'Resources': {'Devices': null}}]"""), OFFLINE).texts())
                .isEmpty();
    }

    @Test
    void onlyConsulServicesNeedConsul() {
        Topology nomadAlone = Topology.builder().consul(false).build();

        assertThat(JobObstacles.obstacles(adapted(JobNeeds.NONE, "'Services': [{'Name': 'www'}]"), nomadAlone)
                        .texts())
                .singleElement()
                .asString()
                .contains("www");
        assertThat(JobObstacles.obstacles(
                                adapted(JobNeeds.NONE, "'Services': [{'Name': 'www', 'Provider': 'nomad'}]"),
                                nomadAlone)
                        .texts())
                .isEmpty();
    }

    @Test
    void aCsiVolumeBecomesASharedOneThatWasNotTested() {
        AdaptedJob job = adapted(
                JobNeeds.NONE,
                "'Count': 2, 'Volumes': {'v': {'Type': 'csi', 'Source': 'db', 'PerAlloc': true, 'AccessMode': 'a'}}");

        assertThat(job.spec().json().at("/TaskGroups/0/Volumes/v/Type").asText())
                .isEqualTo("host");
        assertThat(job.file().needs().sharing())
                .isEqualTo(Map.of("db[0]", JobNeeds.Sharing.SHARED, "db[1]", JobNeeds.Sharing.SHARED));
        assertThat(job.substitutes().notChecked()).singleElement().asString().contains("CSI");
    }

    @Test
    void standInsRunOnlyOfflineAndWithoutPrivileges() {
        AdaptedJob job = adapted(JobNeeds.NONE.withStandIns(), """
                'ShutdownDelay': 5, 'Tasks': [{'Driver': 'docker', 'KillSignal': 'SIGUSR1', 'Templates': [{'ChangeSignal': 'SIGINT'}],
                  'Config': {'image': 'a', 'privileged': true, 'cap_add': ['ALL'], 'devices': [{}], 'logging': [{}], 'volumes': ['/a:/b']}}]""");
        JsonNode settings = job.spec().json().at("/TaskGroups/0/Tasks/0/Config");

        assertThat(JobObstacles.obstacles(job, Topology.nineNodes()).texts()).hasSize(1);
        assertThat(JobObstacles.obstacles(job, OFFLINE).texts()).isEmpty();
        assertThat(settings.fieldNames()).toIterable().containsExactlyInAnyOrder("image", "command", "args", "volumes");
        assertThat(settings.at("/args/0").asText()).isEqualTo("SIGTERM,SIGUSR1");
        assertThat(job.spec().json().at("/TaskGroups/0/ShutdownDelay").asInt()).isEqualTo(5);
    }

    @Test
    void standInsAreReachedWhereProductionHasOtherAddresses() {
        String group = """
        'Networks': [{'ReservedPorts': [{'Label': 'a', 'Value': 53}, {'Label': 'b', 'Value': 53, 'HostNetwork': 'iot'}]}],
        'Services': [{'Address': 'db.example', 'Provider': 'nomad', 'Checks': [{'Protocol': 'https'}]}]""";

        AdaptedJob job = adapted(JobNeeds.NONE.withStandIns(), group);

        assertThat(JobObstacles.obstacles(adapted(JobNeeds.NONE, group), OFFLINE)
                        .texts())
                .singleElement()
                .asString()
                .contains("53");
        assertThat(JobObstacles.obstacles(job, OFFLINE).texts()).isEmpty();
        assertThat(job.spec().json().toString()).doesNotContain("db.example", "https", "TLSSkipVerify");
        assertThat(job.substitutes().madeUp()).hasSize(3);
    }

    @Test
    void aTaskThatNamesNoImageGetsNoStandIn() {
        assertThatThrownBy(() -> adapted(
                        JobNeeds.NONE.withStandIns(), "'Tasks': [{'Driver': 'docker', 'Config': {'imagee': 'a'}}]"))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining("imagee");
    }

    @Test
    void whatWasMadeUpShowsNoValueThatWasGiven() {
        JobFile file = new JobFile("my.nomad", "")
                .withVariable("token", "s3cr3t-value")
                .withNeeds(JobNeeds.NONE.withStandIns());
        JobSpec spec = TestingJob.job("{'Tasks': [{'Artifacts': [{'GetterSource': 'https://a.test/s3cr3t-value'}]}]}");

        assertThat(JobAdapter.of(file, any -> spec).substitutes().madeUp())
                .singleElement()
                .asString()
                .doesNotContain("s3cr3t");
    }

    @Test
    void aPortOfASharedNetworkHasOneListener() {
        JsonNode tasks =
                adapted(JobNeeds.NONE.withStandIns(), """
                'Networks': [{'DynamicPorts': [{'Label': 'web-ui'}, {'Label': 'stats'}]}],
                'Tasks': [{'Name': 'init', 'Driver': 'raw_exec', 'Config': {'command': 'a'}, 'Lifecycle': {'Hook': 'prestart'}}, {'Name': 'app', 'Driver': 'raw_exec', 'Config': {'command': 'a'}},
                  {'Name': 'exporter', 'Driver': 'raw_exec', 'Config': {'command': 'a'}, 'Services': [{'PortLabel': 'stats', 'Checks': [{'Protocol': 'https'}]}]}]""").spec().json().at("/TaskGroups/0/Tasks");

        assertThat(tasks)
                .extracting(task -> Texts.in(task.at("/Config/args")).skip(1).toList())
                .containsExactly(List.of(), List.of("NOMAD_HOST_PORT_web_ui:"), List.of("NOMAD_HOST_PORT_stats:ssl"));
    }

    @Test
    void placeholdersFitTheirTemplatesAndReplaceNothingThatWasGiven() {
        JobSpec spec = TestingJob.job("{'Tasks': [{'Templates': [{'Envvars': true}]}]}")
                .with(job -> job.withObject("/TaskGroups/0/Tasks/0/Templates/0").put("EmbeddedTmpl", """
                {{ key "lines" }}
                A={{ key "number" | parseInt }} {{ key "given" }} {{ keyOrDefault "optional" "" }} {{/* key "comment" */}}
                {{ range safeLs "list/" }}{{ end }}{{ if keyExists "tested" }}B={{ key "tested" }}{{ end }}
                {{ with nomadVar "nomad/jobs/shop" }}C={{ .user }}{{ index . "pass-word" }}{{ end }}"""));
        JobFile file = new JobFile("shop.nomad", "").withNeeds(JobNeeds.NONE.withConsulKey("given", "mine"));

        JobNeeds needs = JobAdapter.of(file.withNeeds(file.needs().withStandIns()), any -> spec)
                .file()
                .needs();

        assertThat(JobAdapter.of(file, any -> spec).missingData()).hasSize(4);
        assertThat(needs.consulKeys())
                .isEqualTo(Map.of("lines", "PLACEHOLDER=1", "number", "1", "given", "mine", "list/placeholder", "{}"));
        assertThat(needs.nomadVariables().get("nomad/jobs/shop")).containsOnlyKeys("user", "pass-word");
    }

    @Test
    void thePlaceholderOfAVariableGetsANameInATemplateForTheEnvironment() {
        String hcl = "variable \"more\" {}\n${var.more}\nmy placeholder\n";
        JobSpec spec = TestingJob.job("{'Tasks': [{'Templates': [{'Envvars': true}]}]}")
                .with(job -> job.withObject("/TaskGroups/0/Tasks/0/Templates/0")
                        .put("EmbeddedTmpl", "placeholder\nA=placeholder\n 192.0.2.1_PORT=1\nmy placeholder\nwrong"));

        AdaptedJob job = JobAdapter.of(new JobFile("shop.nomad", hcl).withNeeds(JobNeeds.NONE.withStandIns()), file -> {
            if (!file.hcl().contains("default")) {
                throw new JobFileException("Unset variable \"more\"");
            }
            return spec;
        });

        assertThat(job.spec().json().findPath("EmbeddedTmpl").asText())
                .isEqualTo(
                        "PLACEHOLDER=placeholder\nA=placeholder\n PLACEHOLDER=192.0.2.1_PORT=1\nmy placeholder\nwrong");
    }

    private static AdaptedJob adapted(JobNeeds needs, String group) {
        return JobAdapter.of(
                new JobFile("my.nomad", "").withNeeds(needs), any -> TestingJob.job("{'Name': 'web', " + group + "}"));
    }
}
