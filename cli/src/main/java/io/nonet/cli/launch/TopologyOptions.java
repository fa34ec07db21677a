package io.nonet.cli.launch;

import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.CliCommand.CommandOptions;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.DefaultTopologyFile;
import io.nonet.cli.command.InputFile;
import io.nonet.cluster.VersionCheck;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Layout;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.NodeVersion;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyBuilder;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import io.nonet.topology.file.TopologyFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * The options of all commands that launch a cluster. They choose a topology file, by default {@code nonet.yaml} in the working directory,
 * and nodes, versions and settings that override the file's.
 *
 * <p>The first method that needs the file reads it, and says so on standard error if it is the default one. It also builds the image for
 * {@code --binaries}. Such a method throws an exception with exit code 64 if the file or an option is wrong.
 */
public final class TopologyOptions extends CommandOptions {
    private static final List<String> OF_NODES = List.of(
            "groups",
            "consul-servers",
            "nomad-servers",
            "nomad-clients",
            "node-names",
            "datacenter",
            "region",
            "drivers",
            "configuration");

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A topology file (YAML). Default: nonet.yaml in this folder, if there is one.")
    private @Nullable Path config;

    @Option(names = CliCommand.NO_CONFIG, description = "Ignore nonet.yaml.")
    private boolean noConfig;

    @Option(
            names = "--layout",
            paramLabel = "NAME",
            description =
                    "The nodes: nine (one role each), three (each is a server of both systems and runs tasks) or single. Default: as in the topology file, else nine.")
    private @Nullable Layout layout;

    @Option(names = "--no-consul", description = "Launch Nomad without Consul.")
    private boolean noConsul;

    @Option(names = "--acl", description = "Turn on the ACLs of Consul and Nomad, which deny what no token allows.")
    private boolean acl;

    @Option(
            names = "--plain-api",
            description = "Let tasks also call Consul on port 8500 and Nomad on port 4646 in plain HTTP.")
    private boolean plainApi;

    @Option(
            names = "--offline",
            description = "Let nothing leave the cluster's network, and look up no name outside of it.")
    private boolean offline;

    @Option(names = "--connect", description = "Turn on Consul's service mesh, for sidecars and gateways.")
    private boolean connect;

    @Option(
            names = "--client-disks",
            description = "Give each client a disk for its allocations, which nonet disk can fill.")
    private boolean clientDisks;

    @Option(
            names = "--vault",
            arity = "0..1",
            paramLabel = "VERSION",
            preprocessor = OptionalVersion.class,
            description = "Add a Vault server. Default version: as in the topology file, else " + Versions.DEFAULT_VAULT
                    + ".")
    private @Nullable String vault;

    /** Keeps an option from taking the job file or the scenario after it for its version. */
    static final class OptionalVersion implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's type
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            boolean hasVersion = "=".equals(info.get("separator"))
                    || (!words.isEmpty() && words.peek().matches("v?\\d+\\.\\d[^/]*"));
            if (!hasVersion) {
                words.push("");
            }
            return false;
        }
    }

    @Option(
            names = "--consul",
            paramLabel = "[WHERE=]VERSION",
            description = "The version of Consul, such as 1.15.4. Put a role or a node before it to set only theirs,"
                    + " such as consul-1=1.15.4. Repeatable. Default: as in the topology file, if there is one, else"
                    + " the default version.")
    private List<String> consul = new ArrayList<>();

    @Option(names = "--nomad", paramLabel = "[WHERE=]VERSION", description = "The version of Nomad; see --consul.")
    private List<String> nomad = new ArrayList<>();

    @Option(
            names = "--binaries",
            paramLabel = "DIR",
            description = "A folder with your own programs, built for Linux: any of consul, nomad, and vault or bao.")
    private @Nullable String binaries;

    private Optional<TopologyOptions> lender = Optional.empty();
    private boolean isRead;
    private Optional<ReadFile> file = Optional.empty();
    /** The versions of the image that was built for {@code --binaries}. */
    private Optional<Versions> own = Optional.empty();

    /**
     * A topology file.
     *
     * @param name for messages
     * @param keys those that it sets
     * @param isChosen whether {@code --config} names it as the cluster to use, and not for the jobs that it lists
     */
    private record ReadFile(Path path, String name, Topology topology, Set<String> keys, boolean isChosen) {}

    /** Unless these have a {@code --config} of their own, they use the file that other options have read. */
    public void useFileOf(TopologyOptions other) {
        lender = Optional.of(other);
    }

    /** The file that they would read, if any. Does not read it. */
    public Optional<Path> path(CliContext context) {
        return Optional.ofNullable(config)
                .map(context.workingDirectory()::resolve)
                .or(() -> DefaultTopologyFile.in(context.workingDirectory()).stream()
                        .findFirst())
                .filter(any -> !noConfig);
    }

    /** Whether the command line asks for a certain cluster. A {@code nonet.yaml} alone does not. */
    public boolean areGiven() {
        return choosesFileOrVersions() || !shapeWords().isEmpty();
    }

    private boolean choosesFileOrVersions() {
        return config != null || binaries != null || !consul.isEmpty() || !nomad.isEmpty();
    }

    /** The options that choose nodes and settings, as words of a command line. */
    public List<String> shapeWords() {
        List<String> words = new ArrayList<>(nodeWords());
        if (acl) {
            words.add("--acl");
        }
        if (plainApi) {
            words.add("--plain-api");
        }
        if (offline) {
            words.add("--offline");
        }
        if (connect) {
            words.add("--connect");
        }
        if (clientDisks) {
            words.add("--client-disks");
        }
        if (vault != null) {
            words.add(vault.isEmpty() ? "--vault" : "--vault=" + vault);
        }
        return words;
    }

    /** Those that choose nodes. */
    public List<String> nodeWords() {
        List<String> words = new ArrayList<>(layout == null ? List.of() : List.of("--layout", layout.label()));
        if (noConsul) {
            words.add("--no-consul");
        }
        return words;
    }

    /** Whether an option or the file chooses a layout, groups of nodes, or Nomad alone. */
    public boolean choosesLayout(CliContext context) {
        return !nodeWords().isEmpty()
                || read(context)
                        .filter(found -> !Collections.disjoint(found.keys(), List.of("layout", "groups", "consul")))
                        .isPresent();
    }

    /** Whether an option or the file names a layout. */
    public boolean choosesNodes(CliContext context) {
        return layout != null
                || read(context)
                        .filter(found -> found.keys().contains("layout"))
                        .isPresent();
    }

    /** Whether Nonet may choose the settings of the clients: no topology was chosen with {@code --config}, and {@code nonet.yaml} says nothing about them. */
    public boolean leavesClientsOpen(CliContext context) {
        return read(context)
                .filter(found -> found.isChosen() || !Collections.disjoint(found.keys(), OF_NODES))
                .isEmpty();
    }

    /** Checks that a running cluster is offline if the command line asks for that. */
    public void requireOffline(Topology running) {
        if (offline && !running.offline()) {
            throw wrong(
                    "--offline: cluster " + running.name() + " is not offline; launch one with ./nonet up --offline");
        }
    }

    /** As if the command line had {@code --offline}. */
    public void goOffline() {
        offline = true;
    }

    /** Checks that the command line asks for no new cluster, since this option chooses a running one. */
    public void requireNoneWith(String option) {
        requireNone(shapeWords(), option);
    }

    /** The same, but leaves {@code --offline} to {@link #requireOffline}. */
    public void requireAtMostOfflineWith(String option) {
        requireNone(
                shapeWords().stream().filter(word -> !word.equals("--offline")).toList(), option);
    }

    private void requireNone(List<String> shape, String option) {
        if (!shape.isEmpty()) {
            throw wrong(String.join(" ", shape) + ": expected without " + option
                    + ", since that cluster has its nodes and settings");
        }
        if (choosesFileOrVersions()) {
            throw wrong("--config, --consul, --nomad, --binaries: expected without " + option
                    + ", since that cluster has its nodes and versions");
        }
    }

    /** The value of {@code --binaries}. */
    public Optional<String> binaries() {
        return Optional.ofNullable(binaries);
    }

    /** For {@code up} on DigitalOcean, where {@code --binaries} takes a word instead of a folder. */
    void ignoreBinaries() {
        binaries = null;
    }

    /** The name of the topology file, for messages; empty if none is used. */
    public Optional<String> fileName(CliContext context) {
        return read(context).map(ReadFile::name);
    }

    /** The topology as the file has it, without the options; empty if no file is used. */
    public Optional<Topology> inFile(CliContext context) {
        return read(context).map(ReadFile::topology);
    }

    /** Whether the file or an option chooses a version of this agent, even if that is the default version. */
    public boolean chooses(Agent agent, CliContext context) {
        return read(context)
                        .filter(found -> found.keys().contains("versions." + agent.label()))
                        .isPresent()
                || !versions(agent).isEmpty();
    }

    /**
     * The topology to launch: the file's, else nine nodes, with what the options choose.
     *
     * @throws io.nonet.cluster.EnvironmentUnusableException if Nonet does not launch clusters of these versions
     */
    public Topology topology(CliContext context) {
        Topology inFile = inFile(context).orElseGet(Topology::nineNodes);
        if (noConsul && !consul.isEmpty()) {
            throw wrong("--consul: expected without --no-consul");
        }
        TopologyBuilder builder = inFile.toBuilder().consul(inFile.hasConsul() && !noConsul);
        return usable(withOptions((layout == null ? builder : builder.layout(layout)).build()), context);
    }

    /**
     * Like {@link #topology}, for a cluster that a command launches for itself. It can run beside the one of {@code nonet up}, since it has
     * neither the file's name nor its subnet.
     */
    public Topology temporary(String name, CliContext context) {
        return topology(context).toBuilder().name(name).anySubnet().build();
    }

    /**
     * The nodes that a test needs, with the versions, ACLs, plain API and agents' configuration of the file and the options. An agent
     * for which nothing is {@linkplain #chooses chosen} keeps its version.
     *
     * @throws io.nonet.cluster.EnvironmentUnusableException if Nonet does not launch clusters of these versions
     */
    public Topology applyTo(Topology needed, CliContext context) {
        return usable(
                withOptions(read(context).map(found -> withFile(needed, found)).orElse(needed)), context);
    }

    /**
     * The options that launch this topology again, as words of a command line. They name the file's versions, too, since the file may
     * change.
     *
     * @param launched what another method has returned
     */
    public List<String> words(Topology launched) {
        List<String> words = new ArrayList<>(noConfig ? List.of(CliCommand.NO_CONFIG) : List.of());
        file.ifPresent(found -> words.addAll(List.of("--config", found.path().toString())));
        words.addAll(shapeWords());
        if (launched.vault() && ownVault().isPresent()) {
            words.removeIf(word -> word.startsWith("--vault"));
            words.add("--vault=" + launched.vaultVersion());
        }
        for (Agent agent : launched.agents()) {
            words.addAll(words(agent, file.isPresent() ? versions(agent, launched) : versions(agent)));
        }
        return words;
    }

    /** What the typed command line needs in addition to launch this topology again, even if the file changes. */
    List<String> untypedWords(Topology launched) {
        if (file.isEmpty()) {
            return List.of();
        }
        List<String> words = new ArrayList<>(
                config == null ? List.of("--config", file.get().path().toString()) : List.of());
        for (Agent agent : launched.agents()) {
            if (given(agent).stream().allMatch(version -> version.contains("=")) && !hasOwnProgram(agent)) {
                words.addAll(words(agent, versions(agent, launched)));
            }
        }
        return words;
    }

    private static List<String> words(Agent agent, List<String> versions) {
        return versions.stream()
                .flatMap(version -> Stream.of("--" + agent.label(), version))
                .toList();
    }

    private Optional<ReadFile> read(CliContext context) {
        if (!isRead) {
            file = readFile(context);
            own = binaries()
                    .filter(any ->
                            ownVault().isEmpty() || Stream.of(Agent.values()).anyMatch(this::hasOwnProgram))
                    .map(folder -> buildOwnImage(Path.of(folder), context));
            isRead = true;
        }
        return file;
    }

    private Optional<ReadFile> readFile(CliContext context) {
        if (config != null) {
            if (noConfig) {
                throw wrong(CliCommand.NO_CONFIG + ": expected without --config");
            }
            return Optional.of(parse(context.workingDirectory().resolve(config), config.toString(), true));
        }
        if (lender.isPresent()) {
            return lender.get().read(context);
        }
        List<Path> found = noConfig ? List.of() : DefaultTopologyFile.in(context.workingDirectory());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        String name = found.get(0).getFileName().toString();
        context.terminal().say("nonet: using " + name + " from this folder; " + CliCommand.NO_CONFIG + " ignores it");
        if (found.size() > 1) {
            context.terminal().say("nonet: warning: " + found.get(1).getFileName() + " is ignored; keep one of both");
        }
        return Optional.of(parse(found.get(0), name, false));
    }

    private static ReadFile parse(Path path, String name, boolean isNamed) {
        String text = InputFile.text(path);
        UnaryOperator<String> files = named -> InputFile.text(path.resolveSibling(named));
        Set<String> keys = TopologyFile.keys(name, text, files);
        return new ReadFile(path, name, TopologyFile.parse(name, text, files), keys, isNamed && !keys.contains("jobs"));
    }

    private Versions buildOwnImage(Path folder, CliContext context) {
        if (!Files.isDirectory(folder)) {
            throw wrong("--binaries: expected a folder with consul, nomad or both, found " + folder);
        }
        Optional<String> ofConsul = versionInOwnImage(Agent.CONSUL);
        Optional<String> ofNomad = versionInOwnImage(Agent.NOMAD);
        return context.engine().get().prepare(folder, ofConsul, ofNomad, context.terminal()::say);
    }

    /** The user's own program replaces the file's version; the other agent keeps it. */
    private Optional<String> versionInOwnImage(Agent agent) {
        List<String> versions = given(agent).isEmpty() && !hasOwnProgram(agent)
                ? file.map(found -> versions(agent, found.topology())).orElse(List.of())
                : given(agent);
        if (versions.size() > 1 || versions.stream().anyMatch(version -> version.contains("="))) {
            throw wrong("--" + agent.label() + ": expected one version for all nodes, since --binaries is given, found "
                    + String.join(", ", versions));
        }
        return versions.stream().findFirst();
    }

    private boolean hasOwnProgram(Agent agent) {
        return binaries != null && Files.isRegularFile(Path.of(binaries, agent.label()));
    }

    private List<String> given(Agent agent) {
        return agent == Agent.CONSUL ? consul : nomad;
    }

    /** The versions of the options, each in the form that {@link Topology#withVersion} takes. */
    private List<String> versions(Agent agent) {
        return own.map(image -> List.of(image.of(agent))).orElse(given(agent));
    }

    /** The versions of a topology, in the same form. */
    private static List<String> versions(Agent agent, Topology topology) {
        return Stream.concat(
                        Stream.of(topology.versions().of(agent)),
                        topology.nodeVersions().stream()
                                .filter(other -> other.agent() == agent)
                                .map(NodeVersion::toString))
                .toList();
    }

    private static Topology withFile(Topology needed, ReadFile file) {
        Topology source = file.topology();
        Topology changed = needed.toBuilder()
                .acl(needed.acl() || source.acl())
                .plainApi(needed.plainApi() || source.plainApi())
                .offline(needed.offline() || source.offline())
                .connect(needed.connect() || source.connect())
                .clientDisks(needed.clientDisks() || source.clientDisks())
                .vault(needed.vault() || source.vault())
                .vaultVersion(source.vaultVersion())
                .configuration(source.configuration().toArray(ConfigurationFile[]::new))
                .build();
        for (Agent agent : Agent.values()) {
            if (file.keys().contains("versions." + agent.label())) {
                changed = changed.withVersion(agent, source.versions().of(agent));
            }
        }
        for (NodeVersion other : source.nodeVersions()) {
            Optional<String> where = counterpart(other.where(), source, needed);
            if (where.isPresent()) {
                changed = changed.withVersion(other.agent(), where.get() + "=" + other.version());
            }
        }
        return changed;
    }

    /** A role stays as it is. A node becomes that of the same role and number in the other topology, if there is one. */
    private static Optional<String> counterpart(String where, Topology source, Topology other) {
        for (NodeSpec node : source.nodes()) {
            if (node.name().equals(where)) {
                return other.nodes(node.role()).stream()
                        .skip(source.nodes(node.role()).indexOf(node))
                        .findFirst()
                        .map(NodeSpec::name);
            }
        }
        return Optional.of(where);
    }

    private Topology withOptions(Topology topology) {
        Topology changed = topology.toBuilder()
                .acl(topology.acl() || acl)
                .plainApi(topology.plainApi() || plainApi)
                .offline(topology.offline() || offline)
                .connect(topology.connect() || connect)
                .clientDisks(topology.clientDisks() || clientDisks)
                .vault(topology.vault() || vault != null)
                .vaultVersion(vault == null || vault.isEmpty() ? topology.vaultVersion() : vault)
                .build();
        for (Agent agent : Agent.values()) {
            for (String asked : versions(agent)) {
                try {
                    changed = changed.withVersion(agent, asked);
                } catch (TopologyException e) {
                    throw wrong("--" + agent.label() + ": expected " + e.expected() + ", found " + e.found());
                }
            }
        }
        return changed;
    }

    private Topology usable(Topology topology, CliContext context) {
        VersionCheck.requireUsable(topology);
        return withOwnVault(topology, context);
    }

    /** The same cluster with the program in {@code --binaries}, if it has Vault and there is one. */
    public Topology withOwnVault(Topology topology, CliContext context) {
        return ownVault()
                .filter(any -> topology.vault())
                .map(program -> topology.toBuilder()
                        .vaultVersion(context.engine().get().prepareVault(program, context.terminal()::say))
                        .build())
                .orElse(topology);
    }

    private Optional<Path> ownVault() {
        return binaries().stream()
                .flatMap(folder -> Stream.of(Path.of(folder, "vault"), Path.of(folder, "bao")))
                .filter(Files::isRegularFile)
                .findFirst();
    }
}
