package io.nonet.cli.internal.dashboard;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.Fault;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.link.internal.ServiceCatalog;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.fault.FaultsCommand;
import io.nonet.cli.internal.use.ClusterStatus;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.internal.CheckedStatus;
import io.nonet.operator.internal.StatusCheck;
import io.nonet.reports.model.FaultReport;
import io.nonet.topology.NodeSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads what a dashboard shows. Each part has the time at which it was read. A part that cannot be read keeps its last value and time, or
 * has none, so the page can show it as old or unknown.
 */
final class DashboardCluster {
    private static final int MOST_ALLOCATIONS = 200;

    /** The time-out for a list of allocations. A working leader answers in milliseconds. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

    /** Between two checks of the status, which runs commands on the machines. */
    private static final Duration STATUS_PAUSE = Duration.ofSeconds(1);

    private final Clock clock;
    private final ShownCluster followed;
    private final DashboardActions actions;

    private Instant statusAskedAt = Instant.EPOCH;

    /** The server that has last listed the allocations. */
    private Optional<NodeSpec> lastAnswering = Optional.empty();

    DashboardCluster(Clock clock, ShownCluster followed, DashboardActions actions) {
        this.clock = clock;
        this.followed = followed;
        this.actions = actions;
    }

    /** The queries that read the page's data, by the name of what they read. Each returns some of the fields, and needs one thread. */
    Map<String, Supplier<ObjectNode>> queries() {
        return Map.of(
                "time", () -> fields().put("now", now()).put("gone", followed.isGone()),
                "faults", unlessGone(this::faults),
                "status", unlessGone(this::status),
                "allocations", unlessGone(this::allocations),
                "services", unlessGone(this::services));
    }

    private Supplier<ObjectNode> unlessGone(Supplier<ObjectNode> query) {
        return () -> followed.isGone() ? fields() : query.get();
    }

    private static ObjectNode fields() {
        return JsonNodeFactory.instance.objectNode();
    }

    private String now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** What {@code nonet status} says. */
    private ObjectNode status() {
        ObjectNode json = fields();
        if (clock.instant().isBefore(statusAskedAt.plus(STATUS_PAUSE))) {
            return json;
        }
        try {
            followed.refresh();
            if (followed.isGone()) {
                return json;
            }
            RunningCluster cluster = followed.cluster();
            long mark = actions.mark();
            CheckedStatus status =
                    StatusCheck.run(cluster, followed.found(), NameOption.of(cluster.name()), clock.instant());
            ObjectNode own = new ClusterStatus(status, false).json().put("seenAt", now());
            if (!actions.isIdleSince(mark)) {
                // A fault that is being injected or healed looks as if it were no longer in place.
                own.putArray("warnings");
            }
            ArrayNode silent = own.putArray("silent");
            status.nodes().stream()
                    .filter(node -> node.silence().isPresent())
                    .forEach(node -> silent.add(node.spec().name()));
            json.set("status", own);
            return json;
        } finally {
            statusAskedAt = clock.instant();
        }
    }

    private ObjectNode faults() {
        ObjectNode json = fields();
        // First, so that the fault of an action that has ended is in the list.
        actions.describe(json);
        ArrayNode faults = json.putArray("faults");
        for (ActiveFault active : Chaos.on(followed.cluster()).active()) {
            ObjectNode fault = FaultsCommand.json(active).put("name", name(active));
            cardsOf(active.fault()).forEach(fault.putArray("cards")::add);
            faults.add(fault);
        }
        return json;
    }

    /** As in a report. */
    private static String name(ActiveFault active) {
        Fault fault = active.fault();
        return FaultReport.name(active.id(), fault.kind(), fault.targets(), fault.deed());
    }

    /** The nodes or the service whose cards show a fault. Of the nodes of a partition, those are the ones with the most links in it. */
    private static List<String> cardsOf(Fault fault) {
        if (fault instanceof ServiceFault calls) {
            return List.of(calls.to());
        }
        if (fault.linkFault().isEmpty()) {
            // A node, or such as consul-0/consul.
            return fault.targets().stream()
                    .map(target -> target.replaceFirst("/.*", ""))
                    .toList();
        }
        Map<String, Long> links = fault.linkFault().stream()
                .flatMap(own -> own.partition().ways().stream())
                .flatMap(way -> Stream.of(way.from(), way.to()))
                .collect(groupingBy(node -> node, counting()));
        long most = links.values().stream().mapToLong(count -> count).max().orElse(0);
        return links.entrySet().stream()
                .filter(node -> node.getValue() == most)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private ObjectNode services() {
        ObjectNode json = fields();
        try {
            List<String> names =
                    new ServiceCatalog(followed.cluster(), followed.cluster().systems()).names();
            names.forEach(json.putObject("services").put("seenAt", now()).putArray("names")::add);
        } catch (ClientException | MachineException e) {
            // The last list stays, with its time.
        }
        return json;
    }

    private ObjectNode allocations() {
        ObjectNode json = fields();
        leadersAllocations().ifPresent(all -> {
            ObjectNode own = json.putObject("allocations").put("seenAt", now()).put("count", all.size());
            all.stream()
                    .filter(each -> each.clientStatus().equals("running"))
                    .collect(groupingBy(Allocation::nodeName, counting()))
                    .forEach(own.putObject("running")::put);
            ArrayNode latest = own.putArray("latest");
            all.stream()
                    .sorted(Comparator.comparingLong(Allocation::createIndex)
                            .reversed()
                            .thenComparing(Allocation::id))
                    .limit(MOST_ALLOCATIONS)
                    .forEach(each -> latest.addObject()
                            .put("id", each.id())
                            .put("job", each.jobId())
                            .put("group", each.taskGroup())
                            .put("node", each.nodeName())
                            .put("desired", each.desiredStatus())
                            .put("status", each.clientStatus()));
        });
        return json;
    }

    /** Each server passes the call on to the leader, so one that is cut off gives no answer. Empty if there is no leader. */
    private Optional<List<Allocation>> leadersAllocations() {
        RunningCluster cluster = followed.cluster();
        List<NodeSpec> servers = new ArrayList<>(cluster.topology().nomadServers());
        servers.sort(Comparator.comparing(server -> !lastAnswering.equals(Optional.of(server))));
        for (NodeSpec server : servers) {
            try {
                List<Allocation> all = cluster.nomad(server)
                        .withCallTimeout(
                                cluster.machines().of(server).hostSpeed().stretch(CALL_TIMEOUT))
                        .inNamespace("*")
                        .allocations()
                        .list();
                lastAnswering = Optional.of(server);
                return Optional.of(all);
            } catch (ClientException | MachineException e) {
                if (e instanceof ClientException call) {
                    call.throwIfIncompleteAnswer();
                }
                // The next one may answer.
            }
        }
        return Optional.empty();
    }
}
