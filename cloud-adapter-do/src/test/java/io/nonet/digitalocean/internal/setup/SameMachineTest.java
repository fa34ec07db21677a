package io.nonet.digitalocean.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.digitalocean.internal.ssh.SshTransport;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.support.internal.Resources;
import io.nonet.topology.Role;
import io.nonet.topology.config.internal.MachineFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.tools.tar.TarEntry;
import org.apache.tools.tar.TarInputStream;
import org.junit.jupiter.api.Test;

/** Compares the set-up of droplets with the recipe of the machine image. */
class SameMachineTest {
    private static final Path IMAGES = Path.of("..", "images");

    @Test
    void installsTheImagesPackagesExceptInit() {
        String packages = ImageRecipe.machine().base().orElseThrow().arguments().get("PACKAGES");
        List<String> expected = new ArrayList<>(List.of(packages.split(",")));
        expected.remove("tini");
        // packages.sh adds this one, if the droplet's Debian has it.
        expected.remove("docker-cli");
        List<String> all = new ArrayList<>(MachineSetUp.PACKAGES);
        all.addAll(MachineSetUp.ENGINE_PACKAGES);
        assertThat(all).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void setsTheImagesEnvironment() throws IOException {
        String environment = Files.readString(IMAGES.resolve("Dockerfile"));
        environment = environment.substring(environment.indexOf("ENV ") + 4, environment.indexOf("STOPSIGNAL"));
        List<String> expected = Arrays.stream(
                        environment.replace("\\", " ").strip().split("\\s+"))
                .toList();
        assertThat(SshTransport.ENVIRONMENT.split(" ")).contains(expected.toArray(new String[0]));
    }

    @Test
    void containsAllFilesOfTheImageWithTheirModes() throws IOException {
        Map<String, Boolean> expected = new TreeMap<>();
        Path rootfs = IMAGES.resolve("rootfs");
        try (Stream<Path> files = Files.walk(rootfs)) {
            files.filter(Files::isRegularFile)
                    .forEach(file -> expected.put(rootfs.relativize(file).toString(), Files.isExecutable(file)));
        }
        Map<String, Boolean> carried = new TreeMap<>();
        try (var tar =
                new TarInputStream(new ByteArrayInputStream(Resources.bytes(MachineSetUp.class, "rootfs.tar")))) {
            for (TarEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.isFile()) {
                    carried.put(entry.getName(), (entry.getMode() & 0111) != 0);
                    assertThat(entry.getLongUserId()).isZero();
                }
            }
        }
        // isExecutable() and this bit mask agree, since root may execute a file with any executable bit.
        assertThat(carried).hasSizeGreaterThan(15).isEqualTo(expected);
    }

    @Test
    void tasksListenOnThePrivateAddress() {
        assertThat(MachineSetUp.dropletFiles(Role.NOMAD_CLIENT, "10.80.1.4"))
                .filteredOn(file -> file.path().startsWith("/etc/nomad.d/"))
                .singleElement()
                .satisfies(file -> assertThat(file.content())
                        .contains("\"network_interface\":", "GetAllInterfaces", "^10[.]80[.]1[.]4(/|$)"));
    }

    /** With systemd, /etc/rc.local would start the services a second time. */
    @Test
    void servicesAreStartedOnce() {
        assertThat(MachineSetUp.dropletFiles(Role.CONSUL_SERVER, "10.80.1.4"))
                .extracting(MachineFile::path)
                .contains("/etc/systemd/system/nonet.service")
                .doesNotContain("/etc/rc.local");
    }

    @Test
    void createsAllFoldersOfTheImage() throws IOException {
        String recipe = Files.readString(IMAGES.resolve("Dockerfile"));
        TreeSet<String> folders = new TreeSet<>();
        Pattern.compile("mkdir -p ([^&\\\\\\n]*)")
                .matcher(recipe)
                .results()
                .forEach(found -> folders.addAll(List.of(found.group(1).split(" "))));
        assertThat(folders)
                .isNotEmpty()
                .allSatisfy(folder -> assertThat(MachineSetUp.text("layout.sh")).contains(folder));
    }
}
