package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.testing.PartialProvisioner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which cluster a name means in a folder, as commands and tests see it through a launcher. */
class ProjectTest {
    private static final Instant LATER = Instant.parse("2100-01-01T00:00:00Z");

    private final Engine engine = new Engine();
    private Path root;
    private Path a;
    private Path b;

    @BeforeEach
    void createTwoProjects(@TempDir Path temporary) throws IOException {
        root = temporary.toRealPath();
        a = Files.createDirectory(root.resolve("a"));
        b = Files.createDirectory(root.resolve("b"));
    }

    @Test
    void theDefaultNameNeverReachesAnotherProjectsCluster() throws IOException {
        launch(a, "nonet");

        assertRefused(b, "nonet");
    }

    @Test
    void norDoesTheNameInTheFileOfASecondCheckout() throws IOException {
        Files.writeString(b.resolve("nonet.yaml"), "name: shop\n");
        launch(a, "shop");

        assertRefused(b, "shop");
        assertRefused(b.resolve("jobs"), "shop");
    }

    @Test
    void eachProjectReachesItsOwnDefaultCluster() throws IOException {
        String suffixed = new Project(b).withSuffix("nonet");
        launch(a, "nonet");
        launch(b, suffixed);

        assertThat(in(a).find("nonet").name()).isEqualTo("nonet");
        assertThat(in(b).find("nonet").name()).isEqualTo(suffixed);
        assertThat(in(b).destroy("nonet")).isTrue();
        assertRefused(b, "nonet");
    }

    @Test
    void aNameThatOnlyLooksAsIfItHadASuffixIsNotTheDefault() throws IOException {
        launch(b, "nonet-202601");

        assertThat(in(b).destroy("nonet")).isFalse();
        assertThat(engine.clusters).containsOnlyKeys("nonet-202601");
    }

    @Test
    void anotherNameReachesAClusterFromAnywhereButDoesNotRemoveIt() throws IOException {
        launch(a, "x");

        assertThat(in(b).find("x").name()).isEqualTo("x");
        assertThatExceptionOfType(EnvironmentUnusableException.class).isThrownBy(() -> in(b).destroy("x"));
        assertThat(engine.clusters).containsOnlyKeys("x");
    }

    @Test
    void subfoldersAndLinksOfAProjectReachItsCluster() throws IOException {
        Files.createDirectory(a.resolve(".git"));
        launch(a, "nonet");

        assertThat(List.of(a.resolve("shop/target"), Files.createSymbolicLink(root.resolve("link"), a)))
                .allMatch(folder -> in(folder).find("nonet").name().equals("nonet"));
    }

    @Test
    void aProjectInsideAnotherHasItsOwnClusters() throws IOException {
        Files.createDirectory(a.resolve(".git"));
        Files.createDirectories(a.resolve("vendor/.git"));
        launch(a, "nonet");

        assertRefused(a.resolve("vendor"), "nonet");
    }

    @Test
    void aFolderThatIsNoProjectDoesNotShareItsClusterWithThoseBelow() throws IOException {
        launch(a, "nonet");

        assertRefused(Files.createDirectory(a.resolve("other")), "nonet");
    }

    @Test
    void aMovedProjectTakesItsClusterAlong() throws IOException {
        String suffixed = new Project(b).withSuffix("nonet");
        launch(b, suffixed);
        Path moved = Files.move(b, root.resolve("moved"));

        assertThat(in(moved).directory(in(moved).find("nonet"))).isEqualTo(ClusterDirectory.of(moved, suffixed));
        assertThat(in(moved).destroy("nonet")).isTrue();
        assertThat(moved.resolve(".nonet")).doesNotExist();
    }

    @Test
    void aCopyOrAStaleFolderOwnsNothing() throws IOException {
        launch(a, "nonet");
        Files.createDirectories(b.resolve(".nonet/nonet"));
        Files.createDirectories(b.resolve("runs/run-of-nonet"));

        assertRefused(b, "nonet");
    }

    @Test
    void theClusterOfADeletedProjectCanBeRemovedByItsName() throws IOException {
        launch(a, "x");
        Files.move(a, root.resolve("trash"));

        assertThat(in(b).destroy("x")).isTrue();
    }

    @Test
    void aProjectAtTheSamePathInAnotherContainerOwnsNothing() {
        Lease lease = new Lease("run", new Owner("runner-7", 1, 1), true, LATER, a.resolve(".nonet/nonet"));
        engine.add("nonet", lease);

        assertRefused(a, "nonet");
    }

    @Test
    void aProjectThatOnlyAnotherContainerSeesIsNotTakenForDeleted() {
        engine.add(
                "nonet",
                new Lease("run", new Owner("runner-7", 1, 1), true, LATER, root.resolve("builds/other/.nonet/nonet")));

        assertThatExceptionOfType(EnvironmentUnusableException.class)
                .isThrownBy(() -> in(a).destroy("nonet"))
                .withMessageContaining("runner-7");
        assertThat(engine.clusters).containsKey("nonet");
    }

    @Test
    void aClusterWhoseFolderIsGoneSaysSoAndCanBeRemoved() throws IOException {
        launch(a, "nonet");
        Files.move(a.resolve(".nonet"), root.resolve("away"));

        assertThatExceptionOfType(EnvironmentUnusableException.class)
                .isThrownBy(() -> in(a).find("nonet"))
                .withMessageContainingAll(a.resolve(".nonet/nonet").toString(), "nonet down");
        assertThat(in(a).destroy("nonet")).isTrue();
    }

    /** It can be neither used nor removed from there, and the messages name the owner. */
    private void assertRefused(Path folder, String name) {
        for (Runnable use :
                List.<Runnable>of(() -> in(folder).find(name), () -> in(folder).destroy(name))) {
            assertThatExceptionOfType(EnvironmentUnusableException.class)
                    .isThrownBy(use::run)
                    .withMessageContaining(a.toString())
                    .withMessageNotContaining("down");
        }
        assertThat(engine.clusters).containsKey(name);
    }

    private void launch(Path folder, String name) throws IOException {
        Path directory = Files.createDirectories(folder.resolve(".nonet").resolve(name));
        Files.createDirectories(folder.resolve("runs/run-of-" + name));
        engine.add(name, new Lease("run-of-" + name, Owner.current(), true, LATER, directory));
    }

    private ExistingClusters in(Path folder) {
        return new ExistingClusters(engine, Clock.systemUTC(), folder);
    }

    private static final class Engine implements PartialProvisioner {
        final Map<String, ProvisionedCluster> clusters = new TreeMap<>();

        void add(String name, Lease lease) {
            clusters.put(name, new ProvisionedCluster(name, Optional.empty(), Optional.of(lease), List.of(), true));
        }

        @Override
        public Place place() {
            return new Place("docker", Set.of());
        }

        @Override
        public Optional<ProvisionedCluster> find(String cluster) {
            return Optional.ofNullable(clusters.get(cluster));
        }

        @Override
        public List<ProvisionedCluster> list() {
            return List.copyOf(clusters.values());
        }

        @Override
        public int destroy(String cluster) {
            return clusters.remove(cluster) == null ? 0 : 1;
        }
    }
}
