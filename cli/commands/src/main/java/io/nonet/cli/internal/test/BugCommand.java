package io.nonet.cli.internal.test;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.host.CommandReport;
import io.nonet.cli.internal.test.ScenarioRunner.ScenarioOutcomes;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.VersionCheck;
import io.nonet.junit.annotations.internal.ScenarioDescription;
import io.nonet.scenarios.internal.bugs.Bug;
import io.nonet.scenarios.internal.bugs.Bugs;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.Release;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "bug",
        header = "Show real bugs of Consul and Nomad on a real cluster.",
        description = {
            "Without arguments it lists them. Each has the number of its public report, and runs on a new cluster.",
            "Exit codes: 1 a bug has shown, 0 none has, 2 inconclusive, 3 unsupported environment."
        },
        footer = {
            "  ./nonet bug",
            "  ./nonet bug nomad-10727                  on a version that has it",
            "  ./nonet bug nomad-10727 --nomad 1.6.3    on one that does not",
            "  ./nonet bug --all --nomad 1.5.6          which of them does my version have?"
        })
public final class BugCommand extends CliCommand {
    @Parameters(arity = "0..*", paramLabel = "NAME", description = "Such as nomad-10727.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--all", description = "Run all of them; with a version, those of its program.")
    private boolean all;

    @Option(names = "--consul", paramLabel = "VERSION", description = "Default: a version that has the bug.")
    private @Nullable String consul;

    @Option(names = "--nomad", paramLabel = "VERSION", description = "Default: a version that has the bug.")
    private @Nullable String nomad;

    @Option(names = "--repeat", paramLabel = "N", description = "Run each N times. Default: 1.")
    private int repeat = 1;

    @Override
    public Integer call() {
        Map<String, Bug> bugs = new TreeMap<>(Bugs.byName());
        Map<Agent, String> versions = new EnumMap<>(Agent.class);
        Optional.ofNullable(consul).ifPresent(version -> versions.put(Agent.CONSUL, version));
        Optional.ofNullable(nomad).ifPresent(version -> versions.put(Agent.NOMAD, version));
        if (names.isEmpty() && !all) {
            if (!versions.isEmpty() || isGiven("--repeat")) {
                throw wrong("expected the name of a bug, or --all");
            }
            Table table = new Table("NAME", "SEEN IN", "NOT IN", "WHAT");
            bugs.forEach((name, bug) ->
                    table.row(name, bug.seenIn(), bug.goneIn().isEmpty() ? "–" : bug.goneIn(), bug.summary()));
            terminal.print(table.toString());
            return ExitCode.OK;
        }
        if (repeat < 1) {
            throw wrong("--repeat: expected at least 1, found " + repeat);
        }
        names.stream().filter(name -> !bugs.containsKey(name)).findFirst().ifPresent(name -> {
            throw wrong("there is no bug '" + name + "'; these are known: " + String.join(", ", bugs.keySet()));
        });
        context.warnOfDroplets();
        Map<String, Topology> topologies = new TreeMap<>();
        bugs.forEach((name, bug) -> {
            Agent agent = Bugs.agent(name);
            if (names.contains(name) || (all && (versions.isEmpty() || versions.containsKey(agent)))) {
                topologies.put(name, cluster().withVersion(agent, bug.seenIn()));
            }
        });
        versions.forEach((agent, version) -> topologies.replaceAll((name, own) -> own.withVersion(agent, version)));
        topologies.values().stream().distinct().forEach(topology -> {
            VersionCheck.requireUsable(topology);
            warn(Release.warnings(topology));
            context.host().buildImages(topology);
        });
        new ScenarioSettings().apply(context.workingDirectory(), Map.of(), Keep.ON_FAILURE);
        return run(topologies);
    }

    /** No bug needs a second server or Docker, which would only make the launch longer. */
    private static Topology cluster() {
        return Topology.builder()
                .consulServers(1)
                .nomadServers(1)
                .nomadClients(3)
                .drivers(Driver.EXEC, Driver.RAW_EXEC)
                .build();
    }

    private int run(Map<String, Topology> topologies) {
        try (CommandReport report = new CommandReport(context.host(), "nonet bug")) {
            return run(topologies, report);
        }
    }

    private int run(Map<String, Topology> topologies, CommandReport report) {
        Table table = new Table("NAME", "VERSION", "RESULT");
        List<ScenarioOutcomes> outcomes = new ArrayList<>();
        topologies.forEach((name, topology) -> {
            Agent agent = Bugs.agent(name);
            String version = topology.versionsOf(agent);
            System.setProperty(
                    "nonet.repeat",
                    "./nonet bug %s --consul %s --nomad %s"
                            .formatted(name, topology.versionsOf(Agent.CONSUL), topology.versionsOf(Agent.NOMAD)));
            var test = new ScenarioDescription(Bugs.tests(agent), name, name, Duration.ZERO, topology, true, false);
            ScenarioOutcomes own = new ScenarioRunner(
                            context,
                            List.of(test),
                            repeat,
                            Optional.empty(),
                            Map.of(name, topology),
                            Map.of(name, name),
                            true)
                    .execute(report::add);
            outcomes.add(own);
            long shown = own.count(ExitCode.FAILED);
            long unknown = repeat - shown - own.count(ExitCode.OK);
            table.row(
                    name,
                    version,
                    "shown in " + shown + " of " + repeat + (unknown == 0 ? "" : "; " + unknown + " inconclusive"));
        });
        terminal.print(table.toString());
        ScenarioOutcomes together = new ScenarioOutcomes(
                outcomes.stream().flatMap(own -> own.tests().stream()).toList());
        report.write().ifPresent(page -> terminal.print("report: " + page));
        return together.exitCode();
    }
}
