package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The vendor's ways to turn on ACLs, gossip encryption and TLS in a running cluster, and the same in one step. */
class RehearsedSecurityIT {
    private static final String TOKENS = "tokens { agent = 'secret-of-agent', default = 'secret-of-dns' }";
    private static final String OF_NOMAD = "consul { token = 'secret-of-nomad' }";
    private static final String ALLOW = "acl {\nenabled = true\ndefault_policy = 'allow'\n%s\n}";
    private static final String DENY = ALLOW.replace("allow", "deny");
    private static final List<Map<String, String>> ACLS = List.of(
            Map.of(),
            Map.of("consul", ALLOW.formatted("")),
            Map.of("consul", ALLOW.formatted(TOKENS), "nomad", OF_NOMAD),
            Map.of("consul", DENY.formatted(TOKENS), "nomad", OF_NOMAD));

    private static final String FILES =
            "ca_file = '/tls/ca.pem', cert_file = '/tls/own.pem', key_file = '/tls/key.pem'";
    private static final List<Map<String, String>> GOSSIP =
            stages("encrypt = 'MDEyMzQ1Njc4OWFiY2RlZg=='\nencrypt_verify_outgoing = %s\nencrypt_verify_incoming = %s");
    private static final List<Map<String, String>> TLS =
            stages("tls { defaults { " + FILES + ", verify_outgoing = %s, verify_incoming = %s } }");

    @TempDir
    private Path folder;

    /** Nothing; the keys alone; then what goes out is secured; and then what comes in must be. */
    private static List<Map<String, String>> stages(String consul) {
        return List.of(
                Map.of(),
                Map.of("consul", consul.formatted(false, false)),
                Map.of("consul", consul.formatted(true, false)),
                Map.of("consul", consul.formatted(true, true)));
    }

    private String rehearse(int exitCode, Map<String, String> today, Map<String, String> next) throws Exception {
        return new TestingChange(folder, 1).rehearse(exitCode, today, next);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void eachStageOfAclsIsSafe(int stage) throws Exception {
        assertThat(rehearse(ExitCode.OK, ACLS.get(stage - 1), ACLS.get(stage))).doesNotContain("secret-of");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void eachStageOfGossipEncryptionIsSafe(int stage) throws Exception {
        assertThat(rehearse(ExitCode.OK, GOSSIP.get(stage - 1), GOSSIP.get(stage)))
                .contains("encrypt");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void eachStageOfTlsIsSafe(int stage) throws Exception {
        assertThat(rehearse(ExitCode.OK, TLS.get(stage - 1), TLS.get(stage))).contains("tls.defaults");
    }

    @Test
    void denyingWithoutTokensIsToldWithTheAgentsOwnErrors() throws Exception {
        assertThat(rehearse(ExitCode.FAILED, ACLS.get(1), Map.of("consul", DENY.formatted(""))))
                .contains("NXDOMAIN", "acl.default_policy")
                // Consul words a denial in both ways. Nonet quotes the most frequent errors, and those vary.
                .containsPattern("Consul on \\S+ logs: agent((?! Consul on ).)*(blocked by ACLs|Permission denied)")
                .doesNotContain("nonet-");
    }

    @Test
    void theLastStageWithoutAGossipKeyNamesTheKeyringThatMustGo() throws Exception {
        assertThat(rehearse(ExitCode.OK, GOSSIP.get(1), GOSSIP.get(0)))
                .containsPattern("Rolling it out: it works if you also delete serf/\\*.keyring");
    }

    @Test
    void aLookupThatNoJobMakesMustStillWork() throws Exception {
        assertThat(new TestingChange(folder, 1)
                        .rehearseWithoutLookups(ExitCode.FAILED, Map.of(), Map.of("consul", "domain = 'lan'")))
                .contains("front.service.consul", "The change: domain", "it works");
    }

    @Test
    void aGossipKeyInOneStepSplitsThePool() throws Exception {
        assertThat(rehearse(ExitCode.FAILED, Map.of(), GOSSIP.get(3))).contains("memberlist", "it works");
    }

    @Test
    void nomadsClientsWithoutTlsLoseServersThatHaveIt() throws Exception {
        String tls = "tls { rpc = true, http = true, " + FILES + " }";

        assertThat(rehearse(ExitCode.FAILED, Map.of(), Map.of("nomad", tls))).contains("non-TLS", "it works");
    }
}
