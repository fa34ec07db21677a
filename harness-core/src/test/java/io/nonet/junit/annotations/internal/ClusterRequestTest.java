package io.nonet.junit.annotations.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.junit.NonetTest;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Driver;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterRequestTest {
    private static final Topology USUAL = Topology.nineNodes();
    private static final Topology REQUESTED =
            Topology.builder().drivers(Driver.RAW_EXEC).build();

    @Test
    void ignoresTheNameAndAdditionalDrivers() {
        Topology found = Topology.builder()
                .name("mine")
                .drivers(Driver.RAW_EXEC, Driver.DOCKER)
                .build();

        assertThat(differences(REQUESTED, found, false)).isEmpty();
    }

    @Test
    void listsMissingAndAdditionalNodes() {
        Topology found = REQUESTED.toBuilder().consulServers(1).nomadClients(4).build();

        assertThat(differences(REQUESTED, found, false))
                .containsExactly("it has no consul-1, consul-2", "it also has nomad-client-3");
    }

    @Test
    void canAllowMoreServers() {
        Topology one = REQUESTED.toBuilder().consulServers(1).nomadServers(1).build();
        Topology found = REQUESTED.toBuilder().nomadClients(4).build();

        assertThat(differences(one, found, true)).containsExactly("it also has nomad-client-3");
        assertThat(differences(REQUESTED, one, true))
                .containsExactly("it has no consul-1, consul-2, nomad-server-1, nomad-server-2");
    }

    @Test
    void listsAllDifferences() {
        Topology found = REQUESTED.toBuilder()
                .raftMultiplier(5)
                .drivers(Driver.DOCKER)
                .datacenter("dc2")
                .build();

        assertThat(differences(REQUESTED, found, false))
                .containsExactly(
                        "datacenter: expected dc1, but was dc2",
                        "raft-multiplier: expected 1, but was 5",
                        "drivers: expected [RAW_EXEC], but was [DOCKER]");
    }

    @Test
    void cannotCheckConfigurationFilesOnARunningCluster() {
        Topology requested = REQUESTED.toBuilder()
                .configuration(ConfigurationFile.of(Agent.NOMAD, "x.hcl", "client {}"))
                .build();

        assertThat(differences(requested, REQUESTED, false))
                .containsExactly("configuration: expected x.hcl, which cannot be checked on a running cluster");
        assertThat(differences(REQUESTED, requested, false)).isEmpty();
    }

    @Test
    void aTestWithDefaultVersionsAcceptsAny() {
        Topology found = USUAL.withVersions(new Versions("1.20.0", "1.5.6"));
        assertThat(differences(USUAL, found, false)).isEmpty();
    }

    @Test
    void aTestWithAnotherVersionNeedsExactlyThatOne() {
        Topology requested = USUAL.withVersions(new Versions("1.13.9", Versions.DEFAULT.nomad()));
        assertThat(differences(requested, USUAL, false)).containsExactly("consul: expected 1.13.9, but was 1.14.3");
        assertThat(differences(requested, USUAL.withVersions(new Versions("1.13.9", "1.5.6")), false))
                .isEmpty();
    }

    @Test
    void anOfflineTestRefusesARunningClusterThatIsNot() {
        @NonetTest(offline = true)
        class Offline {}
        ClusterRequest request = AnnotationReader.of(Offline.class, Offline.class.getAnnotation(NonetTest.class));

        assertThat(request.topology()).isEqualTo(USUAL.toBuilder().offline(true).build());
        assertThatThrownBy(() -> request.requireFit("this test", USUAL))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("it is not offline");
    }

    @Test
    void aTestThatAllowsAHostRefusesARunningClusterThatDoesNot() {
        @NonetTest(allow = "db.example.com")
        class Calling {}
        ClusterRequest request = AnnotationReader.of(Calling.class, Calling.class.getAnnotation(NonetTest.class));

        assertThat(request.differences(USUAL)).singleElement().asString().contains("db.example.com");
        assertThat(request.differences(USUAL.toBuilder().allow("all").build())).isEmpty();
        assertThat(request.sharingKey()).isNotEqualTo(USUAL.withName("any"));
    }

    @Test
    void hasNineNodesWithoutAFile() {
        assertThat(AnnotationReader.topology(ClusterRequestTest.class, "", "")).isEqualTo(Topology.nineNodes());
    }

    @Test
    void readsAFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("small.yaml"), "datacenter: somewhere\n");

        assertThat(AnnotationReader.topology(ClusterRequestTest.class, file.toString(), "")
                        .datacenter())
                .isEqualTo("somewhere");
    }

    @Test
    void saysWhereItLookedForAMissingFile() {
        assertThatThrownBy(() -> AnnotationReader.topology(ClusterRequestTest.class, "absent.yaml", ""))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContainingAll(
                        "absent.yaml",
                        ClusterRequestTest.class.getName(),
                        Path.of("absent.yaml").toAbsolutePath().toString());
    }

    private static List<String> differences(Topology requested, Topology found, boolean moreServers) {
        return new ClusterRequest(requested, false, moreServers, Keep.NEVER).differences(found);
    }

    @Test
    void readsAFolderOfAgentsThatLiesInAJar(@TempDir Path folder) throws IOException, ClassNotFoundException {
        Path jar = folder.resolve("shared agents.jar");
        String marker = Marker.class.getName().replace('.', '/') + ".class";
        try (FileSystem entries = FileSystems.newFileSystem(jar, Map.of("create", true));
                InputStream code = Marker.class.getResourceAsStream("/" + marker)) {
            Files.createDirectories(entries.getPath(marker).getParent());
            Files.copy(code, entries.getPath(marker));
            Files.writeString(
                    Files.createDirectories(entries.getPath("our agents/nomad.d"))
                            .resolve("nomad.hcl"),
                    """
                    datacenter = "north"
                    server {
                      enabled          = true
                      bootstrap_expect = 1
                    }
                    client {
                      enabled = true
                    }
                    """);
        }
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            Topology read = AnnotationReader.topology(loader.loadClass(Marker.class.getName()), "", "/our agents");

            assertThat(read.nomadClients()).map(read::datacenter).containsOnly("north");
        }
    }

    /** Stands for a user's test, which finds its resources beside itself. */
    private static final class Marker {}
}
