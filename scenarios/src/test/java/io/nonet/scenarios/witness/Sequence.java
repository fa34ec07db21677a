package io.nonet.scenarios.witness;

import static io.nonet.scenarios.workload.Polling.READY_AGAIN;
import static io.nonet.scenarios.workload.Polling.await;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.ClusterRun;
import io.nonet.junit.ReusableCluster;
import io.nonet.observe.Verdict;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Runs tests one after the other on a shared cluster, as the JUnit extension does, and checks that each finds that cluster as new. */
final class Sequence implements AutoCloseable {
    private final ReusableCluster shared;
    private final List<String> findings = new ArrayList<>();
    private final Map<String, Integer> tally = new TreeMap<>();

    /** The {@link Slate} of each cluster before its first test. */
    private final Map<String, Slate> asNew = new HashMap<>();

    private String last = "nothing";
    private boolean mustBeTheSame;

    Sequence(Path folder, Topology topology) {
        this.shared = new ReusableCluster(folder, topology);
    }

    /** @param isQuickToUndo whether the next test must get the same cluster */
    <T> T test(String name, boolean isQuickToUndo, Function<Cluster, T> body) {
        try (ClusterRun run = shared.begin("witness", name, 0, "")) {
            RunningCluster cluster = RunningCluster.of(run.borrow());
            long ready = cluster.timeline().nanos();
            boolean isNew = !asNew.containsKey(cluster.name());
            System.out.println(
                    (isNew ? "a new cluster" : "a reset") + " in " + ready / 1_000_000 + " ms; next: " + name);
            tally.merge(isNew ? "launches" : "resets", 1, Integer::sum);
            if (isNew && mustBeTheSame) {
                find("after " + last + ", the cluster was replaced");
            }
            if (isNew) {
                await("the first sync of each agent", READY_AGAIN)
                        .until(() -> cluster.consul()
                                .api()
                                .get("/v1/catalog/nodes")
                                .send()
                                .json()
                                .valueStream()
                                .noneMatch(node -> node.path("TaggedAddresses").isEmpty()));
            }
            Slate slate = Slate.of(cluster);
            slate.differencesFrom(asNew.computeIfAbsent(cluster.name(), _ -> slate))
                    .forEach(difference -> find("after " + last + ", " + difference));
            last = name;
            mustBeTheSame = isQuickToUndo;
            T result = body.apply(cluster);
            run.finish(Verdict.PASSED, name);
            return result;
        }
    }

    void leave(List<Litter> litter) {
        test(litter.toString(), litter.stream().allMatch(one -> one.isQuickToUndo), cluster -> {
            litter.forEach(one -> one.leaveIn(cluster));
            return litter;
        });
    }

    private void find(String finding) {
        System.out.println("LEFT: " + finding);
        findings.add(finding);
    }

    /** Runs one more test, so that the last one is checked, too. */
    List<String> findings() {
        leave(List.of());
        System.out.println(tally);
        return List.copyOf(findings);
    }

    @Override
    public void close() {
        shared.close();
    }
}
