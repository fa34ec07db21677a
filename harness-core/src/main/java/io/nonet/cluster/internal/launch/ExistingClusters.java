package io.nonet.cluster.internal.launch;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.Capability;
import io.nonet.cluster.internal.ClusterDifferences;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Place;
import io.nonet.cluster.internal.Project;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.RecordedFault;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Observation;
import io.nonet.observe.Timeline;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFiles;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.pki.internal.ClusterSecrets;
import io.nonet.topology.pki.internal.SecretsIssuer;
import io.nonet.topology.profiles.internal.AgentProfiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds, opens and removes the clusters of one provisioner.
 *
 * @param workingDirectory the folder that has {@code .nonet/<cluster>/}, with the operator's certificate
 */
public record ExistingClusters(Provisioner provisioner, Clock clock, Path workingDirectory) {

    /** One process may launch several clusters at once. */
    private static final Object LEFTOVERS_LOCK = new Object();

    public ExistingClusters {
        requireNonNull(provisioner, "provisioner");
        requireNonNull(clock, "clock");
        requireNonNull(workingDirectory, "workingDirectory");
    }

    /** Lets a cluster that this process has launched stay after this process has ended. */
    public void keep(String name) {
        ClusterDirectory.of(workingDirectory, name).keep();
        provisioner.keep(name);
    }

    /** Removes what killed commands and tests have left, as each launch does, and tells a sentence about each part. Fails only if no engine answers. */
    public void removeLeftovers(Consumer<String> told) {
        synchronized (LEFTOVERS_LOCK) {
            for (Provisioner.Leftover leftover : provisioner.leftovers(workingDirectory)) {
                String what = leftover.what() + ", which a killed command or test has left";
                try {
                    leftover.removal().run();
                    told.accept("Removed " + what + ".");
                } catch (EnvironmentUnusableException e) {
                    told.accept("Cannot remove " + what + ": " + e.getMessage());
                }
            }
        }
    }

    Project project() {
        return new Project(workingDirectory);
    }

    /** Records the provider, the features that it lacks, and the differences from a stock install. */
    void recordPlace(Topology topology, ClusterDirectory directory, Timeline timeline) {
        Place place = provisioner.place();
        timeline.record(new Observation.Placed(
                place.name(),
                place.lacks().stream().map(Capability::words).toList(),
                provisioner.region(topology.name()),
                AgentProfiles.of(topology).map(AgentProfiles::folder),
                new ClusterDifferences(directory).of(topology, place)));
    }

    /**
     * Connects to a running cluster by its name; closing the result does not remove it.
     *
     * @throws EnvironmentUnusableException if there is none, it is incomplete or stopped, or its certificates are missing
     */
    public RunningCluster attach(String name, Timeline timeline) {
        return attach(find(name), timeline);
    }

    /** Like {@link #attach(String, Timeline)}, for a cluster that was {@linkplain #find found} before. */
    public RunningCluster attach(ProvisionedCluster found, Timeline timeline) {
        Topology topology = found.topology().orElseThrow(() -> incomplete(found.name()));
        requireNotStopped(found);
        if (found.complete()
                && provisioner.nodes().isPresent()
                && !found.machines().isEmpty()) {
            topology.nodes().stream()
                    .filter(node -> found.machines().stream()
                            .noneMatch(machine -> machine.node().equals(node)))
                    .findFirst()
                    .ifPresent(node -> {
                        throw new EnvironmentUnusableException(
                                "Cluster " + found.name() + " is incomplete: the machine of " + node.name()
                                        + " is gone.",
                                "nonet node replace " + node.name() + " --name " + found.name()
                                        + " makes a new one; nonet down --name " + found.name()
                                        + " removes what is left of the cluster, with its data.");
                    });
        }
        if (!found.complete() || found.machines().size() < topology.nodes().size()) {
            throw incomplete(found.name());
        }
        // Fails now if the certificates are missing, not at the first call to an agent.
        directory(found).read();
        return open(found, timeline);
    }

    /**
     * Refuses a cluster in Docker whose machines are all off, unless faults keep each of them off. Droplets that seem off may only be busy.
     *
     * @throws EnvironmentUnusableException that names {@code nonet start}
     */
    public void requireNotStopped(ProvisionedCluster found) {
        if (isShared() && found.isStopped() && !isOffByFaults(found)) {
            throw new EnvironmentUnusableException(
                    "Cluster " + found.name() + " is stopped: all its machines are off, as after a reboot.",
                    "nonet start --name " + found.name() + " brings it back with its data.");
        }
    }

    private boolean isOffByFaults(ProvisionedCluster found) {
        List<String> cut = directory(found).readFaults().stream()
                .filter(fault -> fault.type().equals("machine"))
                .map(RecordedFault::node)
                .toList();
        return found.machines().stream()
                .allMatch(machine -> cut.contains(machine.node().name()));
    }

    /**
     * Connects to a cluster that may be incomplete. If its certificates are missing, the first call to an agent fails. Closing the result
     * does not remove the cluster.
     *
     * @throws EnvironmentUnusableException if its topology is unknown
     */
    public RunningCluster open(ProvisionedCluster found, Timeline timeline) {
        Topology topology = found.current()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "Only leftovers of cluster " + found.name() + " exist; its topology is unknown.",
                        "Remove them: nonet down --name " + found.name() + "."));
        recordPlace(topology, directory(found), timeline);
        return new RunningCluster(topology, provisioner, found.machines(), directory(found), timeline, () -> {});
    }

    /**
     * Replaces the expired certificates of all nodes and of the operator. Powers the machines off, and leaves them off.
     *
     * @throws EnvironmentUnusableException if the cluster is incomplete
     */
    public void renew(ProvisionedCluster cluster) {
        Topology topology = cluster.topology().orElseThrow(() -> incomplete(cluster.name()));
        Addresses addresses = provisioner
                .nodes()
                .map(nodes -> nodes.addresses(cluster.name()))
                .orElseGet(() -> Addresses.assign(topology, topology.subnet().orElseThrow()));
        SecretsIssuer issuer = new SecretsIssuer(topology, ClusterSecrets.DEFAULT_LIFETIME, clock);
        ClusterSecrets secrets = issuer.issue(addresses);
        Parallel.forEach(cluster.machines(), machine -> {
            machine.powerOff();
            machine.write(MachineFiles.certificates(machine.node(), secrets));
        });
        directory(cluster).writeAuthority(issuer.authority());
        // Last: if this is interrupted, the next start finds the expired certificate here and renews all again.
        directory(cluster).writeCertificates(new Access(secrets.caCertificatePem(), secrets.operator()));
    }

    /**
     * Removes a cluster with all its resources; returns whether there was anything to remove.
     *
     * @throws EnvironmentUnusableException if it belongs to another {@link Project}
     */
    public boolean destroy(String name) {
        Optional<ProvisionedCluster> found =
                isShared() ? project().findToRemove(provisioner, name) : provisioner.find(name);
        int removed = provisioner.destroy(found.map(ProvisionedCluster::name).orElse(name));
        ClusterDirectory folder = found.map(this::directory).orElse(ClusterDirectory.of(workingDirectory, name));
        folder.delete();
        return removed > 0;
    }

    /** Whether the provisioner also finds the clusters of other projects. That of droplets knows only those of its folder. */
    boolean isShared() {
        return provisioner.place().name().equals("docker");
    }

    /** The folder with the operator's certificate of a cluster, even if it was launched from another working directory. */
    public ClusterDirectory directory(ProvisionedCluster cluster) {
        return cluster.lease()
                .map(lease -> new ClusterDirectory(lease.directory().toAbsolutePath()))
                .orElse(ClusterDirectory.of(workingDirectory, cluster.name()));
    }

    /**
     * Finds a cluster by its name, complete or not. The default name only finds that of this {@link Project}.
     *
     * @throws EnvironmentUnusableException if there is none, or if its folder is gone; the message lists the existing clusters
     */
    public ProvisionedCluster find(String name) {
        if (!isShared()) {
            return provisioner.find(name).orElseThrow(() -> unknown(name));
        }
        Optional<ProvisionedCluster> own = project().find(provisioner, name);
        ProvisionedCluster found = own.or(() -> provisioner.find(name)).orElseThrow(() -> unknown(name));
        Path files = directory(found).path();
        boolean lacksFiles = found.complete() && found.lease().isPresent() && !Files.isDirectory(files);
        if (own.isEmpty() && (lacksFiles || !found.complete() || project().isDefault(name))) {
            throw new EnvironmentUnusableException(
                    "This folder has no cluster " + name + ". " + Project.ownerOf(found),
                    project().isDefault(name)
                            ? "Launch one for this folder with nonet up, or run the command in that project's folder."
                            : "Run the command in that project's folder, or choose another cluster.");
        }
        if (lacksFiles) {
            throw new EnvironmentUnusableException(
                    "Cluster " + found.name()
                            + (found.machines().stream().anyMatch(Machine::isUp) ? " runs" : " is stopped")
                            + ", but its folder " + files + " is gone, with its keys and its list of faults.",
                    "Put the folder back. If it is lost, remove the cluster and its data: nonet down --name "
                            + found.name() + ".");
        }
        return found;
    }

    private EnvironmentUnusableException unknown(String name) {
        List<String> known = provisioner.list().stream()
                .map(cluster -> cluster.name()
                        + (project().own(cluster).isPresent()
                                ? ""
                                : " (of " + Project.folderOf(cluster).orElseThrow() + ")"))
                .toList();
        return new EnvironmentUnusableException(
                "There is no cluster " + name + ". Existing clusters: "
                        + (known.isEmpty() ? "none" : String.join(", ", known)) + ".",
                "Launch it with nonet up --name " + name + ", or choose another with --name.");
    }

    private static EnvironmentUnusableException incomplete(String name) {
        return new EnvironmentUnusableException(
                "Cluster " + name
                        + " is incomplete: its launch is in progress or was interrupted, or parts of it were removed.",
                "If a launch is in progress, wait for it. Otherwise nonet down --name " + name
                        + " removes what is left.");
    }
}
