package io.nonet.junit.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.names.internal.AllowList;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.versions.internal.VersionRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The topology and the options of the cluster that a JUnit test needs.
 *
 * @param topology its name is ignored; each cluster gets a unique one
 * @param fresh whether the test needs a new cluster, which no other test uses
 * @param moreServers whether a running cluster may have more servers than the topology
 * @param keep what to keep after the test
 * @param needs if there are any, a running cluster that meets them may have other nodes than the topology
 */
public record ClusterRequest(Topology topology, boolean fresh, boolean moreServers, Keep keep, List<Need> needs) {
    public ClusterRequest(Topology topology, boolean fresh, boolean moreServers, Keep keep) {
        this(topology, fresh, moreServers, keep, List.of());
    }

    /** What a topology lacks of these needs, each such as {@code 3 Nomad clients}. */
    public static List<String> lacks(List<Need> needs, Topology found) {
        List<String> lacks = new ArrayList<>();
        for (Need need : needs) {
            if (need.consul() && !found.hasConsul()) {
                lacks.add("Consul");
            }
            found.agents().stream()
                    .filter(agent -> found.nodes(agent.servers()).size() < need.servers())
                    .forEach(agent -> lacks.add(
                            need.servers() == 1
                                    ? "a " + agent.title() + " server"
                                    : need.servers() + " " + agent.title() + " servers"));
            List<NodeSpec> clients = found.nomadClients();
            if (clients.size() < need.clients()) {
                lacks.add(need.clients() == 1 ? "a Nomad client" : need.clients() + " Nomad clients");
            } else if (need.shippedJobs()
                    && found.nomadClients(Driver.RAW_EXEC).size() < need.clients()
                    && found.nomadClients(Driver.DOCKER).size() < need.clients()) {
                lacks.add("the driver docker or raw_exec on " + need.clients() + " of the Nomad clients");
            }
            if (need.usualClients()
                    && (clients.size() != 3 || !clients.stream().allMatch(client -> isUsual(found, client)))) {
                lacks.add(
                        "exactly 3 Nomad clients, in the datacenter dc1 and the default pool, with the driver raw_exec");
            }
        }
        return lacks;
    }

    private static boolean isUsual(Topology topology, NodeSpec client) {
        return topology.datacenter(client).equals("dc1")
                && client.client().pool().isEmpty()
                && topology.drivers(client).contains(Driver.RAW_EXEC);
    }

    /**
     * Checks that a running cluster has what is needed.
     *
     * @param who who needs it, for the message, such as {@code this test}
     * @throws EnvironmentUnusableException if not; lists the differences
     */
    public void requireFit(String who, Topology found) {
        if (fresh) {
            throw new EnvironmentUnusableException(
                    "Cluster " + found.name() + " is in use already, but " + who + " needs a new cluster.",
                    "Run it without choosing a cluster.");
        }
        List<String> differences = differences(found);
        if (!differences.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Cluster " + found.name() + " does not have what " + who + " needs:\n  - "
                            + String.join("\n  - ", differences),
                    "Choose another cluster, or none; then a suitable one is launched.");
        }
    }

    /** Checks that a scenario supports the versions of a cluster, and its ACLs. */
    public static void requireVersions(Scenario scenario, Topology cluster) {
        if (cluster.acl() && !scenario.notWithAcl().isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Scenario " + scenario.name() + " cannot run on a cluster with ACLs: " + scenario.notWithAcl()
                            + ".",
                    "Run it without --acl, and without acl: true in the topology file.");
        }
        for (Agent agent : Agent.values()) {
            VersionRange range = versions(scenario, agent);
            cluster.nodes(agent).stream()
                    .map(node -> cluster.versions(node).of(agent))
                    .filter(version -> !range.contains(version))
                    .findFirst()
                    .ifPresent(version -> {
                        throw new EnvironmentUnusableException(
                                "Scenario " + scenario.name() + " needs " + agent.label() + " " + range.text()
                                        + ", found " + version + ".",
                                "Choose another version; nonet scenario list shows the versions that each scenario needs.");
                    });
        }
    }

    public static VersionRange versions(Scenario scenario, Agent agent) {
        return new VersionRange(agent == Agent.CONSUL ? scenario.consul() : scenario.nomad());
    }

    /** The differences between a running cluster and the request. Its name, its network and additional drivers do not matter. */
    public List<String> differences(Topology found) {
        List<String> differences = needs.isEmpty() ? otherNodes(found) : new ArrayList<>();
        lacks(needs, found).forEach(lack -> differences.add("it needs " + lack));
        if (topology.acl() && !found.acl()) {
            differences.add("it has no ACLs");
        }
        if (topology.plainApi() && !found.plainApi()) {
            differences.add("it has no plain API");
        }
        if (topology.connect() && !found.connect()) {
            differences.add("it has no Connect");
        }
        if (topology.vault() && !found.vault()) {
            differences.add("it has no Vault");
        } else if (topology.vault() && !topology.vaultVersion().equals(Versions.DEFAULT_VAULT)) {
            compare(differences, "vault", topology.vaultVersion(), found.vaultVersion());
        }
        if (topology.clientDisks() && !found.clientDisks()) {
            differences.add("its clients have no disks of their own");
        }
        if (topology.offline() && !found.offline()) {
            differences.add("it is not offline");
        }
        AllowList.lacking(topology.allow(), found.allow())
                .forEach(host -> differences.add("it does not allow " + host));
        for (Agent agent : Agent.values()) {
            if (!acceptsVersions(agent, found)) {
                compare(differences, agent.label(), topology.versionsOf(agent), found.versionsOf(agent));
            }
        }
        if (topology.like().isPresent()
                && !AgentProfiles.of(topology)
                        .map(AgentProfiles::profiles)
                        .equals(AgentProfiles.of(found).map(AgentProfiles::profiles))) {
            differences.add("its agents do not have the settings of "
                    + AgentProfiles.of(topology).get().folder());
        }
        if (!topology.configuration().equals(found.configuration())
                && !topology.configuration().isEmpty()) {
            // It may contain secrets, so it is not stored with the cluster.
            differences.add("configuration: expected "
                    + topology.configuration().stream()
                            .map(ConfigurationFile::name)
                            .collect(Collectors.joining(", "))
                    + ", which cannot be checked on a running cluster");
        }
        return differences;
    }

    private List<String> otherNodes(Topology found) {
        List<String> differences = new ArrayList<>();
        String missing = names(topology, node -> !found.nodes().contains(node));
        String surplus = names(
                found, node -> !topology.nodes().contains(node) && !(moreServers && node.role() != Role.NOMAD_CLIENT));
        if (!missing.isEmpty()) {
            differences.add((missing.equals(surplus) ? "it has other roles or settings on " : "it has no ") + missing);
        }
        if (!surplus.isEmpty() && !surplus.equals(missing)) {
            differences.add("it also has " + surplus);
        }
        compare(differences, "datacenter", topology.datacenter(), found.datacenter());
        compare(differences, "region", topology.region(), found.region());
        compare(differences, "raft-multiplier", topology.raftMultiplier(), found.raftMultiplier());
        if (!found.drivers().containsAll(topology.drivers())) {
            compare(differences, "drivers", topology.drivers(), found.drivers());
        }
        return differences;
    }

    /** A test that needs the default version accepts any other. */
    private boolean acceptsVersions(Agent agent, Topology found) {
        return topology.nodes(agent).stream().allMatch(node -> {
            String needed = topology.versions(node).of(agent);
            return needed.equals(Versions.DEFAULT.of(agent))
                    || needed.equals(found.versions(node).of(agent));
        });
    }

    private static void compare(List<String> differences, String what, Object expected, Object found) {
        if (!expected.equals(found)) {
            differences.add(what + ": expected " + expected + ", but was " + found);
        }
    }

    private static String names(Topology topology, Predicate<NodeSpec> which) {
        return topology.nodes().stream()
                .filter(which)
                .map(NodeSpec::name)
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** Tests with equal keys share a cluster. This is the topology without its name, apart for tests that have named their Nomad. */
    public Topology sharingKey() {
        return topology.withName(topology.namesVersion(Agent.NOMAD) ? "named" : "any");
    }
}
