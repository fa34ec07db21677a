package io.nonet.digitalocean.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.IgnoredFolder;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.digitalocean.internal.ssh.OperatorKey;
import io.nonet.digitalocean.internal.ssh.SshAccess;
import io.nonet.digitalocean.internal.ssh.SshMachine.Power;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.support.internal.FileErrors;
import io.nonet.topology.NodeSpec;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files that this computer keeps for a cluster on DigitalOcean, in the cluster's folder: its run and droplets, the SSH key, and
 * the machines' host keys. Only their owner can read them (0600).
 *
 * <p>A cluster is on DigitalOcean if, and only if, its folder contains {@code droplets.json}.
 *
 * @param path the cluster's folder, which may also contain other files
 */
record LocalState(Path path) {
    private static final String CLUSTER = "droplets.json";
    private static final String KEY = "ssh-key";
    private static final String HOST_KEYS = "known_hosts";
    private static final String OFF = ".off";
    private static final String PART = ".part";

    static LocalState of(Path workingDirectory, String cluster) {
        return new LocalState(ClusterDirectory.of(workingDirectory, cluster).path());
    }

    /** The state of all clusters on DigitalOcean that were launched from a working directory, by name. */
    static List<LocalState> all(Path workingDirectory) {
        Path parent = workingDirectory.toAbsolutePath().normalize().resolve(".nonet");
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(parent)) {
            return folders.sorted()
                    .map(LocalState::new)
                    .filter(LocalState::exists)
                    .toList();
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot list " + parent + ": " + FileErrors.reason(e), "Check who owns it.", e);
        }
    }

    /** When the runs of a working directory end, as far as their state tells. Leaves out those whose state cannot be read. */
    static List<RunEnd> ends(Path workingDirectory) {
        List<RunEnd> ends = new ArrayList<>();
        for (LocalState state : all(workingDirectory)) {
            try {
                state.read().ifPresent(known -> {
                    Lease lease = known.lease();
                    Optional<Owner> owner = lease.detached()
                            ? Optional.empty()
                            : Optional.of(RunEnd.seenFromHere(lease.owner(), state.text("/lease/mark")));
                    ends.add(new RunEnd(known.run(), workingDirectory, lease.expires(), owner, Optional.empty(), ""));
                });
            } catch (EnvironmentUnusableException unreadable) {
                // A command that uses the cluster reports that.
            }
        }
        return ends;
    }

    /** Whether this is the state of that run. */
    boolean isOf(RunId run) {
        return text("/run").equals(run.toString());
    }

    /** One value of the description; empty if it cannot be read. It parses no topology, since a reaper lacks the libraries for that. */
    private String text(String pointer) {
        try {
            return new JsonMapper()
                    .readTree(Files.readString(path.resolve(CLUSTER)))
                    .at(pointer)
                    .asText();
        } catch (IOException e) {
            return "";
        }
    }

    boolean exists() {
        return Files.exists(path.resolve(CLUSTER));
    }

    Path hostKeys() {
        return path.resolve(HOST_KEYS);
    }

    Path keyFile() {
        return path.resolve(KEY);
    }

    /** A node's power switch that keeps a file while it is off, so that no process waits for the machine to answer. */
    Power recording(NodeSpec node, Power power) {
        Path off = path.resolve(node.name() + OFF);
        return new Power() {
            @Override
            public void turn(boolean on) {
                power.turn(on);
                try {
                    Files.deleteIfExists(off);
                    if (!on) {
                        OwnerOnly.write(off, new byte[0]);
                    }
                } catch (IOException e) {
                    throw EnvironmentUnusableException.unwritable("write in " + path, e);
                }
            }

            @Override
            public boolean isOff() {
                return Files.exists(off);
            }
        };
    }

    String name() {
        return requireNonNull(path.getFileName()).toString();
    }

    /**
     * Checks that no cluster has this name yet.
     *
     * @throws EnvironmentUnusableException if one has; names its run, or the folder with its certificates
     */
    void requireFreeName() {
        Optional<String> holder = read().map(known -> "run " + known.run() + " on DigitalOcean has this name");
        if (holder.isPresent() || Files.exists(new ClusterDirectory(path).certificate())) {
            throw new EnvironmentUnusableException(
                    "The name " + name() + " is in use: "
                            + holder.orElse("the certificates of another cluster are in " + path) + ".",
                    "Choose another with --name, or remove that cluster: nonet down --name " + name() + ".");
        }
    }

    /**
     * Creates the files of a new cluster.
     *
     * @throws EnvironmentUnusableException if another launch has created a cluster of this name in the meantime
     */
    void create(DropletCluster cluster, OperatorKey key) {
        try {
            IgnoredFolder.create(path);
            Path temporary = path.resolve(CLUSTER + "." + cluster.run());
            OwnerOnly.write(temporary, cluster.json().getBytes(UTF_8));
            try {
                // Unlike a move, a link never replaces an existing file.
                Files.createLink(path.resolve(CLUSTER), temporary);
            } finally {
                Files.delete(temporary);
            }
            write(key);
        } catch (FileAlreadyExistsException e) {
            throw new EnvironmentUnusableException(
                    "The name " + name() + " is in use: another launch has just begun.",
                    "Choose another with --name, or wait for it: nonet status --name " + name() + ".",
                    e);
        } catch (IOException e) {
            throw EnvironmentUnusableException.unwritable("write in " + path, e);
        }
    }

    /** Writes the SSH key; if that fails, the cluster does not exist. */
    private void write(OperatorKey key) throws IOException {
        try {
            // New droplets may have the addresses of an earlier cluster, but not its host keys.
            Files.deleteIfExists(hostKeys());
            key.write(keyFile());
        } catch (IOException e) {
            Files.delete(path.resolve(CLUSTER));
            throw e;
        }
    }

    /** Replaces the description of the cluster in one atomic step. */
    void write(DropletCluster cluster) {
        try {
            IgnoredFolder.create(path);
            OwnerOnly.replace(path.resolve(CLUSTER), PART, cluster.json().getBytes(UTF_8));
        } catch (IOException e) {
            throw EnvironmentUnusableException.unwritable("write in " + path, e);
        }
    }

    /**
     * Reads the description of the cluster; empty if it is not on DigitalOcean.
     *
     * @throws EnvironmentUnusableException if the file cannot be read, or is invalid
     */
    Optional<DropletCluster> read() {
        Path file = path.resolve(CLUSTER);
        try {
            return Optional.of(DropletCluster.read(Files.readString(file)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + file + ": " + e.getMessage(),
                    "You can still remove its droplets: nonet sweep --on digitalocean --older-than 0s --dry-run lists all"
                            + " runs, and nonet down --on digitalocean --run ID removes one.",
                    e);
        }
    }

    /** Deletes these files, and the folder if it is empty then. */
    void delete() {
        try {
            for (String suffix : List.of(SshAccess.HOST_KEYS_PART, SshAccess.HOST_KEYS_LOCK)) {
                Files.deleteIfExists(path.resolve(HOST_KEYS + suffix));
            }
            for (String file : List.of(KEY, HOST_KEYS, CLUSTER + PART, CLUSTER)) {
                Files.deleteIfExists(path.resolve(file));
            }
            deleteIn(path, "*" + OFF);
            deleteIn(new ClusterDirectory(path).tunnels(), "*");
            Files.deleteIfExists(new ClusterDirectory(path).tunnels());
        } catch (IOException e) {
            throw EnvironmentUnusableException.unremovable(path, e);
        }
        new ClusterDirectory(path).deleteIfEmpty();
    }

    private static void deleteIn(Path folder, String pattern) throws IOException {
        if (Files.exists(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, pattern)) {
                for (Path file : files) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
