package io.nonet.cli.internal.launch;

import io.nonet.chaos.internal.workload.RepeatedWork;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.SecretMask;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.use.ClusterStatus;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterLauncher;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Evidence;
import io.nonet.cluster.internal.LaunchFailure;
import io.nonet.cluster.internal.LaunchedTopology;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Place;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.RemovalWatch;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.pipeline.internal.host.InterruptHandler;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Timer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;

/**
 * Launches a cluster for a command: records the run, shows the progress, and removes what was created if the launch fails or is
 * interrupted.
 *
 * @param images machine images by name, for the run record
 * @param keep whether to keep a cluster that does not become ready, for inspection
 * @param command the command line that repeats the launch
 */
public record Launch(
        CliContext context,
        Provisioner provisioner,
        Map<String, String> images,
        Topology topology,
        Duration lifetime,
        Duration limit,
        Keep keep,
        String command) {
    /** How often to try to remove a cluster: Docker may refuse, or finish creating something, while it is busy with the launch. */
    static final int ATTEMPTS_ON_DOCKER = 5;

    private static final Duration MESSAGE_INTERVAL = Duration.ofSeconds(10);

    public static Launch onDocker(
            CliContext context, Topology topology, Duration lifetime, Duration limit, Keep keep, String command) {
        context.warnOfDroplets();
        DockerProvisioner docker = context.engine().get();
        Map<String, String> images = Map.of("nonet/machine", docker.imageId(topology.versions()));
        return new Launch(context, docker, images, topology, lifetime, limit, keep, command);
    }

    /**
     * Launches the cluster, which stays.
     *
     * @param report called with the status of the ready cluster; until it returns, an interrupt removes the cluster
     * @throws EnvironmentUnusableException if the cluster cannot be launched here
     * @throws io.nonet.cluster.NotReadyException if it does not become ready in time
     */
    public void run(Consumer<ClusterStatus> report) {
        run(true, status -> {
            report.accept(status);
            return 0;
        });
    }

    /**
     * Launches the cluster for one task, and removes it afterwards, even if the task fails or this process is interrupted. Returns the
     * task's result. Throws what {@link #run} throws, also if the cluster cannot be removed.
     */
    public int runFor(IntSupplier task) {
        return run(false, status -> task.getAsInt());
    }

    /** @param stays whether the cluster stays; if not, the next launch removes it if this process is killed */
    private int run(boolean stays, ToIntFunction<ClusterStatus> whenReady) {
        // DropletProvisioner itself repeats a removal for minutes.
        int attempts = provisioner instanceof DockerProvisioner ? ATTEMPTS_ON_DOCKER : 1;
        try (InterruptibleProvisioner interruptible = new InterruptibleProvisioner(attempts)) {
            try {
                ClusterStatus status = launch(interruptible, stays);
                try {
                    return whenReady.applyAsInt(status);
                } finally {
                    if (!stays) {
                        interruptible.destroy(topology.name());
                        directory().delete();
                    }
                }
            } catch (RuntimeException | Error e) {
                interruptible.handler.blockIfEnding();
                Verdict verdict = e instanceof Judged judged ? judged.verdict() : Verdict.FAILED;
                finish(interruptible.record, verdict, String.valueOf(e.getMessage()), context.terminal());
                if (interruptible.reserved && !interruptible.isReplaced()) {
                    sayKept();
                }
                if (!interruptible.hasBegun) {
                    interruptible.record.folder().withdraw();
                }
                throw e;
            }
        }
    }

    private ClusterStatus launch(InterruptibleProvisioner interruptible, boolean stays) {
        RunRecord record = interruptible.record;
        LaunchProgress progress = new LaunchProgress(context.terminal(), topology);
        record.timeline().addListener(seen -> {
            if (!interruptible.handler.isEnding()) {
                progress.seen(seen);
            }
        });
        ClusterLauncher launcher =
                new ClusterLauncher(interruptible, context.clock(), stays, context.workingDirectory(), lifetime, limit);
        Instant expires = context.clock().instant().plus(lifetime);
        RepeatedWork ticks = RepeatedWork.start(Duration.ofSeconds(1), List.of(() -> {
            Duration sinceStart = record.timeline().since(0);
            // A launch that is refused at once shows no table.
            if (sinceStart.toSeconds() >= 2 && !interruptible.handler.isEnding() && !interruptible.isRemoving) {
                progress.tick(sinceStart);
            }
        }));
        Cluster cluster;
        try (ticks) {
            cluster = launcher.launch(topology, record.folder().runId(), record.timeline(), interruptible);
        }
        ClusterStatus status = ClusterStatus.ofReady(cluster, expires);
        interruptible.handler.blockIfEnding();
        finish(record, Verdict.PASSED, "the cluster is ready", context.terminal());
        return status;
    }

    /** Records the verdict. If the run file cannot be written, prints a message: the result is good without it. */
    public static void finish(RunRecord record, Verdict verdict, String reason, Terminal terminal) {
        try {
            record.finish(verdict, reason);
        } catch (RunFileException e) {
            terminal.say("nonet: " + e.getMessage());
        }
    }

    private void sayKept() {
        String price = context.droplets()
                .price(topology.name())
                .map(dollars -> ", and costs " + dollars + " until it is removed")
                .orElse("");
        context.terminal()
                .say("nonet: cluster " + topology.name() + " is kept" + price
                        + ". Inspect it with nonet status, logs and exec; remove it with nonet down --name "
                        + topology.name());
    }

    private ClusterDirectory directory() {
        return ClusterDirectory.of(context.workingDirectory(), topology.name());
    }

    /**
     * Passes calls on to the provisioner, and removes the cluster if this process is told to end during the launch. Saves the logs of a
     * cluster that does not become ready.
     *
     * <p>Each call that changes something is a {@linkplain InterruptHandler#step step}. After an interrupt no such call returns any more,
     * so that the launching thread creates and prints nothing while the cluster is being removed.
     */
    final class InterruptibleProvisioner implements Provisioner, LaunchFailure, AutoCloseable {
        final RunRecord record = RunRecord.start(
                context.workingDirectory().resolve("runs"),
                "up " + topology.name(),
                Optional.empty(),
                Optional.empty(),
                topology,
                images,
                command,
                context.clock());
        final InterruptHandler handler;
        private final int attempts;

        /** Whether the cluster's name is reserved for this launch, so that the cluster may be removed. */
        private volatile boolean reserved;

        /** Whether it was ever reserved; if not, the launch was refused. */
        private volatile boolean hasBegun;

        private volatile boolean isComplete;
        private volatile boolean isRemoving;
        /** What to print after an interrupt if the name is not reserved; a failed reservation may have left something. */
        private volatile String leftovers = "nothing was created";

        /**
         * Starts to record the launch and to handle interrupts.
         *
         * @param attempts how often to try to remove the cluster
         */
        InterruptibleProvisioner(int attempts) {
            this.attempts = attempts;
            this.handler = new InterruptHandler(this::cancelLaunch);
        }

        private void cancelLaunch(InterruptHandler signal) {
            Terminal terminal = context.terminal();
            terminal.say("nonet: interrupted; removing what this launch created ...");
            Timer message =
                    terminal.sayEvery(MESSAGE_INTERVAL, "nonet: still removing cluster " + topology.name() + " ...");
            try {
                // A task may still save the logs of a cluster that is complete.
                if (!isComplete) {
                    provisioner.giveUp();
                }
                signal.awaitStep();
                terminal.say("nonet: " + (reserved ? removeCluster() : leftovers));
            } finally {
                message.cancel();
            }
            finish(record, Verdict.INCONCLUSIVE, "interrupted", terminal);
        }

        boolean isReplaced() {
            return new RemovalWatch(
                            provisioner, topology.name(), record.folder().runId())
                    .isReplaced();
        }

        /** Returns a message that says whether the cluster was removed. */
        private String removeCluster() {
            for (int attempt = 1; ; attempt++) {
                try {
                    String cost = provisioner
                            .cost(topology.name(), context.clock().instant())
                            .map(dollars -> ". It has cost about $" + dollars + ".")
                            .orElse("");
                    int removed = provisioner.destroy(topology.name());
                    directory().delete();
                    return "removed cluster " + topology.name() + " (" + HumanText.count(removed, "resource")
                            + "); nothing is left" + cost;
                } catch (EnvironmentUnusableException | DigitalOceanException e) {
                    if (attempt >= attempts) {
                        return e.getMessage() + "\nnonet: some of it is left; remove it with nonet down --name "
                                + topology.name();
                    }
                }
            }
        }

        @Override
        public Place place() {
            return provisioner.place();
        }

        @Override
        public Optional<String> region(String name) {
            return provisioner.region(name);
        }

        @Override
        public Addresses reserve(Topology topology, Lease lease) {
            return handler.step(() -> {
                try {
                    Addresses addresses = provisioner.reserve(topology, lease);
                    reserved = true;
                    hasBegun = true;
                    if (lease.detached()) {
                        saveTopology(addresses);
                    }
                    return addresses;
                } catch (RuntimeException e) {
                    leftovers = String.valueOf(e.getMessage());
                    throw e;
                }
            });
        }

        private void saveTopology(Addresses addresses) {
            try {
                LaunchedTopology.write(record.folder(), topology, addresses, SecretMask::text);
            } catch (RunFileException | TopologyException e) {
                context.terminal().say("nonet: warning: the cluster's record lacks its topology: " + e.getMessage());
            }
        }

        @Override
        public List<Machine> launch(
                Topology topology,
                Addresses addresses,
                Lease lease,
                Function<NodeSpec, List<MachineFile>> files,
                Consumer<NodeSpec> started) {
            return handler.step(() -> provisioner.launch(
                    topology,
                    addresses,
                    lease,
                    node -> {
                        requireNotEnding();
                        return files.apply(node);
                    },
                    node -> {
                        requireNotEnding();
                        started.accept(node);
                    }));
        }

        /** Ends a launch before all machines have started. Nobody sees the exception, since {@link #launch} never returns. */
        private void requireNotEnding() {
            if (handler.isEnding()) {
                throw new IllegalStateException("The launch is being cancelled");
            }
        }

        @Override
        public void complete(String name) {
            handler.step(() -> {
                provisioner.complete(name);
                isComplete = true;
                return name;
            });
        }

        @Override
        public void keep(String name) {
            handler.step(() -> {
                provisioner.keep(name);
                return name;
            });
        }

        @Override
        public List<Leftover> leftovers(Path workingDirectory) {
            return provisioner.leftovers(workingDirectory);
        }

        @Override
        public Optional<ProvisionedCluster> find(String name) {
            return provisioner.find(name);
        }

        @Override
        public List<ProvisionedCluster> list() {
            return provisioner.list();
        }

        @Override
        public int destroy(String name) {
            isRemoving = true;
            return handler.step(() -> {
                int removed = provisioner.destroy(name);
                // From now on another cluster may have this name.
                reserved = false;
                return removed;
            });
        }

        @Override
        public void failed(Cluster cluster, RuntimeException cause) {
            handler.blockIfEnding();
            context.terminal()
                    .say("nonet: saving logs and other evidence in "
                            + record.folder().path());
            try {
                Evidence.collect(cluster, record.folder());
            } catch (RunFileException e) {
                context.terminal().say("nonet: some evidence could not be saved: " + e.getMessage());
            }
        }

        @Override
        public boolean keep() {
            return keep != Keep.NEVER;
        }

        @Override
        public void close() {
            handler.close();
        }
    }
}
