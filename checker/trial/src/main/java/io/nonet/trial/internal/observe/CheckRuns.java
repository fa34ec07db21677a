package io.nonet.trial.internal.observe;

import static java.util.Objects.requireNonNullElse;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.junit.Story;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.scenarios.trial.JobCheck.Moment;
import io.nonet.scenarios.trial.JobCheck.Phase;
import io.nonet.scenarios.workload.Polling;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.CheckRecord;
import io.nonet.trial.internal.round.CheckRecord.Run;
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
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the user's own check ({@code --check}) before, during and after one disturbance. Without a check it does nothing. */
public final class CheckRuns implements AutoCloseable {
    /** A service may pass its health check long before it is ready. */
    public static final Duration WARM_UP = Duration.ofMinutes(1);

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
    /** When the latest fault took effect, on the timeline. */
    private long since;

    private boolean runsDuring = true;
    private volatile boolean isRunning;
    private volatile boolean isEnding;
    private volatile Optional<String> lastError = Optional.empty();

    public CheckRuns(Optional<JobCheck> check, Function<Phase, Moment> moments, Timeline timeline) {
        this.check = check;
        this.moments = moments;
        this.timeline = timeline;
        this.waits = new Waits(timeline);
    }

    /** Runs the check only before and after the disturbance, for work that is unfinished during it. */
    public void onlyBeforeAndAfter() {
        runsDuring = false;
    }

    public boolean exists() {
        return check.isPresent();
    }

    /** Runs the check until it passes. Returns why it still fails after a minute; empty if it passed. */
    public Optional<String> before() {
        if (!exists() || once(Phase.BEFORE).error().isEmpty()) {
            return Optional.empty();
        }
        return waits.until(
                "your check passes before the disturbance",
                WARM_UP,
                WARM_FOR,
                () -> run(Phase.BEFORE).error());
    }

    private Run once(Phase phase) {
        String what = "wait for your check " + phase.name().toLowerCase(Locale.ROOT) + " the disturbance";
        return new Story(timeline).await(what, LONGEST_RUN, () -> run(phase));
    }

    /** Call it whenever a fault takes effect. Begins to run the check again and again, unless it runs already. */
    public void begin() {
        since = timeline.nanos();
        if (exists() && runsDuring && repeating == null) {
            isEnding = false;
            repeating = RepeatedWork.start(PAUSE, List.of(() -> {
                if (!isEnding) {
                    during.add(run(Phase.DURING));
                }
            }));
        }
    }

    /** Waits until a whole run of the check has taken place since the latest {@link #begin}. */
    public void awaitRun() {
        RepeatedWork work = repeating;
        BooleanSupplier hasRun = () -> !between(since, Long.MAX_VALUE).isEmpty();
        if (work != null && !hasRun.getAsBoolean()) {
            // One that began earlier may have to end first.
            Duration limit = LONGEST_RUN.multipliedBy(2).plus(Polling.SOON);
            waits.forCluster("your check has run during the disturbance", limit, Waits.that(() -> {
                work.requireGoing();
                return hasRun.getAsBoolean();
            }));
        }
    }

    /** Waits until the check passes again, or has failed for longer than this. */
    public void awaitPass(Duration accepted) {
        BooleanSupplier isDecided = () -> CheckRecord.failingSince(List.copyOf(during))
                .map(first ->
                        !between(first + accepted.toNanos() + 1, Long.MAX_VALUE).isEmpty())
                .orElse(true);
        if (repeating != null && !isDecided.getAsBoolean()) {
            waits.until("your check passes again", accepted.plus(LONGEST_RUN.multipliedBy(2)), Waits.that(isDecided));
        }
    }

    /** The finished runs that began in this time of the disturbance. */
    public List<Run> between(long from, long to) {
        return during.stream()
                .filter(run -> run.start() >= from && run.start() < to)
                .toList();
    }

    /** Ends the runs during the disturbance, and waits for the last. */
    public void end() {
        isEnding = true;
        if (isRunning) {
            waits.forCluster("your check has ended", LONGEST_RUN.plus(Polling.SOON), Waits.that(() -> !isRunning));
        }
        close();
    }

    /**
     * Runs the check after the disturbance, and returns all its runs; empty without a check. A run that fails is repeated only while an
     * outage goes on that the user accepts: a service may be healthy long before it is ready.
     *
     * @param times how often it must pass in a row
     * @param accepted how long it may fail in all; empty if it must pass at once
     */
    public Optional<CheckRecord> after(int times, Optional<Duration> accepted) {
        if (!exists()) {
            return Optional.empty();
        }
        List<Run> after = new ArrayList<>(List.of(once(Phase.AFTER)));
        Optional<Duration> rest = CheckRecord.failingSince(during)
                .filter(any -> lastError.isPresent())
                .flatMap(since -> accepted.map(limit -> limit.minus(timeline.since(since))))
                .filter(time -> !time.isNegative());
        rest.ifPresent(limit -> waits.until("your check passes after the disturbance", limit, () -> {
            after.add(run(Phase.AFTER));
            return lastError;
        }));
        for (int time = 1; time < times && lastError.isEmpty(); time++) {
            after.add(once(Phase.AFTER));
        }
        return Optional.of(new CheckRecord(during, after));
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
                throw new InconclusiveException("Nonet cannot run your check: " + FailureWords.reason(cause));
            }
            error = Optional.of(timeline.redaction().apply(FailureWords.reason(cause)));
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
