package io.nonet.cli.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.InputFile.WrongFileException;
import io.nonet.cli.command.Terminal;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.junit.Story;
import io.nonet.observe.FileErrors;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.observe.VisibleText;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.run.Selection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs {@code nonet try --fix}: the trial, the search for changes, and then the diff. For one use. */
final class FixRunner {
    private final CliContext context;
    private final Terminal terminal;
    private final JobCopies copies;
    private final boolean writes;
    private final Optional<String> cluster;
    private final BiFunction<List<JobFile>, Selection, TrialOutcome> trial;

    /**
     * Prepares the run.
     *
     * @param cluster the running one that the trials use
     * @param trial runs one, and does not print its result
     * @throws JobFileException if it is to write a file that is read-only
     */
    FixRunner(
            CliContext context,
            List<JobFile> files,
            boolean writes,
            Optional<String> cluster,
            BiFunction<List<JobFile>, Selection, TrialOutcome> trial) {
        this.context = context;
        this.terminal = context.terminal();
        this.copies = new JobCopies(files);
        this.writes = writes;
        this.cluster = cluster;
        this.trial = trial;
        if (writes) {
            copies.originals().values().forEach(OriginalFile::requireWritable);
        }
    }

    /**
     * Returns the exit code of the user's files as they are then.
     *
     * @param jsonName the first file of the command line, if the result is wanted as JSON
     */
    int run(Selection selection, Optional<String> jsonName) {
        TrialOutcome before = trial.apply(copies.files, selection);
        tell(before);
        FixResult found = FixResult.NOTHING;
        Map<OriginalFile, Texts> changed = Map.of();
        if (before.result().disturbances().stream().anyMatch(one -> one.verdict() == Verdict.FAILED)) {
            List<JobSpec> jobs = before.jobs().orElseGet(this::parseOnCluster).stream()
                    .map(AdaptedJob::spec)
                    .toList();
            FixTrials trials = new FixTrials(
                    selection,
                    before,
                    changes -> copies.with(changes, jobs),
                    (changes, some) -> retry(changes, copies.with(changes, jobs), some));
            found = new FixSearch(trials, result -> fileOf(result, jobs)).run();
            changed = changed(trials.texts(found.kept()));
        }
        List<String> names = copies.files.stream()
                .map(file -> copies.withoutSecrets(file.name()))
                .toList();
        return finish(new FixOutput(before, found, names, context.workingDirectory()), changed, jsonName);
    }

    private record Texts(String before, String after) {}

    private Map<OriginalFile, Texts> changed(List<String> texts) {
        Map<OriginalFile, Texts> changed = new LinkedHashMap<>();
        for (int i = 0; i < texts.size(); i++) {
            String old = copies.files.get(i).hcl();
            if (!old.equals(texts.get(i))) {
                changed.put(requireNonNull(copies.originals().get(i)), new Texts(old, texts.get(i)));
            }
        }
        return changed;
    }

    private void tell(TrialOutcome first) {
        first.result().warnings().forEach(warning -> terminal.say("nonet: warning: " + warning));
        if (first.exitCode() == ExitCode.USAGE) {
            terminal.say("nonet: " + first.result().reason());
            return;
        }
        TryOutput.lines(first.result(), first.setting(), context.workingDirectory())
                .forEach(terminal::say);
        first.page().ifPresent(page -> terminal.say("report: " + page));
    }

    private List<AdaptedJob> parseOnCluster() {
        Cluster running = context.open(cluster.orElseThrow());
        return JobFile.together(copies.files).stream()
                .map(file -> AdaptedJob.of(file, one -> one.parse(running)))
                .toList();
    }

    /** A secret may hide the name of the file or the id of the job. */
    private int fileOf(JobTried result, List<JobSpec> jobs) {
        JobTried.Details details = result.details().orElseThrow();
        return IntStream.range(0, jobs.size())
                .boxed()
                .max(Comparator.comparing(
                        (Integer i) -> likeness(copies.files.get(i).name(), details.file())
                                + likeness(jobs.get(i).id(), details.job())))
                .orElseThrow();
    }

    private int likeness(String name, String inResult) {
        return name.equals(inResult) ? 2 : copies.withoutSecrets(name).equals(inResult) ? 1 : 0;
    }

    private TrialOutcome retry(List<Change> changes, List<JobFile> files, Selection some) {
        terminal.say("\nFix: trying "
                + (changes.isEmpty()
                        ? "the unchanged file"
                        : "a copy with "
                                + changes.stream()
                                        .map(change -> change.advice().stanza())
                                        .collect(Collectors.joining(", ")))
                + " against " + some.all().stream().map(Disturbance::label).collect(Collectors.joining(", ")));
        return trial.apply(files, some);
    }

    private int finish(FixOutput output, Map<OriginalFile, Texts> changed, Optional<String> jsonName) {
        Path here = realWorkingDirectory();
        GitDiff diff = new GitDiff(
                here, changed.keySet().stream().map(OriginalFile::path).toList());
        changed.forEach(
                (file, texts) -> diff.add(file.path(), file.encode(texts.before()), file.encode(texts.after())));
        Optional<String> error = writes ? write(changed) : Optional.empty();
        boolean isWritten = writes && error.isEmpty() && !changed.isEmpty();
        TrialOutcome now = isWritten ? output.last() : output.before();
        output.found().after().stream()
                .flatMap(after -> after.result().warnings().stream())
                .filter(warning -> !output.before().result().warnings().contains(warning))
                .forEach(warning -> terminal.say("nonet: warning: " + warning));
        output.lines().forEach(terminal::say);
        if (jsonName.isPresent()) {
            ObjectNode json = FixOutput.json(jsonName.get(), now);
            json.putObject("fix")
                    .put("diff", new String(diff.bytes(), UTF_8))
                    .put("applyIn", diff.folder().toString())
                    .put("written", isWritten)
                    .setAll(output.json(jsonName.get()));
            // Terminal.print would change a ./nonet in the diff.
            terminal.printRaw(VisibleText.ofLines(json.toPrettyString()));
        } else if (!changed.isEmpty()) {
            terminal.say("");
            terminal.printExactly(diff.bytes());
        }
        if (now.exitCode() != ExitCode.USAGE) {
            terminal.say(
                    "\n" + output.conclusion(isWritten ? wrote(changed) : howToApply(diff, here, error.isEmpty())));
        }
        error.ifPresent(message -> terminal.say("nonet: " + message));
        return error.isPresent() ? ExitCode.USAGE : now.exitCode();
    }

    private String wrote(Map<OriginalFile, Texts> changed) {
        return "Wrote "
                + changed.keySet().stream()
                        .map(file -> TryOutput.shown(file.path().toString(), realWorkingDirectory()))
                        .collect(Collectors.joining(", "))
                + ".";
    }

    private static String howToApply(GitDiff diff, Path here, boolean mayWrite) {
        return (mayWrite ? "Your files are unchanged: use --write, or give" : "Give") + " the diff to git "
                + (diff.folder().equals(here)
                        ? ""
                        : "-C " + HumanText.commandLine(List.of(diff.folder().toString())) + " ")
                + "apply.";
    }

    /** Returns why not all were written. */
    private static Optional<String> write(Map<OriginalFile, Texts> changed) {
        StringBuilder done = new StringBuilder();
        try {
            // The changes were tried together.
            changed.keySet().forEach(OriginalFile::requireUnchanged);
            changed.forEach((file, texts) -> {
                file.replace(texts.after());
                done.append("\nAlready written: ").append(file.path());
            });
            return Optional.empty();
        } catch (JobFileException | WrongFileException e) {
            return Optional.of(Story.reason(e) + done);
        }
    }

    private Path realWorkingDirectory() {
        try {
            return context.workingDirectory().toRealPath();
        } catch (IOException e) {
            throw new WrongFileException("Cannot read the working directory: " + FileErrors.reason(e), e);
        }
    }
}
