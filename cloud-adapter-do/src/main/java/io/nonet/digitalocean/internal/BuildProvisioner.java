package io.nonet.digitalocean.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Place;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Launches the clusters of a build's tests on droplets, and removes them when its {@link Budget} is used up. Thread-safe. */
final class BuildProvisioner implements Provisioner {
    private static final Logger LOG = LoggerFactory.getLogger(BuildProvisioner.class);
    private static final Executor AFTER_A_WHILE =
            CompletableFuture.delayedExecutor(15, TimeUnit.SECONDS, Thread::startVirtualThread);

    private final DigitalOcean account;
    private final Path folder;
    private final BuildSettings settings;
    private final Budget budget;
    private final Clock clock;
    private final DropletProvisioner existing;

    /** By the names of their clusters. */
    private final Map<String, DropletProvisioner> launched = new ConcurrentHashMap<>();

    BuildProvisioner(DigitalOcean account, Path folder, BuildSettings settings, Budget budget, Clock clock) {
        this.account = account;
        this.folder = folder;
        this.settings = settings;
        this.budget = budget;
        this.clock = clock;
        this.existing = DropletProvisioner.of(() -> account, folder);
    }

    @Override
    public Place place() {
        return existing.place();
    }

    @Override
    public void prepare(Topology topology, Consumer<String> progress) {
        of(topology.name()).prepare(topology, progress);
    }

    @Override
    public Optional<String> region(String cluster) {
        return existing.region(cluster);
    }

    @Override
    public Addresses reserve(Topology topology, Lease lease) {
        MachineSetUp setUp = settings.setUp().apply(topology);
        RunId run = RunId.begin(topology.name(), clock);
        Function<Instant, LaunchPlan> plan = expires ->
                new LaunchPlan(run, expires, topology, settings.region(), settings.sizes(), Optional.empty());
        Quote quote = check(plan.apply(lease.expires()));
        OperatorAddress operator = settings.operator().get();
        Quote admitted = new Quote(plan.apply(budget.admit(quote)), quote.image(), quote.range(), quote.lines());
        LOG.info(
                "Run {} has {}. Its keys are in {}. The droplets are removed when this JVM ends, or at nonet.budget. {}",
                run,
                quote,
                lease.directory(),
                quote.ifComputerIsOff());
        DropletProvisioner own =
                DropletProvisioner.launching(account, folder, admitted, operator, setUp, Optional.of(budget));
        launched.put(topology.name(), own);
        watch(topology.name());
        try {
            return own.reserve(topology, lease);
        } catch (RuntimeException | Error e) {
            if (!account.mayHaveResources(run)) {
                forget(topology.name());
            }
            throw e;
        }
    }

    /** A wrong token, region or size is no failure of a test. */
    private Quote check(LaunchPlan plan) {
        try {
            return account.check(plan);
        } catch (UnavailableChoiceException e) {
            throw new EnvironmentUnusableException(
                    "DigitalOcean's " + e.getMessage() + ".", "Correct nonet.region or nonet.size.", e);
        } catch (DigitalOceanException e) {
            throw new EnvironmentUnusableException(
                    String.valueOf(e.getMessage()),
                    "Check " + ApiAccess.TOKEN + " and your network; nothing was created.",
                    e);
        }
    }

    private void watch(String cluster) {
        AFTER_A_WHILE.execute(() -> {
            try {
                removeIfTooDear(cluster);
            } catch (EnvironmentUnusableException | DigitalOceanException e) {
                LOG.warn("Cannot keep cluster {} within nonet.budget: {}", cluster, e.getMessage());
            }
            if (launched.containsKey(cluster)) {
                watch(cluster);
            }
        });
    }

    void removeIfTooDear(String cluster) {
        if (launched.containsKey(cluster) && budget.isUsedUp()) {
            LOG.error(
                    "This build has used up its nonet.budget of ${}. Removing cluster {}, so its tests will fail",
                    budget.limit(),
                    cluster);
            destroy(cluster);
        }
    }

    @Override
    public void giveUp() {
        account.cancelLaunches();
        launched.values().forEach(DropletProvisioner::giveUp);
    }

    @Override
    public List<Machine> launch(
            Topology topology,
            Addresses addresses,
            Lease lease,
            Function<NodeSpec, List<MachineFile>> files,
            Consumer<NodeSpec> started) {
        return of(topology.name()).launch(topology, addresses, lease, files, started);
    }

    @Override
    public void complete(String cluster) {
        of(cluster).complete(cluster);
    }

    @Override
    public Optional<ProvisionedCluster> find(String cluster) {
        return of(cluster).find(cluster);
    }

    @Override
    public Optional<BigDecimal> cost(String cluster, Instant until) {
        return existing.cost(cluster, until);
    }

    @Override
    public List<ProvisionedCluster> list() {
        return existing.list();
    }

    @Override
    public int destroy(String cluster) {
        int removed = of(cluster).destroy(cluster);
        forget(cluster);
        return removed;
    }

    private void forget(String cluster) {
        if (launched.remove(cluster) != null) {
            budget.removed(cluster);
            LOG.info(
                    "Nothing is left of cluster {}. This build has spent about ${} of ${}",
                    cluster,
                    budget.spent(),
                    budget.limit());
        }
    }

    private DropletProvisioner of(String cluster) {
        return launched.getOrDefault(cluster, existing);
    }
}
