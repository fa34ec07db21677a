package io.nonet.procedures.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.NodeProvisioner;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.launch.NodeContents;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.config.internal.MachineFiles;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.LinkTable;
import io.nonet.topology.internal.Links;
import io.nonet.topology.internal.ListenedLink;
import io.nonet.topology.pki.Identity;
import io.nonet.topology.pki.internal.Authority;
import io.nonet.topology.pki.internal.ClusterSecrets;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Updates the configuration files and the Toxiproxy routes of a running cluster when nodes are added, removed or get other addresses. */
final class Rewiring {
    private static final String PROXIES = "/etc/nonet/link/toxiproxy.json";

    private final RunningCluster cluster;
    private final NodeProvisioner provisioner;
    private final Authority authority;
    private final Topology before;
    final Addresses addressesBefore;
    private final Map<Agent, String> gossipKeys = new EnumMap<>(Agent.class);
    private final Map<String, String> tokens = new HashMap<>();

    /** @throws EnvironmentUnusableException if the cluster's nodes cannot be changed */
    Rewiring(RunningCluster cluster, NodeProvisioner provisioner) {
        this.cluster = cluster;
        this.provisioner = provisioner;
        for (Agent agent : Agent.values()) {
            gossipKeys.put(
                    agent,
                    cluster.directory()
                            .readGossipKey(agent)
                            .orElseThrow(() -> new EnvironmentUnusableException(
                                    "Cluster " + cluster.name() + " has no key of " + agent.title() + "'s gossip in "
                                            + cluster.directory().path() + ", which new machines need.",
                                    "Launch it again. nonet node wipe works without the key.")));
        }
        this.authority = CertificateRenewal.authority(cluster, cluster.directory());
        this.before = cluster.topology();
        this.addressesBefore = provisioner.addresses(cluster.name());
        Components.tokenNames(before)
                .forEach(name -> tokens.put(name, cluster.credentials().token(name)));
    }

    /**
     * Gives all other machines the files that differ, puts their new links in place, and records the nodes. Agents read where to join at
     * their next start; until then gossip tells them.
     *
     * @param subject the node that comes, goes or moves
     */
    void apply(Topology after, Addresses addresses, NodeSpec subject) {
        Components.tokenNames(after)
                .forEach(name ->
                        tokens.computeIfAbsent(name, any -> UUID.randomUUID().toString()));
        cluster.directory().writeTokens(tokens);
        cluster.procedure()
                .step(
                        "change the links and the addresses to join on all other nodes",
                        () -> Parallel.forEach(
                                cluster.machines().all().stream()
                                        .filter(machine -> !machine.node().equals(subject))
                                        .toList(),
                                machine -> update(machine, after, addresses)));
        provisioner.record(after, addresses);
        cluster.recordNodes(after);
    }

    private void update(Machine machine, Topology after, Addresses addresses) {
        NodeSpec node = machine.node();
        // Both with the same certificate, so that it is not among what differs.
        ClusterSecrets secrets = secrets(node, new Identity("", ""));
        List<MachineFile> changed = new ArrayList<>(MachineFiles.render(after, node, addresses, secrets));
        changed.removeAll(MachineFiles.render(before, node, addressesBefore, secrets));
        machine.write(changed);
        if (!machine.isUp()) {
            return;
        }
        // Toxiproxy leaves a proxy alone that has not changed, with its connections and its toxics.
        List<String> commands = new ArrayList<>(List.of(toxiproxy("--data @" + PROXIES, "populate")));
        for (MachineFile file : changed) {
            if (file.path().endsWith(".nft")) {
                commands.add("nft -f " + file.path());
            } else if (file.path().matches("/etc/service/[^/]+/run")) {
                commands.add("sv term " + file.path().replaceFirst("/run$", ""));
            }
        }
        List<Link> links =
                LinkTable.of(after).at(node).stream().map(ListenedLink::link).toList();
        LinkTable.of(before).at(node).stream()
                .map(ListenedLink::link)
                .filter(link -> !links.contains(link))
                .forEach(link -> commands.add(
                        toxiproxy("--request DELETE", "proxies/" + URLEncoder.encode(link.name(), UTF_8))));
        cluster.machines().of(node).sh(String.join(" && ", commands));
    }

    /** A Toxiproxy that is down or frozen is no failure: it reads the file when it starts. */
    private static String toxiproxy(String options, String path) {
        return "{ %s curl -s -m 10 -o /dev/null %s http://127.0.0.1:%d/%s || true; }"
                .formatted(Links.AS_CONTROLLER, options, Port.TOXIPROXY_CONTROL.number(), path);
    }

    /** All files of a node after {@link #apply}, with a new certificate, and without the user's own configuration. */
    List<MachineFile> files(NodeSpec node, Addresses addresses) {
        Instant now = cluster.timeline().instant();
        Identity identity = authority.issue(
                cluster.topology(), node, addresses.of(node), now, Duration.between(now, authority.expires()));
        return NodeContents.files(cluster.topology(), node, addresses, secrets(node, identity)).stream()
                .filter(file -> !file.path().contains(".d/user-"))
                .toList();
    }

    private ClusterSecrets secrets(NodeSpec node, Identity identity) {
        Access access = cluster.directory().read();
        return new ClusterSecrets(
                access.caCertificatePem(),
                Map.of(node.name(), identity),
                access.operator(),
                requireNonNull(gossipKeys.get(Agent.CONSUL)),
                requireNonNull(gossipKeys.get(Agent.NOMAD)),
                tokens);
    }
}
