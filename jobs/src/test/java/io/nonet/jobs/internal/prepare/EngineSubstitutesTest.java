package io.nonet.jobs.internal.prepare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineSubstitutesTest {
    private static final String SHARE = """
            'mount': [{'type': 'volume', 'source': 'media', 'target': '/media', 'volume_options': [{'driver_config': [%s]}]}]""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            syslog    | syslog-address  | tcp+tls://logs.example.com:6514             |               | replaced
            splunk    | splunk-url      | https://192.0.2.7:8088                      | 192.0.3.0/24  | replaced
            gelf      | gelf-address    | udp://notexample.com:12201                  | example.com   | replaced
            loki      | loki-url        | https://me:hunter22@logs.example.com/push   | example.com   | replaced
            awslogs   | awslogs-group   | shop                                        |               | replaced
            journald  | tag             | shop                                        |               | replaced
            syslog    | syslog-address  | udp://logs.service.consul:514               |               | in doubt
            syslog    | syslog-address  | udp://${meta.logs}:514                      |               | in doubt
            fluentd   | fluentd-address | logs.example.com:24224                      | 192.0.2.7     | in doubt
            syslog    | syslog-address  | tcp+tls://logs.example.com:6514             | example.com   | kept
            splunk    | splunk-url      | https://192.0.2.7:8088                      | 192.0.2.0/24  | kept
            gelf      | gelf-address    | udp://${attr.unique.network.ip-address}:999 |               | kept
            fluentd   | tag             | shop                                        |               | kept
            json-file | max-size        | 1m                                          |               | kept
            awslogs   | awslogs-group   | shop                                        | all           | kept""")
    void tellsWhichLogDriversTheClientsReplace(
            String driver, String key, String value, @Nullable String allowed, String fate) {
        List<String> madeUp = adapted(
                        "'logging': [{'type': '%s', 'config': [{'%s': '%s'}]}]".formatted(driver, key, value), allowed)
                .substitutes()
                .madeUp();

        assertThat(madeUp).hasSize(fate.equals("kept") ? 0 : 1).allSatisfy(text -> {
            assertThat(text).contains(driver, "main").doesNotContain("hunter22");
            assertThat(text.contains("unless")).isEqualTo(fate.equals("in doubt"));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'name': 'local', 'options': [{'type': 'nfs', 'o': 'rw,addr=192.0.2.7,nolock', 'device': ':/media'}]}
            {'options': {'type': 'cifs', 'o': 'password=hunter22', 'device': '//files.example.com/media'}}
            {'name': 'rexray'}""")
    void storageOutsideBecomesAFolderThatTheClientsShare(String driver) {
        AdaptedJob job = adapted(SHARE.formatted(driver), null);
        JsonNode mount = config(job).at("/mount/0");

        assertThat(mount.path("type").asText()).isEqualTo("bind");
        assertThat(mount.has("volume_options")).isFalse();
        assertThat(job.file().needs().sharing())
                .isEqualTo(Map.of(mount.path("source").asText(), JobNeeds.Sharing.SHARED));
        assertThat(job.substitutes().madeUp()).singleElement().asString().contains("media");
        assertThat(job.substitutes().notChecked()).hasSize(1);
    }

    @Test
    void aSidecarWithALogServerGetsBackNomadsLogs() {
        JobSpec spec = TestingJob.job("""
                {'Name': 'web', 'Services': [{'Name': 'www', 'Connect': {'SidecarService': {}, 'SidecarTask': {'LogConfig': {'Disabled': true},
                  'Config': {'logging': [{'type': 'gelf', 'config': [{'gelf-address': 'udp://192.0.2.7:12201'}]}]}}}}]}""");

        AdaptedJob job = JobAdapter.of(new JobFile("my.nomad", ""), Topology.nineNodes(), _ -> spec);

        assertThat(job.spec().json().findPath("Disabled").asText()).isEqualTo("false");
        assertThat(job.substitutes().madeUp()).hasSize(2).allMatch(text -> text.contains("connect-proxy-www"));
    }

    @Test
    void anAllowedShareStays() {
        AdaptedJob job = adapted(
                SHARE.formatted("{'options': [{'type': 'nfs', 'o': 'addr=192.0.2.7', 'device': ':/media'}]}"),
                "192.0.2.7");

        assertThat(job.spec()).isEqualTo(job.written());
        assertThat(job.substitutes().madeUp()).isEmpty();
    }

    @Test
    void onlyTheNamedVolumesOfAVolumeDriverAreShared() {
        AdaptedJob job =
                adapted("'volume_driver': 'pxd', 'volumes': ['name=db,size=10:/db:ro', '/etc/ssl:/ssl']", null);

        assertThat(job.file().needs().sharing().keySet())
                .singleElement()
                .satisfies(folder -> assertThat(config(job).path("volumes"))
                        .map(JsonNode::asText)
                        .containsExactly(folder + ":/db:ro", "/etc/ssl:/ssl"));
    }

    @ParameterizedTest
    @CsvSource({"1.4.3, 192.0.2.7, false", "1.4.3, '', true", "1.6.3, 192.0.2.7, true"})
    void aClientThatTheFilterLetsOutChecksNoAddressOutside(String version, String address, boolean hasCheck) {
        JobSpec job = TestingJob.job("""
                {'Name': 'web', 'Services': [{'Name': 'db', 'Provider': 'nomad', 'Address': '%s', 'Checks': [{'Type': 'http'}]}]}""".formatted(address));

        IgnoredSettings ignored = new IgnoredSettings(job, Topology.nineNodes().withVersion(Agent.NOMAD, version));

        assertThat(ignored.spec.json().at("/TaskGroups/0/Services/0").has("Checks"))
                .isEqualTo(hasCheck);
        assertThat(ignored.warnings).hasSize(hasCheck ? 0 : 1);
    }

    private static JsonNode config(AdaptedJob job) {
        return job.spec().json().at("/TaskGroups/0/Tasks/0/Config");
    }

    private static AdaptedJob adapted(String config, @Nullable String allowed) {
        JobSpec spec = TestingJob.job(
                "{'Name': 'web', 'Tasks': [{'Name': 'main', 'Driver': 'docker', 'Config': {'image': 'a', %s}}]}"
                        .formatted(config));
        Topology topology = Topology.builder()
                .allow(Stream.ofNullable(allowed).toArray(String[]::new))
                .build();
        return JobAdapter.of(new JobFile("my.nomad", ""), topology, _ -> spec);
    }
}
