package io.nonet.cli.internal.trial;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.host.StepPrinter;
import io.nonet.cli.internal.test.RunProgress;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.ObservationListener;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.host.TrialDisplay;
import io.nonet.reports.internal.html.Survival;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.support.internal.VisibleText;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Shows how far each disturbance is. A live terminal has a line for each, with what it waits for and then its result. Others get a line when
 * one begins and when it ends, and a sign of life. With {@code --verbose} it shows each step instead. Thread-safe.
 */
final class TrialProgress implements TrialDisplay {
    /** This stands in place of the disturbances, if there are none. */
    private static final String START = "start";

    /** The row of a rehearsal's steps without the change, which have no result of their own. */
    private static final String BASELINE = "baseline";

    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(20);

    private static final String GREEN = "\u001b[32m";
    private static final String RED = "\u001b[31m";
    private static final String DIM = "\u001b[2m";
    private static final String PLAIN = "\u001b[0m";

    private final Terminal terminal;
    private final Clock clock;
    private final Instant began;
    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final RunProgress everyStep;
    private final boolean hasSeveralClusters;
    private final Detail detail;
    private int followed;
    private Instant lastSaid;
    private Set<String> lastSteps = Set.of();
    private boolean hasEnded;

    /** How much of the progress it shows. */
    enum Detail {
        NONE,
        ROUNDS,
        STEPS
    }

    /** @param lane the cluster that works on it now; empty before and after */
    private record Row(String text, String colour, Optional<Steps> lane) {}

    TrialProgress(Terminal terminal, Clock clock, List<Disturbance> disturbances, Detail detail, int clusters) {
        this.detail = detail;
        this.hasSeveralClusters = clusters > 1;
        this.everyStep = new RunProgress(detail == Detail.STEPS ? terminal : Terminal.silent());
        this.terminal = terminal;
        this.clock = clock;
        this.began = clock.instant();
        this.lastSaid = began;
        if (disturbances.contains(Disturbance.CHANGE)) {
            rows.put(BASELINE, queued());
        }
        disturbances.forEach(one -> rows.put(one.label(), queued()));
    }

    private static Row queued() {
        return new Row("queued", DIM, Optional.empty());
    }

    /** The launch of the cluster and the start of the jobs show in the line of its first disturbance. */
    @Override
    public synchronized Lane follow(Timeline timeline, List<Disturbance> share) {
        Steps lane = new Steps();
        followed++;
        timeline.addListener(hasSeveralClusters ? everyStep.labelled("[" + followed + "] ") : everyStep);
        timeline.addListener(lane);
        String first = share.stream().map(Disturbance::label).findFirst().orElse(START);
        lane.workOn(List.of(rows.containsKey(BASELINE) ? BASELINE : first));
        return lane;
    }

    /** Follows the steps of one cluster. */
    private final class Steps implements Lane, ObservationListener {
        private final Deque<String> steps = new ArrayDeque<>();
        /** The last sign of life of each step that has not ended. */
        private final Map<String, String> reasons = new HashMap<>();

        private String step = "launch a cluster";

        @Override
        public void seen(TimedObservation<?> seen) {
            synchronized (TrialProgress.this) {
                if (seen.observation() instanceof Step next && !next.isWarning()) {
                    if (next.stage() == StepStage.STARTED) {
                        steps.push(next.description());
                    } else {
                        steps.remove(next.description());
                    }
                    reasons.remove(next.description());
                    step = requireNonNullElse(steps.peek(), step);
                }
                StepPrinter.signOfLife(seen.observation()).ifPresent(words -> reasons.put(step, words));
            }
        }

        @Override
        public Optional<String> waitsFor() {
            synchronized (TrialProgress.this) {
                return Optional.ofNullable(reasons.get(step));
            }
        }

        private String doing() {
            return waitsFor()
                    .map(words -> steps.isEmpty() || words.startsWith(step) ? words : step + ": " + words)
                    .orElse(step);
        }

        @Override
        public void begins(List<Disturbance> round) {
            List<String> labels = round.stream().map(Disturbance::label).toList();
            synchronized (TrialProgress.this) {
                workOn(labels);
                say(String.join(", ", labels) + ": started" + (round.size() > 1 ? " together" : ""));
            }
        }

        @Override
        public void ends() {
            synchronized (TrialProgress.this) {
                workOn(List.of());
            }
        }

        private void workOn(List<String> labels) {
            rows.replaceAll((label, row) -> {
                if (!row.lane().equals(Optional.of(this))) {
                    return row;
                }
                return label.equals(BASELINE) ? new Row("ended", "", Optional.empty()) : queued();
            });
            labels.forEach(label -> rows.put(label, new Row("", "", Optional.of(this))));
        }
    }

    @Override
    public void tried(Disturbance disturbance, List<JobTried> results) {
        JobTried all = Survival.together(results);
        set(
                disturbance,
                Survival.result(all),
                Survival.survived(all) ? GREEN : all.verdict() == Verdict.FAILED ? RED : "");
    }

    @Override
    public void passesOver(Disturbance disturbance, String why) {
        set(disturbance, why, DIM);
    }

    private synchronized void set(Disturbance disturbance, String text, String colour) {
        rows.put(disturbance.label(), new Row(text, colour, Optional.empty()));
        say(disturbance.label() + ": " + text);
    }

    @Override
    public synchronized void tick() {
        if (terminal.live() && detail == Detail.ROUNDS && !hasEnded) {
            terminal.show(board(Terminal.columns(), Terminal.rows()));
        } else if (Duration.between(lastSaid, clock.instant()).compareTo(LONGEST_SILENCE) >= 0) {
            Map<String, List<String>> byStep = new LinkedHashMap<>();
            rows.forEach((label, row) -> row.lane()
                    .ifPresent(lane -> byStep.computeIfAbsent(lane.doing(), any -> new ArrayList<>())
                            .add(label)));
            byStep.forEach((step, labels) -> say(String.join(", ", labels) + ": "
                    + (step.length() > Terminal.WIDTH && lastSteps.contains(step)
                            ? "still waiting for the same reason"
                            : step)
                    + " ..."));
            lastSteps = byStep.keySet();
            if (byStep.isEmpty()) {
                say("still working ...");
            }
        }
    }

    /** The rows, wrapped, and the time. A low window gets those that run, and as many others as fit. */
    synchronized List<String> board(int columns, int height) {
        List<String> byUrgency = rows.entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<String, Row> one) ->
                                one.getValue().lane().isEmpty())
                        .thenComparing(one -> one.getValue().colour().equals(DIM)))
                .map(Map.Entry::getKey)
                .toList();
        Map<String, List<String>> shown = new HashMap<>();
        int room = Math.max(1, height - 2);
        for (String label : byUrgency) {
            List<String> own = wrapped(label, columns);
            if (own.size() <= room || shown.isEmpty()) {
                // If even one row is too high, its middle goes: a reason stands at the end.
                own.subList(1, 1 + Math.max(0, own.size() - room)).clear();
                shown.put(label, own);
                room -= own.size();
            }
        }
        List<String> lines = new ArrayList<>();
        rows.forEach((label, row) -> shown.getOrDefault(label, List.of())
                .forEach(line -> lines.add(terminal.colours() ? row.colour() + line + PLAIN : line)));
        lines.add(seconds() + " s" + (shown.size() < rows.size() ? "; " + (rows.size() - shown.size()) + " more" : ""));
        return lines;
    }

    private List<String> wrapped(String label, int columns) {
        Row row = requireNonNull(rows.get(label));
        int margin = rows.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
        String text = row.lane().map(Steps::doing).orElse(row.text()).replace('\n', ' ');
        int width = Math.max(1, columns - margin - 1);
        // The board does not wrap by itself, so a word that is wider must be broken.
        String breakable = VisibleText.of(text).replaceAll("\\S{" + width + "}(?=\\S)", "$0 ");
        return beside(label + " ".repeat(margin - label.length()), Table.wrap(breakable, width));
    }

    /** The lines in a column to the right of a heading. */
    private static List<String> beside(String heading, List<String> column) {
        List<String> lines = new ArrayList<>();
        column.forEach(line -> lines.add((lines.isEmpty() ? heading : " ".repeat(heading.length())) + line));
        return lines;
    }

    /** The lines make room for the result, unless that goes elsewhere. */
    @Override
    public synchronized void end() {
        everyStep.silence();
        tick();
        if (Terminal.printsToTerminal()) {
            terminal.show(List.of());
        }
        terminal.keepShown();
        hasEnded = true;
    }

    private void say(String text) {
        if (!terminal.live() && detail == Detail.ROUNDS) {
            tell(text.replace('\n', ' '));
        }
    }

    @Override
    public synchronized void tell(String text) {
        if (!hasEnded) {
            String time = String.format(Locale.ROOT, "%4d s  ", seconds());
            terminal.say(String.join("\n", beside(time, Table.wrap(text, Terminal.textWidth() - time.length()))));
            lastSaid = clock.instant();
        }
    }

    private long seconds() {
        return Duration.between(began, clock.instant()).toSeconds();
    }
}
