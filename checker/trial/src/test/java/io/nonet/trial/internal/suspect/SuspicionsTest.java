package io.nonet.trial.internal.suspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.docker.internal.ImageConfig;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Finding;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuspicionsTest {
    private static final ImageConfig IMAGE = new ImageConfig(List.of(80), List.of("/var/db/"));
    private static final Suspicions OF_START = new Suspicions(Limits.DEFAULT, true, task -> Optional.of(IMAGE));
    private static final String SERVICE =
            "'Services': [{'Name': 'web', 'PortLabel': 'p', 'Checks': [{'Type': 'tcp'}]}]";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        host   | 'To': 0     | 'ports': ['p']                               | to = 80
        host   | 'To': 81    | 'ports': ['p'], 'args': ['8181']             | to = 80
        host   | 'Value': 81 | 'ports': ['p']                               | to = 80
        bridge | 'To': 0     | 'args': ['${NOMAD_PORT_peer}']               | to = 80
        host   | 'To': 80    | 'network_mode': 'host'                       | static = 80
        host   | 'To': 80    | 'image': 'a'                                 | ports = ["p"]
        host   | 'Value': 80 | 'network_mode': 'host'                       |
        host   | 'To': 80    | 'ports': ['p']                               |
        host   | 'Value': 80 | 'ports': ['p']                               |
        bridge | 'To': 80    | 'image': 'a'                                 |
        host   | 'To': 81    | 'ports': ['p'], 'args': ['--listen=:81']     |
        host   | 'To': 0     | 'ports': ['p'], 'args': ['${NOMAD_PORT_p}']  |""")
    void aPortMustLeadToWhereTheImageListens(String mode, String port, String config, String expected) {
        List<Finding> found = suspect(OF_START, withPort(mode, port, config));

        assertThat(found)
                .hasSize(expected == null ? 0 : 1)
                .allMatch(finding -> finding.text().contains(expected));
    }

    @Test
    void anUnknownImageMayListenAnywhere() {
        assertThat(suspect(
                        new Suspicions(Limits.DEFAULT, true, task -> Optional.empty()),
                        withPort("host", "'To': 0", "'ports': ['p']")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'Config': {}                                                     | /tmp    | 1
        'Config': {'volumes': ['/srv:/var']}                             | /tmp    | 1
        'Config': {'mount': [{'target': '/var/dbs'}]}                    | /tmp    | 1
        'Config': {}                                                     | /var/db | 0
        'Config': {'volumes': ['/srv:/var/db:rw']}                       | /tmp    | 0
        'Config': {'mount': [{'target': '/var/db/main'}]}                | /tmp    | 0
        'VolumeMounts': [{'Destination': '/var/db/'}]                    | /tmp    | 0
        'VolumeMounts': [{'Destination': '/kept'}], 'Env': {'D': '/kept'} | /tmp   | 0
        'Env': {'D': '/alloc/data'}                                      | /tmp    | 0""")
    void aVolumeOfTheImageNeedsAMount(String task, String cache, int expected) {
        Limits limits = new Limits(Duration.ZERO, Duration.ZERO, Optional.empty(), Set.of(cache), false, false);
        String group = "'Tasks': [{'Driver': 'docker', " + task + "}]";

        assertThat(suspect(new Suspicions(limits, false, any -> Optional.of(IMAGE)), group))
                .hasSize(expected);
        assertThat(suspect(OF_START, group)).isEmpty();
    }

    @Test
    void requestsAreAtRiskWithOneInstanceOrWithoutADelay() {
        Suspicions withRecovery = new Suspicions(Limits.DEFAULT.withRecovery(), false, task -> Optional.empty());

        assertThat(suspect(Suspicions.OF_FILE, SERVICE)).map(Finding::id).containsExactly("outage");
        assertThat(suspect(withRecovery, SERVICE)).isEmpty();
        assertThat(suspect(Suspicions.OF_FILE, "'Count': 2, " + SERVICE))
                .map(Finding::id)
                .containsExactly("failed-requests");
        assertThat(suspect(Suspicions.OF_FILE, "'Count': 2, 'ShutdownDelay': 5000000000, " + SERVICE))
                .isEmpty();
    }

    private static String withPort(String mode, String port, String config) {
        return """
        'Networks': [{'Mode': '%s', 'DynamicPorts': [{'Label': 'p', %s}]}], %s,
        'Tasks': [{'Driver': 'docker', 'Config': {%s}}]""".formatted(mode, port, SERVICE, config);
    }

    private static List<Finding> suspect(Suspicions suspicions, String group) {
        AdaptedJob job = new AdaptedJob(
                new JobFile("shop.nomad", ""),
                TestingJob.job("{'Name': 'g', " + group + "}"),
                Substitutes.NONE,
                List.of());
        return suspicions.of(job, Topology.nineNodes());
    }
}
