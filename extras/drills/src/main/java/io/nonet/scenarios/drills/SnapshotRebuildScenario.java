package io.nonet.scenarios.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Variable;
import io.nonet.cluster.Service;
import io.nonet.cluster.Snapshots;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.internal.snapshot.ClusterSnapshots;
import io.nonet.cluster.internal.snapshot.SnapshotFile;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.Mistakes;
import io.nonet.scenarios.internal.WriteTraffic;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All servers of both systems lose their data, and get it back from snapshots. What is there then is compared with what was there at the
 * snapshot; later writes are lost.
 */
@NonetTest(fresh = true)
@Scenario(
        name = "snapshot-rebuild",
        summary = "Drill: servers that lost all data get it back from snapshots.",
        typicalSeconds = 80)
record SnapshotRebuildScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String GOAL = "Nomad's variable has its value";
    private static final String VARIABLE = "drill/database";

    @Test
    @DisplayName("the cluster is rebuilt from snapshots and Nomad's keystore")
    void theClusterIsRebuilt(@TempDir Path folder) {
        try (Drill drill = new Drill(cluster, story)) {
            Map<String, String> items = putVariable();
            Map<Agent, Map<String, String>> before = new EnumMap<>(Agent.class);
            cluster.topology().agents().forEach(agent -> before.put(agent, WriteTraffic.readAll(cluster, agent)));
            saveAndLoseAll(folder);
            operator().withoutWaiting().restoreSnapshot(Snapshots.ForeignJobs.STARTED, folder);
            drill.reached(GOAL, () -> requireVariable(items));
            before.forEach((agent, stored) -> {
                Map<String, String> missing = new HashMap<>(stored);
                missing.entrySet()
                        .removeAll(WriteTraffic.readAll(cluster, agent).entrySet());
                measure(agent.label() + "-entries-compared", stored.size(), "entries");
                check(
                        agent.title() + " has all that it had at the snapshot",
                        () -> assertThat(missing.size())
                                .as("entries that are missing or differ")
                                .isZero());
            });
            drill.finish(Drill.Loss.WRITES);
        }
    }

    @Test
    @Tag(Mistakes.TAG)
    @DisplayName("mistake: Nomad's keystore is left behind")
    void theKeystoreIsLeftBehind(@TempDir Path folder) {
        try (Drill drill = new Drill(cluster, story)) {
            Map<String, String> items = putVariable();
            saveAndLoseAll(folder);
            premise(
                    "this Nomad keeps its keys outside of its snapshots",
                    () -> assertThat(folder.resolve(SnapshotFile.KEYSTORE)).exists());
            operator()
                    .withoutWaiting()
                    .restoreSnapshot(
                            Snapshots.ForeignJobs.STARTED,
                            ClusterSnapshots.file(folder, Agent.CONSUL),
                            ClusterSnapshots.file(folder, Agent.NOMAD));
            NodeSpec server = cluster.topology().nomadServers().get(0);
            cluster.shell(server).attempt("nomad var get " + VARIABLE + " >/dev/null");
            drill.missed(GOAL, () -> requireVariable(items), server, Service.NOMAD, "no such key .* in keyring");
        }
    }

    private Map<String, String> putVariable() {
        String password = UUID.randomUUID().toString();
        cluster.timeline().keepSecret(List.of(password));
        Map<String, String> items = Map.of("password", password);
        step("write a variable to Nomad", () -> cluster.nomad().variables().put(VARIABLE, items));
        return items;
    }

    private void saveAndLoseAll(Path folder) {
        operator().saveSnapshot(folder);
        operator()
                .withoutWaiting()
                .wipeNodes(cluster.topology().nodes().stream()
                        .filter(node -> !node.is(Role.NOMAD_CLIENT))
                        .map(NodeSpec::name)
                        .toArray(String[]::new));
        premise(
                "Nomad has lost the variable",
                await("an answer", SOON),
                () -> assertThat(cluster.nomad().variables().list()).isEmpty());
    }

    private void requireVariable(Map<String, String> items) {
        assertThat(cluster.nomad().variables().read(VARIABLE).map(Variable::items))
                .contains(items);
    }
}
