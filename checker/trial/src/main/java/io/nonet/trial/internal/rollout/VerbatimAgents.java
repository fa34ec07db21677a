package io.nonet.trial.internal.rollout;

import io.nonet.agentfiles.internal.derive.DerivedCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.AgentProfiles.Profile;
import io.nonet.topology.profiles.internal.WithheldSettings;
import io.nonet.topology.settings.internal.Merge;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides for a change of the agents whether Consul's and Nomad's agents run with the user's own files, and which files each node gets.
 * They keep Nonet's files if the user's agents get from elsewhere what they need to find each other.
 */
final class VerbatimAgents {
    private final Topology from;
    private final Topology to;
    private final UnaryOperator<Profile> counterpart;
    /** Why a system does not follow the files. */
    private final Map<Agent, String> reasons = new EnumMap<>(Agent.class);

    /** @param counterpart the next one for each of today's kinds of agent */
    VerbatimAgents(Topology from, Topology to, UnaryOperator<Profile> counterpart) {
        this.from = from;
        this.to = to;
        this.counterpart = counterpart;
        Stream.of(Agent.values()).forEach(agent -> whyNot(agent).ifPresent(reason -> reasons.put(agent, reason)));
    }

    private Optional<String> whyNot(Agent agent) {
        if (kinds(agent).findAny().isEmpty()
                || both(agent).anyMatch(own -> own.texts().isEmpty())) {
            return Optional.of("one of its roles has no file");
        } else if (both(agent).anyMatch(VerbatimAgent::isOpen)) {
            return Optional.of("a template leaves some of these open");
        } else if (!today(agent).allMatch(own -> own.suits(from.versions().of(agent)))
                || !next(agent).allMatch(own -> own.suits(to.versions().of(agent)))) {
            return Optional.of("its files have such keys of another version");
        } else if (from.acl() && today(Agent.values()).noneMatch(VerbatimAgent::hasAcls)) {
            return Optional.of("no file turns its ACLs on");
        } else if (agent == Agent.NOMAD) {
            return Optional.empty();
        } else if (from.connect()
                != DerivedCluster.hasConnect(
                        today(agent).map(VerbatimAgent::stated).toList())) {
            return Optional.of("no file turns Connect on");
        }
        return Optional.of("Nonet cannot provide for auto_config or workload identities")
                .filter(any -> has("auto_config") || hasIdentities());
    }

    /** A sentence for each system, which says what its agents get. */
    List<String> words() {
        return from.agents().stream()
                .filter(any -> from.like().isPresent())
                .map(agent -> agent.title()
                        + (areUsers(agent)
                                ? " reads your own files, and has only the ACLs, encryption and ports that they set"
                                : " keeps Nonet's own TLS, keys, tokens and ports, since " + reasons.get(agent)))
                .toList();
    }

    private Stream<Profile> kinds(Agent... agents) {
        return AgentProfiles.of(from).stream()
                .flatMap(like -> like.profiles().stream())
                .filter(kind -> List.of(agents).contains(kind.agent()));
    }

    private Stream<VerbatimAgent> today(Agent... agents) {
        return kinds(agents).map(kind -> of(List.of(kind), false, true));
    }

    private Stream<VerbatimAgent> next(Agent... agents) {
        return kinds(agents).map(kind -> of(List.of(kind), true, true));
    }

    private Stream<VerbatimAgent> both(Agent... agents) {
        return Stream.concat(today(agents), next(agents));
    }

    private boolean has(String... keys) {
        return both(Agent.values()).anyMatch(own -> own.stated().has(keys));
    }

    /** Whether tasks log in to Consul, which needs an auth method that is in no file. */
    boolean hasIdentities() {
        return has("consul.service_identity", "consul.task_identity");
    }

    boolean areUsers(Agent agent) {
        return !reasons.containsKey(agent);
    }

    /** One of today's kinds, before or after the change. */
    VerbatimAgent of(Profile kind, boolean isNext) {
        return of(List.of(kind), isNext, areUsers(Agent.CONSUL));
    }

    private VerbatimAgent of(List<Profile> kinds, boolean isNext, boolean callsOwnConsul) {
        List<Profile> own = isNext ? kinds.stream().map(counterpart).toList() : kinds;
        AgentProfiles profiles = AgentProfiles.of(isNext ? to : from).orElseThrow();
        Agent agent = kinds.get(0).agent();
        return new VerbatimAgent(
                agent,
                own.stream().flatMap(kind -> profiles.texts(kind).stream()).toList(),
                Merge.of(agent, own.stream().map(profiles::stated).toList()),
                Merge.of(
                        agent,
                        kinds.stream()
                                .map(AgentProfiles.of(from).orElseThrow()::stated)
                                .toList()),
                callsOwnConsul);
    }

    /** The files of a running cluster before the change, and after it. */
    List<VerbatimFiles> on(Topology running, Topology changed) {
        List<Map<String, VerbatimAgent>> agents = List.of(agents(running, false), agents(running, true));
        List<String> todays = keys(agents.get(0)).toList();
        List<String> newKeys =
                keys(agents.get(1)).filter(key -> !todays.contains(key)).toList();
        StandInTokens tokens = new StandInTokens(running, agents);
        return List.of(
                new VerbatimFiles(running, agents.get(0), tokens, newKeys),
                new VerbatimFiles(changed, agents.get(1), tokens, newKeys));
    }

    private static Stream<String> keys(Map<String, VerbatimAgent> agents) {
        return agents.values().stream()
                .flatMap(own -> own.gossipKey().stream())
                .distinct()
                .sorted();
    }

    private Map<String, VerbatimAgent> agents(Topology running, boolean isNext) {
        Map<String, VerbatimAgent> agents = new HashMap<>();
        for (Agent agent : running.agents().stream().filter(this::areUsers).toList()) {
            AgentProfiles like = AgentProfiles.of(running).orElseThrow();
            for (NodeSpec node : running.nodes(agent)) {
                List<Profile> kinds = like.roles(agent, node).keySet().stream()
                        .map(kind -> AgentProfiles.of(from)
                                .orElseThrow()
                                .profiles()
                                .get(like.profiles().indexOf(kind)))
                        .toList();
                // A layout may have a role that the files have not.
                agents.put(
                        WithheldSettings.nameOf(agent, node),
                        of(kinds.isEmpty() ? kinds(agent).limit(1).toList() : kinds, isNext, areUsers(Agent.CONSUL)));
            }
        }
        return agents;
    }
}
