package io.nonet.scenarios.trial;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.topology.Driver;
import io.nonet.trial.internal.run.KnownGoodJob;
import java.util.List;

/** Two jobs, of which {@code NAME-web} calls {@code NAME-db}. */
final class Stacks {
    private Stacks() {}

    /**
     * The files, that of {@code db} first.
     *
     * @param kind {@code raw_exec}, {@code docker}, or {@code bridge}, whose services Nomad lists
     */
    static List<JobFile> of(RunningCluster cluster, String name, String kind, boolean isCareful) {
        if (kind.equals("docker")) {
            var unused = KnownGoodJob.of(Driver.DOCKER).prepare(cluster, cluster.machines());
        }
        JobFile file = ShippedJobFiles.read("stack")
                .withVariable("name", name)
                .withVariable("careful", String.valueOf(isCareful));
        JobFile ofKind = kind.equals("bridge")
                ? file.withVariable("mode", kind).withVariable("provider", "nomad")
                : file.withVariable("driver", kind);
        return List.of(ofKind.withVariable("part", "db"), ofKind.withVariable("part", "web"));
    }
}
