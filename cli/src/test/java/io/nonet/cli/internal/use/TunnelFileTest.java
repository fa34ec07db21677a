package io.nonet.cli.internal.use;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.use.HoldTunnelsCommand.TunnelFile;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TunnelFileTest {
    private static final Optional<URI> CONSUL = Optional.of(URI.create("https://127.0.0.1:1000"));
    private static final URI NOMAD = URI.create("https://127.0.0.1:1001");

    @TempDir
    private Path folder;

    @Test
    void describesTheTunnelsOfARunningProcess() throws Exception {
        TunnelFile file = new TunnelFile(folder.resolve("consul-0.json"));

        file.write(CONSUL, Optional.of(NOMAD), Optional.empty());

        assertThat(file.read()).hasValueSatisfying(tunnels -> {
            assertThat(tunnels.consul()).isEqualTo(CONSUL);
            assertThat(tunnels.nomad()).contains(NOMAD);
            assertThat(tunnels.areOpen()).isTrue();
        });
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())))
                .isEqualTo("rw-------");
        assertThat(folder).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void ignoresAnotherProcessWithTheSameId() {
        TunnelFile file = new TunnelFile(folder.resolve("consul-0.json"));
        file.write(CONSUL, Optional.empty(), Optional.empty());
        TunnelFile.Tunnels told = file.read().orElseThrow();

        TunnelFile.Tunnels earlier = new TunnelFile.Tunnels(
                told.process(), told.started().minusMillis(60_010), CONSUL, Optional.empty(), Optional.empty());

        assertThat(told.nomad()).isEmpty();
        assertThat(earlier.areOpen()).isFalse();
    }

    @Test
    void tunnelsOfAnEndedProcessAreClosed() throws Exception {
        Process ended = new ProcessBuilder("true").start();
        ended.waitFor();

        Instant started = ended.toHandle().info().startInstant().orElse(Instant.EPOCH);
        assertThat(new TunnelFile.Tunnels(ended.pid(), started, CONSUL, Optional.empty(), Optional.empty()).areOpen())
                .isFalse();
    }

    @Test
    void ignoresInvalidFiles() throws Exception {
        TunnelFile file = new TunnelFile(folder.resolve("consul-0.json"));
        assertThat(file.read()).isEmpty();
        for (String text :
                new String[] {"", "{", "[]", "{\"process\":1}", "{\"process\":1,\"started\":\"x\",\"consul\":\"\"}"}) {
            Files.writeString(file.path(), text);
            assertThat(file.read()).as(text).isEmpty();
        }
    }

    @Test
    void readsAFileOfAnEarlierRelease() {
        Path released = Path.of("src/test/resources/released/cluster/ways/consul-0+nomad-server-0.json");

        assertThat(new TunnelFile(released).read())
                .contains(new TunnelFile.Tunnels(
                        29655,
                        Instant.parse("2026-12-18T03:34:47.480Z"),
                        Optional.of(URI.create("https://127.0.0.1:40001")),
                        Optional.of(URI.create("https://127.0.0.1:40002")),
                        Optional.empty()));
    }
}
