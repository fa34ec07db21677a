package io.nonet.topology.versions.internal;

import static io.nonet.topology.Agent.CONSUL;
import static io.nonet.topology.Agent.NOMAD;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.names.internal.VersionNumber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Which versions of an agent may run in one cluster, according to HashiCorp's upgrade guides. Some pairs are refused, others
 * only cause a warning.
 *
 * <p>The rules apply to upgrades, during which both versions run, and to clusters launched with several versions.
 */
public final class UpgradeRules {
    private static final String MAJOR_UPGRADE =
            "a new major version may need more steps; see HashiCorp's upgrade guide";

    /** These rules are from the pages "Upgrading" and "Upgrading specific versions" of both agents. */
    private static final List<Rule> RULES = List.of(
            new Rule(
                    CONSUL,
                    true,
                    "HashiCorp supports upgrades over at most two minor versions",
                    minorsApart(CONSUL, 3)),
            new Rule(
                    NOMAD,
                    true,
                    "servers from 1.9 on refuse clients older than 1.6",
                    (older, newer) -> !older.server
                            && newer.server
                            && !older.isAtLeast("1.6")
                            && newer.has(VersionFacts.REFUSES_OLD_CLIENTS)),
            new Rule(
                    NOMAD,
                    true,
                    "servers from 1.4 on do not speak the Raft protocol of servers older than 1.3",
                    (older, newer) ->
                            older.server && newer.server && !older.isAtLeast("1.3") && newer.isAtLeast("1.4")),
            new Rule(
                    NOMAD,
                    false,
                    "HashiCorp supports agents that are at most two minor versions apart",
                    minorsApart(NOMAD, 3)),
            new Rule(
                    NOMAD,
                    false,
                    "that skips a minor version, so read HashiCorp's upgrade guide for both steps",
                    minorsApart(NOMAD, 2).and(minorsApart(NOMAD, 3).negate())),
            new Rule(
                    CONSUL,
                    false,
                    "the newer agents may list failing instances as passing when an older server answers",
                    (older, newer) -> older.server && gains(VersionFacts.SERVERS_FILTER_HEALTH, older, newer)),
            preVote(CONSUL),
            preVote(NOMAD),
            new Rule(CONSUL, false, MAJOR_UPGRADE, UpgradeRules::differInMajorVersion),
            new Rule(NOMAD, false, MAJOR_UPGRADE, UpgradeRules::differInMajorVersion));

    private UpgradeRules() {}

    /**
     * A rule.
     *
     * @param refused whether Nonet refuses such a cluster; otherwise it only warns
     * @param reason the end of a sentence that begins with both versions
     * @param breaks whether an older and a newer agent break the rule
     */
    private record Rule(Agent agent, boolean refused, String reason, BiPredicate<Installed, Installed> breaks) {}

    /** An agent's version on some node, and whether the agent is a server there. */
    private record Installed(String version, boolean server) {
        VersionNumber number() {
            return VersionNumber.of(version);
        }

        boolean isAtLeast(String other) {
            return number().isAtLeast(other);
        }

        boolean has(VersionFact fact) {
            return fact.holdsFor(version);
        }
    }

    /**
     * Why a cluster cannot be upgraded from one topology's versions to the other's, in sentences; empty if it can.
     *
     * @param before the same as {@code after} for a cluster that is launched
     */
    public static List<String> refusals(Topology before, Topology after) {
        Set<String> sentences = new LinkedHashSet<>();
        for (Agent agent : Agent.values()) {
            for (NodeSpec node : before.nodes(agent)) {
                String current = before.versions(node).of(agent);
                String next = after.versions(node).of(agent);
                if (VersionNumber.of(next).compareTo(VersionNumber.of(current)) < 0) {
                    sentences.add("Cannot change %s from %s to %s: HashiCorp does not support downgrades."
                            .formatted(agent.title(), current, next));
                }
            }
        }
        sentences.addAll(violations(true, before, after));
        return List.copyOf(sentences);
    }

    /** What may go wrong during the upgrade, in sentences. */
    public static List<String> warnings(Topology before, Topology after) {
        List<String> warnings = new ArrayList<>(violations(false, before, after));
        if (before.acl()
                && before.hasConsul()
                && Stream.of(VersionFacts.TEMPLATES_SEND_NO_TOKEN, VersionFacts.TEMPLATES_MAY_USE_TOKEN)
                        .anyMatch(fact -> before.nomadClients().stream()
                                .anyMatch(client -> !fact.holdsOn(before, client) && fact.holdsOn(after, client)))) {
            warnings.add(
                    "With ACLs, templates may no longer read from Consul after this upgrade: the new Nomad does not give them the client's"
                            + " token, and an upgrade changes neither policies nor that setting.");
        }
        return List.copyOf(warnings);
    }

    /** A sentence for each pair of versions that breaks a rule: one that refuses the cluster, or one that only warns. */
    private static Set<String> violations(boolean refused, Topology before, Topology after) {
        Set<String> sentences = new LinkedHashSet<>();
        for (Rule rule : RULES) {
            List<Installed> all = Stream.of(before, after)
                    .flatMap(topology -> installed(rule.agent, topology))
                    .distinct()
                    .sorted(Comparator.comparing(Installed::number))
                    .toList();
            for (Installed older : all) {
                for (Installed newer : all) {
                    if (rule.refused == refused && rule.breaks.test(older, newer)) {
                        sentences.add("%s %s and %s in one cluster: %s."
                                .formatted(rule.agent.title(), newer.version, older.version, rule.reason));
                    }
                }
            }
        }
        return sentences;
    }

    private static Stream<Installed> installed(Agent agent, Topology topology) {
        return topology.nodes(agent).stream()
                .map(node -> new Installed(topology.versions(node).of(agent), node.is(agent.servers())));
    }

    /** An older server closes the connection on a pre-vote, which counts as a refusal: {@code preElectSelf} of HashiCorp's Raft v1.7. */
    private static Rule preVote(Agent agent) {
        return new Rule(
                agent,
                false,
                "the older servers answer no pre-vote, so an election may fail while the newer ones have no majority of their own",
                (older, newer) -> older.server && newer.server && gains(VersionFacts.preVote(agent), older, newer));
    }

    private static boolean gains(VersionFact fact, Installed older, Installed newer) {
        return !older.has(fact) && newer.has(fact);
    }

    /** Whether the first one is at least so many minor versions older. */
    private static BiPredicate<Installed, Installed> minorsApart(Agent agent, int least) {
        return (older, newer) -> position(agent, newer.number()) - position(agent, older.number()) >= least;
    }

    /** Among the minor versions. Version 2.0 follows Consul 1.22 and Nomad 1.11. */
    private static int position(Agent agent, VersionNumber version) {
        return (version.major() - 1) * (agent == CONSUL ? 23 : 12) + version.minor();
    }

    private static boolean differInMajorVersion(Installed older, Installed newer) {
        return older.number().major() < newer.number().major();
    }
}
