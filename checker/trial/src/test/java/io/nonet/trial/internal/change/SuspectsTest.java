package io.nonet.trial.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Agent;
import io.nonet.trial.internal.rollout.AgentDifference;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuspectsTest {
    private static final List<AgentDifference> MANY = changes(
            "telemetry.disable_hostname",
            "limits.rpc_rate",
            "limits.kv_max_value_size",
            "acl.default_policy",
            "encrypt",
            "data_dir",
            "client.meta.tier");

    private static List<AgentDifference> changes(String... keys) {
        return Stream.of(keys)
                .map(key -> new AgentDifference(Agent.CONSUL, key, "", key, true))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "a look-up of stock with 429 (RPC rate limit exceeded), limits.rpc_rate",
        "is refused with 413 (Request body(900 bytes) too large), limits.kv_max_value_size",
        "Service registration blocked by ACLs, acl.default_policy",
        "No installed keys could decrypt the message, encrypt",
        "Nomad's servers start without their state, data_dir",
        "filtered by constraint ${meta.tier} = front, client.meta.tier"
    })
    void anErrorNamesItsSettingAlone(String error, String key) {
        String words = Suspects.of(error, MANY);

        assertThat(MANY.stream().map(AgentDifference::key).filter(words::contains))
                .containsExactly(key);
    }

    @Test
    void aSettingInSeveralFilesIsToldWithEachPlace() {
        List<AgentDifference> made = Stream.of("= 9 (server.hcl:3)", "= 9 (client.hcl:5)", "= 7 (edge.hcl:2)")
                .map(how -> new AgentDifference(Agent.CONSUL, "limits.kv_max_value_size", "", "size " + how, true))
                .toList();

        assertThat(Suspects.of("is refused with 413", made))
                .contains("size = 9 (server.hcl:3, client.hcl:5)", "size = 7 (edge.hcl:2)");
    }

    @Test
    void withoutAnErrorWhatOnlyReportsIsNoSuspect() {
        assertThat(Suspects.of("Requests fail", changes("telemetry.disable_hostname", "client.template.wait.min")))
                .contains("client.template.wait.min")
                .doesNotContain("telemetry");
    }

    @Test
    void onlyAnErrorOfAChangedSettingIsMoreThanABusyHost() {
        assertThat(Suspects.isEvident("answers a look-up with 429 (RPC rate limit exceeded)", MANY))
                .isTrue();
        assertThat(Suspects.isEvident("In Consul's gossip, consul-0 cannot see consul-1", MANY))
                .isFalse();
        assertThat(Suspects.isEvident("Permission denied", changes("data_dir"))).isFalse();
    }

    @Test
    void lostMembersAreNotBlamedOnAChangeThatHasNothingToDoWithGossip() {
        String problem = "In Consul's gossip, consul-0 cannot see nomad-client-1";

        assertThat(Suspects.isUnrelated(problem, changes("telemetry.disable_hostname")))
                .isTrue();
        assertThat(Suspects.isUnrelated(problem, changes("encrypt"))).isFalse();
        assertThat(Suspects.isUnrelated(problem, changes(""))).as("an upgrade").isFalse();
        assertThat(Suspects.isUnrelated("Consul does not come back", changes("telemetry.disable_hostname")))
                .isFalse();
    }
}
