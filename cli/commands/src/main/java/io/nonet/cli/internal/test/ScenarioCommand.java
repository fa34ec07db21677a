package io.nonet.cli.internal.test;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HelpGroups;
import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.host.CommandReport;
import io.nonet.cli.internal.launch.CloudLaunch;
import io.nonet.cli.internal.launch.CloudRun;
import io.nonet.cli.internal.launch.TopologyOptions;
import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.Capability;
import io.nonet.image.internal.ImageRecipe;
import io.nonet.junit.annotations.internal.ScenarioDescription;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.internal.Mistakes;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.NearestWord;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Agent;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.Release;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import picocli.CommandLine;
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
            } else if (topology.nodes().equals(Topology.of(Layout.THREE).nodes())) {
                lines.add("3 nodes");
            } else {
                lines.add(topology.consulServers().size() + "+"
                        + topology.nomadServers().size() + " servers");
                int clients = topology.nomadClients().size();
                if (clients > 0) {
                    lines.add(MessageText.count(clients, "client"));
                }
            }
            if (topology.acl()) {
                lines.add("ACLs");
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
                "A topology file, by default nonet.yaml in this folder, gives all scenarios its versions and the agents' configuration. Some also run on the nodes of a layout or of its groups; with --layout, one that does not says what it needs.",
                "With --cluster they run on an existing cluster from nonet up. It is reset before each test"
                        + " and at the end: ALL JOBS, KEYS, SESSIONS AND SERVICES IN IT ARE REMOVED, after a backup. It must have"
                        + " the nodes that the scenario needs (see nonet scenario list),"
                        + " and no other process may test it at the same time.",
                "With --on digitalocean they share one cluster of droplets. The command tells its price and asks first, and removes it at the end.",
                "Exit codes: 0 all passed, 1 a test failed, 2 inconclusive, 3 unsupported environment. Ctrl-C"
                        + " removes launched clusters, or resets yours."
            },
            footer = {
                "  ./nonet scenario run leader-election node-drain",
                "  ./nonet scenario run leader-election partition --layout three --acl",
                "  ./nonet scenario run node-drain --cluster nonet",
                "  ./nonet scenario run partition batch --on digitalocean --region sgp1",
                "  ./nonet scenario run snapshot-rebuild --mistake",
                "  ./nonet scenario run leader-election --consul 1.13.9 --nomad 1.4.3",
                "  ./nonet scenario run rolling-upgrade --system nomad --from 1.4.3 --to 1.6.3",
                "  ./nonet scenario run half-upgraded --nomad 1.6.1 --to nomad=1.6.3",
                "  ./nonet scenario run node-drain --repeat 10 --keep always"
            })
    static final class ScenarioRunCommand extends CliCommand {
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
                names = "--mistake",
                description = "Run drills with their classic mistakes. Such a test passes if the damage shows.")
        private boolean mistake;

        @Option(names = "--verbose", description = "Print every step, check and measurement, also of tests that pass.")
        private boolean verbose;

        @Mixin
        private final UpgradeOptions upgrade = new UpgradeOptions();

        @Mixin
        private final TopologyOptions options = TopologyOptions.withNoNomad();

        @Mixin
        private final CloudRun cloud = new CloudRun();

        @Option(names = "--dry-run", description = CloudLaunch.DRY_RUN)
        private boolean dryRun;

        @Override
        protected void arrangeHelp(CommandLine line) {
            new HelpGroups()
                    .add("For a first run", "--repeat --seed --keep --verbose --debug --dry-run --help")
                    .add("For upgrades and drills", "--from --to --system --mistake")
                    .add(
                            "The cluster",
                            "--like --like-var --layout --config --no-config --cluster --consul --nomad --binaries --no-consul --no-nomad --acl --connect --vault --plain-api --allow --offline --client-disks")
                    .add("On DigitalOcean", "--on --region --size --max-cost --yes --ttl --operator")
                    .arrangeOptions(line);
        }

        @Override
        public Integer call() {
            checkProvider();
            ShippedScenarios shipped = ShippedScenarios.find();
            List<ScenarioDescription> chosen = names.stream()
                    .distinct()
                    .map(name -> shipped.named(name).orElseThrow(() -> wrong(shipped.unknown(name))))
                    .toList();
            if (dryRun) {
                List<String> listing = options.choice().listing();
                if (listing.isEmpty() && !cloud.isChosen()) {
                    throw wrong("--dry-run: expected with --on digitalocean only, or with --like");
                }
                listing.forEach(terminal::print);
                if (!cloud.isChosen()) {
                    return ExitCode.OK;
                }
            }
            var _ = settings.settings().number(RunKeys.SEED);
            if (repeat < 1) {
                throw wrong("--repeat: expected at least 1, found " + repeat);
            }
            chosen.stream()
                    .filter(scenario -> mistake && !Mistakes.anyIn(scenario.test()))
                    .findFirst()
                    .ifPresent(scenario -> {
                        throw wrong("--mistake: expected only with drills, found " + scenario.name());
                    });
            upgrade.requireScenarioIn(names);
            Optional<String> cluster = settings.cluster();
            Map<String, Topology> topologies = new HashMap<>();
            if (cluster.isPresent()) {
                options.choice().requireAtMostEgressWith("--cluster");
                Topology found = context.open(cluster.get()).topology();
                options.choice().requireEgress(found);
                chosen.forEach(scenario -> scenario.requireFit(found));
                chosen.forEach(scenario -> topologies.put(scenario.name(), found));
                warn(Release.warnings(found));
            }
            Map<String, ScenarioPlan> plans = cluster.isPresent() ? Map.of() : prepare(chosen);

            Map<String, List<String>> words = new HashMap<>();
            Map<String, String> tags = new HashMap<>();
            plans.forEach((name, plan) -> {
                topologies.put(name, plan.topology());
                words.put(
                        name,
                        Stream.concat(
                                        plan.words().stream(),
                                        Stream.of("--mistake").filter(any -> mistake))
                                .toList());
                tags.put(name, (mistake ? "" : "!") + Mistakes.TAG);
                plan.upgrades().ifPresent(upgrades -> {
                    upgrades.tag().ifPresent(tag -> tags.put(name, tag));
                    upgrades.targets()
                            .forEach((agent, version) -> System.setProperty("nonet.upgrade." + agent.label(), version));
                });
            });
            if (cloud.isChosen()) {
                words.replaceAll((name, some) ->
                        Stream.concat(some.stream(), cloud.words().stream()).toList());
            }
            settings.apply(context.workingDirectory(), words, keep);
            if (cloud.isChosen()) {
                return runOnDroplets(chosen, topologies, tags);
            }
            if (cluster.isEmpty()) {
                context.warnOfDroplets();
            }
            return new ScenarioRunner(context, chosen, repeat, cluster, topologies, tags, verbose).run();
        }

        private void checkProvider() {
            cloud.check(options.choice().binaries(), "--cluster");
            if (cloud.isChosen()) {
                options.choice().ignoreBinaries();
            }

            if (keep == Keep.ALWAYS && cloud.isChosen()) {
                throw wrong(
                        "--keep always: expected without --on digitalocean, which removes its cluster; nonet up launches one that stays");
            }
        }

        /** All scenarios share the largest of their clusters. */
        private int runOnDroplets(
                List<ScenarioDescription> chosen, Map<String, Topology> topologies, Map<String, String> tags) {
            Topology shared = Collections.max(
                    topologies.values(),
                    Comparator.comparingInt(one -> one.nodes().size()));
            chosen.forEach(
                    scenario -> requireFitOnDroplets(scenario, shared, shared.equals(topologies.get(scenario.name()))));
            if (dryRun) {
                cloud.dryRun(context, shared, false);
                return ExitCode.OK;
            }
            String command = "./nonet scenario run " + String.join(" ", names) + " " + ShellWord.line(cloud.words());
            return cloud.run(context, shared, command, name -> {
                Topology found = context.open(name).topology();
                topologies.replaceAll((scenario, planned) -> found);
                System.setProperty("nonet.cluster", name);
                return new ScenarioRunner(context, chosen, repeat, Optional.empty(), topologies, tags, verbose).run();
            });
        }

        private void requireFitOnDroplets(ScenarioDescription scenario, Topology shared, boolean isItsOwn) {
            for (Capability needed :
                    scenario.test().getAnnotation(Scenario.class).requires()) {
                if (context.droplets().place().lacks().contains(needed)) {
                    throw new EnvironmentUnusableException(
                            "Scenario " + scenario.name() + " needs " + needed.words()
                                    + ", which clusters on DigitalOcean do not support.",
                            "Run it without --on digitalocean.");
                }
            }
            if (scenario.fresh()) {
                throw new EnvironmentUnusableException(
                        "Scenario " + scenario.name() + " needs a new cluster for each of its tests.",
                        "Run it without --on digitalocean.");
            }
            if (isItsOwn) {
                return;
            }
            try {
                scenario.requireFit(shared);
            } catch (EnvironmentUnusableException e) {
                throw new EnvironmentUnusableException(
                        "On DigitalOcean all scenarios share one cluster. " + e.problem(),
                        "Run " + scenario.name() + " by a command of its own.",
                        e);
            }
        }

        /** Plans all scenarios, which may refuse one, and only then builds their machine images. Returns the plans by name. */
        private Map<String, ScenarioPlan> prepare(List<ScenarioDescription> chosen) {
            Map<String, ScenarioPlan> plans = new LinkedHashMap<>();
            chosen.forEach(scenario ->
                    plans.put(scenario.name(), ScenarioPlan.of(scenario, options.choice(), upgrade, context)));
            warn(plans.values().stream()
                    .flatMap(ScenarioPlan::warnings)
                    .distinct()
                    .toList());
            if (!dryRun) {
                CommandReport.removeEarlier(context.host());
            }
            if (!cloud.isChosen()) {
                plans.values().stream().flatMap(ScenarioPlan::images).forEach(context.host()::buildImages);
            }
            if (!cloud.isChosen() && plans.containsKey("web-interfaces")) {
                context.host().prepare(ImageRecipe.browser());
            }
            return plans;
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
            if (List.of("own-job", "survival").contains(name)) {
                return "there is no scenario '" + name + "'. To test a job, run ./nonet try FILE";
            }
            String nearest = NearestWord.to(name, names())
                    .map(word -> "; did you mean " + word + "?")
                    .orElse("");
            return "there is no scenario '" + name + "'" + nearest + "\n  Known scenarios: "
                    + String.join(", ", names());
        }
    }
}
