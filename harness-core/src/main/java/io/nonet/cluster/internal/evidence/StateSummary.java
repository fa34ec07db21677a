package io.nonet.cluster.internal.evidence;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.internal.OwnServices;
import io.nonet.cluster.internal.evidence.ClusterState.Scoped;
import io.nonet.observe.Redaction;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.VisibleText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Summarizes what is wrong in a cluster in a few lines for the console. They have no secrets, and are safe to print. */
final class StateSummary {
    private static final int MOST_OF_A_KIND = 4;
    private static final int LONGEST_LINE = 300;
    private static final int LAST_LINES = 3;
    private static final int LAST_EVENTS = 2;

    /** The types of task events that give no cause. */
    private static final Set<String> ROUTINE =
            Set.of("Received", "Task Setup", "Started", "Restarting", "Not Restarting", "Killed");

    /** One that is not UTF-8, or an escaped control character. */
    private static final Pattern ODD_BYTE = Pattern.compile("\\x{FFFD}|\\\\u00[01]");

    private final ClusterState state;
    private final TaskLogs logs;
    private final Redaction redaction;
    private final List<String> lines = new ArrayList<>();

    private StateSummary(ClusterState state, TaskLogs logs, Redaction redaction) {
        this.state = state;
        this.logs = logs;
        this.redaction = redaction;
    }

    /** @param faults a sentence for each, the most important first */
    static List<String> of(List<String> faults, ClusterState state, TaskLogs logs, Redaction redaction) {
        return new StateSummary(state, logs, redaction).lines(faults);
    }

    private List<String> lines(List<String> faults) {
        addSentences("fault(s)", faults);
        addSentences("system(s)", state.servers());
        addSentences("client(s)", clients());
        addSentences("failed placement(s)", state.failedPlacements(false));
        addSentences("deployment(s)", deployments());
        add("task(s)", tasks());
        addSentences("failing check(s)", checks());
        List<String> gaps = Stream.concat(state.gaps().stream(), logs.gaps().stream())
                .map(gap -> "Could not read " + gap)
                .toList();
        addSentences("thing(s) that could not be read", gaps);
        if (lines.isEmpty()) {
            lines.add("- Nothing is amiss: no fault, no missing leader or client, and no failing task or service");
        }
        if (!state.allocations().isEmpty()) {
            lines.add("- " + oneLine("Allocations: " + counts()));
        } else if (state.listsAllocations()) {
            lines.add("- Nomad has no allocations");
        }
        return List.copyOf(lines);
    }

    private void addSentences(String kind, List<String> sentences) {
        add(kind, sentences.stream().map(List::of).toList());
    }

    /** @param entries each is a sentence and its details */
    private void add(String kind, List<List<String>> entries) {
        for (List<String> entry : entries.subList(0, Math.min(entries.size(), MOST_OF_A_KIND))) {
            lines.add("- " + oneLine(entry.get(0)));
            entry.stream().skip(1).forEach(detail -> lines.add("    " + oneLine(detail)));
        }
        if (entries.size() > MOST_OF_A_KIND) {
            lines.add("- and " + (entries.size() - MOST_OF_A_KIND) + " more " + kind);
        }
    }

    /** Secrets go first, since a shortened one is no longer found. */
    private String oneLine(String text) {
        String line = VisibleText.of(redaction.apply(text).strip().replaceAll("\\s+", " "));
        return MessageText.withoutMiddle(line, LONGEST_LINE * 2 / 3, LONGEST_LINE / 3);
    }

    private List<String> clients() {
        List<String> sentences = new ArrayList<>();
        for (NodeStub client : state.clients()) {
            if (!client.isReady()) {
                sentences.add("Client " + client.name() + " is " + client.status());
            } else if (client.drain() || !client.isEligible()) {
                sentences.add("Client " + client.name() + (client.drain() ? " is draining" : " is ineligible"));
            }
        }
        return sentences.stream().sorted().toList();
    }

    private List<String> deployments() {
        return state.deployments().stream()
                .filter(scoped -> !Set.of("successful", "cancelled")
                        .contains(scoped.value().status()))
                .sorted(Comparator.comparingLong(scoped -> -scoped.value().createIndex()))
                .map(StateSummary::deployment)
                .toList();
    }

    private static String deployment(Scoped<Deployment> scoped) {
        Deployment deployment = scoped.value();
        String groups = new TreeMap<>(deployment.groups())
                .entrySet().stream()
                        .map(group -> "group %s has %d of %d healthy"
                                .formatted(
                                        group.getKey(),
                                        group.getValue().healthy(),
                                        group.getValue().desiredTotal()))
                        .collect(Collectors.joining(", "));
        return "Version %d of job %s: %s; %s"
                .formatted(
                        deployment.jobVersion(),
                        scoped.qualify(deployment.jobId()),
                        deployment.statusDescription(),
                        groups);
    }

    /** A task that does the same in several allocations comes once, with the worst of them. */
    private List<List<String>> tasks() {
        Map<List<String>, List<List<String>>> alike = new LinkedHashMap<>();
        for (Scoped<Allocation> scoped : state.worstFirst()) {
            Allocation allocation = scoped.value();
            if (!state.isTroubled(allocation)) {
                continue;
            }
            // The children of a job have ids such as mail/dispatch-1700000000-3c158ebb.
            String job = scoped.qualify(allocation.jobId().replaceFirst("/(dispatch|periodic)-[^/]*$", ""));
            if (allocation.taskStates().isEmpty()) {
                alike.computeIfAbsent(List.of(job, allocation.taskGroup()), key -> new ArrayList<>())
                        .add(List.of("Allocation " + ClusterState.title(scoped) + " is " + allocation.clientStatus()
                                + ": " + allocation.clientDescription()));
            }
            for (Map.Entry<String, TaskState> task : suspects(allocation)) {
                alike.computeIfAbsent(List.of(job, allocation.taskGroup(), task.getKey()), key -> new ArrayList<>())
                        .add(task(scoped, task.getKey(), task.getValue()));
            }
        }
        List<List<String>> entries = new ArrayList<>();
        for (List<List<String>> same : alike.values()) {
            List<String> entry = new ArrayList<>(same.get(0));
            if (same.size() > 1) {
                entry.add("(and this task in " + (same.size() - 1) + " more allocation(s))");
            }
            entries.add(entry);
        }
        return entries;
    }

    /** The tasks that have failed or restarted, or else all: the others only suffer from them. */
    private static List<Map.Entry<String, TaskState>> suspects(Allocation allocation) {
        List<Map.Entry<String, TaskState>> all = List.copyOf(new TreeMap<>(allocation.taskStates()).entrySet());
        List<Map.Entry<String, TaskState>> failing = all.stream()
                .filter(task -> task.getValue().failed() || task.getValue().restarts() > 0)
                .toList();
        return failing.isEmpty() ? all : failing;
    }

    private List<String> task(Scoped<Allocation> scoped, String name, TaskState task) {
        Allocation allocation = scoped.value();
        List<String> causes = task.events().stream()
                .filter(event -> !ROUTINE.contains(event.type()))
                .map(event -> event.type() + ": " + event.displayMessage())
                .distinct()
                .toList();
        List<String> entry = new ArrayList<>();
        entry.add("Task " + name + " of " + ClusterState.title(scoped) + " " + condition(allocation, task)
                + (task.restarts() > 0 ? " after " + task.restarts() + " restart(s)" : ""));
        entry.addAll(last(LAST_EVENTS, causes));
        for (TaskLogs.Log log : logs.of(allocation.id())) {
            if (log.task().equals(name)) {
                // A task that restarts writes the same again.
                List<String> written = last(
                        LAST_LINES,
                        log.text().lines().filter(line -> !line.isBlank()).toList());
                written.stream()
                        .map(StateSummary::unlessBinary)
                        .distinct()
                        .forEach(line -> entry.add(log.stream() + "| " + line));
            }
        }
        return entry;
    }

    /** A text in another encoding has only a few bytes that are not UTF-8. */
    private static String unlessBinary(String line) {
        long odd = ODD_BYTE.matcher(line).results().count();
        return odd * 10 > line.length() ? "(binary output)" : line;
    }

    private String condition(Allocation allocation, TaskState task) {
        if (task.failed()) {
            return "has failed";
        }
        if (Set.of("lost", "unknown").contains(allocation.clientStatus())) {
            return "is " + allocation.clientStatus();
        }
        if (state.hasFailingCheck(allocation)) {
            return "is " + task.state() + " with a failing check";
        }
        return "is " + task.state() + (ClusterState.isUnhealthy(allocation) ? " and unhealthy" : "");
    }

    private static List<String> last(int most, List<String> all) {
        return all.subList(Math.max(0, all.size() - most), all.size());
    }

    /**
     * A check that fails on several nodes comes once, and those of nodes come last. The agents' own are left out: they stay critical for
     * seconds after each start, which would mislead.
     */
    private List<String> checks() {
        Map<List<String>, List<ClusterState.FailingCheck>> alike = state.checks().stream()
                .filter(check -> !OwnServices.NAMES.contains(check.service()))
                .sorted(Comparator.comparing(check -> check.service().isEmpty()))
                .collect(Collectors.groupingBy(
                        check -> List.of(check.service(), check.name()), LinkedHashMap::new, Collectors.toList()));
        return alike.values().stream()
                .map(same ->
                        same.get(0).title() + (same.size() > 1 ? ", like " + (same.size() - 1) + " more" : "") + ": "
                                + (same.get(0).output().isBlank()
                                        ? "no output yet"
                                        : same.get(0).output()))
                .toList();
    }

    /** Returns a text such as {@code db: 1 running; shop: 2 failed, 1 running}. */
    private String counts() {
        Map<String, Map<String, Integer>> byJob = new TreeMap<>();
        for (Scoped<Allocation> scoped : state.allocations()) {
            byJob.computeIfAbsent(scoped.qualify(scoped.value().jobId()), job -> new TreeMap<>())
                    .merge(scoped.value().clientStatus(), 1, Integer::sum);
        }
        return byJob.entrySet().stream()
                .map(job -> job.getKey() + " has "
                        + job.getValue().entrySet().stream()
                                .map(status -> status.getValue() + " " + status.getKey())
                                .collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; "));
    }
}
