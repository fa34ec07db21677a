package io.nonet.cli.internal.command;

import io.nonet.cli.internal.host.Host;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.CacheFolder;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.RemovalWatch;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.digitalocean.internal.DropletPlace;
import io.nonet.digitalocean.internal.DropletProvisioner;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.observe.Timeline;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The context in which a command runs: terminal, clock, folders, environment variables, and the providers of clusters.
 *
 * @param workingDirectory absolute; holds {@code runs/} and {@code .nonet/}
 * @param engine connects to Docker once a command needs it
 * @param droplets the clusters on DigitalOcean that were launched from the working directory
 * @param onConnect gets each cluster that is opened or attached here, before the command does
 */
public record CliContext(
        Terminal terminal,
        Clock clock,
        Path workingDirectory,
        Map<String, String> environment,
        Supplier<DockerProvisioner> engine,
        DropletProvisioner droplets,
        BiConsumer<ProvisionedCluster, RunningCluster> onConnect) {
    public CliContext(
            Terminal terminal,
            Clock clock,
            Path workingDirectory,
            Map<String, String> environment,
            Supplier<DockerProvisioner> engine) {
        this(
                terminal,
                clock,
                workingDirectory,
                environment,
                engine,
                DropletPlace.provisioner(workingDirectory, environment, clock),
                (found, cluster) -> {});
    }

    public static CliContext ofThisProcess() {
        DockerProvisioner engine = DockerProvisioner.connect();
        Map<String, String> environment = System.getenv();
        Terminal terminal = Terminal.ofThisProcess(environment);
        Path folder = Path.of("").toAbsolutePath();
        return new CliContext(terminal, Clock.systemUTC(), folder, environment, () -> engine);
    }

    public Host host() {
        return new Host(workingDirectory, environment, clock, engine, terminal::say);
    }

    public CliContext with(Terminal other) {
        return new CliContext(other, clock, workingDirectory, environment, engine, droplets, onConnect);
    }

    public CliContext onConnect(BiConsumer<ProvisionedCluster, RunningCluster> listener) {
        return new CliContext(terminal, clock, workingDirectory, environment, engine, droplets, listener);
    }

    /** Returns a copy with another working directory. */
    public CliContext in(Path folder) {
        return folder.equals(workingDirectory)
                ? this
                : new CliContext(terminal, clock, folder, environment, engine).onConnect(onConnect);
    }

    /** Whether a cluster was launched on DigitalOcean from this working directory. */
    public boolean isOnDigitalOcean(String cluster) {
        return droplets.has(cluster);
    }

    /** For a command that launches a cluster in Docker: its user may believe that it runs on this folder's droplets. */
    public void warnOfDroplets() {
        droplets.names()
                .forEach(name -> terminal.say("nonet: warning: this launches a cluster in your local Docker. Cluster "
                        + name + " on DigitalOcean is not used, and still costs money; --cluster " + name
                        + " runs scenarios and trials there."));
    }

    /**
     * Removes this user's and this folder's droplets that should have ended. Without the token it only names them.
     *
     * @param dryRun whether to name them only, too
     */
    public void catchUpOnDroplets(boolean dryRun) {
        Map<String, String> variables = new HashMap<>(environment);
        if (dryRun) {
            variables.remove(ApiAccess.TOKEN);
        }
        new DropletPlace().catchUp(workingDirectory, variables, clock, message -> terminal.say("nonet: " + message));
    }

    /**
     * A clusters for the provider of a cluster: DigitalOcean if it was launched there from this working directory, else Docker.
     *
     * @throws io.nonet.cluster.EnvironmentUnusableException if the cluster is on DigitalOcean and has expired
     */
    public ExistingClusters clustersOf(String cluster) {
        return clusters(droplets.holding(cluster, clock.instant()).orElseGet(engine));
    }

    /**
     * Connects to a cluster, of which machines may be off or gone.
     *
     * @throws io.nonet.cluster.EnvironmentUnusableException if there is none, it is stopped, or its topology is unknown
     */
    public RunningCluster open(String cluster) {
        ExistingClusters clusters = clustersOf(cluster);
        ProvisionedCluster found = clusters.find(cluster);
        clusters.requireNotStopped(found);
        return connected(found, clusters.open(found, Timeline.start(clock)));
    }

    /** Like {@link #open}, but the cluster may be stopped. */
    public RunningCluster openEvenIfStopped(String cluster) {
        ExistingClusters clusters = clustersOf(cluster);
        ProvisionedCluster found = clusters.find(cluster);
        return connected(found, clusters.open(found, Timeline.start(clock)));
    }

    /**
     * Connects to a cluster that is complete.
     *
     * @throws EnvironmentUnusableException if there is none, it is incomplete or stopped, or its certificates have expired
     */
    public RunningCluster attach(String cluster) {
        return attach(cluster, Timeline.start(clock));
    }

    /** Like {@link #attach(String)}; the cluster records to this timeline. */
    public RunningCluster attach(String cluster, Timeline timeline) {
        ProvisionedCluster found = findUnexpired(cluster);
        return connected(found, clustersOf(cluster).attach(found, timeline));
    }

    /**
     * Connects to a cluster whose launch has ended, of which machines may be gone.
     *
     * @throws EnvironmentUnusableException if there is none, it is stopped, or its certificates have expired
     */
    public RunningCluster openUnexpired(String cluster) {
        ProvisionedCluster found = findUnexpired(cluster);
        clustersOf(cluster).requireNotStopped(found);
        return openLaunched(cluster, found);
    }

    /** Like {@link #openUnexpired}, for a command that starts the machines. */
    public RunningCluster openToStart(String cluster) {
        return openLaunched(cluster, findUnexpired(cluster));
    }

    private RunningCluster openLaunched(String cluster, ProvisionedCluster found) {
        Timeline timeline = Timeline.start(clock);
        return connected(
                found,
                found.complete()
                        ? clustersOf(cluster).open(found, timeline)
                        : clustersOf(cluster).attach(found, timeline));
    }

    /** A watch that ends this command's work on a cluster if another command removes it. */
    public RemovalWatch watch(String cluster) {
        ExistingClusters clusters = clustersOf(cluster);
        ProvisionedCluster found = clusters.find(cluster);
        return new RemovalWatch(
                clusters.provisioner(),
                found.name(),
                found.lease().map(Lease::run).orElse(""));
    }

    private RunningCluster connected(ProvisionedCluster found, RunningCluster cluster) {
        onConnect.accept(found, cluster);
        return cluster;
    }

    private ProvisionedCluster findUnexpired(String cluster) {
        Instant now = clock.instant();
        ProvisionedCluster found = clustersOf(cluster).find(cluster);
        found.lease().filter(lease -> lease.hasExpired(now)).ifPresent(lease -> {
            throw new EnvironmentUnusableException(
                    "The certificates of cluster " + cluster + " " + HumanText.expiry(lease.expires(), now) + ".",
                    "./nonet start" + NameOption.of(cluster) + " renews them, and keeps its data.");
        });
        return found;
    }

    /** A clusters for finding, connecting to and removing clusters. */
    public ExistingClusters clusters(Provisioner provisioner) {
        return new ExistingClusters(provisioner, clock, workingDirectory);
    }

    public Path cacheDirectory() {
        return CacheFolder.of(environment);
    }
}
