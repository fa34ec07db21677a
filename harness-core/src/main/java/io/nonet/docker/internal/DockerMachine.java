package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.FileArchive;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.Machine;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.stream.internal.Streams;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.InspectContainerResponse;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;
import nonet.internal.com.github.dockerjava.api.model.Container;
import nonet.internal.com.github.dockerjava.api.model.ContainerNetwork;
import nonet.internal.com.github.dockerjava.api.model.ContainerPort;
import nonet.internal.com.github.dockerjava.api.model.NetworkSettings;
import org.apache.tools.tar.TarInputStream;

/**
 * A machine that runs as a container.
 *
 * @param apis the ports of its agents
 * @param published the ports of the engine's host that lead to them, by the container's port; empty if it publishes none
 */
record DockerMachine(
        Engine engine,
        ClusterAccess access,
        String id,
        NodeSpec node,
        String address,
        List<Integer> apis,
        Map<Integer, Integer> published)
        implements Machine, InContainer {

    /** Exists from a power cut until the container starts again, and keeps any process from opening a stream. */
    private static final String OFF = "/dev/nonet-off";

    private static final Duration TO_ANSWER = Duration.ofMillis(100);
    private static final Duration FILES_LIMIT = Duration.ofSeconds(60);
    private static final Duration PING_INTERVAL = Duration.ofSeconds(2);

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final int NOT_SILENCED = 111;

    /**
     * Ends all processes but those without which the container would stop, or this command's result get lost, and lets no packet tell of that.
     * Only a new connection to an agent's API gets a reset, whose sequence number is 0, so that callers on the host need not wait for their time limit.
     */
    private static final String CUT_POWER = """
            nft 'table inet nonet_off {
                chain arriving { type filter hook prerouting priority -400; policy drop; tcp dport { %s } tcp flags & (syn | ack) == syn accept; }
                chain leaving { type filter hook postrouting priority 400; policy drop; tcp flags & rst != 0 tcp sequence 0 accept; }
            }' || exit %d
            : >%s
            stream="$PPID $(ps -o ppid= -p $PPID | tr -d ' ')"
            kill -s STOP -- -1
            kill -s CONT $stream
            "$@"
            looked=$?
            spared=" 1 $$ $stream $(pgrep -P 1 -x runsvdir) "
            cd /proc && for process in [0-9]*; do
                case $spared in *" $process "*) ;; *) kill -s KILL "$process" 2>/dev/null ;; esac
            done
            exit $looked
            """;

    @Override
    public HostSpeed hostSpeed() {
        return ContainerLink.hostSpeed();
    }

    @Override
    public DockerClient docker() {
        return engine.docker;
    }

    @Override
    public Duration roundTrip() {
        return access.relay.roundTrip();
    }

    @Override
    public Duration timeStalled() {
        return access.relay.timeStalled();
    }

    @Override
    public Supplier<Optional<Streams>> network() {
        var _ = access.relay.connect();
        return access.relay::current;
    }

    @Override
    public boolean hasLastingPorts() {
        return !published.isEmpty() && access.seesPublishedPorts();
    }

    @Override
    public URI consul() {
        return url(Port.CONSUL_HTTPS);
    }

    @Override
    public Optional<URI> nomad() {
        return node.role().runsNomad() ? Optional.of(url(Port.NOMAD_HTTPS)) : Optional.empty();
    }

    @Override
    public URI vault() {
        return url(Port.VAULT_HTTPS);
    }

    private URI url(Port port) {
        int local = hasLastingPorts()
                ? published.getOrDefault(port.number(), ClusterAccess.CLOSED_PORT)
                : access.port(node.name(), port.number());
        return URI.create("https://127.0.0.1:" + local);
    }

    private ContainerLink link() {
        return engine.link(
                id,
                () -> new ContainerLink(
                        engine.connection,
                        node.name(),
                        new ExecTransport(engine, id, "[ ! -e " + OFF + " ] || exit", PING_INTERVAL),
                        () -> {
                            if (!isUp()) {
                                throw new MachineException(node.name(), "the machine is down");
                            }
                        }));
    }

    @Override
    public ExecResult exec(Duration limit, List<String> command) {
        try {
            return link().exec(limit, command, InputStream.nullInputStream());
        } catch (MachineException e) {
            if (Thread.currentThread().isInterrupted() || isUp()) {
                throw e;
            }
            throw new MachineException(node.name(), "cannot run " + command.getFirst() + ": the machine is down");
        }
    }

    @Override
    public void write(List<MachineFile> files) {
        try (InputStream archive = FileArchive.of(GatewayRules.admitting(docker(), this::cluster, files))) {
            // The engine's copying also reaches a machine that is off, but takes ten times as long.
            if (isUp()) {
                ExecResult result = link().exec(FILES_LIMIT, FileArchive.UNPACK, archive);
                if (!result.succeeded()) {
                    throw new MachineException(node.name(), "cannot write files: tar " + result.ending());
                }
            } else {
                TemporaryContainer.unpack(docker(), id, archive, "/");
            }
        } catch (DockerException | IOException e) {
            throw new MachineException(node.name(), "cannot write files: " + e.getMessage(), e);
        }
    }

    /** If a start fails, as for a port that is taken, Docker 29.0 to 29.9 forget the container's network, and start it without (moby 52480). */
    static void start(DockerClient docker, String container, String network, String address) {
        if (docker.inspectContainerCmd(container)
                .exec()
                .getNetworkSettings()
                .getNetworks()
                .isEmpty()) {
            connect(docker, container, network, address);
        }
        docker.startContainerCmd(container).exec();
    }

    private String cluster() {
        return requireNonNull(
                        docker().inspectContainerCmd(id).exec().getConfig().getLabels())
                .getOrDefault(Labels.CLUSTER, "");
    }

    @Override
    public void install(Agent agent, String version) {
        String folder = "/opt/" + agent.label() + "/" + version;
        if (exec(LIMIT, List.of("test", "-d", folder)).succeeded()) {
            return;
        }
        // Copied to another folder first, so that an interrupted copy is not taken for the program.
        String arriving = "/opt/arriving";
        shell("rm -rf " + arriving + " && mkdir " + arriving);
        MachineImage.copyProgram(docker(), agent, version, folder, id, arriving);
        shell("mv " + arriving + "/" + version + " " + folder + " && rmdir " + arriving);
    }

    /** Installs Java from an image, since the cluster may be offline. Below {@code /usr}, which Nomad gives to the chroot of each task. */
    @Override
    public void installJava(Consumer<String> progress) {
        ImageMaker.of(engine, progress).provide(ImageRecipe.java());
        MachineImage.copyFolder(docker(), ImageRecipe.java().name(), "/java", id, "/usr/lib");
        shell("ln -sf /usr/lib/java/bin/java /usr/bin/java");
    }

    private void shell(String command) {
        run(LIMIT, "'" + command + "' fails", List.of("sh", "-c", command));
    }

    @Override
    public void unpack(InputStream archive, String folder) {
        exec(Duration.ofSeconds(10), List.of("mkdir", "-p", folder));
        try {
            TemporaryContainer.unpack(docker(), id, archive, folder);
        } catch (DockerException | EnvironmentUnusableException e) {
            throw new MachineException(node.name(), "cannot unpack files in " + folder + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String log(Service service, int lines) {
        String path = "/var/log/nonet/" + service.label();
        // The engine returns the folder in a tar archive. After a power cut, svlogd begins a new file.
        try (var tar = new TarInputStream(
                docker().copyArchiveFromContainerCmd(id, path).exec())) {
            Map<String, String> byAge = new TreeMap<>();
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.getName().matches(".*/(@.*|current)")) {
                    byAge.put(entry.getName(), new String(tar.readAllBytes(), UTF_8));
                }
            }
            List<String> all = byAge.values().stream().flatMap(String::lines).toList();
            return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
        } catch (NotFoundException e) {
            return "";
        } catch (DockerException | EnvironmentUnusableException | IOException e) {
            throw new MachineException(node.name(), "cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    /** Whatever takes a machine down ends or stops its streams. Asking these is ten times cheaper than asking the engine. */
    @Override
    public boolean isUp() {
        Duration limit = TO_ANSWER.plus(link().latency.roundTrip());
        return link().current().filter(streams -> streams.answer(limit)).isPresent() || isUpByTheEngine();
    }

    private boolean isUpByTheEngine() {
        return inspect()
                .filter(container -> !isMarkedOff(container))
                .map(InspectContainerResponse::getState)
                .filter(state -> Boolean.TRUE.equals(state.getRunning()) && !Boolean.TRUE.equals(state.getPaused()))
                .isPresent();
    }

    /** Whether the container runs. That also holds after {@link #cutPower}. */
    private boolean hasRunningContainer() {
        return inspect()
                .filter(container -> Boolean.TRUE.equals(container.getState().getRunning()))
                .isPresent();
    }

    /** Ends the container's name after {@link #cutPower}. It has part of the id, so that no node's own name ends with it. */
    private String offMark() {
        return "-off-" + id.substring(0, 12);
    }

    private boolean isMarkedOff(InspectContainerResponse container) {
        return container.getName().endsWith(offMark());
    }

    private void rename(UnaryOperator<String> change) {
        inspect().map(InspectContainerResponse::getName).ifPresent(name -> {
            String changed = change.apply(name);
            if (!changed.equals(name)) {
                // The engine shows a name after a slash.
                docker().renameContainerCmd(id).withName(changed.substring(1)).exec();
            }
        });
    }

    /** Empty if the container is gone. */
    private Optional<InspectContainerResponse> inspect() {
        try {
            InspectContainerResponse container =
                    docker().inspectContainerCmd(id).exec();
            access.saw(
                    id,
                    Boolean.TRUE.equals(container.getState().getRunning()),
                    ports(container).values());
            return Optional.of(container);
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }

    @Override
    public void powerOff() {
        try {
            if (hasRunningContainer()) {
                docker().killContainerCmd(id).exec();
                docker().waitContainerCmd(id)
                        .start()
                        .awaitCompletion(hostSpeed().stretch(LIMIT).toSeconds(), TimeUnit.SECONDS);
            }
            link().drop();
            access.disconnect(node.name());
            rename(name -> name.replace(offMark(), ""));
        } catch (DockerException | EnvironmentUnusableException e) {
            throw new MachineException(node.name(), "cannot be powered off: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MachineException(node.name(), "interrupted while it was powered off", e);
        }
        if (hasRunningContainer()) {
            throw new MachineException(
                    node.name(),
                    "is still up after it was killed; waited " + hostSpeed().words(LIMIT));
        }
    }

    /**
     * A container that stops ends its connections, and leaves new ones without a reset. So the emptied container keeps running, and its name
     * tells every process that the machine is off. It must not be paused: that also freezes a {@code docker exec} that is just beginning,
     * and then the engine can neither resume nor remove the container.
     */
    @Override
    public Optional<String> cutPower(List<String> lastLook) {
        String refusing = apis.stream().map(String::valueOf).collect(Collectors.joining(", "));
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", CUT_POWER.formatted(refusing, NOT_SILENCED, OFF), "sh"));
        command.addAll(lastLook);
        ExecResult cut = exec(LIMIT, command);
        if (cut.exitCode() == NOT_SILENCED) {
            throw new MachineException(node.name(), "cannot be powered off: nft " + cut.ending());
        }
        link().drop();
        try {
            rename(name -> name + offMark());
        } catch (DockerException | EnvironmentUnusableException e) {
            throw new MachineException(node.name(), "cannot be powered off: " + e.getMessage(), e);
        }
        return cut.succeeded() ? Optional.of(cut.stdout()) : Optional.empty();
    }

    @Override
    public void powerOn() {
        try {
            // The process that has cut its power may have been killed before it renamed the container.
            if (!isUp() || hasLostPower()) {
                powerOff();
                start(docker(), id, cluster(), address);
            }
            // So that the cluster's access learns that the container runs again.
            isUp();
        } catch (DockerException | EnvironmentUnusableException e) {
            throw new MachineException(
                    node.name(),
                    "cannot be powered on: " + String.valueOf(e.getMessage()).strip()
                            + (HostPorts.isTaken(String.valueOf(e.getMessage()))
                                    ? "\n  What to do: Stop the program that has taken this port; a node keeps its ports."
                                    : ""),
                    e);
        }
    }

    private boolean hasLostPower() {
        List<String> isOff = List.of("test", "-e", OFF);
        ContainerLink anyway =
                new ContainerLink(engine.connection, node.name(), new ExecTransport(engine, id, ":", PING_INTERVAL));
        try {
            return anyway.exec(LIMIT, isOff, InputStream.nullInputStream()).succeeded();
        } finally {
            anyway.drop();
        }
    }

    @Override
    public String toString() {
        return node.name() + " (container " + id.substring(0, Math.min(12, id.length())) + ", " + address + ")";
    }

    /** The published ports by the container's port, from an entry in the engine's list of containers. */
    static Map<Integer, Integer> ports(Container container) {
        return Arrays.stream(container.getPorts())
                .filter(port -> port.getPublicPort() != null)
                .collect(Collectors.toMap(
                        ContainerPort::getPrivatePort, ContainerPort::getPublicPort, (one, same) -> one));
    }

    /** The published ports by the container's port, from the engine's details of one container. */
    static Map<Integer, Integer> ports(InspectContainerResponse container) {
        Map<Integer, Integer> ports = new HashMap<>();
        NetworkSettings network = container.getNetworkSettings();
        if (network != null && network.getPorts() != null) {
            network.getPorts().getBindings().forEach((exposed, bindings) -> {
                if (bindings != null && bindings.length > 0) {
                    ports.put(exposed.getPort(), Integer.valueOf(bindings[0].getHostPortSpec()));
                }
            });
        }
        return ports;
    }

    static void connect(DockerClient docker, String container, String network, String address) {
        docker.connectToNetworkCmd()
                .withNetworkId(network)
                .withContainerId(container)
                .withContainerNetwork(
                        new ContainerNetwork().withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(address)))
                .exec();
    }
}
