package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.support.internal.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code images/supply} for a user who is not root, with a fake Go and a fake micromamba. */
class SupplyScriptTest {
    private static final String GO = """
            [ "$1" != version ] || { echo "mod module v$VERSION"; exit; }
            [ "$1" = build ] || exit 0
            echo "${PWD##*/} $GOARCH ${*: -1}" >>"$CALLS"
            echo compiled >"${*: -2:1}"
            """;

    @TempDir
    private Path folder;

    private ScriptFolder scripts;

    @BeforeEach
    void copyTheScripts() throws IOException {
        scripts = ScriptFolder.ofUser(folder);
        try (Stream<Path> files = Files.walk(Checkout.path("images"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                scripts.copy(Checkout.root().relativize(file).toString());
            }
        }
        scripts.real("shasum");
    }

    @ParameterizedTest
    @CsvSource({
        "consul, 1.13.9, consul-1.13 arm64 github.com/hashicorp/consul",
        "consul-template, 0.30.0, consul-template arm64 github.com/hashicorp/consul-template",
        "toxiproxy-cli, 2.12.0, toxiproxy arm64 github.com/Shopify/toxiproxy/v2/cmd/cli",
        "host-local, 1.6.2, cni arm64 github.com/containernetworking/plugins/plugins/ipam/host-local"
    })
    void compilesAProgramOnceInTheModuleOfItsVersion(String name, String version, String call) throws Exception {
        scripts.standIn("go", GO);

        assertThat(supply(name, version)).as(scripts.said()).isZero();
        assertThat(supply(name, version)).isZero();

        assertThat(scripts.calls()).containsExactly(call);
        assertThat(folder.resolve("cache/program")).isExecutable();
    }

    @Test
    void saysHowToGetGo() throws Exception {
        assertThat(supply("fabio", "1.6.3")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("install Go 1.23 or newer");
    }

    @Test
    void keepsNothingIfGoFails() throws Exception {
        scripts.standIn("go", "[ \"$1\" != build ] || { echo 'reading v2.12.0.zip: 403 Forbidden' >&2; exit 1; }\n");

        assertThat(supply("toxiproxy-server", "2.12.0")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("403 Forbidden", "GOPROXY");
        assertThat(folder.resolve("cache").toFile().list()).containsExactly("supply.lock");
    }

    @ParameterizedTest
    @CsvSource({"pinned, 0", "another, 3"})
    void takesOnlyThePinnedBuildFromCondaForge(String served, int exitCode) throws Exception {
        scripts.script("images/publishers/conda-forge.sha256", Sha256.of("pinned") + "  arm64/nomad=1.6.3=h0_0\n");
        scripts.standIn("micromamba", """
                echo "${@: -2}" >>"$CALLS"
                while [ "$1" != --prefix ]; do shift; done
                mkdir -p "$2/bin" && printf %s >"$2/bin/nomad"
                """.formatted(served));

        assertThat(supply("nomad", "1.6.3")).as(scripts.said()).isEqualTo(exitCode);
        assertThat(scripts.calls()).containsExactly("linux-aarch64 nomad=1.6.3=h0_0");
        assertThat(Files.exists(folder.resolve("cache/program"))).isEqualTo(exitCode == 0);
    }

    @Test
    void namesAnotherWayToDebianWithoutApt() throws Exception {
        assertThat(scripts.run(
                        Map.of(),
                        "images/supply",
                        "debian",
                        "trixie",
                        "arm64",
                        folder.resolve("debian.tar").toString()))
                .isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("docker load");
    }

    private int supply(String name, String version) throws IOException, InterruptedException {
        return scripts.run(
                Map.of("VERSION", version),
                "images/supply",
                "program",
                name,
                version,
                "arm64",
                folder.resolve("cache/program").toString());
    }
}
