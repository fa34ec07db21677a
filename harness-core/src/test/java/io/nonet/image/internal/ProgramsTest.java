package io.nonet.image.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.FileArchive;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.testing.FakePublisher;
import io.nonet.cluster.testing.ReleaseSite;
import io.nonet.support.internal.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads for an unusual architecture from a local site, on a host that has neither Go nor micromamba. */
class ProgramsTest {
    private static final Program NOMAD = new Program("nomad", "1.98.7");
    private static final String SIGNATURE = "/nomad/1.98.7/nomad_1.98.7_SHA256SUMS.sig";
    private static final String ARCHIVE = "/nomad/1.98.7/nomad_1.98.7_linux_riscv64.zip";
    private static final String TOXIPROXY = "/v2.12.0/toxiproxy-cli-linux-riscv64";
    private static final String FABIO = "/v1.6.3/fabio-1.6.3-linux_riscv64";

    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private final StringBuilder pinned = new StringBuilder();
    private final List<String> said = new CopyOnWriteArrayList<>();
    private ReleaseSite site;

    @BeforeEach
    void publishPrograms() throws IOException {
        site = new ReleaseSite();
        for (Program program : List.of(
                new Program("consul", "1.14.3"),
                new Program("nomad", "1.6.3"),
                new Program("consul-template", "0.30.0"),
                NOMAD)) {
            site.publishArchive(program.name(), program.version(), "linux_riscv64");
        }
        pin(TOXIPROXY, "toxiproxy-cli".getBytes(UTF_8));
        pin(TOXIPROXY.replace("cli", "server"), "toxiproxy-server".getBytes(UTF_8));
        pin("/v1.6.2/cni-plugins-linux-riscv64-v1.6.2.tgz", packed("./", Publisher.CNI.programs));
        site.publish("/v1.6.3/", "fabio-1.6.3-linux_riscv64", "fabio-1.6.3.sha256", "fabio".getBytes(UTF_8));
        site.publish(
                "/v3.7.1/",
                "traefik_v3.7.1_linux_riscv64.tar.gz",
                "traefik_v3.7.1_checksums.txt",
                packed("", List.of("LICENSE", "traefik")));
        for (Publisher publisher : Publisher.values()) {
            environment.put(publisher.variable, site.address().toString().replace("//", "//me:SECRET@"));
        }
        environment.put("NONET_CACHE", folder.resolve("cache").toString());
        environment.put("PATH", folder.resolve("nothing").toString());
    }

    @AfterEach
    void stopTheSite() {
        site.close();
        assertThat(said).noneMatch(line -> line.contains("SECRET"));
    }

    @Test
    void downloadsAllProgramsOfTheImagesAndNothingTwice() {
        List<Program> all = Stream.of(ImageRecipe.machine(), ImageRecipe.traefik())
                .flatMap(recipe -> recipe.programs().values().stream())
                .toList();

        programs().fetch(all);

        assertThat(all)
                .hasSize(12)
                .allSatisfy(program ->
                        assertThat(programs().file(program)).isExecutable().hasContent(program.name()));
        assertThat(site.requests()).doesNotHaveDuplicates();
        site.requests().clear();
        programs().fetch(all);
        assertThat(site.requests()).isEmpty();
    }

    @Test
    void refusesAWrongChecksumOfEachPublisher() {
        site.replace(FABIO, new byte[] {4});
        site.replace(ARCHIVE, new byte[] {4});
        // Its own list does not count.
        site.publish("/v2.12.0/", "toxiproxy-cli-linux-riscv64", "checksums.txt", new byte[] {4});

        for (Program program : List.of(new Program("fabio", "1.6.3"), NOMAD, new Program("toxiproxy-cli", "2.12.0"))) {
            assertThat(refusalOf(program)).contains("has the checksum").doesNotContain("Nor can it be made");
        }
    }

    @Test
    void refusesAWrongSignatureBeforeTheDownload() {
        site.replace(SIGNATURE, new FakePublisher(768).sign(new byte[0]));

        assertThat(refusalOf(NOMAD)).contains("is not signed with HashiCorp's key");
        assertThat(site.requests()).doesNotContain(ARCHIVE);
    }

    @Test
    void compilesNothingInPlaceOfAReleaseWithoutASignature() {
        site.remove("/nomad/1.6.3/nomad_1.6.3_SHA256SUMS.sig");

        assertThat(refusalOf(new Program("nomad", "1.6.3")))
                .contains("has no signature")
                .doesNotContain("Nor can it be made");
    }

    @Test
    void namesTheNearestReleasesOfAMissingVersion() {
        site.publishIndex("consul", "1.9.0", "1.14.3", "1.14.10", "1.15.0-rc1", "1.15.0", "1.15.1", "1.15.1+ent");

        assertThat(refusalOf(new Program("consul", "1.14.99")))
                .contains("no release consul 1.14.99", "1.14.10, 1.14.3, 1.15.0.");
    }

    @Test
    void keepsNothingOfAFailedDownload() {
        site.publishIndex("nomad", "1.98.7");
        site.cutOff(ARCHIVE);
        assertThat(refusalOf(NOMAD)).contains("Cannot download nomad 1.98.7", "NONET_HASHICORP_URL");
        site.refuse(ARCHIVE, 503);
        assertThat(refusalOf(NOMAD)).contains("503");
    }

    @Test
    void anInterruptEndsADownloadThatStandsStill() {
        site.standStill(ARCHIVE);
        FutureTask<Boolean> fetching = new FutureTask<>(() -> programs().fetch(List.of(NOMAD)), true);
        Thread thread = Thread.ofPlatform().start(fetching);
        Waiting.await("the download")
                .atMost(Duration.ofSeconds(20))
                .until(() -> site.requests().contains(ARCHIVE));

        thread.interrupt();

        assertThat(fetching).failsWithin(Duration.ofSeconds(10)).withThrowableOfType(ExecutionException.class);
        assertThat(cached()).isEmpty();
    }

    @Test
    void aWrongProgramIsToldWithoutAWaitForTheOthers() {
        site.standStill(ARCHIVE);
        site.replace(FABIO, new byte[] {4});

        var fetching = CompletableFuture.runAsync(
                () -> programs().fetch(List.of(NOMAD, new Program("fabio", "1.6.3"))), Thread::startVirtualThread);

        assertThat(fetching)
                .failsWithin(Duration.ofSeconds(20))
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("has the checksum");
    }

    @Test
    void namesBothWaysOutIfNeitherTheSiteNorTheScriptGivesAProgram() {
        site.close();

        assertThat(refusalOf(new Program("fabio", "1.6.3")))
                .contains("cannot be reached", "Nor can it be made here", "NONET_FABIO_URL");
    }

    @Test
    void asksNoSiteIfOfficialReleasesAreForbidden() {
        environment.put("NONET_OFFICIAL", "no");

        assertThat(refusalOf(NOMAD)).contains("NONET_OFFICIAL", "no recipe");
        assertThat(site.requests()).isEmpty();
    }

    @Test
    void namesTheSettingIfTheCacheCannotBeWritten() throws IOException {
        Files.writeString(folder.resolve("cache"), "");

        assertThatThrownBy(() -> programs().fetch(List.of(NOMAD))).hasMessageContaining("NONET_CACHE");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v2.12.0/toxiproxy-server-linux-%s",
                "v2.12.0/toxiproxy-cli-linux-%s",
                "v1.6.2/cni-plugins-linux-%s-v1.6.2.tgz"
            })
    void hasTheChecksumsOfItsVersionsForBothArchitectures(String file) {
        String current = file.replace("2.12.0", RecipeFiles.version("TOXIPROXY_VERSION"))
                .replace("1.6.2", RecipeFiles.version("CNI_VERSION"));

        assertThat(Trust.builtIn().checksums()).contains(current.formatted("amd64"), current.formatted("arm64"));
    }

    /** Why a program is not to be had. Checks that nothing of it is kept. */
    private String refusalOf(Program program) {
        Throwable refusal = Assertions.catchThrowable(() -> programs().fetch(List.of(program)));
        assertThat(refusal).isInstanceOf(EnvironmentUnusableException.class).hasMessageNotContaining("SECRET");
        assertThat(cached()).isEmpty();
        return String.valueOf(refusal.getMessage());
    }

    private List<String> cached() {
        return Stream.ofNullable(folder.resolve("cache/programs").toFile().list())
                .flatMap(Stream::of)
                .toList();
    }

    private Programs programs() {
        return new Programs(
                environment,
                new Trust(ReleaseSite.PUBLISHER.key(), pinned.toString()),
                "riscv64",
                new BuildProgress(said::add));
    }

    private void pin(String path, byte[] content) {
        site.replace(path, content);
        pinned.append(Sha256.of(content)).append("  ").append(path.substring(1)).append('\n');
    }

    /** An archive of files whose content is their name. */
    private static byte[] packed(String folder, List<String> names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream zipped = new GZIPOutputStream(bytes)) {
            FileArchive.ofContents(
                            names.stream().collect(Collectors.toMap(folder::concat, name -> name.getBytes(UTF_8))))
                    .transferTo(zipped);
        }
        return bytes.toByteArray();
    }
}
