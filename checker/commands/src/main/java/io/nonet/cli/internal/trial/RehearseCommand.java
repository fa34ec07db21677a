package io.nonet.cli.internal.trial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HelpGroups;
import io.nonet.cli.internal.command.KeyOptions;
import io.nonet.cli.internal.launch.CloudRun;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.cli.internal.test.RunProgress;
import io.nonet.pipeline.internal.Pipeline;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.findings.JobResults;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.read.JobFilter;
import io.nonet.pipeline.internal.read.JobList;
import io.nonet.pipeline.internal.read.LooseFiles;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.report.RepositoryMarkdown;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.pipeline.internal.request.ChangeRequest;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.reports.model.internal.RehearsalSummary;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialOutcome.End;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rehearse",
        header = "Test whether an upgrade or a change of your agents' settings is safe.",
        description = {
            "Launches a cluster like yours, runs your jobs, and rolls the change out while it sends them requests. Then it starts every group anew, compares the stored state, and goes back.",
            "Exit codes: 0 safe, 1 not safe, 2 inconclusive, 3 unsupported environment."
        },
        footer = {
            "  ./nonet rehearse shop.nomad.hcl --like production --to production-next",
            "  ./nonet rehearse --like production --nomad 1.4.3 --to nomad=1.6.3 --snapshot backup",
            "  ./nonet rehearse --like production --to production-next --dry-run"
        })
public final class RehearseCommand extends CliCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description =
                    "A job file, as for nonet try. Several run together. Or the names of jobs in nonet.yaml. Default: all of those, or else a job of Nonet's.")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--verbose", description = "Print each step and each wait, and the steps as a runbook.")
    private boolean verbose;

    @Option(names = "--json", description = "Print the result as one JSON object, as nonet try does.")
    private boolean json;

    @Option(
            names = "--dry-run",
            description =
                    "Launch no cluster. List what differs, validate the next files, and plan the jobs against them. On DigitalOcean, also tell the price.")
    private boolean dryRun;

    @Mixin
    private final CloudRun cloud = new CloudRun();

    @Mixin
    private final ReportFiles reports = new ReportFiles();

    @Mixin
    private final KeyOptions options =
            new KeyOptions(Stream.of(ChangeRequest.KEYS, TrialKeys.IN_FILE, List.of(TopologyKeys.NO_CONFIG))
                    .flatMap(List::stream)
                    .filter(key -> !List.of(TrialKeys.AGAINST, TrialKeys.FROM, TrialKeys.HOLD, ClusterChoice.PARALLEL)
                            .contains(key))
                    .toList());

    @Override
    protected void arrangeHelp(CommandLine line) {
        new HelpGroups()
                .add("The change", "--like --to --consul --nomad --snapshot --like-var --dry-run --help")
                .add(
                        "What Nonet asks, and what counts",
                        "--request --records --request-timeout --retry --service --check --through --cache --no-writes --recovery --max-outage")
                .add(
                        "What the jobs need",
                        "--stand-ins --var --var-file --key --key-file --nomad-variable --nomad-variable-file --artifact --volume --volume-on --meta --payload --allow-privileged")
                .add(
                        "Vault and Connect",
                        "--secret --secret-file --vault-policy --vault-setup --vault --intention --config-entry --connect")
                .add("Images", "--registry-login --registry-mirror --proxy")
                .add(
                        "The cluster",
                        "--layout --config --no-config --binaries --no-consul --acl --plain-api --allow --offline --client-disks")
                .add("On DigitalOcean", "--on --region --size --max-cost --yes --ttl --operator")
                .add("The run and its output", "--seed --json --sarif --junit --markdown --verbose --debug")
                .arrangeOptions(line);
    }

    @Override
    public Integer call() {
        RunProgress.logNoFailures();
        if (!options.settings().has(ChangeRequest.TO)) {
            throw wrong(
                    "expected --to with the change: a folder with the next files, or a version such as nomad=1.6.3");
        }
        cloud.check(options.settings().text(TopologyKeys.BINARIES));
        reports.requireUsable(context, false);
        ChangeRequest change = new ChangeRequest(context.workingDirectory(), options.settings());
        Settings given = options.settings()
                .without(ChangeRequest.KEYS)
                .without(cloud.isChosen() ? List.of(TopologyKeys.BINARIES) : List.of());
        if (!cloud.isChosen() && options.settings().has(ChangeRequest.SNAPSHOT)) {
            // Its state may name the real cluster's peers and Vault.
            given = given.with(TopologyKeys.OFFLINE, "true");
        }
        TopologyChoice topology = new TopologyChoice(context.host(), given);
        JobArguments named = new JobArguments(context.workingDirectory(), arguments);
        Optional<JobsFile> file = named.areFiles() && !arguments.isEmpty()
                ? Optional.empty()
                : Repository.find(context.host(), topology).filter(named::areJobsOf);
        CliContext inFolder = file.map(found -> context.in(found.folder())).orElse(context);
        Frontend frontend = new TerminalFrontend(inFolder, verbose).of("rehearse");
        JobList list = file.isPresent()
                ? new JobFilter(arguments, Optional.empty(), Optional.empty(), false, false)
                        .choose(
                                inFolder.host(),
                                frontend,
                                file.get(),
                                topology,
                                given.without(List.of(TopologyKeys.CONFIG)))
                : new LooseFiles(
                        context.host(),
                        frontend,
                        given,
                        topology,
                        arguments.stream().map(Path::of).toList(),
                        false);
        try (Pipeline pipeline = new Pipeline(list, frontend)) {
            pipeline.rehearse(change);
            if (cloud.isChosen() && list.jobs().size() > 1) {
                throw wrong("--on digitalocean: expected with job files, or with the name of one job in nonet.yaml");
            }
            if (cloud.isChosen()) {
                return pipeline.fitOne(cloud.words(), this::tell, results -> finish(results, list), fitted -> {
                    Topology fitting = fitted.cluster().topology();
                    if (dryRun) {
                        cloud.dryRun(inFolder, fitting, json);
                        return ExitCode.OK;
                    }
                    return cloud.run(
                            inFolder,
                            fitting,
                            fitted.command().apply(fitting),
                            name -> finish(pipeline.tryOn(name, fitted, this::tell), list));
                });
            }
            if (dryRun) {
                JobResults refused = pipeline.checkEach(this::tell);
                if (list.jobs().stream()
                        .anyMatch(job -> refused.trialOf(job.name()).isPresent())) {
                    return finish(refused, list);
                }
                terminal.say(
                        "The agents accept the next files, and these allow the jobs. Nothing was launched, so this does not show that the change is safe.");
                return ExitCode.OK;
            }
            return finish(pipeline.tryEach(this::tell), list);
        }
    }

    private void tell(TrialOutcome trial) {
        warn(trial.result().warnings());
        if (trial.end() == End.REFUSED) {
            terminal.say("nonet: " + trial.result().reason());
        } else if (!json) {
            new RehearsalText(trial.result(), verbose).lines().forEach(terminal::print);
        }
    }

    /** Of several jobs, one for which the change is not safe decides. */
    private int finish(JobResults results, JobList list) {
        List<TrialOutcome> outcomes = list.jobs().stream()
                .flatMap(job -> results.trialOf(job.name()).stream())
                .toList();
        TrialOutcome worst = outcomes.stream()
                .max(Comparator.comparing((TrialOutcome one) -> TrialExitCode.of(one) == ExitCode.FAILED)
                        .thenComparingInt(TrialExitCode::of))
                .orElseThrow();
        Map<String, RehearsalSummary> summaries = new HashMap<>();
        list.jobs()
                .forEach(job -> results.trialOf(job.name())
                        .ifPresent(one -> summaries.put(job.name(), RehearsalText.summary(one.result()))));
        if (json && list instanceof Repository repository) {
            ObjectNode all = new RepositoryOutput(
                            results.report(), results, repository.file().name(), verbose)
                    .json(worst.page());
            for (JsonNode job : all.path("jobs")) {
                RehearsalSummary summary = summaries.get(job.path("name").asText());
                if (summary != null) {
                    ((ObjectNode) job).set("rehearsal", summary.json());
                }
            }
            terminal.print(all.toPrettyString());
        } else if (json) {
            terminal.print(TrialJson.of(list.jobs().get(0).name(), worst)
                    .<ObjectNode>set(
                            "rehearsal", RehearsalText.summary(worst.result()).json())
                    .toPrettyString());
        } else {
            Paragraphs.list(
                            "Accepted:",
                            results.report().jobs().stream()
                                    .flatMap(RepositoryOutput::accepted)
                                    .toList())
                    .forEach(terminal::print);
            outcomes.forEach(one -> one.page().ifPresent(path -> terminal.print("report: " + path)));
        }
        reports.write(context, results::report, report -> RepositoryMarkdown.write(report, summaries));
        return list instanceof Repository && !results.has(End.REFUSED)
                ? TrialExitCode.of(results)
                : TrialExitCode.of(worst);
    }
}
