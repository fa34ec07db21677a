package io.nonet.topology.settings.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReloadedKeysTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CONSUL | log_level = "debug"                                    | ''
            CONSUL | limits { rpc_rate = 5, txn_max_req_len = 9 }           | limits.txn_max_req_len
            CONSUL | {"services": [{"name": "a"}], "session_ttl_min": "1s"} | session_ttl_min
            CONSUL | check_update_interval = "1s"                           | check_update_interval
            NOMAD  | client { meta { a = "1", b = "2" } }                   | client.meta
            NOMAD  | server { num_schedulers = 1, heartbeat_grace = "1m" }  | server.heartbeat_grace
            NOMAD  | plugin "docker" { config { allow_privileged = true } } | plugin.docker
            """)
    void namesWhatNeedsARestart(Agent agent, String text, String keys) {
        assertThat(String.join(" ", ConfigurationFiles.keysThatNeedRestart(ConfigurationFile.of(agent, "a.hcl", text))))
                .isEqualTo(keys);
    }
}
