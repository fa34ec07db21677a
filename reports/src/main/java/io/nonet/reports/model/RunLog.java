package io.nonet.reports.model;

import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.CommandEnded;
import io.nonet.observe.Observation.CommandInput;
import io.nonet.observe.Observation.CommandStarted;
import io.nonet.observe.Observation.DeploymentChanged;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.HistoryJudged;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.LogLine;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.MembersChanged;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.Observation.NodeState;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.Placed;
import io.nonet.observe.Observation.Promised;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.Observation.TestEnded;
import io.nonet.observe.Observation.Unknown;
import io.nonet.observe.Outcome;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.RunReport.Entry;
import io.nonet.reports.model.RunReport.Entry.Kind;
import io.nonet.reports.model.RunReport.Failure;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.reports.model.internal.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the failures and all events of a run. It selects the events that the report has room for: first the failures and what
 * happened around them, then other events, then what agents logged.
 */
final class RunLog {

    private static final String RUN = "run";
    private static final String HISTORY = "history check did not hold: ";
    private static final int MAX_FAILURES = 200;
    /** How much space all failures may take in the page, with the markup of each. */
    private static final int MAX_FAILURE_BYTES = 80_000;
    /** Beyond this size the reasons are shortened, so that there is room for more failures. */
    private static final int MAX_BYTES_IN_FULL = 30_000;

    private static final int MAX_REASON = 2000;
    private static final int MAX_BRIEF_REASON = 200;
    private static final int FAILURE_MARKUP_BYTES = 220;

    /** Events this long before and after a failure are "near" it. */
    private static final long NEAR_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_KEPT = 20_000;
    private static final int MAX_SHOWN = 2000;
    /** How much space all entries may take in the page, with the markup of each. */
    private static final int MAX_BYTES = 200_000;

    private static final int MARKUP_BYTES = 105;
    private static final int MAX_LOG_LINES = 20_000;

    /** Times, ports and indexes, but not the number in a node's name. */
    private static final Pattern NUMBER = Pattern.compile("(?<![a-z]-)\\d+");

    private static final Pattern ROUTINE = Pattern.compile("\\[(INFO|DEBUG|TRACE)]");

    /** The latest log lines and requests, which can be many. Older ones are dropped, unless they are near a failure. */
    private final Deque<Entry> frequent = new ArrayDeque<>();

    private final List<Entry> kept = new ArrayList<>();
    private int failed;
    private int logLines;
    private int size;

    private final List<Failure> failures = new ArrayList<>();
    /** When they happened; also limited. */
    private final NavigableSet<Long> failureTimes = new TreeSet<>();

    private int failureBytes;
    private int failuresLeftOut;

    /** On a kept cluster: when its launch ended, and when each command began. */
    private final NavigableSet<Long> commandTimes = new TreeSet<>();

    /** Its log lines without their numbers, each with its source and the command before it. */
    private final Set<String> messages = new HashSet<>();

    /** Goes on after the launch of a kept cluster. From then on all log lines count, though nothing has failed. */
    void addCommands(long launchNanos, List<TypedCommand> commands) {
        // The launch's verdict is not that of the run.
        kept.replaceAll(entry -> entry.nanos() == launchNanos && entry.source().equals(RUN) && entry.kind() == Kind.STEP
                ? new Entry(launchNanos, Kind.STEP, RUN, "the launch has ended")
                : entry);
        commandTimes.add(launchNanos);
        for (TypedCommand command : commands) {
            commandTimes.add(command.fromNanos());
            add(new Entry(command.fromNanos(), Kind.STEP, "command", command.describe()));
        }
    }

    void add(long nanos, Observation seen) {
        if (seen instanceof CommandStarted
                || seen instanceof Observation.CommandCalled
                || seen instanceof CommandInput
                || seen instanceof CommandEnded) {
            return;
        }
        // Before the event, which may be kept because a failure is near.
        addFailures(nanos, seen);
        // Answered requests are only counted, by RequestStats. The results of a round say what it shows.
        if (!(seen instanceof Request request && request.outcome() == Outcome.OK)
                && !(seen instanceof Observation.RoundRecorded)) {
            add(entry(nanos, seen));
        }
    }

    /** Adds a line of an agent's log if it is near a failure, or the first of its kind since a command; so these must be added first. */
    void addLogLine(long nanos, String source, String line) {
        Long command = commandTimes.floor(nanos);
        if (command != null) {
            if (messages.size() < MAX_LOG_LINES
                    && messages.add(command + source + NUMBER.matcher(line).replaceAll(""))) {
                kept.add(new Entry(nanos, Kind.LOG, source, line.strip()));
            }
            size++;
        } else if (logLines < MAX_LOG_LINES && isNearFailure(nanos)) {
            logLines++;
            add(new Entry(nanos, Kind.LOG, source, line));
        }
    }

    /** Describes an observation in one line. */
    private static Entry entry(long nanos, Observation seen) {
        if (seen instanceof LogLine line) {
            return new Entry(nanos, Kind.LOG, line.node() + "/" + line.service(), line.text());
        } else if (seen instanceof Step step) {
            Kind kind = step.stage() == StepStage.FAILED ? Kind.FAILURE : Kind.STEP;
            String error = step.error().map(text -> ": " + text).orElse("");
            return new Entry(nanos, kind, "step " + Words.of(step.stage()), step.description() + error);
        } else if (seen instanceof Check check) {
            return result(
                    nanos, check.passed(), check.passed() ? "check held" : "check did not hold", Words.describe(check));
        } else if (seen instanceof HistoryJudged judged) {
            String words = judged.name() + ": " + judged.reason();
            return result(nanos, judged.verdict() != Verdict.FAILED, "history " + Words.of(judged.verdict()), words);
        } else if (seen instanceof Promised promised) {
            String words =
                    String.join(": ", promised.mode() + ", " + promised.disturbance(), promised.must(), promised.saw());
            return result(nanos, promised.held(), promised.held() ? "promise kept" : "promise broken", words);
        } else if (seen instanceof JobTried tried) {
            String words = tried.disturbance() + ": " + tried.reason();
            return result(nanos, tried.verdict() != Verdict.FAILED, "job trial " + Words.of(tried.verdict()), words);
        } else if (seen instanceof Observation.Diagnosed diagnosed) {
            String words =
                    diagnosed.diagnosis().worst().map(ProblemWords::title).orElse("no problem was found");
            return new Entry(nanos, Kind.STATE, "diagnosis", words);
        } else if (seen instanceof Fault fault) {
            String detail = fault.detail().map(text -> ": " + text).orElse("");
            String stage = fault.id() + " "
                    + FaultReport.word(fault.stage(), fault.detail().orElse(""));
            return new Entry(nanos, Kind.FAULT, stage, String.join(", ", fault.targets()) + detail);
        } else if (seen instanceof Measurement measured) {
            return new Entry(nanos, Kind.MEASUREMENT, Words.name(measured.name()), Words.amount(measured));
        } else if (seen instanceof RunStarted started) {
            return new Entry(nanos, Kind.STEP, RUN, "started: " + started.command());
        } else if (seen instanceof RunFinished finished) {
            Kind kind = finished.verdict() == Verdict.PASSED ? Kind.STEP : Kind.FAILURE;
            return new Entry(nanos, kind, RUN, Words.of(finished.verdict()) + ": " + finished.reason());
        } else if (seen instanceof TestEnded test) {
            return new Entry(nanos, test.aborted() ? Kind.STEP : Kind.FAILURE, RUN, words(test));
        } else if (seen instanceof Placed placed) {
            return new Entry(nanos, Kind.STEP, RUN, "cluster on " + placed.where());
        } else if (seen instanceof StockDifference difference) {
            return new Entry(nanos, Kind.STEP, RUN, Words.describe(difference));
        } else if (seen instanceof Observation.NodesNamed named) {
            return new Entry(nanos, Kind.STEP, named.word(), "stands for " + String.join(", ", named.nodes()));
        } else if (seen instanceof Observation.CommandOutput printed) {
            String lines = Stream.concat(printed.output().stream(), printed.errors().stream())
                    .collect(Collectors.joining("\n"));
            return new Entry(nanos, Kind.STEP, printed.node(), "exit code " + printed.exitCode() + "\n" + lines);
        } else if (seen instanceof Phase phase) {
            return new Entry(nanos, Kind.STEP, "phase", phase.name());
        } else if (seen instanceof Request request) {
            String words =
                    request.operation() + request.key().map(key -> " " + key).orElse("") + " at "
                            + request.target() + ": " + request.error().orElse("no answer") + " after "
                            + request.latency().toMillis() + " ms ("
                            + (request.outcome() == Outcome.INFO ? "may have happened" : "did not happen") + ")";
            return new Entry(nanos, Kind.REQUEST, request.client(), words);
        } else if (seen instanceof NodeState state) {
            return new Entry(nanos, Kind.STATE, Words.source(state), Words.of(state.state()));
        } else if (seen instanceof LeaderChanged change) {
            String term = change.term().map(number -> ", term " + number).orElse("");
            String words = "leader: " + change.leader().orElse("none") + term + Words.seenBy(change.seenBy());
            return new Entry(nanos, Kind.STATE, Words.of(change.system()), words);
        } else if (seen instanceof MembersChanged change) {
            String words = "members: " + change.members() + Words.seenBy(change.seenBy());
            return new Entry(nanos, Kind.STATE, Words.of(change.system()), words);
        } else if (seen instanceof NodeRegistered node) {
            return new Entry(nanos, Kind.STATE, node.node(), "in Nomad: " + Words.status(node));
        } else if (seen instanceof AllocationChanged change) {
            String words = change.allocation() + " on " + change.node() + ": " + change.clientStatus() + ", desired "
                    + change.desiredStatus();
            return new Entry(nanos, Kind.STATE, change.job() + "/" + change.group(), words);
        } else if (seen instanceof DeploymentChanged change) {
            String words = "deployment " + change.status() + ": " + change.description();
            return new Entry(nanos, Kind.STATE, change.job() + " version " + change.jobVersion(), words);
        }
        Unknown unknown = (Unknown) seen;
        return new Entry(nanos, Kind.STATE, unknown.type(), String.valueOf(unknown.fields()));
    }

    private static Entry result(long nanos, boolean good, String source, String words) {
        return new Entry(nanos, good ? Kind.CHECK : Kind.FAILURE, source, words);
    }

    private void addFailures(long nanos, Observation seen) {
        if (seen instanceof Check check && !check.passed()) {
            String expected = check.expected().map(text -> "expected " + text).orElse("");
            String actual = check.actual()
                    .map(text -> (expected.isEmpty() ? "" : ", but was ") + text.strip())
                    .orElse("");
            addFailure(nanos, "check did not hold: " + Words.name(check), expected + actual);
        } else if (seen instanceof Step step && step.stage() == StepStage.FAILED) {
            addFailure(nanos, "step failed: " + step.description(), step.error().orElse(""));
        } else if (seen instanceof HistoryJudged judged && judged.verdict() == Verdict.FAILED) {
            for (HistoryJudged.Window window : judged.windows()) {
                // At the time of the window's last request; the history was judged later.
                long last = window.operations().stream()
                        .mapToLong(HistoryJudged.Asked::startNanos)
                        .max()
                        .orElse(nanos);
                String key = window.key().map(name -> "key " + name + ": ").orElse("");
                addFailure(last, HISTORY + judged.name(), key + window.reason());
            }
            if (judged.windows().isEmpty()) {
                addFailure(nanos, HISTORY + judged.name(), judged.reason());
            }
        } else if (seen instanceof Promised promised && !promised.held()) {
            String what = "promise broken: " + promised.mode() + ", " + promised.disturbance();
            addFailure(nanos, what, promised.must() + "; seen: " + promised.saw());
        } else if (seen instanceof JobTried tried && tried.verdict() == Verdict.FAILED) {
            addFailure(nanos, "the job did not survive: " + tried.disturbance(), tried.reason());
        } else if (seen instanceof TestEnded test) {
            addInFull(nanos, words(test), test.stackTrace());
        } else if (seen instanceof RunFinished finished && finished.verdict() != Verdict.PASSED && failures.isEmpty()) {
            // Usually the run ended because of a failure that is already listed.
            addFailure(nanos, Words.ENDED, finished.reason());
        }
    }

    private static String words(TestEnded test) {
        // Its simple name and its message, in one line.
        String exception = test.stackTrace()
                .lines()
                .takeWhile(line -> !line.startsWith("\t"))
                .collect(Collectors.joining(" "))
                .replaceFirst("^[\\w.]*\\.", "")
                .replaceAll("\\s+", " ")
                .strip();
        return test.test()
                + (test.aborted() ? " was skipped" : " failed")
                + test.location().map(line -> " at " + line).orElse("") + ": " + exception;
    }

    private void addFailure(long nanos, String what, String why) {
        addInFull(nanos, what, Words.shortened(why, MAX_REASON));
    }

    private void addInFull(long nanos, String what, String why) {
        if (failureTimes.size() < MAX_FAILURES) {
            failureTimes.add(nanos);
        }
        String reason = failureBytes < MAX_BYTES_IN_FULL ? why : Words.shortened(why, MAX_BRIEF_REASON);
        Failure failure = new Failure(nanos, what, reason);
        int more = FAILURE_MARKUP_BYTES + Words.bytes(failure.what()) + Words.bytes(failure.why());
        if (failures.size() < MAX_FAILURES && failureBytes + more <= MAX_FAILURE_BYTES) {
            failures.add(failure);
            failureBytes += more;
        } else {
            failuresLeftOut++;
        }
    }

    List<Failure> failures() {
        return List.copyOf(failures);
    }

    int failuresLeftOut() {
        return failuresLeftOut;
    }

    private void add(Entry entry) {
        size++;
        if (isFrequent(entry)) {
            frequent.addLast(entry);
            if (frequent.size() > MAX_KEPT) {
                Entry oldest = frequent.removeFirst();
                if (isNearFailure(oldest.nanos()) && kept.size() < 2 * MAX_KEPT) {
                    kept.add(oldest);
                }
            }
        } else if (entry.kind() == Kind.FAILURE ? failed++ < MAX_SHOWN : kept.size() < 2 * MAX_KEPT) {
            // More failures than that can never be shown.
            kept.add(entry);
        }
    }

    private static boolean isFrequent(Entry entry) {
        return entry.kind() == Kind.LOG || entry.kind() == Kind.REQUEST;
    }

    private boolean isNearFailure(long nanos) {
        return distanceToFailure(nanos) <= NEAR_NANOS;
    }

    /** The time between this moment and the nearest failure; {@link Long#MAX_VALUE} if nothing failed. */
    private long distanceToFailure(long nanos) {
        Long before = failureTimes.floor(nanos);
        Long after = failureTimes.ceiling(nanos);
        return Math.min(
                before == null ? Long.MAX_VALUE : nanos - before, after == null ? Long.MAX_VALUE : after - nanos);
    }

    /** The number of events, including those that the report has no room for. */
    int size() {
        return size;
    }

    /** The entries that the report has room for, in the order of time. */
    List<Entry> entries() {
        // Each entry is ranked once, because a sort compares it with many others.
        List<Entry> byRank = Stream.concat(kept.stream(), frequent.stream())
                .map(this::ranked)
                .sorted(Comparator.comparingInt(Ranked::rank).thenComparingLong(Ranked::distance))
                .map(Ranked::entry)
                .toList();
        List<Entry> shown = new ArrayList<>();
        int bytes = 0;
        for (Entry entry : byRank) {
            bytes += MARKUP_BYTES + Words.bytes(entry.text()) + Words.bytes(entry.source());
            if (shown.size() == MAX_SHOWN || bytes > MAX_BYTES) {
                break;
            }
            shown.add(entry);
        }
        shown.sort(Comparator.comparingLong(Entry::nanos));
        return shown;
    }

    private record Ranked(Entry entry, int rank, long distance) {}

    private Ranked ranked(Entry entry) {
        Long command = commandTimes.floor(entry.nanos());
        if (command != null) {
            int rank = switch (entry.kind()) {
                case REQUEST -> 5;
                case LOG -> ROUTINE.matcher(entry.text()).find() ? 4 : 3;
                case FAILURE, FAULT -> 0;
                default -> 1;
            };
            return new Ranked(entry, rank, entry.nanos() - command);
        }
        long distance = distanceToFailure(entry.nanos());
        int rank = entry.kind() == Kind.FAILURE ? 0 : distance <= NEAR_NANOS ? 1 : isFrequent(entry) ? 3 : 2;
        return new Ranked(entry, rank, distance);
    }
}
