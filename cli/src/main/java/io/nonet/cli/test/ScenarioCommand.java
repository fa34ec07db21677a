package io.nonet.cli.test;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.Table;
import io.nonet.cli.launch.TopologyOptions;
import io.nonet.cli.test.ScenarioSettings.OwnJob;
import io.nonet.cluster.Keep;
import io.nonet.cluster.VersionCheck;
import io.nonet.junit.Scenario;
import io.nonet.junit.ScenarioDescription;
import io.nonet.topology.Agent;
import io.nonet.topology.NearestWord;
import io.nonet.topology.Release;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.UpgradeRules;
import io.nonet.topology.Versions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "scenario",
        header = "List or run the included scenarios.",
        description = "A scenario injects faults into a real cluster under load, and checks what happened.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {ScenarioCommand.ScenarioListCommand.class, ScenarioCommand.ScenarioRunCommand.class},
        footer = {"  ./nonet scenario list", "  ./nonet scenario run node-drain"})
public final class ScenarioCommand extends CliCommand {
    @Override
    public Integer call() {
        throw wrong("expected list or run after scenario");
    }

    @Command(
            name = "list",
            header = "List the included scenarios.",
            description = "Lists what each scenario needs, how long it takes on two cores (without launching its"
                    + " cluster), and what it shows. 5+5 servers are five Consul servers and five Nomad servers.",
            footer = {"  ./nonet scenario list", "  ./nonet scenario list --json | jq -r '.[].name'"})
    static final class ScenarioListCommand extends CliCommand {
        @Option(
                names = "--json",
                description = "Print a JSON array of objects with name, summary, needs, consul and nomad (the supported"
                        + " versions, such as \">= 1.4, < 1.10\"; empty for all), moreServers, fresh (each test needs a"
                        + " new cluster) and typicalSeconds.")
        private boolean json;

        @Override
        public Integer call() {
            List<ScenarioDescription> scenarios = ShippedScenarios.find().all();
            if (json) {
                ArrayNode array = JsonNodeFactory.instance.arrayNode();
                scenarios.forEach(scenario -> array.addObject()
                        .put("name", scenario.name())
                        .put("summary", scenario.summary())
                        .put("needs", scenario.needs())
                        .put("consul", scenario.versions(Agent.CONSUL).text())
                        .put("nomad", scenario.versions(Agent.NOMAD).text())
                        .put("moreServers", scenario.moreServers())
                        .put("fresh", scenario.fresh())
                        .put("typicalSeconds", scenario.typical().toSeconds()));
                terminal.print(array.toPrettyString());
            } else {
                terminal.print(table(scenarios).toString());
            }
            return ExitCode.OK;
        }

        static Table table(List<ScenarioDescription> scenarios) {
            Table table = new Table("NAME", "TAKES", "NEEDS", "SHOWS");
            scenarios.forEach(scenario -> table.row(
                    scenario.name(), scenario.typical().toSeconds() + " s", needs(scenario), scenario.summary()));
            return table;
        }

        /** The nodes and versions that a scenario needs, one per line; {@code --json} has more details. */
        private static String needs(ScenarioDescription scenario) {
            Topology topology = scenario.topology();
            List<String> lines = new ArrayList<>();
            if (topology.nodes().equals(Topology.nineNodes().nodes())) {
                lines.add("9 nodes");
            } else {
                lines.add(topology.consulServers().size() + "+"
                        + topology.nomadServers().size() + " servers");
                int clients = topology.nomadClients().size();
                if (clients > 0) {
                    lines.add(HumanText.count(clients, "client"));
                }
            }
            for (Agent agent : Agent.values()) {
                if (!topology.allVersions().equals(List.of(Versions.DEFAULT))) {
                    lines.add(agent.title() + " " + topology.versionsOf(agent));
                }
                if (!scenario.versions(agent).text().isEmpty()) {
                    lines.add(agent.title() + " " + scenario.versions(agent).text());
                }
            }
            return String.join("\n", lines);
        }
    }

    @Command(
            name = "run",
            header = "Run scenarios and check their results.",
            description = {
                "Runs each scenario on a new cluster, which is removed afterwards; scenarios that need the"
                        + " same nodes share one. Each test leaves a folder under runs/ with everything that was"
                        + " recorded.",
                "A topology file, by default nonet.yaml in this folder, gives all scenarios its versions and the agents' configuration. Only own-job with --job and leader-election also run on its nodes.",
                "With --cluster they run on an existing cluster from nonet up. It is reset before each test"
                        + " and at the end: ALL JOBS, KEYS, SESSIONS AND SERVICES IN IT ARE REMOVED. It must have"
                        + " exactly the nodes that nonet scenario list names (more servers if moreServers is true in"
                        + " --json), and no other process may test it at the same time.",
                "Exit codes: 0 all passed, 1 a test failed, 2 inconclusive, 3 unsupported environment. Ctrl-C"
                        + " removes launched clusters, or resets yours."
            },
            footer = {
                "  ./nonet scenario run leader-election node-drain",
                "  ./nonet scenario run node-drain --cluster nonet",
                "  ./nonet scenario run own-job --job web.nomad",
                "  ./nonet scenario run leader-election --consul 1.13.9 --nomad 1.4.3",
                "  ./nonet scenario run rolling-upgrade --system nomad --from 1.4.3 --to 1.6.3",
                "  ./nonet scenario run own-job --job web.nomad --var count=3 --key shop/level=info",
                "  ./nonet scenario run node-drain --repeat 10 --keep always"
            })
    static final class ScenarioRunCommand extends CliCommand {
        /** The only scenario with the options {@code --system}, {@code --from} and {@code --to}. */
        private static final String ROLLING_UPGRADE = "rolling-upgrade";

        @Parameters(
                paramLabel = "NAME",
                arity = "1..*",
                description = "The scenarios to run; nonet scenario list shows them.")
        private List<String> names = new ArrayList<>();

        @Mixin
        private final ScenarioSettings settings = new ScenarioSettings();

        @Option(names = "--repeat", paramLabel = "N", description = "Run everything N times. Default: 1.")
        private int repeat = 1;

        @Option(
                names = "--keep",
                paramLabel = "WHEN",
                description = "What to keep: the cluster and all logs (always), the logs of failed tests (on-failure),"
                        + " or only the run file and its pictures (never). Default: on-failure.")
        private Keep keep = Keep.ON_FAILURE;

        @Option(
                names = "--job",
                paramLabel = "FILE",
                description = "The job file for scenario own-job: HCL as for nomad job run, or JSON as nomad job run"
                        + " -output prints it. file() can read text files beside it. Default: a small web service.")
        private @Nullable Path job;

        @Option(
                names = "--system",
                paramLabel = "SYSTEM",
                description = "For " + ROLLING_UPGRADE
                        + ": upgrade only consul or only nomad. Default: both, each on a new cluster.")
        private @Nullable Agent system;

        @Option(
                names = "--from",
                paramLabel = "VERSION",
                description = "With --system: the version to upgrade from. Default: an older tested version.")
        private @Nullable String from;

        @Option(
                names = "--to",
                paramLabel = "VERSION",
                description = "With --system: the version to upgrade to. Default: the default version.")
        private @Nullable String to;

        @Mixin
        private final TopologyOptions options = new TopologyOptions();

        @Override
        public Integer call() {
            ShippedScenarios shipped = ShippedScenarios.find();
            List<ScenarioDescription> chosen = names.stream()
                    .distinct()
                    .map(name -> shipped.named(name).orElseThrow(() -> wrong(shipped.unknown(name))))
                    // First, so that an error in the job file is found before other scenarios have run.
                    .sorted(Comparator.comparing(scenario -> !scenario.name().equals(ScenarioSettings.OWN_JOB)))
                    .toList();
            if (job == null) {
                settings.requireNoJobOptions();
            }
            Optional<OwnJob> ownJob = Optional.ofNullable(job).map(settings::read);
            if (ownJob.isPresent() && !names.contains(ScenarioSettings.OWN_JOB)) {
                throw wrong("--job: expected with scenario " + ScenarioSettings.OWN_JOB + " only");
            }
            if (repeat < 1) {
                throw wrong("--repeat: expected at least 1, found " + repeat);
            }
            if ((system != null || from != null || to != null) && !names.contains(ROLLING_UPGRADE)) {
                throw wrong("--system, --from, --to: expected with scenario " + ROLLING_UPGRADE + " only");
            }
            if (system == null && (from != null || to != null)) {
                throw wrong("--from, --to: expected with --system consul or --system nomad");
            }
            Optional<String> cluster = settings.cluster();
            Map<String, Topology> topologies = new LinkedHashMap<>();
            Map<String, List<String>> words = new LinkedHashMap<>();
            if (cluster.isEmpty()) {
                buildImages(chosen, topologies);
                topologies.forEach((name, topology) -> words.put(name, options.words(topology)));
            } else {
                options.requireNoneWith("--cluster");
                Topology found = context.open(cluster.get()).topology();
                chosen.forEach(scenario -> scenario.requireFit(found));
                warn(Release.warnings(found));
            }
            settings.apply(context.workingDirectory(), ownJob, words, keep);
            Map<String, String> tags = Map.of();
            if (system != null) {
                applyUpgrade(system);
                tags = Map.of(ROLLING_UPGRADE, system.label());
            }
            return new ScenarioRunner(context, chosen, repeat, cluster, topologies, tags).run();
        }

        /** Checks that the scenarios support the chosen versions, and builds the machine images of these. */
        private void buildImages(List<ScenarioDescription> chosen, Map<String, Topology> topologies) {
            Set<String> warnings = new LinkedHashSet<>();
            for (ScenarioDescription scenario : chosen) {
                if (options.areGiven() && !scenario.topology().versions().equals(Versions.DEFAULT)) {
                    throw wrong("--consul, --nomad: scenario " + scenario.name() + " sets its own versions: "
                            + scenario.needs());
                }
                if (scenario.name().equals(ROLLING_UPGRADE)) {
                    upgradeTopologies(scenario.topology()).forEach(context::buildNonDefaultImages);
                    continue;
                }
                Topology topology = new ScenarioTopology(context, options, job != null).of(scenario);
                topologies.put(scenario.name(), topology);
                scenario.requireVersions(topology);
                context.buildNonDefaultImages(topology);
                warnings.addAll(Release.warnings(topology));
            }
            warn(warnings);
        }

        /**
         * The topologies before and after a chosen upgrade, which both need machine images. Only the default topology if no upgrade is
         * chosen.
         *
         * @param defaults the topology before the upgrade, unless {@code --from} chooses another version
         * @throws ParameterException if a version is not valid, or if both are the same
         * @throws io.nonet.cluster.EnvironmentUnusableException if this upgrade is not supported
         */
        private List<Topology> upgradeTopologies(Topology defaults) {
            Agent agent = system;
            if (agent == null || (from == null && to == null)) {
                return List.of(defaults);
            }
            Topology before = with(defaults, agent, "--from", from == null ? defaults.versionsOf(agent) : from);
            Topology after = with(before, agent, "--to", to == null ? Versions.DEFAULT.of(agent) : to);
            if (before.equals(after)) {
                throw wrong("--to: expected another version than " + after.versionsOf(agent)
                        + ", the version to upgrade from");
            }
            VersionCheck.requireUsable(before);
            VersionCheck.requireUpgradable(before, after);
            warn(UpgradeRules.warnings(before, after));
            return List.of(before, after);
        }

        private Topology with(Topology topology, Agent agent, String option, String version) {
            try {
                return topology.withVersions(topology.versions().with(agent, version));
            } catch (TopologyException e) {
                throw wrong(option + ": expected " + e.expected() + ", found " + e.found());
            }
        }

        /** Sets the system properties from which the scenario reads the upgrade, and the command line that repeats it. */
        void applyUpgrade(Agent agent) {
            List<String> words = new ArrayList<>(List.of("--system", agent.label()));
            if (from != null) {
                System.setProperty("nonet." + agent.label() + "." + ROLLING_UPGRADE, from);
                words.addAll(List.of("--from", from));
            }
            if (to != null) {
                System.setProperty("nonet.upgrade." + agent.label(), to);
                words.addAll(List.of("--to", to));
            }
            System.setProperty(
                    "nonet.repeat." + ROLLING_UPGRADE,
                    System.getProperty("nonet.repeat", "") + " " + HumanText.commandLine(words));
        }
    }

    /**
     * The scenarios that come with this program, ordered by name.
     *
     * <p>Use it only in commands that need scenarios: it loads JUnit and searches the class path, which is slow.
     */
    record ShippedScenarios(List<ScenarioDescription> all) {
        static ShippedScenarios find() {
            return new ShippedScenarios(ReflectionSupport.findAllClassesInPackage(
                            "io.nonet.scenarios",
                            candidate -> candidate.isAnnotationPresent(Scenario.class),
                            name -> name.endsWith("Scenario"))
                    .stream()
                    .map(ScenarioDescription::of)
                    .sorted(Comparator.comparing(ScenarioDescription::name))
                    .toList());
        }

        Optional<ScenarioDescription> named(String name) {
            return all.stream().filter(scenario -> scenario.name().equals(name)).findFirst();
        }

        List<String> names() {
            return all.stream().map(ScenarioDescription::name).toList();
        }

        /** The message for an unknown name. */
        String unknown(String name) {
            String nearest = NearestWord.to(name, names())
                    .map(word -> "; did you mean " + word + "?")
                    .orElse("");
            return "there is no scenario '" + name + "'" + nearest + "\n  Known scenarios: "
                    + String.join(", ", names());
        }
    }
}
