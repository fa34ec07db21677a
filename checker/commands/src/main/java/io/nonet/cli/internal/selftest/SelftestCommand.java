package io.nonet.cli.internal.selftest;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.launch.TopologyOptions;
import io.nonet.cli.internal.test.RunProgress;
import io.nonet.cli.internal.test.TestInterrupt;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.junit.ClusterRun;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFormat;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.Release;
import io.nonet.topology.versions.internal.VersionFact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

@Command(
        name = "selftest",
        header = "Try what Nonet relies on, with your versions and on this host.",
        description = {
            "Launches nine nodes, and tries in a few minutes each driver, a bridge, the reset, drains, elections, each"
                    + " kind of fault and the fields of the agents' responses. Compares what it sees with what Nonet knows of"
                    + " these versions. Removes the cluster, and writes a file without secrets and names that you can attach"
                    + " to a bug report. With --vault and --connect it tries those, too.",
            "Exit codes: 0 all that was tried works, 1 something fails or differs, 3 unsupported environment."
        },
        footer = {
            "  ./nonet selftest",
            "  ./nonet selftest --consul 1.22.7 --nomad 2.0.4",
            "  ./nonet selftest --binaries ~/go/bin --output mine.json"
        })
public final class SelftestCommand extends CliCommand {
    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "The file for the results, in JSON: schema, nonet, result, versions, host, and checks with"
                    + " id, result, detail and seconds. Default: nonet-selftest.json.")
    private Path output = Path.of("nonet-selftest.json");

    @Option(names = "--json", description = "Print that file's JSON instead of a table.")
    private boolean json;

    @Mixin
    private final TopologyOptions options = new TopologyOptions();

    /** It still parses the options that it refuses, so that it can say why. */
    @Override
    protected void arrangeHelp(CommandLine line) {
        CommandSpec spec = line.getCommandSpec();
        for (String name : "--like --like-var --layout --no-consul --acl --plain-api --allow --offline --client-disks"
                .split(" ", -1)) {
            OptionSpec refused = requireNonNull(spec.findOption(name), name);
            spec.remove(refused).addOption(refused.toBuilder().hidden(true).build());
        }
    }

    @Override
    public Integer call() {
        Path path = context.workingDirectory().resolve(output);
        if (Files.isDirectory(path) || !Files.isDirectory(path.resolveSibling(""))) {
            throw wrong("--output: expected a file in a folder that you may write to, found " + output);
        }
        OutputFile file = OutputFile.named(path, OutputFormat.JSON, context.environment());
        try {
            file.requireWritable();
        } catch (IOException e) {
            throw wrong("--output: " + FileErrors.reason(e));
        }
        List<String> shape = options.choice().shapeWords().stream()
                .filter(word -> !word.matches("--vault.*|--connect"))
                .toList();
        if (!shape.isEmpty()) {
            throw wrong(String.join(" ", shape)
                    + ": expected without selftest, which tries versions on the usual nine nodes");
        }
        Topology topology = options.choice().applyTo(Topology.nineNodes()).toBuilder()
                .acl(false)
                .plainApi(false)
                .build();
        if (topology.like().isPresent()) {
            throw wrong(
                    "like in " + options.choice().fileName().orElseThrow()
                            + ": expected without selftest, which tries versions on the usual nine nodes; --no-config ignores that file");
        }
        context.warnOfDroplets();
        context.host().buildImages(topology);
        warn(Release.of(topology).stream()
                .filter(release -> release.standing() == VersionFact.Standing.DOUBTFUL)
                .flatMap(release -> release.warning().stream())
                .toList());
        try {
            file.emptyEarlier();
        } catch (IOException e) {
            throw unwritable(e);
        }
        RunProgress.logNoFailures();
        RunProgress progress = new RunProgress(terminal);
        return TestInterrupt.guard(context, Optional.empty(), progress::silence, () -> run(topology, file, progress));
    }

    private int run(Topology topology, OutputFile file, RunProgress progress) {
        String command = ("./nonet selftest " + ShellWord.line(options.choice().words(topology))).strip();
        try (ClusterRun run = ClusterRun.begin(
                context.workingDirectory(), topology, Optional.empty(), "selftest", "selftest", 0, command)) {
            SelftestReport report = Selftest.run(context, topology, run, progress::say);
            String text = report.json().toPrettyString();
            (json ? List.of(text) : report.lines()).forEach(terminal::print);
            try {
                file.write(text);
            } catch (IOException e) {
                throw unwritable(e);
            }
            progress.say("Results without secrets and names: " + output);
            if (report.verdict() != Verdict.PASSED) {
                progress.say("The run and the nodes' logs: " + run.folder().path());
            }
            progress.say("removing the cluster ...");
            return ExitCode.of(report.verdict());
        }
    }

    private static EnvironmentUnusableException unwritable(IOException cause) {
        return new EnvironmentUnusableException(
                "Cannot write the results: " + FileErrors.fileAndReason(cause),
                "Choose another file with --output.",
                cause);
    }
}
