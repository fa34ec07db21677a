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
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarizes what happened to a cluster that {@code nonet up} left running, as far as its record shows. Each format of the report begins
 * with it. All texts are untrusted.
 */
public final class ClusterOutcome {
    /** The empty outcome of a test's run, which has a verdict instead. */
    public static final ClusterOutcome NONE = new ClusterOutcome(new Observations(List.of()), List.of(), List.of(), 0);

    /** How many events are shown of each kind, so that many of one kind hide none of another. */
    private static final int FIRST_SHOWN = 5;

    private static final int LAST_SHOWN = 10;

    /** An event that lasts longer, or until the end, is shown among any number of others. */
    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * Each change of a leader, of the members, of an agent's state, a client, an allocation or a deployment, in the order of time. It begins
     * with the leaders at the end of the launch.
     */
    private final Observations changes;

    private final List<Event> all;
    private final List<Event> shown = new ArrayList<>();
    private final List<String> gaps;
    private final boolean isWhole;

    /** When the logs were last saved. */
    private final long endNanos;

    /** The kinds of events, in the order of the summary. JSON has their names. */
    public enum Kind {
        MACHINES_OFF,
        MACHINES_PAUSED,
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

        /** {@code consul} or {@code nomad} for a leader; else the machines, the client, the job or the command line. */
        public String subject() {
            return subject;
        }

        /** The number of allocations or machines that it is about; 1 for the other kinds. */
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

    ClusterOutcome(Observations changes, List<Event> events, List<String> gaps, long endNanos) {
        this.changes = changes;
        this.isWhole = gaps.isEmpty();
        this.endNanos = endNanos;
        this.all = events.stream()
                .sorted(Comparator.comparingLong(Event::fromNanos))
                .toList();
        this.gaps = new ArrayList<>(gaps);
        for (Kind kind : Kind.values()) {
            List<Event> ofKind = new ArrayList<>(of(kind).toList());
            if (ofKind.size() > FIRST_SHOWN + LAST_SHOWN) {
                List<Event> middle = new ArrayList<>(ofKind.subList(FIRST_SHOWN, ofKind.size() - LAST_SHOWN));
                middle.removeIf(event -> event.toNanos().orElse(Long.MAX_VALUE) > event.fromNanos() + LONG_NANOS);
                if (!middle.isEmpty()) {
                    this.gaps.add("This list leaves out " + Words.amount(middle.size(), "events") + " of the kind "
                            + kind.word() + ", from "
                            + Words.seconds(middle.getFirst().fromNanos()) + " to "
                            + Words.seconds(middle.getLast().fromNanos()) + ".");
                    ofKind.removeAll(middle);
                }
            }
            shown.addAll(ofKind);
        }
        shown.sort(Comparator.comparingLong(Event::fromNanos));
    }

    /** Whether this is the outcome of a kept cluster, even of one that did nothing. */
    public boolean isRecorded() {
        return !changes.all().isEmpty() || !all.isEmpty() || !gaps.isEmpty();
    }

    /** Returns the events in the order of time. Of many of one kind it has the first, the last and the long ones, and {@link #gaps} says so. */
    public List<Event> events() {
        return List.copyOf(shown);
    }

    /** What the record could not see, a sentence each. */
    public List<String> gaps() {
        return List.copyOf(gaps);
    }

    /** The node that led just before this time since the run began; empty if none did, or if the record does not show it. */
    public Optional<String> leaderBefore(ClusterSystem system, long nanos) {
        Optional<String> leader = Optional.empty();
        for (TimedObservation<LeaderChanged> seen : changes.ofType(LeaderChanged.class)) {
            if (seen.observation().system() == system && seen.nanos() < nanos) {
                leader = seen.observation().leader();
            }
        }
        return leader;
    }

    /** Counts all events, also those that are left out, in a few short sentences. What has lasted until the end comes first. */
    public String summary() {
        return summary(0);
    }

    /** The same, with the number of faults that were never healed. */
    public String summary(long activeFaults) {
        List<String> sentences = new ArrayList<>();
        addMachines(lasting(Kind.MACHINES_OFF).mapToInt(Event::count).sum(), "down at the end", sentences);
        Stream.of(ClusterSystem.values())
                .filter(this::endsWithoutLeader)
                .forEach(system -> addLeaders(system, sentences));
        add(sentences, "clients", lasting(Kind.CLIENT_DOWN).count(), "stayed down until the end");
        add(sentences, "faults", activeFaults, (activeFaults == 1 ? "was" : "were") + " active at the end");
        addMachines(Kind.MACHINES_OFF, "off", sentences);
        addMachines(Kind.MACHINES_PAUSED, "paused", sentences);
        Stream.of(ClusterSystem.values())
                .filter(system -> !endsWithoutLeader(system))
                .forEach(system -> addLeaders(system, sentences));
        add(
                sentences,
                "clients",
                clients(Kind.CLIENT_DOWN) - lasting(Kind.CLIENT_DOWN).count(),
                "went down");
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
        if (all.isEmpty()) {
            sentences.add(
                    "The record shows no change of a leader, no lost allocation, no deployment and no failed command.");
        }
        if (!isWhole) {
            sentences.add("The record has gaps.");
        }
        return String.join(" ", sentences);
    }

    private void addMachines(Kind kind, String state, List<String> sentences) {
        List<Event> ended =
                of(kind).filter(event -> event.toNanos().isPresent()).toList();
        if (ended.size() == 1) {
            addMachines(ended.getFirst().count(), state + " for " + length(ended), sentences);
        } else if (!ended.isEmpty()) {
            sentences.add("Machines were " + state + " " + ended.size() + " times, for " + length(ended) + " in all.");
        }
    }

    private static void addMachines(int count, String what, List<String> sentences) {
        add(sentences, "machines", count, (count == 1 ? "was " : "were ") + what);
    }

    private Stream<Event> lasting(Kind kind) {
        return of(kind).filter(event -> event.toNanos().isEmpty());
    }

    private boolean endsWithoutLeader(ClusterSystem system) {
        return lasting(Kind.NO_LEADER).anyMatch(event -> event.subject().equals(Words.of(system)));
    }

    /** How long they have lasted together, as far as the record goes. Times that overlap count once. */
    private String length(List<Event> events) {
        long total = 0;
        long counted = Long.MIN_VALUE;
        for (Event event : events) {
            long to = event.toNanos().orElse(endNanos);
            total += Math.max(0, to - Math.max(counted, event.fromNanos()));
            counted = Math.max(counted, to);
        }
        return Words.length(total);
    }

    private void addLeaders(ClusterSystem system, List<String> sentences) {
        List<Event> without = of(Kind.NO_LEADER)
                .filter(event -> event.subject().equals(Words.of(system)))
                .toList();
        String name = Words.title(system);
        if (endsWithoutLeader(system)) {
            sentences.add(name + "'s outage lasted until the end: it had no leader for at least "
                    + length(List.of(without.getLast())) + ".");
            if (without.size() > 1) {
                sentences.add("In all it had none " + without.size() + " times, for at least " + length(without) + ".");
            }
        } else if (without.size() == 1) {
            sentences.add(name + " had no leader for " + length(without) + ".");
        } else if (!without.isEmpty()) {
            sentences.add(name + " had no leader " + without.size() + " times, for " + length(without) + " in all.");
        } else if (of(Kind.NEW_LEADER).anyMatch(event -> event.subject().equals(Words.of(system)))) {
            sentences.add(name + "'s leader changed.");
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
