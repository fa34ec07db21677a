package io.nonet.topology.versions.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeRulesTest {
    private static final Topology NINE = Topology.nineNodes();

    @Test
    void allowsTheSameVersionEverywhere() {
        assertThat(UpgradeRules.refusals(NINE, NINE)).isEmpty();
        assertThat(UpgradeRules.warnings(NINE, NINE)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CONSUL | 1.13.9 | 1.15.4  |
            CONSUL | 1.14.3 | 2.0.0   | Consul 2.0.0 and 1.14.3 in one cluster: HashiCorp supports upgrades over at most two minor versions.
            CONSUL | 1.21.0 | 2.1.0   | Consul 2.1.0 and 1.21.0 in one cluster: HashiCorp supports upgrades over at most two minor versions.
            CONSUL | 1.21.0 | 2.0.0   |
            CONSUL | 1.13.9 | 1.16.0  | Consul 1.16.0 and 1.13.9 in one cluster: HashiCorp supports upgrades over at most two minor versions.
            CONSUL | 1.14.3 | 1.14.2  | Cannot change Consul from 1.14.3 to 1.14.2: HashiCorp does not support downgrades.
            CONSUL | 1.14.3 | 1.14.3-own.0123456789ab |
            CONSUL | 1.22.0 | 2.0.0   |
            NOMAD  | 1.4.3  | 1.6.1   |
            NOMAD  | 1.5.6  | 1.8.4   |
            NOMAD  | 1.5.6  | 1.9.4   | Nomad 1.9.4 and 1.5.6 in one cluster: servers from 1.9 on refuse clients older than 1.6.
            NOMAD  | 1.6.1  | 1.10.0  |
            NOMAD  | 1.10.0 | 1.9.4   | Cannot change Nomad from 1.10.0 to 1.9.4: HashiCorp does not support downgrades.
            NOMAD  | 1.2.6  | 1.4.3   | Nomad 1.4.3 and 1.2.6 in one cluster: servers from 1.4 on do not speak the Raft protocol of servers older than 1.3.
            """)
    void refusesUnsupportedUpgrades(Agent agent, String from, String to, String refusal) {
        assertThat(UpgradeRules.refusals(NINE.withVersion(agent, from), NINE.withVersion(agent, to)))
                .isEqualTo(refusal == null ? List.of() : List.of(refusal));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NOMAD  | 1.5.6  | 1.6.1 |
            NOMAD  | 1.4.3  | 1.6.1 | Nomad 1.6.1 and 1.4.3 in one cluster: that skips a minor version, so read HashiCorp's upgrade guide for both steps.
            NOMAD  | 1.11.2 | 2.0.0 | Nomad 2.0.0 and 1.11.2 in one cluster: a new major version may need more steps; see HashiCorp's upgrade guide.
            CONSUL | 1.13.9 | 1.15.4 |
            CONSUL | 1.18.2 | 1.19.2 | Consul 1.19.2 and 1.18.2 in one cluster: the newer agents may list failing instances as passing when an older server answers.
            CONSUL | 1.19.2 | 1.20.1 |
            NOMAD  | 1.8.4  | 1.9.7 | Nomad 1.9.7 and 1.8.4 in one cluster: the older servers answer no pre-vote, so an election may fail while the newer ones have no majority of their own.
            NOMAD  | 1.9.7  | 1.10.5 |
            """)
    void warnsOfUntestedUpgrades(Agent agent, String from, String to, String warning) {
        assertThat(UpgradeRules.warnings(NINE.withVersion(agent, from), NINE.withVersion(agent, to)))
                .isEqualTo(warning == null ? List.of() : List.of(warning));
    }

    @Test
    void appliesToNewClustersWithSeveralVersions() {
        Topology mixed = NINE.withVersion(Agent.NOMAD, "1.9.4").withVersion(Agent.NOMAD, "nomad-client-1=1.5.6");
        Topology newerClients = NINE.withVersion(Agent.NOMAD, "1.5.6").withVersion(Agent.NOMAD, "nomad-client=1.9.4");

        assertThat(UpgradeRules.refusals(mixed, mixed))
                .hasSize(1)
                .first()
                .asString()
                .contains("refuse clients");
        assertThat(UpgradeRules.refusals(newerClients, newerClients)).isEmpty();
        assertThat(Release.warnings(newerClients))
                .anyMatch(warning -> warning.contains("1.9.4 and 1.5.6 in one cluster"));
    }
}
