package io.nonet.cli.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.PartialProvisioner;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DockerSweepTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private enum Is {
        EXPIRED,
        STOPPED,
        INCOMPLETE,
        OF_A_TEST,
        OF_A_LIVE_PROCESS
    }

    private final List<ProvisionedCluster> clusters = new ArrayList<>();
    private final List<String> stays = new ArrayList<>();
    private Path here;
    private Path other;

    @BeforeEach
    void createTwoProjects(@TempDir Path root) throws IOException {
        here = Files.createDirectory(root.toRealPath().resolve("here"));
        other = Files.createDirectory(root.toRealPath().resolve("other"));
    }

    @Test
    void removesWhatNobodyUsesInThisProject() throws IOException {
        Files.createFile(here.resolve("build.gradle"));
        add("expired", here, Is.EXPIRED, Is.OF_A_TEST, Is.OF_A_LIVE_PROCESS);
        add("interrupted", here, Is.INCOMPLETE);
        add("tested", Files.createDirectory(here.resolve("build")), Is.OF_A_TEST);

        assertThat(sweep(Optional.empty(), false)).containsExactly("expired", "interrupted", "tested");
    }

    @Test
    void leavesWhatIsInUse() {
        add("detached", here);
        add("launching", here, Is.INCOMPLETE, Is.OF_A_LIVE_PROCESS);
        add("testing", here, Is.OF_A_TEST, Is.OF_A_LIVE_PROCESS);

        assertThat(sweep(Optional.empty(), false)).isEmpty();
    }

    @Test
    void aClusterOfUpStaysAfterItsCertificatesHaveExpiredAndGoesOnlyWithAll() {
        add("kept", here, Is.EXPIRED);

        assertThat(sweep(Optional.empty(), false)).isEmpty();
        assertThat(sweep(Optional.of("kept"), false)).isEmpty();
        assertThat(stays).hasSize(2).allMatch(line -> line.contains("nonet start --name kept"));
        assertThat(sweep(Optional.of("kept"), true)).containsExactly("kept");
    }

    @Test
    void aStoppedClusterStays() {
        add("expired", here, Is.STOPPED, Is.EXPIRED);
        add("kept", here, Is.STOPPED, Is.OF_A_TEST);
        add("moved", other.resolve("gone"), Is.STOPPED, Is.EXPIRED);

        assertThat(sweep(Optional.empty(), false)).isEmpty();
        assertThat(sweep(Optional.of("expired"), false)).isEmpty();
    }

    @Test
    void theClustersOfOtherProjectsStayAndTheirFolderIsNamed() {
        add("nonet", other);
        add("expired", other, Is.EXPIRED);
        add("kept", other, Is.OF_A_TEST);
        add("own", here, Is.STOPPED);

        assertThat(sweep(Optional.empty(), true)).containsExactly("own");
        assertThat(stays).hasSize(3).allMatch(line -> line.contains(other.toString()));
    }

    @Test
    void anotherProjectsClusterGoesOnlyByAllAndANameThatIsNotTheDefault() {
        add("nonet", other);
        add("x", other, Is.EXPIRED);

        assertThat(sweep(Optional.of("nonet"), true)).isEmpty();
        assertThat(sweep(Optional.of("x"), false)).isEmpty();
        assertThat(sweep(Optional.of("x"), true)).containsExactly("x");
    }

    @Test
    void ofAFolderThatIsGoneOnlyTheClustersOfTestsGo() {
        add("tested", other.resolve("gone"), Is.OF_A_TEST);
        add("moved", other.resolve("gone"), Is.EXPIRED);

        assertThat(sweep(Optional.empty(), false)).containsExactly("tested");
    }

    @Test
    void removesPartsWithoutALease() {
        clusters.add(new ProvisionedCluster("parts", Optional.empty(), Optional.empty(), List.of(), false));
        clusters.add(new ProvisionedCluster("whole", Optional.empty(), Optional.empty(), List.of(), true));

        assertThat(sweep(Optional.empty(), false)).containsExactly("parts");
    }

    private void add(String name, Path folder, Is... traits) {
        Set<Is> is = Set.of(traits);
        Owner alive = Owner.current();
        Owner owner = is.contains(Is.OF_A_LIVE_PROCESS)
                ? alive
                : new Owner(alive.host(), alive.process(), alive.startedMillis() - 10);
        Instant expires = NOW.plus(Duration.ofHours(is.contains(Is.EXPIRED) ? -2 : 2));
        Lease lease = new Lease("run", owner, !is.contains(Is.OF_A_TEST), expires, folder.resolve(".nonet/" + name));
        Machine machine = new PoweredMachine(new NodeSpec("node", Role.NOMAD_SERVER), !is.contains(Is.STOPPED));
        clusters.add(new ProvisionedCluster(
                name, Optional.empty(), Optional.of(lease), List.of(machine), !is.contains(Is.INCOMPLETE)));
    }

    private record PoweredMachine(NodeSpec node, boolean isUp) implements PartialMachine {}

    /** Returns the names of the clusters that it removes. */
    private List<String> sweep(Optional<String> name, boolean all) {
        List<String> removed = new ArrayList<>();
        PartialProvisioner engine = new PartialProvisioner() {
            @Override
            public List<ProvisionedCluster> list() {
                return clusters;
            }

            @Override
            public int destroy(String cluster) {
                removed.add(cluster);
                return 1;
            }
        };
        new DockerSweep(engine, here, Clock.fixed(NOW, ZoneOffset.UTC))
                .find(name, all, stays::add)
                .forEach(leftover -> leftover.removal().run());
        return removed;
    }
}
