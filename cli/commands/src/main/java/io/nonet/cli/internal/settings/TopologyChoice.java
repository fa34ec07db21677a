package io.nonet.cli.internal.settings;

import static io.nonet.cli.internal.settings.TopologyKeys.ACL;
import static io.nonet.cli.internal.settings.TopologyKeys.ALLOW;
import static io.nonet.cli.internal.settings.TopologyKeys.BINARIES;
import static io.nonet.cli.internal.settings.TopologyKeys.CLIENT_DISKS;
import static io.nonet.cli.internal.settings.TopologyKeys.CONFIG;
import static io.nonet.cli.internal.settings.TopologyKeys.CONNECT;
import static io.nonet.cli.internal.settings.TopologyKeys.CONSUL;
import static io.nonet.cli.internal.settings.TopologyKeys.LAYOUT;
import static io.nonet.cli.internal.settings.TopologyKeys.LIKE;
import static io.nonet.cli.internal.settings.TopologyKeys.LIKE_VAR;
import static io.nonet.cli.internal.settings.TopologyKeys.NOMAD;
import static io.nonet.cli.internal.settings.TopologyKeys.NO_CONFIG;
import static io.nonet.cli.internal.settings.TopologyKeys.NO_CONSUL;
import static io.nonet.cli.internal.settings.TopologyKeys.NO_NOMAD;
import static io.nonet.cli.internal.settings.TopologyKeys.OFFLINE;
import static io.nonet.cli.internal.settings.TopologyKeys.PLAIN_API;
import static io.nonet.cli.internal.settings.TopologyKeys.VAULT;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.host.InputFile;
import io.nonet.cluster.internal.VersionCheck;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Layout;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.NodeVersion;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.internal.LeftOutSettings;
import io.nonet.topology.internal.LikeSummary;
import io.nonet.topology.names.internal.AllowList;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.FolderReader;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The cluster that a user chooses by the {@link TopologyKeys}: a topology file, by default {@code nonet.yaml} in the working directory,
 * and nodes, versions and settings that override the file's.
 *
 * <p>The first method that needs the file reads it, and says so on standard error if it is the default one. It also builds the image for
 * {@code --binaries}. Such a method throws an exception if the file or an option is wrong.
 */
public final class TopologyChoice {
    private static final List<String> OF_NODES = List.of(
            "like",
            "groups",
            "consul-servers",
            "nomad-servers",
            "nomad-clients",
            "node-names",
            "datacenter",
            "region",
            "drivers",
            "configuration");

    private final Host host;
    private final Settings settings;
    private final Optional<TopologyChoice> lender;
    private final Optional<Layout> layout;
    private boolean offline;
    private Optional<String> binaries;
    private boolean isRead;

    /** The agents' folders that have been summed up, also by the choices that this one has lent its file to. */
    private final Set<String> told;

    /** The cluster of {@code --like}. */
    private Optional<Topology> derived = Optional.empty();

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

    public TopologyChoice(Host host, Settings settings) {
        this(host, settings, Optional.empty());
    }

    private TopologyChoice(Host host, Settings settings, Optional<TopologyChoice> lender) {
        this.host = host;
        this.settings = settings;
        this.lender = lender;
        this.told = lender.map(other -> other.told).orElseGet(ConcurrentHashMap::newKeySet);
        this.layout = settings.choice(LAYOUT, Layout.class);
        this.offline = settings.isOn(OFFLINE) || settings.isOn(TopologyKeys.STAND_INS);
        this.binaries = settings.text(BINARIES);
    }

    /** Returns the choice of other settings. Unless those have a {@code --config} of their own, they use this one's file. */
    public TopologyChoice with(Settings other) {
        return new TopologyChoice(host, other, Optional.of(this));
    }

    /** Returns those of {@code nonet.yaml} and {@code nonet.yml} that are in a folder, even as a broken link. The first one counts. */
    public static List<Path> defaultFiles(Path folder) {
        return Stream.of("nonet.yaml", "nonet.yml")
                .map(folder::resolve)
                .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /** The file that they would read, if any. Does not read it. */
    public Optional<Path> path() {
        if (settings.isOn(NO_CONFIG)) {
            return Optional.empty();
        }
        return settings.path(CONFIG)
                .map(host.folder()::resolve)
                .or(() -> defaultFiles(host.folder()).stream().findFirst());
    }

    /** Whether the command line asks for a certain cluster. A {@code nonet.yaml} alone does not. */
    public boolean areGiven() {
        return choosesFileOrVersions() || !shapeWords().isEmpty();
    }

    private boolean choosesFileOrVersions() {
        return binaries.isPresent() || Stream.of(CONFIG, CONSUL, NOMAD).anyMatch(settings::has);
    }

    /** The options that choose nodes and settings, as words of a command line. */
    public List<String> shapeWords() {
        return wordsOf(
                LIKE,
                LIKE_VAR,
                LAYOUT,
                NO_CONSUL,
                NO_NOMAD,
                ACL,
                PLAIN_API,
                OFFLINE,
                ALLOW,
                CONNECT,
                CLIENT_DISKS,
                VAULT);
    }

    /** Returns the options that choose nodes. */
    public List<String> nodeWords() {
        return wordsOf(LIKE, LAYOUT, NO_CONSUL, NO_NOMAD);
    }

    private List<String> wordsOf(Key... keys) {
        Settings all = offline ? settings.with(OFFLINE, "true") : settings;
        return all.words(Stream.of(keys).filter(all::isOn).toList());
    }

    /** Whether an option or the file chooses a layout, groups of nodes, or one of the agents alone. */
    public boolean choosesLayout() {
        return !nodeWords().isEmpty()
                || read().filter(found -> !Collections.disjoint(
                                found.keys(), List.of("like", "layout", "groups", "consul", "nomad")))
                        .isPresent();
    }

    /** Lists for a dry run what becomes of each setting of the user's agents. Empty without their files. */
    public List<String> listing() {
        return inFile().or(() -> derived)
                        .flatMap(each -> AgentProfiles.of(each))
                        .isPresent()
                ? LikeSummary.listing(topology())
                : List.of();
    }

    /** Whether an option or the file names a layout. */
    public boolean choosesNodes() {
        return layout.isPresent()
                || read().filter(found -> found.keys().contains("layout")).isPresent();
    }

    /** Whether Nonet may choose the settings of the clients: no topology was chosen with {@code --config}, and {@code nonet.yaml} says nothing about them. */
    public boolean leavesClientsOpen() {
        return !settings.has(LIKE)
                && read().filter(found -> found.isChosen() || !Collections.disjoint(found.keys(), OF_NODES))
                        .isEmpty();
    }

    /** Checks that a running cluster is offline, or allows hosts, if the command line asks for that. */
    public void requireEgress(Topology running) {
        if (offline && !running.offline()) {
            throw WrongSettingException.wrong(
                    OFFLINE, "cluster " + running.name() + " is not offline; launch one with ./nonet up --offline");
        }
        List<String> lacking = offline ? List.of() : AllowList.lacking(allowed(), running.allow());
        if (!lacking.isEmpty()) {
            throw WrongSettingException.wrong(
                    ALLOW,
                    "cluster " + running.name() + " does not allow that; launch one with ./nonet up --allow "
                            + String.join(" --allow ", lacking));
        }
    }

    private List<String> allowed() {
        try {
            return Topology.builder()
                    .allow(settings.texts(ALLOW).toArray(String[]::new))
                    .build()
                    .allow();
        } catch (TopologyException e) {
            throw WrongSettingException.wrong(ALLOW, "expected " + e.expected() + ", found " + e.found());
        }
    }

    /** Skips the summary and the validation of the agents' files, for a cluster that runs already. */
    public void passOverAgentsFiles() {
        inFile().or(() -> derived).flatMap(each -> AgentProfiles.of(each)).ifPresent(like -> told.add(like.folder()));
    }

    /** Checks that the command line asks for no new cluster, since this option chooses a running one. */
    public void requireNoneWith(String option) {
        requireNone(shapeWords(), option);
    }

    /** Checks that the command line asks for no new cluster, but leaves {@code --offline} and {@code --allow} to {@link #requireEgress}. */
    public void requireAtMostEgressWith(String option) {
        requireNone(
                wordsOf(LIKE, LIKE_VAR, LAYOUT, NO_CONSUL, NO_NOMAD, ACL, PLAIN_API, CONNECT, CLIENT_DISKS, VAULT),
                option);
    }

    private void requireNone(List<String> shape, String option) {
        if (!shape.isEmpty()) {
            throw new WrongSettingException(
                    LAYOUT,
                    String.join(" ", shape) + ": expected without " + option
                            + ", since that cluster has its nodes and settings");
        }
        if (choosesFileOrVersions()) {
            throw new WrongSettingException(
                    CONFIG,
                    "--config, --consul, --nomad, --binaries: expected without " + option
                            + ", since that cluster has its nodes and versions");
        }
    }

    /** The value of {@code --binaries}. */
    public Optional<String> binaries() {
        return binaries;
    }

    /** Ignores the option for {@code up} on DigitalOcean, where {@code --binaries} takes a word instead of a folder. */
    public void ignoreBinaries() {
        binaries = Optional.empty();
    }

    /** The name of the topology file, for messages; empty if none is used. */
    public Optional<String> fileName() {
        return read().map(ReadFile::name);
    }

    /** The topology as the file has it, without the options; empty if no file is used. */
    public Optional<Topology> inFile() {
        return read().map(ReadFile::topology);
    }

    /** Whether the file or an option chooses a version of this agent, even if that is the default version. */
    public boolean chooses(Agent agent) {
        return read().filter(found -> found.keys().contains("versions." + agent.label()))
                        .isPresent()
                || !versions(agent).isEmpty();
    }

    /** A job file that knows whether its version of Nomad was chosen. */
    public JobFile mark(JobFile job) {
        return JobSource.of(job).withReading(JobSource.of(job).reading().withVersionChosen(chooses(Agent.NOMAD)));
    }

    /**
     * The topology to launch: the file's, else nine nodes, with what the options choose.
     *
     * @throws io.nonet.cluster.EnvironmentUnusableException if Nonet does not launch clusters of these versions
     */
    public Topology topology() {
        Topology topology = withAnyKeys();
        LeftOutSettings.requireNoneForNamedVersions(topology);
        return topology;
    }

    private Topology withAnyKeys() {
        Topology inFile = inFile().or(() -> derived).orElseGet(Topology::nineNodes);
        if (settings.isOn(NO_CONSUL) && settings.has(CONSUL)) {
            throw WrongSettingException.wrong(CONSUL, "expected without --no-consul");
        }
        if (settings.isOn(NO_NOMAD) && settings.has(NOMAD)) {
            throw WrongSettingException.wrong(NOMAD, "expected without --no-nomad");
        }
        Topology.Builder builder = inFile.toBuilder()
                .consul(inFile.hasConsul() && !settings.isOn(NO_CONSUL))
                .nomad(inFile.hasNomad() && !settings.isOn(NO_NOMAD));
        if (settings.isOn(NO_NOMAD) && inFile.like().isPresent()) {
            builder.vault(false);
        }
        if (settings.isOn(NO_CONSUL) && inFile.like().isPresent()) {
            builder.connect(false);
        }
        return usable(withOptions(layout.map(builder::layout).orElse(builder).build()));
    }

    /** Returns a copy of this topology with the agents' files of another folder. It prints and validates nothing. */
    public Topology like(Path folder, String name) {
        List<String> values = read().map(found -> TopologyFile.likeVars(
                        found.name(),
                        InputFile.text(found.path()),
                        named -> InputFile.asSaved(found.path().resolveSibling(named))))
                .orElse(List.of());
        TopologyChoice other = new TopologyChoice(host.silent(), settings, Optional.empty());
        other.derived = Optional.of(FolderReader.installed().read(folder, name, likeVars(values)));
        other.file = file.map(found -> new ReadFile(
                found.path(),
                found.name(),
                TopologyFile.parse(
                        found.name(),
                        InputFile.text(found.path()),
                        named -> InputFile.asSaved(found.path().resolveSibling(named)),
                        any -> other.derived),
                found.keys(),
                found.isChosen()));
        other.own = own;
        other.isRead = true;
        other.told.add(name);
        return other.withAnyKeys();
    }

    /**
     * Like {@link #topology}, for a cluster that a command launches for itself. It can run beside the one of {@code nonet up}, since it has
     * neither the file's name nor its subnet.
     */
    public Topology temporary(String name) {
        return topology().toBuilder().name(name).anySubnet().build();
    }

    /**
     * The nodes that a test needs, with the versions, ACLs, plain API and agents' configuration of the file and the options. An agent
     * for which nothing is {@linkplain #chooses chosen} keeps its version.
     *
     * @throws io.nonet.cluster.EnvironmentUnusableException if Nonet does not launch clusters of these versions
     */
    public Topology applyTo(Topology needed) {
        return usable(withOptions(read().map(found -> withFile(needed, found.topology(), found.keys()))
                .or(() -> derived.map(source -> withFile(needed, source, Set.of())))
                .orElse(needed)));
    }

    /**
     * The options that launch this topology again, as words of a command line. They name the file's versions, too, since the file may
     * change.
     *
     * @param launched what another method has returned
     */
    public List<String> words(Topology launched) {
        List<String> words = new ArrayList<>(wordsOf(NO_CONFIG));
        file.ifPresent(found -> words.addAll(List.of("--config", found.path().toString())));
        words.addAll(shapeWords());
        if (launched.vault() && ownVault().isPresent()) {
            words.removeIf(word -> word.startsWith("--vault"));
            words.add("--vault=" + launched.vaultVersion());
        }
        for (Agent agent : launched.agents()) {
            words.addAll(words(
                    agent, file.isPresent() && mayName(agent, launched) ? versions(agent, launched) : versions(agent)));
        }
        return words;
    }

    /** What the typed command line needs in addition to launch this topology again, even if the file changes. */
    public List<String> untypedWords(Topology launched) {
        if (file.isEmpty()) {
            return List.of();
        }
        List<String> words = new ArrayList<>(
                !settings.has(CONFIG) ? List.of("--config", file.get().path().toString()) : List.of());
        for (Agent agent : launched.agents()) {
            if (given(agent).stream().allMatch(version -> version.contains("="))
                    && !hasOwnProgram(agent)
                    && mayName(agent, launched)) {
                words.addAll(words(agent, versions(agent, launched)));
            }
        }
        return List.copyOf(words);
    }

    /** To name the default version would choose it, and the newer syntax of a job or of an agent's file would be refused. */
    private boolean mayName(Agent agent, Topology launched) {
        return (agent != Agent.NOMAD && launched.like().isEmpty())
                || chooses(agent)
                || !versions(agent, launched).equals(List.of(Versions.DEFAULT.of(agent)));
    }

    private static List<String> words(Agent agent, List<String> versions) {
        return versions.stream()
                .flatMap(version -> Stream.of("--" + agent.label(), version))
                .toList();
    }

    private Optional<ReadFile> read() {
        if (!isRead) {
            file = readFile();
            if (file.isEmpty()) {
                derived = derive(List.of());
            }
            if (settings.has(LIKE_VAR)
                    && file.map(ReadFile::topology)
                            .or(() -> derived)
                            .flatMap(each -> AgentProfiles.of(each))
                            .isEmpty()) {
                throw WrongSettingException.wrong(LIKE_VAR, "expected with --like");
            }
            if (ownVault().isEmpty() || Stream.of(Agent.values()).anyMatch(this::hasOwnProgram)) {
                own = binaries.map(folder -> buildOwnImage(Path.of(folder)));
            }
            isRead = true;
        }
        return file;
    }

    /** @param inFile values for templates, over which those of the options win */
    private Optional<Topology> derive(List<String> inFile) {
        return settings.path(LIKE)
                .map(folder -> FolderReader.installed()
                        .read(host.folder().resolve(folder), folder.toString(), likeVars(inFile)));
    }

    private List<String> likeVars(List<String> inFile) {
        return Stream.concat(inFile.stream(), settings.texts(LIKE_VAR).stream()).toList();
    }

    private Optional<ReadFile> readFile() {
        if (settings.has(CONFIG)) {
            Path config = settings.path(CONFIG).orElseThrow();
            if (settings.isOn(NO_CONFIG)) {
                throw WrongSettingException.wrong(NO_CONFIG, "expected without --config");
            }
            return Optional.of(parse(host.folder().resolve(config), config.toString(), true));
        }
        if (lender.isPresent()) {
            return lender.get()
                    .read()
                    .map(found -> !settings.has(LIKE) && !settings.has(LIKE_VAR)
                            ? found
                            : parse(found.path(), found.name(), found.isChosen()));
        }
        List<Path> found = settings.isOn(NO_CONFIG) ? List.of() : defaultFiles(host.folder());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        String name = found.get(0).getFileName().toString();
        host.say("nonet: using " + name + " from this folder; " + NO_CONFIG.option() + " ignores it");
        if (found.size() > 1) {
            host.say("nonet: warning: " + found.get(1).getFileName() + " is ignored; keep one of both");
        }
        return Optional.of(parse(found.get(0), name, false));
    }

    private ReadFile parse(Path path, String name, boolean isNamed) {
        String text = InputFile.text(path);
        UnaryOperator<String> files = named -> InputFile.asSaved(path.resolveSibling(named));
        Set<String> keys = TopologyFile.keys(name, text, files);
        List<String> values = TopologyFile.likeVars(name, text, files);
        derived = derive(values);
        Topology topology = TopologyFile.parse(
                name,
                text,
                files,
                like -> derived.or(() -> like.map(
                        named -> FolderReader.installed().read(path.resolveSibling(named), named, likeVars(values)))));
        return new ReadFile(path, name, topology, keys, isNamed && !keys.contains("jobs"));
    }

    private Versions buildOwnImage(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw WrongSettingException.wrong(
                    BINARIES, "expected a folder with consul, nomad or both, found " + folder);
        }
        Optional<String> ofConsul = versionInOwnImage(Agent.CONSUL);
        Optional<String> ofNomad = versionInOwnImage(Agent.NOMAD);
        host.prepare();
        return host.engine().get().prepare(folder, ofConsul, ofNomad, host::say);
    }

    /** The user's own program replaces the file's version; the other agent keeps it. */
    private Optional<String> versionInOwnImage(Agent agent) {
        List<String> versions = given(agent).isEmpty() && !hasOwnProgram(agent)
                ? file.map(found -> versions(agent, found.topology())).orElse(List.of())
                : given(agent);
        if (versions.size() > 1 || versions.stream().anyMatch(version -> version.contains("="))) {
            throw WrongSettingException.wrong(
                    key(agent),
                    "expected one version for all nodes, since --binaries is given, found "
                            + String.join(", ", versions));
        }
        return versions.stream().findFirst();
    }

    private boolean hasOwnProgram(Agent agent) {
        return binaries.filter(folder -> Files.isRegularFile(Path.of(folder, agent.label())))
                .isPresent();
    }

    private List<String> given(Agent agent) {
        return settings.texts(key(agent));
    }

    private static Key key(Agent agent) {
        return agent == Agent.CONSUL ? CONSUL : NOMAD;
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

    private static Topology withFile(Topology needed, Topology source, Set<String> keys) {
        Topology changed = needed.toBuilder()
                .like(source)
                .acl(needed.acl() || source.acl())
                .plainApi(needed.plainApi() || source.plainApi())
                .offline(needed.offline() || source.offline())
                .allow(source.allow().toArray(String[]::new))
                .connect(needed.connect() || source.connect())
                .clientDisks(needed.clientDisks() || source.clientDisks())
                .vault(needed.vault() || source.vault())
                .vaultVersion(source.vaultVersion())
                .configuration(source.configuration().toArray(ConfigurationFile[]::new))
                .build();
        for (Agent agent : Agent.values()) {
            if (keys.contains("versions." + agent.label())) {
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
                .acl(topology.acl() || settings.isOn(ACL))
                .plainApi(topology.plainApi() || settings.isOn(PLAIN_API))
                .offline(topology.offline() || offline)
                .allow(allowed().toArray(String[]::new))
                .connect(topology.connect() || settings.isOn(CONNECT))
                .clientDisks(topology.clientDisks() || settings.isOn(CLIENT_DISKS))
                .vault(topology.vault() || settings.isOn(VAULT))
                .vaultVersion(settings.text(VAULT)
                        .filter(text -> !text.matches("(?i)true|false|"))
                        .orElse(topology.vaultVersion()))
                .build();
        for (Agent agent : Agent.values()) {
            for (String asked : versions(agent)) {
                try {
                    changed = changed.withVersion(agent, asked);
                } catch (TopologyException e) {
                    throw WrongSettingException.wrong(key(agent), "expected " + e.expected() + ", found " + e.found());
                }
            }
        }
        return changed;
    }

    private Topology usable(Topology topology) {
        VersionCheck.requireUsable(topology);
        if (topology.like().isPresent()
                && told.add(AgentProfiles.of(topology).get().folder())) {
            LikeSummary.brief(topology).forEach(line -> host.say("nonet: " + line));
            host.validate(topology);
        }
        return withOwnVault(topology);
    }

    /** Returns a copy of this topology with the program in {@code --binaries}, if it has Vault and there is one. */
    public Topology withOwnVault(Topology topology) {
        Optional<Path> program = ownVault();
        if (program.isEmpty() || !topology.vault()) {
            return topology;
        }
        host.prepare();
        return topology.toBuilder()
                .vaultVersion(host.engine().get().prepareVault(program.get(), host::say))
                .build();
    }

    private Optional<Path> ownVault() {
        return binaries().stream()
                .flatMap(folder -> Stream.of(Path.of(folder, "vault"), Path.of(folder, "bao")))
                .filter(Files::isRegularFile)
                .findFirst();
    }
}
