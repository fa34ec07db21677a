package io.nonet.trial.internal.rollout;

import io.nonet.topology.Agent;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.AgentProfiles.Profile;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.profiles.internal.FilteredFile;
import io.nonet.topology.profiles.internal.StatedProfile;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import io.nonet.topology.settings.internal.MissingValue;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A change of the agents' configuration or versions. It compares the current topology with the next
 * one, and tells which of the differences can be applied to a test cluster.
 *
 * @param from as it was read from the user's files, if it has any
 * @param to the same for the next files, with the next versions
 */
public record AgentChange(Topology from, Topology to) {
    /** Unless Consul follows the user's files, Nonet's certificates and checks need today's values of these. */
    private static final String STAYS = "(alt_)?domain";

    public List<AgentDifference> differences() {
        Set<AgentDifference> found = new LinkedHashSet<>();
        for (Agent agent : from.agents()) {
            if (changesVersion(agent)) {
                found.add(new AgentDifference(
                        agent,
                        "",
                        "",
                        agent.title() + " from " + from.versionsOf(agent) + " to " + to.versionsOf(agent),
                        true));
            }
        }
        VerbatimAgents written = written();
        for (Profile today : profiles(from)) {
            counterpart(today)
                    .ifPresent(next ->
                            found.addAll(new SettingChanges(from, to, this::stays, written).between(today, next)));
        }
        if (from.acl() && changesVersion(Agent.NOMAD) && written.hasIdentities()) {
            found.add(new AgentDifference(
                    Agent.NOMAD,
                    "consul.task_identity",
                    "",
                    "the workload identities for Consul, in whose place Nonet gives tokens",
                    false));
        }
        for (Profile next : profiles(to)) {
            if (profiles(from).stream().noneMatch(today -> counterpart(today).equals(Optional.of(next)))
                    && !names(next).isEmpty()) {
                found.add(new AgentDifference(
                        next.agent(),
                        "machines",
                        "",
                        "a further kind of machine (" + String.join(", ", names(next)) + ")",
                        false));
            }
        }
        if (from.connect()
                && !written.areUsers(Agent.CONSUL)
                && VersionFacts.GRPC_TLS_PORT.holdsFor(from.versions().consul())
                        != VersionFacts.GRPC_TLS_PORT.holdsFor(to.versions().consul())) {
            found.add(new AgentDifference(
                    Agent.CONSUL,
                    "ports.grpc_tls",
                    "",
                    "the split of Consul's ports.grpc and ports.grpc_tls, which Nonet sets itself",
                    false));
        }
        boolean isAll = found.isEmpty() && !changesText();
        AgentProfiles.of(from)
                .flatMap(today -> AgentProfiles.of(to)
                        .flatMap(next -> today.withheld()
                                .sources()
                                .unreadChanges(next.withheld().sources(), isAll)))
                .ifPresent(words -> found.add(new AgentDifference(Agent.NOMAD, "files", "", words, false)));
        return List.copyOf(found);
    }

    /** The differences that an agent on a node of a running cluster gets. */
    public List<AgentDifference> differences(Topology running, NodeSpec node, Agent agent) {
        List<AgentDifference> own = new ArrayList<>();
        AgentProfiles.of(running).ifPresent(like -> {
            for (Profile kind : like.roles(agent, node).keySet()) {
                own.addAll(differences(profiles(from).get(like.profiles().indexOf(kind))));
            }
        });
        return differences().stream()
                .filter(one -> one.agent() == agent && (one.key().isEmpty() || own.isEmpty() || own.contains(one)))
                .toList();
    }

    private List<AgentDifference> differences(Profile today) {
        return counterpart(today)
                .map(next -> new SettingChanges(from, to, this::stays, written()).between(today, next))
                .orElse(List.of());
    }

    /** The setting by which one of today's clients gives a host volume another folder, or none. Empty if the volume keeps its folder. */
    public Optional<AgentDifference> movesVolume(NodeSpec client, String volume) {
        String key = "client.host_volume." + volume + ".path";
        Optional<Profile> kind =
                AgentProfiles.of(from).flatMap(like -> like.nearest(Agent.NOMAD, Role.NOMAD_CLIENT.label(), client));
        Optional<String> before = kind.flatMap(today -> folder(from, today, key));
        Optional<String> after = kind.flatMap(this::counterpart).flatMap(next -> folder(to, next, key));
        if (before.isEmpty() || before.equals(after) || MissingValue.isIn(before.get() + after.orElse(""))) {
            return Optional.empty();
        }
        return differences(kind.get()).stream()
                .filter(one -> one.key().equalsIgnoreCase(key))
                .findFirst();
    }

    private static Optional<String> folder(Topology topology, Profile profile, String key) {
        return new AgentSettings(AgentProfiles.of(topology).orElseThrow().stated(profile))
                .text(key)
                .map(path -> (path + "/").replaceAll("/(\\.?/)+", "/"));
    }

    private VerbatimAgents written() {
        return new VerbatimAgents(from, to, today -> counterpart(today).orElse(today));
    }

    /** The files of a running cluster's nodes: those before the change, and those after it. */
    public List<VerbatimFiles> filesOn(Topology running) {
        return written().on(running, applyTo(running));
    }

    /** A sentence for each system, which says how much of the user's files its agents get. */
    public List<String> howFaithful() {
        return written().words();
    }

    /** Whether some agent would read another text, even if that has the same settings. */
    public boolean changesText() {
        return !texts(from).equals(texts(to));
    }

    private static List<String> texts(Topology topology) {
        return profiles(topology).stream()
                .flatMap(profile -> AgentProfiles.of(topology).orElseThrow().texts(profile).stream())
                .map(AgentText::text)
                .toList();
    }

    public boolean changesVersion(Agent agent) {
        return from.agents().contains(agent) && !from.versionsOf(agent).equals(to.versionsOf(agent));
    }

    private static List<Profile> profiles(Topology topology) {
        return AgentProfiles.of(topology).map(AgentProfiles::profiles).orElse(List.of());
    }

    private static List<String> names(Profile profile) {
        return profile.files().stream()
                .map(FilteredFile::name)
                .filter(name -> !name.equals(FilteredFile.NONETS))
                .toList();
    }

    /** Finds the profile of the same agent in the next files: one with the same role, and as far as possible the same files and nodes. */
    private Optional<Profile> counterpart(Profile today) {
        NodeSpec node = today.nodes().get(0);
        Role servers = today.agent().servers();
        List<Profile> alike = profiles(to).stream()
                .filter(next ->
                        next.agent() == today.agent() && next.nodes().get(0).is(servers) == node.is(servers))
                .toList();
        Predicate<Profile> hasFiles = next -> names(next).equals(names(today));
        Predicate<Profile> hasNode =
                next -> next.nodes().stream().anyMatch(other -> other.name().equals(node.name()));
        return Stream.of(hasFiles.and(hasNode), hasFiles, hasNode, next -> true)
                .flatMap(isIt -> alike.stream().filter(isIt))
                .findFirst();
    }

    boolean stays(AgentSetting setting) {
        return setting.key().matches(STAYS)
                || (from.acl() != to.acl() && setting.key().matches("acl.default_policy"));
    }

    private List<AgentSetting> staying(Profile profile) {
        return profile.files().stream()
                .flatMap(file -> file.settings().stream())
                .filter(this::stays)
                .toList();
    }

    /** The nodes of a running cluster with the next settings and versions. They keep what was added for the jobs. */
    public Topology applyTo(Topology running) {
        Topology changed = running;
        for (Agent agent : Agent.values()) {
            changed = changesVersion(agent)
                    ? changed.withVersion(agent, to.versions().of(agent))
                    : changed;
        }
        if (running.like().isEmpty() || profiles(from).equals(profiles(to))) {
            return changed;
        }
        AgentProfiles today = AgentProfiles.of(running).get();
        List<Profile> mapped = new ArrayList<>();
        for (int i = 0; i < today.profiles().size(); i++) {
            Profile own = today.profiles().get(i);
            Profile other = counterpart(profiles(from).get(i)).orElse(own);
            mapped.add(
                    ConfigurationWriter.write(staying(own)).equals(ConfigurationWriter.write(staying(other)))
                            ? new Profile(own.agent(), own.nodes(), other.hcl())
                            : Profile.of(
                                            own.agent(),
                                            own.nodes(),
                                            other.files().stream()
                                                    .map(file -> file.without(this::stays))
                                                    .toList())
                                    .with(staying(own)));
        }
        AgentProfiles next =
                new AgentProfiles(AgentProfiles.of(to).orElseThrow().folder(), mapped, List.of());
        List<NodeSpec> nodes = new ArrayList<>();
        List<Profile> ofNodes = new ArrayList<>();
        for (NodeSpec node : running.nodes()) {
            NodeSpec after = today.nearest(Agent.NOMAD, Role.NOMAD_CLIENT.label(), node)
                    .filter(any -> node.is(Role.NOMAD_CLIENT))
                    .map(own -> profiles(from).get(today.profiles().indexOf(own)))
                    .map(kind -> new NodeSpec(
                            node.name(),
                            node.runs(),
                            changed(
                                    running,
                                    node,
                                    kind.nodes().get(0),
                                    counterpart(kind).orElse(kind).nodes().get(0))))
                    .orElse(node);
            nodes.add(after);
            Stream.of(Agent.values())
                    .filter(node::runs)
                    .forEach(agent -> ofNodes.add(Profile.of(agent, List.of(after), next.files(agent, node))));
        }
        return StatedProfile.with(new AgentProfiles(next.folder(), ofNodes, List.of()), changed, nodes);
    }

    /** A client with each part in which the next kind differs from today's. */
    private ClientSettings changed(Topology running, NodeSpec node, NodeSpec kind, NodeSpec nextKind) {
        ClientSettings own = node.client();
        ClientSettings old = kind.client();
        ClientSettings next = nextKind.client();
        Map<String, String> meta = new TreeMap<>(own.meta());
        meta.keySet()
                .removeIf(key -> old.meta().containsKey(key) && !next.meta().containsKey(key));
        next.meta().forEach((key, value) -> {
            if (!value.equals(old.meta().get(key))) {
                meta.put(key, value);
            }
        });
        Parts parts = new Parts(own, old, next);
        return new ClientSettings(
                from.datacenter(kind).equals(to.datacenter(nextKind))
                        ? own.datacenter()
                        : Optional.of(to.datacenter(nextKind)),
                parts.of(ClientSettings::nodeClass),
                parts.of(ClientSettings::pool),
                meta,
                from.drivers(kind).equals(to.drivers(nextKind)) ? running.drivers(node) : to.drivers(nextKind),
                parts.of(ClientSettings::hostVolumes),
                parts.of(ClientSettings::hostNetworks),
                parts.of(ClientSettings::cpu),
                parts.of(ClientSettings::memory),
                parts.of(ClientSettings::privileged),
                parts.of(ClientSettings::capabilities));
    }

    private record Parts(ClientSettings own, ClientSettings old, ClientSettings next) {
        <T> T of(Function<ClientSettings, T> part) {
            return part.apply(Objects.equals(part.apply(old), part.apply(next)) ? own : next);
        }
    }
}
