package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.FileArchive;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Components;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.CreateContainerCmd;
import nonet.internal.com.github.dockerjava.api.exception.ConflictException;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Bind;
import nonet.internal.com.github.dockerjava.api.model.Capability;
import nonet.internal.com.github.dockerjava.api.model.ExposedPort;
import nonet.internal.com.github.dockerjava.api.model.Frame;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;
import nonet.internal.com.github.dockerjava.api.model.LogConfig;
import nonet.internal.com.github.dockerjava.api.model.PortBinding;
import nonet.internal.com.github.dockerjava.api.model.Ports;

/**
 * The container that a node is: its capabilities, its published ports, its volume, and how it gets its files.
 *
 * <p>It is not privileged, but gets the capabilities that its components ask for. A Nomad client has its own cgroup
 * namespace, on cgroup v1 and v2, so the groups of Nomad and Docker are removed with the container.
 */
record MachineContainer(
        DockerClient docker,
        Topology topology,
        NodeSpec node,
        String address,
        HostPorts ports,
        Map<String, String> labels) {
    private static final Map<String, String> SYSCTLS = Map.of(
            // Every probe of a link is answered, also when many come from one node; see answer_probes in Links.
            "net.ipv4.icmp_ratemask", "0",
            // Toxiproxy dials one connection of a link after another: a dead peer blocks the link for 3 s, not 70 s.
            "net.ipv4.tcp_syn_retries", "1",
            // As on a real machine, only root may listen below it. Docker lets every user in a container do so.
            "net.ipv4.ip_unprivileged_port_start", "1024",
            // As systemd sets it. With the kernel's 10, a program that logs to a socket blocks or loses lines.
            "net.unix.max_dgram_qlen", "512");

    /** As on a real machine. Docker's own has 64 MB, which a database in an {@code exec} task outgrows. */
    private static final Map<String, String> SHARED_MEMORY = Map.of("/dev/shm", "rw,nosuid,nodev,exec,size=50%");

    /** Follows the container's name in that of the volume of its own engine. */
    static final String ENGINE_VOLUME = "-docker";

    /** Comes last, for its time: runit waits for a second before it reads this folder if that has just changed. */
    private static final MachineFile SERVICES = new MachineFile("/etc/service/", "", 0755);

    private static final Set<String> NEWEST = Set.of("PERFMON", "BPF", "CHECKPOINT_RESTORE");

    /** @param withheld the capabilities that the engine cannot grant */
    void create(List<String> withheld) {
        try (CreateContainerCmd create =
                docker.createContainerCmd(MachineImage.reference(docker, topology.versions(node)))) {
            volumes()
                    .keySet()
                    .forEach(volume -> docker.createVolumeCmd()
                            .withName(volume)
                            .withLabels(labels)
                            .exec());
            Map<String, String> own = new HashMap<>(labels);
            if (published().isEmpty()) {
                own.put(Labels.UNPUBLISHED, "true");
            }
            create.withName(name())
                    .withHostName(node.name())
                    .withIpv4Address(address)
                    .withLabels(own)
                    .withExposedPorts(published())
                    // Its files come this way, once; see start.
                    .withStdinOpen(true)
                    .withStdInOnce(true)
                    .withAttachStdin(true)
                    .withHostConfig(host(withheld))
                    .exec();
            if (topology.vaultNode().equals(Optional.of(node))) {
                new VaultImage(topology.vaultVersion()).copyInto(docker, name());
            }
        } catch (ConflictException e) {
            throw new EnvironmentUnusableException(
                    "The container name " + name() + " is in use.",
                    "Choose another cluster name with --name, or remove that container.",
                    e);
        } catch (DockerException e) {
            throw refused("create", e);
        }
    }

    /** The path of each of its volumes, by the volume's name. */
    private Map<String, String> volumes() {
        Map<String, String> volumes = new TreeMap<>();
        if (hasEngine()) {
            // overlay2 does not stack on the container's own overlay file system.
            volumes.put(name() + ENGINE_VOLUME, "/var/lib/docker");
        }
        if (node.is(Role.NOMAD_CLIENT)) {
            volumes.put(topology.name() + "-nonet-shared", HostVolume.SHARED);
        }
        return volumes;
    }

    static String name(String cluster, String node) {
        return cluster + "-" + node;
    }

    private String name() {
        return name(topology.name(), node.name());
    }

    private List<ExposedPort> published() {
        return ports.byPort(topology, node).keySet().stream()
                .map(ExposedPort::tcp)
                .toList();
    }

    private HostConfig host(List<String> withheld) {
        HostConfig host = rights(topology, node)
                .withNetworkMode(topology.name())
                .withPortBindings(ports.byPort(topology, node).entrySet().stream()
                        .map(port -> new PortBinding(
                                Ports.Binding.bindIpAndPort("127.0.0.1", port.getValue()),
                                ExposedPort.tcp(port.getKey())))
                        .toList())
                .withSysctls(SYSCTLS)
                .withTmpFs(SHARED_MEMORY)
                // Services keep their own logs; what a dying init prints is all that comes here.
                .withLogConfig(new LogConfig(LogConfig.LoggingType.JSON_FILE, Map.of("max-size", "1m")));
        if (node.is(Role.NOMAD_CLIENT)) {
            host.withCgroupnsMode("private").withDeviceCgroupRules(List.of("a *:* rwm"));
        }
        if (Components.capabilities(topology, node).contains(Capability.ALL.name())) {
            // A kernel that is too old for the last ones withholds them, too, and its engine would refuse their names.
            host.withCapDrop(withheld.stream()
                    .filter(name -> !NEWEST.contains(name))
                    .map(Capability::valueOf)
                    .toArray(Capability[]::new));
        }
        List<Bind> binds = new ArrayList<>();
        volumes().forEach((volume, path) -> binds.add(Bind.parse(volume + ":" + path)));
        if (hasEngine()) {
            // The cluster's folder is .nonet/NAME in that of its project.
            Path project = Path.of(labels.getOrDefault(Labels.DIRECTORY, "."), "../..");
            binds.add(StoreVolume.ofProject(project).readOnly());
        }
        return host.withBinds(binds);
    }

    private boolean hasEngine() {
        return Service.of(topology, node).contains(Service.DOCKERD);
    }

    /** What the engine lets the machine of a node do; {@link Preflight} tries with the same. */
    static HostConfig rights(Topology topology, NodeSpec node) {
        return Unconfined.host(Components.capabilities(topology, node).stream()
                .map(Capability::valueOf)
                .toArray(Capability[]::new));
    }

    /**
     * Starts it, and returns once {@code /usr/local/lib/nonet/machine} in the image has read its files from standard input.
     *
     * <p>The engine's own copying is slower: it runs a program for each container, which takes a sixth of a whole launch.
     */
    void start(Function<NodeSpec, List<MachineFile>> files) {
        CountDownLatch taken = new CountDownLatch(1);
        ContainerOutput output = new ContainerOutput() {
            @Override
            public void onNext(Frame frame) {
                super.onNext(frame);
                if ((text() + "\n").contains("taken\n")) {
                    taken.countDown();
                }
            }
        };
        try (output) {
            docker.attachContainerCmd(name())
                    .withStdIn(new ByteArrayInputStream(line(files.apply(node))))
                    .withStdOut(true)
                    .withStdErr(true)
                    .withFollowStream(true)
                    .exec(output);
            long start = System.nanoTime();
            docker.startContainerCmd(name()).exec();
            Duration started = Duration.ofNanos(System.nanoTime() - start);
            // On a usual host the engine needs at most 2 s to start one of several containers.
            Duration limit = new HostSpeed(started, Duration.ofSeconds(2)).stretch(Duration.ofSeconds(30));
            if (!taken.await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException(
                        "it started within " + started.toMillis() + " ms, but did not read its files within "
                                + limit.toSeconds() + " s; its output: "
                                + (output.text().isEmpty() ? "nothing" : output.text()));
            }
        } catch (DockerException | IOException e) {
            throw refused("start", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw refused("start", new IOException("interrupted while it read its files", e));
        }
    }

    private static byte[] line(List<MachineFile> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(bytes)) {
            FileArchive.of(Stream.concat(files.stream(), Stream.of(SERVICES)).toList())
                    .transferTo(zip);
        }
        return (Base64.getEncoder().encodeToString(bytes.toByteArray()) + "\n").getBytes(US_ASCII);
    }

    private EnvironmentUnusableException refused(String verb, Exception cause) {
        String answer = String.valueOf(cause.getMessage()).strip();
        String machine = "the machine " + node.name() + " of cluster " + topology.name();
        return new EnvironmentUnusableException(
                "The engine cannot " + verb + " " + machine + ": " + answer, remedy(answer), cause);
    }

    private String remedy(String answer) {
        if (answer.contains("no space left")) {
            return "Free disk space on the engine's host: docker system df shows what Docker uses.";
        }
        if (HostPorts.isTaken(answer)) {
            return "Stop the program that has taken this port, and run the command again.";
        }
        if (answer.contains("caps") || answer.contains("operation not permitted")) {
            return "The machine needs " + Components.capabilities(topology, node)
                    + " with seccomp and AppArmor unconfined; use an engine that can grant them.";
        }
        return "Check the engine's log, and its free disk space.";
    }
}
