package io.nonet.cluster.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.support.internal.Utf8;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.file.TopologyFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which clusters belong to the folder in which a command or a test runs, and which one a name means there.
 *
 * <p>A cluster belongs to the folder from which it was launched, as its {@link Lease} says. If that is in a repository or has a build
 * file, it also belongs to the folders below, except those of a repository or a {@code nonet.yaml} of their own. A folder that was moved
 * takes its clusters along, and a copy gets none.
 *
 * <p>All projects share the names of an engine. So the {@linkplain #defaultName default name} gets a suffix if another project has taken
 * it, and it only ever means the project's own cluster.
 *
 * @param folder absolute, without symbolic links
 */
public record Project(Path folder) {
    private static final String USUAL_NAME = Topology.nineNodes().name();
    private static final List<String> TOPOLOGY_FILES = List.of("nonet.yaml", "nonet.yml");
    private static final List<String> BUILD_FILES =
            List.of("pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");
    private static final Pattern NAME_LINE = Pattern.compile("(?m)^name *:[ \\t]*[\"']?([^\\s\"']+)");

    /** With a dash and the suffix, a name has at most the 40 characters that a topology allows. */
    private static final int LONGEST_STEM = 33;

    private static final int SUFFIX_LENGTH = 6;

    public Project {
        folder = real(folder);
    }

    /** The name in this folder's {@code nonet.yaml}, else {@code nonet}. Never fails, whatever is in the file. */
    public String defaultName() {
        return TOPOLOGY_FILES.stream()
                .map(folder::resolve)
                .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                .findFirst()
                .filter(Files::isRegularFile)
                .flatMap(Project::nameIn)
                .orElse(USUAL_NAME);
    }

    private static Optional<String> nameIn(Path file) {
        try {
            String text = Utf8.forSearch(Files.readAllBytes(file));
            try {
                // The agents' configuration files do not matter for the name.
                return Optional.of(TopologyFile.parse(file.toString(), text, named -> "{}", like -> Optional.empty())
                        .name());
            } catch (TopologyFileException e) {
                // A typing error in another line must not make nonet down remove another cluster.
                return NAME_LINE
                        .matcher(text)
                        .results()
                        .findFirst()
                        .map(line ->
                                Topology.builder().name(line.group(1)).build().name());
            }
        } catch (IOException | TopologyException e) {
            return Optional.empty();
        }
    }

    /** Whether this name never means another project's cluster, even if the user types it. */
    public boolean isDefault(String name) {
        return name.equals(USUAL_NAME)
                || folders().stream().anyMatch(above -> name.equals(new Project(above).defaultName()));
    }

    /** The name that a default cluster of this folder gets while another project has the plain one. */
    public String withSuffix(String name) {
        return withSuffix(name, folder);
    }

    private static String withSuffix(String name, Path launchedIn) {
        String hash = UUID.nameUUIDFromBytes((launchedIn + "/" + name).getBytes(UTF_8))
                .toString();
        return name.substring(0, Math.min(name.length(), LONGEST_STEM)) + "-" + hash.substring(0, SUFFIX_LENGTH);
    }

    /** This project's cluster of a name, with or without a suffix; of several, the one that was launched nearest to this folder. */
    public Optional<ProvisionedCluster> find(Provisioner provisioner, String name) {
        Optional<ProvisionedCluster> exact = provisioner.find(name).flatMap(this::own);
        if (exact.flatMap(Project::folderOf).map(Project::real).equals(Optional.of(folder))) {
            return exact;
        }
        return find(Stream.concat(exact.stream(), provisioner.list().stream()).toList(), name);
    }

    /** Finds this project's cluster of a name among clusters that were listed before. */
    public Optional<ProvisionedCluster> find(List<ProvisionedCluster> clusters, String name) {
        return clusters.stream()
                .filter(cluster -> cluster.name().equals(name)
                        || folderOf(cluster)
                                .map(launchedIn -> withSuffix(name, launchedIn))
                                .equals(Optional.of(cluster.name())))
                .flatMap(cluster -> own(cluster).stream())
                .max(Comparator.comparingInt(
                        cluster -> folderOf(cluster).map(Path::getNameCount).orElse(-1)));
    }

    /** The cluster if it is this project's, with the present place of its files. One that does not know its folder is everybody's. */
    public Optional<ProvisionedCluster> own(ProvisionedCluster cluster) {
        if (folderOf(cluster).isEmpty()) {
            return Optional.of(cluster);
        }
        Lease lease = cluster.lease().orElseThrow();
        Path launchedIn = real(folderOf(cluster).orElseThrow());
        boolean hasFiles = Files.isDirectory(lease.directory());
        List<Path> folders = folders();
        // Containers that share an engine may each have another project at the same path.
        if (folders.contains(launchedIn) && (hasFiles || lease.owner().isOnThisHost())) {
            return Optional.of(cluster);
        }
        if (hasFiles || hasRun(launchedIn, lease)) {
            return Optional.empty();
        }
        return folders.stream()
                .filter(moved -> hasRun(moved, lease))
                .map(moved -> ClusterDirectory.of(moved, cluster.name()).path())
                .findFirst()
                .map(directory -> new Lease(lease.run(), lease.owner(), lease.detached(), lease.expires(), directory))
                .map(moved -> new ProvisionedCluster(
                        cluster.name(),
                        cluster.topology(),
                        Optional.of(moved.renewed()),
                        cluster.machines(),
                        cluster.complete()));
    }

    /** The id of a run is unique, so it tells a folder that was moved from one that has the stale files of an earlier cluster. */
    private static boolean hasRun(Path folder, Lease lease) {
        return !lease.run().isEmpty()
                && Files.isDirectory(folder.resolve("runs").resolve(lease.run()));
    }

    /** Whether this is the folder of another project, or one below it that belongs to it. */
    public boolean isPartOf(Project other) {
        return folders().contains(other.folder);
    }

    /** This folder, and those above it that are part of the same project. */
    private List<Path> folders() {
        Path home = real(Path.of(System.getProperty("user.home", "/")));
        List<Path> upwards = Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .takeWhile(above -> !above.equals(home) && above.getParent() != null)
                .toList();
        int count = 1;
        for (int i = 0; i < upwards.size(); i++) {
            boolean isTop = has(upwards.get(i), List.of(".git")) || has(upwards.get(i), TOPOLOGY_FILES);
            if (isTop || has(upwards.get(i), BUILD_FILES)) {
                count = i + 1;
            }
            if (isTop) {
                break;
            }
        }
        return upwards.isEmpty() ? List.of(folder) : upwards.subList(0, count);
    }

    private static boolean has(Path folder, List<String> files) {
        return files.stream().map(folder::resolve).anyMatch(Files::exists);
    }

    /**
     * The cluster that a user means who names it for removal: this project's, else one that no project has any more, or that of a test.
     * Empty if there is none of this name.
     *
     * @throws EnvironmentUnusableException if it is another project's
     */
    public Optional<ProvisionedCluster> findToRemove(Provisioner provisioner, String name) {
        return find(provisioner, name)
                .or(() -> provisioner.find(name).map(other -> {
                    boolean isOfATest = other.lease().filter(Lease::detached).isEmpty() && !isDefault(name);
                    if (!isOfATest && !hasLostItsProject(other)) {
                        throw new EnvironmentUnusableException(
                                ownerOf(other) + " Nothing was removed.",
                                isOfAnotherHost(other)
                                        ? "If nobody uses it any more, remove it with nonet sweep --all --name " + name
                                                + "."
                                        : "Check the name and your folder; nonet list shows the folder of each cluster.");
                    }
                    return other;
                }));
    }

    /** Whether the folder from which it was launched was deleted or moved. That of another host or container is only out of sight. */
    public static boolean hasLostItsProject(ProvisionedCluster cluster) {
        return folderOf(cluster).filter(Files::notExists).isPresent() && !isOfAnotherHost(cluster);
    }

    /** Whether it was launched on another host, or in another container. */
    public static boolean isOfAnotherHost(ProvisionedCluster cluster) {
        return cluster.lease().filter(lease -> !lease.owner().isOnThisHost()).isPresent();
    }

    /** A sentence that names the folder of another project's cluster. */
    public static String ownerOf(ProvisionedCluster cluster) {
        return "Cluster " + cluster.name() + " belongs to the project in "
                + folderOf(cluster).map(Path::toString).orElse("another folder")
                + cluster.lease()
                        .map(Lease::owner)
                        .filter(owner -> !owner.isOnThisHost())
                        .map(owner -> " on " + owner.host())
                        .orElse(hasLostItsProject(cluster) ? ", which was moved or deleted" : "")
                + ".";
    }

    /** The folder from which a cluster was launched; empty if its labels do not tell. */
    public static Optional<Path> folderOf(ProvisionedCluster cluster) {
        return cluster.lease()
                .map(Lease::directory)
                .filter(Path::isAbsolute)
                .map(Path::getParent)
                .filter(parent -> parent.endsWith(".nonet"))
                .map(Path::getParent);
    }

    private static Path real(Path folder) {
        Path absolute = folder.toAbsolutePath().normalize();
        try {
            return absolute.toRealPath();
        } catch (IOException e) {
            // It does not exist, but may be below a link.
            Path parent = absolute.getParent();
            return parent == null ? absolute : real(parent).resolve(parent.relativize(absolute));
        }
    }
}
