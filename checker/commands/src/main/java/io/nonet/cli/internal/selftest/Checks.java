package io.nonet.cli.internal.selftest;

import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.cli.internal.selftest.Result.Status;
import io.nonet.junit.Story;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.versions.internal.VersionFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Runs the checks of {@code nonet selftest} one after the other as recorded steps, and keeps their results. One that fails does not end the
 * others.
 */
final class Checks {
    /** The advice of an answer that lacks a field. */
    private static final String RUN_THIS = " Run nonet selftest to see what works with it.";

    final List<Result> results = new ArrayList<>();

    private final Timeline timeline;
    private final Consumer<String> progress;
    private Runnable repair = () -> {};
    /** Why no more checks can run; empty while they can. */
    private Optional<String> obstacle = Optional.empty();

    /** Ends a check with another result than works or fails. */
    static final class Ended extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final Status status;

        Ended(Status status, String detail) {
            super(detail);
            this.status = status;
        }
    }

    Checks(Timeline timeline, Consumer<String> progress) {
        this.timeline = timeline;
        this.progress = progress;
    }

    /** Sets what makes the cluster usable again after a check has failed. */
    void repairWith(Runnable action) {
        repair = action;
    }

    /** Leaves all further checks untried. */
    void giveUp(String why) {
        obstacle = Optional.of(why);
    }

    /**
     * Runs a check, and returns whether it works.
     *
     * @param check returns what it saw, or throws what went wrong
     */
    boolean attempt(String id, Supplier<String> check) {
        if (obstacle.isPresent()) {
            results.add(new Result(id, Status.NOT_TRIED, obstacle.get(), Duration.ZERO));
            return false;
        }
        long start = timeline.nanos();
        progress.accept(String.format(Locale.ROOT, "%7.2f s  %s …", start / 1e9, id));
        Status status = Status.WORKS;
        String detail;
        try {
            detail = new Story(timeline).step(id, "try " + id, check);
        } catch (RuntimeException | AssertionError e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            status = e instanceof Ended ended
                    ? ended.status
                    : e instanceof UnsupportedFaultException ? Status.NOT_TRIED : Status.FAILS;
            detail = FailureWords.reason(e).replace(RUN_THIS, "").strip();
            progress.accept("           " + status.word() + ": "
                    + timeline.redaction().apply(detail.lines().findFirst().orElse("")));
        }
        results.add(new Result(id, status, detail, timeline.since(start)));
        if (status == Status.FAILS) {
            repairAfter(id);
        }
        return status == Status.WORKS;
    }

    private void repairAfter(String id) {
        try {
            repair.run();
        } catch (RuntimeException e) {
            giveUp("the cluster did not recover from " + id);
        }
    }

    /** Looks whether a version behaves as a row of the table says. */
    void compare(String name, VersionFact fact, String version, BooleanSupplier behavesSo) {
        attempt("fact/" + name, () -> {
            boolean seen = behavesSo.getAsBoolean();
            if (seen == fact.holdsFor(version)) {
                return (seen ? "as expected, it " : "as expected, it is not like " + fact.versions() + ", which ")
                        + fact.behaviour();
            }
            throw new Ended(
                    Status.DIFFERS,
                    seen
                            ? fact.about(version) + " Nonet expects that only of " + fact.versions() + "."
                            : "By Nonet's table, " + fact.about(version) + " This program does not.");
        });
    }

    /** Fails a check unless a condition holds. */
    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new AssertionError(otherwise);
        }
    }

    /** Polls until a value fits, and returns it. At the limit the failure has the last value. */
    static <T> T await(String what, Duration limit, Callable<T> value, Predicate<T> fits) {
        AtomicReference<String> last = new AtomicReference<>("no answer");
        try {
            return Polling.await(what, limit)
                    .pollInterval(Duration.ofMillis(200))
                    .until(value, seen -> {
                        last.set(String.valueOf(seen));
                        return fits.test(seen);
                    });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "Waited in vain for " + limit.toSeconds() + " s until " + what + "; last seen: " + last.get(), e);
        }
    }
}
