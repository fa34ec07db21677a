package io.nonet.docker.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.Provisioner.Leftover;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Container;
import org.testcontainers.utility.PathUtils;

/**
 * Finds the Docker resources and files that killed Nonet processes have left behind. Each of these has the {@linkplain Owner#mark mark} of
 * a process that has certainly ended. Resources that are meant to stay lose their mark, so a missing label or file never leads to a
 * removal. Nobody here can see a process of another container or host; there the end of a cluster's {@link RelayContainer} tells.
 *
 * @param temporaryFiles the folder for temporary files
 */
record Leftovers(DockerClient docker, Path workingDirectory, Path temporaryFiles) {
    /** A killed process may still have a call under way, and another launch may be removing the same cluster. */
    private static final int ROUNDS = 5;

    private static final Duration LONGEST_WORK = Duration.ofHours(1);

    /** Costs three calls to the engine if there are none. */
    List<Leftover> find() {
        List<Leftover> found = new ArrayList<>();
        List<String> clusters = new ArrayList<>();
        ClusterResources marked = ClusterResources.withLabel(docker, "", Labels.PROCESS);
        for (ClusterResources cluster : marked.byCluster()) {
            if (isAbandoned(cluster)) {
                clusters.add(cluster.cluster());
                found.add(new Leftover("cluster " + cluster.cluster(), () -> remove(cluster)));
            }
        }
        for (Container helper : marked.containers()) {
            Map<String, String> labels = helper.getLabels();
            if (!labels.containsKey(Labels.CLUSTER) && hasLostItsProcess(helper)) {
                found.add(new Leftover("a temporary container", () -> Removal.ofContainer(docker, helper.getId())));
            }
        }
        // Ryuk removes the cluster of a killed test, but not its keys.
        for (Path folder : folders(workingDirectory.toAbsolutePath().resolve(".nonet"), "*")) {
            ClusterDirectory directory = new ClusterDirectory(folder);
            String name = String.valueOf(folder.getFileName());
            if (directory.isAbandoned()
                    && !clusters.contains(name)
                    && ClusterResources.find(docker, name).count() == 0) {
                found.add(new Leftover("the folder " + folder, directory::delete));
            }
        }
        for (Path folder : folders(temporaryFiles, "nonet-*")) {
            if (Owner.hasEnded(String.valueOf(folder.getFileName())) && Files.isWritable(folder)) {
                found.add(new Leftover("the folder " + folder, () -> PathUtils.recursiveDeleteDir(folder)));
            }
        }
        return found;
    }

    private boolean hasLostItsProcess(Container helper) {
        String mark = helper.getLabels().getOrDefault(Labels.PROCESS, "");
        return Owner.hasEnded(mark) || (Owner.isElsewhere(mark) && hasLongStood(helper));
    }

    private boolean isAbandoned(ClusterResources cluster) {
        // The network comes before the volume that marks the cluster as temporary, and goes after it.
        boolean isOnlyANetwork =
                cluster.containers().isEmpty() && cluster.volumes().isEmpty();
        if (cluster.count() == 0 || !(isOnlyANetwork || cluster.isTemporary())) {
            return false;
        }
        if (cluster.marks().stream().allMatch(Owner::hasEnded)) {
            // Cloned hosts that share an engine cannot tell their marks apart.
            return cluster.relay().filter(this::hasStreams).isEmpty();
        }
        return cluster.marks().stream().allMatch(mark -> Owner.hasEnded(mark) || Owner.isElsewhere(mark))
                && cluster.relay()
                        .filter(relay -> "exited".equals(relay.getState()) || hasLongStood(relay))
                        .isPresent();
    }

    private boolean hasStreams(Container relay) {
        try {
            return "running".equals(relay.getState())
                    && docker.topContainerCmd(relay.getId()).exec().getProcesses().length > 1;
        } catch (DockerException e) {
            return false;
        }
    }

    /** Whether it does not run, and is older than any work that needs such a container. By the engine's clock, which may differ from ours. */
    private boolean hasLongStood(Container container) {
        return !"running".equals(container.getState())
                && OffsetDateTime.parse(requireNonNull(docker.infoCmd().exec().getSystemTime()))
                                        .toEpochSecond()
                                - container.getCreated()
                        > LONGEST_WORK.toSeconds();
    }

    private void remove(ClusterResources abandoned) {
        Optional<Lease> lease = abandoned.lease();
        for (int round = 1; round <= ROUNDS; round++) {
            ClusterResources now = ClusterResources.find(docker, abandoned.cluster());
            // Another launch may have removed it, and given its name to a new cluster.
            if (now.count() == 0 || (now.lease().isPresent() && !now.lease().equals(lease))) {
                return;
            }
            // First, while the name is still taken.
            now.lease()
                    .map(Lease::directory)
                    .filter(Path::isAbsolute)
                    .map(ClusterDirectory::new)
                    .filter(directory -> !directory.hasDroplets())
                    // In another container, the same path may be that of another cluster.
                    .filter(directory -> abandoned.marks().stream()
                            .allMatch(mark -> !Owner.isElsewhere(mark) || directory.isMarkedBy(mark)))
                    .ifPresent(ClusterDirectory::delete);
            try {
                now.removeAll(docker);
            } catch (EnvironmentUnusableException e) {
                if (round == ROUNDS) {
                    throw e;
                }
            }
        }
    }

    private static List<Path> folders(Path parent, String glob) {
        List<Path> folders = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent, glob)) {
            entries.forEach(folders::add);
        } catch (IOException | DirectoryIteratorException e) {
            return List.of();
        }
        return folders.stream()
                .filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }
}
