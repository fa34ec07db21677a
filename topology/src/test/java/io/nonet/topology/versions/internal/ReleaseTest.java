package io.nonet.topology.versions.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.VersionFact.Standing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseTest {
    @Test
    void theDefaultVersionsAreTested() {
        assertThat(Release.of(Versions.DEFAULT)).extracting(Release::standing).containsOnly(Standing.TESTED);
        assertThat(Release.warnings(Topology.nineNodes())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1.4.3, TESTED",
        "1.5.6, TESTED",
        "1.5.5, UNTESTED",
        "1.6.1-own.0123456789ab, UNTESTED",
        "1.3.16, REFUSED",
        "1.7.0, DOUBTFUL",
        "1.11.2, DOUBTFUL",
        "1.11.3, UNTESTED",
        "1.9.2, REFUSED",
        "1.9.2-own.0123456789ab, REFUSED",
        "1.10.0+ent, REFUSED"
    })
    void classifiesVersionsOfNomad(String version, Standing standing) {
        assertThat(Release.of(Agent.NOMAD, version).standing()).isEqualTo(standing);
    }

    @Test
    void warningsAreSentences() {
        assertThat(Release.warnings(Topology.nineNodes().withVersions(new Versions("1.15.4", "1.9.2"))))
                .containsExactly(
                        "Consul 1.15.4 was never tested with Nonet; tested versions: 1.13.9, 1.14.3. nonet selftest shows what works on it.",
                        "Nomad 1.9.2 can lose all server state when it starts.");
        assertThat(Release.of(Agent.NOMAD, "2.1.1").warning().orElseThrow()).doesNotContain("knows nothing");
        assertThat(Release.of(Agent.NOMAD, "2.2.0").warning().orElseThrow()).contains("after 2.1.1");
        assertThat(Release.of(Agent.NOMAD, "1.11.0").remark()).contains("one group", "deployment");
    }

    @ParameterizedTest
    @CsvSource({
        "1.3.16, true",
        "1.4.10, true",
        "1.4.11, false",
        "1.5.6, true",
        "1.5.7-rc1, false",
        "1.6.0, false",
        "1.10.1, false",
        "2.0.0, false"
    })
    void knowsVersionsThatLoseDevicesOnCgroup2(String version, boolean loses) {
        assertThat(Release.of(Agent.NOMAD, version).losesDevicesOnCgroup2()).isEqualTo(loses);
        assertThat(Release.of(Agent.CONSUL, version).losesDevicesOnCgroup2()).isFalse();
    }
}
