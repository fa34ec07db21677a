package io.nonet.cli;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HelpGroups;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.dashboard.DashboardCommand;
import io.nonet.cli.internal.fault.FaultsCommand;
import io.nonet.cli.internal.fault.HealCommand;
import io.nonet.cli.internal.fault.LinkCommands;
import io.nonet.cli.internal.fault.PartitionCommand;
import io.nonet.cli.internal.fault.ServiceCommands;
import io.nonet.cli.internal.launch.BuildImagesCommand;
import io.nonet.cli.internal.launch.DoctorCommand;
import io.nonet.cli.internal.launch.ListCommand;
import io.nonet.cli.internal.launch.PowerCommands;
import io.nonet.cli.internal.launch.RemovalCommands;
import io.nonet.cli.internal.launch.VersionsCommand;
import io.nonet.cli.internal.operate.ConfigureCommand;
import io.nonet.cli.internal.operate.CopyCommand;
import io.nonet.cli.internal.operate.DrainCommand;
import io.nonet.cli.internal.operate.NodeCommand;
import io.nonet.cli.internal.operate.RotateCommand;
import io.nonet.cli.internal.operate.SnapshotCommand;
import io.nonet.cli.internal.operate.UpgradeCommand;
import io.nonet.cli.internal.record.CommandRecorder;
import io.nonet.cli.internal.selftest.SelftestCommand;
import io.nonet.cli.internal.test.BugCommand;
import io.nonet.cli.internal.test.ReportCommand;
import io.nonet.cli.internal.test.ScenarioCommand;
import io.nonet.cli.internal.trial.InitCommand;
import io.nonet.cli.internal.trial.RehearseCommand;
import io.nonet.cli.internal.trial.TryCommand;
import io.nonet.cli.internal.up.UpCommand;
import io.nonet.cli.internal.use.EnvCommand;
import io.nonet.cli.internal.use.ForwardCommand;
import io.nonet.cli.internal.use.HoldTunnelsCommand;
import io.nonet.cli.internal.use.ImageCommand;
import io.nonet.cli.internal.use.LoadCommand;
import io.nonet.cli.internal.use.NodeCommands;
import io.nonet.cli.internal.use.StatusCommand;
import io.nonet.cli.internal.use.UiCommand;
import io.nonet.cluster.Keep;
import io.nonet.docker.internal.EngineChoice;
import io.nonet.histories.internal.command.JudgeCommand;
import io.nonet.histories.internal.command.TortureCommand;
import io.nonet.topology.Agent;
import io.nonet.topology.Versions;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.Spec;

/** The {@code nonet} program: parses the command line, runs the command, and turns its result into an exit code. */
@Command(
        name = "nonet",
        description = {
            "Launches a nine-node Consul and Nomad cluster, breaks it on purpose and reports what happened.",
            ""
        },
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./nonet try web.nomad            test whether this job survives failures",
            "  ./nonet scenario run partition   see what a partition does to a cluster",
            "  ./nonet up                       launch the nine nodes",
            "",
            "./nonet help lists all commands, and ./nonet COMMAND --help has the options of one.",
            "Exit codes: 0 success, 1 failed or not ready, 2 inconclusive (for example, a fault had no effect),",
            "3 unsupported environment (the message says what to do), 64 invalid usage, 70 internal error,",
            "130 interrupted."
        })
final class Main implements Callable<Integer> {
    /** Picocli refuses less. */
    private static final int NARROWEST_HELP = 55;

    /** Shells and scripts run these unasked. */
    private static final Set<String> WITHOUT_CATCH_UP = Set.of("build-images", "completion", "hold-ways", "warm-up");

    /** All commands by name. The last three are hidden. */
    private static final Map<String, Supplier<CliCommand>> COMMANDS = new LinkedHashMap<>();

    static {
        COMMANDS.put("up", UpCommand::new);
        COMMANDS.put("status", StatusCommand::new);
        COMMANDS.put("list", ListCommand::new);
        COMMANDS.put("env", EnvCommand::new);
        COMMANDS.put("ui", UiCommand::new);
        COMMANDS.put("exec", NodeCommands.Exec::new);
        COMMANDS.put("logs", NodeCommands.Logs::new);
        COMMANDS.put("cp", CopyCommand::new);
        COMMANDS.put("image", ImageCommand::new);
        COMMANDS.put("forward", ForwardCommand::new);
        COMMANDS.put("load", LoadCommand::new);
        COMMANDS.put("partition", PartitionCommand::new);
        COMMANDS.put("slow", LinkCommands.Slow::new);
        COMMANDS.put("loss", LinkCommands.Loss::new);
        COMMANDS.put("disk", ServiceCommands.Disk::new);
        COMMANDS.put("starve", ServiceCommands.Starve::new);
        COMMANDS.put("kill", ServiceCommands.Kill::new);
        COMMANDS.put("pause", ServiceCommands.Pause::new);
        COMMANDS.put("resume", ServiceCommands.Resume::new);
        COMMANDS.put("restart", ServiceCommands.Restart::new);
        COMMANDS.put("seal", ServiceCommands.Seal::new);
        COMMANDS.put("drain", DrainCommand::new);
        COMMANDS.put("upgrade", UpgradeCommand::new);
        COMMANDS.put("configure", ConfigureCommand::new);
        COMMANDS.put("node", NodeCommand::new);
        COMMANDS.put("snapshot", SnapshotCommand::new);
        COMMANDS.put("rotate", RotateCommand::new);
        COMMANDS.put("torture", TortureCommand::new);
        COMMANDS.put("judge", JudgeCommand::new);
        COMMANDS.put("heal", HealCommand::new);
        COMMANDS.put("faults", FaultsCommand::new);
        COMMANDS.put("try", TryCommand::new);
        COMMANDS.put("rehearse", RehearseCommand::new);
        COMMANDS.put("init", InitCommand::new);
        COMMANDS.put("scenario", ScenarioCommand::new);
        COMMANDS.put("bug", BugCommand::new);
        COMMANDS.put("dashboard", DashboardCommand::new);
        COMMANDS.put("report", ReportCommand::new);
        COMMANDS.put("stop", PowerCommands.Stop::new);
        COMMANDS.put("start", PowerCommands.Start::new);
        COMMANDS.put("down", RemovalCommands.Down::new);
        COMMANDS.put("sweep", RemovalCommands.Sweep::new);
        COMMANDS.put("doctor", DoctorCommand::new);
        COMMANDS.put("selftest", SelftestCommand::new);
        COMMANDS.put("versions", VersionsCommand::new);
        COMMANDS.put("completion", () -> new CompletionCommand(Main::parserIn));
        COMMANDS.put("build-images", BuildImagesCommand::new);
        COMMANDS.put("hold-ways", HoldTunnelsCommand::new);
        COMMANDS.put("warm-up", () -> new WarmUpCommand(Main::parserIn));
    }

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version, and the default versions of Consul and Nomad.")
    boolean version;

    private final CliContext context;
    private final ErrorReporter errors;

    Main(CliContext context, boolean debug) {
        this.context = context;
        this.errors = new ErrorReporter(context.terminal(), debug);
    }

    /** Runs a command, and exits with its {@linkplain ExitCode exit code}. */
    public static void main(String[] arguments) {
        boolean debug = Arrays.stream(arguments)
                .takeWhile(argument -> !argument.equals("--"))
                .anyMatch(CliCommand.DEBUG::equals);
        if (debug) {
            // The logging library reads it when the first logger is created.
            System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "debug");
        }
        EngineChoice.followDockerCommand();
        System.exit(new Main(CliContext.ofThisProcess(), debug).run(arguments));
    }

    /** {@code nonet} without a command: shows the help. */
    @Override
    public Integer call() {
        context.terminal().print(spec.commandLine().getUsageMessage(Ansi.OFF).stripTrailing());
        return ExitCode.OK;
    }

    /** Runs a command, and records it if it works on a kept cluster. */
    int run(String... arguments) {
        CommandRecorder recorder = new CommandRecorder(context, List.of(arguments));
        int code = execute(arguments, name -> parserOf(name, recorder));
        recorder.ended(code);
        return code;
    }

    private int execute(String[] arguments, Function<String, CommandLine> parsers) {
        int code;
        try {
            code = arguments.length > 0 && COMMANDS.containsKey(arguments[0])
                    ? parsers.apply(arguments[0]).execute(Arrays.copyOfRange(arguments, 1, arguments.length))
                    : (arguments.length > 0 && arguments[0].equals("help") ? parserOfAll() : parserForNewcomers())
                            .execute(arguments);
        } catch (Throwable e) {
            code = errors.report(e);
        }
        return context.terminal().outputLost() ? errors.outputLost(code) : code;
    }

    /** The parser of one command. To start fast: reading the annotations of all commands takes a good part of a second. */
    CommandLine parserOf(String name) {
        return parserOf(name, command -> context);
    }

    private CommandLine parserOf(String name, CommandRecorder recorder) {
        CommandLine line = parserOf(
                name,
                command -> context.onConnect((found, cluster) -> recorder.connected(
                        found,
                        cluster,
                        cluster.provisioner(),
                        cluster.directory(),
                        cluster.machines(),
                        command.chosen().inputs())));
        line.setExecutionStrategy(parsed -> executeAndCatchUp(name, parsed));
        return line.setExecutionExceptionHandler((failure, command, parsed) -> {
            recorder.failed(failure);
            return errors.handleExecutionException(failure, command, parsed);
        });
    }

    /** Runs a command, and removes droplets that should have ended. */
    private int executeAndCatchUp(String name, ParseResult parsed) {
        List<CommandLine> named = parsed.asCommandLineList();
        if (WITHOUT_CATCH_UP.contains(name) || named.stream().anyMatch(CommandLine::isUsageHelpRequested)) {
            return new RunLast().execute(parsed);
        }
        boolean dryRun = named.stream().anyMatch(line -> line.getParseResult().hasMatchedOption("--dry-run"));
        if (name.equals("down") || name.equals("sweep")) {
            // They must still find what the user has told them to remove.
            try {
                return new RunLast().execute(parsed);
            } finally {
                context.catchUpOnDroplets(dryRun);
            }
        }
        context.catchUpOnDroplets(dryRun);
        return new RunLast().execute(parsed);
    }

    private CommandLine parserOf(String name, Function<CliCommand, CliContext> contextOf) {
        CliCommand command = requireNonNull(COMMANDS.get(name), name).get();
        return configure(command.toCommandLine(contextOf.apply(command)).setCommandName("nonet " + name));
    }

    /** The parser of all commands, for help, completion, and suggestions after a typing error. */
    CommandLine parserOfAll() {
        CommandLine line = new CommandLine(this);
        // From the jar's manifest.
        String version = Main.class.getPackage().getImplementationVersion();
        spec.version(
                "nonet " + Objects.requireNonNullElse(version, "(development build)"),
                "Default versions: Consul " + Versions.DEFAULT.consul() + ", Nomad " + Versions.DEFAULT.nomad());
        COMMANDS.forEach(
                (name, command) -> line.addSubcommand(name, command.get().toCommandLine(context)));
        line.addSubcommand("help", new CommandLine.HelpCommand());
        new HelpGroups()
                .add("Test Consul and Nomad", "scenario report torture judge bug")
                .add("Launch and remove a cluster", "up status list stop start down sweep")
                .add("Work with it", "env ui dashboard exec logs cp image forward load")
                .add("Break and heal it", "partition slow loss disk starve kill pause resume restart seal faults heal")
                .add("Operate it", "rehearse drain upgrade configure node snapshot rotate")
                .add("Test your jobs", "try init")
                .add("Set up Nonet", "doctor selftest versions completion help")
                .arrangeCommands(line);
        return configure(line);
    }

    /** Returns a parser whose help has only the commands that most people need. */
    private CommandLine parserForNewcomers() {
        CommandLine line = parserOfAll();
        new HelpGroups()
                .add("Test, in CI or on DigitalOcean", "try rehearse scenario report")
                .add("Reproduce an incident", "up status env partition kill heal down")
                .add("Set up Nonet", "doctor")
                .withoutOthers()
                .arrangeCommands(line);
        return line;
    }

    private CommandLine configure(CommandLine line) {
        // Picocli replaces an argument such as @job.json by the words in that file, even after "--". The command of
        // exec needs it as it is.
        boolean runsCommand = line.getCommand() instanceof NodeCommands.Exec;
        return line.setExpandAtFiles(!runsCommand)
                .registerConverter(Agent.class, HumanText.enumConverter(Agent.class))
                .registerConverter(Keep.class, HumanText.enumConverter(Keep.class))
                .registerConverter(ReportCommand.Format.class, HumanText.enumConverter(ReportCommand.Format.class))
                .setOut(context.terminal().outputWriter())
                .setUsageHelpWidth(Math.max(NARROWEST_HELP, Terminal.textWidth()))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF))
                .setParameterExceptionHandler(errors)
                .setExecutionExceptionHandler(errors);
    }

    private static CommandLine parserIn(CliContext context) {
        return new Main(context, false).parserOfAll();
    }
}
