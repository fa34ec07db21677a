package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.ExitCode;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code images/build} for a user without Go and without a C compiler. A fake Docker has an unusual architecture, and a local server
 * publishes fake programs.
 */
class ImageBuildScriptTest {
    private static final String DOCKER = """
            echo "docker $1 $2" >>"$CALLS"
            case "$1 $2" in
                "version --format") echo linux/riscv64 ;;
                "image inspect") exit 1 ;;
                "buildx version") exit 1 ;;
                "run --rm")
                    case "$*" in *sqv*) ;; *) exec bash ;; esac
                    while [ "$1" != -c ]; do shift; done
                    mkdir -p "$HOME/container"
                    exec bash -c "${2/\\/tmp/$HOME/container}" "${@:3}"
                    ;;
                "build --force-rm")
                    for folder in "$@"; do :; done
                    (cd "$folder" && find . -path './binaries/*' -type f -o -path './opt/*' -type f | sort >>"$CALLS")
                    ;;
            esac
            """;

    /** A fake Go compiler: the program that it builds contains only the version that its module requires. */
    private static final String GO = """
            case "$1 $2" in
                "env GOHOSTOS") echo linux ;;
                "env GOHOSTARCH") echo riscv64 ;;
                "version -m") echo "mod module $(cat "$3")" ;;
                build*)
                    while [ "$1" != -o ]; do shift; done
                    awk '$1 == "require" { print $3; exit }' go.mod >"$2"
                    ;;
            esac
            """;

    /** Takes every signature but "forged". {@code hosts/newcomer} runs the real program. */
    private static final String SQV = """
            grep -q 'BEGIN PGP PUBLIC KEY' "$2" && [ -s "$4" ] && [ -s "$5" ] || exit 2
            ! grep -q forged "$4" || { echo 'Message has been manipulated' >&2; exit 1; }
            """;

    private static final String SIGNATURE = "/nomad/1.98.7/nomad_1.98.7_SHA256SUMS.sig";
    private static final String ARCHIVE = "/nomad/1.98.7/nomad_1.98.7_linux_riscv64.zip";

    @TempDir
    private Path folder;

    private ScriptFolder scripts;
    private ReleaseSite site;

    @BeforeEach
    void publishPrograms() throws Exception {
        scripts = ScriptFolder.ofUser(folder);
        try (Stream<Path> files = Files.walk(Path.of("../images"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                scripts.copy(Path.of("..").relativize(file).toString());
            }
        }
        for (String program : List.of("curl", "unzip", "shasum", "tar", "gzip")) {
            scripts.real(program);
        }
        scripts.standIn("docker", DOCKER);
        scripts.standIn("sqv", SQV);
        site = new ReleaseSite();
        site.publishArchive("consul", "1.14.3", "linux_riscv64");
        site.publishArchive("nomad", "1.6.3", "linux_riscv64");
        site.publishArchive("consul-template", "0.30.0", "linux_riscv64");
        site.publishArchive("nomad", "1.98.7", "linux_riscv64");
        StringBuilder pinned = new StringBuilder();
        for (String file : List.of("v2.12.0/toxiproxy-server-linux-riscv64", "v2.12.0/toxiproxy-cli-linux-riscv64")) {
            site.replace("/" + file, file.getBytes(UTF_8));
            pinned.append(ReleaseSite.sha256(file.getBytes(UTF_8)) + "  " + file + "\n");
        }
        scripts.script("images/publishers/toxiproxy.sha256", pinned.toString());
        site.publish("/v1.6.3/", "fabio-1.6.3-linux_riscv64", "fabio-1.6.3.sha256", new byte[] {3});
        String pack =
                "cd \"$(mktemp -d)\" && echo x | tee bridge firewall host-local loopback >portmap && tar -czf - . && rm -r \"$PWD\"";
        byte[] plugins =
                new ProcessBuilder("sh", "-c", pack).start().getInputStream().readAllBytes();
        String archive = "v1.6.2/cni-plugins-linux-riscv64-v1.6.2.tgz";
        site.replace("/" + archive, plugins);
        scripts.script("images/publishers/cni.sha256", ReleaseSite.sha256(plugins) + "  " + archive + "\n");
    }

    @AfterEach
    void stopTheSite() {
        site.close();
    }

    @Test
    void downloadsReleasesForDockersArchitecture() throws Exception {
        assertThat(build()).as(scripts.said()).isZero();
        assertThat(scripts.calls())
                .contains(
                        "./binaries/opt/consul/1.14.3/consul",
                        "./binaries/opt/nomad/1.6.3/nomad",
                        "./binaries/usr/lib/cni/bridge",
                        "./binaries/usr/local/bin/consul-template",
                        "./binaries/usr/local/bin/fabio",
                        "./binaries/usr/local/bin/toxiproxy-cli",
                        "./binaries/usr/local/bin/toxiproxy-server");
        assertThat(scripts.said()).contains("program 6 of 11: fabio 1.6.3");
    }

    @Test
    void downloadsNothingTwice() throws Exception {
        build();
        site.requests().clear();
        assertThat(build()).isZero();
        assertThat(site.requests()).isEmpty();
    }

    @Test
    void refusesAProgramWithAWrongChecksum() throws Exception {
        site.replace("/v1.6.3/fabio-1.6.3-linux_riscv64", new byte[] {4});
        assertThat(build()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said())
                .contains("/v1.6.3/fabio-1.6.3-linux_riscv64 has the checksum ")
                .doesNotContain("SECRET");
        assertThat(scripts.calls()).noneMatch(call -> call.startsWith("./binaries/"));
    }

    @Test
    void trustsOnlyItsOwnChecksumsOfToxiproxy() throws Exception {
        site.publish("/v2.12.0/", "toxiproxy-cli-linux-riscv64", "checksums.txt", new byte[] {4});
        assertThat(build()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("toxiproxy-cli-linux-riscv64 has the checksum ", "toxiproxy.sha256 says");
    }

    @Test
    void hasTheChecksumsOfItsVersionOfToxiproxy() throws Exception {
        Properties versions = new Properties();
        versions.load(new StringReader(Files.readString(Path.of("../images/versions.env"))));
        String release = "  v" + versions.getProperty("TOXIPROXY_VERSION") + "/toxiproxy-";
        assertThat(Files.readString(Path.of("../images/publishers/toxiproxy.sha256")))
                .contains(
                        release + "server-linux-amd64",
                        release + "server-linux-arm64",
                        release + "cli-linux-amd64",
                        release + "cli-linux-arm64");
    }

    @Test
    void refusesAWrongSignature() throws Exception {
        site.replace(SIGNATURE, "forged".getBytes(UTF_8));
        assertThat(whyNomadIsMissing())
                .contains("nomad_1.98.7_SHA256SUMS is not signed with HashiCorp's key: Message has been manipulated")
                .doesNotContain("SECRET");
        assertThat(site.requests()).doesNotContain(ARCHIVE);
    }

    @Test
    void doesNotBuildFromSourceIfASignatureIsMissing() throws Exception {
        site.remove("/nomad/1.6.3/nomad_1.6.3_SHA256SUMS.sig");
        scripts.standIn("go", GO);
        scripts.standIn("gcc", "");
        assertThat(build()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said())
                .contains("nomad_1.6.3_SHA256SUMS has no signature", "a mirror must have")
                .doesNotContain("SECRET");
    }

    @Test
    void refusesASignatureThatCannotBeChecked() throws Exception {
        scripts.standIn("sqv", "exit 127\n");
        assertThat(build()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("consul_1.14.3_SHA256SUMS cannot be checked in a container");
    }

    @Test
    void needsGoOnlyIfAProgramCannotBeDownloaded() throws Exception {
        site.remove("/nomad/1.6.3/nomad_1.6.3_SHA256SUMS");
        assertThat(build()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said())
                .contains(
                        "Go is not installed. nomad 1.6.3 has to be built from source, since http",
                        "nomad_1.6.3_SHA256SUMS cannot be downloaded",
                        "install Go 1.23 or newer");
    }

    @Test
    void namesTheMirrorsIfNeitherAReleaseNorItsSourceCanBeDownloaded() throws Exception {
        site.remove("/v2.12.0/toxiproxy-server-linux-riscv64");
        scripts.standIn("go", "[ \"$1\" != build ] || { echo 'reading v2.12.0.zip: 403 Forbidden' >&2; exit 1; }\n");
        assertThat(build()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said())
                .contains("403 Forbidden", "toxiproxy-server 2.12.0 cannot be built", "GOPROXY", "NONET_TOXIPROXY_URL");
    }

    @ParameterizedTest
    @CsvSource({"pinned, 0", "another, 3"})
    void takesOnlyThePinnedBuildFromCondaForge(String served, int exitCode) throws Exception {
        site.remove("/nomad/1.6.3/nomad_1.6.3_SHA256SUMS");
        scripts.script(
                "images/publishers/conda-forge.sha256",
                ReleaseSite.sha256("pinned".getBytes(UTF_8)) + "  riscv64/nomad=1.6.3=h0_0\n");
        scripts.standIn("micromamba", """
                echo "${@: -2}" >>"$CALLS"
                while [ "$1" != --prefix ]; do shift; done
                mkdir -p "$2/bin" && printf %s >"$2/bin/nomad"
                """.formatted(served));
        assertThat(build()).as(scripts.said()).isEqualTo(exitCode);
        assertThat(scripts.calls()).contains("linux-riscv64 nomad=1.6.3=h0_0");
        assertThat(scripts.calls().contains("./binaries/opt/nomad/1.6.3/nomad")).isEqualTo(exitCode == 0);
    }

    @Test
    void endsWithTheReasonWhyThereIsNoDebian() throws Exception {
        scripts.standIn("docker", "[ $1 != pull ] || exit 1\n" + DOCKER);
        assertThat(build()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said().lines()).last().asString().contains("docker load");
    }

    @Test
    void asksAnUnreachableSiteOnlyOnce() throws Exception {
        site.close();
        scripts.standIn("curl", "echo curl >>\"$CALLS\"\necho 'curl: (7) Connection refused' >&2\nexit 7\n");
        scripts.standIn("go", GO);
        scripts.standIn("gcc", "");
        assertThat(build()).as(scripts.said()).isZero();
        assertThat(scripts.calls()).containsOnlyOnce("curl");
    }

    @Test
    void addsChosenVersionsAsALayer() throws Exception {
        site.publishArchive("consul", "1.99.0", "linux_riscv64");
        assertThat(build("--consul", "1.99.0", "--nomad=1.98.7"))
                .as(scripts.said())
                .isZero();
        assertThat(scripts.calls()).contains("./opt/consul/1.99.0/consul", "./opt/nomad/1.98.7/nomad");
        assertThat(scripts.said()).contains("nonet/machine:consul-1.99.0-nomad-1.98.7 is ready");
    }

    @Test
    void suggestsSimilarVersionsForAMissingOne() throws Exception {
        site.publishIndex("consul", "1.9.0", "1.14.3", "1.14.10", "1.15.0-rc1", "1.15.0", "1.15.1", "1.15.1+ent");
        assertThat(build("--consul", "1.14.99")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said())
                .contains("there is no release consul 1.14.99", "such as 1.14.10, 1.14.3, 1.15.0\n")
                .doesNotContain("Go is not installed");
    }

    @Test
    void keepsNothingAfterAServerError() throws Exception {
        site.publishIndex("nomad", "1.98.7");
        site.refuse(ARCHIVE, 503);
        assertThat(whyNomadIsMissing()).contains("error: 503", "What to do: try again", "--binaries DIR");
    }

    @Test
    void keepsNothingOfAPartialDownload() throws Exception {
        site.cutOff(ARCHIVE);
        assertThat(whyNomadIsMissing()).contains("nomad_1.98.7_linux_riscv64.zip cannot be downloaded: (18)");
    }

    /** The script gives up a download after 30 s without data. The fake curl changes that to 1 s. */
    @Test
    @Timeout(60)
    void givesUpAStalledDownload() throws Exception {
        site.standStill(ARCHIVE);
        scripts.standIn("curl", "exec /usr/bin/curl \"${@/#30/1}\"\n");
        assertThat(whyNomadIsMissing())
                .contains("nomad_1.98.7_linux_riscv64.zip cannot be downloaded: (28) Operation too slow.", "try again");
    }

    @Test
    void keepsNothingOfAnInterruptedDownload() throws Exception {
        scripts.standIn("curl", """
                case "$*" in *nomad_1.98.7*.zip*) ;; *) exec /usr/bin/curl "$@" ;; esac
                while [ "$1" != -o ]; do shift; done
                echo half >"$2"
                echo interrupted >>"$CALLS"
                kill -INT 0
                """);
        assertThat(build("--nomad", "1.98.7")).isEqualTo(130);
        assertThat(scripts.calls()).endsWith("interrupted");
        requireNothingOfNomad();
    }

    @Test
    void keepsNothingWithAWrongChecksum() throws Exception {
        site.replace(ARCHIVE, new byte[] {1});
        assertThat(whyNomadIsMissing()).contains("nomad_1.98.7_linux_riscv64.zip has the checksum ");
    }

    @Test
    void buildsAnotherImageWhenTheUsersProgramChanges() throws Exception {
        String mine = own("consul", "Consul v1.99.0-dev");
        assertThat(build("--binaries", mine)).as(scripts.said()).isZero();
        own("consul", "Consul v1.99.0-dev\n# changed");
        assertThat(build("--binaries", mine, "--consul", "1.99.0-dev"))
                .as(scripts.said())
                .isZero();
        assertThat(scripts.calls())
                .filteredOn(call -> call.matches("./opt/consul/1.99.0-dev.own.[0-9a-f]{12}/consul"))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void refusesAWrongProgramOfTheUser() throws Exception {
        String mine = own("nomad", "Nomad v1.99.0");
        assertThat(build("--binaries", mine, "--nomad", "1.98.7")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("--nomad says 1.98.7, but ", "/mine/nomad says that it is 1.99.0");
        own("nomad", "Vault v1.99.0");
        assertThat(build("--binaries", mine)).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("/mine/nomad does not say that it is nomad: Vault v1.99.0");
        assertThat(build("--binaries", "yours")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(scripts.said()).contains("there is no folder yours");
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1.14.3", "1.14", "latest", "", "1.14.3;id"})
    void refusesInvalidVersions(String version) throws Exception {
        assertThat(build("--consul=" + version)).isEqualTo(ExitCode.USAGE);
        assertThat(scripts.said()).contains("--consul: expected a v");
        assertThat(scripts.calls()).isEmpty();
    }

    /** The output of the script if Nomad 1.98.7 cannot be downloaded. Checks that nothing of it is kept. */
    private String whyNomadIsMissing() throws Exception {
        assertThat(build("--nomad", "1.98.7")).isEqualTo(ExitCode.UNUSABLE);
        requireNothingOfNomad();
        return scripts.said();
    }

    private void requireNothingOfNomad() throws IOException {
        try (Stream<Path> kept = Files.walk(folder.resolve("cache"))) {
            assertThat(kept).noneMatch(file -> file.toString().matches(".*(1\\.98\\.7|work\\.).*"));
        }
        assertThat(scripts.calls()).noneMatch(call -> call.contains("1.98.7"));
    }

    /** Creates a program that prints a version; returns its folder. */
    private String own(String name, String words) throws IOException {
        scripts.script("mine/" + name, "#!/bin/bash\necho '" + words + "'\n");
        return folder.resolve("mine").toString();
    }

    private int build(String... options) throws IOException, InterruptedException {
        String address = site.address().toString().replace("//", "//me:SECRET@");
        return scripts.run(
                Map.of(
                        "NONET_CACHE",
                        folder.resolve("cache").toString(),
                        "NONET_HASHICORP_URL",
                        address,
                        "NONET_TOXIPROXY_URL",
                        address,
                        "NONET_FABIO_URL",
                        address,
                        "NONET_CNI_URL",
                        address,
                        "no_proxy",
                        "127.0.0.1"),
                "images/build",
                options);
    }

    @Test
    void withoutGoAndAMirrorItWarnsOfDebiansPlugins() throws Exception {
        site.remove("/v1.6.2/cni-plugins-linux-riscv64-v1.6.2.tgz");

        assertThat(build()).as(scripts.said()).isZero();
        assertThat(scripts.said()).contains("warning", "NONET_CNI_URL");
    }

    @Test
    void oneTimeOutDoesNotDropASite() throws Exception {
        scripts.standIn(
                "curl", "[ -e ~/was-slow ] || { touch ~/was-slow; exit 28; }\nPATH=/usr/bin:/bin exec curl \"$@\"\n");

        assertThat(build()).as(scripts.said()).isZero();
    }
}
