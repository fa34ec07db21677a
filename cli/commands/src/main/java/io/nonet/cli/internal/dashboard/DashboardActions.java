package io.nonet.cli.internal.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.link.Effect;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.OperatorCall;
import io.nonet.cli.internal.record.CommandRecorder;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs the actions of a dashboard's buttons, one after the other. A button injects no second fault while its first one is active. */
final class DashboardActions implements AutoCloseable {
    private static final int MOST_MESSAGES = 50;

    private final CliContext context;
    private final ShownCluster followed;
    private final ExecutorService worker = Executors.newSingleThreadExecutor();

    /** The running action, and those that wait. */
    private final Queue<Action> pending = new ConcurrentLinkedQueue<>();

    private final AtomicLong ended = new AtomicLong();

    /** Why actions have failed since the last press of a button. */
    private final Map<Action, Refusal> refusals = new ConcurrentHashMap<>();

    /** Results of actions, the newest first. */
    private final Deque<String> messages = new ConcurrentLinkedDeque<>();

    /** The ids of the faults that each command has last injected. Only the worker uses it. */
    private final Map<List<String>, List<String>> injected = new HashMap<>();

    /**
     * What a button does.
     *
     * @param request as the page has sent it, by which that finds the button again
     * @param command the command that does the same, as which it is recorded
     */
    private record Action(JsonNode request, List<String> command, OperatorCall call) {}

    /** @param causes what stood in the way, or may have: ids of faults, and names of machines that were off */
    private record Refusal(String why, List<String> causes) {}

    DashboardActions(CliContext context, ShownCluster followed) {
        this.context = context;
        this.followed = followed;
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }

    /** Returns a mark for {@link #isIdleSince}. */
    long mark() {
        return ended.get();
    }

    /** Whether no action has run since a {@link #mark}. */
    boolean isIdleSince(long mark) {
        return pending.isEmpty() && ended.get() == mark;
    }

    /** Adds the fields {@code busy}, {@code refused} and {@code said}. A refusal goes once one of its causes has gone. */
    void describe(ObjectNode json) {
        refusals.values().removeIf(refusal -> !troubles().containsAll(refusal.causes()));
        ArrayNode busy = json.putArray("busy");
        pending.forEach(action -> add(busy, action, String.join(" ", action.command())));
        ArrayNode refused = json.putArray("refused");
        refusals.forEach((action, refusal) -> add(refused, action, refusal.why()));
        messages.forEach(json.putArray("said")::add);
    }

    private List<String> troubles() {
        return Stream.concat(
                        activeIds(followed.cluster()).stream(),
                        followed.off().stream().map(NodeSpec::name))
                .toList();
    }

    private static void add(ArrayNode list, Action action, String text) {
        list.addObject().put("text", text).set("order", action.request().deepCopy());
    }

    /**
     * Queues an action of the page, unless the same one is queued already.
     *
     * @param request has {@code action}, and {@code node}, {@code service} or {@code id}
     * @return what is wrong with the request; empty if the action is queued
     */
    synchronized Optional<String> submit(JsonNode request) {
        if (followed.isGone()) {
            return Optional.of("The cluster is gone.");
        }
        try {
            Action action = action(request, followed.cluster());
            if (pending.stream().noneMatch(other -> other.command().equals(action.command()))) {
                refusals.clear();
                pending.add(action);
                worker.execute(() -> run(action));
            }
            return Optional.empty();
        } catch (TopologyException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static Action action(JsonNode request, Cluster cluster) {
        String action = request.path("action").asText();
        Supplier<String> node =
                () -> cluster.node(request.path("node").asText()).name();
        String service = request.path("service").asText();
        String from = request.path("from").asText(ServiceFault.ANYONE);
        String to = ServiceFault.SERVICE + service;
        String id = request.path("id").asText();
        boolean sparesChecks = request.path("spareChecks").asBoolean();
        Calls calls = (effect, command) -> {
            new ServiceFault(from, to, effect, true, sparesChecks).check(cluster.topology());
            List<String> words = new ArrayList<>(List.of(command));
            words.add("--one-way");
            if (sparesChecks) {
                words.add("--spare-checks");
            }
            return new Action(request, words, operator -> {
                Operator.Network network = operator.network().with(effect).oneWay();
                (sparesChecks ? network.sparingChecks() : network).partition(from, to);
            });
        };
        return switch (action) {
            case "isolate" -> {
                String name = node.get();
                yield new Action(request, List.of("partition", "--isolate", name), operator -> operator.isolate(name));
            }
            case "pause" -> {
                String name = node.get();
                yield new Action(request, List.of("pause", name, service), operator -> operator.pause(name, service));
            }
            case "kill", "power-off" -> {
                String name = node.get();
                String victim = action.equals("kill") ? service : "machine";
                yield new Action(request, List.of("kill", name, victim), operator -> operator.kill(name, victim));
            }
            case "cut-service" -> calls.get(new Effect.Drop(), "partition", from, "/", to);
            case "slow-service" ->
                calls.get(
                        new Effect.Latency(Duration.ofMillis(300), Duration.ZERO),
                        "slow",
                        from,
                        to,
                        "--latency",
                        "300ms");
            case "lossy-service" -> calls.get(new Effect.Loss(30), "loss", from, to, "--percent", "30");
            case "heal" -> new Action(request, List.of("heal", id), operator -> operator.healIds(id));
            case "heal-all" -> new Action(request, List.of("heal"), Operator::heal);
            default ->
                throw new TopologyException(
                        "action",
                        "isolate, pause, kill, power-off, cut-service, slow-service, lossy-service, heal or heal-all",
                        action);
        };
    }

    /** Makes the action that gives the calls to a service an effect. */
    private interface Calls {
        Action get(Effect effect, String... command);
    }

    private void run(Action action) {
        List<String> causes = List.of();
        try {
            causes = troubles();
            RunningCluster cluster = followed.cluster();
            List<String> before = activeIds(cluster);
            injected.getOrDefault(action.command(), List.of()).stream()
                    .filter(before::contains)
                    .findFirst()
                    .ifPresentOrElse(
                            id -> refusals.put(
                                    action, new Refusal("This fault is active already, as " + id + ".", List.of(id))),
                            () -> inject(
                                    action,
                                    cluster,
                                    cluster.provisioner(),
                                    cluster.directory(),
                                    cluster.machines(),
                                    before));
        } catch (RuntimeException e) {
            String why = String.valueOf(e.getMessage());
            addMessage(String.join(" ", action.command()) + ": " + why);
            // The page has a button for that.
            refusals.put(action, new Refusal(why.replaceFirst(": nonet heal .*", "."), causes));
        } finally {
            ended.incrementAndGet();
            pending.remove(action);
        }
    }

    private void inject(
            Action action,
            Cluster cluster,
            Provisioner provisioner,
            ClusterDirectory directory,
            Machines machines,
            List<String> before) {
        CommandRecorder recorder = new CommandRecorder(context, action.command());
        try {
            recorder.connected(followed.found(), cluster, provisioner, directory, machines, List.of());
            action.call()
                    .call(Operator.on(cluster)
                            .reportingTo(line -> addMessage(line.strip().replace("  ", " "))));
            recorder.ended(ExitCode.OK);
        } catch (RuntimeException e) {
            recorder.failed(e);
            recorder.ended(ExitCode.of(e));
            throw e;
        } finally {
            injected.put(
                    action.command(),
                    activeIds(cluster).stream()
                            .filter(id -> !before.contains(id))
                            .toList());
        }
    }

    private static List<String> activeIds(Cluster cluster) {
        return Chaos.on(cluster).active().stream().map(ActiveFault::id).toList();
    }

    private void addMessage(String text) {
        Instant now = context.clock().instant();
        messages.addFirst(String.format(Locale.ROOT, "%tT %s", now.atOffset(ZoneOffset.UTC), text));
        if (messages.size() > MOST_MESSAGES) {
            messages.removeLast();
        }
    }
}
