package io.nonet.cli.trial;

import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HelpGroups;
import io.nonet.cli.command.InputFile.WrongFileException;
import io.nonet.cli.command.Terminal;
import io.nonet.junit.Story;
import io.nonet.scenarios.trial.DryRun;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.Selection;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "try",
        header = "Test whether your job survives failures, and show what to change if not.",
        description = {
            "Runs job files on new clusters that fit them, and disturbs the jobs while it sends them requests. Prints the result, the lines to change, and the evidence.",
            "Without a file it tries all jobs of nonet.yaml, each on its own. ./nonet init writes that file.",
            "Exit codes: 0 survived, 1 not survived, 2 inconclusive or came back but not checked, 3 unsupported"
                    + " environment."
        },
        footer = {
            "  ./nonet try web.nomad",
            "  ./nonet try web.nomad api.nomad --against drained-client,rolling-update",
            "  ./nonet try web.nomad --from HEAD~1",
            "  ./nonet try web.nomad --fix | git apply",
            "  ./nonet try --dry-run jobs/",
            "  ./nonet try --changed origin/main --sarif nonet.sarif",
            "  nomad job inspect web | ./nonet try - --stand-ins",
            "  ./nonet try web.nomad --layout three --plain-api",
            "  ./nonet try jobs/ --request 'shop POST /orders item=7'",
            "  ./nonet try db.nomad --max-outage 60s --check ./write-then-read.sh",
            "  ./nonet try web.nomad --cluster nonet --json | jq .disturbances"
        })
public final class TryCommand extends CliCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description =
                    "A job file: HCL as for nomad job run, or JSON as nomad job inspect prints it; - reads standard input. Several files, or a folder with some, run together. Or the names of jobs in nonet.yaml. Default: all of those.")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--verbose", description = "Print each step and each wait.")
    private boolean verbose;

    @Option(names = "--json", description = "Print the result as one JSON object.")
    private boolean json;

    @Option(
            names = "--dry-run",
            description =
                    "Launch no cluster. Tell of each job whether it can run, on what cluster, and what is missing. Searches folders below, too. Exits with 1 if one cannot run.")
    private boolean dryRun;

    @Mixin
    private final FixOptions fix = new FixOptions();

    @Mixin
    final JobChoice choice = new JobChoice();

    @Mixin
    private final ReportFiles reports = new ReportFiles();

    @Mixin
    final JobOptions job = new JobOptions();

    @Override
    protected void arrangeHelp(CommandLine line) {
        new HelpGroups()
                .add("For a first run", "--against --from --stand-ins --var --var-file --max-outage --dry-run --help")
                .add("The jobs of nonet.yaml", "--changed --shard --render")
                .add("Mending the files", "--fix --write")
                .add(
                        "What Nonet asks, and what counts",
                        "--request --request-timeout --service --check --through --cache --no-writes")
                .add(
                        "What the job needs",
                        "--key --key-file --nomad-variable --nomad-variable-file --volume --volume-on --meta --payload --allow-privileged")
                .add(
                        "Vault and Connect",
                        "--secret --secret-file --vault-policy --vault-setup --vault --intention --config-entry --connect")
                .add("Images", "--registry-login --registry-mirror --proxy")
                .add(
                        "The cluster",
                        "--layout --config --no-config --save-topology --cluster --consul --nomad --binaries --no-consul --acl --plain-api --offline --client-disks")
                .add(
                        "The run and its output",
                        "--parallel --hold --seed --json --sarif --junit --markdown --verbose --debug")
                .arrangeOptions(line);
    }

    @Override
    public Integer call() {
        Optional<Repository> repository = repository();
        if (arguments.isEmpty() && repository.isEmpty()) {
            // It may have a typing error in the key jobs.
            var unused = job.cluster.inFile(context);
        }
        if (arguments.isEmpty()
                || repository.filter(found -> found.hasAll(arguments)).isPresent()) {
            return tryJobs(repository.orElseThrow(() ->
                    wrong("expected a job file, or a nonet.yaml with jobs in this folder. ./nonet init writes one")));
        }
        repository.ifPresent(found -> found.requireFiles(arguments));
        choice.requireNone();
        List<Path> files = arguments.stream().map(this::path).toList();
        repository.ifPresent(found -> found.tellOfNames(files));
        Selection selection = job.selection(dryRun);
        fix.requireUsable(selection, files);
        reports.requireUsable(context, fix.isAsked());
        if (dryRun) {
            return dryRun(files);
        }
        // Reads all files, to find errors before a cluster is launched.
        List<Path> paths = JobPaths.expand(context.workingDirectory(), files);
        List<JobFile> jobs = paths.stream()
                .map(file -> job.settings.applyTo(JobPaths.read(context.workingDirectory(), file)))
                .toList();
        FilesTrial trial = new FilesTrial(context, job, files, verbose);
        return fix.isAsked() ? trial.fix(jobs, fix.writes(), json) : finish(trial, jobs);
    }

    /** Files on the command line do not depend on the jobs in {@code nonet.yaml}. */
    private Optional<Repository> repository() {
        try {
            return Repository.find(context, job);
        } catch (WrongFileException e) {
            if (arguments.isEmpty() || !arguments.stream().allMatch(argument -> Repository.isFile(context, argument))) {
                throw e;
            }
            warn(List.of(Story.reason(e)));
            return Optional.empty();
        }
    }

    private Path path(String argument) {
        try {
            return Path.of(argument);
        } catch (InvalidPathException e) {
            throw wrong("expected the path of a job file, found " + argument);
        }
    }

    private int tryJobs(Repository repository) {
        job.requireValidAlone(context);
        if (job.jobCluster.saves()) {
            throw wrong(
                    "--save-topology: expected with a job file, since each job of nonet.yaml has a cluster of its own");
        }
        requireNoClusterInDryRun();
        reports.requireUsable(context, fix.isAsked());
        JobChoice.Chosen chosen = choice.choose(repository, arguments, dryRun);
        if (!fix.isAsked() && !fix.writes()) {
            return new RepositoryRunner(repository, chosen, dryRun, verbose).run(reports, json);
        }
        if (arguments.size() != 1 || chosen.jobs().size() != 1) {
            throw wrong("--fix: expected with a job file, or with the name of one job in nonet.yaml");
        }
        RepositoryJob one = new RepositoryJob(repository, chosen.jobs().get(0), dryRun);
        fix.requireUsable(one.options.selection(dryRun), one.entry.files());
        return new FilesTrial(repository.context, one.options, one.entry.files(), verbose)
                .fix(one.readFiles(), fix.writes(), json);
    }

    private void requireNoClusterInDryRun() {
        if (dryRun && job.settings.cluster().isPresent()) {
            throw wrong(
                    "--dry-run: expected without --cluster, since it uses none; give its topology file with --config");
        }
    }

    private int dryRun(List<Path> files) {
        requireNoClusterInDryRun();
        Topology base = new JobTrial(context, job).topology();
        context.buildNonDefaultImages(base);
        List<DryRun> runs = new DryRunner(context, job).run(files, base, json);
        reports.write(context, () -> JobFindings.ofFiles(context, runs));
        return runs.stream().allMatch(DryRun::canRun) ? ExitCode.OK : ExitCode.FAILED;
    }

    private int finish(FilesTrial trial, List<JobFile> jobs) {
        Instant began = context.clock().instant();
        TrialOutcome outcome = trial.run(jobs, this::tell);
        if (json) {
            terminal.print(TryOutput.json(arguments.get(0), outcome.result(), outcome.setting(), outcome.page())
                    .toPrettyString());
        } else if (outcome.exitCode() != ExitCode.USAGE) {
            outcome.page().ifPresent(path -> terminal.print("report: " + path));
        }
        reports.write(
                context,
                () -> JobFindings.ofFiles(
                        context,
                        arguments.get(0),
                        jobs,
                        outcome,
                        Duration.between(began, context.clock().instant())));
        return outcome.exitCode();
    }

    /** Prints what a person waits for. */
    private void tell(TrialOutcome trial) {
        warn(trial.result().warnings());
        if (trial.exitCode() == ExitCode.USAGE) {
            terminal.say("nonet: " + trial.result().reason());
        } else if (!json) {
            if (Terminal.printsToTerminal()) {
                terminal.print("");
            }
            TryOutput.lines(trial.result(), trial.setting(), context.workingDirectory())
                    .forEach(terminal::print);
        }
    }
}
