package io.nonet.topology.file;

import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Layout;
import io.nonet.topology.Role;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.internal.YamlReader;
import io.nonet.topology.file.internal.YamlReader.Value;
import io.nonet.topology.profiles.internal.StatedProfile;
import io.nonet.topology.settings.internal.ConfigurationFiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;

/**
 * Reads topologies from YAML, strictly and from top to bottom. Every key is optional; the defaults are those of
 * {@link Topology#nineNodes()}.
 */
public final class TopologyFile {
    private final YamlReader yaml;
    private final GroupsReader groups;
    private final Topology.Builder builder;
    private Optional<String> like = Optional.empty();
    private final List<String> likeVars = new ArrayList<>();
    private final List<StatedProfile> profiles = new ArrayList<>();
    /** Applied after the layout, wherever that stands in the file. */
    private final List<Runnable> counts = new ArrayList<>();

    private TopologyFile(String file, String text, Topology.Builder builder) {
        this.builder = builder;
        yaml = new YamlReader(text, (line, column, broken) -> new TopologyFileException(file, line, column, broken));
        groups = new GroupsReader(yaml);
    }

    /**
     * Reads a topology that refers to no configuration files.
     *
     * @param fileName the file's name, used in messages only
     * @param yaml the whole file; one mapping, without tags
     * @throws TopologyFileException for the first error of syntax, or else the first from the top: the text is empty, not YAML or not a topology, or its
     *     values do not fit together
     */
    public static Topology parse(String fileName, String yaml) {
        return parse(fileName, yaml, named -> {
            throw new TopologyException(
                    "configuration",
                    "no configuration files, because this topology was read without its folder",
                    named);
        });
    }

    /**
     * Reads a topology.
     *
     * @param fileName the file's name, used in messages only
     * @param yaml the whole file, as above
     * @param files returns the text of a configuration file, whose path is relative to the topology file's folder
     * @throws TopologyFileException as above, and if a configuration file is invalid
     */
    public static Topology parse(String fileName, String yaml, UnaryOperator<String> files) {
        return parse(
                fileName,
                yaml,
                files,
                like -> like.map(folder -> {
                    throw new TopologyException(
                            "like", "no such key, because this topology was read without its folder", folder);
                }));
    }

    /**
     * Reads a topology that may be like the user's cluster. The file's other keys override what is derived. Other parameters and errors are those
     * of {@link #parse(String, String, UnaryOperator)}.
     *
     * @param like gets the value of that key, if any, and returns the topology that {@link Topology.Builder#like} has made, if any
     */
    public static Topology parse(
            String fileName,
            String yaml,
            UnaryOperator<String> files,
            Function<Optional<String>, Optional<Topology>> like) {
        TopologyFile file = new TopologyFile(fileName, yaml, Topology.builder()).read(files);
        Optional<Topology> derived;
        try {
            derived = like.apply(file.like);
        } catch (TopologyException e) {
            throw e.rule().equals("like") ? file.yaml.located(e) : e;
        }
        return derived.map(base -> new TopologyFile(fileName, yaml, base.toBuilder()).read(files))
                .orElse(file)
                .build(fileName);
    }

    /**
     * The keys that a file sets, each with its parents, such as {@code versions} and {@code versions.nomad}. They tell a value that the file
     * states from the same value by default. Parameters and errors are those of {@link #parse(String, String, UnaryOperator)},
     * but it does not check that the values fit together.
     */
    public static Set<String> keys(String fileName, String yaml, UnaryOperator<String> files) {
        return new TopologyFile(fileName, yaml, Topology.builder())
                .read(files)
                .yaml
                .keys();
    }

    /** The entries of a file's {@code like-vars}. Parameters and errors are those of {@link #keys}. */
    public static List<String> likeVars(String fileName, String yaml, UnaryOperator<String> files) {
        return List.copyOf(new TopologyFile(fileName, yaml, Topology.builder()).read(files).likeVars);
    }

    /**
     * The text of a file that describes a topology, with the name of each node. It states the behaviour from {@link Topology.Builder#like}
     * itself, and refers to the {@link #configurationFiles}.
     */
    public static String write(Topology topology) {
        return TopologyWriter.write(topology);
    }

    /** The files that the text of {@link #write} needs, by their paths relative to its folder. */
    public static Map<String, ConfigurationFile> configurationFiles(Topology topology) {
        return TopologyWriter.files(topology);
    }

    private TopologyFile read(UnaryOperator<String> files) {
        Map<String, Value> versions = new LinkedHashMap<>();
        Map<String, Value> configuration = new LinkedHashMap<>();
        for (Agent agent : Agent.values()) {
            Consumer<String> version = asked -> builder.version(agent, asked);
            versions.put(agent.label(), yaml.oneOrList(yaml.text(version), yaml.reference(version)));
            Consumer<String> reader = named -> builder.configuration(ConfigurationFiles.read(agent, named, files));
            configuration.put(agent.label(), yaml.oneOrList(yaml.reference(reader), yaml.reference(reader)));
        }
        versions.put("vault", yaml.text(builder::vaultVersion));
        Map<String, Value> prefixes = new LinkedHashMap<>();
        for (Role role : Role.values()) {
            prefixes.put(role.label(), yaml.text(prefix -> builder.namePrefix(role, prefix)));
        }
        Map<String, Value> keys = new LinkedHashMap<>();
        keys.put("name", yaml.text(builder::name));
        keys.put("datacenter", yaml.text(builder::datacenter));
        keys.put("region", yaml.text(builder::region));
        keys.put("subnet", yaml.text(cidr -> builder.subnet(Subnet.parse(cidr))));
        keys.put("raft-multiplier", yaml.number(builder::raftMultiplier));
        keys.put("versions", yaml.mapping(versions));
        keys.put("consul-servers", count(Topology.Builder::consulServers));
        keys.put("nomad-servers", count(Topology.Builder::nomadServers));
        keys.put("nomad-clients", count(Topology.Builder::nomadClients));
        keys.put("node-names", yaml.mapping(prefixes));
        keys.put("drivers", yaml.drivers(builder::drivers));
        keys.put("configuration", yaml.mapping(configuration));
        keys.put("layout", yaml.text(label -> builder.layout(Layout.of(label))));
        keys.put("groups", groups.reader());
        keys.put("consul", yaml.truth(builder::consul));
        keys.put("nomad", yaml.truth(builder::nomad));
        keys.put("acl", yaml.truth(builder::acl));
        keys.put("plain-api", yaml.truth(builder::plainApi));
        keys.put("offline", yaml.truth(builder::offline));
        keys.put("allow", yaml.oneOrList(yaml.text(builder::allow), yaml.text(builder::allow)));
        keys.put("connect", yaml.truth(builder::connect));
        keys.put("vault", yaml.truth(builder::vault));
        keys.put("client-disks", yaml.truth(builder::clientDisks));
        keys.put("like", yaml.oneOrList(yaml.text(folder -> like = Optional.of(folder)), profile()));
        keys.put("like-vars", yaml.oneOrList(yaml.text(likeVars::add), yaml.text(likeVars::add)));
        // nonet try reads these.
        keys.put("defaults", yaml.anything());
        keys.put("jobs", yaml.anything());
        keys.put("exclude", yaml.anything());
        yaml.document(yaml.mapping(keys));
        return this;
    }

    private Value profile() {
        return (key, value) -> {
            List<String> nodes = new ArrayList<>();
            Map<Agent, String> settings = new LinkedHashMap<>();
            Map<String, Value> keys = new LinkedHashMap<>();
            keys.put("nodes", yaml.oneOrList(yaml.text(nodes::add), yaml.text(nodes::add)));
            for (Agent agent : Agent.values()) {
                keys.put(agent.label(), yaml.text(hcl -> settings.put(agent, hcl)));
            }
            yaml.mapping(keys).read(key, value);
            if (nodes.isEmpty() || settings.isEmpty()) {
                throw new TopologyException(key, "nodes, and the settings of consul or nomad", "an entry without them");
            }
            settings.forEach((agent, hcl) -> profiles.add(new StatedProfile(agent, nodes, hcl)));
        };
    }

    private Topology build(String fileName) {
        try {
            counts.forEach(Runnable::run);
            groups.all().forEach(builder::group);
            Topology stated = requireStatedAgents(builder.build());
            if (profiles.isEmpty() || stated.like().isPresent()) {
                return stated;
            }
            Topology alike = StatedProfile.apply(fileName, profiles, stated);
            return yaml.keys().contains("raft-multiplier")
                    ? alike.toBuilder().raftMultiplier(stated.raftMultiplier()).build()
                    : alike;
        } catch (TopologyException e) {
            throw yaml.located(e.about(yaml.keys().contains(e.rule()) ? e.rule() : groups.keyBehind(e.rule())));
        }
    }

    /** A number of nodes. It is checked at once, and set later. */
    private Value count(ObjIntConsumer<Topology.Builder> setter) {
        return yaml.number(count -> {
            setter.accept(Topology.builder(), count);
            counts.add(() -> setter.accept(builder, count));
        });
    }

    private Topology requireStatedAgents(Topology topology) {
        for (Role role : Role.values()) {
            Agent agent = role.runsNomad() ? Agent.NOMAD : Agent.CONSUL;
            if (!topology.agents().contains(agent) && (yaml.keys().contains(role.label() + "s") || groups.have(role))) {
                throw new TopologyException(agent.label(), "true", "false")
                        .saying("this leaves " + agent.title() + " out, but the file also asks for " + agent.title()
                                + (role == Role.NOMAD_CLIENT ? " clients" : " servers") + ". Remove one of both.");
            }
        }
        return topology;
    }
}
