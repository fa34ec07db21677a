package io.nonet.docker.internal;

import static java.util.Objects.requireNonNullElse;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.CacheFolder;
import io.nonet.cluster.internal.Capability;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.NodeProvisioner;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Place;
import io.nonet.cluster.internal.Project;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.TopologyText;
import io.nonet.cluster.internal.VersionCheck;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.validation.AgentValidation;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.image.internal.Program;
import io.nonet.image.internal.Scripts;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.profiles.internal.AgentProfiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Container;
import nonet.internal.com.github.dockerjava.api.model.Network;
import org.jspecify.annotations.Nullable;

/**
 * Runs the machines of clusters as containers of a Docker engine, with a bridge network for each cluster. Thread-safe.
 *
 * <p>A launch calls {@link #prepare(Topology, Consumer)} to build the image, {@link #reserve} to check the host and create the network,
 * {@link #launch} to create and start the containers, and {@link #complete} once the cluster is ready.
 */
public final class DockerProvisioner implements Provisioner {
    private static final Place PLACE = new Place("docker", Set.of(Capability.values()));
    /** The subnets 10.64.0.0/24 to 10.127.255.0/24: rarely routed, and outside the engine's own address pools. */
    private static final int SUBNETS = 64 * 256;
    /** Two simultaneous launches may pick the same free subnet. The engine refuses the second, which then tries the next subnet. */
    private static final int ATTEMPTS = 8;
    /** The number of containers that start in parallel. With more, the engine only waits for its own locks. */
    private static final int PARALLEL = 10;

    private static final String TEMPORARY_VOLUME = "-nonet-temporary";

    private final Set<List<Object>> validated = ConcurrentHashMap.newKeySet();

    private final Map<String, String> extraLabels;
    private final boolean withRyuk;
    private final Supplier<EngineConnection> finder;
    private final Set<String> preparedImages = ConcurrentHashMap.newKeySet();

    private @Nullable EngineClusters clusters;

    DockerProvisioner(Supplier<EngineConnection> finder, Map<String, String> extraLabels, boolean withRyuk) {
        this.finder = finder;
        this.withRyuk = withRyuk;
        this.extraLabels = Map.copyOf(extraLabels);
    }

    /**
     * Creates a provisioner for the {@linkplain EngineChoice engine of this process}. Despite its name, this
     * does not connect yet. The first call that needs the engine does, and throws {@link EnvironmentUnusableException} if none answers.
     */
    public static DockerProvisioner connect() {
        return connect(Map.of());
    }

    /** Like {@link #connect()}; the provisioner also adds these labels to everything that it creates. */
    public static DockerProvisioner connect(Map<String, String> extraLabels) {
        return new DockerProvisioner(EngineChoice::ofThisProcess, extraLabels, false);
    }

    /**
     * Like {@link #connect()}, but the first launch starts Testcontainers' Ryuk on that engine, unless {@code TESTCONTAINERS_RYUK_DISABLED} is true. Ryuk
     * removes everything that the provisioner creates when this process has ended, even if it was killed.
     */
    public static DockerProvisioner connectWithRyuk() {
        return new DockerProvisioner(EngineChoice::ofThisProcess, RyukLabels.labels(), true);
    }

    @Override
    public Place place() {
        return PLACE;
    }

    /**
     * Starts Docker on this computer if it does not answer. That takes root on Linux, and {@code NONET_INSTALL=yes} in the environment, which
     * also allows it to install Docker.
     *
     * @throws EnvironmentUnusableException if it cannot or may not; says what to do
     */
    public void startEngine(Consumer<String> progress) {
        if (!finder.get().listens()) {
            new Scripts(System.getenv()).startEngine(progress);
        }
    }

    /**
     * Checks all that a cluster of this topology needs of the engine and that takes no image.
     *
     * @throws EnvironmentUnusableException if something is missing; says what to do
     */
    public void checkEngine(Topology topology) {
        preflight().checkEngine(topology);
    }

    /**
     * Checks the engine, and gives it the images that a cluster of this topology needs. That takes seconds if the default image exists and
     * only the agents' versions differ, else minutes.
     *
     * @param progress gets a line for each step
     * @throws EnvironmentUnusableException if the engine is unfit, or an image cannot be made; says why, and what to do
     */
    @Override
    public void prepare(Topology topology, Consumer<String> progress) {
        // The recipes are read while the engine is found.
        Supplier<List<ImageRecipe>> images = Parallel.begin(() -> imagesOf(topology));
        VersionCheck.requireUsable(topology);
        checkEngine(topology);
        Parallel.runUntilFailure(List.of(() -> images.get().forEach(image -> prepare(image, progress)), () -> {
            // Now, so that nobody waits for a build only to learn that Ryuk is not to be had.
            if (withRyuk) {
                Ryuk.pull(connected());
            }
        }));
    }

    /** Like {@link #prepare(Topology, Consumer)}, for images of which only the programs are needed. Any engine will do for that. */
    public void prepareImages(Topology topology, Consumer<String> progress) {
        VersionCheck.requireUsable(topology);
        imagesOf(topology).forEach(image -> prepare(image, progress));
    }

    private static List<ImageRecipe> imagesOf(Topology topology) {
        return Stream.concat(
                        topology.allVersions().stream().map(ImageRecipe::machine),
                        topology.vault() ? Stream.of(new VaultImage(topology.vaultVersion()).recipe()) : Stream.empty())
                .toList();
    }

    /**
     * Pulls or builds an image, unless the engine has it and it is up to date. Returns its name.
     *
     * @throws EnvironmentUnusableException if that fails, or with {@code NONET_INSTALL=no}
     */
    public String prepare(ImageRecipe image, Consumer<String> progress) {
        if (!preparedImages.contains(image.name())) {
            ImageMaker.of(connected(), progress).provide(image);
            preparedImages.add(image.name());
        }
        return image.name();
    }

    /** Whether the engine has an image, and it is up to date. */
    public boolean has(ImageRecipe image) {
        return MachineImage.upToDate(docker(), image).isPresent();
    }

    /**
     * Asks your own build of Consul, Nomad, Vault or OpenBao for its version.
     *
     * @param file built for the engine's platform
     * @param wanted the version that it must have
     * @throws EnvironmentUnusableException if it does not run there, or is something else
     */
    public Program identify(String name, Path file, Optional<String> wanted, Consumer<String> progress) {
        prepare(ImageRecipe.machine(), progress);
        return new OwnProgram(connected(), CacheFolder.of(System.getenv()))
                .identify(name, file.toAbsolutePath(), wanted);
    }

    /**
     * Makes your own build of Vault or OpenBao available to clusters.
     *
     * @return the {@linkplain Topology#vaultVersion version} that identifies it, which ends with a checksum
     */
    public String prepareVault(Path file, Consumer<String> progress) {
        Program vault = identify("vault", file, Optional.empty(), progress);
        prepare(ImageRecipe.vault(vault), progress);
        return vault.version();
    }

    /** Like {@link #copyFromImage}, for the program of a version of Vault that was prepared. */
    public void copyVault(String version, Path target) {
        new VaultImage(version).copyProgram(docker(), target);
    }

    /**
     * Builds a machine image with your own builds of Consul or Nomad, as {@link #programIn} finds them.
     *
     * @return the versions that identify the image; those of your own programs end with a checksum
     */
    public Versions prepare(Path folder, Optional<String> consul, Optional<String> nomad, Consumer<String> progress) {
        Program ofConsul = programIn(folder, Agent.CONSUL, consul, progress);
        Program ofNomad = programIn(folder, Agent.NOMAD, nomad, progress);
        prepare(ImageRecipe.machine(ofConsul, ofNomad), progress);
        return new Versions(ofConsul.version(), ofNomad.version());
    }

    /**
     * The program of an agent for an image: your own build if the folder has one, else a release.
     *
     * @param folder has the program consul, nomad or both, built for the engine's platform
     * @param wanted its version; by default that of your build, else the usual one
     * @throws EnvironmentUnusableException if the folder has neither, or a program is wrong
     */
    public Program programIn(Path folder, Agent agent, Optional<String> wanted, Consumer<String> progress) {
        if (Stream.of(Agent.values()).noneMatch(any -> Files.isRegularFile(folder.resolve(any.label())))) {
            throw new EnvironmentUnusableException(
                    "--binaries: there is neither a file consul nor a file nomad in " + folder + ".",
                    "Name the folder that holds one of them, or both.");
        }
        Path file = folder.resolve(agent.label());
        return Files.isRegularFile(file)
                ? identify(agent.label(), file, wanted, progress)
                : new Program(agent.label(), wanted.orElse(Versions.DEFAULT.of(agent)));
    }

    @Override
    public Addresses reserve(Topology topology, Lease lease) {
        preflight().check(topology);
        if (topology.vault()) {
            var _ = new VaultImage(topology.vaultVersion()).id(docker());
        }
        requireFreeName(topology.name(), lease);
        String image = MachineImage.name(topology.versions(topology.nodes().getFirst()));
        if (withRyuk) {
            Ryuk.start(connected(), image);
        }
        EngineNetworks networks = EngineNetworks.read(connected(), preflight().mayShareLoopback(), image);
        if (topology.subnet().isPresent()) {
            Subnet wanted = topology.subnet().get();
            networks.userOf(wanted).ifPresent(other -> {
                throw subnetInUse(wanted, other);
            });
            return createNetwork(topology, wanted, lease, networks)
                    .orElseThrow(() -> subnetInUse(wanted, "another network"));
        }
        // Begins at a subnet that depends on the name, so different clusters rarely try the same one.
        int start = Math.floorMod(topology.name().hashCode() * 31, SUBNETS);
        return IntStream.range(0, SUBNETS)
                .map(step -> (start + step) % SUBNETS)
                .mapToObj(n -> Subnet.parse("10." + (64 + n / 256) + "." + n % 256 + ".0/24"))
                .filter(candidate -> networks.userOf(candidate).isEmpty())
                .limit(ATTEMPTS)
                .flatMap(candidate -> createNetwork(topology, candidate, lease, networks).stream())
                .findFirst()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "No free subnet for cluster " + topology.name() + ": the engine refused " + ATTEMPTS
                                + " subnets.",
                        "Set subnet: in the topology file, or remove networks that you no longer need."));
    }

    private void requireFreeName(String cluster, Lease lease) {
        Map<String, String> label = Map.of(Labels.CLUSTER, cluster);
        var containers = docker().listContainersCmd().withShowAll(true).withLabelFilter(label);
        var networks = docker().listNetworksCmd().withNameFilter(cluster);
        if (!containers.exec().isEmpty()
                || networks.exec().stream()
                        .anyMatch(network -> network.getName().equals(cluster))) {
            throw nameInUse(cluster, lease, null);
        }
    }

    /** Creates the network, which reserves the cluster's name. Empty if the engine refuses the subnet because it overlaps another. */
    private Optional<Addresses> createNetwork(Topology topology, Subnet subnet, Lease lease, EngineNetworks others) {
        Addresses addresses = Addresses.assign(topology, subnet);
        Map<String, String> labels = labels(topology.name(), lease);
        labels.put(Labels.TOPOLOGY, TopologyText.write(topology, addresses));
        var range = new Network.Ipam.Config().withSubnet(subnet.toString()).withGateway(subnet.gateway());
        try {
            HostPorts.NONE.reserve(connected(), others.isNear(), topology, ports -> {
                labels.put(Labels.PORTS, ports.label());
                docker().createNetworkCmd()
                        .withName(topology.name())
                        .withDriver("bridge")
                        .withOptions(others.options())
                        .withCheckDuplicate(true)
                        .withIpam(new Network.Ipam().withConfig(range))
                        .withLabels(labels)
                        .exec();
            });
        } catch (DockerException e) {
            String answer = String.valueOf(e.getMessage());
            if (answer.contains("overlap")) {
                // Before version 25, the engine gives one name to two networks that are created at the same time.
                EngineNetworks.awaitNetworkWith(connected(), subnet);
                requireFreeName(topology.name(), lease);
                return Optional.empty();
            }
            if (answer.contains("already exists")) {
                throw nameInUse(topology.name(), lease, e);
            }
            throw new EnvironmentUnusableException(
                    "The engine cannot create the network " + topology.name() + " (" + subnet + "): " + answer.strip(),
                    "Check the engine's log, and remove networks that you no longer need.",
                    e);
        }
        markTemporary(topology.name(), lease);
        return Optional.of(addresses);
    }

    private void markTemporary(String cluster, Lease lease) {
        Map<String, String> labels = labels(cluster, lease);
        labels.put(Labels.TEMPORARY, "true");
        try {
            docker().createVolumeCmd()
                    .withName(cluster + TEMPORARY_VOLUME)
                    .withLabels(labels)
                    .exec();
        } catch (DockerException e) {
            destroy(cluster);
            throw new EnvironmentUnusableException(
                    "The engine cannot create a volume for cluster " + cluster + ": "
                            + String.valueOf(e.getMessage()).strip(),
                    "Check the engine's log, and its free disk space.",
                    e);
        }
    }

    @Override
    public void keep(String cluster) {
        Removal.ifPresent(
                () -> docker().removeVolumeCmd(cluster + TEMPORARY_VOLUME).exec());
    }

    @Override
    public List<Leftover> leftovers(Path workingDirectory) {
        return new Leftovers(docker(), workingDirectory, Path.of(System.getProperty("java.io.tmpdir"))).find();
    }

    private EnvironmentUnusableException nameInUse(String cluster, Lease lease, @Nullable Throwable cause) {
        Optional<ProvisionedCluster> holder = find(cluster);
        Project project = new Project(lease.directory().resolve("../.."));
        String problem = "The name " + cluster + " is in use";
        if (holder.flatMap(project::own).isPresent()) {
            return new EnvironmentUnusableException(
                    problem + " by a cluster of this project.",
                    adviceOn(holder.orElseThrow()) + " For a second cluster, choose another name with --name.",
                    cause);
        }
        return new EnvironmentUnusableException(
                problem + holder.map(other -> ". " + Project.ownerOf(other)).orElse(" by a network of the engine."),
                "Choose another with --name.",
                cause);
    }

    /** Only a cluster that can hold no data is for {@code nonet down}. */
    private static String adviceOn(ProvisionedCluster own) {
        String name = " --name " + own.name();
        if (!own.complete() || own.machines().isEmpty()) {
            return "Its launch or its removal has not finished. If neither is in progress, nonet down" + name
                    + " removes what is left.";
        }
        return own.isStopped()
                ? "It is stopped, and nonet start" + name + " brings it back with its data."
                : "It runs already, and nonet status" + name + " shows it.";
    }

    private static EnvironmentUnusableException subnetInUse(Subnet subnet, String other) {
        return new EnvironmentUnusableException(
                "The subnet " + subnet + " is in use by " + other + ".",
                "Set another subnet: in the topology file, or leave it out, and Nonet picks a free one.");
    }

    @Override
    public List<Machine> launch(
            Topology topology,
            Addresses addresses,
            Lease lease,
            Function<NodeSpec, List<MachineFile>> files,
            Consumer<NodeSpec> started) {
        List<String> withheld = preflight().withheldCapabilities();
        ClusterResources reserved = ClusterResources.find(docker(), topology.name());
        HostPorts ports = reserved.portsToPublish();
        List<Runnable> starts = new ArrayList<>();
        if (ports.byTarget().isEmpty() && !reserved.networks().isEmpty()) {
            starts.add(() -> startRelay(reserved, topology));
        }
        // Servers come first, so that they elect a leader while clients are created.
        topology.nodes()
                .forEach(node -> starts.add(() -> {
                    Map<String, String> labels = Labels.ofNode(labels(topology.name(), lease), node);
                    var container = new MachineContainer(docker(), topology, node, addresses.of(node), ports, labels);
                    container.create(withheld);
                    container.start(files);
                    started.accept(node);
                }));
        // If this fails, it throws once no call is in progress any more, so that a removal finds all containers.
        Waiting.uninterruptibly(() -> Parallel.forEach(PARALLEL, starts, Runnable::run));
        ClusterResources created = ClusterResources.find(docker(), topology.name());
        if (created.count() == 0) {
            throw new EnvironmentUnusableException(
                    "The machines of cluster " + topology.name() + " disappeared while they were starting.",
                    "Another process removes containers here, perhaps nonet sweep; stop it and launch again.");
        }
        return clusters().machines(created, topology, addresses);
    }

    private void startRelay(ClusterResources reserved, Topology topology) {
        RelayContainer relay = clusters().access(reserved).relay;
        try {
            relay.create(
                    reserved,
                    MachineImage.name(topology.versions(topology.nodes().getFirst())));
        } catch (DockerException e) {
            throw new EnvironmentUnusableException(
                    "The engine cannot create a container for cluster " + topology.name() + ": "
                            + String.valueOf(e.getMessage()).strip(),
                    "Check the engine's log, and its free disk space.",
                    e);
        }
        var _ = relay.connect();
    }

    @Override
    public Optional<NodeProvisioner> nodes() {
        return Optional.of(new DockerNodes(clusters(), this::preflight));
    }

    @Override
    public void complete(String cluster) {
        Map<String, String> labels = new LinkedHashMap<>(extraLabels);
        labels.put(Labels.CLUSTER, cluster);
        labels.put(Labels.COMPLETE, "true");
        labels.put(Labels.PROCESS, Owner.mark());
        docker().createVolumeCmd()
                .withName(cluster + "-complete")
                .withLabels(labels)
                .exec();
    }

    @Override
    public Optional<ProvisionedCluster> find(String cluster) {
        ClusterResources resources = ClusterResources.find(docker(), cluster);
        return resources.count() == 0
                ? Optional.empty()
                : Optional.of(clusters().toCluster(resources));
    }

    @Override
    public List<ProvisionedCluster> list() {
        return ClusterResources.findAll(docker()).stream()
                .map(resources -> clusters().toCluster(resources))
                .toList();
    }

    @Override
    public int destroy(String cluster) {
        clusters().leave(ClusterResources.find(docker(), cluster));
        return ClusterResources.destroy(docker(), cluster);
    }

    /** Checks all that a cluster of this topology needs. A temporary container tries the kernel. */
    public List<Requirement> requirements(Topology topology) {
        return preflight().requirements(topology, false);
    }

    /** The environment variables that the {@code docker} command needs to use the same engine. */
    public Map<String, String> dockerVariables() {
        return finder.get().dockerVariables();
    }

    /** The versions of Consul and Nomad for which machine images exist. */
    public List<Versions> versions() {
        return MachineImage.versions(docker());
    }

    /** Warnings about a cluster of this topology on this engine, in sentences. */
    public List<String> warnings(Topology topology) {
        return preflight().warnings(topology);
    }

    /**
     * The id of the machine image for these versions, for the run record.
     *
     * @throws EnvironmentUnusableException if there is no such image
     */
    public String imageId(Versions versions) {
        return MachineImage.id(docker(), versions);
    }

    /**
     * The architecture of the machine image, such as {@code amd64}; empty if the engine does not report it.
     *
     * @throws EnvironmentUnusableException if there is no such image
     */
    public String imageArchitecture(Versions versions) {
        return requireNonNullElse(
                docker().inspectImageCmd(imageId(versions)).exec().getArch(), "");
    }

    /**
     * Starts a machine with these versions that belongs to no cluster.
     *
     * @throws EnvironmentUnusableException if there is no such image, or it does not start
     */
    public LoneMachine loneMachine(Versions versions) {
        return LoneMachine.start(connected(), versions);
    }

    @Override
    public List<String> validateOnce(Topology topology) {
        List<String> warnings = new ArrayList<>();
        for (Versions versions :
                topology.nodes().stream().map(topology::versions).distinct().toList()) {
            Optional<List<Object>> files =
                    AgentProfiles.of(topology).map(like -> List.of(like.notes(), like.withheld(), versions));
            if (files.isPresent() && !validated.contains(files.get())) {
                try (LoneMachine lone = loneMachine(versions)) {
                    warnings.addAll(AgentValidation.requireAccepted(lone.machine(), versions, topology));
                }
                validated.add(files.get());
            }
        }
        return warnings.stream().distinct().toList();
    }

    /**
     * Copies a file from the machine image. The target gets mode 0755; after an error it does not exist.
     *
     * @throws EnvironmentUnusableException if the image or the file is missing, or writing fails
     */
    public void copyFromImage(Versions versions, String path, Path target) {
        MachineImage.copyFile(docker(), versions, path, target);
    }

    /** The id of a node's container, for other tools that work with containers. */
    public String containerId(String cluster, String node) {
        return ClusterResources.find(docker(), cluster).containers().stream()
                .filter(container -> node.equals(container.getLabels().get(Labels.NODE)))
                .map(Container::getId)
                .findFirst()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "Cluster " + cluster + " has no container for node " + node + ".",
                        "nonet list shows the existing clusters."));
    }

    /** The engine's name and version, such as {@code Docker 20.10.24 on linux/amd64}. */
    public String engine() {
        try {
            var version = docker().versionCmd().exec();
            return "Docker " + version.getVersion() + " on " + version.getOperatingSystem() + "/" + version.getArch();
        } catch (DockerException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read the version of the Docker engine.", "Check the engine's log.", e);
        }
    }

    private Map<String, String> labels(String cluster, Lease lease) {
        Map<String, String> labels = new LinkedHashMap<>(Labels.of(cluster, lease));
        labels.put(Labels.PROCESS, Owner.mark());
        labels.putAll(extraLabels);
        return labels;
    }

    private Preflight preflight() {
        return new Preflight(docker(), connected().connection, Path.of("/"), CacheFolder.of(System.getenv()));
    }

    private DockerClient docker() {
        return connected().docker;
    }

    /** Connects at the first call. */
    private Engine connected() {
        return clusters().engine;
    }

    private synchronized EngineClusters clusters() {
        if (clusters == null) {
            EngineConnection connection = finder.get();
            clusters = new EngineClusters(new Engine(connection, connection.connect()));
        }
        return clusters;
    }
}
