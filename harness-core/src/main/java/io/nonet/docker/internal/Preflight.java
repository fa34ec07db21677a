package io.nonet.docker.internal;

import static java.util.Objects.requireNonNullElse;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import io.nonet.topology.names.internal.LinuxCapabilities;
import io.nonet.topology.versions.internal.Release;
import io.nonet.topology.versions.internal.VersionFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;
import nonet.internal.com.github.dockerjava.api.model.Info;

/**
 * Checks before a launch that the engine and its host have what a cluster needs. It reads the engine's capabilities and disk space from
 * files if the engine runs as root on this host. The {@link KernelProbe} checks the kernel wherever that runs.
 *
 * @param root the root of this host's file system; tests use another folder
 * @param cache the user's cache folder
 */
record Preflight(DockerClient docker, EngineConnection connection, Path root, Path cache) {
    private static final String IMAGE = "image";
    private static final String DISK = "disk";

    /** Linux's default of {@code gc_thresh3}. */
    private static final int USUAL_NEIGHBOURS = 1024;

    /** Nine machines write about 0.3 GiB in their first minutes. */
    private static final long MIN_FREE_BYTES = 1L << 30;

    /** Files that exist only in a container. */
    private static final List<String> CONTAINER_FILES =
            List.of(".dockerenv", "run/.containerenv", "var/run/secrets/kubernetes.io");

    private static final String NOT_ON_THIS_HOST = "not checked: the engine does not run directly on this host";

    /**
     * Checks all that needs no image, so that an engine is refused before anything is pulled or built.
     *
     * @throws EnvironmentUnusableException if a requirement is not met; lists all of them
     */
    void checkEngine(Topology topology) {
        require(topology, ofEngine(topology, info()));
    }

    /**
     * Checks that a cluster of this topology can be launched. {@link DockerProvisioner#reserve} checks its name and its subnet.
     *
     * @throws EnvironmentUnusableException if a requirement is not met; lists all of them
     */
    void check(Topology topology) {
        require(topology, requirements(topology, true));
    }

    private static void require(Topology topology, List<Requirement> requirements) {
        List<Requirement> missing = requirements.stream()
                .filter(requirement -> requirement.state() == Requirement.State.MISSING)
                .toList();
        if (missing.size() == 1) {
            throw new EnvironmentUnusableException(
                    missing.get(0).found(), missing.get(0).remedy());
        }
        if (!missing.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Cluster " + topology.name() + " cannot be launched on this engine. " + missing.size()
                            + " problems:"
                            + missing.stream()
                                    .map(requirement -> "\n  - " + requirement.found() + " " + requirement.remedy())
                                    .collect(Collectors.joining()),
                    "Fix all of them, or use another engine.");
        }
    }

    /**
     * Checks all requirements of a cluster of this topology, and launches none.
     *
     * @param trustsCache whether a kernel that has passed before need not be tried again
     */
    List<Requirement> requirements(Topology topology, boolean trustsCache) {
        Info engine = info();
        Map<String, Requirement> all = new LinkedHashMap<>();
        Requirement image = image(topology);
        all.put(IMAGE, image);
        ofEngine(topology, engine).forEach(requirement -> all.put(requirement.subject(), requirement));
        if (all.values().stream().anyMatch(requirement -> requirement.state() == Requirement.State.MISSING)) {
            all.put(
                    Requirement.KERNEL,
                    Requirement.unknown(
                            Requirement.KERNEL, "not checked: that takes the image, and an engine that can run it"));
        } else {
            new KernelProbe(docker, engine, image.found(), cache)
                    .check(topology, trustsCache)
                    .forEach(tried -> all.merge(tried.subject(), tried, Preflight::moreTelling));
        }
        return List.copyOf(all.values());
    }

    private static Requirement moreTelling(Requirement read, Requirement tried) {
        return read.state() == tried.state() ? read : tried;
    }

    private List<Requirement> ofEngine(Topology topology, Info engine) {
        Engine.requireLinux(engine.getOsType());
        boolean hasClients = !topology.nomadClients().isEmpty();
        Requirement type = engineType(engine, hasClients);
        if (type.state() == Requirement.State.MISSING) {
            // Whatever else such an engine lacks, the remedy is another one.
            return List.of(type);
        }
        Stream<Requirement> ofHost = engineProcess()
                .map(process -> Stream.of(capabilities(topology, process), diskSpace(engine)))
                .orElseGet(() -> Stream.of(Requirement.CAPABILITIES, DISK)
                        .map(subject -> Requirement.unknown(subject, NOT_ON_THIS_HOST)));
        return Stream.of(Stream.of(type, controlGroups(engine, hasClients)), ofHost, neighbours(topology).stream())
                .flatMap(part -> part)
                .toList();
    }

    /** All containers share the kernel's ARP table, in which each node has each other one. Empty if the cluster fits. */
    private Optional<Requirement> neighbours(Topology topology) {
        String subject = "ARP table";
        int nodes = topology.nodes().size();
        int needed = nodes * (nodes + 3);
        String setting =
                engineProcess().isPresent() ? text(root.resolve("proc/sys/net/ipv4/neigh/default/gc_thresh3")) : "";
        boolean isKnown = setting.matches("\\d{1,10}");
        long limit = isKnown ? Long.parseLong(setting) : USUAL_NEIGHBOURS;
        if (needed <= limit) {
            return Optional.empty();
        }
        String problem = nodes + " nodes need about " + needed
                + " entries in the ARP table of the engine's host, which " + (isKnown ? "holds " : "by default holds ")
                + limit + ". Beyond that, the kernel drops packets.";
        String remedy =
                "Launch fewer nodes, or run this there: sudo sysctl net.ipv4.neigh.default.gc_thresh3=" + 2 * needed;
        return Optional.of(
                isKnown
                        ? Requirement.missing(subject, problem, remedy)
                        : Requirement.unknown(subject, problem + " " + remedy));
    }

    /** The {@code /proc} folder of an engine that runs as root on this host; empty for one in a virtual machine or elsewhere. */
    private Optional<Path> engineProcess() {
        Path process = root.resolve("proc").resolve(text(root.resolve("var/run/docker.pid")));
        return connection.isDefaultSocket() && text(process.resolve("comm")).equals("dockerd")
                ? Optional.of(process)
                : Optional.empty();
    }

    /** The text of a file without white space at both ends; empty if it cannot be read. */
    private static String text(Path file) {
        try {
            // Files.readString takes one byte of a sysctl, after which the kernel gives no more.
            return String.join("\n", Files.readAllLines(file)).strip();
        } catch (IOException e) {
            return "";
        }
    }

    /** Known problems of a cluster of this topology on this engine that do not prevent its launch. */
    List<String> warnings(Topology topology) {
        String mighty = topology.nodes().stream()
                .filter(node -> node.client().privileged()
                        || !node.client().capabilities().isEmpty())
                .map(NodeSpec::name)
                .collect(Collectors.joining(", "));
        List<String> warnings = new ArrayList<>(deviceWarnings(topology));
        neighbours(topology)
                .filter(table -> table.state() == Requirement.State.UNKNOWN)
                .ifPresent(table -> warnings.add(table.found()));
        if (!mighty.isEmpty()) {
            warnings.add("Tasks on " + mighty + " may be privileged or have further capabilities, as the topology asks."
                    + " These rights apply to the kernel of the engine's host, so run only jobs that you trust.");
        }
        return warnings;
    }

    private List<String> deviceWarnings(Topology topology) {
        List<String> affected = topology.nomadClients().stream()
                .map(node -> topology.versions(node).nomad())
                .distinct()
                .filter(nomad -> Release.of(Agent.NOMAD, nomad).losesDevicesOnCgroup2())
                .toList();
        // Most clusters are not affected, so this rarely calls the engine.
        return !affected.isEmpty() && "2".equals(info().getCGroupVersion())
                ? List.of("On hosts with cgroup v2, as here, Nomad " + String.join(" and ", affected) + " "
                        + VersionFacts.LOSES_DEVICES.behaviour() + "; fixed in 1.4.11, 1.5.7 and 1.6.0.")
                : List.of();
    }

    private Info info() {
        try {
            return docker.infoCmd().exec();
        } catch (DockerException e) {
            String answer = String.valueOf(e.getMessage()).strip();
            throw new EnvironmentUnusableException(
                    "docker info fails on the engine at " + connection + ": " + answer, "Check the engine's log.", e);
        }
    }

    private Requirement image(Topology topology) {
        try {
            List<String> images = topology.allVersions().stream()
                    .map(versions -> MachineImage.id(docker, versions))
                    .toList();
            return Requirement.met(IMAGE, images.get(0));
        } catch (EnvironmentUnusableException e) {
            return Requirement.missing(IMAGE, e.problem(), e.remedy());
        }
    }

    /** Only Podman reports a version of Buildah. */
    private static Requirement engineType(Info engine, boolean hasClients) {
        String subject = "engine type";
        List<String> options = requireNonNullElse(engine.getSecurityOptions(), List.of());
        if (engine.getRawValues().containsKey("BuildahVersion")) {
            return Requirement.missing(
                    subject,
                    "The engine is Podman " + engine.getServerVersion() + ", and Nonet needs Docker.",
                    "Install Docker, and name its socket in DOCKER_HOST.");
        }
        if (options.contains("name=rootless") && hasClients) {
            return Requirement.missing(
                    subject,
                    "The engine is rootless Docker, and Nomad clients do not run in a user namespace.",
                    "Use a Docker engine that runs as root: DOCKER_HOST=unix:///var/run/docker.sock.");
        }
        if (options.contains("name=rootless")) {
            return Requirement.unknown(
                    subject, "rootless Docker; clusters without Nomad clients may work on it, but were never tested");
        }
        boolean remapped = options.contains("name=userns");
        return Requirement.met(
                subject, remapped ? "Docker with userns-remap, which Nonet turns off for its nodes" : "Docker");
    }

    /**
     * Whether the ports that the engine publishes may be on this process's loopback address. They are not if the engine is on another host, or
     * outside this process's container.
     */
    boolean mayShareLoopback() {
        // The engine may run in the same container.
        return connection.isOfThisHost()
                && (CONTAINER_FILES.stream().noneMatch(file -> Files.exists(root.resolve(file))) || seesBridge());
    }

    /** Whether this process sees the engine's bridge as a network interface, because both share a network namespace. */
    private boolean seesBridge() {
        try {
            String bridge = docker.inspectNetworkCmd()
                    .withNetworkId("bridge")
                    .exec()
                    .getOptions()
                    .getOrDefault("com.docker.network.bridge.name", "docker0");
            return Files.readString(root.resolve("proc/net/dev"))
                    .lines()
                    .anyMatch(line -> line.strip().startsWith(bridge + ":"));
        } catch (NotFoundException | IOException e) {
            // Unknown: the engine has no default bridge, or this host does not run Linux.
            return true;
        }
    }

    /** Checks the cgroup controllers, with which Nomad and Docker limit their tasks. The engine reports which ones the kernel has. */
    private static Requirement controlGroups(Info engine, boolean hasClients) {
        String subject = "cgroups";
        String version = engine.getCGroupVersion();
        if (version == null) {
            return Requirement.missing(
                    subject,
                    "Docker " + engine.getServerVersion() + " has no cgroup namespaces, which nodes need.",
                    "Install Docker 20.10 or newer.");
        }
        Map<String, Boolean> controllers = new LinkedHashMap<>();
        controllers.put("cpuset", Boolean.TRUE.equals(engine.getCpuSet()));
        controllers.put("cpu", Boolean.TRUE.equals(engine.getCpuShares()));
        controllers.put("memory", Boolean.TRUE.equals(engine.getMemoryLimit()));
        if (version.equals("2")) {
            Map<String, Object> info = engine.getRawValues();
            controllers.put("pids", Boolean.TRUE.equals(info.get("PidsLimit")));
            // The engine reports this controller only by a warning if it is missing.
            controllers.put("io", !String.valueOf(info.get("Warnings")).contains("No io.max (rbps) support"));
        }
        controllers.values().removeIf(present -> present);
        Set<String> missing = controllers.keySet();
        return missing.isEmpty() || !hasClients
                ? Requirement.met(subject, "version " + version)
                : Requirement.missing(
                        subject,
                        "The engine's host lacks the cgroup controllers " + String.join(", ", missing)
                                + ", which Nomad clients need.",
                        missing.contains("memory")
                                ? "Boot that host with cgroup_enable=memory, or use another."
                                : "Use a host that makes them available to the engine"
                                        + " (/sys/fs/cgroup/cgroup.controllers).");
    }

    /** @param process the engine's folder in {@code /proc}; its bounding set has the capabilities that it can grant to containers */
    private static Requirement capabilities(Topology topology, Path process) {
        List<String> needed = topology.nodes().stream()
                .flatMap(node -> Components.capabilities(topology, node).stream())
                .distinct()
                .toList();
        Optional<List<String>> withheld = withheld(process);
        if (withheld.isEmpty()) {
            return Requirement.unknown(Requirement.CAPABILITIES, NOT_ON_THIS_HOST);
        }
        List<String> missing = needed.stream().filter(withheld.get()::contains).toList();
        return missing.isEmpty()
                ? Requirement.met(Requirement.CAPABILITIES, String.join(", ", needed))
                : Requirement.missing(
                        Requirement.CAPABILITIES,
                        "The engine cannot grant nodes " + String.join(", ", missing)
                                + ", because it runs without them itself.",
                        "Start the engine with these capabilities (a container: --privileged), or use another host.");
    }

    /** The capabilities that the engine cannot grant, such as {@code SYS_RESOURCE}; none if that cannot be seen from here. */
    List<String> withheldCapabilities() {
        return engineProcess().flatMap(Preflight::withheld).orElse(List.of());
    }

    private static Optional<List<String>> withheld(Path process) {
        List<String> names = LinuxCapabilities.NAMES;
        return text(process.resolve("status"))
                .lines()
                .filter(line -> line.startsWith("CapBnd:"))
                .map(line -> Long.parseUnsignedLong(line.substring(7).strip(), 16))
                .findFirst()
                .map(granted -> IntStream.range(0, names.size())
                        .filter(bit -> (granted >> bit & 1) == 0)
                        .mapToObj(bit -> names.get(bit).toUpperCase(Locale.ROOT))
                        .toList());
    }

    private static Requirement diskSpace(Info engine) {
        List<Path> folders = new ArrayList<>();
        folders.add(Path.of(requireNonNullElse(engine.getDockerRootDir(), "/var/lib/docker")));
        if (String.valueOf(engine.getDriverStatuses()).contains("io.containerd.snapshotter")) {
            // Images and containers are there if containerd stores them instead of Docker.
            folders.add(Path.of("/var/lib/containerd"));
        }
        for (Path folder : folders) {
            long free = freeBytes(folder);
            if (free < MIN_FREE_BYTES) {
                return Requirement.missing(
                        DISK,
                        "The file system of the engine's folder " + folder + " has " + (free >> 20)
                                + " MiB left; a cluster needs " + (MIN_FREE_BYTES >> 20) + " MiB.",
                        "Free disk space: docker system df shows what Docker uses.");
            }
        }
        return Requirement.met(DISK, "at least " + (MIN_FREE_BYTES >> 20) + " MiB free in " + folders.get(0));
    }

    /** The free bytes of the file system with this folder; {@link Long#MAX_VALUE} if the folder does not exist. */
    private static long freeBytes(Path folder) {
        try {
            return Files.getFileStore(folder).getUsableSpace();
        } catch (IOException e) {
            return Long.MAX_VALUE;
        }
    }
}
