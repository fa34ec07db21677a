package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes whose harm shows only beside the same steps without them, or only with the site's own settings. */
class RehearsedSettingsIT {
    @TempDir
    private Path folder;

    private String rehearse(Map<String, String> next, String... more) throws Exception {
        return new TestingChange(folder, 1).rehearse(ExitCode.FAILED, Map.of(), next, more);
    }

    @Test
    void requestsThatFailOnlyWithTheChangeMakeItUnsafe() throws Exception {
        assertThat(rehearse(Map.of(
                        "consul-client", "limits { rpc_rate = 1, rpc_max_burst = 10 }\ndisable_coordinates = true")))
                .containsPattern("Requests to service front .* 429 .* The change: limits.rpc_rate")
                .doesNotContain("restart Nomad");
    }

    @Test
    void aStoredKeyMustBeWritableAtEachAgent() throws Exception {
        assertThat(rehearse(
                        Map.of("consul-client", "limits { kv_max_value_size = 100 }"),
                        "--key",
                        "front/menu=" + "x".repeat(101)))
                .contains("front/menu", "413", "consul-client.hcl", "it works");
    }

    @Test
    void aClientWithAnotherFolderIsANewOne() throws Exception {
        assertThat(rehearse(Map.of("nomad-client", "data_dir = '/srv/data'\nclient { gc_max_allocs = 70 }")))
                .contains("without its state", "The change: data_dir");
    }

    @Test
    void nomadLosesAConsulThatMovesItsPort() throws Exception {
        assertThat(rehearse(Map.of("consul-client", "ports { http = 8555 }")))
                .contains("connection refused", "ports.http");
    }
}
