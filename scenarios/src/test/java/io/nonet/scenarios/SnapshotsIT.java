package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Variable;
import io.nonet.cluster.Service;
import io.nonet.cluster.Snapshots;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.internal.snapshot.ClusterSnapshots;
import io.nonet.junit.NonetTest;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepStage;
import io.nonet.topology.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NonetTest(fresh = true, acl = true)
class SnapshotsIT {
    private final List<String> failed = new CopyOnWriteArrayList<>();

    @Test
    void areSavedAndRestoredAlthoughTheLeaderIsLost(RunningCluster cluster, @TempDir Path folder) {
        // Nomad saves a snapshot without asking its followers.
        deposeTheLeaderDuring(cluster, cluster.systems().consul(), "snapshot save");
        cluster.systems().all().forEach(system -> deposeTheLeaderDuring(cluster, system, "snapshot restore"));
        write(cluster, "saved");
        ClusterSnapshots.on(cluster).save(folder);
        write(cluster, "later");

        ClusterSnapshots.on(cluster).restore(folder, Snapshots.ForeignJobs.STARTED);

        assertThat(failed).as("commands that failed").hasSizeGreaterThanOrEqualTo(3);
        assertThat(cluster.shell(cluster.systems().consul().servers().get(0)).run("consul kv get key"))
                .contains("saved");
        assertThat(cluster.nomad().variables().read("key").map(Variable::items)).contains(Map.of("key", "saved"));
    }

    /** Freezes the followers from the first start of a command until its end. */
    private void deposeTheLeaderDuring(RunningCluster cluster, AgentSystem system, String command) {
        String file = "/" + system.agent().label() + ".snap";
        Service service = Service.of(system.agent());
        AtomicBoolean first = new AtomicBoolean(true);
        List<NodeSpec> frozen = new CopyOnWriteArrayList<>();
        cluster.timeline().addListener(seen -> {
            if (seen.observation() instanceof Step step
                    && step.description().contains(command)
                    && step.description().endsWith(file)) {
                if (step.stage() == StepStage.FAILED) {
                    failed.add(step.description());
                }
                frozen.forEach(node -> cluster.machines().of(node).services().resume(service));
                frozen.clear();
                if (first.getAndSet(false)) {
                    system.servers().stream()
                            .filter(node -> !step.description().startsWith("on " + node.name() + ":"))
                            .forEach(frozen::add);
                    frozen.forEach(
                            node -> cluster.machines().of(node).services().pause(service));
                }
            }
        });
    }

    private static void write(RunningCluster cluster, String value) {
        cluster.shell(cluster.systems().consul().servers().get(0)).run("consul kv put key " + value);
        cluster.nomad().variables().put("key", Map.of("key", value));
    }
}
