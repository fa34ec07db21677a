package io.nonet.cli.trial;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.test.JobCluster;
import io.nonet.docker.LoneMachine;
import io.nonet.junit.Story;
import io.nonet.scenarios.fit.FittedCluster;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The trial of job files that run together, on clusters of its own.
 *
 * @param given the files and folders as the user has named them
 */
record FilesTrial(CliContext context, JobOptions options, List<Path> given, boolean isVerbose) {
    /** @param tell gets the result before any logs are saved */
    TrialOutcome run(List<JobFile> jobs, Consumer<TrialOutcome> tell) {
        try (OldFiles oldFiles = new OldFiles()) {
            return run(options.trial(context, jobs, old(oldFiles, jobs), options.selection(false)), List.of(), tell);
        }
    }

    /** Runs {@code --fix}, and returns its exit code. All its trials have one seed. */
    int fix(List<JobFile> jobs, boolean writes, boolean asJson) {
        try (OldFiles oldFiles = new OldFiles()) {
            List<JobFile> old = old(oldFiles, jobs);
            Selection selection = options.selection(false);
            long seed = options.trial(context, jobs, old, selection).seed;
            return new FixRunner(context, jobs, writes, options.settings.cluster(), (copies, some) -> {
                        TrialOptions trial = options.trial(context, copies, old, some);
                        trial.seed = seed;
                        return run(trial, List.of("--fix"), any -> {});
                    })
                    .run(selection, Optional.of(given.get(0).toString()).filter(any -> asJson));
        }
    }

    private List<JobFile> old(OldFiles oldFiles, List<JobFile> jobs) {
        return options.from()
                .map(from -> oldFiles.read(context.workingDirectory(), from, jobs, options.settings::applyTo))
                .orElse(List.of());
    }

    private TrialOutcome run(TrialOptions trial, List<String> moreWords, Consumer<TrialOutcome> tell) {
        List<Path> named =
                given.stream().map(context.workingDirectory()::resolve).toList();
        trial.foundInFolder = trial.files.stream()
                .map(JobFile::name)
                .filter(name -> named.stream().noneMatch(path -> path.toString().equals(name))
                        && !name.equals(JobPaths.INPUT_NAME))
                .collect(Collectors.toSet());
        JobTrial steps = new JobTrial(context, options);
        Topology base = steps.topology();
        steps.requireNodes(base, trial.selection);
        FittedCluster fitted;
        try {
            fitted = fit(steps, trial, base);
        } catch (JobFileException e) {
            TrialOutcome refused = TrialOutcome.without(trial, Story.reason(e), ExitCode.USAGE);
            tell.accept(refused);
            return refused;
        }
        List<String> words = new ArrayList<>();
        given.forEach(file -> words.add(
                (file.equals(JobPaths.INPUT) ? file : context.workingDirectory().resolve(file)).toString()));
        words.addAll(options.words(context, trial.seed, fitted.topology()));
        words.addAll(moreWords);
        TrialRunner runner = new TrialRunner(
                context,
                trial,
                steps.layout(trial, fitted.topology()),
                Optional.empty(),
                "./nonet try " + HumanText.commandLine(words),
                isVerbose);
        return steps.run(runner, fitted, given.get(0).toString(), tell);
    }

    private FittedCluster fit(JobTrial steps, TrialOptions trial, Topology base) {
        if (options.settings.cluster().isPresent()) {
            return new FittedCluster(base, List.of(), List.of());
        }
        context.buildNonDefaultImages(base);
        try (LoneMachine lone = JobCluster.start(context, base)) {
            steps.read(trial, base, lone.machine(), trial.onlyStarts());
        }
        return options.jobCluster.prepare(
                context,
                options.cluster,
                steps.fit(trial, base),
                trial.files.get(0).name());
    }
}
