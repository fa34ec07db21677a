package io.nonet.histories.internal.command;

import io.nonet.chaos.internal.ShippedJobs;
import io.nonet.chaos.internal.schedule.FaultKind;
import io.nonet.chaos.internal.schedule.Overlaps;
import io.nonet.chaos.internal.schedule.Schedule;
import io.nonet.chaos.internal.schedule.ScheduleFile;
import io.nonet.chaos.internal.schedule.ScheduleGenerator;
import io.nonet.chaos.internal.schedule.Weights;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HelpGroups;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.fault.NoRepair;
import io.nonet.cli.internal.fault.Undisturbed;
import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.host.StepPrinter;
import io.nonet.cli.internal.launch.Launch;
import io.nonet.cli.internal.launch.TopologyOptions;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.RemovalWatch;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.cluster.internal.SoleUse;
import io.nonet.cluster.internal.evidence.Evidence;
import io.nonet.cluster.internal.launch.ClusterLauncher;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.histories.internal.workload.Workload;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFormat;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.LeftOutSettings;
import io.nonet.topology.pki.internal.ClusterSecrets;
import io.nonet.topology.versions.internal.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "torture",
        header = "Inject random faults, on a schedule that a seed repeats.",
        description = {
            "Injects faults into a running cluster at random times, verifies and heals each one, waits"
                    + " until the cluster is ready again, and runs your check. Everything random follows from the"
                    + " seed.",
            "With --workload several callers, each on its own agent, use the cluster during the faults."
                    + " What they saw is checked against the guarantees of Consul and Nomad; see"
                    + " docs/consistency.md.",
            "With an option that describes a cluster, such as --config, --layout or --nomad, it launches a cluster as nonet up does, and removes it afterwards.",
            "Exit codes: 0 if every fault took effect and was healed, the cluster became ready, callers saw no"
                    + " violation and the check succeeded; 2 if inconclusive: a fault had no effect or could not be"
                    + " injected, there were too few requests, or the check for violations was undecided; otherwise"
                    + " 1. Ctrl-C heals everything."
        },
        footer = {
            "  ./nonet torture",
            "  ./nonet torture --seed 7 --for 60s --faults kill=3,partition=5 --overlap 3",
            "  ./nonet torture --workload lock --faults partition=1,pause=1 --for 5m",
            "  ./nonet torture --check 'consul kv get orders/1' --shrink",
            "  ./nonet torture --seed 7 --dry-run --save seven.json",
            "  ./nonet torture --schedule seven.json",
            "  ./nonet torture --consul 1.13.9 --nomad 1.4.3 --for 60s"
        })
public final class TortureCommand extends ClusterCommand {
    private static final Duration LONGEST = Duration.ofDays(1);
    /** The number of different names for launched clusters, of which several may run side by side. */
    private static final int NAMES = 0x10000;
    /** The time for the cluster to be ready before the first fault. It should be ready at the first check. */
    private static final Duration READY_BEFORE = Duration.ofSeconds(30);

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "A whole number. Default: a random one, which is printed.")
    // An int, since a long is tedious to type.
    private long seed = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "The length of the schedule, until the last fault is healed: from 10s to 1d. Default: 2m.")
    private Duration length = Duration.ofMinutes(2);

    @Option(
            names = "--faults",
            paramLabel = "KIND=N[,...]",
            completionCandidates = KindLabels.class,
            description = "The kinds of faults, each with its weight in the draw. Kinds: ${COMPLETION-CANDIDATES}."
                    + " Default: the kinds up to machine-down, mostly partitions and kills.")
    private @Nullable String faults;

    @Option(
            names = "--overlap",
            paramLabel = "N",
            description = "How many faults may be active at the same time: from 1 to 10. Default: 2.")
    private int overlap = 2;

    @Option(
            names = "--workload",
            paramLabel = "NAME",
            description = "What callers do during the faults: register, lock, set, watch (Consul), queue or variables"
                    + " (Nomad). What they saw is checked. Default: none.")
    private @Nullable Workload workload;

    @Option(names = "--schedule", paramLabel = "FILE", description = "Run a saved schedule instead.")
    private @Nullable Path file;

    @Option(names = "--save", paramLabel = "FILE", description = "Save the schedule to a file.")
    private @Nullable Path save;

    @Option(names = "--dry-run", description = "Show the schedule without running it.")
    private boolean dryRun;

    @Option(
            names = "--check",
            paramLabel = "COMMAND",
            description = "A shell command that exits with 0 if all is well. It runs once the cluster is ready again,"
                    + " with the variables and programs of nonet env.")
    private @Nullable String check;

    @Option(
            names = "--shrink",
            description = "If the run fails, search for a smaller schedule that fails in the same way.")
    private boolean shrink;

    @Mixin
    private final TopologyOptions options = TopologyOptions.withNoNomad();

    @Mixin
    private NoRepair noRepair = new NoRepair();

    @Override
    protected void arrangeHelp(CommandLine line) {
        new HelpGroups()
                .add("The run", "--for --faults --workload --overlap --check --no-repair --dry-run --debug --help")
                .add("Repeating a run", "--seed --save --schedule --shrink")
                .add(
                        "The cluster",
                        "--name --like --like-var --layout --config --no-config --consul --nomad --binaries --no-consul --no-nomad --acl --connect --vault --plain-api --allow --offline --client-disks")
                .arrangeOptions(line);
    }

    @Override
    public Integer call() {
        if (file != null
                && Stream.of("--seed", "--for", "--faults", "--overlap").anyMatch(this::isGiven)) {
            throw wrong("--schedule: expected without --seed, --for, --faults and --overlap");
        }
        if (length.compareTo(LONGEST) > 0) {
            throw new TopologyException("length of a schedule", "at most 1 d", MessageText.duration(length));
        }
        if (file == null) {
            // Checks the options before it connects to the cluster.
            schedule(Topology.nineNodes());
        }
        if (save != null) {
            requireSavable(save);
        }
        Topology topology = options.choice().areGiven()
                ? newTopology()
                : context.open(name()).topology();
        if (workload != null && workload != Workload.VARIABLES && !topology.hasConsul()) {
            throw wrong("--workload: expected variables on a cluster without Consul, found " + workload.word());
        }
        if (workload == Workload.VARIABLES && !topology.hasNomad()) {
            throw wrong("--workload variables: expected a cluster with Nomad");
        }
        if (workload == Workload.QUEUE
                && topology.nomadClients(ShippedJobs.driver(topology)).isEmpty()) {
            throw wrong(
                    "--workload queue: expected a cluster with a Nomad client that has the driver docker or raw_exec");
        }
        Schedule schedule = schedule(topology);
        terminal.print("seed: " + schedule.seed());
        if (save != null) {
            write(save, schedule);
        }
        if (dryRun) {
            TortureOutcome.plan(schedule).forEach(terminal::print);
            return ExitCode.OK;
        }
        return options.choice().areGiven() ? launchAndTorture(topology, schedule) : torture(name(), schedule);
    }

    /** The chosen topology, with a random name. */
    private Topology newTopology() {
        if (isGiven("--name")) {
            options.choice().requireNoneWith("--name");
        }
        String name =
                "torture-" + Integer.toHexString(ThreadLocalRandom.current().nextInt(NAMES));
        return options.choice().temporary(name);
    }

    private int launchAndTorture(Topology topology, Schedule schedule) {
        warn(Release.warnings(topology));
        context.host().buildImages(topology);
        Duration lifetime = ClusterSecrets.DEFAULT_LIFETIME;
        Duration limit = ClusterLauncher.DEFAULT_LIMIT;
        return Launch.onDocker(context, topology, lifetime, limit, Keep.NEVER, typedCommandLine())
                .runFor(() -> torture(topology.name(), schedule));
    }

    /**
     * The schedule for a cluster, from the file if one is given, else from the seed.
     *
     * @throws WrongFileException if the file cannot be read
     * @throws io.nonet.chaos.internal.schedule.ScheduleFileException if the file is not a schedule
     * @throws TopologyException if the schedule has no fault, names nodes that the cluster does not have, or has faults that cannot be
     *     active together
     */
    Schedule schedule(Topology topology) {
        if (file == null) {
            return new ScheduleGenerator(topology, length, weights(), overlap).generate(seed);
        }
        Schedule schedule = ScheduleFile.parse(file.toString(), InputFile.text(file));
        if (schedule.entries().isEmpty()) {
            throw new TopologyException("schedule " + file, "at least one fault", "none");
        }
        schedule.entries().forEach(entry -> entry.fault().check(topology));
        new Overlaps(topology).problem(schedule).ifPresent(problem -> {
            throw new TopologyException("schedule " + file, "faults that can be active together", problem);
        });
        return schedule;
    }

    private Weights weights() {
        return faults == null ? Weights.DEFAULT : Weights.parse(faults);
    }

    /** The options that produce the same schedule again. */
    List<String> scheduleOptions() {
        if (file != null) {
            return List.of("--schedule", file.toString());
        }
        String time = length.toMillis() % 1000 == 0 ? length.toSeconds() + "s" : length.toMillis() + "ms";
        return List.of(
                "--seed",
                Long.toString(seed),
                "--for",
                time,
                "--faults",
                weights().toString(),
                "--overlap",
                Integer.toString(overlap));
    }

    /** The kinds of faults, for the help and the completion of {@code --faults}. */
    static final class KindLabels implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return FaultKind.all().stream().map(FaultKind::label).iterator();
        }
    }

    private void requireSavable(Path target) {
        try {
            OutputFile.named(target, OutputFormat.SCHEDULE, Map.of()).requireWritable();
        } catch (IOException e) {
            throw wrong("--save: " + FileErrors.reason(e));
        }
    }

    /** Writes a schedule to a file for the option {@code --schedule}. */
    static void write(Path file, Schedule schedule) {
        try {
            OutputFile.named(file, OutputFormat.SCHEDULE, Map.of()).write(ScheduleFile.text(schedule));
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot write " + file + ": " + FileErrors.reason(e),
                    "Check that its folder exists and is writable.",
                    e);
        }
    }

    /**
     * Runs a schedule on a cluster, and records it. Returns the exit code.
     *
     * @throws EnvironmentUnusableException if another process tests the cluster, or if faults are active already
     */
    private int torture(String name, Schedule schedule) {
        RunningCluster cluster = context.attach(name);
        if (cluster.machines().allOff().size() == cluster.machines().all().size()) {
            terminal.say("nonet: all nodes of cluster " + name + " are down. Start them with ./nonet start"
                    + NameOption.of(name) + ".");
            return ExitCode.FAILED;
        }
        RemovalWatch watch = context.watch(name);
        SoleUse use = SoleUse.begin(cluster.directory());
        try {
            Undisturbed.require(cluster, cluster.directory(), cluster.operations());
            // Earlier problems would be blamed on the schedule.
            watch.during(() -> cluster.readiness().check().await(READY_BEFORE));
            String command = repeatCommand(cluster, scheduleOptions());
            RunRecord record = RunRecord.start(
                    context.workingDirectory().resolve("runs"),
                    "torture " + name,
                    Optional.empty(),
                    Optional.of(schedule.seed()),
                    cluster.topology(),
                    Map.of(),
                    command,
                    context.clock());
            try {
                record.folder().attach("schedule.json", ScheduleFile.text(schedule));
                record.timeline().addListener(new StepPrinter(terminal::say, false));
                RunningCluster recorded = noRepair.applyTo(context.attach(name, record.timeline()));
                return watch.during(() -> run(record, recorded, schedule));
            } catch (RuntimeException e) {
                record.finish(
                        watch.hasSeenRemoval() ? Verdict.INCONCLUSIVE : Verdict.FAILED, String.valueOf(e.getMessage()));
                throw e;
            }
        } finally {
            use.close();
        }
    }

    private int run(RunRecord record, RunningCluster cluster, Schedule schedule) {
        // A cluster that was launched for this run is removed afterwards, so it need not be healed.
        Optional<String> heal =
                options.choice().areGiven() ? Optional.empty() : Optional.of("./nonet heal --name " + cluster.name());
        try (TortureRunner runner = new TortureRunner(context, cluster, record, workload, check, heal)) {
            TortureOutcome outcome = runner.run(schedule);
            Evidence.recordAgentLogs(cluster, cluster.provisioner(), cluster.machines());
            if (outcome.verdict() == Verdict.FAILED) {
                Evidence.collect(cluster, cluster.directory(), cluster.machines(), cluster.systems(), record.folder());
            }
            if (shrink && outcome.failure().isPresent()) {
                runner.shrink(outcome)
                        .ifPresent(smaller -> terminal.print(
                                "run it: " + repeatCommand(cluster, List.of("--schedule", smaller.toString()))));
            }
            runner.handler.blockIfEnding();
            List<String> gaps =
                    outcome.verdict() == Verdict.PASSED ? LeftOutSettings.gaps(cluster.topology()) : List.of();
            Verdict verdict = gaps.isEmpty() ? outcome.verdict() : Verdict.INCONCLUSIVE;
            String reason =
                    Stream.concat(Stream.of(outcome.reason()), gaps.stream()).collect(Collectors.joining("\n"));
            terminal.print((verdict == Verdict.PASSED ? "passed" : verdict.name()) + ": " + reason);
            terminal.print("seed: " + schedule.seed());
            terminal.print("repeat: " + record.command());
            terminal.print("run: " + record.folder().path());
            record.finish(verdict, reason);
            return ExitCode.of(verdict);
        }
    }

    /** The command line that runs the schedule of these options in the same way. {@link #typedCommandLine} may lack the seed. */
    private String repeatCommand(Cluster cluster, List<String> schedule) {
        List<String> words = new ArrayList<>(List.of("./nonet", "torture"));
        if (workload != null) {
            words.addAll(List.of("--workload", workload.word()));
        }
        words.addAll(schedule);
        if (noRepair.isGiven()) {
            words.add(NoRepair.OPTION);
        }
        if (options.choice().areGiven()) {
            words.addAll(options.choice().words(cluster.topology()));
        } else if (!NameOption.of(cluster.name()).isEmpty()) {
            words.addAll(List.of("--name", cluster.name()));
        }
        if (check != null) {
            words.addAll(List.of("--check", check));
        }
        return ShellWord.line(words);
    }
}
