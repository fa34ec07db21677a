package io.nonet.reports.model;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.nonet.observe.Observation.HistoryJudged;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Outcome;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.RunFileReader;
import io.nonet.reports.model.Lane.Bar;
import io.nonet.reports.model.Lane.Tone;
import io.nonet.reports.model.internal.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The recorded calls of a test's clients for a report, and whether the consistency check has passed them.
 *
 * @param judged the recorded judgement; untrusted text
 * @param operations the number of operations
 * @param clients a lane for each client, with the outcomes of its operations; empty if there is no room
 * @param windows the parts that show violations, as far as there is room
 */
public record JudgedHistory(HistoryJudged judged, long operations, List<Lane> clients, List<HistoryWindow> windows) {
    private static final List<Verdict> WORST_FIRST = List.of(Verdict.FAILED, Verdict.INCONCLUSIVE, Verdict.PASSED);

    /** This limit and the next two hold for all histories together. */
    private static final int MAX_WINDOWS = 3;

    private static final int MAX_LANES = 120;
    private static final int MAX_BARS = 300;

    /**
     * Finds the operations that a report draws for some judgements. It reads the run file once more for them: a judgement, which says
     * what to draw, is recorded after its operations.
     *
     * @return violations first
     */
    static List<JudgedHistory> read(Path runFile, List<HistoryJudged> judgements, long endNanos) {
        List<HistoryJudged> worstFirst = new ArrayList<>(judgements);
        worstFirst.sort(Comparator.comparingInt(history -> WORST_FIRST.indexOf(history.verdict())));
        List<Operations> histories = new ArrayList<>();
        int windowsLeft = MAX_WINDOWS;
        for (HistoryJudged history : worstFirst) {
            int drawn = Math.min(windowsLeft, history.windows().size());
            histories.add(new Operations(history, history.windows().subList(0, drawn), endNanos));
            windowsLeft -= drawn;
        }
        Map<Optional<String>, List<Operations>> byKey = new HashMap<>();
        RunFileReader.read(runFile, seen -> {
            if (seen.observation() instanceof Request request) {
                byKey.computeIfAbsent(
                                request.key(),
                                key -> histories.stream()
                                        .filter(each -> each.hasKey(key))
                                        .toList())
                        .forEach(each -> each.add(request));
            }
        });
        return build(histories);
    }

    private static List<JudgedHistory> build(List<Operations> histories) {
        int all = histories.stream().mapToInt(each -> each.clients.size()).sum();
        int bars = Math.min(MAX_LANES, all) * Operations.INTERVALS;
        int intervalsPerBar = 1;
        while (intervalsPerBar < Operations.INTERVALS && bars / intervalsPerBar > MAX_BARS) {
            intervalsPerBar *= 2;
        }
        List<JudgedHistory> built = new ArrayList<>();
        int lanesLeft = MAX_LANES;
        for (Operations each : histories) {
            boolean fits = each.clients.size() <= lanesLeft;
            List<Lane> clients = fits ? each.lanes(intervalsPerBar) : List.of();
            lanesLeft -= clients.size();
            List<HistoryWindow> windows = each.drawn.stream()
                    .map(window -> HistoryWindow.of(window, each.kept))
                    .toList();
            built.add(new JudgedHistory(each.judged, each.count, clients, windows));
        }
        return built;
    }

    public boolean violation() {
        return judged.verdict() == Verdict.FAILED;
    }

    /** The number of windows that there was no room for. */
    public int windowsLeftOut() {
        return judged.windows().size() - windows.size();
    }

    /**
     * The operations that show a violation, called "marked", and others at about the same time.
     *
     * @param key empty if the history has only one object; untrusted text
     * @param reason the contradiction, in a sentence; untrusted text
     * @param fromNanos when the marked operations begin
     * @param toNanos when they end; the same as {@code fromNanos} if the run file has none of them
     * @param clients the operations by client, all of the same key
     * @param leftOut the number of operations that there was no room for
     */
    public record HistoryWindow(
            Optional<String> key,
            String reason,
            long fromNanos,
            long toNanos,
            Map<String, List<DrawnOperation>> clients,
            long leftOut) {
        private static final int MAX_REASON = 600;
        private static final int MAX_MARKED = 60;
        private static final int MAX_OPERATIONS = 120;
        /** How much is shown before and after the marked time, as a share of it. */
        private static final double MARGIN = 0.6;

        private static final long MIN_MARGIN = TimeUnit.MILLISECONDS.toNanos(20);

        public HistoryWindow {
            reason = Words.shortened(reason, MAX_REASON);
        }

        /**
         * Selects the last of the marked operations, and the others that are nearest to them in time.
         *
         * @param requests includes all operations of the key
         */
        static HistoryWindow of(HistoryJudged.Window window, List<Request> requests) {
            Optional<String> key = window.key();
            String reason = window.reason();
            Set<HistoryJudged.Asked> violation = Set.copyOf(window.operations());
            List<DrawnOperation> operations = requests.stream()
                    .filter(request -> request.key().equals(key))
                    .map(request -> new DrawnOperation(request, violation.contains(id(request))))
                    .toList();
            List<DrawnOperation> marked = operations.stream()
                    .filter(DrawnOperation::marked)
                    .sorted(comparingLong(DrawnOperation::fromNanos))
                    .toList();
            if (marked.isEmpty()) {
                return new HistoryWindow(key, reason, 0, 0, Map.of(), 0);
            }
            List<DrawnOperation> last = marked.subList(Math.max(0, marked.size() - MAX_MARKED), marked.size());
            // Operations without an answer may have begun long before, so they do not count for the marked time.
            List<DrawnOperation> answered = last.stream()
                    .filter(one -> one.request().outcome() == Outcome.OK)
                    .toList();
            List<DrawnOperation> timed = answered.isEmpty() ? last : answered;
            long from =
                    timed.stream().mapToLong(DrawnOperation::fromNanos).min().orElse(0);
            long to = timed.stream().mapToLong(DrawnOperation::toNanos).max().orElse(0);
            HistoryWindow empty = new HistoryWindow(key, reason, from, to, Map.of(), 0);
            long middle = from + (to - from) / 2;
            List<DrawnOperation> others = operations.stream()
                    .filter(one -> !one.marked()
                            && one.fromNanos() <= empty.shownToNanos()
                            && one.toNanos() >= empty.shownFromNanos())
                    .sorted(comparingLong(one -> Math.abs(one.fromNanos() - middle)))
                    .toList();
            List<DrawnOperation> near = others.subList(0, Math.min(others.size(), MAX_OPERATIONS - last.size()));
            Map<String, List<DrawnOperation>> clients = Stream.concat(last.stream(), near.stream())
                    .sorted(comparingLong(DrawnOperation::fromNanos))
                    .collect(groupingBy(DrawnOperation::client, TreeMap::new, toList()));
            return new HistoryWindow(
                    key, reason, from, to, clients, marked.size() - last.size() + others.size() - near.size());
        }

        /** Where the drawing begins, a little before the marked time. */
        public long shownFromNanos() {
            return Math.max(0, fromNanos - margin());
        }

        /** Where the drawing ends, a little after the marked time. */
        public long shownToNanos() {
            return toNanos + margin();
        }

        /** Where a time is in the drawing, such as {@code 12.500%}. */
        public String position(long nanos) {
            return Words.percent(Math.max(0, nanos - shownFromNanos()), shownToNanos() - shownFromNanos());
        }

        /** The width of a span of time in the drawing, without what is outside. */
        public String width(long from, long to) {
            long shown = Math.min(to, shownToNanos()) - Math.max(from, shownFromNanos());
            return Words.percent(Math.max(0, shown), shownToNanos() - shownFromNanos());
        }

        /** The operations that show the violation, in the order in which they began. */
        public List<DrawnOperation> marked() {
            return clients.values().stream()
                    .flatMap(List::stream)
                    .filter(DrawnOperation::marked)
                    .sorted(comparingLong(DrawnOperation::fromNanos))
                    .toList();
        }

        private long margin() {
            return Math.max(MIN_MARGIN, (long) (MARGIN * (toNanos - fromNanos)));
        }
    }

    /**
     * An operation in the drawing; its texts are untrusted, and shortened if they are long.
     *
     * @param marked whether it is one of those that show the violation
     */
    public record DrawnOperation(Request request, boolean marked) {
        private static final int MAX_LENGTH = 60;

        public String client() {
            return Words.shortened(request.client(), MAX_LENGTH);
        }

        public String target() {
            return Words.shortened(request.target(), MAX_LENGTH);
        }

        /** Since the run began. */
        public long fromNanos() {
            return request.startNanos();
        }

        /** When its client got the answer or gave up; always after {@link #fromNanos}, even if the clock did not advance. */
        public long toNanos() {
            return request.startNanos() + Math.max(1, request.latency().toNanos());
        }

        /** The operation and its value, such as {@code write 3}. */
        public String words() {
            String function = Words.shortened(request.operation(), MAX_LENGTH);
            String value = Words.shortened(request.value().orElse(""), MAX_LENGTH);
            return value.isEmpty() ? function : function + " " + value;
        }

        /** What the client knows about its effect. */
        public String outcome() {
            return switch (request.outcome()) {
                case OK -> "answered";
                case FAIL -> "did not happen";
                case INFO -> "may have happened";
            };
        }

        /** The operation in words, for tooltips and screen readers. */
        public String describe() {
            return client() + ": " + words() + " at " + target() + ", " + outcome() + ", " + Words.precise(fromNanos())
                    + " to " + Words.precise(toNanos()) + (marked ? "; part of the violation" : "");
        }
    }

    private static HistoryJudged.Asked id(Request request) {
        return new HistoryJudged.Asked(request.client(), request.startNanos());
    }

    /** Counts the operations of one judged history, and keeps those that may be drawn. */
    private static final class Operations {
        /** The number of equal intervals that a run is divided into. */
        private static final int INTERVALS = 48;

        private static final int MAX_CLIENTS = 30;
        private static final String OTHERS = "others";
        /** More than a judge can handle. They are in memory only while the run file is read. */
        private static final int MAX_KEPT = 100_000;

        private final HistoryJudged judged;
        /** The windows that there is room for. */
        private final List<HistoryJudged.Window> drawn;
        /** The operations that show the violations in these windows. */
        private final Set<HistoryJudged.Asked> marked = new HashSet<>();

        private final Set<Optional<String>> drawnKeys = new HashSet<>();
        private final List<Request> kept = new ArrayList<>();
        /** The number of finished operations by client, outcome and interval of the run. */
        private final Map<String, Map<Outcome, long[]>> clients = new TreeMap<>();

        private final long endNanos;
        private long count;

        Operations(HistoryJudged judged, List<HistoryJudged.Window> drawn, long endNanos) {
            this.judged = judged;
            this.drawn = drawn;
            this.endNanos = Math.max(1, endNanos);
            drawn.forEach(window -> {
                marked.addAll(window.operations());
                drawnKeys.add(window.key());
            });
        }

        boolean hasKey(Optional<String> key) {
            return key.map(judged.keys()::contains).orElse(judged.keys().isEmpty());
        }

        void add(Request request) {
            count++;
            boolean known = clients.size() < MAX_CLIENTS || clients.containsKey(request.client());
            long end = request.startNanos() + request.latency().toNanos();
            int interval = (int) Math.min(INTERVALS - 1, (double) end / endNanos * INTERVALS);
            clients.computeIfAbsent(known ? request.client() : OTHERS, name -> new EnumMap<>(Outcome.class))
                    .computeIfAbsent(request.outcome(), none -> new long[INTERVALS])[interval]++;
            if (drawnKeys.contains(request.key()) && (kept.size() < MAX_KEPT || marked.contains(id(request)))) {
                kept.add(request);
            }
        }

        /** A lane for each client, with a bar wherever an operation of it ended. */
        List<Lane> lanes(int intervalsPerBar) {
            List<Lane> lanes = new ArrayList<>();
            clients.forEach((client, ended) -> {
                List<Bar> bars = new ArrayList<>();
                for (int first = 0; first < INTERVALS; first += intervalsPerBar) {
                    int end = Math.min(INTERVALS, first + intervalsPerBar);
                    long answered = sum(ended, Outcome.OK, first, end);
                    long failed = sum(ended, Outcome.FAIL, first, end);
                    long unknown = sum(ended, Outcome.INFO, first, end);
                    if (answered + failed + unknown > 0) {
                        Tone tone = answered == 0 ? Tone.DOWN : unknown + failed == 0 ? Tone.UP : Tone.STARTING;
                        String words = "%d answered, %d did not happen, %d may have happened"
                                .formatted(answered, failed, unknown);
                        bars.add(new Bar(nanos(first), nanos(end), tone, "", words));
                    }
                }
                lanes.add(new Lane(client, bars, false));
            });
            return lanes;
        }

        private long nanos(int interval) {
            return (long) ((double) endNanos * interval / INTERVALS);
        }

        private static long sum(Map<Outcome, long[]> ended, Outcome outcome, int first, int end) {
            return Arrays.stream(ended.getOrDefault(outcome, new long[INTERVALS]), first, end)
                    .sum();
        }
    }
}
