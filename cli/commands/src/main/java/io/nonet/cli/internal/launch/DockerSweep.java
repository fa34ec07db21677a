package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Project;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.Provisioner.Leftover;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Chooses what {@code nonet sweep} removes in Docker. */
record DockerSweep(Provisioner engine, Path workingDirectory, Clock clock) {
    /**
     * Removes nothing itself. Each result has its reason in its words.
     *
     * @param name of the only cluster to look at
     * @param all whether this project's clusters go even if they are in use or stopped
     * @param stays gets a sentence for each cluster that the user may expect to go, and that does not
     */
    List<Leftover> find(Optional<String> name, boolean all, Consumer<String> stays) {
        Project project = new Project(workingDirectory);
        Optional<String> only = name.map(typed ->
                project.find(engine, typed).map(ProvisionedCluster::name).orElse(typed));
        List<Leftover> killed = engine.leftovers(workingDirectory).stream()
                .filter(one -> only.isEmpty() || one.what().equals("cluster " + only.get()))
                .toList();
        List<Leftover> found = new ArrayList<>();
        killed.forEach(
                one -> found.add(new Leftover(one.what() + ": a killed command or test has left it", one.removal())));
        for (ProvisionedCluster listed : engine.list()) {
            String what = "cluster " + listed.name();
            if (!only.orElse(listed.name()).equals(listed.name())
                    || killed.stream().anyMatch(one -> one.what().equals(what))) {
                continue;
            }
            Optional<ProvisionedCluster> own = project.own(listed);
            ProvisionedCluster cluster = own.orElse(listed);
            boolean isNamed = name.filter(typed -> !project.isDefault(typed) || Project.isOfAnotherHost(cluster))
                    .isPresent();
            Optional<String> reason = unused(cluster);
            if (all && (own.isPresent() || isNamed)) {
                found.add(removal(cluster, reason.orElse("--all was given")));
            } else if (own.isEmpty() && !(reason.isPresent() && isNobodys(cluster, project))) {
                if (all || reason.isPresent()) {
                    stays.accept(Project.ownerOf(cluster) + " It stays.");
                }
            } else if (reason.isPresent() && isKept(cluster)) {
                stays.accept("Cluster " + cluster.name() + " stays with its data, although " + reason.get()
                        + ". ./nonet start" + NameOption.of(cluster.name()) + " renews its certificates.");
            } else if (reason.isPresent() && cluster.isStopped()) {
                stays.accept("Cluster " + cluster.name() + " is stopped, so it stays with its data.");
            } else if (reason.isPresent()) {
                found.add(removal(cluster, reason.get()));
            }
        }
        return found;
    }

    /** Why nobody uses a cluster; empty if somebody may. */
    private Optional<String> unused(ProvisionedCluster cluster) {
        if (cluster.lease().isEmpty()) {
            return cluster.complete()
                    ? Optional.empty()
                    : Optional.of("its launch did not finish, and its owner is unknown");
        }
        Lease lease = cluster.lease().get();
        Instant now = clock.instant();
        if (lease.hasExpired(now)) {
            return Optional.of("it " + HumanText.expiry(lease.expires(), now));
        }
        if (lease.owner().isAlive()) {
            return Optional.empty();
        }
        String owner = "process " + lease.owner().process();
        if (!cluster.complete()) {
            return Optional.of("its launch did not finish, and " + owner + ", which launched it, has ended");
        }
        return lease.detached() ? Optional.empty() : Optional.of("only " + owner + " used it, which has ended");
    }

    /**
     * Whether no other project can want an unused cluster that was not launched in this folder. Tests launch theirs in a folder below,
     * such as {@code build}. A folder that is gone may have been moved, or be in another container.
     */
    private boolean isNobodys(ProvisionedCluster cluster, Project project) {
        Lease lease = cluster.lease().orElseThrow();
        if (Project.hasLostItsProject(cluster) || Project.isOfAnotherHost(cluster)) {
            return !lease.detached() || !cluster.complete();
        }
        Path launchedIn = Project.folderOf(cluster).orElseThrow();
        return !lease.detached() && new Project(launchedIn).isPartOf(project);
    }

    /** Whether {@code nonet up} has launched it, so that it may have its user's data. */
    private static boolean isKept(ProvisionedCluster cluster) {
        return cluster.complete()
                && !cluster.machines().isEmpty()
                && cluster.lease().filter(Lease::detached).isPresent();
    }

    private Leftover removal(ProvisionedCluster cluster, String reason) {
        ClusterDirectory directory = cluster.lease()
                .map(lease -> new ClusterDirectory(lease.directory().toAbsolutePath()))
                .orElse(ClusterDirectory.of(workingDirectory, cluster.name()));
        return new Leftover("cluster " + cluster.name() + ": " + reason, () -> {
            engine.destroy(cluster.name());
            if (!directory.hasDroplets()) {
                directory.delete();
            }
        });
    }
}
