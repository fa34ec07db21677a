package io.nonet.reports.model;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.nonet.observe.Bound;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.Placed;
import io.nonet.observe.Observation.Promised;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.StepKind;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.KeptRun;
import io.nonet.observe.internal.RunFileEnd;
import io.nonet.reports.model.Lane.LaneGroup;
import io.nonet.reports.model.internal.RunTitle;
import io.nonet.reports.model.internal.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Everything that a report says about a run.
 *
 * @param placed the provider of its cluster; empty if it had none
 * @param endNanos the time of the last observation, since the run began
 * @param lanes the timeline
 * @param checks in the order in which they were first made
 * @param measurements in the order in which they were recorded
 * @param stepTimes how long steps and phases took, in the order in which they ended
 * @param histories the judged histories, violations first
 * @param promises the consistency that clients were promised, and what they saw
 * @param tried how a job did under each disturbance
 * @param entries what happened, in the order of time; limited
 * @param attachments files beside the run file, relative to it
 * @param differences those from a stock install that bear on the verdict; {@code placed} has all
 * @param commands those that have worked on a kept cluster, in the order in which they began
 * @param diagnosis that of its trials; none in the runs of their further clusters, and in those of earlier releases
 * @param outcome what a kept cluster did
 */
public record RunReport(
        RunStarted started,
        Optional<Placed> placed,
        Ending ending,
        long endNanos,
        List<LaneGroup> lanes,
        List<FaultReport> faults,
        List<CheckResult> checks,
        List<TimedObservation<Measurement>> measurements,
        List<StepTime> stepTimes,
        RequestStats requests,
        List<JudgedHistory> histories,
        List<Promised> promises,
        List<JobTried> tried,
        List<Failure> failures,
        List<Entry> entries,
        LeftOut leftOut,
        List<String> attachments,
        List<StockDifference> differences,
        List<TypedCommand> commands,
        Diagnosis diagnosis,
        ClusterOutcome outcome) {

    private static final List<String> VERDICTS = List.of(
            "failed", "incomplete", "inconclusive", "vacuous", "unsupported", "passed", Ending.RECORDED, "skipped");

    /** Runs that did not pass come first. */
    public static final Comparator<RunReport> WORST_FIRST =
            Comparator.comparingInt(run -> VERDICTS.indexOf(run.ending().word()));

    /**
     * The attachments about tasks, by their folders below {@code tasks/}. Those about the whole cluster come first, with an empty name. Then
     * each allocation has a folder, the worst first.
     */
    public Map<String, List<String>> taskFiles() {
        return attachments.stream()
                .filter(file -> file.startsWith(TaskFiles.FOLDER))
                .sorted(Comparator.comparing(file -> !file.equals(TaskFiles.FOLDER + "overview.txt")))
                .collect(groupingBy(
                        file -> file.substring(TaskFiles.FOLDER.length()).replaceFirst("/?[^/]*$", ""),
                        TreeMap::new,
                        toList()));
    }

    /** Counts the verdicts of several runs, such as {@code 2 failed, 40 passed}; {@code no run} if there is none. */
    public static String verdicts(List<RunReport> runs) {
        Map<String, Long> counts =
                runs.stream().collect(groupingBy(run -> run.ending().word(), counting()));
        return counts.isEmpty()
                ? "no run"
                : VERDICTS.stream()
                        .filter(counts::containsKey)
                        .map(verdict -> counts.get(verdict) + " " + verdict)
                        .collect(joining(", "));
    }

    /** Where several runs took place, and what the cluster of the last has cost; empty if none had a cluster. Untrusted text. */
    public static String providers(List<RunReport> runs) {
        String places = runs.stream()
                .flatMap(run -> run.placed().stream())
                .map(place -> place.where()
                        + place.region().map(" in "::concat).orElse("")
                        + place.like().map(", with agents like "::concat).orElse(""))
                .distinct()
                .collect(joining(", "));
        String cost = runs.stream()
                .flatMap(run -> run.measurements().stream())
                .filter(seen -> seen.observation().unit().equals("USD"))
                .max(Comparator.comparing(TimedObservation::time))
                .map(last -> " The cluster had cost about $"
                        + Words.number(last.observation().value()) + " when its last test ended.")
                .orElse("");
        return places.isEmpty() ? "" : "Provider: " + places + "." + cost;
    }

    public List<CheckResult> passedChecks() {
        return checks.stream().filter(CheckResult::passed).toList();
    }

    public List<BoundedMeasurement> boundedMeasurements() {
        return measurements.stream()
                .map(TimedObservation::observation)
                .flatMap(measured -> measured.bound().map(bound -> new BoundedMeasurement(measured, bound)).stream())
                .toList();
    }

    /** The measurements with a limit; those over it come first, so they are shown even if a page has no room for all. */
    public List<BoundedMeasurement> overLimitFirst() {
        return boundedMeasurements().stream()
                .sorted(Comparator.comparing(BoundedMeasurement::withinBound))
                .toList();
    }

    /** The measurements without a limit. */
    public List<Measurement> otherMeasurements() {
        return measurements.stream()
                .map(TimedObservation::observation)
                .filter(measured -> measured.bound().isEmpty())
                .toList();
    }

    /** The consistency promises, broken ones first. */
    public List<Promised> brokenPromisesFirst() {
        return promises.stream().sorted(Comparator.comparing(Promised::held)).toList();
    }

    /** The number of faults in the run, including those that there was no room for. */
    public int allFaults() {
        return faults.size() + leftOut.faults();
    }

    /** Whether the record is complete, and its verdict is that the run passed. */
    public boolean passed() {
        return ending.verdict().equals(Optional.of(Verdict.PASSED));
    }

    /** The number of observations in the run file, which has one in each complete line. */
    public int observations() {
        return ending.cutOff() ? ending.lastLine() - 1 : ending.lastLine();
    }

    /** The scenario or class, and the test's name in words; untrusted text. */
    public String title() {
        return RunTitle.title(started.name(), started.displayName());
    }

    /** Returns this report without its largest parts, for lists of many runs. */
    public RunReport brief() {
        return new RunReport(
                started,
                placed,
                ending,
                endNanos,
                List.of(),
                faults,
                checks,
                measurements,
                stepTimes,
                requests.brief(),
                List.of(),
                promises,
                tried,
                failures,
                List.of(),
                leftOut,
                attachments,
                differences,
                commands,
                diagnosis,
                outcome);
    }

    /**
     * How much was left out of a report because of its limits.
     *
     * @param results checks, promises, measurements, steps and phases
     */
    public record LeftOut(int failures, int results, int faults, int histories, int entries) {}

    /**
     * How long a step or a phase took.
     *
     * @param endNanos when it ended, since the run began
     * @param error empty unless it failed
     * @param stepKind empty for a phase
     * @param id the same in other runs, even if the name is not; empty if it has none
     */
    public record StepTime(
            String name,
            StepTime.Kind kind,
            long endNanos,
            long nanos,
            Optional<String> error,
            Optional<StepKind> stepKind,
            Optional<String> id) {

        public boolean is(StepKind wanted) {
            return stepKind.equals(Optional.of(wanted));
        }

        public enum Kind {
            STEP,
            PHASE
        }
    }

    /**
     * How the record of a run ends.
     *
     * @param verdict empty if the record has no end, because Nonet was killed or is still running
     * @param reason for the verdict; shortened if it is long; untrusted text
     * @param statesVerdict whether the reason says what the verdict means
     * @param lastLine the number of the run file's last line, counted from 1
     * @param cutOff whether the last line is incomplete
     * @param byHand whether it is the record of a kept cluster, which has no verdict; formats that need one show it as a skipped test
     */
    public record Ending(
            Optional<Verdict> verdict,
            String reason,
            boolean statesVerdict,
            int lastLine,
            boolean cutOff,
            boolean skipped,
            boolean byHand) {
        /** The {@link #word} for work by hand. */
        public static final String RECORDED = "recorded";

        private static final int MAX_REASON = 2000;

        public Ending {
            reason = Words.shortened(reason, MAX_REASON);
        }

        /** A launch that did not pass keeps its ending. */
        Ending afterWorkByHand(boolean isFull) {
            String why =
                    "work by hand has no verdict" + (isFull ? ". Later commands are missing: " + KeptRun.FULL : "");
            return verdict.equals(Optional.of(Verdict.PASSED))
                    ? new Ending(Optional.of(Verdict.INCONCLUSIVE), why, true, lastLine, cutOff, true, true)
                    : this;
        }

        static Ending of(Optional<RunFinished> finished, RunFileEnd end, boolean isAborted) {
            Optional<RunFinished> last = finished.filter(seen -> !end.cutOff());
            String where = end.cutOff()
                    ? "the run file is cut off in line " + end.lines() + ": Nonet was killed while it wrote"
                    : "the run file ends with line " + end.lines()
                            + ", before the end of the run: Nonet was killed, or is still running";
            String reason = last.map(RunFinished::reason).orElse(where);
            boolean statesVerdict = last.flatMap(RunFinished::statesVerdict).orElse(false);
            return new Ending(
                    last.map(RunFinished::verdict),
                    reason,
                    statesVerdict,
                    end.lines(),
                    end.cutOff(),
                    isAborted && last.isPresent(),
                    false);
        }

        public boolean complete() {
            return verdict.isPresent();
        }

        public String word() {
            return byHand ? RECORDED : skipped ? "skipped" : verdictWord();
        }

        /** Returns the verdict for the formats with a fixed set of verdicts, in which a skipped test is inconclusive. */
        public String verdictWord() {
            return verdict.map(Words::of).orElse("incomplete");
        }
    }

    /**
     * The result of all checks of one name and id.
     *
     * @param last the last check that did not hold; if all held, the last check. Its texts are untrusted, and shortened if they are long
     * @param lastNanos the time of that check
     * @param held how often the check held
     * @param broken how often it did not hold
     */
    public record CheckResult(Check last, long lastNanos, long held, long broken) {
        private static final int MAX_NAME = 300;
        private static final int MAX_LENGTH = 2000;

        public CheckResult {
            String name = Words.shortened(last.name(), MAX_NAME);
            Optional<String> expected = last.expected().map(text -> Words.shortened(text, MAX_LENGTH));
            Optional<String> actual = last.actual().map(text -> Words.shortened(text, MAX_LENGTH));
            Optional<String> measurement = last.measurement().map(text -> Words.shortened(text, MAX_NAME));
            last = new Check(name, last.passed(), expected, actual, last.bound(), last.id(), measurement);
        }

        static CheckResult of(long nanos, Check check) {
            int held = check.passed() ? 1 : 0;
            return new CheckResult(check, nanos, held, 1 - held);
        }

        /** What must hold, as a sentence. */
        public String name() {
            return last.name();
        }

        /** Whether it held every time. */
        public boolean passed() {
            return broken == 0;
        }

        /** Combines both; has the time and values of the later check, unless that held and the earlier one did not. */
        CheckResult and(CheckResult later) {
            CheckResult shown = later.passed() && !passed() ? this : later;
            return new CheckResult(shown.last, shown.lastNanos, held + later.held, broken + later.broken);
        }
    }

    /**
     * Something that failed, such as a check or a step.
     *
     * @param what failed, in a few words; shortened if it is long; untrusted text
     * @param why shortened if it is long; may be empty; untrusted text
     */
    public record Failure(long nanos, String what, String why) {
        /** Enough for a stack trace. */
        private static final int MAX_LENGTH = 12_000;

        private static final int MAX_WHAT = 300;

        public Failure {
            what = Words.shortened(what, MAX_WHAT);
            why = Words.shortened(why, MAX_LENGTH);
        }
    }

    /**
     * A line in the list of events: an observation, or what an agent logged.
     *
     * @param source such as {@code consul-0/consul}; untrusted text
     * @param text shortened if it is long; untrusted text
     */
    public record Entry(long nanos, Entry.Kind kind, String source, String text) {
        private static final int MAX_LENGTH = 600;

        public Entry {
            source = Words.shortened(source, MAX_LENGTH);
            text = Words.shortened(text, MAX_LENGTH);
        }

        public enum Kind {
            FAILURE,
            FAULT,
            STEP,
            CHECK,
            STATE,
            MEASUREMENT,
            REQUEST,
            LOG
        }
    }

    /** A measurement, and the largest value that is allowed. */
    public record BoundedMeasurement(Measurement measured, Bound bound) {
        /** The width of the bound's mark in a chart that is 100 wide. */
        public static final int MARK_WIDTH = 2;

        public boolean withinBound() {
            return measured.value() <= bound.limit();
        }

        /** The measured value divided by the bound. */
        public double usedShare() {
            return bound.limit() == 0 ? (withinBound() ? 0 : Double.MAX_VALUE) : measured.value() / bound.limit();
        }

        /** Returns that share as a text, such as {@code 18 %}. */
        public String usedPercent() {
            return bound.limit() == 0 && !withinBound() ? "over" : Math.round(100 * usedShare()) + " %";
        }

        /** The position of the measured value in the chart, which has room for both values. */
        public String valueMark() {
            return mark(measured.value(), 0);
        }

        /** Where the bound's mark begins. It ends at the bound, because beyond the chart's end it would not be visible. */
        public String boundMark() {
            return mark(bound.limit(), MARK_WIDTH);
        }

        private String mark(double value, int before) {
            double whole = Math.max(measured.value(), bound.limit());
            return String.format(Locale.ROOT, "%.1f", whole <= 0 ? 0 : Math.max(0, 100 * value / whole - before));
        }
    }
}
