package io.nonet.digitalocean.fake;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nonet.cluster.internal.FileArchive;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.CreateContainerCmd;
import nonet.internal.com.github.dockerjava.api.exception.ConflictException;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;
import nonet.internal.com.github.dockerjava.api.exception.NotModifiedException;
import nonet.internal.com.github.dockerjava.api.model.Capability;
import nonet.internal.com.github.dockerjava.api.model.ContainerNetwork;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;
import nonet.internal.com.github.dockerjava.api.model.LogConfig;
import nonet.internal.com.github.dockerjava.api.model.Volume;
import org.awaitility.Awaitility;

/** A droplet that is a container. Its operations run one after the other, in the order of the calls. */
final class ContainerDroplet implements DropletMachine {
    private static final String METADATA = "/var/lib/metadata/metadata/v1/";
    private static final int SSH = 22;
    private static final int SHUTDOWN_SECONDS = 10;
    private static final Duration BOOT_LIMIT = Duration.ofMinutes(2);
    private static final int SOCKET_MILLIS = 2000;

    private final DockerClient docker;
    private final Hardware.Order order;
    private final Distance distance;
    private final String publicAddress;
    private final String publicNetwork;
    private final String privateNetwork;
    private final Map<String, String> labels;
    private final Executor executor;
    private final Executor removals;
    /** The last operation; each one waits for the one before. */
    private CompletableFuture<Void> work;

    private volatile String id = "";
    private volatile boolean created;
    private volatile boolean on;
    private volatile boolean gone;
    private volatile boolean abandoned;

    /**
     * Starts to create the container.
     *
     * @param publicNetwork the name of a Docker network; the container's name begins with it
     * @param privateNetwork the name of the VPC's Docker network
     * @param executor runs all operations except removals
     */
    ContainerDroplet(
            DockerClient docker,
            Hardware.Order order,
            Distance distance,
            String publicAddress,
            String publicNetwork,
            String privateNetwork,
            Map<String, String> labels,
            Executor executor,
            Executor removals) {
        this.docker = docker;
        this.order = order;
        this.distance = distance;
        this.publicAddress = publicAddress;
        this.publicNetwork = publicNetwork;
        this.privateNetwork = privateNetwork;
        this.labels = labels;
        this.executor = executor;
        this.removals = removals;
        this.work = CompletableFuture.runAsync(this::boot, executor);
    }

    private String containerName() {
        return publicNetwork + "-" + order.id() + "-" + order.name();
    }

    private void boot() {
        try {
            id = createContainer();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start();
        Awaitility.await("SSH server of " + containerName())
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .atMost(BOOT_LIMIT)
                .until(() -> abandoned || answersSsh());
        created = true;
    }

    /** Creates the container without starting it, and returns its ID. */
    private String createContainer() throws IOException {
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode(publicNetwork)
                .withCapAdd(Capability.NET_ADMIN, Capability.SYS_ADMIN, Capability.SYS_PTRACE)
                .withSecurityOpts(List.of("seccomp=unconfined", "apparmor=unconfined"))
                .withDeviceCgroupRules(List.of("a *:* rwm"))
                // So that the control groups of its Docker and Nomad are removed with the container.
                .withCgroupnsMode("private")
                // Empty after each boot, as on any machine.
                .withTmpFs(Map.of("/run", "exec"))
                .withLogConfig(new LogConfig(LogConfig.LoggingType.JSON_FILE, Map.of("max-size", "1m")));
        try (CreateContainerCmd create = docker.createContainerCmd(ContainerDroplets.IMAGE)) {
            String container = create.withName(containerName())
                    .withHostName(order.name())
                    .withIpv4Address(publicAddress)
                    .withLabels(labels)
                    // overlay2 does not work on the container's own overlay. A volume without a name is removed with
                    // the container.
                    .withVolumes(new Volume("/var/lib/docker"))
                    .withHostConfig(host)
                    .exec()
                    .getId();
            docker.connectToNetworkCmd()
                    .withContainerId(container)
                    .withNetworkId(privateNetwork)
                    .withContainerNetwork(new ContainerNetwork()
                            .withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(order.privateAddress())))
                    .exec();
            try (InputStream archive = FileArchive.of(files())) {
                docker.copyArchiveToContainerCmd(container)
                        .withTarInputStream(archive)
                        .withRemotePath("/")
                        .exec();
            }
            return container;
        }
    }

    private List<MachineFile> files() throws IOException {
        List<MachineFile> files = new ArrayList<>(distance.files());
        files.add(metadata("id", Long.toString(order.id())));
        files.add(metadata("hostname", order.name()));
        files.add(metadata("user-data", order.userData()));
        files.add(metadata("public-keys", String.join("\n", order.publicKeys()) + "\n"));
        files.add(metadata("interfaces/public/0/ipv4/address", publicAddress));
        files.add(metadata("interfaces/private/0/ipv4/address", order.privateAddress()));
        return files;
    }

    private static MachineFile metadata(String path, String content) {
        return new MachineFile(METADATA + path, content, 0644);
    }

    private boolean answersSsh() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(publicAddress, SSH), SOCKET_MILLIS);
            socket.setSoTimeout(SOCKET_MILLIS);
            // Without a greeting from the client, sshd would log an attack.
            socket.getOutputStream().write("SSH-2.0-droplet\r\n".getBytes(US_ASCII));
            return new String(socket.getInputStream().readNBytes(4), US_ASCII).equals("SSH-");
        } catch (IOException e) {
            return false;
        }
    }

    private void start() {
        try {
            docker.startContainerCmd(id).exec();
            distance.begin(docker, id);
        } catch (NotModifiedException e) {
            // It is on already.
        }
        on = true;
    }

    private void cutPower() {
        try {
            docker.killContainerCmd(id).exec();
        } catch (ConflictException e) {
            // It is off already.
        }
        on = false;
    }

    private void shutDown() {
        try {
            docker.stopContainerCmd(id).withTimeout(SHUTDOWN_SECONDS).exec();
        } catch (NotModifiedException e) {
            // It is off already.
        }
        on = false;
    }

    @Override
    public String publicAddress() {
        return publicAddress;
    }

    @Override
    public boolean isCreated() {
        return created;
    }

    @Override
    public synchronized boolean isBusy() {
        return !work.isDone();
    }

    @Override
    public synchronized boolean hasFailed() {
        return work.isCompletedExceptionally();
    }

    @Override
    public boolean isOn() {
        return on;
    }

    @Override
    public void act(PowerAction action) {
        then(executor, () -> {
            switch (action) {
                case POWER_ON -> start();
                case POWER_OFF -> cutPower();
                case POWER_CYCLE -> {
                    cutPower();
                    start();
                }
                case SHUTDOWN -> shutDown();
                case REBOOT -> {
                    shutDown();
                    start();
                }
            }
        });
    }

    @Override
    public void remove() {
        then(removals, () -> {
            try {
                docker.removeContainerCmd(containerName())
                        .withForce(true)
                        .withRemoveVolumes(true)
                        .exec();
            } catch (NotFoundException e) {
                // It was never created, or somebody has removed it.
            }
            on = false;
            gone = true;
        });
    }

    /** Runs an operation after the previous one, even if that failed. */
    private synchronized void then(Executor where, Runnable next) {
        work = work.handle((nothing, failure) -> nothing).thenRunAsync(next, where);
    }

    @Override
    public boolean isGone() {
        return gone;
    }

    /** Removes the container without waiting for its boot; the result completes when it is gone. */
    synchronized CompletableFuture<Void> abandon() {
        abandoned = true;
        remove();
        return work;
    }
}
