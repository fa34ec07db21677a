package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.VersionRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * What a cluster has taken from the user's agent files. It has no secret and no address, so it is stored with a running cluster.
 *
 * @param folder as the user has named it
 * @param notes what became of each setting; none for a running cluster
 */
public record AgentProfiles(String folder, List<Profile> profiles, List<Note> notes) {
    /**
     * The behaviour of one agent on one kind of machine.
     *
     * @param nodes those that were derived for this kind
     * @param hcl the honoured settings, also those of other versions. An empty list of servers asks for Nonet's
     */
    public record Profile(Agent agent, List<NodeSpec> nodes, String hcl) {
        public Profile {
            nodes = List.copyOf(nodes);
        }

        List<AgentSetting> settings() {
            return ConfigurationReader.read("", hcl);
        }
    }

    /** What became of a setting, of a file, or of a question that the files leave open. */
    public enum Outcome {
        DERIVED,
        REPLACED,
        HONOURED,
        LEFT_OUT,
        SKIPPED,
        ASSUMED
    }

    /**
     * One line of the summary.
     *
     * @param place a file, perhaps with a line; empty for an assumption
     * @param versions those of the agent that have the setting
     */
    public record Note(Outcome outcome, String place, String key, String detail, Agent agent, VersionRange versions) {
        Note(Outcome outcome, String place, String key, String detail) {
            this(outcome, place, key, detail, Agent.NOMAD, new VersionRange(""));
        }
    }

    public AgentProfiles {
        profiles = List.copyOf(profiles);
        notes = List.copyOf(notes);
    }

    /** The honoured settings of an agent. A node that was not derived gets those of the kinds that have its roles. */
    public AgentSettings settings(Agent agent, NodeSpec node) {
        String client = agent == Agent.CONSUL ? Components.CONSUL_CLIENT : Role.NOMAD_CLIENT.label();
        List<AgentSetting> settings = new ArrayList<>();
        for (String component : List.of(agent.servers().label(), client)) {
            if (node.runs().contains(component)) {
                nearest(agent, component, node).stream()
                        .flatMap(profile -> profile.settings().stream())
                        .filter(setting -> component.equals(client)
                                ? !setting.isWithin("server")
                                : !setting.isWithin("client") && !setting.isWithin("plugin"))
                        .forEach(settings::add);
            }
        }
        return new AgentSettings(settings);
    }

    private Optional<Profile> nearest(Agent agent, String component, NodeSpec node) {
        List<Predicate<NodeSpec>> likenesses = List.of(
                other -> other.name().equals(node.name()) && other.client().equals(node.client()),
                other -> other.roles().equals(node.roles()) && other.client().equals(node.client()),
                other -> other.client().equals(node.client()),
                // A trial has added what the files leave open.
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

    /** The same nodes, in which the clients that were not derived and have no settings become those of each kind in turn. */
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

    /** The same with one multiplier for both systems. */
    public AgentProfiles withRaftMultiplier(int multiplier) {
        List<Profile> changed = new ArrayList<>();
        for (Profile profile : profiles) {
            List<AgentSetting> settings = new ArrayList<>(profile.settings());
            settings.add(AgentSetting.of(
                    multiplierKey(profile.agent()), AgentSetting.Form.LITERAL, Integer.toString(multiplier)));
            changed.add(new Profile(profile.agent(), profile.nodes(), ConfigurationWriter.write(settings)));
        }
        return new AgentProfiles(folder, changed, notes);
    }

    /** That of a server. The defaults are {@code DefaultRaftMultiplier} of Consul, and that in {@code convertServerConfig} of Nomad. */
    int raftMultiplier(Agent agent, NodeSpec server) {
        return settings(agent, server).positive(multiplierKey(agent)).orElse(agent == Agent.CONSUL ? 5 : 1);
    }

    private static String multiplierKey(Agent agent) {
        return agent == Agent.CONSUL ? "performance.raft_multiplier" : "server.raft_multiplier";
    }
}
