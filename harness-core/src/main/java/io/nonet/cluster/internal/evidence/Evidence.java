package io.nonet.cluster.internal.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.RecordedFault;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.observe.Redaction;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.NodeFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the diagnostics that explain a failed test, with secrets removed. For tasks, these are the end of their output, their events,
 * failed placements and failing checks. For nodes, they are the agents' logs and views, the configuration, the packet filter rules and
 * Toxiproxy's state. It needs no leader. If a node does not answer, the files say so, and the other nodes are still saved.
 */
public final class Evidence {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    /** The time limit for a command. It ends before {@link #LIMIT}, so that the output so far is saved. */
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(4);

    private static final int LOG_LINES = 5000;
    private static final String CONSUL = NodeFiles.CONSUL;
    private static final String NOMAD = NodeFiles.NOMAD;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Cluster cluster;
    private final Machines machines;
    private final List<String> summary;
    private final Map<String, String> taskFiles;

    private Evidence(Cluster cluster, Machines machines, List<String> summary, Map<String, String> taskFiles) {
        this.cluster = cluster;
        this.machines = machines;
        this.summary = summary;
        this.taskFiles = taskFiles;
    }

    /**
     * Reads the state of the cluster and the output of its tasks now. What cannot be read within some seconds is named instead.
     *
     * @param known what the caller knows to be amiss, for the start of the summary
     */
    public static Evidence of(
            Cluster cluster, ClusterDirectory directory, Machines machines, AgentSystems systems, List<String> known) {
        Timeline timeline = cluster.timeline();
        List<String> faults = new ArrayList<>(known);
        faults.addAll(RecentFaults.of(timeline.snapshot(), activeFaults(directory), timeline.nanos()));
        ClusterState state = StateReader.read(cluster, systems);
        Redaction redaction = timeline.redaction().and(directory.secrets());
        List<Allocation> worst = state.worstFirst().stream()
                .limit(TaskFolder.MOST_ALLOCATIONS)
                .map(ClusterState.Scoped::value)
                .toList();
        TaskLogs logs = state.listsAllocations()
                ? TaskLogs.read(cluster, machines, worst, redaction)
                : TaskLogs.readAll(cluster, machines, redaction);
        List<String> summary = StateSummary.of(faults, state, logs, redaction);
        return new Evidence(cluster, machines, summary, TaskFolder.of(summary, state, logs, redaction));
    }

    private static List<RecordedFault> activeFaults(ClusterDirectory directory) {
        try {
            return directory.readFaults();
        } catch (EnvironmentUnusableException e) {
            // The timeline has those of this run.
            return List.of();
        }
    }

    /** What was wrong in the cluster, or that nothing was, in a few lines that are safe to print. The words may change in any release. */
    public List<String> summary() {
        return summary;
    }

    /** Records on the cluster's timeline what the agents have logged about leaders, members and restarts, for the report of any run. */
    public static void recordAgentLogs(Cluster cluster, Provisioner provisioner, Machines machines) {
        Parallel.forEach(cluster.topology().nodes(), node -> AgentLogs.record(cluster, provisioner, machines, node));
    }

    /** Reads and saves everything. */
    public static void collect(
            Cluster cluster, ClusterDirectory directory, Machines machines, AgentSystems systems, RunFolder folder) {
        of(cluster, directory, machines, systems, List.of()).save(folder);
    }

    /** Saves what was read in {@code tasks/}, and in {@code nodes/} the logs and state that the nodes have now. */
    public void save(RunFolder folder) {
        taskFiles.forEach((path, text) -> folder.attach(path, text.getBytes(UTF_8)));
        Parallel.forEach(
                cluster.topology().nodes(),
                node -> collect(
                        cluster.topology(),
                        machines.of(node),
                        folder,
                        cluster.timeline().redaction()));
    }

    private static void collect(Topology topology, Machine machine, RunFolder folder, Redaction ofRun) {
        Map<String, String> files = outputs(machine, commands(topology, machine.node()));
        Redaction redaction = ofRun.and(secrets(files));
        files.forEach((name, text) -> {
            if (!text.isEmpty() || !name.endsWith(".log")) {
                folder.attach("nodes/" + machine.node().name() + "/" + name, text, redaction);
            }
        });
    }

    /** By the names of their files. */
    private static Map<String, String> commands(Topology topology, NodeSpec node) {
        Map<String, String> commands = new LinkedHashMap<>();
        Consumer<String> copy = path -> commands.put(nameOf(path), "cat " + path);
        copy.accept(NodeFiles.ENVIRONMENT);
        Stream.of(Service.values()).forEach(service -> commands.put(service.label() + ".log", tail(service.label())));
        commands.put("packet-filter.txt", "nft list ruleset");
        commands.put("toxiproxy-links.txt", "toxiproxy-cli list");
        commands.put("processes.txt", "ps axfo pid,stat,etime,comm");
        for (String service : Components.services(topology, node)) {
            if (!commands.containsKey(service + ".log")) {
                commands.put(service + ".txt", tail(service));
            }
        }
        if (node.runs(Agent.CONSUL)) {
            copy.accept(CONSUL);
            commands.put("consul-members.txt", "consul members");
        }
        if (node.runs(Agent.NOMAD)) {
            copy.accept(NOMAD);
        }
        // A client would only pass these on to a server.
        if (node.is(Agent.CONSUL.servers())) {
            commands.put("consul-raft-peers.txt", "consul operator raft list-peers");
        }
        if (node.is(Agent.NOMAD.servers())) {
            commands.put("nomad-members.txt", "nomad server members");
            commands.put("nomad-raft-peers.txt", "nomad operator raft list-peers");
            commands.put("nomad-nodes.txt", "nomad node status");
        }
        return commands;
    }

    private static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static String tail(String service) {
        return "tail -n " + LOG_LINES + " /var/log/nonet/" + service + "/current 2>/dev/null";
    }

    /** Runs all in one shell, since reaching a node costs more than most of the commands do. */
    private static Map<String, String> outputs(Machine machine, Map<String, String> commands) {
        String separator = UUID.randomUUID().toString();
        long seconds = machine.hostSpeed().stretch(COMMAND_LIMIT).toSeconds();
        String script = commands.values().stream()
                .map(command -> "timeout " + seconds + " " + command)
                .collect(Collectors.joining("\nprintf " + separator + "\n", "exec 2>&1\n", ""));
        Map<String, String> files = new LinkedHashMap<>();
        try {
            ExecResult result = machine.exec(LIMIT.multipliedBy(commands.size()), List.of("sh", "-c", script));
            Iterator<String> parts =
                    List.of(result.stdout().split(separator, -1)).iterator();
            commands.keySet().forEach(name -> files.put(name, parts.hasNext() ? parts.next() : "not available\n"));
        } catch (MachineException e) {
            commands.keySet().forEach(name -> files.put(name, "not available: " + e.getMessage() + "\n"));
            // A container that is down still has its logs.
            for (Service service : Service.values()) {
                files.put(service.label() + ".log", orReason(() -> machine.log(service, LOG_LINES)));
            }
        }
        return files;
    }

    private static List<String> secrets(Map<String, String> files) {
        List<String> keys = new ArrayList<>();
        for (String path : List.of(CONSUL, NOMAD)) {
            try {
                JsonNode configuration = JSON.readTree(files.getOrDefault(nameOf(path), "{}"));
                keys.addAll(configuration.findValuesAsText("encrypt"));
                keys.addAll(configuration.findValuesAsText("token"));
                configuration.at("/acl/tokens").forEach(token -> keys.add(token.asText()));
            } catch (JsonProcessingException e) {
                // Without a readable configuration there is no key to redact.
            }
        }
        return keys;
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
