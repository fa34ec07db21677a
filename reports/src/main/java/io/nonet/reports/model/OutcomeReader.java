package io.nonet.reports.model;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.CommandOutput;
import io.nonet.observe.Observation.DeploymentChanged;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.MembersChanged;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.RecordedCommand;
import io.nonet.reports.model.ClusterOutcome.Event;
import io.nonet.reports.model.ClusterOutcome.Kind;
import io.nonet.reports.model.internal.Words;
import io.nonet.support.internal.ShellWord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Derives the {@link ClusterOutcome} from the record of a cluster that {@code nonet up} left running: what the cluster did, and what the
 * record has missed.
 */
final class OutcomeReader {
    private static final Set<Class<?>> CHANGES = Set.of(
            LeaderChanged.class,
            MembersChanged.class,
            NodeState.class,
            NodeRegistered.class,
            AllocationChanged.class,
            DeploymentChanged.class);

    private static final int MAX_LINES = 20;
    private static final int MAX_LINE_LENGTH = 320;
    private static final int MAX_COMMAND_LENGTH = 200;

    private final WorkByHand work;
    private final AgentHistory agents;
    private final Observations seen;
    private final List<Event> events = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();

    /** When the logs and Nomad's memory were last saved. */
    private final long endNanos;

    private OutcomeReader(WorkByHand work, AgentHistory agents, Observations seen, long endNanos) {
        this.work = work;
        this.agents = agents;
        this.seen = seen;
        this.endNanos = endNanos;
    }

    /** @param seen all that followed the launch, in the order of time */
    static ClusterOutcome read(WorkByHand work, AgentHistory agents, Observations seen) {
        OutcomeReader reader =
                new OutcomeReader(work, agents, seen, work.savedNanos().orElse(0));
        reader.events.addAll(AbsenceEvents.of(agents.absences(), work.nodes(), reader.endNanos));
        if (work.savedNanos().isPresent()) {
            Stream.of(ClusterSystem.values()).filter(work::runs).forEach(reader::leaders);
        }
        reader.clients(Kind.CLIENT_DOWN, node -> node.status().matches("down|disconnected"));
        reader.clients(Kind.CLIENT_DRAINED, NodeRegistered::draining);
        reader.events.addAll(new AllocationEvents(seen).events());
        reader.deployments();
        work.recorded().forEach(reader::command);
        reader.gaps();
        List<TimedObservation<?>> changes = seen.all().stream()
                .filter(change -> CHANGES.contains(change.observation().getClass()))
                .toList();
        return new ClusterOutcome(new Observations(changes), reader.events, reader.gaps, reader.endNanos);
    }

    private void leaders(ClusterSystem system) {
        List<TimedObservation<LeaderChanged>> changes = seen.ofType(LeaderChanged.class).stream()
                .filter(change -> change.observation().system() == system
                        && change.observation().seenBy().isEmpty()
                        && change.nanos() <= endNanos)
                .toList();
        String name = Words.title(system);
        if (changes.isEmpty()) {
            gaps.add("The logs of " + name
                    + " have no election, so its leaders are unknown. They need the log level INFO.");
        }
        for (int i = 1; i < changes.size(); i++) {
            Optional<String> before = changes.get(i - 1).observation().leader();
            Optional<String> now = changes.get(i).observation().leader();
            long nanos = changes.get(i).nanos();
            if (now.isEmpty() && agents.lacksAServer(system, nanos)) {
                gaps.add("From " + Words.seconds(nanos) + " to "
                        + (i + 1 < changes.size()
                                ? Words.seconds(changes.get(i + 1).nanos())
                                : "the end")
                        + " it is unknown whether " + name + " had a leader, since the log of a server is missing.");
            } else if (before.isPresent() && now.isEmpty()) {
                Optional<TimedObservation<LeaderChanged>> next =
                        changes.stream().skip(i + 1L).findFirst();
                String after = next.flatMap(change -> change.observation().leader())
                        .map(node -> node.equals(before.get()) ? " and after" : ", " + node + " after")
                        .orElse("");
                events.add(Event.during(
                        Kind.NO_LEADER,
                        Words.of(system),
                        nanos,
                        next.stream().mapToLong(TimedObservation::nanos).findFirst(),
                        endNanos,
                        name + " had no leader. " + before.get() + " led before" + after + "."));
            } else if (before.isPresent() && !before.equals(now)) {
                String what = now.orElseThrow() + " took over from " + before.get() + " as the leader of " + name + ".";
                events.add(Event.at(Kind.NEW_LEADER, Words.of(system), 1, nanos, what));
            }
        }
    }

    private void clients(Kind kind, Predicate<NodeRegistered> isSo) {
        Map<String, TimedObservation<NodeRegistered>> since = new LinkedHashMap<>();
        for (TimedObservation<NodeRegistered> change : seen.ofType(NodeRegistered.class)) {
            String node = change.observation().node();
            if (isSo.test(change.observation())) {
                since.putIfAbsent(node, change);
            } else {
                Optional.ofNullable(since.remove(node))
                        .ifPresent(first -> client(kind, first, OptionalLong.of(change.nanos())));
            }
        }
        since.values().forEach(first -> client(kind, first, OptionalLong.empty()));
    }

    private void client(Kind kind, TimedObservation<NodeRegistered> first, OptionalLong to) {
        NodeRegistered node = first.observation();
        String what = kind == Kind.CLIENT_DRAINED
                ? "Nomad drained the client " + node.node() + "."
                : "the client " + node.node() + " was " + node.status() + " in Nomad.";
        events.add(Event.during(kind, node.node(), first.nanos(), to, endNanos, what));
    }

    private void deployments() {
        Map<String, Long> begun = new HashMap<>();
        Map<String, TimedObservation<DeploymentChanged>> last = new LinkedHashMap<>();
        for (TimedObservation<DeploymentChanged> change : seen.ofType(DeploymentChanged.class)) {
            begun.putIfAbsent(change.observation().deployment(), change.nanos());
            last.put(change.observation().deployment(), change);
        }
        last.forEach((id, change) -> {
            DeploymentChanged end = change.observation();
            String name = "the deployment of " + end.job() + " version " + end.jobVersion();
            String why = end.description().isEmpty() ? "." : ": " + end.description() + ".";
            long at = change.nanos();
            events.add(
                    switch (end.status()) {
                        case "successful" ->
                            Event.at(Kind.DEPLOYMENT_SUCCESSFUL, end.job(), 1, at, name + " succeeded.");
                        case "failed" -> Event.at(Kind.DEPLOYMENT_FAILED, end.job(), 1, at, name + " failed" + why);
                        case "cancelled" ->
                            Event.at(Kind.DEPLOYMENT_CANCELLED, end.job(), 1, at, name + " was cancelled" + why);
                        default ->
                            Event.during(
                                    Kind.DEPLOYMENT_UNFINISHED,
                                    end.job(),
                                    begun.getOrDefault(id, at),
                                    OptionalLong.empty(),
                                    endNanos,
                                    name + " did not finish" + why);
                    });
        });
    }

    private void command(RecordedCommand command) {
        if (command.exitCode().orElse(0) == 0) {
            return;
        }
        List<String> lines = new ArrayList<>(lastLines(command.outputs()));
        String subject = "nonet " + command.words().get(0);
        command.observations().values(Step.class).stream()
                .filter(step -> step.description().equals(subject))
                .flatMap(step -> step.error().stream().flatMap(String::lines))
                .limit(MAX_LINES)
                .forEach(lines::add);
        String end = ".";
        if (lines.isEmpty() && !command.outputs().isEmpty()) {
            end = ", and printed nothing.";
        } else if (lines.isEmpty()) {
            end = ". Its output is not recorded" + (subject.equals("nonet exec") ? ", as with a terminal." : ".");
        }
        String line = Words.shortened(ShellWord.line(command.words()), MAX_COMMAND_LENGTH);
        long nanos = work.nanos(command.ended());
        events.add(new Event(
                Kind.COMMAND_FAILED,
                line,
                1,
                nanos,
                OptionalLong.of(nanos),
                "At " + Words.seconds(nanos) + " nonet " + line + " failed with exit code "
                        + command.exitCode().getAsInt() + end,
                lines.stream()
                        .map(text -> Words.shortened(text, MAX_LINE_LENGTH))
                        .toList()));
    }

    /** Nodes that printed the same share their lines, and the others share the room. */
    private static List<String> lastLines(List<CommandOutput> outputs) {
        Map<List<String>, List<String>> nodes = new LinkedHashMap<>();
        for (CommandOutput printed : outputs) {
            List<String> lines = Stream.concat(printed.output().stream(), printed.errors().stream())
                    .toList();
            nodes.computeIfAbsent(lines, any -> new ArrayList<>()).add(printed.node());
        }
        List<String> all = new ArrayList<>();
        int room = Math.max(1, MAX_LINES / Math.max(1, nodes.size()));
        nodes.forEach((lines, names) -> {
            String who = names.size() > 3 ? names.size() + " nodes" : String.join(", ", names);
            lines.stream().skip(Math.max(0, lines.size() - room)).forEach(line -> all.add(who + ": " + line));
        });
        return all;
    }

    private void gaps() {
        if (work.savedNanos().isEmpty()) {
            gaps.add(
                    "The logs and Nomad's state were never saved, so leaders, allocations and deployments are unknown.");
        } else if (work.goesOnAfterSaving()) {
            gaps.add("The logs and Nomad's state were last saved at " + Words.seconds(endNanos)
                    + ", so what the cluster did later is unknown.");
        }
        List<String> missing =
                work.nodes().stream().filter(node -> !work.hasLogs(node)).toList();
        if (work.savedNanos().isPresent() && !missing.isEmpty()) {
            gaps.add(
                    "The record has no logs of " + String.join(", ", missing) + ", so what happened there is unknown.");
        }
        work.warningsOfSaving().stream().map(Words::sentence).forEach(gaps::add);
    }
}
