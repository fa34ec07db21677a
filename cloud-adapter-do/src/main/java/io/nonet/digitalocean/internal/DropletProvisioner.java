package io.nonet.digitalocean.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Capability;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Place;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import io.nonet.digitalocean.internal.setup.MachineSetUp.Programs;
import io.nonet.digitalocean.internal.ssh.OperatorKey;
import io.nonet.digitalocean.internal.ssh.SshAccess;
import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import io.nonet.digitalocean.internal.ssh.SshLink;
import io.nonet.digitalocean.internal.ssh.SshMachine;
import io.nonet.digitalocean.internal.ssh.SshMachine.Installer;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Launches, finds and removes clusters whose machines are DigitalOcean droplets.
 *
 * <p>{@link #reserve} already creates the droplets, since their addresses are unknown before; {@link #launch} sets them up. Existing
 * clusters are found by their {@link LocalState} in the working directory. {@link DigitalOcean#runs} finds them from any computer,
 * but without the SSH key it can only remove them. Safe for use by several threads.
 */
public final class DropletProvisioner implements Provisioner, AutoCloseable {
    /** A droplet becomes active some time before its SSH server listens. */
    private static final Duration FIRST_ANSWER_LIMIT = Duration.ofMinutes(3);

    private final Supplier<DigitalOcean> connect;
    private final Path workingDirectory;
    private final Map<String, String> environment;
    private final Optional<Launch> launch;
    /** The programs for clusters that other processes have launched. */
    private final Map<Binaries, Programs> programs = new ConcurrentHashMap<>();
    /** The open connections by cluster, shared by all callers. Also the lock for changes to it. */
    private final Map<String, Connections> connections = new ConcurrentHashMap<>();

    private final Map<LocalState, FirewallUpdate> firewalls = new ConcurrentHashMap<>();

    private volatile @Nullable CompletableFuture<Void> programsPrepared;
    private @Nullable DigitalOcean account;

    private record Launch(Quote quote, OperatorAddress operator, MachineSetUp setUp, Optional<Budget> budget) {}

    private record Connections(RunId run, SshAccess access, List<SshMachine> machines) {}

    private DropletProvisioner(
            Supplier<DigitalOcean> connect,
            Path workingDirectory,
            Map<String, String> environment,
            Optional<Launch> launch) {
        this.connect = connect;
        this.workingDirectory = workingDirectory;
        this.environment = environment;
        this.launch = launch;
    }

    /**
     * Finds and removes clusters, but cannot launch any.
     *
     * @param account called once, when the account is needed
     * @param workingDirectory the folder that contains {@code .nonet/}
     */
    public static DropletProvisioner of(Supplier<DigitalOcean> account, Path workingDirectory) {
        return of(account, workingDirectory, Map.of());
    }

    /** Works like the overload above, but with environment variables, which name the mirrors, the cache and the operator's address. */
    static DropletProvisioner of(
            Supplier<DigitalOcean> account, Path workingDirectory, Map<String, String> environment) {
        return new DropletProvisioner(account, workingDirectory, environment, Optional.empty());
    }

    /**
     * Can also launch one cluster.
     *
     * @param quote the checked plan; the user has accepted its price
     * @param operator the only address that may connect to the droplets
     */
    public static DropletProvisioner launching(
            DigitalOcean account, Path workingDirectory, Quote quote, OperatorAddress operator, MachineSetUp setUp) {
        return launching(account, workingDirectory, quote, operator, setUp, Optional.empty());
    }

    /** Works like the overload above, but for a cluster that ends when a budget is used up. */
    static DropletProvisioner launching(
            DigitalOcean account,
            Path workingDirectory,
            Quote quote,
            OperatorAddress operator,
            MachineSetUp setUp,
            Optional<Budget> budget) {
        return new DropletProvisioner(
                () -> account, workingDirectory, Map.of(), Optional.of(new Launch(quote, operator, setUp, budget)));
    }

    /** The account; always the same object, since it limits the rate of its own calls only. */
    public synchronized DigitalOcean account() {
        DigitalOcean known = account == null ? connect.get() : account;
        account = known;
        return known;
    }

    @Override
    public Place place() {
        return new Place("digitalocean", Set.of(Capability.UPGRADES));
    }

    /** Builds the machine images for a cluster whose programs are uploaded. Other clusters need nothing. */
    @Override
    public void prepare(Topology topology, Consumer<String> progress) {
        state(topology.name()).read().ifPresent(cluster -> programs(cluster).build(topology, progress));
    }

    /** A cluster gets new programs in the way in which it got its first ones. */
    private Programs programs(DropletCluster cluster) {
        return launch.filter(planned -> planned.quote().plan().run().equals(cluster.run()))
                .map(planned -> planned.setUp().programs())
                .orElseGet(() -> programs.computeIfAbsent(cluster.binaries(), way -> way.programs(environment)));
    }

    @Override
    public Optional<String> region(String cluster) {
        return state(cluster).read().map(DropletCluster::region);
    }

    @Override
    public Addresses reserve(Topology topology, Lease lease) {
        Launch planned = requireLaunch();
        Quote quote = planned.quote();
        LaunchPlan plan = quote.plan();
        LocalState state = state(topology.name());
        state.requireFreeName();
        programsPrepared = CompletableFuture.runAsync(
                () -> planned.setUp().programs().prepare(topology), Thread::startVirtualThread);
        OperatorKey key = OperatorKey.generate();
        DropletCluster cluster = new DropletCluster(
                plan.run(),
                plan.region(),
                quote.hourly(),
                lease,
                plan.topology(),
                quote.range(),
                Binaries.of(planned.setUp().programs()),
                Optional.of(planned.operator()),
                List.of(),
                false);
        state.create(cluster, key);
        try {
            startReaper(planned, lease);
            return save(state, cluster.withDroplets(account().up(quote, planned.operator(), key.publicLine())));
        } catch (RuntimeException | Error e) {
            // While the run may have resources left, nonet down needs its ID from the local state.
            if (!account().mayHaveResources(plan.run())) {
                try {
                    state.delete();
                } catch (EnvironmentUnusableException notDeleted) {
                    e.addSuppressed(notDeleted);
                }
            }
            throw e;
        }
    }

    /** Before anything is created. Until it is {@linkplain #keep kept}, every cluster ends with this process. */
    private void startReaper(Launch planned, Lease lease) {
        LaunchPlan plan = planned.quote().plan();
        account().reapers().ifPresent(reapers -> {
            try {
                reapers.watch(new RunEnd(
                        plan.run(),
                        project(),
                        plan.expires(),
                        Optional.of(lease.owner()),
                        planned.budget(),
                        reapers.fingerprint()));
            } catch (EnvironmentUnusableException e) {
                reapers.removed(plan.run(), true);
                throw e;
            }
        });
    }

    /** Saves created droplets. Removes them if that fails, if their addresses are unusable, or if they have no reaper. */
    private Addresses save(LocalState state, DropletCluster created) {
        try {
            Addresses addresses = created.addresses();
            account().reapers().ifPresent(reapers -> reapers.requireRunning(created.run()));
            state.write(created);
            return addresses;
        } catch (RuntimeException e) {
            EnvironmentUnusableException failure = new EnvironmentUnusableException(
                    "The droplets of run " + created.run() + " were created but cannot be used: " + e.getMessage(),
                    "Fix this problem, and launch again.",
                    e);
            account().undo(created.run(), created.hourly(), failure);
            throw failure;
        }
    }

    @Override
    public void giveUp() {
        account().cancelLaunches();
        // Closing a single session would wait until it is connected.
        connections.values().forEach(known -> known.access().close());
    }

    @Override
    public List<Machine> launch(
            Topology topology,
            Addresses addresses,
            Lease lease,
            Function<NodeSpec, List<MachineFile>> files,
            Consumer<NodeSpec> started) {
        DropletCluster cluster = state(topology.name())
                .read()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "The folder of cluster " + topology.name() + " disappeared during its launch.",
                        "Another process has removed it; launch again."));
        List<SshMachine> machines = machines(cluster);
        setUp(
                machines,
                topology,
                FIRST_ANSWER_LIMIT,
                requireNonNull(programsPrepared, "reserve() was not called"),
                files,
                started);
        return List.copyOf(machines);
    }

    /**
     * Sets up all machines in parallel, each as soon as it answers over SSH. Returns once all have started their services.
     *
     * @param firstAnswerLimit how long a machine may take to answer
     * @param prepared the end of {@link MachineSetUp.Programs#prepare}, for which every machine waits
     * @throws EnvironmentUnusableException if one cannot be set up; after the set-up of all others has ended
     */
    void setUp(
            List<SshMachine> machines,
            Topology topology,
            Duration firstAnswerLimit,
            CompletableFuture<Void> prepared,
            Function<NodeSpec, List<MachineFile>> files,
            Consumer<NodeSpec> started) {
        Launch planned = requireLaunch();
        AtomicBoolean anyAnswered = new AtomicBoolean();
        Parallel.forEach(machines, machine -> {
            try {
                machine.awaitAnswer(firstAnswerLimit);
                anyAnswered.set(true);
                prepared.join();
                planned.setUp().run(machine, topology, () -> files.apply(machine.node()));
                started.accept(machine.node());
            } catch (MachineException e) {
                String remedy = "No droplet has answered. Their firewall allows connections only from "
                        + planned.operator().cidr() + "; if this is not the public address of this host,"
                        + " launch again with --operator ADDRESS, or with the variable NONET_OPERATOR.";
                throw new EnvironmentUnusableException(
                        "Cannot set up the droplet of " + e.getMessage(),
                        anyAnswered.get() ? "Launch again." : remedy,
                        e);
            }
        });
    }

    private Launch requireLaunch() {
        return launch.orElseThrow(
                () -> new IllegalStateException("This provisioner can find clusters, but not launch them"));
    }

    @Override
    public void complete(String cluster) {
        LocalState state = state(cluster);
        state.read().map(DropletCluster::asComplete).ifPresent(state::write);
    }

    /** Lets a cluster of {@code nonet up} outlive this process, until it expires. Does nothing for other clusters. */
    @Override
    public void keep(String cluster) {
        state(cluster)
                .read()
                .filter(known -> known.lease().detached())
                .ifPresent(known -> account().reapers().ifPresent(reapers -> reapers.detach(known.run())));
    }

    /**
     * Checks that no cluster of this folder has this name yet.
     *
     * @throws EnvironmentUnusableException if one has; names its run, or the folder with its certificates
     */
    public void requireFreeName(String cluster) {
        state(cluster).requireFreeName();
    }

    /** Whether a cluster is on DigitalOcean, according to its folder. */
    public boolean has(String cluster) {
        return state(cluster).exists();
    }

    /**
     * This provisioner if it {@linkplain #has has} the cluster; else empty.
     *
     * @throws EnvironmentUnusableException if the cluster has expired
     */
    public Optional<Provisioner> holding(String cluster, Instant now) {
        if (!has(cluster)) {
            return Optional.empty();
        }
        requireCurrent(cluster, now);
        return Optional.of(this);
    }

    @Override
    public Optional<ProvisionedCluster> find(String cluster) {
        return state(cluster).read().map(this::toCluster);
    }

    @Override
    public List<ProvisionedCluster> list() {
        return LocalState.all(workingDirectory).stream()
                .flatMap(state -> find(state).stream())
                .toList();
    }

    /** Finds a cluster. If its state or key cannot be read, the cluster is incomplete, but exists and costs money. */
    private Optional<ProvisionedCluster> find(LocalState state) {
        try {
            return state.read().map(this::toCluster);
        } catch (EnvironmentUnusableException e) {
            return Optional.of(
                    new ProvisionedCluster(state.name(), Optional.empty(), Optional.empty(), List.of(), false));
        }
    }

    private ProvisionedCluster toCluster(DropletCluster cluster) {
        return new ProvisionedCluster(
                cluster.run().cluster(),
                Optional.of(cluster.topology()),
                Optional.of(cluster.lease()),
                List.copyOf(machines(cluster)),
                cluster.complete());
    }

    /** A cluster's machines. They are the same objects each time, so that callers share their SSH sessions. */
    private List<SshMachine> machines(DropletCluster cluster) {
        String name = cluster.run().cluster();
        synchronized (connections) {
            Connections known = connections.get(name);
            if (known != null
                    && known.run().equals(cluster.run())
                    && known.machines().size() == cluster.droplets().size()) {
                return known.machines();
            }
            disconnect(name);
            if (cluster.droplets().isEmpty()) {
                return List.of();
            }
            LocalState state = state(name);
            // Once the launch is complete, the host keys of all machines are known, and no new one is accepted.
            SshAccess access = new SshAccess(OperatorKey.read(state.keyFile()), state.hostKeys(), !cluster.complete());
            access.onSilence(firewallUpdate(state)::startIfDue);
            Installer installer = (machine, agent, version) -> programs(cluster).add(machine, agent, version);
            List<SshMachine> machines = cluster.droplets().stream()
                    .map(droplet -> new SshMachine(
                            cluster.topology(),
                            droplet.node(),
                            droplet.privateAddress(),
                            new SshLink(access, new SshAddress(droplet.publicAddress(), SshAddress.STANDARD_PORT)),
                            state.recording(droplet.node(), on -> account().power(droplet, on)),
                            Optional.of(installer)))
                    .toList();
            connections.put(name, new Connections(cluster.run(), access, machines));
            return machines;
        }
    }

    private FirewallUpdate firewallUpdate(LocalState state) {
        return firewalls.computeIfAbsent(
                state, _ -> new FirewallUpdate(state, this::account, environment, OperatorAddress::ofThisComputer));
    }

    /** Closes the SSH sessions with a cluster's machines, and the tunnels through them. */
    private void disconnect(String cluster) {
        synchronized (connections) {
            Connections known = connections.remove(cluster);
            if (known != null) {
                known.access().close();
            }
        }
    }

    /** Closes all SSH sessions and tunnels; the clusters stay. */
    @Override
    public void close() {
        List.copyOf(connections.keySet()).forEach(this::disconnect);
    }

    @Override
    public int destroy(String cluster) {
        LocalState state = state(cluster);
        Optional<DropletCluster> known = state.read();
        if (known.isEmpty()) {
            return 0;
        }
        int removed = account().down(known.get().run());
        disconnect(cluster);
        state.delete();
        return removed;
    }

    /**
     * Deletes the local state of a run that was removed. If the state of a cluster with this name cannot be read, it is deleted once
     * the account has no run with this name: until then it may contain the SSH key of one.
     */
    public void forget(RunId run) {
        LocalState state = state(run.cluster());
        if (isOf(run, state)) {
            disconnect(run.cluster());
            state.delete();
            new ClusterDirectory(state.path()).delete();
        }
    }

    private boolean isOf(RunId run, LocalState state) {
        try {
            return state.read().filter(known -> known.run().equals(run)).isPresent();
        } catch (EnvironmentUnusableException unreadable) {
            return account().runs().stream()
                    .noneMatch(left -> left.run().cluster().equals(run.cluster()));
        }
    }

    /** The run of a cluster; empty if it has no local state. */
    public Optional<RunId> run(String cluster) {
        return state(cluster).read().map(DropletCluster::run);
    }

    /** The local state has only the price of all droplets together, so this takes them for equal. */
    @Override
    public Optional<BigDecimal> cost(String cluster, Instant until) {
        return state(cluster).read().map(known -> {
            int count = known.topology().nodes().size();
            BigDecimal each = known.hourly().divide(BigDecimal.valueOf(count), MathContext.DECIMAL64);
            return Quote.cost(
                    List.of(new Quote.Line(count, "any", each)),
                    Duration.between(known.run().started(), until));
        });
    }

    /** The names of this folder's clusters. Connects to nothing. */
    public List<String> names() {
        return LocalState.all(workingDirectory).stream()
                .filter(LocalState::exists)
                .map(LocalState::name)
                .toList();
    }

    /** The runs that were launched from this folder, even if its {@code .nonet/} was deleted. Needs the token, but connects to nothing. */
    public List<RunId> ownRuns() {
        return ownEnds().map(RunEnd::run).distinct().toList();
    }

    /** Returns those {@link #ownRuns} that should have ended by now, each with the reason. */
    public Map<RunId, String> dueRuns(Instant now) {
        Map<RunId, String> due = new LinkedHashMap<>();
        ownEnds().forEach(end -> end.due(now).ifPresent(why -> due.put(end.run(), why)));
        return due;
    }

    private Stream<RunEnd> ownEnds() {
        Stream<RunEnd> ofUser = account().reapers().stream().flatMap(reapers -> reapers.all().stream());
        return Stream.concat(
                LocalState.ends(project()).stream(),
                ofUser.filter(end -> end.project().equals(project())));
    }

    /** The price of a cluster, such as {@code $0.10716 an hour}; empty if it has no local state. */
    public Optional<String> price(String cluster) {
        return state(cluster).read().map(known -> Quote.dollars(known.hourly()) + " an hour");
    }

    /**
     * Checks that a cluster has not expired.
     *
     * @throws EnvironmentUnusableException if it has; says since when, what it costs, and how to remove it
     */
    public void requireCurrent(String cluster, Instant now) {
        state(cluster).read().ifPresent(known -> {
            if (known.lease().hasExpired(now)) {
                Duration expiredFor = Duration.between(known.lease().expires(), now);
                throw new EnvironmentUnusableException(
                        "Cluster " + cluster + " has expired: run " + known.run() + " ended " + expiredFor.toMinutes()
                                + " min ago. Its droplets cost " + Quote.dollars(known.hourly())
                                + " an hour until they are removed.",
                        "Remove it: nonet down --name " + cluster + ".");
            }
        });
    }

    /**
     * The arguments with which OpenSSH's {@code ssh} runs a command on a node as root. Nonet does not see whether that program gets through,
     * so it first makes sure that the firewall admits this computer.
     *
     * @throws io.nonet.topology.TopologyException if there is no such node
     */
    public List<String> sshArguments(String cluster, String node, List<String> command) {
        LocalState state = state(cluster);
        DropletCluster known = state.read()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "There is no cluster " + cluster + " on DigitalOcean.",
                        "nonet list shows the existing clusters."));
        NodeSpec spec = known.topology().node(node);
        String host = known.droplets().stream()
                .filter(droplet -> droplet.node().equals(spec))
                .map(NodeDroplet::publicAddress)
                .findFirst()
                .orElseThrow(() -> new MachineException(node, "it has no droplet yet"));
        firewallUpdate(state).runIfDue();
        return SshMachine.openSshArguments(state.keyFile(), state.hostKeys(), host, command);
    }

    private Path project() {
        return workingDirectory.toAbsolutePath().normalize();
    }

    private LocalState state(String cluster) {
        return LocalState.of(workingDirectory, cluster);
    }
}
