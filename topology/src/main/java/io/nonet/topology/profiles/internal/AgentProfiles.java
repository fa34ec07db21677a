package io.nonet.topology.profiles.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.AgentBehaviour;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.names.internal.ComponentNames;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.Merge;
import io.nonet.topology.versions.internal.VersionRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that a test cluster copies from the user's own Consul and Nomad configuration ({@code --like}). There is one profile for
 * each kind of agent, such as the Nomad servers. Profiles have no secrets and no addresses, so they can be stored with a running cluster.
 *
 * @param folder as the user has named it
 * @param notes what became of each setting; a running cluster has only those on unknown keys
 * @param withheld is not stored either
 * @param lackingAccess the ways into Consul that the files do not give; none if the files are not known
 */
public record AgentProfiles(
        String folder,
        List<Profile> profiles,
        List<Note> notes,
        WithheldSettings withheld,
        Set<ConsulAccess> lackingAccess)
        implements AgentBehaviour {
    /**
     * The behaviour of one agent on one kind of machine.
     *
     * @param nodes those that were derived for this kind
     * @param hcl its {@link FilteredFile}s with the honoured settings, also those of other versions. An empty list of servers asks for Nonet's
     */
    public record Profile(Agent agent, List<NodeSpec> nodes, String hcl) {
        public Profile {
            nodes = List.copyOf(nodes);
        }

        public static Profile of(Agent agent, List<NodeSpec> nodes, List<FilteredFile> files) {
            return new Profile(agent, nodes, FilteredFile.write(files));
        }

        public List<FilteredFile> files() {
            return FilteredFile.read(hcl);
        }

        /** Returns a copy with settings after all others. */
        public Profile with(List<AgentSetting> more) {
            return of(
                    agent,
                    nodes,
                    Stream.concat(files().stream(), Stream.of(new FilteredFile(FilteredFile.NONETS, more)))
                            .toList());
        }
    }

    /** What became of a setting, of a file, or of a question that the files leave open. */
    public enum Outcome {
        DERIVED,
        REPLACED,
        HONOURED,
        LEFT_OUT,
        /** The agent takes the value of another file, which the detail names. */
        OVERRIDDEN,
        SKIPPED,
        ASSUMED
    }

    /**
     * One line of the summary.
     *
     * @param place a file, perhaps with a line; empty for an assumption that is not about one setting
     * @param versions those of the agent that have the setting
     */
    public record Note(Outcome outcome, String place, String key, String detail, Agent agent, VersionRange versions) {
        public Note(Outcome outcome, String place, String key, String detail) {
            this(outcome, place, key, detail, Agent.NOMAD, new VersionRange(""));
        }

        /** Returns the note on a key that {@code SettingTable} lacks. */
        public static Note ofUnknownKey(Agent agent, String place, String key) {
            return new Note(Outcome.LEFT_OUT, place, key, "unknown to Nonet", agent, new VersionRange(""));
        }
    }

    public AgentProfiles {
        profiles = List.copyOf(profiles);
        notes = List.copyOf(notes);
        lackingAccess = Set.copyOf(lackingAccess);
    }

    public AgentProfiles(String folder, List<Profile> profiles, List<Note> notes, WithheldSettings withheld) {
        this(folder, profiles, notes, withheld, lackingIn(profiles, withheld));
    }

    public AgentProfiles(String folder, List<Profile> profiles, List<Note> notes) {
        this(folder, profiles, notes, WithheldSettings.NOTHING, Set.of());
    }

    /** The honoured settings that an agent runs with. */
    public AgentSettings settings(Agent agent, NodeSpec node) {
        return Merge.of(
                agent, files(agent, node).stream().map(FilteredFile::settings).toList());
    }

    /** Returns all settings that the user's files state for a profile, including those that no node gets. */
    public List<AgentSetting> stated(Profile profile) {
        return withheld.stated().getOrDefault(nameOf(profile), List.of());
    }

    /** Returns the user's files from which a profile was made. */
    public List<AgentText> texts(Profile profile) {
        return withheld.texts().getOrDefault(nameOf(profile), List.of());
    }

    private static String nameOf(Profile profile) {
        return WithheldSettings.nameOf(profile.agent(), profile.nodes().get(0));
    }

    /** The values that a client's files state and it does not get; see {@link WithheldSettings}. */
    public Map<String, String> withheld(NodeSpec client) {
        return nearest(Agent.NOMAD, Role.NOMAD_CLIENT.label(), client)
                .map(profile ->
                        withheld.values().getOrDefault(profile.nodes().get(0).name(), Map.of()))
                .orElse(Map.of());
    }

    /** Returns a copy for clients that have changed, but keep the settings of their profile. */
    public AgentProfiles with(UnaryOperator<NodeSpec> change) {
        return new AgentProfiles(
                folder,
                profiles.stream()
                        .map(one -> new Profile(
                                one.agent(), one.nodes().stream().map(change).toList(), one.hcl()))
                        .toList(),
                notes,
                withheld,
                lackingAccess);
    }

    /**
     * Returns the files of an agent on a node, in the order in which an agent reads them. A node that was not derived gets those of the
     * kinds that have its roles.
     */
    public List<FilteredFile> files(Agent agent, NodeSpec node) {
        String server = agent.servers().label();
        String client = clientOf(agent);
        List<FilteredFile> files = new ArrayList<>();
        roles(agent, node)
                .forEach((profile, its) -> profile.files()
                        .forEach(file -> files.add(
                                file.without(setting -> !its.contains(setting.isWithin("server") ? server : client)
                                        && setting.key().matches("(server|client|plugin)(\\..*)?")))));
        return files;
    }

    /** The kinds that an agent is like, each with the components for which it is. */
    public Map<Profile, List<String>> roles(Agent agent, NodeSpec node) {
        Map<Profile, List<String>> roles = new LinkedHashMap<>();
        Stream.of(agent.servers().label(), clientOf(agent))
                .filter(node.runs()::contains)
                .forEach(component -> nearest(agent, component, node)
                        .ifPresent(profile -> roles.computeIfAbsent(profile, any -> new ArrayList<>())
                                .add(component)));
        return roles;
    }

    private static String clientOf(Agent agent) {
        return agent == Agent.CONSUL ? ComponentNames.CONSUL_CLIENT : Role.NOMAD_CLIENT.label();
    }

    public Optional<Profile> nearest(Agent agent, String component, NodeSpec node) {
        List<Predicate<NodeSpec>> likenesses = List.of(
                other -> other.name().equals(node.name()) && other.client().equals(node.client()),
                other -> other.roles().equals(node.roles()) && other.client().equals(node.client()),
                other -> other.client().equals(node.client()),
                // The needs of jobs have added what the files leave open.
                other -> other.name().equals(node.name()) && completes(node.client(), other.client()),
                other -> completes(node.client(), other.client()),
                other -> true);
        return likenesses.stream()
                .flatMap(isAlike -> profiles.stream()
                        .filter(profile -> profile.agent() == agent)
                        .filter(profile -> profile.nodes().stream()
                                .anyMatch(other -> other.runs().contains(component) && isAlike.test(other))))
                .findFirst();
    }

    /** Whether a client differs from a kind only in its resources, and by more {@code meta}. */
    private static boolean completes(ClientSettings client, ClientSettings kind) {
        return client.meta().entrySet().containsAll(kind.meta().entrySet())
                && completed(client, kind.meta(), kind.cpu(), kind.memory()).equals(kind);
    }

    /** A client with what its files leave open. It keeps the behaviour of its kind. */
    public static ClientSettings completed(
            ClientSettings client, Map<String, String> meta, OptionalInt cpu, OptionalInt memory) {
        return new ClientSettings(
                client.datacenter(),
                client.nodeClass(),
                client.pool(),
                meta,
                client.drivers(),
                client.hostVolumes(),
                client.hostNetworks(),
                cpu,
                memory,
                client.privileged(),
                client.capabilities());
    }

    /**
     * Returns these nodes, but gives the settings of the user's kinds of clients, in turn, to those clients that were not derived and have
     * no settings.
     */
    @Override
    public List<NodeSpec> adopt(List<NodeSpec> nodes) {
        List<NodeSpec> derived = profiles.stream()
                .flatMap(profile -> profile.nodes().stream())
                .filter(node -> node.is(Role.NOMAD_CLIENT))
                .toList();
        List<ClientSettings> kinds =
                derived.stream().map(NodeSpec::client).distinct().toList();
        List<NodeSpec> clients =
                nodes.stream().filter(node -> node.is(Role.NOMAD_CLIENT)).toList();
        // A client without settings may be one of the kinds.
        if (kinds.isEmpty()
                || (kinds.contains(ClientSettings.DEFAULT)
                        && clients.stream().anyMatch(node -> !node.client().equals(ClientSettings.DEFAULT)))) {
            return nodes;
        }
        return nodes.stream()
                .map(node -> clients.contains(node) && node.client().equals(ClientSettings.DEFAULT)
                        ? new NodeSpec(node.name(), node.runs(), kinds.get(clients.indexOf(node) % kinds.size()))
                        : node)
                .toList();
    }

    /** Returns a copy with one multiplier for both systems. */
    @Override
    public AgentProfiles withRaftMultiplier(int multiplier) {
        List<Profile> changed = profiles.stream()
                .map(profile -> profile.with(List.of(AgentSetting.of(
                        multiplierKey(profile.agent()), AgentSetting.Form.LITERAL, Integer.toString(multiplier)))))
                .toList();
        return new AgentProfiles(folder, changed, notes, withheld, lackingAccess);
    }

    /**
     * Returns the Raft multiplier of a server. The defaults are {@code DefaultRaftMultiplier} of Consul, and that in
     * {@code convertServerConfig} of Nomad.
     */
    public int raftMultiplier(Agent agent, NodeSpec server) {
        return settings(agent, server).positive(multiplierKey(agent)).orElse(agent == Agent.CONSUL ? 5 : 1);
    }

    private static String multiplierKey(Agent agent) {
        return agent == Agent.CONSUL ? "performance.raft_multiplier" : "server.raft_multiplier";
    }

    /** The profiles of a topology; empty unless its agents follow the user's files. */
    public static Optional<AgentProfiles> of(Topology topology) {
        return topology.like().map(AgentProfiles.class::cast);
    }

    /** Returns those that the user's files lack. Empty unless the cluster is like theirs, and their Consul denies by default. */
    public static Set<ConsulAccess> lackingAccess(Topology topology) {
        return of(topology)
                .filter(like ->
                        topology.acl() && topology.consulServers().stream().anyMatch(server -> denies(like, server)))
                .map(like -> like.lackingAccess())
                .orElse(Set.of());
    }

    /** Returns those that some kind of agent lacks in the files that were read. */
    private static Set<ConsulAccess> lackingIn(List<Profile> profiles, WithheldSettings withheld) {
        return Stream.of(ConsulAccess.values())
                .filter(access -> profiles.stream()
                        .filter(profile -> access.concerns(profile.agent(), profile.nodes()))
                        .map(profile -> withheld.stated()
                                .getOrDefault(
                                        WithheldSettings.nameOf(
                                                profile.agent(), profile.nodes().getFirst()),
                                        List.of()))
                        .anyMatch(stated -> stated.stream().noneMatch(access::isGivenBy)))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean denies(AgentProfiles like, NodeSpec server) {
        return like.settings(Agent.CONSUL, server).texts("acl.default_policy").contains("deny");
    }
}
