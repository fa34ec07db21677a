package io.nonet.cli.trial;

import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.Git;
import io.nonet.cli.command.Terminal;
import io.nonet.cli.repository.JobEntry;
import io.nonet.cli.repository.Render;
import io.nonet.cluster.Machine;
import io.nonet.junit.Story;
import io.nonet.observe.Redaction;
import io.nonet.observe.VisibleText;
import io.nonet.scenarios.fit.FittedCluster;
import io.nonet.scenarios.trial.DryRun;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One job of {@code nonet.yaml} on its way to a result. One thread at a time calls its steps, in the order of this class. */
final class RepositoryJob {
    /** They do nothing unless a job is disturbed. */
    private static final List<String> IDLE_KEYS = List.of("check", "request", "through", "from");

    final JobEntry entry;
    final JobOptions options;
    /** What its settings ask for, and its result does not cover. */
    final List<String> notChecked = new ArrayList<>();

    private final Repository repository;
    private final CliContext context;
    private final JobTrial steps;

    /**
     * Takes its values from the environment and from files.
     *
     * @throws JobFileException if one is missing
     */
    RepositoryJob(Repository repository, JobEntry whole, boolean isDryRun) {
        this.repository = repository;
        this.context = repository.context;
        JobEntry used = withoutIdleKeys(whole, isDryRun);
        IDLE_KEYS.stream()
                .filter(key ->
                        whole.settings().containsKey(key) && !used.settings().containsKey(key))
                .forEach(key -> notChecked.add("its key " + key + ", since nothing disturbed the job"));
        Optional<String> whyNoRelease =
                used.texts("from").stream().findFirst().flatMap(from -> whyNoRelease(used, from));
        whyNoRelease.ifPresent(why -> notChecked.add("the release from its old version: " + why));
        this.entry = whyNoRelease.isPresent() ? used.without(List.of("from")) : used;
        this.options = repository.parse(entry.arguments(context.environment()));
        this.steps = new JobTrial(context, options);
    }

    /** So that one file serves all depths. */
    static JobEntry withoutIdleKeys(JobEntry job, boolean isDryRun) {
        if (isDryRun) {
            return job.without(IDLE_KEYS).without(List.of("against"));
        }
        return job.texts("against").equals(List.of("none")) ? job.without(IDLE_KEYS) : job;
    }

    /** One revision is named for all jobs, and so also for those that are new. */
    private Optional<String> whyNoRelease(JobEntry job, String from) {
        Git git = new Git(context.workingDirectory(), Map.of());
        if (!git.run("rev-parse", "--verify", "--quiet", "--end-of-options", from + "^{commit}")
                .hasSucceeded()) {
            return Optional.empty();
        }
        if (job.render().isPresent()) {
            return Optional.of("Nonet renders no templates of another revision");
        }
        return job.files().stream()
                .map(this::shown)
                .filter(file -> !git.run("cat-file", "-e", "--end-of-options", from + ":./" + file)
                        .hasSucceeded())
                .findFirst()
                .map(file -> from + " has no file " + file);
    }

    private String shown(Path file) {
        return context.workingDirectory().relativize(file).toString();
    }

    /**
     * Reads or renders its files. Prints each command before it runs.
     *
     * @throws JobFileException if a file cannot be read
     * @throws Render.FailedException if the command fails
     */
    List<JobFile> readFiles() {
        if (entry.files().size() > JobPaths.MOST_JOBS) {
            throw new JobFileException("Expected at most " + JobPaths.MOST_JOBS + " files that run together, found "
                    + entry.files().size());
        }
        entry.texts("check").forEach(command -> say("will run as its check: " + command));
        if (entry.texts("allow-privileged").contains("true")) {
            say("may run privileged tasks, which reach this computer's kernel");
        }
        return entry.files().stream()
                .map(file ->
                        options.settings.applyTo(entry.render().isPresent() ? render(file) : read(file, shown(file))))
                .toList();
    }

    private void say(String words) {
        context.terminal().say("nonet: job " + VisibleText.of(entry.name()) + " " + words);
    }

    /** Under another name, which all messages then have. */
    static JobFile read(Path file, String name) {
        try {
            JobFile read = JobFile.read(file);
            return new JobFile(name, read.hcl(), read.path(), Map.of(), List.of(), JobNeeds.NONE);
        } catch (JobFileException e) {
            throw new JobFileException(Story.reason(e).replace(file.toString(), name));
        }
    }

    private JobFile render(Path template) {
        String command = entry.render().orElseThrow();
        say("renders " + shown(template) + " with: " + command);
        try {
            return Render.run(command, context.workingDirectory(), shown(template));
        } catch (Render.FailedException e) {
            // The command has the environment, and so the secrets of all jobs.
            throw e.without(options.settings.applyTo(new JobFile("", ""))::withoutSecrets)
                    .without(Redaction.of(repository.secrets())::apply);
        }
    }

    /** Its cluster before the files are parsed. */
    Topology baseTopology() {
        return steps.topology();
    }

    List<DryRun> dryRun(List<JobFile> files, Topology base, Machine machine) {
        Function<List<AdaptedJob>, FittedCluster> fit = options.jobCluster.fit(context, options.cluster, base);
        return JobFile.together(files).stream()
                .map(file -> DryRun.of(file, machine, base, fit))
                .toList();
    }

    /** A job that can run, with its cluster. */
    record Ready(RepositoryJob job, TrialOptions trial, FittedCluster fitted) {
        List<AdaptedJob> jobs() {
            return trial.read.orElseThrow();
        }
    }

    /**
     * Parses the files, and finds their cluster. Jobs that end by themselves are only run.
     *
     * @throws JobFileException if they cannot run
     */
    Ready prepare(List<JobFile> files, Topology base, Machine machine) {
        try (OldFiles oldFiles = new OldFiles()) {
            List<JobFile> old = options.from()
                    .map(from -> oldFiles.read(context.workingDirectory(), from, files, options.settings::applyTo))
                    .orElse(List.of());
            TrialOptions trial = options.trial(context, files, old, options.selection(false));
            trial.foundInFolder = files.stream().map(JobFile::name).collect(Collectors.toSet());
            // Like a render command, a check has the secrets of all jobs in its environment.
            trial.secrets = trial.check.isPresent() ? repository.secrets() : List.of();
            steps.read(trial, base, machine, true);
            if (!trial.onlyStarts()
                    && trial.read.orElseThrow().stream()
                            .allMatch(job -> job.model().isBatch())) {
                trial = onlyRunning(trial);
            }
            steps.requireNodes(base, trial.selection);
            boolean isRunning = options.settings.cluster().isPresent();
            return new Ready(
                    this, trial, isRunning ? new FittedCluster(base, List.of(), List.of()) : steps.fit(trial, base));
        }
    }

    private TrialOptions onlyRunning(TrialOptions disturbing) {
        notChecked.add("its disturbances, since it ends by itself");
        TrialOptions trial = new TrialOptions(disturbing.files);
        trial.selection = Selection.parse("none");
        trial.seed = disturbing.seed;
        trial.read = disturbing.read;
        trial.oldRead = Optional.of(List.of());
        return trial;
    }

    boolean mayShrink() {
        return steps.mayShrink();
    }

    /**
     * Runs its trial.
     *
     * @param topology its own, or one on which it runs in the same way
     * @param terminal for its progress
     */
    TrialOutcome run(Ready ready, Topology topology, KeptClusters kept, Terminal terminal, boolean isVerbose) {
        CliContext own = context.with(terminal);
        JobTrial told = new JobTrial(own, options);
        TrialOptions trial = ready.trial();
        Topology launched = options.cluster.withOwnVault(topology, own);
        own.buildNonDefaultImages(launched);
        TrialRunner runner = new TrialRunner(
                own,
                trial,
                told.layout(trial, launched),
                Optional.of(kept).filter(any -> options.settings.cluster().isEmpty()),
                repository.command(entry, trial.seed),
                isVerbose);
        TrialOutcome outcome = told.run(runner, ready.fitted(), entry.name(), any -> {});
        boolean hasVerdict = outcome.exitCode() == ExitCode.OK || outcome.exitCode() == ExitCode.FAILED;
        if (!hasVerdict
                || !KeptClusters.outlast(Stream.concat(ready.jobs().stream(), trial.oldRead.orElseThrow().stream())
                        .toList())) {
            kept.removeAll();
        }
        return outcome;
    }
}
