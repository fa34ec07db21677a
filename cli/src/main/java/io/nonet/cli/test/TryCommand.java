package io.nonet.cli.test;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.Table;
import io.nonet.cli.fault.FaultyCluster;
import io.nonet.cli.launch.VersionOptions;
import io.nonet.cli.test.ScenarioCommand.ShippedScenarios;
import io.nonet.cli.test.ScenarioRunner.ScenarioOutcomes;
import io.nonet.cli.test.ScenarioSettings.OwnJob;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Keep;
import io.nonet.junit.ScenarioDescription;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.RunFileReader;
import io.nonet.observe.Verdict;
import io.nonet.reports.html.Survival;
import io.nonet.scenarios.nomad.JobDisturbance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "try",
        header = "Test whether your job survives failures, and show what to change if not.",
        description = {
            "Runs a job file on a new cluster, which is removed afterwards. Disturbs the job in one way"
                    + " after another while clients send requests to its services, and prints a table of what it"
                    + " survived. For the rest it prints the lines to add to the file; run the command again to"
                    + " verify them.",
            "Exit codes: 0 survived, 1 not survived, 2 inconclusive, 3 unsupported environment."
        },
        footer = {
            "  ./nonet try web.nomad",
            "  ./nonet try web.nomad --against drained-client,rolling-update",
            "  ./nonet try web.nomad --against all --request 'GET /health'",
            "  ./nonet try web.nomad --cluster nonet --json | jq .disturbances"
        })
public final class TryCommand extends CliCommand {
    private static final String SCENARIO = "survival";

    @Parameters(
            paramLabel = "FILE",
            description = "The job file, of type service or system: HCL as for nomad job run, or JSON as nomad job run"
                    + " -output prints it.")
    private Path file = Path.of("");

    @Option(
            names = "--against",
            paramLabel = "LIST",
            description = "Disturbances, separated by commas, or all; docs/try.md lists them. Default: killed-task,"
                    + " drained-client, lost-client, rolling-update, lost-consul-agent, lost-consul-leader,"
                    + " lost-nomad-leader.")
    private String against = "";

    @Option(
            names = "--request",
            paramLabel = "'GET /PATH'",
            description =
                    "The request that clients send to the job's first service, or to --service. Default: the request of its HTTP check.")
    private @Nullable String request;

    @Option(
            names = "--service",
            paramLabel = "NAME",
            description = "The only service that gets requests. Default: each one with an HTTP check, up to four.")
    private @Nullable String service;

    @Option(names = "--json", description = "Print the result as one JSON object.")
    private boolean json;

    @Mixin
    private final ScenarioSettings settings = new ScenarioSettings();

    @Mixin
    private final VersionOptions versions = new VersionOptions();

    @Override
    public Integer call() {
        JobDisturbance.chosen(against);
        if (request != null && !request.matches("GET\\s+/\\S*")) {
            throw wrong("--request: expected GET and a path, such as 'GET /health', found '" + request + "'");
        }
        OwnJob job = settings.read(context.workingDirectory().resolve(file));
        ScenarioDescription scenario = ShippedScenarios.find().named(SCENARIO).orElseThrow();
        Optional<String> cluster = settings.cluster();
        if (cluster.isEmpty()) {
            context.buildNonDefaultImages(versions.applyTo(scenario.topology()));
        } else if (versions.areGiven()) {
            throw wrong("--consul, --nomad: expected without --cluster, since that cluster has its versions");
        } else {
            Cluster running = context.open(cluster.get());
            scenario.requireFit(running.topology());
            FaultyCluster.requireNoFaults(running);
        }
        settings.apply(context.workingDirectory(), Optional.of(job), versions, Keep.ON_FAILURE);
        applyOptions(job, cluster);

        ScenarioRunner runner = new ScenarioRunner(context, List.of(scenario), 1, cluster, Map.of());
        ScenarioOutcomes outcomes = runner.execute();
        List<JobTried> tried = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        outcomes.folders()
                .forEach(folder -> RunFileReader.read(folder.resolve("run.json"), seen -> {
                    if (seen.observation() instanceof JobTried one) {
                        tried.add(one);
                    } else if (seen.observation() instanceof Step step && step.isWarning()) {
                        warnings.add(step.description());
                    }
                }));
        Optional<Path> page = runner.report("nonet try " + file, outcomes);
        if (json) {
            terminal.print(json(file.toString(), tried, warnings, page).toPrettyString());
        } else {
            lines(file.toString(), tried).forEach(terminal::print);
            page.ifPresent(path -> terminal.print("report: " + path));
        }
        warn(warnings);
        return outcomes.exitCode();
    }

    /** Sets the system properties from which the scenario reads these options, and the command line that repeats the run. */
    private void applyOptions(OwnJob job, Optional<String> cluster) {
        List<String> words = new ArrayList<>();
        System.setProperty("nonet.job.against", against);
        if (!against.isEmpty()) {
            words.addAll(List.of("--against", against));
        }
        if (request != null) {
            System.setProperty("nonet.job.request", request);
            words.addAll(List.of("--request", request));
        }
        if (service != null) {
            System.setProperty("nonet.job.service", service);
            words.addAll(List.of("--service", service));
        }
        cluster.ifPresent(name -> words.addAll(List.of("--cluster", name)));
        words.addAll(versions.words());
        String options = words.isEmpty() ? "" : " " + HumanText.commandLine(words);
        // The scenario replaces {seed}.
        String repeat = "./nonet try " + HumanText.commandLine(job.words()) + " --seed {seed}" + options;
        System.setProperty("nonet.repeat." + SCENARIO, repeat);
    }

    /** A table of all disturbances, the reasons why the job did not survive some, and what to change in the job file. */
    static List<String> lines(String file, List<JobTried> tried) {
        if (tried.isEmpty()) {
            return List.of();
        }
        Table table =
                new Table("DISTURBANCE", "SURVIVED", "REQUESTS FAILED", "NO ANSWER FOR", "BACK AFTER", "LEFT OVER");
        tried.forEach(one -> table.row(
                one.disturbance(),
                Survival.word(one),
                Survival.requests(one),
                Survival.seconds(one.longestSilence()),
                Survival.seconds(one.backAfter()),
                one.leftOver().isEmpty() ? "–" : Integer.toString(one.leftOver().size())));
        List<String> lines = new ArrayList<>(table.lines());
        tried.stream().filter(one -> !Survival.survived(one)).forEach(one -> {
            lines.add("");
            lines.add(one.disturbance() + ", " + (one.verdict() == Verdict.FAILED ? "not survived" : Survival.word(one))
                    + ":");
            one.reason().lines().forEach(line -> lines.addAll(wrap(line)));
        });
        List<Advice> advice = Survival.advice(tried);
        if (!advice.isEmpty()) {
            lines.add("");
            lines.add("Change in " + file + ", then try again:");
            advice.forEach(change -> {
                lines.add("");
                lines.addAll(wrap(change.stanza() + ": " + change.why()));
                change.lines().lines().forEach(line -> lines.add("    " + line));
            });
            lines.add("");
        }
        return lines;
    }

    /** Wraps a text to the width of a table, and indents it by two spaces. */
    private static List<String> wrap(String text) {
        return Table.wrap(text.strip().replaceAll("\\s+", " "), Table.WIDTH - 2).stream()
                .map(line -> "  " + line)
                .toList();
    }

    /**
     * The result as JSON.
     *
     * <pre>{@code
     * {"job": "web.nomad", "disturbances": [{"disturbance": "drained-client", "survived": true, false or null (unknown),
     *  "reason": "…", "requests": 812 or null, "failedRequests": 4 or null, "longestSilenceSeconds": 0.1 or null,
     *  "backAfterSeconds": 1.2 or null, "leftOver": ["…"], "advice": [{"stanza": "…", "why": "…", "lines": "…"}]}],
     *  "warnings": ["…"], "report": "…/report.html"}
     * }</pre>
     */
    static ObjectNode json(String file, List<JobTried> tried, List<String> warnings, Optional<Path> page) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("job", file);
        ArrayNode disturbances = json.putArray("disturbances");
        for (JobTried one : tried) {
            ObjectNode row = disturbances.addObject().put("disturbance", one.disturbance());
            row.put("survived", survived(one)).put("reason", one.reason());
            row.put("requests", one.requests().orElse(null));
            row.put("failedRequests", one.failedRequests().orElse(null));
            row.put("longestSilenceSeconds", seconds(one.longestSilence()));
            row.put("backAfterSeconds", seconds(one.backAfter()));
            one.leftOver().forEach(row.putArray("leftOver")::add);
            ArrayNode advice = row.putArray("advice");
            one.advice().forEach(change -> advice.addObject()
                    .put("stanza", change.stanza())
                    .put("why", change.why())
                    .put("lines", change.lines()));
        }
        warnings.forEach(json.putArray("warnings")::add);
        page.ifPresent(path -> json.put("report", path.toString()));
        return json;
    }

    private static @Nullable Boolean survived(JobTried one) {
        return switch (one.verdict()) {
            case PASSED -> true;
            case FAILED -> false;
            default -> null;
        };
    }

    private static @Nullable Double seconds(Optional<Duration> time) {
        return time.map(known -> known.toMillis() / 1e3).orElse(null);
    }
}
