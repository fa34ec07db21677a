package io.nonet.cli.internal.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.pipeline.internal.Pipeline.Mending;
import io.nonet.pipeline.internal.fix.FixedFiles;
import io.nonet.pipeline.internal.fix.FixedFiles.Diff;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.ShellWord;
import io.nonet.trial.internal.fix.Fix;
import io.nonet.trial.internal.fix.FoundChanges;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialOutcome.End;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs {@code nonet try --fix}: the trial, the search for changes, and then the diff.
 *
 * @param folder in which the names of the job files start
 * @param jsonName the first argument of the command line, if the result is wanted as JSON
 */
record FixRunner(
        CliContext context, Path folder, boolean writes, boolean isVerbose, Optional<String> jsonName, TryLine typed) {
    /**
     * Returns the exit code of the user's files as they are then.
     *
     * @throws JobFileException if it is to write a file that is read-only
     */
    int run(Mending job) {
        FixedFiles files = new FixedFiles(job.request().files(), writes);
        Fix fix = new Fix(job.request(), files.refusals(), job.trial(), line -> say("\n" + line));
        tell(fix.before);
        FoundChanges found;
        InterruptHandler handler = new InterruptHandler(any -> interrupted(fix, files));
        try (handler) {
            found = fix.search();
        }
        return finish(fix, found, files);
    }

    private void tell(TrialOutcome first) {
        first.result().warnings().forEach(warning -> say("nonet: warning: " + warning));
        if (first.end() == End.REFUSED) {
            say("nonet: " + first.result().reason());
            return;
        }
        new TrialText(first, this::shown, isVerbose).lines().forEach(this::say);
        first.page().ifPresent(page -> say("report: " + page));
    }

    /** The search has taken minutes, which are not lost. Nothing is written, since its last trial is missing. */
    void interrupted(Fix fix, FixedFiles files) {
        FoundChanges found = fix.soFar();
        Diff diff = files.diff(fix.files(found), here());
        print(output(fix, found), fix.before, diff, false, true);
        say(
                diff.files().isEmpty()
                        ? "Fix: interrupted before any change was seen to help, so there is no diff."
                        : "Fix: interrupted. The job did best with this diff so far. It may have needless changes, and may not have met"
                                + " all disturbances. " + howToApply(diff, false));
    }

    private int finish(Fix fix, FoundChanges found, FixedFiles files) {
        FixOutput output = output(fix, found);
        Diff diff = files.diff(fix.files(found), here());
        Optional<String> error = writes ? files.write(fix.files(found)) : Optional.empty();
        boolean isWritten = writes && error.isEmpty() && !diff.files().isEmpty();
        TrialOutcome now = isWritten ? output.last() : fix.before;
        output.last().result().warnings().stream()
                .filter(warning -> !fix.before.result().warnings().contains(warning))
                .forEach(warning -> say("nonet: warning: " + warning));
        output.lines().forEach(this::say);
        print(output, now, diff, isWritten, false);
        if (now.end() != End.REFUSED) {
            say("\n" + output.conclusion(isWritten ? wrote(diff) : howToApply(diff, error.isEmpty())));
            new NextCommand(output.last(), typed, false).lines().forEach(this::say);
        }
        error.ifPresent(message -> say("nonet: " + message));
        return error.isPresent() ? ExitCode.USAGE : TrialExitCode.of(now);
    }

    private FixOutput output(Fix fix, FoundChanges found) {
        return new FixOutput(fix.before, found, fix.names(), this::shown, isVerbose);
    }

    /** @param now the trial of the user's files as they are */
    private void print(FixOutput output, TrialOutcome now, Diff diff, boolean isWritten, boolean isInterrupted) {
        if (jsonName.isPresent()) {
            ObjectNode json = TrialJson.of(jsonName.get(), now);
            json.putObject("fix")
                    .put("diff", new String(diff.bytes().get(), UTF_8))
                    .put("applyIn", diff.folder().toString())
                    .put("written", isWritten)
                    .put("interrupted", isInterrupted)
                    .setAll(output.json(jsonName.get()));
            // Terminal.print would change a ./nonet in the diff.
            context.terminal().printRaw(Terminal.harmless(json.toPrettyString()));
        } else if (!diff.files().isEmpty()) {
            say("");
            context.terminal().printExactly(diff.bytes().get());
        }
    }

    private String wrote(Diff diff) {
        Host real = context.host().in(here());
        return diff.files().stream()
                .map(file -> real.shown(file.toString()))
                .collect(Collectors.joining(", ", "Wrote ", "."));
    }

    private String howToApply(Diff diff, boolean mayWrite) {
        return (mayWrite ? "Your files are unchanged: use --write, or give" : "Give") + " the diff to git "
                + (diff.folder().equals(here())
                        ? ""
                        : "-C " + ShellWord.line(List.of(diff.folder().toString())) + " ")
                + "apply.";
    }

    private String shown(String file) {
        return folder.equals(context.workingDirectory())
                ? context.host().shown(file)
                : context.host()
                        .in(here())
                        .shown(folder.resolve(file).normalize().toString());
    }

    /** The working directory without symbolic links. */
    private Path here() {
        try {
            return context.workingDirectory().toRealPath();
        } catch (IOException e) {
            throw new WrongFileException("Cannot read the working directory: " + FileErrors.reason(e), e);
        }
    }

    private void say(String line) {
        context.terminal().say(line);
    }
}
