package io.nonet.reports.model;

import io.nonet.observe.ClusterSystem;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.reports.model.internal.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarizes what happened to a cluster that {@code nonet up} left running, as far as its record shows. Each format of the report begins
 * with it. All texts are untrusted.
 */
public final class ClusterOutcome {
    /** The empty outcome of a test's run, which has a verdict instead. */
    public static final ClusterOutcome NONE = new ClusterOutcome(new Observations(List.of()), List.of(), List.of());

    /** How many events are shown of each kind, so that many of one kind hide none of another. */
    private static final int FIRST_SHOWN = 5;

    private static final int LAST_SHOWN = 10;

    /**
     * Each change of a leader, of the members, of an agent's state, a client, an allocation or a deployment, in the order of time. It begins
     * with the leaders at the end of the launch.
     */
    private final Observations changes;

    private final List<Event> all;
    private final List<Event> shown = new ArrayList<>();
    private final List<String> gaps;

    /** The kinds of events, in the order of the summary. JSON has their names. */
    public enum Kind {
        NO_LEADER,
        NEW_LEADER,
        CLIENT_DOWN,
        CLIENT_DRAINED,
        ALLOCATIONS_LOST,
        ALLOCATIONS_DISCONNECTED,
        ALLOCATIONS_FAILED,
        ALLOCATIONS_DRAINED,
        ALLOCATIONS_REPLACED,
        DEPLOYMENT_FAILED,
        DEPLOYMENT_CANCELLED,
        DEPLOYMENT_UNFINISHED,
        DEPLOYMENT_SUCCESSFUL,
        COMMAND_FAILED;

        /** Returns a text such as {@code no-leader}. */
        public String word() {
            return Words.of(this).replace('_', '-');
        }
    }

    /** Something that the cluster did, or a command that failed. */
    public static final class Event {
        private static final int MAX_LENGTH = 1000;

        private final Kind kind;
        private final String subject;
        private final int count;
        private final long fromNanos;
        private final OptionalLong toNanos;
        private final String text;
        private final List<String> lines;

        Event(
                Kind kind,
                String subject,
                int count,
                long fromNanos,
                OptionalLong toNanos,
                String text,
                List<String> lines) {
            this.kind = kind;
            this.subject = Words.shortened(subject, MAX_LENGTH);
            this.count = count;
            this.fromNanos = fromNanos;
            this.toNanos = toNanos;
            this.text = Words.shortened(text, MAX_LENGTH);
            this.lines = List.copyOf(lines);
        }

        /** @param what continues a sentence that begins with the time */
        static Event at(Kind kind, String subject, int count, long nanos, String what) {
            String text = "At " + Words.seconds(nanos) + " " + what;
            return new Event(kind, subject, count, nanos, OptionalLong.of(nanos), text, List.of());
        }

        /** @param to empty if it lasted until the record's end, {@code endNanos} */
        static Event during(Kind kind, String subject, long from, OptionalLong to, long endNanos, String what) {
            String length = Words.length(Math.max(0, to.orElse(endNanos) - from));
            String begun = Words.seconds(from);
            if (to.isPresent() && Words.seconds(to.getAsLong()).equals(begun)) {
                return new Event(
                        kind, subject, 1, from, to, "At " + begun + " (for " + length + ") " + what, List.of());
            }
            String until = to.isPresent()
                    ? Words.seconds(to.getAsLong()) + " (" + length + ") "
                    : "the end of the record (at least " + length + ") ";
            return new Event(kind, subject, 1, from, to, "From " + begun + " to " + until + what, List.of());
        }

        public Kind kind() {
            return kind;
        }

        /** {@code consul} or {@code nomad} for a leader; else the client, the job or the command line. */
        public String subject() {
            return subject;
        }

        /** The number of allocations that it is about; 1 for the other kinds. */
        public int count() {
            return count;
        }

        /** Since the run began. */
        public long fromNanos() {
            return fromNanos;
        }

        /** Empty if it lasted until the end of the record. */
        public OptionalLong toNanos() {
            return toNanos;
        }

        /** Describes it in sentences, with its times. */
        public String text() {
            return text;
        }

        /** The last lines of a command that failed. */
        public List<String> lines() {
            return lines;
        }
    }

    ClusterOutcome(Observations changes, List<Event> events, List<String> gaps) {
        this.changes = changes;
        this.all = events.stream()
                .sorted(Comparator.comparingLong(Event::fromNanos))
                .toList();
        this.gaps = new ArrayList<>(gaps);
        for (Kind kind : Kind.values()) {
            List<Event> ofKind = new ArrayList<>(of(kind).toList());
            if (ofKind.size() > FIRST_SHOWN + LAST_SHOWN) {
                List<Event> middle = ofKind.subList(FIRST_SHOWN, ofKind.size() - LAST_SHOWN);
                this.gaps.add("This list leaves out " + Words.amount(middle.size(), "events") + " of the kind "
                        + kind.word() + ", from " + Words.seconds(middle.get(0).fromNanos()) + " to "
                        + Words.seconds(middle.getLast().fromNanos()) + ".");
                middle.clear();
            }
            shown.addAll(ofKind);
        }
        shown.sort(Comparator.comparingLong(Event::fromNanos));
    }

    /** Whether this is the outcome of a kept cluster, even of one that did nothing. */
    public boolean isRecorded() {
        return !changes.all().isEmpty() || !all.isEmpty() || !gaps.isEmpty();
    }

    /** Returns the events in the order of time. Of many of one kind it has the first and the last, and {@link #gaps} says so. */
    public List<Event> events() {
        return List.copyOf(shown);
    }

    /** What the record could not see, a sentence each. */
    public List<String> gaps() {
        return List.copyOf(gaps);
    }

    /** The node that led just before this time since the run began; empty if none did, or if the record does not show it. */
    Optional<String> leaderBefore(ClusterSystem system, long nanos) {
        Optional<String> leader = Optional.empty();
        for (TimedObservation<LeaderChanged> seen : changes.ofType(LeaderChanged.class)) {
            if (seen.observation().system() == system && seen.nanos() < nanos) {
                leader = seen.observation().leader();
            }
        }
        return leader;
    }

    /** Counts all events, also those that are left out, in a few short sentences. */
    public String summary() {
        if (all.isEmpty()) {
            return "The record shows no change of a leader, no lost allocation, no deployment and no failed command.";
        }
        List<String> sentences = new ArrayList<>();
        for (ClusterSystem system : ClusterSystem.values()) {
            addLeaders(system, sentences);
        }
        add(sentences, "clients", clients(Kind.CLIENT_DOWN), "went down");
        add(sentences, "clients", clients(Kind.CLIENT_DRAINED), "had a drain");
        add(
                sentences,
                "Allocations",
                count(Kind.ALLOCATIONS_LOST, "lost"),
                count(Kind.ALLOCATIONS_DISCONNECTED, "disconnected"),
                count(Kind.ALLOCATIONS_FAILED, "failed"),
                count(Kind.ALLOCATIONS_DRAINED, "drained"),
                count(Kind.ALLOCATIONS_REPLACED, "stopped and replaced"));
        add(
                sentences,
                "Deployments",
                count(Kind.DEPLOYMENT_FAILED, "failed"),
                count(Kind.DEPLOYMENT_CANCELLED, "cancelled"),
                count(Kind.DEPLOYMENT_UNFINISHED, "unfinished"),
                count(Kind.DEPLOYMENT_SUCCESSFUL, "successful"));
        add(sentences, "commands", of(Kind.COMMAND_FAILED).count(), "failed");
        return String.join(" ", sentences);
    }

    private void addLeaders(ClusterSystem system, List<String> sentences) {
        List<Event> without = of(Kind.NO_LEADER)
                .filter(event -> event.subject().equals(Words.of(system)))
                .toList();
        if (!without.isEmpty()) {
            long ended = without.stream()
                    .mapToLong(event -> event.toNanos().orElse(event.fromNanos()) - event.fromNanos())
                    .sum();
            String times = without.size() == 1 ? "" : " " + without.size() + " times,";
            boolean lasts = without.getLast().toNanos().isEmpty();
            String end = without.size() == 1 ? " at the end." : " and none at the end.";
            String length = " for " + Words.length(ended) + (without.size() == 1 ? "." : " in all.");
            sentences.add(Words.title(system) + " had no leader" + times + (lasts ? end : length));
        } else if (of(Kind.NEW_LEADER).anyMatch(event -> event.subject().equals(Words.of(system)))) {
            sentences.add(Words.title(system) + "'s leader changed.");
        }
    }

    private static void add(List<String> sentences, String unit, long count, String what) {
        if (count > 0) {
            sentences.add(Words.amount((double) count, unit) + " " + what + ".");
        }
    }

    private static void add(List<String> sentences, String title, String... counts) {
        String listed = Stream.of(counts).filter(count -> !count.isEmpty()).collect(Collectors.joining(", "));
        if (!listed.isEmpty()) {
            sentences.add(title + ": " + listed + ".");
        }
    }

    private String count(Kind kind, String word) {
        int count = of(kind).mapToInt(Event::count).sum();
        return count == 0 ? "" : count + " " + word;
    }

    private long clients(Kind kind) {
        return of(kind).map(Event::subject).distinct().count();
    }

    private Stream<Event> of(Kind kind) {
        return all.stream().filter(event -> event.kind() == kind);
    }

    /** The events with the lines of their commands, and then the gaps, as plain text. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Event event : shown) {
            lines.add(event.text());
            event.lines().forEach(line -> lines.add("    " + line));
        }
        lines.addAll(gaps);
        return lines;
    }
}
