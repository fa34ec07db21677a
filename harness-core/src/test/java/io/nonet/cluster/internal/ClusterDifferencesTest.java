package io.nonet.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation.Placed;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterDifferencesTest {
    private static final Topology USUAL = Topology.builder().build();
    private static final Place DOCKER = new Place("docker", Set.of());
    private static final Place DROPLETS = new Place("digitalocean", Set.of());
    private static final ConfigurationFile MULTIPLIER =
            ConfigurationFile.of(Agent.CONSUL, "own.hcl", "performance { raft_multiplier = 1 }");

    private final ClusterDifferences differences;

    ClusterDifferencesTest(@TempDir Path folder) {
        differences = new ClusterDifferences(ClusterDirectory.of(folder, "test"));
    }

    @Test
    void followTheTopologyAndTheProvider() {
        assertThat(ids(USUAL, DOCKER))
                .contains("consul-multiplier", "unsynced-writes", "bind-mounts")
                .doesNotContain("nomad-multiplier", "vault");
        assertThat(ids(Topology.builder().raftMultiplier(5).vault(true).build(), DROPLETS))
                .contains("nomad-multiplier", "vault")
                .doesNotContain("consul-multiplier", "unsynced-writes");
    }

    @Test
    void theUsersFilesEndThemUntilTheNextLaunch() {
        ConfigurationFile plugin = ConfigurationFile.of(
                Agent.NOMAD, "own.hcl", "plugin \"docker\" { config { allow_privileged = true } }");
        differences.launched(
                Topology.builder().configuration(MULTIPLIER, plugin).build());
        assertThat(ids(USUAL, DOCKER)).contains("raw-exec").doesNotContain("consul-multiplier", "bind-mounts");

        differences.launched(USUAL);
        assertThat(ids(USUAL, DOCKER)).contains("consul-multiplier", "bind-mounts");
    }

    @Test
    void oneHoldsWhileAnyNodeHasIt() {
        differences.configured(MULTIPLIER, USUAL.consulServers().subList(0, 2));
        assertThat(ids(USUAL, DOCKER)).contains("consul-multiplier");

        differences.configured(MULTIPLIER, USUAL.consulServers().subList(2, 3));
        assertThat(ids(USUAL, DOCKER)).doesNotContain("consul-multiplier");

        differences.configured(
                ConfigurationFile.of(Agent.CONSUL, "own.hcl", "log_level = \"debug\""), USUAL.consulServers());
        assertThat(ids(USUAL, DOCKER)).contains("consul-multiplier");
    }

    @Test
    void aRunNotesOnlyThoseOfItsClusterAndEachOnce() {
        Timeline timeline = Timeline.start(Clock.systemUTC());
        timeline.record(
                new Placed("any", List.of(), Optional.empty(), Optional.empty(), differences.of(USUAL, DROPLETS)));

        KnownDifference.UNSYNCED_WRITES.noteOn(timeline);
        KnownDifference.IMAGE_PULL.noteOn(timeline);
        KnownDifference.IMAGE_PULL.noteOn(timeline);

        assertThat(timeline.snapshot().values(StockDifference.class))
                .extracting(StockDifference::id)
                .containsExactly("image-pull");
    }

    private List<String> ids(Topology topology, Place place) {
        return differences.of(topology, place).stream().map(StockDifference::id).toList();
    }
}
