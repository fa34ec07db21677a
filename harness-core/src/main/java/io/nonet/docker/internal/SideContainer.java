package io.nonet.docker.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Capability;
import io.nonet.cluster.internal.FileArchive;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.Waiting;
import io.nonet.stream.internal.RemoteSockets;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.CreateContainerCmd;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;
import nonet.internal.com.github.dockerjava.api.exception.NotModifiedException;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;
import org.apache.tools.tar.TarInputStream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.jspecify.annotations.Nullable;

/**
 * A sidecar container on a cluster's network, such as a load balancer or a proxy. For a browser see {@link BrowserContainer}.
 *
 * <p>It uses the machine image, which has nginx, HAProxy, Fabio, consul-template and both agents, but it is not a node: it runs only
 * its own command, and the links between nodes do not lead to it.
 */
public final class SideContainer implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";

    private final DockerClient docker;
    private final String name;
    private final String id;

    /** Empty for a container that is not on the cluster's network. */
    private Optional<ClusterAccess> access = Optional.empty();

    private SideContainer(DockerClient docker, String name, String id) {
        this.docker = docker;
        this.name = name;
        this.id = id;
    }

    /**
     * Starts a container and returns once all its ports accept connections. Close it after use; it is also removed with the cluster.
     *
     * @param name the container's name, unique in the cluster
     * @param files written before the command starts
     * @param command the program and its arguments, run as root without a shell
     * @param ports on which it listens; see {@link #address}
     * @throws EnvironmentUnusableException if the cluster's provider does not support sidecar containers, the container cannot be started,
     *     or a port does not accept connections within 30 s
     */
    public static SideContainer start(
            Cluster cluster,
            Provisioner provisioner,
            Machines machines,
            String name,
            List<MachineFile> files,
            List<String> command,
            int... ports) {
        String image = MachineImage.name(cluster.topology().versions());
        return start(cluster, provisioner, machines, name, image, files, command, Unconfined.forSignals(), ports);
    }

    private static SideContainer start(
            Cluster cluster,
            Provisioner provisioner,
            Machines machines,
            String name,
            String image,
            List<MachineFile> files,
            List<String> command,
            HostConfig host,
            int... ports) {
        provisioner.place().require(Capability.CONTAINERS_BESIDE);
        DockerMachine node = (DockerMachine) machines.all().getFirst();
        SideContainer container = create(
                node.docker(),
                cluster.name(),
                name,
                image,
                creating -> creating.withHostName(name)
                        .withEntrypoint(command)
                        .withCmd()
                        .withHostConfig(host.withNetworkMode(cluster.name())));
        container.access = Optional.of(node.access());
        container.startWith(files, FileArchive.ROOT, () -> Arrays.stream(ports).allMatch(container::accepts));
        return container;
    }

    private boolean accepts(int port) {
        try (RemoteSockets sockets =
                        new RemoteSockets(_ -> access.orElseThrow().relay.connect());
                Socket socket = sockets.create(Duration.ZERO)) {
            socket.connect(new InetSocketAddress(networkAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Starts a container that opens connections only to the nodes and itself, and looks up no names, whatever a job tells its program.
     *
     * @param image one on top of the machine image; empty for that itself
     * @throws EnvironmentUnusableException as {@link #start} does
     */
    public static SideContainer startConfined(
            Cluster cluster,
            Provisioner provisioner,
            Machines machines,
            String name,
            Optional<String> image,
            List<MachineFile> files,
            List<String> command) {
        String nodes = machines.all().stream().map(Machine::address).collect(Collectors.joining(", "));
        List<String> confined = new ArrayList<>(List.of(
                "sh",
                "-c",
                "nft \"$0\" && exec \"$@\"",
                "table inet nonet { chain out { type filter hook output priority 0; ct direction reply accept; ip daddr { 127.0.0.1, "
                        + nodes + " } accept; reject; }; }"));
        confined.addAll(command);
        var host =
                Unconfined.forSignals().withCapAdd(nonet.internal.com.github.dockerjava.api.model.Capability.NET_ADMIN);
        return start(
                cluster,
                provisioner,
                machines,
                name,
                image.orElse(MachineImage.name(cluster.topology().versions())),
                files,
                confined,
                host);
    }

    /** Returns its address on the cluster's network. */
    public String networkAddress() {
        return docker.inspectContainerCmd(id).exec().getNetworkSettings().getNetworks().values().stream()
                .flatMap(network -> Stream.ofNullable(network.getIpAddress()))
                .filter(address -> !address.isEmpty())
                .findFirst()
                .orElseThrow(() -> failed(name, "it has exited; its output: " + log(), null));
    }

    /**
     * Creates a container without starting it. Replaces a container with this name that an earlier process left behind.
     *
     * <p>Does not use Testcontainers, which needs an image from a registry to find the engine if this process runs in a container.
     */
    static SideContainer create(
            DockerClient docker, String cluster, String name, String image, Consumer<CreateContainerCmd> settings) {
        String fullName = MachineContainer.name(cluster, name);
        try (CreateContainerCmd create = docker.createContainerCmd(image)) {
            removeLeftover(docker, cluster, fullName);
            // The stop signal of the machine image is for a machine's init process.
            create.withName(fullName)
                    .withStopSignal("SIGTERM")
                    .withLabels(RyukLabels.watching(Map.of(Labels.CLUSTER, cluster)));
            settings.accept(create);
            return new SideContainer(docker, fullName, create.exec().getId());
        } catch (DockerException e) {
            throw failed(fullName, String.valueOf(e.getMessage()).strip(), e);
        }
    }

    /** Removes the container with this name, unless it is a node or belongs to another cluster. */
    private static void removeLeftover(DockerClient docker, String cluster, String fullName) {
        try {
            var labels = docker.inspectContainerCmd(fullName).exec().getConfig().getLabels();
            if (labels != null && cluster.equals(labels.get(Labels.CLUSTER)) && !labels.containsKey(Labels.NODE)) {
                Removal.ofContainer(docker, fullName);
            }
        } catch (NotFoundException e) {
            // Nothing to remove.
            return;
        }
    }

    /**
     * Writes the files, starts the container and returns once it is ready. Removes it if it exits or is not ready within 30 s.
     *
     * @param owner the user id of the files' owner
     */
    void startWith(List<MachineFile> files, int owner, BooleanSupplier ready) {
        boolean started = false;
        try (InputStream archive = FileArchive.of(files, owner)) {
            TemporaryContainer.unpack(docker, id, archive, "/");
            docker.startContainerCmd(id).exec();
            Waiting.await("readiness of " + name)
                    .pollInterval(Duration.ofMillis(50))
                    .atMost(Duration.ofSeconds(30))
                    .failFast("it has exited", () -> !isUp())
                    .until(ready::getAsBoolean);
            started = true;
        } catch (IOException | DockerException | ConditionTimeoutException | TerminalFailureException e) {
            throw failed(name, e.getMessage() + "; its output: " + log(), e);
        } finally {
            if (!started) {
                close();
            }
        }
    }

    private boolean isUp() {
        return Boolean.TRUE.equals(
                docker.inspectContainerCmd(id).exec().getState().getRunning());
    }

    /** The address on this computer that leads to one of its ports, until it is closed. */
    public InetSocketAddress address(int port) {
        access.orElseThrow().follow(id, id, networkAddress());
        return new InetSocketAddress(
                InetAddress.ofLiteral(LOOPBACK), access.orElseThrow().port(id, port));
    }

    /** The host name for connections from the cluster's machines, to any port. */
    public String networkName() {
        return name;
    }

    public String log() {
        return ContainerOutput.log(docker, id);
    }

    /**
     * The text of one of its files.
     *
     * @throws EnvironmentUnusableException if there is none
     */
    public String read(String path) {
        try (var archive =
                new TarInputStream(docker.copyArchiveFromContainerCmd(id, path).exec())) {
            archive.getNextEntry();
            return new String(archive.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException | DockerException e) {
            throw failed(name, "cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    /**
     * Stops the command with SIGTERM and returns once it has ended; kills it after the time limit.
     *
     * @param limit in whole seconds, under a minute
     * @return the exit code of the command: 137 if it had to be killed
     */
    public long stop(Duration limit) {
        try {
            docker.stopContainerCmd(id).withTimeout((int) limit.toSeconds()).exec();
        } catch (NotModifiedException e) {
            // The command has already ended.
        }
        access.ifPresent(own -> own.disconnect(id));
        return requireNonNull(docker.inspectContainerCmd(id).exec().getState().getExitCodeLong(), "exit code");
    }

    /** Kills and removes the container. Safe to repeat, and on an interrupted thread. */
    @Override
    public void close() {
        access.ifPresent(own -> own.forget(id));
        Removal.ofContainer(docker, id);
    }

    private static EnvironmentUnusableException failed(String name, String why, @Nullable Throwable cause) {
        return new EnvironmentUnusableException(
                "The sidecar container " + name + " does not run: " + why,
                "Check its command and its files; docker ps -a lists all containers.",
                cause);
    }
}
