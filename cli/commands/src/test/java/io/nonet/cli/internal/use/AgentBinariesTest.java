package io.nonet.cli.internal.use;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.testing.ReleaseSite;
import io.nonet.image.internal.HashicorpReleases;
import io.nonet.topology.Agent;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentBinariesTest {
    private final TestingImage image = new TestingImage(new ArrayList<>());

    @TempDir
    private Path cache;

    private ReleaseSite site;

    @BeforeEach
    void publish() throws IOException {
        site = new ReleaseSite();
        site.publishArchive("consul", "1.14.3", "darwin_arm64");
        site.publishArchive("nomad", "1.6.3", "darwin_arm64");
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void copiesProgramsFromTheImageOnce() {
        AgentBinaries binaries = binaries("Linux", "aarch64");

        Path folder = binaries.folder(Versions.DEFAULT);
        assertThat(binaries.folder(Versions.DEFAULT)).isEqualTo(folder);

        assertThat(folder).isEqualTo(cache.resolve("consul-1.14.3-nomad-1.6.3-linux_arm64"));
        assertThat(folder.resolve("consul")).isExecutable();
        assertThat(folder.resolve("nomad")).isExecutable();
        assertThat(image.copied()).containsExactly("/opt/consul/1.14.3/consul", "/opt/nomad/1.6.3/nomad");
        assertThat(site.requests()).isEmpty();
    }

    @Test
    void downloadsReleasesForMacos() {
        AgentBinaries binaries = binaries("Mac OS X", "aarch64");

        Path folder = binaries.folder(Versions.DEFAULT);
        assertThat(binaries.folder(Versions.DEFAULT)).isEqualTo(folder);

        assertThat(folder.resolve("consul")).isExecutable().hasContent("consul");
        assertThat(folder.resolve("nomad")).isExecutable().hasContent("nomad");
        assertThat(folder).isDirectoryNotContaining("glob:**/.part-*");
        assertThat(image.copied()).isEmpty();
        assertThat(site.requests()).hasSize(6);
    }

    @Test
    void downloadsReleasesForAnotherArchitectureThanDockers() {
        assertThatThrownBy(() -> binaries("Linux", "amd64").folder(Versions.DEFAULT))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContainingAll(
                        "consul 1.14.3 for linux_amd64", site.address().toString())
                .hasMessageContaining("./nonet exec consul-0 -- consul members");
    }

    @Test
    void refusesAReleaseWithAWrongChecksum() {
        site.replace("/consul/1.14.3/consul_1.14.3_darwin_arm64.zip", new byte[] {1});
        assertThatThrownBy(() -> binaries("Mac OS X", "aarch64").folder(Versions.DEFAULT))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("consul_1.14.3_darwin_arm64.zip has the checksum 4bf5122f");
        assertThat(cache).isDirectoryNotContaining("glob:**/consul");
    }

    @Test
    void refusesAChangedListOfChecksums() {
        site.replace("/consul/1.14.3/consul_1.14.3_SHA256SUMS", new byte[] {1});
        assertThatThrownBy(() -> binaries("Mac OS X", "aarch64").folder(Versions.DEFAULT))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("/consul/1.14.3/consul_1.14.3_SHA256SUMS is not signed with HashiCorp's key");
        assertThat(site.requests()).noneMatch(path -> path.endsWith(".zip"));
    }

    @Test
    void refusesAListWithoutASignature() {
        site.remove("/consul/1.14.3/consul_1.14.3_SHA256SUMS.sig");
        assertThatThrownBy(() -> binaries("Mac OS X", "aarch64").folder(Versions.DEFAULT))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("consul_1.14.3_SHA256SUMS.sig answered 404");
    }

    @Test
    void triesEachProgramOnlyOnce() throws IOException {
        Path calls = cache.resolve("calls");
        AgentBinaries binaries = withPrograms("echo consul $1 >>" + calls, "echo nomad $1 >>" + calls);
        List<String> warnings = new ArrayList<>();

        assertThat(binaries.working(Versions.DEFAULT, true, warnings::add))
                .isEqualTo(binaries.working(Versions.DEFAULT, true, warnings::add))
                .isEqualTo(binaries.folder(Versions.DEFAULT));

        assertThat(calls).hasContent("consul version\nnomad version");
        assertThat(warnings).isEmpty();
    }

    @Test
    void runsTheNodesProgramInsteadOfOneThatCrashes() throws Exception {
        AgentBinaries binaries = withPrograms("echo own consul $*", "kill -SEGV $$");
        List<String> warnings = new ArrayList<>();

        Path folder = binaries.working(Versions.DEFAULT, true, warnings::add);

        assertThat(warnings).singleElement().asString().contains("nomad 1.6.3", "139");
        script(
                folder.resolve("docker"),
                "case $* in ps*publish=32801) echo node7 ;; run*) echo $NOMAD_ADDR $* ;; esac");
        assertThat(output(folder, "consul members")).isEqualTo("own consul members");
        assertThat(output(folder, "NOMAD_ADDR=https://127.0.0.1:32801 NOMAD_TOKEN=SECRET nomad job run shop.nomad"))
                .startsWith("https://127.0.0.1:4646 run ")
                .contains("--entrypoint /opt/nomad/1.6.3/nomad", "--network container:node7", "--env NOMAD_TOKEN")
                .endsWith(" sha256:1 job run shop.nomad")
                .doesNotContain("SECRET");
    }

    @Test
    void offersOnlyTheProgramThatStartsForDroplets() throws IOException {
        List<String> warnings = new ArrayList<>();

        Path folder = withPrograms("", "exit 2").working(Versions.DEFAULT, false, warnings::add);

        assertThat(folder.resolve("consul")).isExecutable();
        assertThat(folder.resolve("nomad")).doesNotExist();
        assertThat(warnings).singleElement().asString().contains("nomad 1.6.3");
    }

    /** The programs for a Mac, which are these shell commands. */
    private AgentBinaries withPrograms(String consul, String nomad) throws IOException {
        AgentBinaries binaries = binaries("Mac OS X", "aarch64");
        script(binaries.folder(Versions.DEFAULT).resolve("consul"), consul);
        script(binaries.folder(Versions.DEFAULT).resolve("nomad"), nomad);
        return binaries;
    }

    private static void script(Path file, String commands) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + commands + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String output(Path firstOnPath, String command) throws IOException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
        shell.environment().put("PATH", firstOnPath + ":" + System.getenv("PATH"));
        return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    private AgentBinaries binaries(String system, String architecture) {
        return new AgentBinaries(
                cache,
                HashicorpReleases.platform(system, architecture),
                image,
                new HashicorpReleases(
                        Map.of("NONET_HASHICORP_URL", site.address().toString()), ReleaseSite.PUBLISHER.key()));
    }

    private record TestingImage(List<String> copied) implements AgentBinaries.Images {
        @Override
        public String id(Versions versions) {
            return "sha256:1";
        }

        @Override
        public String architecture(Versions versions) {
            return "arm64";
        }

        @Override
        public Versions with(Agent agent, String version) {
            return Versions.DEFAULT.with(agent, version);
        }

        @Override
        public void copy(Versions versions, String path, Path target) {
            copied.add(path);
            try {
                Files.createDirectories(target.getParent());
                Files.createFile(
                        target, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
