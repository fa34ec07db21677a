package io.nonet.histories.internal.command;

import io.nonet.chaos.internal.schedule.Nemesis;
import io.nonet.chaos.internal.schedule.Overlaps;
import io.nonet.chaos.internal.schedule.Schedule;
import io.nonet.chaos.internal.schedule.ScheduleEvent.What;
import io.nonet.chaos.internal.schedule.ScheduleFile;
import io.nonet.chaos.internal.schedule.ScheduleResult;
import io.nonet.chaos.internal.schedule.Shrinker;
import io.nonet.chaos.internal.schedule.Shrinker.Shrunk;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cli.internal.host.UserShell;
import io.nonet.cli.internal.launch.RunVerdict;
import io.nonet.cli.internal.test.CheckShell;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.operation.OperationCall;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.histories.internal.command.TortureOutcome.Failure;
import io.nonet.histories.internal.command.TortureOutcome.WorkloadResult;
import io.nonet.histories.internal.history.HistoryException;
import io.nonet.histories.internal.judge.Budget;
import io.nonet.histories.internal.judge.Judgement;
import io.nonet.histories.internal.workload.RunningWorkload;
import io.nonet.histories.internal.workload.Workload;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.Repair;
import io.nonet.reports.model.internal.Words;
import io.nonet.support.internal.MessageText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs schedules of faults on one cluster, each with the workload and the user's check, and prints what happens. If interrupted, stops the
 * workload and heals everything.
 */
final class TortureRunner implements AutoCloseable {
    /** The most runs of a search for a smaller schedule. Each takes about a minute. */
    private static final int MOST_ATTEMPTS = 40;
    /** The time for enough requests before the first fault: ten times what they take without faults. */
    private static final Duration WARM_UP = Duration.ofMinutes(1);

    private static final Duration POLL = Duration.ofMillis(100);
    /** The limits for judging a history. */
    private static final Duration JUDGE_LIMIT = Duration.ofMinutes(1);

    private static final long JUDGE_BYTES = 256L << 20;

    /**
     * What was expected instead of each event that is a failure, for a check on the timeline. Without it a fault that was not injected
     * would not be recorded.
     */
    private static final Map<What, String> EXPECTED = Map.of(
            What.VACUOUS, "it takes effect", What.NOT_INJECTED, "it is injected", What.NOT_HEALED, "it is healed");

    private final CliContext context;
    private final Terminal terminal;
    private final RunningCluster cluster;
    private final RunRecord record;
    private final Timeline timeline;

    private final @Nullable Workload workload;
    private final @Nullable String check;
    private final Optional<String> healCommand;
    private final Nemesis nemesis;
    private volatile @Nullable RunningWorkload runningWorkload;
    private volatile @Nullable Process runningCheck;
    /** The number of smaller schedules that {@link #shrink} has run. */
    private int smallerRuns;
    /** Whether {@link #shrink} has given up, since the cluster was not ready for the next run in time. */
    private boolean givenUp;

    final InterruptHandler handler;

    /**
     * Starts to handle interrupts.
     *
     * @param workload what clients do during the faults; null for none
     * @param check a shell command that exits with 0 if all is well; null for none
     * @param healCommand the command for the user to heal what could not be healed; empty if the cluster is removed afterwards
     */
    TortureRunner(
            CliContext context,
            RunningCluster cluster,
            RunRecord record,
            @Nullable Workload workload,
            @Nullable String check,
            Optional<String> healCommand) {
        this.context = context;
        this.terminal = context.terminal();
        this.cluster = cluster;
        this.record = record;
        this.timeline = record.timeline();
        this.workload = workload;
        this.check = check;
        this.healCommand = healCommand;
        this.nemesis = Nemesis.on(cluster);
        this.handler = new InterruptHandler(signal -> stop());
    }

    @Override
    public void close() {
        handler.close();
    }

    private void stop() {
        stopCheck();
        // Before all else, which their load would slow down.
        Optional.ofNullable(runningWorkload).ifPresent(RunningWorkload::stopCalls);
        healCommand.ifPresent(this::healAll);
        RunVerdict.finish(record, Verdict.INCONCLUSIVE, "interrupted", terminal);
    }

    private void healAll(String command) {
        terminal.say("nonet: interrupted; healing everything ...");
        List<String> left = nemesis.stop();
        left.forEach(problem -> terminal.say("nonet: not healed: " + problem));
        terminal.say(left.isEmpty() ? "nonet: all faults are healed" : "nonet: heal the rest: " + command);
        RunningWorkload running = runningWorkload;
        if (running != null) {
            terminal.say("nonet: stopping the workload ...");
            running.close();
            terminal.say("nonet: the workload is stopped");
        }
    }

    /** Runs a schedule once, with the workload and the check. */
    TortureOutcome run(Schedule schedule) {
        if (workload == null) {
            ScheduleResult result = injectFaults(schedule);
            return new TortureOutcome(result, Optional.empty(), runCheck(result));
        }
        try (RunningWorkload running = new RunningWorkload(
                workload, cluster, cluster.machines(), cluster.systems(), new Random(schedule.seed()))) {
            runningWorkload = running;
            awaitRequests(running, workload.floor());
            terminal.print("workload " + workload.word() + ": "
                    + MessageText.count(running.acknowledgedSince(running.prefix(), 0), "request")
                    + " succeeded before the first fault");
            ScheduleResult result = injectFaults(schedule);
            WorkloadResult judged = judge(running, workload, result.unready().isEmpty());
            handler.blockIfEnding();
            return new TortureOutcome(result, Optional.of(judged), runCheck(result));
        }
    }

    /** Waits until enough requests have succeeded, but no longer than {@link #WARM_UP}. */
    private void awaitRequests(RunningWorkload running, long floor) {
        try {
            Waiting.await("enough requests")
                    .pollInterval(POLL)
                    .atMost(WARM_UP)
                    .until(() -> running.acknowledgedSince(running.prefix(), 0) >= floor);
        } catch (ConditionTimeoutException e) {
            // The result of the workload will say that there were too few requests.
        }
    }

    /**
     * Ends the workload, and checks what its clients saw for consistency violations.
     *
     * @param ready whether the cluster is ready, so that the clients can read the final state
     */
    private WorkloadResult judge(RunningWorkload running, Workload kind, boolean ready) {
        terminal.say("nonet: waiting for the last results of the workload ...");
        Optional<String> unsettled = ready ? running.settle() : Optional.of("the cluster is not ready");
        running.close();
        WorkloadResult result;
        try {
            Judgement judgement = running.judge(new Budget(timeline::nanos, JUDGE_LIMIT, JUDGE_BYTES));
            result = WorkloadResult.of(kind, running.history(), judgement, running.load(), unsettled);
        } catch (HistoryException e) {
            result = new WorkloadResult(
                    Optional.of(Failure.TOO_FEW_REQUESTS),
                    "no usable history: " + e.getMessage(),
                    WorkloadResult.lines(running.load()));
        }
        result.lines().forEach(terminal::print);
        // Without a decision nothing was checked; the run's verdict says why.
        if (result.failure().isEmpty() || result.failure().get() == Failure.VIOLATION) {
            timeline.record(Check.of(
                    "workload " + kind.word() + ": clients saw no consistency violation",
                    result.failure().isEmpty(),
                    "ok",
                    result.reason()));
        }
        return result;
    }

    private ScheduleResult injectFaults(Schedule schedule) {
        String step =
                "run a schedule of " + MessageText.count(schedule.entries().size(), "fault");
        long start = timeline.nanos();
        timeline.record(Step.started(step));
        ScheduleResult result = nemesis.run(schedule, OperationCall.RECOVERY, event -> {
            handler.blockIfEnding();
            terminal.print(TortureOutcome.line(event));
            Optional.ofNullable(EXPECTED.get(event.what()))
                    .map(expected ->
                            Check.of(TortureOutcome.words(event.entry().fault()), false, expected, event.words()))
                    .ifPresent(timeline::record);
        });
        handler.blockIfEnding();
        timeline.record(Step.finished(step, timeline.since(start)));
        result.leftovers().forEach(left -> terminal.print("NOT HEALED: " + left));
        if (result.unready().isEmpty() && Repair.wasPerformedSince(timeline, start)) {
            terminal.print("all faults are healed; the cluster was ready again only with Nonet's help");
            return result;
        }
        String after = " after " + Words.seconds(result.recovery().toNanos());
        timeline.record(Check.of(
                "the cluster is ready again within "
                        + cluster.systems().withSlack(OperationCall.RECOVERY).toSeconds() + " s",
                result.unready().isEmpty(),
                "no problems",
                (result.unready().isEmpty() ? "no problems" : String.join("; ", result.unready())) + after));
        if (result.unready().isEmpty()) {
            terminal.print("all faults are healed; the cluster was ready again" + after);
        } else {
            terminal.print("NOT READY AGAIN" + after + ":");
            result.unready().forEach(problem -> terminal.print("  " + problem));
        }
        return result;
    }

    /** Runs the user's check; returns its exit code. Empty if there is none, or if the cluster is not ready for it. */
    private OptionalInt runCheck(ScheduleResult result) {
        if (check == null || !result.unready().isEmpty()) {
            return OptionalInt.empty();
        }
        int code = exitCode(check);
        handler.blockIfEnding();
        timeline.record(Check.of("the check succeeds: " + check, code == 0, "exit code 0", "exit code " + code));
        terminal.print("check: exit code " + code + ": " + check);
        return OptionalInt.of(code);
    }

    /** Runs a shell command with this process's output and without input, connected to the cluster as by {@code nonet env}. */
    private int exitCode(String command) {
        ProcessBuilder shell = new CheckShell(context, command)
                .on(cluster)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        try {
            Process process = CheckShell.start(shell);
            runningCheck = process;
            return process.waitFor();
        } catch (InterruptedException e) {
            stopCheck();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while the check ran: " + command, e);
        }
    }

    /** Ends the check and its child processes, if it is running. */
    private void stopCheck() {
        Process process = runningCheck;
        if (process != null) {
            UserShell.stop(process);
        }
    }

    /**
     * Searches for the smallest schedule that fails in the same way as a run, by running smaller ones. Prints it.
     *
     * @return the file with the smallest schedule; empty if the run fails without faults, too
     */
    Optional<Path> shrink(TortureOutcome failed) {
        Failure failure = failed.failure().orElseThrow();
        Shrunk shrunk = Shrinker.shrink(failed.result().schedule(), smaller -> fails(smaller, failure), MOST_ATTEMPTS);
        handler.blockIfEnding();
        Schedule smallest = shrunk.schedule();
        if (smallest.entries().isEmpty()) {
            terminal.print("smallest schedule: none; the run fails without faults, too");
            return Optional.empty();
        }
        terminal.print("smallest schedule that failed, after trying "
                + MessageText.count(smallerRuns, "smaller one")
                + (shrunk.minimal() && !givenUp
                        ? "; it does not fail without any one of its faults:"
                        : "; there may be smaller ones:"));
        TortureOutcome.plan(smallest).forEach(terminal::print);
        return Optional.of(record.folder().attach("smallest.json", ScheduleFile.text(smallest)));
    }

    /** Runs a smaller schedule once the cluster is ready again; returns whether it fails in the same way. */
    private boolean fails(Schedule smaller, Failure failure) {
        if (givenUp || new Overlaps(cluster.topology()).problem(smaller).isPresent()) {
            return false;
        }
        try {
            cluster.readiness().check().recover(OperationCall.RECOVERY);
        } catch (NotReadyException e) {
            terminal.say("nonet: cannot continue shrinking: " + e.getMessage());
            givenUp = true;
            return false;
        }
        smallerRuns++;
        handler.blockIfEnding();
        terminal.print("shrinking: run " + smallerRuns + " of at most " + MOST_ATTEMPTS + ", with "
                + MessageText.count(smaller.entries().size(), "fault"));
        TortureOutcome outcome = run(smaller);
        boolean same = outcome.failure().filter(failure::equals).isPresent();
        terminal.print(same ? "it still fails: " + failure.words : "it does not fail in this way: " + outcome.reason());
        return same;
    }
}
