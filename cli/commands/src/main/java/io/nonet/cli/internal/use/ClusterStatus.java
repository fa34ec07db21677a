package io.nonet.cli.internal.use;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.command.Table;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.launch.ExistingClusters;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Timeline;
import io.nonet.operator.internal.CheckedStatus;
import io.nonet.operator.internal.CheckedStatus.AgentStatus;
import io.nonet.operator.internal.CheckedStatus.NodeStatus;
import io.nonet.operator.internal.StatusCheck;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Egress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The status of a cluster as text and as JSON.
 *
 * @param throughTunnels whether the agents' local ports are this process's own; the text leaves them out then
 */
public record ClusterStatus(CheckedStatus status, boolean throughTunnels) {
    /** Checks a cluster. Throws an {@link EnvironmentUnusableException} if there is none, or if its topology is unknown. */
    public static ClusterStatus of(CliContext context, String name) {
        ExistingClusters clusters = context.clustersOf(name);
        ProvisionedCluster found = clusters.find(name);
        RunningCluster cluster = clusters.open(found, Timeline.start(context.clock()));
        return new ClusterStatus(
                StatusCheck.run(
                        cluster, found, NameOption.of(name), context.clock().instant()),
                isTunneled(cluster.machines()));
    }

    /** The status of a cluster that has just become ready. */
    public static ClusterStatus ofReady(RunningCluster cluster, Instant expires) {
        return new ClusterStatus(
                StatusCheck.ignoringFaults(cluster, NameOption.of(cluster.name()))
                        .ofReady(expires),
                isTunneled(cluster.machines()));
    }

    private static boolean isTunneled(Machines machines) {
        return !machines.all().stream().allMatch(Machine::hasLastingPorts);
    }

    public Topology topology() {
        return status.topology();
    }

    private String vaultStatus() {
        return status.vault().map(AgentStatus::status).orElse("down");
    }

    public String name() {
        return topology().name();
    }

    public boolean ready() {
        return status.problems().isEmpty();
    }

    /** The status as text. */
    public List<String> lines(Instant now) {
        Table table = throughTunnels
                ? new Table("NODE", "ROLE", "ADDRESS", "MACHINE", "CONSUL", "NOMAD")
                : new Table("NODE", "ROLE", "ADDRESS", "MACHINE", "CONSUL", "PORT", "NOMAD", "PORT");
        for (NodeStatus node : status.nodes()) {
            List<String> cells = new ArrayList<>(List.of(
                    node.spec().name(),
                    node.spec().rolesLabel(),
                    node.address(),
                    node.up() ? "up" : node.silence().isEmpty() ? "down" : CheckedStatus.SILENT));
            for (Optional<AgentStatus> agent : List.of(node.consul(), node.nomad())) {
                cells.add(agent.map(found -> found.status() + (found.leader() ? ", leader" : ""))
                        .orElse("-"));
                if (!throughTunnels) {
                    cells.add(agent.map(found -> Integer.toString(found.url().getPort()))
                            .orElse("-"));
                }
            }
            table.row(cells.toArray(new String[0]));
        }
        List<String> lines = new ArrayList<>(table.lines());
        lines.add("");
        status.voters().forEach((agent, names) -> lines.add(votersLine(agent, names)));
        lines.add(
                throughTunnels
                        ? "The agents have no ports on this host; nonet env opens tunnels to them."
                        : "The agents listen on https://127.0.0.1:PORT, and require the operator's certificate.");
        if (topology().datacenters().size() > 1) {
            topology()
                    .datacenters()
                    .forEach(datacenter -> lines.add("Datacenter " + datacenter + ": "
                            + topology().nodesIn(datacenter).stream()
                                    .map(NodeSpec::name)
                                    .collect(Collectors.joining(", "))
                            + "."));
        }
        if (topology().acl()) {
            lines.add("ACLs deny what no token allows; nonet env sets the operator's tokens.");
        }
        if (topology().plainApi()) {
            lines.add("Tasks can also call the agents in plain HTTP, on the ports 8500 and 4646.");
        }
        if (topology().offline()) {
            lines.add("Offline: the nodes and their tasks reach only each other.");
        } else if (!topology().allow().isEmpty()) {
            lines.add(
                    Egress.isFiltered(topology())
                            ? "Tasks may also reach "
                                    + String.join(", ", topology().allow()) + "."
                            : "Tasks may reach every host.");
        }
        lines.addAll(status.refused().allWords(topology()));
        if (topology().connect()) {
            lines.add("Connect is on: jobs can have sidecars and gateways.");
        }
        topology()
                .vaultNode()
                .ifPresent(node -> lines.add("Vault " + topology().vaultVersion() + " on " + node.name() + ": "
                        + vaultStatus()
                        + status.vault()
                                .filter(any -> !throughTunnels)
                                .map(found -> ", at " + found.url())
                                .orElse("") + "; nonet env sets its root token."));
        lines.add("Versions: " + Words.versions(topology()) + ".");
        status.warnings().forEach(warning -> lines.add("Warning: " + warning));
        lines.add("Cluster " + name() + (ready() ? " is ready" : " is not ready")
                + status.expires()
                        .map(end -> "; it " + HumanText.expiry(end, now))
                        .orElse("")
                + (ready() ? "." : ":"));
        status.problems().forEach(problem -> lines.add("  - " + problem));
        return lines;
    }

    /** The status as text, and the commands to use the cluster with. */
    public List<String> withNextSteps(Instant now) {
        String name = NameOption.of(name());
        List<String> lines = new ArrayList<>(lines(now));
        lines.addAll(List.of(
                "",
                "Next steps:",
                "  eval \"$(./nonet env" + name + ")\"",
                topology().hasConsul() ? "  consul members" : "  nomad server members",
                topology().hasNomad() ? "  nomad node status" : "  consul catalog services",
                "  ./nonet ui" + name,
                "  ./nonet down" + name));
        return lines;
    }

    private String votersLine(Agent agent, List<String> names) {
        if (names.isEmpty()) {
            return agent.title() + "'s voters: unknown.";
        }
        List<String> others = topology().nodes(agent.servers()).stream()
                .map(NodeSpec::name)
                .filter(server -> !names.contains(server))
                .toList();
        return agent.title() + "'s voters: " + String.join(", ", names)
                + (others.isEmpty() ? "" : "; without a vote: " + String.join(", ", others)) + ".";
    }

    /**
     * The status as JSON.
     *
     * <pre>{@code
     * {"cluster": "nonet", "ready": true, "problems": [], "expires": "2030-01-01T00:00:00Z" or null,
     *  "voters": {"consul": ["consul-0", …], "nomad": [] if unknown}, "warnings": [],
     *  "versions": {"consul": "1.14.3", "nomad": "1.4.3, nomad-server=1.6.1"},
     *  "acl": false, "plainApi": false, "offline": false, "datacenters": {"dc1": ["consul-0", …]},
     *  "allow": ["192.0.2.0/24"], "refused": ["api.example.com:443"],
     *  "connect": false, "vault": {"node": "nomad-server-0", "version": "1.13.2", "status": "active", "url": "https://…"} or null,
     *  "nodes": [{"name": "consul-0", "role": "consul-server", "runs": ["consul-server"], "address": "10.83.7.11", "up": true,
     *             "consul": {"url": "https://127.0.0.1:32801", "leader": true, "status": "alive"},
     *             "nomad": the same, or null where none runs or the machine is down}]}
     * }</pre>
     */
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("cluster", name()).put("ready", ready());
        status.problems().forEach(json.putArray("problems")::add);
        json.put("expires", status.expires().map(Instant::toString).orElse(null));
        topology().versionsByAgent().forEach(json.putObject("versions")::put);
        json.put("acl", topology().acl())
                .put("plainApi", topology().plainApi())
                .put("offline", topology().offline());
        topology().allow().forEach(json.putArray("allow")::add);
        status.refused().destinations().forEach(json.putArray("refused")::add);
        json.put("connect", topology().connect()).putNull("vault");
        topology()
                .vaultNode()
                .ifPresent(node -> json.putObject("vault")
                        .put("node", node.name())
                        .put("version", topology().vaultVersion())
                        .put("status", vaultStatus())
                        .put(
                                "url",
                                status.vault()
                                        .map(found -> found.url().toString())
                                        .orElse(null)));
        ObjectNode datacenters = json.putObject("datacenters");
        for (String datacenter : topology().datacenters()) {
            topology().nodesIn(datacenter).stream().map(NodeSpec::name).forEach(datacenters.putArray(datacenter)::add);
        }
        ObjectNode voting = json.putObject("voters");
        topology()
                .agents()
                .forEach(agent ->
                        status.voters().getOrDefault(agent, List.of()).forEach(voting.putArray(agent.label())::add));
        status.warnings().forEach(json.putArray("warnings")::add);
        json.set("nodes", json(status.nodes()));
        return json;
    }

    /** The field {@code nodes} of the status as JSON. */
    public static ArrayNode json(List<NodeStatus> seen) {
        ArrayNode nodes = JsonNodeFactory.instance.arrayNode();
        for (NodeStatus node : seen) {
            ObjectNode one = nodes.addObject()
                    .put("name", node.spec().name())
                    .put("role", node.spec().role().label())
                    .put("address", node.address())
                    .put("up", node.up());
            node.spec().runs().forEach(one.putArray("runs")::add);
            one.set("consul", node.consul().map(ClusterStatus::json).orElse(null));
            one.set("nomad", node.nomad().map(ClusterStatus::json).orElse(null));
        }
        return nodes;
    }

    private static ObjectNode json(AgentStatus agent) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("url", agent.url().toString())
                .put("leader", agent.leader())
                .put("status", agent.status());
    }
}
