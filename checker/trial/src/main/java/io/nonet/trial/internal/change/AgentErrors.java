package io.nonet.trial.internal.change;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.rollout.AgentDifference;
import io.nonet.trial.internal.rollout.ApiProxy;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the errors that agents log while {@code nonet rehearse} rolls out a change, and did not log in the same steps without the change.
 * Not thread-safe.
 */
public final class AgentErrors {
    private static final Pattern LINE =
            Pattern.compile("\\s*(\\d{4}-[\\d-]{5}T[\\d:]{8}\\.\\d{3}(?:Z|[+-]\\d{4})) \\[(?:ERROR|WARN)]\\s+(.*)");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSXX");
    private static final int LINES = 2000;
    private static final int LASTING = 10;
    private static final int MOST_QUOTED = 2;
    private static final int LONGEST = 300;

    private final Cluster cluster;
    private final Machines machines;
    private final AgentSystems systems;
    private Set<String> usual = Set.of();

    private record Logged(String agent, String words) {
        /** Returns the error without what differs between two of a kind. */
        String kind() {
            return words.replaceAll("\\S*\\d\\S*", "").replaceAll("\\s+", " ");
        }
    }

    public AgentErrors(Cluster cluster, Machines machines, AgentSystems systems) {
        this.cluster = cluster;
        this.machines = machines;
        this.systems = systems;
    }

    /** What the agents have logged since then is not the change's. */
    public void takeAsUsual(Instant since) {
        usual = read(since).map(Logged::kind).collect(Collectors.toSet());
    }

    /** A line for each of the most telling new ones. Restarts bring many others, so without an upgrade it must speak of a changed setting. */
    public List<String> since(Instant begin, List<AgentDifference> made) {
        boolean isUpgrade = made.stream().anyMatch(one -> one.key().isEmpty());
        Map<String, List<Logged>> byKind = read(begin)
                .filter(one -> !usual.contains(one.kind()))
                .collect(Collectors.groupingBy(Logged::kind, LinkedHashMap::new, Collectors.toList()));
        return byKind.values().stream()
                .filter(alike -> (isUpgrade && alike.size() >= LASTING)
                        || Suspects.rankOf(alike.get(0).words(), made).isPresent())
                .sorted(Comparator.comparingInt((List<Logged> alike) ->
                                Suspects.rankOf(alike.get(0).words(), made).orElse(Integer.MAX_VALUE))
                        .thenComparingInt(alike -> -alike.size()))
                .limit(MOST_QUOTED)
                .map(alike -> alike.get(0).agent() + " logs: "
                        + shortened(alike.get(0).words()))
                .toList();
    }

    /** The cause comes last. */
    private String shortened(String line) {
        String words = cluster.timeline().redaction().apply(line).strip();
        return words.length() <= LONGEST
                ? words
                : words.substring(0, LONGEST / 3) + "…" + words.substring(words.length() - 2 * LONGEST / 3);
    }

    private Stream<Logged> read(Instant since) {
        return systems.all().stream()
                .flatMap(system -> Parallel.map(system.agents(), node -> read(system, node, since)).stream())
                .flatMap(List::stream);
    }

    private List<Logged> read(AgentSystem system, NodeSpec node, Instant since) {
        try {
            return machines.of(node)
                    .log(system.service(), LINES)
                    .lines()
                    .filter(line -> !line.contains("from=" + ApiProxy.SOURCE) && !line.contains("http: request failed"))
                    .map(LINE::matcher)
                    .filter(Matcher::matches)
                    .filter(line -> OffsetDateTime.parse(line.group(1), TIME)
                            .toInstant()
                            .isAfter(since))
                    .map(line -> new Logged(system.agent().title() + " on " + node.name(), line.group(2)))
                    .toList();
        } catch (MachineException e) {
            return List.of();
        }
    }
}
