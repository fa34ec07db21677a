package io.nonet.cli.internal.test;

import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.host.StepPrinter;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.Phase;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.ObservationListener;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.Verdict;
import io.nonet.reports.internal.html.Survival;
import io.nonet.reports.model.FaultReport;
import io.nonet.reports.model.internal.Words;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.VisibleText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Prints what happens in runs: a line for each step, check, fault and measurement. A wait is announced with its limit. A live terminal
 * shows the current step, which its result overwrites. Safe for use by several threads.
 */
public final class RunProgress implements ObservationListener {
    private static final String CLEAR_LINE = "\r\u001b[K";
    /** A longer line would wrap, and could not be overwritten. */
    private static final int LIVE_WIDTH = 79;

    private final Terminal terminal;
    /** The lines of the steps that are under way, the latest last. */
    private final List<String> currentSteps = new ArrayList<>();

    /** The lines of a run that are only printed if it does not pass. */
    private final List<String> held = new ArrayList<>();

    private final boolean isVerbose;
    private volatile boolean silent;

    public RunProgress(Terminal terminal) {
        this(terminal, true);
    }

    /** @param isVerbose if false, a run that passes shows only its launch, its faults, its warnings and long waits */
    RunProgress(Terminal terminal, boolean isVerbose) {
        this.isVerbose = isVerbose;
        this.terminal = terminal;
    }

    /** Keeps the failures of runs out of the log, since this class prints them. */
    public static void logNoFailures() {
        System.setProperty("org.slf4j.simpleLogger.log.io.nonet.junit.TestRun", "error");
    }

    /** Prints nothing more: after an interrupt, what happens does not belong to the test. */
    public void silence() {
        silent = true;
    }

    /** Returns a listener for one of several runs at once. Their lines begin with a label, and none is overwritten. */
    public ObservationListener labelled(String label) {
        return seen -> seen(label, seen, false);
    }

    @Override
    public void seen(TimedObservation<?> seen) {
        seen("", seen, terminal.live());
    }

    private synchronized void seen(String label, TimedObservation<?> seen, boolean live) {
        Observation observation = seen.observation();
        String time = label + String.format(Locale.ROOT, "%7.2f s  ", seen.nanos() / 1e9);
        if (observation instanceof Step step && step.stage() == StepStage.STARTED) {
            String until = step.limit()
                    .map(limit ->
                            ", at most until " + limit.plusNanos(seen.nanos()).toSeconds() + " s")
                    .orElse("");
            if (live) {
                String line = VisibleText.of(time + step.description());
                int room = LIVE_WIDTH - until.length() - 2;
                currentSteps.add(line.substring(0, Math.min(line.length(), room)) + until + " …");
                draw("");
            } else if (isVerbose && !until.isEmpty()) {
                print(time + step.description() + until + " …");
            }
            return;
        }
        if (observation instanceof Step step && !step.isWarning() && !currentSteps.isEmpty()) {
            currentSteps.removeLast();
        }
        text(observation).map(time::concat).ifPresent(isVerbose ? this::print : held::add);
        if (isVerbose) {
            return;
        }
        headline(seen).ifPresent(text -> print("  " + text));
        if (observation instanceof RunFinished finished && finished.verdict() != Verdict.PASSED) {
            held.forEach(this::print);
        }
    }

    private static Optional<String> headline(TimedObservation<?> seen) {
        Observation observation = seen.observation();
        if (observation instanceof Fault fault && fault.stage() == FaultStage.INJECTED) {
            return Optional.of("fault: " + FaultReport.inWords(fault));
        }
        if (observation instanceof Phase phase && phase.name().equals("ready")) {
            return Optional.of("launched the cluster in " + MessageText.seconds(Duration.ofNanos(seen.nanos())));
        }
        if (observation instanceof Step step && step.isWarning()) {
            return Optional.of("warning: " + step.description());
        }
        return observation instanceof JobTried
                        || StepPrinter.signOfLife(observation).isPresent()
                ? text(observation)
                : Optional.empty();
    }

    /** Prints a line between two steps. */
    public synchronized void say(String line) {
        currentSteps.clear();
        held.clear();
        print(line);
    }

    private void print(String line) {
        if (terminal.live()) {
            draw(VisibleText.ofLines(line) + "\n");
        } else if (!silent) {
            terminal.say(line);
        }
    }

    private void draw(String lines) {
        if (!silent) {
            terminal.draw(CLEAR_LINE + lines + (currentSteps.isEmpty() ? "" : currentSteps.getLast()));
        }
    }

    private static Optional<String> text(Observation observation) {
        if (observation instanceof Step step) {
            String took = step.duration().map(MessageText::seconds).orElse("");
            return Optional.of(step.description() + "  "
                    + step.error()
                            .map(error -> "FAILED after " + took + ": " + error)
                            .orElse(took));
        }
        if (observation instanceof Check check) {
            return Optional.of(check.passed() ? "ok: " + check.name() : "check did not hold: " + check.name());
        }
        if (observation instanceof Fault fault) {
            String stage = fault.stage().name().toLowerCase(Locale.ROOT).replace('_', ' ');
            return Optional.of("fault " + fault.id() + " " + stage
                    + (fault.stage() == FaultStage.INJECTED ? ": " + FaultReport.inWords(fault) : ""));
        }
        if (observation instanceof Measurement measured) {
            return Optional.of(measured.name() + ": " + Words.number(measured.value()) + " " + measured.unit());
        }
        if (observation instanceof JobTried tried) {
            String job =
                    tried.details().map(details -> ", job " + details.job()).orElse("");
            return Optional.of(
                    tried.disturbance() + job + ", survived: " + Survival.word(tried) + " – " + tried.reason());
        }
        if (observation instanceof Phase phase) {
            return Optional.of("[" + phase.name() + "]  " + MessageText.seconds(phase.duration()));
        }
        if (observation instanceof RunFinished finished && finished.verdict() != Verdict.PASSED) {
            return Optional.of(finished.verdict() + ": " + finished.reason());
        }
        return StepPrinter.signOfLife(observation).map("waiting: "::concat);
    }
}
