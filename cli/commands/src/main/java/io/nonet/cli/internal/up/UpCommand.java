package io.nonet.cli.internal.up;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.HelpGroups;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.dashboard.DashboardCommand;
import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.launch.CloudLaunch;
import io.nonet.cli.internal.launch.Launch;
import io.nonet.cli.internal.launch.ProviderOption;
import io.nonet.cli.internal.launch.TopologyOptions;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.cli.internal.use.ClusterStatus;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.NamedVersions;
import io.nonet.cluster.internal.Project;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.digitalocean.internal.Binaries;
import io.nonet.digitalocean.internal.Quote;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.prepare.EnvoyImages;
import io.nonet.support.internal.Implementations;
import io.nonet.support.internal.MessageText;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.settings.internal.ConfigurationFiles;
import io.nonet.topology.versions.internal.Release;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "up",
        header = "Launch a cluster, and start your jobs in it.",
        description = {
            "Launches a cluster and returns when it is ready: three Consul servers, three Nomad servers"
                    + " and three Nomad clients, or the nodes of a layout or a topology file. Without --config that is nonet.yaml in this folder, if there is one.",
            "With job files it fits the cluster to them, starts them, and leaves them running. If this project's cluster runs already,"
                    + " it submits only the jobs that have changed, and keeps all data. It exits with 1 if a job does not start.",
            "Until the cluster is ready, Ctrl-C removes everything created so far.",
            "On DigitalOcean it shows the price and asks before it creates anything that costs money."
                    + " Droplets cost money until nonet down or their --ttl, when a background process on this host removes them."
                    + " If it is off then, the next command with the token does. There --binaries takes download (the default: each droplet downloads the official releases and checks their checksums) or upload (the programs of this host's machine image)."
        },
        footer = {
            "  ./nonet up",
            "  ./nonet up --like . jobs/",
            "  ./nonet up --jobs --stand-ins",
            "  ./nonet up --layout three --acl --plain-api",
            "  ./nonet up --name other --ttl 8h",
            "  ./nonet up --consul 1.13.9 --nomad 1.4.3",
            "  ./nonet up --binaries ~/go/bin",
            "  ./nonet up --like production --dry-run",
            "  ./nonet up --config small.yaml --wait 60s --json",
            "  ./nonet up --consul-config limits.hcl --nomad-config nomad-client=volumes.hcl",
            "  ./nonet up --on digitalocean --region sgp1 --max-cost 0.15 --dry-run",
            "  ./nonet up --on digitalocean --region sgp1 --ttl 2h --yes"
        })
public final class UpCommand extends CliCommand {
    /** The name under which a cluster remembers the topology that its user chose, before that was fitted to jobs. */
    private static final String LAUNCHED = "topology";

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST_LIFETIME = Duration.ofDays(3650);
    private static final Duration LONGEST_WAIT = Duration.ofDays(1);

    @Option(names = "--name", paramLabel = "NAME", description = "The cluster's name. Default: the file's, else nonet.")
    private @Nullable String name;

    @Option(
            names = "--consul-config",
            paramLabel = "[ROLE=]FILE",
            description = "A configuration file (.hcl or .json) that Consul agents read after Nonet's. Put"
                    + " consul-server=, nomad-server= or nomad-client= before it to use it for one role only."
                    + " Repeatable.")
    private List<String> consulConfig = List.of();

    @Option(
            names = "--nomad-config",
            paramLabel = "[ROLE=]FILE",
            description = "A configuration file for Nomad agents; see --consul-config.")
    private List<String> nomadConfig = List.of();

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            defaultValue = "72h",
            description =
                    "How long the cluster's certificates are valid, until nonet start renews them. Default: ${DEFAULT-VALUE}."
                            + " On DigitalOcean the cluster is then removed, by default after 4h.")
    private Duration lifetime = Duration.ZERO;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "120s",
            description = "How long the cluster may take to become ready. Default: ${DEFAULT-VALUE}.")
    private Duration limit = Duration.ZERO;

    @Option(
            names = "--keep",
            paramLabel = "WHEN",
            defaultValue = "never",
            description = "What to do with a cluster that does not become ready: always and on-failure keep it for"
                    + " inspection, never removes it. Its logs are always kept. Default: ${DEFAULT-VALUE}.")
    private Keep keep = Keep.NEVER;

    @Option(names = "--json", description = "Print the cluster's status as one JSON object, as status --json does.")
    private boolean json;

    @Option(
            names = "--dashboard",
            description = "Then serve its dashboard until Ctrl-C, as nonet dashboard does; the cluster stays.")
    private boolean dashboard;

    @Option(names = "--dry-run", description = CloudLaunch.DRY_RUN)
    private boolean dryRun;

    @Mixin
    private final TopologyOptions options = TopologyOptions.withNoNomad();

    @Mixin
    private final UpJobs jobOptions = Implementations.find(UpJobs.class).orElseGet(NoJobs::new);

    @Mixin
    private final ProviderOption provider = new ProviderOption();

    @Mixin
    private final CloudLaunch cloud = new CloudLaunch();

    private @Nullable TopologyChoice choice;

    @Override
    protected void arrangeHelp(CommandLine line) {
        new HelpGroups()
                .add(
                        "For a first launch",
                        "--name --layout --like --like-var --consul --nomad --dashboard --dry-run --help")
                .add(
                        "The cluster",
                        "--config --no-config --consul-config --nomad-config --binaries --no-consul --no-nomad --acl --connect --vault --plain-api --allow --offline --client-disks")
                .add("Jobs, and what they need", jobOptions.options())
                .add("On DigitalOcean", "--on --region --size --max-cost --yes --ttl --operator")
                .add("The launch and its output", "--wait --keep --json --debug")
                .arrangeOptions(line);
    }

    @Override
    public Integer call() {
        require("--ttl", lifetime, LONGEST_LIFETIME);
        require("--wait", limit, LONGEST_WAIT);
        CloudLaunch.OPTIONS.forEach(provider::requireCloudFor);
        Optional<String> binaries = options.settings().text(TopologyKeys.BINARIES);
        Settings given = binaries.filter(provider::isWord).isPresent()
                ? options.settings().without(List.of(TopologyKeys.BINARIES))
                : options.settings();
        Optional<UpJobs.Given> named = jobOptions.given();
        if (named.isPresent()) {
            choice = named.get().choose(given);
        } else {
            jobOptions.requireNoOptions();
            choice = new TopologyChoice(context.host(), given);
        }
        Optional<ProvisionedCluster> running = named.isPresent() && !dryRun ? running() : Optional.empty();
        if (running.isPresent()) {
            context.clustersOf(running.get().name()).requireNotStopped(running.get());
            choice().passOverAgentsFiles();
        }
        Topology chosen = topology();
        Optional<UpJobs.Read> jobs = named.map(UpJobs.Given::read);
        if (running.isPresent()) {
            requireLaunchedAs(chosen, running.get());
            return finish(running.get().name(), jobs);
        }
        warn(Release.warnings(chosen));
        if (dryRun) {
            choice().listing().forEach(json ? terminal::say : terminal::print);
        }
        Optional<Topology> fitted = jobs.isPresent() ? jobs.get().fit(chosen) : Optional.of(chosen);

        if (fitted.isEmpty() || dryRun) {
            jobs.ifPresent(all -> all.problems().forEach(terminal::say));
        }
        if (fitted.isEmpty()) {
            return ExitCode.FAILED;
        }
        Topology topology = fitted.get();
        if (provider.isCloud()) {
            launchOnDigitalOcean(topology, Binaries.choose(binaries, context.environment()));
        } else if (!dryRun) {
            topology = launchOnDocker(topology);
        } else {
            terminal.say("nonet: would launch cluster " + topology.name() + " with "
                    + topology.nodes().stream()
                            .map(node -> node.name() + " (" + node.rolesLabel() + ")")
                            .collect(Collectors.joining(", ")));
        }
        if (dryRun) {
            jobs.ifPresent(all -> terminal.say("nonet: would start the jobs of " + String.join(", ", all.startable())));
            return jobs.map(UpJobs.Read::exitCode).orElse(ExitCode.OK);
        }
        KeptData.of(ClusterDirectory.of(context.workingDirectory(), topology.name()))
                .remember(LAUNCHED, describe(chosen));
        // Else the clients pull Envoy's image once a job needs it.
        if (topology.connect() && (topology.offline() || context.environment().containsKey(EnvoyImages.VARIABLE))) {
            try {
                RunningCluster cluster = context.attach(topology.name());
                EnvoyImages.provide(cluster, cluster.machines());
            } catch (EnvironmentUnusableException e) {
                warn(List.of(String.valueOf(e.getMessage())));
            }
        }
        return finish(topology.name(), jobs);
    }

    private TopologyChoice choice() {
        return requireNonNull(choice);
    }

    private int finish(String cluster, Optional<UpJobs.Read> jobs) {
        int exitCode = jobs.isPresent() ? jobs.get().start(cluster, json) : ExitCode.OK;
        if (dashboard) {
            // With --json, standard output has only the JSON object.
            DashboardCommand.show(context, cluster, same -> same, 0, false, json ? terminal::say : terminal::print);
        }
        return exitCode;
    }

    /** This project's cluster of the wanted name, if its launch has ended. */
    private Optional<ProvisionedCluster> running() {
        String wanted = name != null
                ? ClusterCommand.requireValid(name)
                : choice().inFile().orElseGet(Topology::nineNodes).name();
        if (context.isOnDigitalOcean(wanted)) {
            return Optional.of(context.clustersOf(wanted).find(wanted));
        }
        return provider.isCloud()
                ? Optional.empty()
                : new Project(context.workingDirectory())
                        .find(context.engine().get(), wanted)
                        .filter(found -> found.complete()
                                && found.lease().filter(Lease::detached).isPresent());
    }

    /** Jobs must not seem to run with settings that their cluster lacks. A command that chooses none takes the cluster as it is. */
    private void requireLaunchedAs(Topology chosen, ProvisionedCluster running) {
        boolean chooses = choice().areGiven()
                || choice().fileName().isPresent()
                || !consulConfig.isEmpty()
                || !nomadConfig.isEmpty();
        ClusterDirectory directory = context.clustersOf(running.name()).directory(running);
        if (chooses && !KeptData.of(directory).wasGiven(LAUNCHED, describe(chosen))) {
            throw new EnvironmentUnusableException(
                    "Cluster " + running.name()
                            + " runs already, but with other nodes, versions or settings than these options and files choose.",
                    "To start the jobs on it as it is, give only them, --no-config and --name " + running.name()
                            + ". Or launch a second cluster with another --name. ./nonet down"
                            + NameOption.of(running.name()) + " would delete this one's data.");
        }
    }

    private static String describe(Topology topology) {
        return TopologyFile.write(NamedVersions.pinned(
                        topology.withName(Topology.nineNodes().name())))
                + topology.configuration().stream().map(ConfigurationFile::text).toList();
    }

    private String repeatCommand(Topology topology) {
        String typed = jobOptions
                .given()
                .map(jobs -> "./nonet up "
                        + ShellWord.line(Stream.of(
                                        jobs.words(),
                                        name == null ? List.<String>of() : List.of("--name", name),
                                        options.settings().words(TopologyKeys.ALL))
                                .flatMap(List::stream)
                                .toList()))
                .orElseGet(this::typedCommandLine);
        return (typed + " " + ShellWord.line(choice().untypedWords(topology))).strip();
    }

    private Topology topology() {
        Topology topology = choice().topology();
        Topology.Builder builder = topology.toBuilder().name(name == null ? topology.name() : name);
        List<TopologyException> refusals = new ArrayList<>();
        for (Agent agent : Agent.values()) {
            for (String given : agent == Agent.CONSUL ? consulConfig : nomadConfig) {
                try {
                    builder.configuration(
                            ConfigurationFiles.read(agent, given, path -> InputFile.asSaved(Path.of(path))));
                } catch (TopologyException e) {
                    refusals.add(e);
                }
            }
        }
        if (refusals.size() > 1) {
            throw refusals.get(0)
                    .about("configuration")
                    .saying(
                            refusals.size() + " files cannot be used.",
                            refusals.stream()
                                    .flatMap(e -> String.valueOf(e.getMessage()).lines())
                                    .toList());
        } else if (!refusals.isEmpty()) {
            throw refusals.get(0);
        }
        return builder.build();
    }

    /** Returns the topology with the name that the cluster has got. */
    private Topology launchOnDocker(Topology topology) {
        if (context.isOnDigitalOcean(topology.name())) {
            // Both clusters would keep their certificates in the same folder.
            throw new EnvironmentUnusableException(
                    "The name " + topology.name()
                            + " is in use by a cluster on DigitalOcean that was launched from this folder.",
                    "Choose another with --name, or remove that cluster: nonet down --name " + topology.name() + ".");
        }
        context.host().buildImages(topology);
        warn(context.engine().get().warnings(topology));
        return topology.withName(Launch.onDocker(context, topology, lifetime, limit, keep, repeatCommand(topology))
                .run(this::report));
    }

    private void launchOnDigitalOcean(Topology topology, Binaries binaries) {
        Duration chosen = isGiven("--ttl") ? lifetime : CloudLaunch.DEFAULT_LIFETIME;
        Quote quote = cloud.quote(context, topology, chosen, binaries);
        if (dryRun) {
            terminal.print(CloudLaunch.describe(quote, json));
        } else {
            context.droplets().requireFreeName(topology.name());
            cloud.accept(context, quote, limit, keep, repeatCommand(topology)).run(this::report);
        }
    }

    private void report(ClusterStatus status) {
        if (json && jobOptions.given().isEmpty()) {
            terminal.print(status.json().toPrettyString());
        } else if (!json) {
            terminal.say("");
            status.withNextSteps(context.clock().instant()).forEach(terminal::print);
        }
    }

    private void require(String option, Duration value, Duration longest) {
        if (value.compareTo(SHORTEST) < 0 || value.compareTo(longest) > 0) {
            throw wrong(option + ": expected from " + MessageText.duration(SHORTEST) + " to "
                    + MessageText.duration(longest) + ", found " + value.toSeconds() + " s");
        }
    }
}
