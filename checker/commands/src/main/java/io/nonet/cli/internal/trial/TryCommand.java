package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HelpGroups;
import io.nonet.cli.internal.command.KeyOptions;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.launch.CloudRun;
import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.cli.internal.test.RunProgress;
import io.nonet.junit.internal.FailureWords;
import io.nonet.pipeline.internal.Pipeline;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.pipeline.internal.findings.JobResults;
import io.nonet.pipeline.internal.findings.Pages;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.launch.FittedJob;
import io.nonet.pipeline.internal.read.JobList;
import io.nonet.pipeline.internal.read.JobPaths;
import io.nonet.pipeline.internal.read.LooseFiles;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.report.RepositoryReport;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.pipeline.internal.request.RequestReader;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.scenarios.trial.internal.DryRun;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialOutcome.End;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "try",
        header = "Test whether your job survives failures, and show what to change if not.",
        description = {
            "Runs job files on new clusters that fit them, and disturbs the jobs while it sends them requests. Prints their problems, the worst first, with the lines to change.",
            "Without a file it tries all jobs of nonet.yaml, each on its own. ./nonet init writes that file.",
            "Exit codes: 0 survived, 1 not survived, 2 inconclusive or with a gap, 3 unsupported environment."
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
            "  ./nonet try web.nomad --on digitalocean --region sgp1 --max-cost 0.15",
            "  ./nonet try web.nomad --cluster nonet --json | jq .disturbances"
        })
public final class TryCommand extends CliCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description =
                    "A job file: HCL as for nomad job run, or JSON as nomad job inspect prints it; - reads standard input. Several files, or a folder with some, run together. Or the names of jobs in nonet.yaml. Default: all of those.")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = "--verbose",
            description = "Print each step and each wait, and the result of each disturbance with all notes.")
    private boolean verbose;

    @Option(names = "--json", description = "Print the result as one JSON object.")
    private boolean json;

    @Option(
            names = "--dry-run",
            description =
                    "Launch no cluster. Tell of each job whether it can run, on what cluster, and what is missing. Searches folders below, too. Exits with 1 if one cannot run. On DigitalOcean, tell the price.")
    private boolean dryRun;

    @Mixin
    private final FixOptions fix = new FixOptions();

    @Mixin
    private final CloudRun cloud = new CloudRun();

    @Mixin
    final JobChoice choice = new JobChoice();

    @Mixin
    private final ReportFiles reports = new ReportFiles();

    @Mixin
    final KeyOptions job = new KeyOptions(Stream.concat(
                    TrialKeys.IN_FILE.stream(),
                    Stream.of(RunKeys.CLUSTER, JobCluster.SAVE_TOPOLOGY, TopologyKeys.NO_CONFIG))
            .toList());

    @Override
    protected void arrangeHelp(CommandLine line) {
        new HelpGroups()
                .add(
                        "For a first run",
                        "--against --from --stand-ins --var --var-file --recovery --max-outage --dry-run --help")
                .add("The jobs of nonet.yaml", "--changed --shard --render")
                .add("Fixing the job files", "--fix --write")
                .add(
                        "What Nonet asks, and what counts",
                        "--request --records --request-timeout --retry --service --check --through --cache --no-writes")
                .add(
                        "What the job needs",
                        "--key --key-file --nomad-variable --nomad-variable-file --artifact --volume --volume-on --meta --payload --allow-privileged")
                .add(
                        "Vault and Connect",
                        "--secret --secret-file --vault-policy --vault-setup --vault --intention --config-entry --connect")
                .add("Images", "--registry-login --registry-mirror --proxy")
                .add(
                        "The cluster",
                        "--like --like-var --layout --config --no-config --save-topology --cluster --consul --nomad --binaries --no-consul --acl --plain-api --allow --offline --client-disks")
                .add("On DigitalOcean", "--on --region --size --max-cost --yes --ttl --operator")
                .add(
                        "The run and its output",
                        "--parallel --hold --seed --json --sarif --junit --markdown --verbose --debug")
                .arrangeOptions(line);
    }

    @Override
    public Integer call() {
        RunProgress.logNoFailures();
        cloud.check(job.settings().text(TopologyKeys.BINARIES), "--cluster", "--parallel", "--fix");
        Settings given = cloud.isChosen() ? job.settings().without(List.of(TopologyKeys.BINARIES)) : job.settings();
        if (!cloud.isChosen() && !dryRun && !given.has(RunKeys.CLUSTER)) {
            context.warnOfDroplets();
        }
        TopologyChoice topology = new TopologyChoice(context.host(), given);
        JobArguments named = new JobArguments(context.workingDirectory(), arguments);
        Optional<JobsFile> file = jobsFile(topology, named);
        if (dryRun && given.has(RunKeys.CLUSTER)) {
            throw wrong(
                    "--dry-run: expected without --cluster, since it uses none; give its topology file with --config");
        }
        if (dryRun && given.has(TopologyKeys.LIKE)) {
            topology.listing().forEach(terminal::say);
        }
        if (file.filter(named::areJobsOf).isPresent()) {
            return tryJobs(file.orElseThrow(), given, topology);
        }
        if (arguments.isEmpty()) {
            // It may have a typing error in the key jobs.
            var _ = topology.inFile();
            throw wrong("expected a job file, or a nonet.yaml with jobs in this folder. ./nonet init writes one");
        }
        file.ifPresent(listed -> requireFiles(named, listed));
        return tryFiles(given, topology);
    }

    /** Files on the command line do not depend on the jobs in {@code nonet.yaml}. */
    private Optional<JobsFile> jobsFile(TopologyChoice topology, JobArguments named) {
        try {
            return Repository.find(context.host(), topology);
        } catch (WrongFileException e) {
            if (!named.areFiles()) {
                throw e;
            }
            warn(List.of(FailureWords.reason(e)));
            return Optional.empty();
        }
    }

    private void requireFiles(JobArguments named, JobsFile file) {
        named.problem(file).ifPresent(problem -> {
            throw wrong(problem);
        });
        named.jobOfAFile(file)
                .ifPresent(name -> terminal.say("nonet: a file runs without its settings in " + file.name()
                        + "; for those, name its job: ./nonet try " + ShellWord.line(List.of(name))));
    }

    private int tryFiles(Settings given, TopologyChoice topology) {
        choice.requireNone();
        List<Path> files = arguments.stream().map(this::path).toList();
        if (onlyExamines() && given.has(TrialKeys.FROM)) {
            throw wrong("--from: expected without --dry-run, which deploys nothing over it");
        }
        fix.requireUsable(files.stream().allMatch(JobPaths.INPUT::equals));
        reports.requireUsable(context, fix.isAsked());
        Frontend frontend = new TerminalFrontend(context, verbose);
        LooseFiles list = new LooseFiles(context.host(), frontend, given, topology, files, onlyExamines());
        try (Pipeline pipeline = new Pipeline(list, frontend)) {
            if (fix.isAsked()) {
                return fix(pipeline, list);
            }
            if (cloud.isChosen()) {
                return tryOnDroplets(pipeline, context, this::tell, results -> finish(results, list));
            }
            return dryRun ? finishDryRun(pipeline.examineAll(), list) : finish(pipeline.tryEach(this::tell), list);
        }
    }

    private Path path(String argument) {
        try {
            return Path.of(argument);
        } catch (InvalidPathException e) {
            throw wrong("expected the path of a job file, found " + argument);
        }
    }

    private int tryJobs(JobsFile file, Settings given, TopologyChoice topology) {
        Frontend frontend = new TerminalFrontend(context.in(file.folder()), verbose);
        new RequestReader(context.host(), frontend).requireValid(given);
        if (given.has(JobCluster.SAVE_TOPOLOGY)) {
            throw wrong(
                    "--save-topology: expected with a job file, since each job of nonet.yaml has a cluster of its own");
        }
        reports.requireUsable(context, fix.isAsked());
        Repository list = choice.choose(
                file, given.without(List.of(TopologyKeys.CONFIG)), topology, frontend, arguments, onlyExamines());
        try (Pipeline pipeline = new Pipeline(list, frontend)) {
            if (fix.isAsked() || fix.writes()) {
                if (arguments.size() != 1 || list.jobs().size() != 1) {
                    throw wrong("--fix: expected with a job file, or with the name of one job in nonet.yaml");
                }
                fix.requireUsable(false);
                return fix(pipeline, list);
            }
            if (cloud.isChosen()) {
                if (list.jobs().size() != 1) {
                    throw wrong(
                            "--on digitalocean: expected with job files, or with the name of one job in nonet.yaml");
                }
                return tryOnDroplets(
                        pipeline, context.in(file.folder()), any -> {}, results -> finishJobs(results, list));
            }
            terminal.say((dryRun ? "Examining " : "Trying ")
                    + MessageText.count(list.jobs().size(), "job") + " of " + file.name());
            return finishJobs(dryRun ? pipeline.examineAll() : pipeline.tryAll(), list);
        }
    }

    /** On DigitalOcean a dry run tells the price of the trial instead. */
    private boolean onlyExamines() {
        return dryRun && !cloud.isChosen();
    }

    /** Reads the job in Docker first, so that a wrong file costs nothing. The result is written before the droplets are removed, which may fail. */
    private int tryOnDroplets(
            Pipeline pipeline, CliContext inFolder, Consumer<TrialOutcome> tell, Function<JobResults, Integer> finish) {
        return pipeline.fitOne(
                cloud.words(),
                tell,
                finish,
                fitted -> onDroplets(fitted, inFolder, name -> finish.apply(pipeline.tryOn(name, fitted, tell))));
    }

    private int onDroplets(FittedJob fitted, CliContext inFolder, Function<String, Integer> trial) {
        if (fitted.job().request().through().isPresent()) {
            throw wrong("--through: expected without --on digitalocean, which has no containers beside the cluster");
        }
        Topology topology = fitted.cluster().topology();
        if (dryRun) {
            cloud.dryRun(inFolder, topology, json);
            return ExitCode.OK;
        }
        return cloud.run(inFolder, topology, fitted.command().apply(topology), trial::apply);
    }

    private int fix(Pipeline pipeline, JobList list) {
        Optional<String> jsonName = json ? Optional.of(arguments.get(0)) : Optional.empty();
        return new FixRunner(context, list.host().folder(), fix.writes(), verbose, jsonName, typed())
                .run(pipeline.mendOne());
    }

    private int finishJobs(JobResults results, Repository list) {
        RepositoryReport report = results.report();
        Optional<Path> page = dryRun || report.jobs().isEmpty() ? Optional.empty() : Pages.ofJobs(list.host(), report);
        RepositoryOutput output =
                new RepositoryOutput(report, results, list.file().name(), verbose);
        if (json) {
            terminal.print(output.json(page).toPrettyString());
        } else {
            output.lines(page, job.settings()).forEach(terminal::print);
        }
        reports.write(context, () -> report);
        return TrialExitCode.of(results);
    }

    private int finishDryRun(JobResults results, LooseFiles list) {
        List<DryRun> runs = list.jobs().stream()
                .flatMap(entry -> results.dryRunsOf(entry.name()).orElseThrow().stream())
                .toList();
        JobCluster fitting = list.cluster().fitting();
        if (fitting.choice().leavesClientsOpen()) {
            runs.get(0)
                    .cluster()
                    .ifPresent(fitted ->
                            fitting.save(fitted.topology(), runs.get(0).file()));
        }
        if (json) {
            terminal.print(DryRunOutput.json(runs).toPrettyString());
        } else {
            runs.forEach(run -> DryRunOutput.lines(run, context.host()).forEach(terminal::print));
            terminal.print(DryRunOutput.summary(runs));
        }
        reports.write(context, results::report);
        return runs.stream().allMatch(DryRun::canRun) ? ExitCode.OK : ExitCode.FAILED;
    }

    private int finish(JobResults results, LooseFiles list) {
        TrialOutcome outcome = results.trialOf(list.jobs().get(0).name()).orElseThrow();
        if (json) {
            terminal.print(TrialJson.of(arguments.get(0), outcome).toPrettyString());
        } else if (outcome.end() != End.REFUSED) {
            outcome.page().ifPresent(path -> terminal.print("report: " + path));
        }
        reports.write(context, results::report);
        return TrialExitCode.of(outcome);
    }

    private TryLine typed() {
        return new TryLine(arguments, job.settings());
    }

    /** Prints what a person waits for. */
    private void tell(TrialOutcome trial) {
        warn(trial.result().warnings());
        if (trial.end() == End.REFUSED) {
            terminal.say("nonet: " + trial.result().reason());
        } else if (!json) {
            if (Terminal.printsToTerminal()) {
                terminal.print("");
            }
            new TrialText(trial, context.host()::shown, verbose).lines().forEach(terminal::print);
            new NextCommand(trial, typed(), true).lines().forEach(terminal::print);
        }
    }
}
