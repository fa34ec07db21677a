package io.nonet.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.observe.Redaction;
import io.nonet.observe.RunFolder;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.NodeFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Saves logs and state of all nodes in the run's folder, to explain a failure: agents' logs, what each agent sees, configuration
 * without secrets, packet filter rules and Toxiproxy links. If a node does not answer, its files say so; the others are still saved.
 */
public final class Evidence {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    /** The time limit for a command. It ends before {@link #LIMIT}, so that the output so far is saved. */
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(4);

    private static final int LOG_LINES = 5000;
    private static final String CONSUL = NodeFiles.CONSUL;
    private static final String NOMAD = NodeFiles.NOMAD;
    private static final ObjectMapper JSON = new ObjectMapper();

    private Evidence() {}

    public static void collect(Cluster cluster, RunFolder folder) {
        Parallel.forEach(
                cluster.topology().nodes(),
                node -> collect(
                        cluster.topology(),
                        cluster.machine(node),
                        folder,
                        cluster.timeline().redaction()));
    }

    private static void collect(Topology topology, Machine machine, RunFolder folder, Redaction ofRun) {
        NodeSpec node = machine.node();
        Map<String, String> files = new LinkedHashMap<>();
        Stream.concat(
                        Stream.of(NodeFiles.ENVIRONMENT),
                        Stream.of(Agent.values())
                                .filter(node::runs)
                                .map(agent -> agent == Agent.CONSUL ? CONSUL : NOMAD))
                .forEach(path -> files.put(path, orReason(() -> read(machine, path))));
        Redaction redaction = ofRun.and(secrets(files));
        String prefix = "nodes/" + node.name() + "/";
        for (Service service : Service.values()) {
            String log = orReason(() -> machine.log(service, LOG_LINES));
            if (!log.isEmpty()) {
                folder.attach(prefix + service.label() + ".log", log, redaction);
            }
        }
        Map<String, String> commands = new LinkedHashMap<>();
        commands.put("packet-filter", "nft list ruleset");
        commands.put("toxiproxy-links", "toxiproxy-cli list");
        commands.put("processes", "ps axfo pid,stat,etime,comm");
        for (String service : Components.services(topology, node)) {
            if (Stream.of(Service.values()).noneMatch(known -> known.label().equals(service))) {
                commands.put(service, "tail -n " + LOG_LINES + " /var/log/nonet/" + service + "/current");
            }
        }
        if (node.runs(Agent.CONSUL)) {
            commands.put("consul-members", "consul members");
        }
        // A client would only pass these on to a server.
        if (node.is(Agent.CONSUL.servers())) {
            commands.put("consul-raft-peers", "consul operator raft list-peers");
        }
        if (node.is(Agent.NOMAD.servers())) {
            commands.put("nomad-members", "nomad server members");
            commands.put("nomad-raft-peers", "nomad operator raft list-peers");
            commands.put("nomad-nodes", "nomad node status");
        }
        files.forEach(
                (path, text) -> folder.attach(prefix + path.substring(path.lastIndexOf('/') + 1), text, redaction));
        commands.forEach((name, command) ->
                folder.attach(prefix + name + ".txt", orReason(() -> output(machine, command)), redaction));
    }

    private static List<String> secrets(Map<String, String> files) {
        List<String> keys = new ArrayList<>();
        for (String path : List.of(CONSUL, NOMAD)) {
            try {
                JsonNode configuration = JSON.readTree(files.getOrDefault(path, "{}"));
                keys.addAll(configuration.findValuesAsText("encrypt"));
                keys.addAll(configuration.findValuesAsText("token"));
                configuration.at("/acl/tokens").forEach(token -> keys.add(token.asText()));
            } catch (JsonProcessingException e) {
                // Without a readable configuration there is no key to redact.
            }
        }
        return keys;
    }

    private static String read(Machine machine, String path) {
        return machine.exec(LIMIT, List.of("cat", path)).stdout();
    }

    private static String output(Machine machine, String command) {
        long seconds = machine.hostSpeed().stretch(COMMAND_LIMIT).toSeconds();
        ExecResult result = machine.exec(LIMIT, List.of(("timeout " + seconds + " " + command).split(" ", -1)));
        return result.stdout() + result.stderr();
    }

    /** The text, or the reason why it is not available. */
    private static String orReason(Supplier<String> text) {
        try {
            return text.get();
        } catch (MachineException e) {
            return "not available: " + e.getMessage() + "\n";
        }
    }
}
