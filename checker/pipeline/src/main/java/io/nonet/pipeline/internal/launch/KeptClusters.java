package io.nonet.pipeline.internal.launch;

import io.nonet.cluster.internal.NamedVersions;
import io.nonet.cluster.internal.Parallel;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.junit.ReusableCluster;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The running clusters that the trial of one job leaves for the next job to reuse. For one thread. */
final class KeptClusters {
    private final Path workingDirectory;
    private final List<ReusableCluster> all = new ArrayList<>();
    private final List<ReusableCluster> free = new ArrayList<>();

    KeptClusters(Path workingDirectory) {
        this.workingDirectory = workingDirectory;
    }

    /**
     * Whether the reset of a cluster removes all that these jobs can do to it. It leaves the files on the nodes, and the settings of the
     * clients. Stand-ins write no files.
     */
    static boolean outlast(List<AdaptedJob> jobs) {
        return jobs.stream().allMatch(job -> {
            JobNeeds needs = job.file().needs();
            return needs.hostVolumes().isEmpty()
                    && needs.sharing().isEmpty()
                    && needs.registry().equals(JobNeeds.NONE.registry())
                    && (needs.standIns() || job.model().groups().stream().noneMatch(KeptClusters::mayWriteOnItsNode));
        });
    }

    private static boolean mayWriteOnItsNode(GroupBlock group) {
        return !group.volumes().isEmpty()
                || group.tasks().stream()
                        .anyMatch(task -> task.driver().equals("raw_exec")
                                || task.settings().get().privileges().privileged()
                                || task.mounts().stream()
                                        .anyMatch(mount -> !mount.source().matches("(\\./)?(local|secrets)(/.*)?")));
    }

    /** Begins a trial on clusters of these shapes: removes those that it will not take. */
    void keepFor(List<Topology> shapes) {
        List<Topology> wanted = new ArrayList<>(shapes);
        free.clear();
        for (ReusableCluster cluster : all) {
            if (wanted.remove(cluster.topology())) {
                free.add(cluster);
            }
        }
        all.removeAll(free);
        Parallel.forEach(all, ReusableCluster::close);
        all.clear();
        all.addAll(free);
    }

    /** One that is kept, or else one that its first run will launch. */
    ReusableCluster take(Topology shape) {
        Optional<ReusableCluster> kept =
                free.stream().filter(cluster -> fits(cluster, shape)).findFirst();
        if (kept.isPresent()) {
            free.remove(kept.get());
            return kept.get();
        }
        ReusableCluster added = new ReusableCluster(workingDirectory, shape);
        all.add(added);
        return added;
    }

    boolean has(Topology shape) {
        return all.stream().anyMatch(cluster -> fits(cluster, shape));
    }

    private static boolean fits(ReusableCluster cluster, Topology shape) {
        return cluster.topology().equals(shape) && NamedVersions.agree(cluster.topology(), shape);
    }

    void removeAll() {
        keepFor(List.of());
    }
}
