package io.nonet.cli.trial;

import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HelpGroups;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.InputFile;
import io.nonet.cli.command.Terminal;
import io.nonet.cli.fault.FaultyCluster;
import io.nonet.cli.launch.TopologyOptions;
import io.nonet.cli.test.JobCluster;
import io.nonet.cli.test.ScenarioRunner;
import io.nonet.cli.test.ScenarioSettings;
import io.nonet.cli.test.UserCheck;
import io.nonet.cli.trial.TrialRunner.Ended;
import io.nonet.cluster.Cluster;
import io.nonet.junit.Story;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.fit.FittedCluster;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.OldVersions;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.Shares;
import io.nonet.trial.internal.run.TrialOptions;
import io.nonet.trial.internal.run.TrialPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "try",
        header = "Test whether your job survives failures, and show what to change if not.",
        description = {
            "Runs job files on new clusters that fit them, and disturbs the jobs while clients send requests. Prints the result, the lines to change, and the evidence.",
            "Exit codes: 0 survived, 1 not survived, 2 inconclusive or came back but not checked, 3 unsupported"
                    + " environment."
        },
        footer = {
            "  ./nonet try web.nomad",
            "  ./nonet try web.nomad api.nomad --against drained-client,rolling-update",
            "  ./nonet try web.nomad --from HEAD~1",
            "  ./nonet try web.nomad --fix | git apply",
            "  ./nonet try --dry-run jobs/",
            "  nomad job inspect web | ./nonet try - --stand-ins",
            "  ./nonet try web.nomad --layout three --plain-api",
            "  ./nonet try jobs/ --request 'shop POST /orders item=7'",
            "  ./nonet try db.nomad --max-outage 60s --check ./write-then-read.sh",
            "  ./nonet try web.nomad --cluster nonet --json | jq .disturbances"
        })
public final class TryCommand extends CliCommand {

    /** Random seeds are below this limit, so that they are easy to type. */
    private static final int SEED_LIMIT = 1_000_000;

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description =
                    "A job file: HCL as for nomad job run, or JSON as nomad job inspect prints it; - reads standard input. Several files, or a folder with some, run together.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--against",
            paramLabel = "LIST",
            description =
                    "Disturbances, separated by commas, or all; docs/disturbances.md lists them. none only starts the jobs, batch jobs too. Default: killed-task,"
                            + " drained-client, lost-client, rolling-update, lost-consul-agent, lost-consul-leader,"
                            + " lost-nomad-leader.")
    private String against = "";

    @Option(
            names = "--from",
            paramLabel = "OLD",
            description =
                    "The old version: a job file, a folder, or a Git revision of the same files. Also runs that, deploys the new"
                            + " version under requests and writes, and goes back. With --against release it does only that.")
    private @Nullable String from;

    @Option(
            names = "--request",
            paramLabel = "REQUEST",
            description =
                    "'[SERVICE] METHOD /PATH [BODY]': what clients send to a service instead of the request of its"
                            + " check. Without SERVICE it is for --service, or the first service. @FILE as BODY reads a file."
                            + " Repeatable.")
    private List<String> requests = new ArrayList<>();

    @Option(
            names = "--request-timeout",
            paramLabel = "TIME",
            description =
                    "How long a client waits for an answer. Default: 3s, and for a slow service as long as it needs.")
    private @Nullable Duration requestTimeout;

    @Option(
            names = "--service",
            paramLabel = "NAME",
            description = "The service that disturbances aim at, and the only one that gets the request of its check."
                    + " Default: all.")
    private @Nullable String service;

    @Option(
            names = "--check",
            paramLabel = "COMMAND",
            description = "A shell command that exits with 0 if the job works. It runs before, during and after each"
                    + " disturbance, with consul, nomad and these variables: NONET_DISTURBANCE, NONET_PHASE (before,"
                    + " during, after), and for each service an address, such as NONET_SERVICE_WEB=127.0.0.1:41234.")
    private @Nullable String check;

    @Option(
            names = "--max-outage",
            paramLabel = "TIME",
            description = "How long a service or a single instance may be down, such as 60s. Default: 5s after a"
                    + " crash, else not at all.")
    private @Nullable Duration maxOutage;

    @Option(
            names = "--cache",
            paramLabel = "SERVICE|PATH",
            description = "A service, or a path in a task, whose data may be lost. Repeatable.")
    private List<String> caches = new ArrayList<>();

    @Option(
            names = "--no-writes",
            description = "Write no numbered records to the jobs' PostgreSQL, MySQL, Redis or AMQP servers.")
    private boolean noWrites;

    @Option(
            names = "--through",
            paramLabel = "BALANCER",
            description =
                    "traefik or fabio: send requests through a real one that reads the services' own tags, with the host name of their rule.")
    private @Nullable Balancer through;

    @Option(names = "--hold", paramLabel = "TIME", description = "Keep each fault this much longer, such as 60s.")
    private @Nullable Duration hold;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description =
                    "Share the disturbances among N new clusters; 1 runs one after another on all nine nodes. Default: as many as this computer bears; 1 with --check.")
    private @Nullable Integer parallel;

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
    private final JobCluster jobCluster = new JobCluster();

    @Mixin
    private final ScenarioSettings settings = new ScenarioSettings();

    @Mixin
    private final TopologyOptions options = new TopologyOptions();

    @Override
    protected void arrangeHelp(CommandLine line) {
        new HelpGroups()
                .add("For a first run", "--against --from --stand-ins --var --var-file --max-outage --dry-run --help")
                .add("Mending the files", "--fix --write")
                .add(
                        "What clients ask, and what counts",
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
                .add("The run and its output", "--parallel --hold --seed --json --verbose --debug")
                .arrangeOptions(line);
    }

    @Override
    public Integer call() {
        Selection selection = selection();
        fix.requireUsable(selection, files);
        if (settings.hasStandIns()) {
            options.goOffline();
        }
        if (dryRun) {
            return dryRun();
        }
        long seed = settings.seed().orElseGet(() -> ThreadLocalRandom.current().nextLong(SEED_LIMIT));
        // Reads all files, to find errors before a cluster is launched.
        List<Path> paths = JobPaths.expand(context.workingDirectory(), files);
        List<JobFile> jobs = paths.stream()
                .map(file -> settings.applyTo(JobPaths.read(context.workingDirectory(), file)))
                .toList();
        try (OldFiles oldFiles = new OldFiles()) {
            List<JobFile> old =
                    from == null ? List.of() : oldFiles.read(context.workingDirectory(), from, jobs, settings::applyTo);
            if (fix.isAsked()) {
                return new FixRunner(
                                context,
                                jobs,
                                fix.writes(),
                                settings.cluster(),
                                (copies, some) -> run(trial(paths, copies, old, some), seed))
                        .run(selection, Optional.of(files.get(0).toString()).filter(any -> json));
            }
            return finish(run(trial(paths, jobs, old, selection), seed));
        }
    }

    private Selection selection() {
        Selection selection = Selection.parse(against);
        if (from == null) {
            Selection.OF_RELEASE.stream()
                    .filter(selection.named()::contains)
                    .findFirst()
                    .ifPresent(one -> {
                        throw wrong("--against " + one.label() + ": expected with --from, which names the old version");
                    });
            return selection;
        }
        if (dryRun || selection.all().isEmpty()) {
            throw wrong("--from: expected without " + (dryRun ? "--dry-run" : "--against none")
                    + ", which deploys nothing over it. For the release alone, use --against release");
        }
        return selection.withRelease();
    }

    private TrialOutcome run(TrialOptions trial, long seed) {
        trial.seed = seed;
        Topology base = topology();
        requireNodes(base, trial.selection);
        FittedCluster fitted;
        try {
            fitted = fit(base, trial);
        } catch (JobFileException e) {
            TrialResult refused = new TrialResult(Verdict.INCONCLUSIVE, Story.reason(e), List.of(), List.of());
            TryOutput.Setting setting = new TryOutput.Setting(List.of(), trial.onlyStarts());
            tell(refused, setting, ExitCode.USAGE);
            return new TrialOutcome(refused, setting, Optional.empty(), ExitCode.USAGE, Optional.empty());
        }
        Topology topology = fitted.topology();
        if (through == Balancer.TRAEFIK) {
            var unused = context.engine().get().prepareTraefik(terminal::say);
        }
        ScenarioSettings.logNoFailures();
        TryOutput.Setting setting = new TryOutput.Setting(fitted.assumed(), trial.onlyStarts());
        Ended ended = new TrialRunner(context, trial, layout(trial, topology), repeatCommand(seed, topology), verbose)
                .run(early -> tell(early.result(), setting, early.exitCode()));
        String job = files.get(0).toString();
        Optional<Path> page = ScenarioRunner.report(context, "nonet try " + job, ended.folders())
                .map(index -> Optional.of(ended.folders().get(0).resolve("report.html"))
                        .filter(Files::exists)
                        .orElse(index));
        return new TrialOutcome(ended.result(), setting, page, ended.exitCode(), trial.read);
    }

    private TrialLayout layout(TrialOptions trial, Topology topology) {
        // A check may keep its state in one file, so it runs on several clusters at once only if the user says so.
        Optional<Integer> wanted = Optional.ofNullable(parallel).or(() -> trial.check.map(any -> 1));
        if (wanted.equals(Optional.of(1)) || settings.cluster().isPresent() || trial.onlyStarts()) {
            return TrialLayout.single(trial, topology, settings.cluster());
        }
        boolean mayShrink = options.leavesClientsOpen(context) && !options.choosesNodes(context);
        return TrialLayout.sideBySide(context, trial, topology, wanted, mayShrink);
    }

    private int dryRun() {
        if (settings.cluster().isPresent()) {
            throw wrong(
                    "--dry-run: expected without --cluster, since it uses none; give its topology file with --config");
        }
        Topology base = topology();
        context.buildNonDefaultImages(base);
        return new DryRunner(context, settings, options, jobCluster).run(files, base, json);
    }

    private FittedCluster fit(Topology base, TrialOptions trial) {
        if (settings.cluster().isPresent()) {
            return new FittedCluster(base, List.of(), List.of());
        }
        context.buildNonDefaultImages(base);
        List<AdaptedJob> jobs = jobCluster.read(context, options, base, trial.files, trial.onlyStarts());
        trial.read = Optional.of(jobs);
        trial.requireCachesIn(jobs);
        List<AdaptedJob> old = trial.oldFiles.isEmpty()
                ? List.of()
                : OldVersions.blamed(() -> jobCluster.read(context, options, base, trial.oldFiles, false));
        trial.oldRead = Optional.of(old);
        if (OldVersions.of(jobs, old).equals(jobs)) {
            return jobCluster.choose(context, options, base, jobs, trial.onlyStarts());
        }
        return jobCluster.choose(
                context, options, base, jobCluster.withOldVersions(context, options, base, jobs, old), false);
    }

    /** Prints what a person waits for. With {@code --fix} there are several trials, of which it tells itself. */
    private void tell(TrialResult result, TryOutput.Setting setting, int exitCode) {
        if (fix.isAsked()) {
            return;
        }
        warn(result.warnings());
        if (exitCode == ExitCode.USAGE) {
            terminal.say("nonet: " + result.reason());
        } else if (!json) {
            if (Terminal.printsToTerminal()) {
                terminal.print("");
            }
            TryOutput.lines(result, setting, context.workingDirectory()).forEach(terminal::print);
        }
    }

    /** Prints what needs the page, and returns the exit code. */
    private int finish(TrialOutcome trial) {
        if (json) {
            terminal.print(TryOutput.json(files.get(0).toString(), trial.result(), trial.setting(), trial.page())
                    .toPrettyString());
        } else if (trial.exitCode() != ExitCode.USAGE) {
            trial.page().ifPresent(path -> terminal.print("report: " + path));
        }
        return trial.exitCode();
    }

    private TrialOptions trial(List<Path> paths, List<JobFile> jobs, List<JobFile> old, Selection selection) {
        TrialOptions trial = new TrialOptions(jobs);
        trial.foundInFolder = paths.stream()
                .filter(path ->
                        files.stream().map(context.workingDirectory()::resolve).noneMatch(path::equals))
                .map(Path::toString)
                .collect(Collectors.toSet());
        boolean releases = !old.isEmpty() && selection.all().stream().anyMatch(Selection.OF_RELEASE::contains);
        trial.selection = releases ? selection.withRelease() : selection;
        trial.oldFiles = releases ? old : List.of();
        caches.forEach(trial::cache);
        trial.writes = !noWrites;
        requests.forEach(text -> trial.requests.add(request(text)));
        trial.through = Optional.ofNullable(through);
        trial.service = Optional.ofNullable(service);
        trial.check = Optional.ofNullable(check).map(command -> new UserCheck(context, command));
        Optional.ofNullable(requestTimeout).ifPresent(trial::requestTimeout);
        Optional.ofNullable(maxOutage).ifPresent(trial::maxOutage);
        Optional.ofNullable(hold).ifPresent(trial::hold);
        trial.idleOptions().stream().findFirst().ifPresent(option -> {
            throw wrong(option + ": expected with a disturbance, since --against none only starts the jobs");
        });
        if (check != null && check.isBlank()) {
            throw wrong("--check: expected a command, found none");
        }
        return trial;
    }

    private ServiceRequest request(String text) {
        ServiceRequest request = ServiceRequest.parse(text);
        if (!request.body().startsWith("@")) {
            return request;
        }
        String body =
                InputFile.text(context.workingDirectory().resolve(request.body().substring(1)));
        return new ServiceRequest(request.service(), request.method(), request.path(), body);
    }

    /** The clusters to launch, or the running one. */
    private Topology topology() {
        if (parallel != null && (parallel < 1 || parallel > Shares.MOST_CLUSTERS)) {
            throw wrong("--parallel: expected a number from 1 to " + Shares.MOST_CLUSTERS + ", found " + parallel);
        }

        Optional<String> cluster = settings.cluster();
        if (cluster.isEmpty()) {
            return options.temporary(Topology.nineNodes().name(), context);
        }
        options.requireAtMostOfflineWith("--cluster");
        jobCluster.requireNoOptions("with --cluster");
        if (parallel != null && parallel > 1) {
            throw wrong("--parallel: expected without --cluster, since it launches its clusters");
        }
        Cluster running = context.open(cluster.get());
        options.requireOffline(running.topology());
        FaultyCluster.requireNoFaults(running);
        return running.topology();
    }

    /**
     * A layout or a running cluster skips the disturbances that it has too few for, unless the user has named them.
     * All other lacks are errors, which need no launch to show.
     */
    private void requireNodes(Topology topology, Selection selection) {
        boolean isLayout = settings.cluster().isPresent() || options.choosesLayout(context);
        String source = isLayout ? "the cluster" : options.fileName(context).orElse("the topology");
        if (topology.nomadClients().isEmpty()) {
            throw wrong(source
                    + " has no Nomad client to run a job on. Raise nomad-clients, or use --no-config for nine nodes.");
        }
        TrialPlan plan = TrialPlan.of(selection, topology);
        if (plan.skips().stream().anyMatch(skip -> skip.isNamed() || !isLayout)) {
            throw wrong(source + " has too few nodes: " + plan.lacks().orElseThrow()
                    + ".\n  Add nodes, choose other disturbances with --against, or use "
                    + (isLayout ? "--layout nine." : "--no-config for nine nodes."));
        }
    }

    /** The command line for the run file. An ellipsis replaces values that may be secret. */
    private String repeatCommand(long seed, Topology topology) {
        List<String> words = new ArrayList<>();
        files.forEach(file -> words.add(
                (file.equals(JobPaths.INPUT) ? file : context.workingDirectory().resolve(file)).toString()));
        words.addAll(settings.jobOptions());
        words.addAll(jobCluster.words());
        BiConsumer<String, Object> add = (option, value) -> words.addAll(List.of(option, value.toString()));
        add.accept("--seed", seed);
        Optional.of(against).filter(list -> !list.isEmpty()).ifPresent(list -> add.accept("--against", list));
        Optional.ofNullable(from)
                .map(name -> Files.exists(context.workingDirectory().resolve(name))
                        ? context.workingDirectory().resolve(name)
                        : name)
                .ifPresent(old -> add.accept("--from", old));
        requests.forEach(request -> add.accept("--request", ServiceRequest.parse(request)));
        Optional.ofNullable(requestTimeout).ifPresent(time -> add.accept("--request-timeout", word(time)));
        Optional.ofNullable(service).ifPresent(name -> add.accept("--service", name));
        Optional.ofNullable(check).ifPresent(command -> add.accept("--check", "…"));
        Optional.ofNullable(maxOutage).ifPresent(time -> add.accept("--max-outage", word(time)));
        caches.forEach(cache -> add.accept("--cache", cache));
        words.addAll(noWrites ? List.of("--no-writes") : List.of());
        Optional.ofNullable(through).ifPresent(balancer -> add.accept("--through", balancer.label()));
        Optional.ofNullable(hold).ifPresent(time -> add.accept("--hold", word(time)));
        Optional.ofNullable(parallel).ifPresent(number -> add.accept("--parallel", number));
        words.addAll(fix.isAsked() ? List.of("--fix") : List.of());
        settings.cluster().ifPresent(name -> add.accept("--cluster", name));
        words.addAll(options.words(topology));
        return "./nonet try " + HumanText.commandLine(words);
    }

    private static String word(Duration time) {
        return time.toMillis() % 1000 == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }
}
