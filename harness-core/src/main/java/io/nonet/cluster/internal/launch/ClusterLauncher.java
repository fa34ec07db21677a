package io.nonet.cluster.internal.launch;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.ClusterDifferences;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Project;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.RemovalWatch;
import io.nonet.cluster.internal.VersionCheck;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Observation;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.pki.internal.ClusterSecrets;
import io.nonet.topology.pki.internal.SecretsIssuer;
import io.nonet.topology.settings.internal.ConfigurationFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Launches clusters, for commands, tests and trials alike. {@link #launch} has the whole course. Thread-safe. */
public final class ClusterLauncher {
    /** Twenty times what a launch takes on two cores, because the host may be busy. A slow host gets longer; see {@code HostSpeed}. */
    public static final Duration DEFAULT_LIMIT = Duration.ofMinutes(2);

    private final ExistingClusters clusters;
    private final Provisioner provisioner;
    private final Set<LaunchGuard> underWay = ConcurrentHashMap.newKeySet();
    private volatile boolean wasInterrupted;

    public ClusterLauncher(ExistingClusters clusters) {
        this.clusters = clusters;
        this.provisioner = clusters.provisioner();
    }

    /**
     * Launches a cluster, and hands it over once it is ready. A launch that fails removes what it has created, unless the listener keeps that.
     * So does the end of the process, until {@code whenReady} has returned.
     *
     * @param whenReady gets the cluster. Closing that removes it, unless it is to stay
     * @throws EnvironmentUnusableException if it cannot be launched here, or the process is ending
     * @throws NotReadyException if it is not ready in time
     * @throws MachineException if an agent does not start with the user's configuration files; the message has its log
     */
    public <T> T launch(LaunchRequest request, LaunchListener listener, Function<RunningCluster, T> whenReady) {
        LaunchGuard guard = new LaunchGuard(clusters, listener);
        underWay.add(guard);
        try (guard) {
            VersionCheck.requireUsable(request.topology());
            request.topology().configuration().forEach(ConfigurationFiles::requireUsable);
            clusters.removeLeftovers(listener::note);
            Reservation reserved = reserveAName(request, listener, guard);

            boolean isHandedOver = false;
            try {
                List<Machine> machines = startMachines(reserved, listener, guard);
                guard.step(() -> saveKeys(reserved, listener));
                RunningCluster cluster = open(request, reserved, machines, guard);
                awaitReady(cluster, request.limit(), reserved.watch(), listener);
                complete(request, reserved.name(), guard);
                isHandedOver = true;
                return whenReady.apply(cluster);
            } catch (RuntimeException | Error e) {
                if (!isHandedOver) {
                    rollBack(reserved, listener, guard, e);
                }
                if (!guard.isEnding() && guard.hasCluster() && !reserved.watch().isReplaced()) {
                    listener.left();
                }
                throw e;
            }
        } finally {
            if (guard.isEnding()) {
                wasInterrupted = true;
            }
            underWay.remove(guard);
        }
    }

    /** A name and a network that belong to one launch, and the keys that are being made for them. */
    private record Reservation(
            Topology topology,
            Lease lease,
            Addresses addresses,
            Timeline timeline,
            Duration took,
            RemovalWatch watch,
            CompletableFuture<SecretsIssuer> issuer,
            CompletableFuture<ClusterSecrets> secrets) {
        String name() {
            return topology.name();
        }

        ClusterDirectory directory() {
            return new ClusterDirectory(lease.directory());
        }
    }

    private Reservation reserveAName(LaunchRequest request, LaunchListener listener, LaunchGuard guard) {
        String name = chooseName(request, listener);
        try {
            return reserve(request, name, listener, guard);
        } catch (EnvironmentUnusableException e) {
            // Another project may have taken the name at the same moment.
            String other =
                    name.equals(request.topology().name()) && !guard.isEnding() ? chooseName(request, listener) : name;
            if (other.equals(name)) {
                throw e;
            }
            return reserve(request, other, listener, guard);
        }
    }

    private String chooseName(LaunchRequest request, LaunchListener listener) {
        String wanted = request.topology().name();
        return switch (request.purpose()) {
            case KEPT -> clusters.isShared() ? nameInProject(wanted, listener) : wanted;
            case ONE_COMMAND -> wanted;
            case TEST -> "nonet-test-" + UUID.randomUUID().toString().substring(0, 8);
        };
    }

    /** Adds a suffix to the default name if another project has taken that. */
    private String nameInProject(String wanted, LaunchListener listener) {
        Project project = clusters.project();
        if (!project.isDefault(wanted)) {
            return wanted;
        }
        List<ProvisionedCluster> all = provisioner.list();
        Optional<ProvisionedCluster> own = project.find(all, wanted);
        if (own.isPresent()) {
            // The reservation will refuse it, and say what to do.
            return own.get().name();
        }
        Optional<ProvisionedCluster> other =
                all.stream().filter(cluster -> cluster.name().equals(wanted)).findFirst();
        if (other.isEmpty()) {
            return wanted;
        }
        String suffixed = project.withSuffix(wanted);
        listener.note(Project.ownerOf(other.get()) + " This folder gets cluster " + suffixed
                + ", which is the default of its commands.");
        return suffixed;
    }

    private Reservation reserve(LaunchRequest request, String name, LaunchListener listener, LaunchGuard guard) {
        Topology topology = request.topology().withName(name);
        LaunchListener.Run run = listener.begin(topology);
        Timeline timeline = run.timeline();
        provisioner.validateOnce(topology).forEach(warning -> timeline.record(Observation.Step.warning(warning)));
        Lease lease = new Lease(
                run.id(),
                Owner.current(),
                request.stays(),
                clusters.clock().instant().plus(request.lifetime()),
                ClusterDirectory.of(clusters.project().folder(), name).path());

        // The keys are made in the background, while the provisioner creates the network and the containers.
        var issuer = CompletableFuture.supplyAsync(
                () -> new SecretsIssuer(topology, request.lifetime(), clusters.clock()), Thread::startVirtualThread);
        long start = timeline.nanos();
        Addresses addresses = guard.reserve(topology, lease);
        Duration took = timeline.since(start);
        var secrets = issuer.thenApplyAsync(keys -> keys.issue(addresses), Thread::startVirtualThread);
        return new Reservation(
                topology,
                lease,
                addresses,
                timeline,
                took,
                new RemovalWatch(provisioner, name, run.id()),
                issuer,
                secrets);
    }

    private List<Machine> startMachines(Reservation reserved, LaunchListener listener, LaunchGuard guard) {
        Timeline timeline = reserved.timeline();
        guard.step(() -> {
            listener.reserved(reserved.addresses());
            if (listener.keep()) {
                clusters.keep(reserved.name());
            }
        });
        timeline.record(new Observation.Phase("reserve", reserved.took()));

        long start = timeline.nanos();
        // The provisioner asks for a node's files just before it starts the node. On Docker, MachineContainer sends
        // them as one line
        // of base64 to the script /usr/local/lib/nonet/machine in the image, which unpacks them.
        Function<NodeSpec, List<MachineFile>> files = node -> {
            guard.requireNotEnding();
            return NodeContents.files(
                    reserved.topology(),
                    node,
                    reserved.addresses(),
                    reserved.secrets().join());
        };
        Consumer<NodeSpec> started = node -> {
            guard.requireNotEnding();
            timeline.record(new Observation.NodeState(node.name(), Optional.empty(), Observation.State.STARTING));
        };
        List<Machine> machines = reserved.watch()
                .during(() -> guard.step(() -> provisioner.launch(
                        reserved.topology(), reserved.addresses(), reserved.lease(), files, started)));
        timeline.record(new Observation.Phase("machines", timeline.since(start)));
        return machines;
    }

    /** Writes the cluster's folder, by which other processes can use it. */
    private static void saveKeys(Reservation reserved, LaunchListener listener) {
        ClusterDirectory directory = reserved.directory();
        ClusterSecrets secrets = reserved.secrets().join();
        if (!listener.keep()) {
            directory.markTemporary();
        }
        directory.write(new Access(secrets.caCertificatePem(), secrets.operator()));
        directory.writeTokens(secrets.tokens());
        directory.writeAuthority(reserved.issuer().join().authority());
        directory.writeGossipKey(Agent.CONSUL, secrets.consulGossipKey());
        directory.writeGossipKey(Agent.NOMAD, secrets.nomadGossipKey());
        new ClusterDifferences(directory).launched(reserved.topology());
    }

    private RunningCluster open(
            LaunchRequest request, Reservation reserved, List<Machine> machines, LaunchGuard guard) {
        clusters.recordPlace(reserved.topology(), reserved.directory(), reserved.timeline());
        Runnable onClose = request.stays() ? () -> {} : () -> guard.remove(reserved.name());
        return new RunningCluster(
                reserved.topology(), provisioner, machines, reserved.directory(), reserved.timeline(), onClose);
    }

    private static void awaitReady(
            RunningCluster cluster, Duration limit, RemovalWatch watch, LaunchListener listener) {
        try {
            watch.during(() -> {
                new Boot(cluster).awaitReady(limit, limit.equals(DEFAULT_LIMIT));
                SettingsCheck.run(cluster, cluster.reports(), cluster.systems());
            });
        } catch (NotReadyException | MachineException e) {
            listener.failed(cluster, e);
            throw e;
        }
    }

    private void complete(LaunchRequest request, String name, LaunchGuard guard) {
        guard.complete(name);
        if (request.stays()) {
            guard.step(() -> clusters.keep(name));
        }
    }

    private static void rollBack(Reservation reserved, LaunchListener listener, LaunchGuard guard, Throwable cause) {
        if (guard.isEnding() || (listener.keep() && !reserved.watch().hasSeenRemoval())) {
            return;
        }
        try {
            Waiting.uninterruptibly(() -> {
                // After nonet down, another launch may have taken the name and the folder.
                if (!reserved.watch().isReplaced()) {
                    guard.remove(reserved.name());
                }
            });
        } catch (RuntimeException leftover) {
            cause.addSuppressed(leftover);
        }
    }

    /** Ends all launches that are under way, as the end of the process does, and returns once their clusters are removed. */
    public void interrupt() {
        Parallel.forEach(List.copyOf(underWay), LaunchGuard::interrupt);
    }

    /** Whether a launch was ended in that way, or is being ended. */
    public boolean isInterrupted() {
        return wasInterrupted || underWay.stream().anyMatch(LaunchGuard::isEnding);
    }
}
