package io.nonet.cli.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.ServiceCatalog;
import io.nonet.chaos.link.TaskOrder;
import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.OperatorCall;
import io.nonet.cli.fault.FaultsCommand;
import io.nonet.cli.record.CommandRecorder;
import io.nonet.cli.use.ClusterStatus;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Votes;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.CheckedStatus.NodeStatus;
import io.nonet.operator.internal.FaultsInPlace;
import io.nonet.operator.internal.StatusCheck;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** The running cluster behind a dashboard. Reads what the page shows, and runs the actions of its buttons, one after the other. */
final class DashboardCluster implements AutoCloseable {
    private static final int MOST_ALLOCATIONS = 200;
    private static final int MOST_MESSAGES = 50;
    /** The time-out for a list of allocations. A working agent answers in milliseconds. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration LOST_FAULTS_INTERVAL = Duration.ofSeconds(3);

    private final CliContext context;
    private final Cluster cluster;
    private final ExecutorService worker = Executors.newSingleThreadExecutor();
    /** Descriptions of the running action and of those that wait. */
    private final Queue<String> pending = new ConcurrentLinkedQueue<>();
    /** Results of actions, the newest first. */
    private final Deque<String> messages = new ConcurrentLinkedDeque<>();
    /** Why the cluster was not ready at the last complete check. During a fault such a check takes long, since agents answer late. */
    private volatile List<String> readinessProblems = List.of();

    private volatile List<String> lostQuorums = List.of();

    private volatile Instant lostFaultsAskedAt = Instant.EPOCH;

    DashboardCluster(CliContext context, Cluster cluster) {
        this.context = context;
        this.cluster = cluster;
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }

    /** The queries that read the page's data, by the name of what they read. Each returns some of the fields. */
    Map<String, Supplier<ObjectNode>> queries() {
        return Map.of(
                "faults",
                this::faults,
                "lost faults",
                this::lostFaults,
                "nodes",
                () -> nodes(check().nodes()),
                "readiness",
                this::readiness,
                "votes",
                this::votes,
                "allocations",
                this::allocations,
                "services",
                this::services);
    }

    private ObjectNode services() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        try {
            new ServiceCatalog(cluster).names().forEach(json.putArray("services")::add);
        } catch (ClientException | MachineException e) {
            // The last list stays.
        }
        return json;
    }

    private static String caller(JsonNode request) {
        return request.path("from").asText(TaskOrder.ANYONE);
    }

    private static String called(JsonNode request) {
        return TaskOrder.SERVICE + request.path("service").asText();
    }

    private void injectIntoCalls(JsonNode request, Effect effect, String... command) {
        boolean sparesChecks = request.path("spareChecks").asBoolean();
        new ServiceFault(caller(request), called(request), effect, true, sparesChecks).check(cluster.topology());
        List<String> words = new ArrayList<>(List.of(command));
        words.add("--one-way");
        if (sparesChecks) {
            words.add("--spare-checks");
        }
        queue(words, operator -> {
            Operator.Network network = operator.network().with(effect).oneWay();
            (sparesChecks ? network.sparingChecks() : network).partition(caller(request), called(request));
        });
    }

    private ObjectNode faults() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ArrayNode faults = json.putArray("faults");
        Chaos.on(cluster).active().forEach(fault -> faults.add(FaultsCommand.json(fault)));
        pending.forEach(json.putArray("busy")::add);
        messages.forEach(json.putArray("said")::add);
        return json;
    }

    /** Warnings about faults that are no longer in place. Asks the nodes only every few seconds, and not while an action changes them. */
    private ObjectNode lostFaults() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        Instant now = context.clock().instant();
        Chaos chaos = Chaos.on(cluster);
        List<ActiveFault> active = chaos.active();
        if (active.isEmpty() || !pending.isEmpty()) {
            json.putArray("lost");
        } else if (now.isAfter(lostFaultsAskedAt.plus(LOST_FAULTS_INTERVAL))) {
            lostFaultsAskedAt = now;
            FaultsInPlace.warnings(chaos.adrift(), chaos.drifts(active)).forEach(json.putArray("lost")::add);
        }
        return json;
    }

    /** The nodes, and whether the cluster is ready: it is not if an agent has failed, whatever the last complete check found. */
    ObjectNode nodes(List<NodeStatus> nodes) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.set("nodes", ClusterStatus.json(nodes));
        Set<String> problems = new LinkedHashSet<>(check().problems(nodes));
        // As in nonet status: while a machine is down, the complete check only adds that its agents do not answer.
        if (nodes.stream().allMatch(NodeStatus::up)) {
            problems.addAll(readinessProblems);
        }
        problems.addAll(lostQuorums);
        json.put("ready", problems.isEmpty());
        problems.forEach(json.putArray("problems")::add);
        return json.put("seenAt", context.clock().instant().toString());
    }

    private StatusCheck check() {
        return StatusCheck.ignoringFaults(cluster, ClusterCommand.nameOption(cluster.name()));
    }

    private ObjectNode votes() {
        Map<Agent, Votes> votes = check().votes();
        lostQuorums = check().lostQuorums(votes);
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ObjectNode voters = json.putObject("voters");
        votes.forEach((agent, own) -> own.voters().forEach(voters.putArray(agent.label())::add));
        return json;
    }

    private ObjectNode readiness() {
        readinessProblems = cluster.readiness().problems();
        return JsonNodeFactory.instance
                .objectNode()
                .put("readySeenAt", context.clock().instant().toString());
    }

    private ObjectNode allocations() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ArrayNode allocations = json.putArray("allocations");
        latestAllocations().forEach(each -> allocations
                .addObject()
                .put("id", each.id())
                .put("job", each.jobId())
                .put("group", each.taskGroup())
                .put("node", each.nodeName())
                .put("desired", each.desiredStatus())
                .put("status", each.clientStatus()));
        return json;
    }

    /** The latest allocations, newest first; none if no server answers. */
    private List<Allocation> latestAllocations() {
        for (NodeSpec server : cluster.topology().nomadServers()) {
            try {
                NomadClient nomad =
                        cluster.nomad(server).withCallTimeout(CALL_TIMEOUT).stale();
                return nomad.allocations().list().stream()
                        .sorted(Comparator.comparingLong(Allocation::createIndex)
                                .reversed())
                        .limit(MOST_ALLOCATIONS)
                        .toList();
            } catch (ClientException | MachineException e) {
                if (e instanceof ClientException call) {
                    call.throwIfIncompleteAnswer();
                }
                // The next one may answer.
            }
        }
        return List.of();
    }

    /**
     * Queues an action of the page.
     *
     * @param request has {@code action}, and {@code node}, {@code service} or {@code id}
     * @return what is wrong with the request; empty if the action is queued
     */
    Optional<String> submit(JsonNode request) {
        String action = request.path("action").asText();
        Supplier<String> node =
                () -> cluster.node(request.path("node").asText()).name();
        String service = request.path("service").asText();
        String from = caller(request);
        String to = called(request);
        String id = request.path("id").asText();
        try {
            switch (action) {
                case "isolate" -> {
                    String name = node.get();
                    queue(List.of("partition", "--isolate", name), operator -> operator.isolate(name));
                }
                case "pause" -> {
                    String name = node.get();
                    queue(List.of("pause", name, service), operator -> operator.pause(name, service));
                }
                case "kill", "power-off" -> {
                    String name = node.get();
                    String victim = action.equals("kill") ? service : "machine";
                    queue(List.of("kill", name, victim), operator -> operator.kill(name, victim));
                }
                case "cut-service" -> injectIntoCalls(request, new Effect.Drop(), "partition", from, "/", to);
                case "slow-service" ->
                    injectIntoCalls(
                            request,
                            new Effect.Latency(Duration.ofMillis(300), Duration.ZERO),
                            "slow",
                            from,
                            to,
                            "--latency",
                            "300ms");
                case "lossy-service" ->
                    injectIntoCalls(request, new Effect.Loss(30), "loss", from, to, "--percent", "30");
                case "heal" -> queue(List.of("heal", id), operator -> operator.healIds(id));
                case "heal-all" -> queue(List.of("heal"), Operator::heal);
                default -> {
                    return Optional.of(
                            "expected isolate, pause, kill, power-off, cut-service, slow-service, lossy-service, heal or heal-all, found "
                                    + action);
                }
            }
            return Optional.empty();
        } catch (TopologyException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Runs an action after those that wait; the page shows its result or its failure. It is recorded as the command that does the same. */
    private void queue(List<String> command, OperatorCall action) {
        String description = String.join(" ", command);
        pending.add(description);
        worker.execute(() -> {
            CommandRecorder recorder = new CommandRecorder(context, command);
            String name = cluster.name();
            try {
                recorder.connected(context.launcherOf(name).find(name), cluster, List.of());
                action.call(Operator.on(cluster)
                        .reportingTo(line -> addMessage(line.strip().replace("  ", " "))));
                recorder.ended(ExitCode.OK);
            } catch (RuntimeException e) {
                recorder.failed(e);
                recorder.ended(ExitCode.of(e));
                addMessage(description + ": " + e.getMessage());
            } finally {
                pending.remove(description);
            }
        });
    }

    private void addMessage(String text) {
        Instant now = context.clock().instant();
        messages.addFirst(String.format(Locale.ROOT, "%tT %s", now.atOffset(ZoneOffset.UTC), text));
        if (messages.size() > MOST_MESSAGES) {
            messages.removeLast();
        }
    }
}
