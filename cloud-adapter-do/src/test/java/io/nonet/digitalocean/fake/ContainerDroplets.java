package io.nonet.digitalocean.fake;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.docker.internal.EngineChoice;
import io.nonet.docker.internal.Labels;
import io.nonet.topology.Subnet;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;
import nonet.internal.com.github.dockerjava.api.model.Network;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Droplets that are containers of the image {@code nonet/droplet}: a bare Debian 13 with an SSH server.
 *
 * <p>Like a real droplet, each has:
 *
 * <ul>
 *   <li>{@code eth0} with the public address and the default route, {@code eth1} with the private address in the VPC's
 *       range. This computer can connect to any port of both; no ports are published. The addresses stay the same after a
 *       restart.
 *   <li>sshd on port 22 with its own host keys. Root can log in with the SSH keys of the create call, but not with a password.
 *   <li>user_data, which root runs once if it begins with {@code #!}; sshd may answer earlier. Then
 *       {@code /var/lib/cloud/instance/boot-finished} appears; the output is in
 *       {@code /var/log/cloud-init-output.log}.
 *   <li>{@code /etc/rc.local}, which runs at each boot if it is executable, as with systemd. There is no systemd, so services
 *       that should run after a reboot have to be started there.
 *   <li>The metadata service, at {@code http://169.254.169.254/metadata/v1/}: {@code id}, {@code hostname},
 *       {@code user-data}, {@code public-keys} and {@code interfaces/(public|private)/0/ipv4/address}.
 *   <li>Its own control groups and network settings, and a volume at {@code /var/lib/docker}, so that Docker and Nomad can run
 *       in it. Each has all capabilities that a Nomad client needs, since DigitalOcean does not know the roles.
 *   <li>The machine image's Debian packages, already installed.
 * </ul>
 *
 * <p>Unlike a real droplet, it has no kernel and clock of its own, no systemd and no snapshots. Firewalls exist only in the
 * API's answers; no packets are dropped.
 *
 * <p>The containers and networks have the labels of a cluster that a test launched. So {@code nonet list} shows them, and {@code nonet
 * down --name} removes them. After this process has died, {@code nonet sweep} and the next {@link #start} remove them, too. Safe for
 * use by several threads.
 */
public final class ContainerDroplets implements Hardware, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerDroplets.class);
    static final String IMAGE = "nonet/droplet:latest";
    /** The start of all names. */
    private static final String PREFIX = "nonet-droplet-";
    /** The number of /24 ranges in 198.18.0.0/15, which is reserved for network tests, so nobody has these public addresses. */
    private static final int RANGES = 512;

    /** A shutdown takes up to ten seconds; the removals follow one after the other. */
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(90);

    private static final Duration LIFETIME = Duration.ofDays(1);

    private final DockerClient docker;
    private final String name;
    private final Map<String, String> labels;
    private final String publicNetwork;
    private final ExecutorService work = Executors.newCachedThreadPool();
    /** Removes one container at a time. Otherwise Docker may forget to disconnect one from its network (moby issue 42119). */
    private final ExecutorService removals = Executors.newSingleThreadExecutor();

    private final List<ContainerDroplet> droplets = new ArrayList<>();
    private final Map<String, String> networks = new ConcurrentHashMap<>();
    private volatile Distance distance = Distance.NONE;

    private ContainerDroplets(DockerClient docker, String name, Map<String, String> labels, String publicNetwork) {
        this.docker = docker;
        this.name = name;
        this.labels = Map.copyOf(labels);
        this.publicNetwork = publicNetwork;
    }

    /**
     * Removes the leftovers of processes that have died, and creates the public network.
     *
     * @param suffix the end of the name, after {@code nonet-droplet-}; unique on this engine
     * @throws EnvironmentUnusableException if there is no engine, no image, or the name is in use
     */
    public static ContainerDroplets start(String suffix, Clock clock) {
        removeLeftovers();
        DockerClient docker = EngineChoice.open();
        requireImage(docker);
        String name = PREFIX + suffix;
        Lease lease = new Lease(name, Owner.current(), false, clock.instant().plus(LIFETIME), Path.of(".nonet", name));
        Map<String, String> labels = Labels.of(name, lease);
        int first = Math.floorMod(name.hashCode(), RANGES);
        for (int step = 0; step < RANGES; step++) {
            int range = (first + step) % RANGES;
            String subnet = "198." + (18 + range / 256) + "." + range % 256 + ".";
            if (createNetwork(docker, name, subnet + "0/24", subnet + "1", false, labels)) {
                return new ContainerDroplets(docker, name, labels, subnet);
            }
        }
        throw new EnvironmentUnusableException(
                "No range of 198.18.0.0/15 is free for public addresses.",
                "Remove networks that nobody uses (docker network prune).");
    }

    private static void removeLeftovers() {
        DockerProvisioner provisioner = DockerProvisioner.connect();
        provisioner.list().stream()
                .filter(found -> found.name().startsWith(PREFIX))
                .filter(found ->
                        found.lease().map(lease -> !lease.owner().isAlive()).orElse(false))
                .map(ProvisionedCluster::name)
                .forEach(name -> remove(provisioner, name));
    }

    private static void remove(DockerProvisioner provisioner, String name) {
        try {
            provisioner.destroy(name);
        } catch (EnvironmentUnusableException e) {
            // Until it is restarted, Docker may refuse to remove an empty network (moby issue 42119). That does no harm
            // here, and nonet sweep reports it.
            return;
        }
    }

    private static void requireImage(DockerClient docker) {
        try {
            docker.inspectImageCmd(IMAGE).exec();
        } catch (NotFoundException e) {
            throw new EnvironmentUnusableException(
                    "The engine has no image " + IMAGE + ".", "Build it: images/build --droplet", e);
        }
    }

    /** Creates a Docker network; returns false if another network uses the range. */
    private static boolean createNetwork(
            DockerClient docker,
            String name,
            String subnet,
            String gateway,
            boolean internal,
            Map<String, String> labels) {
        try {
            docker.createNetworkCmd()
                    .withName(name)
                    .withCheckDuplicate(true)
                    .withInternal(internal)
                    .withIpam(new Network.Ipam()
                            .withConfig(
                                    new Network.Ipam.Config().withSubnet(subnet).withGateway(gateway)))
                    .withLabels(labels)
                    .exec();
            return true;
        } catch (DockerException e) {
            if (String.valueOf(e.getMessage()).contains("overlap")) {
                return false;
            }
            throw e;
        }
    }

    /** Applies to the droplets that are created from now on. */
    public void setDistance(Distance value) {
        distance = value;
    }

    /** The cluster name in the labels of all containers and networks. */
    public String name() {
        return name;
    }

    /** The address from which this computer connects to the droplets. */
    public String operatorAddress() {
        return publicNetwork + "1";
    }

    @Override
    public boolean createNetwork(String vpc, String range) {
        String network = name + "-" + vpc;
        String gateway = Subnet.parse(range).gateway();
        if (!createNetwork(docker, network, range, gateway, true, labels)) {
            return false;
        }
        networks.put(vpc, network);
        return true;
    }

    @Override
    public void removeNetwork(String vpc) {
        String network = networks.remove(vpc);
        if (network != null) {
            docker.removeNetworkCmd(network).exec();
        }
    }

    @Override
    public synchronized DropletMachine create(Order order) {
        droplets.removeIf(ContainerDroplet::isGone);
        String address = IntStream.range(2, 255)
                .mapToObj(host -> publicNetwork + host)
                .filter(free -> droplets.stream()
                        .noneMatch(droplet -> droplet.publicAddress().equals(free)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("All 253 public addresses are taken"));
        String network = networks.get(order.vpc());
        if (network == null) {
            throw new IllegalArgumentException("Expected a VPC that was made here, found " + order.vpc());
        }
        ContainerDroplet droplet =
                new ContainerDroplet(docker, order, distance, address, name, network, labels, work, removals);
        droplets.add(droplet);
        return droplet;
    }

    /** Removes all containers and networks. */
    @Override
    public synchronized void close() {
        CompletableFuture<?>[] removed =
                droplets.stream().map(ContainerDroplet::abandon).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(removed).get(CLOSE_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("{}: not all droplets were removed one by one: {}", name, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        work.shutdown();
        removals.shutdown();
        DockerProvisioner.connect().destroy(name);
    }
}
