package io.nonet.topology.config.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.Agent;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.file.TopologyFileException;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.internal.TokenNames;
import io.nonet.topology.pki.internal.ClusterSecrets;
import io.nonet.topology.pki.internal.SecretsIssuer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VaultAndConnectTest {
    private static final Topology BOTH =
            TopologyFile.parse("a.yaml", "vault: true\nconnect: true\nversions: {vault: 1.12.0}\n");

    @Test
    void aFileKeepsThem() {
        assertThat(BOTH.vaultVersion()).isEqualTo("1.12.0");
        assertThat(TopologyFile.parse("b.yaml", TopologyFile.write(BOTH))).isEqualTo(BOTH);
    }

    @Test
    void aVersionAloneAddsNothing() {
        assertThat(files(BOTH.toBuilder().vault(false).connect(false).build(), "nomad-server-0")
                        .keySet())
                .noneMatch(path -> path.contains("vault"));
    }

    @Test
    void connectNeedsConsul() {
        assertThatThrownBy(() -> TopologyFile.parse("a.yaml", "consul: false\nconnect: true\n"))
                .isInstanceOf(TopologyFileException.class)
                .hasMessageContaining("a.yaml:2");
    }

    @Test
    void onlyServersOfANomadWithoutIdentitiesGetAToken() {
        assertThat(files(BOTH, "nomad-server-1").get(NodeFiles.NOMAD))
                .contains("\"token\"", "create_from_role")
                .doesNotContain("default_identity");
        assertThat(files(BOTH, "nomad-client-1").get(NodeFiles.NOMAD))
                .contains(":8200")
                .doesNotContain("\"token\"");
        assertThat(files(BOTH.withVersion(Agent.NOMAD, "1.10.5"), "nomad-server-1")
                        .get(NodeFiles.NOMAD))
                .contains("default_identity")
                .doesNotContain("\"token\"", "create_from_role");
    }

    @Test
    void anUpgradeOfConsulOpensThePortThatNomadAsksFor() {
        Map<String, String> old = files(BOTH.withVersion(Agent.CONSUL, "1.13.9"), "nomad-client-0");

        assertThat(old.get(NodeFiles.CONSUL)).doesNotContain("8503");
        assertThat(MachineFiles.upgrade(Agent.CONSUL, "1.14.3", old::get).get(1).content())
                .contains("8503");
    }

    @ParameterizedTest
    @CsvSource({"1.9.7, false", "1.10.0, true", "2.0.3, true", "2.0.4, false"})
    void sidecarsWithoutATokenGetTheirRightsFromTheAnonymousOne(String nomad, boolean hasNone) {
        Topology topology = BOTH.toBuilder().acl(true).build().withVersion(Agent.NOMAD, nomad);

        assertThat(Components.consulTokens(topology).containsKey(TokenNames.ANONYMOUS))
                .isEqualTo(hasNone);
        assertThat(Components.consulTokens(topology.toBuilder().connect(false).build()))
                .doesNotContainKey(TokenNames.ANONYMOUS);
        assertThat(Components.tokenNames(topology))
                .as("those with a stored secret")
                .doesNotContain(TokenNames.ANONYMOUS);
    }

    private static Map<String, String> files(Topology topology, String node) {
        Addresses addresses = Addresses.assign(topology, Subnet.parse("10.1.2.0/24"));
        ClusterSecrets secrets = new SecretsIssuer(
                        topology, Duration.ofHours(1), Clock.fixed(Instant.EPOCH, ZoneOffset.UTC))
                .issue(addresses);
        return MachineFiles.render(topology, topology.node(node), addresses, secrets).stream()
                .collect(Collectors.toMap(MachineFile::path, MachineFile::content));
    }
}
