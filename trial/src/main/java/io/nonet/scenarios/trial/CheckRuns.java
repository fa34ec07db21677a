package io.nonet.scenarios.trial;

import static java.util.Objects.requireNonNullElse;

import io.nonet.chaos.workload.RepeatedWork;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.trial.JobCheck.Moment;
import io.nonet.scenarios.trial.JobCheck.Phase;
import io.nonet.scenarios.workload.Polling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the user's check around one disturbance. Without a check it does nothing. */
final class CheckRuns implements AutoCloseable {
    /** A service may pass its health check long before it is ready. */
    static final Duration WARM_UP = Duration.ofMinutes(1);

    /** After a warm-up, the other instances may need a little longer than the one that passed. */
    private static final Duration WARM_FOR = Duration.ofSeconds(3);

    private static final Duration LONGEST_RUN = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Optional<JobCheck> check;
    private final Function<Phase, Moment> moments;
    private final Timeline timeline;
    private final Waits waits;
    private final List<Run> during = new CopyOnWriteArrayList<>();
    private @Nullable RepeatedWork repeating;
    private volatile boolean isRunning;
    private volatile boolean isEnding;
    private volatile Optional<String> lastError = Optional.empty();

    /**
     * One run of the check.
     *
     * @param error why it failed; empty if it passed
     */
    record Run(long start, Optional<String> error) {}

    CheckRuns(Optional<JobCheck> check, Function<Phase, Moment> moments, Timeline timeline) {
        this.check = check;
        this.moments = moments;
        this.timeline = timeline;
        this.waits = new Waits(timeline);
    }

    boolean exists() {
        return check.isPresent();
    }

    /** Why the latest run failed; empty if it passed, or there was none. */
    Optional<String> lastError() {
        return lastError;
    }

    /** Runs the check until it passes. Returns why it still fails after a minute; empty if it passed. */
    Optional<String> before() {
        if (!exists() || once(Phase.BEFORE).error().isEmpty()) {
            return Optional.empty();
        }
        return waits.until("your check passes before the disturbance", WARM_UP, WARM_FOR, () -> run(Phase.BEFORE)
                .error());
    }

    private Run once(Phase phase) {
        String what = "wait for your check " + phase.name().toLowerCase(Locale.ROOT) + " the disturbance";
        return new Story(timeline).await(what, LONGEST_RUN, () -> run(phase));
    }

    /** Begins to run the check again and again. Safe to repeat. */
    void begin() {
        if (exists() && repeating == null) {
            isEnding = false;
            repeating = RepeatedWork.start(PAUSE, List.of(() -> {
                if (!isEnding) {
                    during.add(run(Phase.DURING));
                }
            }));
        }
    }

    /** Waits until the check has run at least once since {@link #begin}. */
    void awaitRun() {
        RepeatedWork work = repeating;
        if (work != null && during.isEmpty()) {
            waits.forCluster(
                    "your check has run during the disturbance", LONGEST_RUN.plus(Polling.SOON), Waits.that(() -> {
                        work.requireGoing();
                        return !during.isEmpty();
                    }));
        }
    }

    /** The finished runs that began in this time of the disturbance. */
    List<Run> between(long from, long to) {
        return during.stream()
                .filter(run -> run.start() >= from && run.start() < to)
                .toList();
    }

    /** Ends the runs during the disturbance, and waits for the last. */
    void end() {
        isEnding = true;
        if (isRunning) {
            waits.forCluster("your check has ended", LONGEST_RUN.plus(Polling.SOON), Waits.that(() -> !isRunning));
        }
        close();
    }

    /**
     * Runs the check after the disturbance, and judges all runs. A run that fails is repeated only while an outage goes on that the user
     * accepts: a service may be healthy long before it is ready.
     *
     * @param times how often it must pass in a row
     * @param mayFail whether the check may fail for an acceptable time
     */
    List<Finding> after(int times, boolean mayFail, Limits limits) {
        if (!exists()) {
            return List.of();
        }
        List<Run> after = new ArrayList<>(List.of(once(Phase.AFTER)));
        Optional<Duration> rest = failingSince(during)
                .filter(any -> mayFail && lastError.isPresent())
                .flatMap(since -> limits.maxOutage().map(limit -> limit.minus(timeline.since(since))))
                .filter(time -> !time.isNegative());
        rest.ifPresent(limit -> waits.until("your check passes after the disturbance", limit, () -> {
            after.add(run(Phase.AFTER));
            return lastError;
        }));
        for (int time = 1; time < times && lastError.isEmpty(); time++) {
            after.add(once(Phase.AFTER));
        }
        return judge(during, after, mayFail, limits);
    }

    /** The same after a disturbance during which the check may have failed for any time. */
    List<Finding> afterOutage(int times) {
        List<Finding> findings = new ArrayList<>();
        long failed = during.stream().filter(run -> run.error().isPresent()).count();
        if (failed > 0) {
            findings.add(Findings.note(
                    "check-failed",
                    "your check failed in " + failed + " of " + during.size() + " runs before the jobs were back"));
        }
        during.clear();
        findings.addAll(after(times, true, Limits.DEFAULT));
        return findings;
    }

    /** The start of the first of the runs at the end that all failed; empty if the last one passed. */
    private static Optional<Long> failingSince(List<Run> runs) {
        Optional<Long> since = Optional.empty();
        for (Run run : runs) {
            since = run.error().isEmpty() ? Optional.empty() : Optional.of(since.orElse(run.start()));
        }
        return since;
    }

    static List<Finding> judge(List<Run> during, List<Run> after, boolean mayFail, Limits limits) {
        List<Finding> findings = new ArrayList<>();
        Optional<String> atLast = after.get(after.size() - 1).error();
        atLast.ifPresent(error ->
                findings.add(Findings.failure("check-failed", "your check failed after the disturbance: " + error)));
        List<Run> all = Stream.concat(during.stream(), atLast.isEmpty() ? after.stream() : Stream.empty())
                .toList();
        List<String> errors = all.stream().flatMap(run -> run.error().stream()).toList();
        if (errors.isEmpty()) {
            return findings;
        }
        Duration longest = longestFailure(all);
        boolean neverPassed = limits.maxOutage().isEmpty()
                && during.stream().allMatch(run -> run.error().isPresent());
        boolean tooLong = longest.compareTo(limits.acceptableOutage()) > 0;
        String text =
                "your check failed in %d of %d runs before the jobs were back, for %s in a row%s. The first time: %s"
                        .formatted(
                                errors.size(),
                                all.size(),
                                Words.seconds(longest),
                                mayFail && tooLong ? limits.tooLong() : "",
                                errors.get(0));
        findings.add(
                !mayFail || neverPassed || tooLong
                        ? Findings.failure("check-failed", text, longest)
                        : Findings.note("check-failed", text, longest));
        return findings;
    }

    /** The longest time from the start of a run that failed to that of the last one in a row. A run may take long to give up. */
    private static Duration longestFailure(List<Run> runs) {
        return Duration.ofNanos(IntStream.range(0, runs.size())
                .mapToLong(i -> failingSince(runs.subList(0, i + 1))
                        .map(since -> runs.get(i).start() - since)
                        .orElse(0L))
                .max()
                .orElse(0));
    }

    private Run run(Phase phase) {
        long start = timeline.nanos();
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            check.orElseThrow().check(moments.apply(phase));
            return true;
        });
        Thread thread = new Thread(task, "nonet-check");
        thread.setDaemon(true);
        Optional<String> error = Optional.empty();
        isRunning = true;
        try {
            thread.start();
            task.get(LONGEST_RUN.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            error = Optional.of("it did not end within " + LONGEST_RUN.toSeconds() + " s");
        } catch (ExecutionException e) {
            Throwable cause = requireNonNullElse(e.getCause(), e);
            if (cause instanceof EnvironmentUnusableException || cause instanceof MachineException) {
                throw new InconclusiveException("Nonet cannot run your check: " + Story.reason(cause));
            }
            error = Optional.of(timeline.redaction().apply(Story.reason(cause)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InconclusiveException("interrupted");
        } finally {
            task.cancel(true);
            isRunning = false;
        }
        lastError = error;
        return new Run(start, error);
    }

    @Override
    public void close() {
        RepeatedWork work = repeating;
        repeating = null;
        if (work != null) {
            work.close();
        }
    }
}
