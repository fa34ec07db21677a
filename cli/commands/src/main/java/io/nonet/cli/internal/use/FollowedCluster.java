package io.nonet.cli.internal.use;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Project;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Timeline;
import java.time.Duration;
import java.util.Optional;

/** A cluster for a command that runs long, while others restart its machines, change its nodes and certificates, or remove it. */
final class FollowedCluster {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);

    private final CliContext context;
    private final Timeline timeline;
    private volatile RunningCluster cluster;
    private long lookedAt;

    /** @throws EnvironmentUnusableException if there is no such cluster */
    FollowedCluster(CliContext context, String name) {
        this.context = context;
        this.timeline = Timeline.start(context.clock());
        this.cluster = context.openUnexpired(name);
    }

    /** As it was at the last look. Thread-safe. */
    RunningCluster now() {
        return cluster;
    }

    /** The time since it was opened. Thread-safe. */
    long nanos() {
        return timeline.nanos();
    }

    /**
     * Looks at the cluster again, since something did not work; at most every two seconds.
     *
     * @throws EnvironmentUnusableException if it was removed
     */
    void lookAgain() {
        if (nanos() - lookedAt < BETWEEN_LOOKS.toNanos()) {
            return;
        }
        String name = cluster.name();
        ExistingClusters clusters = context.clustersOf(name);
        Optional<ProvisionedCluster> found = clusters.provisioner()
                .find(name)
                .map(any -> new Project(context.workingDirectory()).own(any).orElse(any))
                // Another project may have taken the name since.
                .filter(any -> clusters.directory(any).equals(cluster.directory()));
        lookedAt = nanos();
        if (found.isEmpty() || found.get().machines().isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Cluster " + name + " was removed.", "Launch it again with ./nonet up" + NameOption.of(name) + ".");
        }
        if (found.get().complete() && found.get().topology().isPresent()) {
            cluster = clusters.open(found.get(), Timeline.start(context.clock()));
        }
    }
}
