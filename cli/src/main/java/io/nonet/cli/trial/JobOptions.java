package io.nonet.cli.trial;

import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.CliCommand.CommandOptions;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.InputFile;
import io.nonet.cli.launch.TopologyOptions;
import io.nonet.cli.test.JobCluster;
import io.nonet.cli.test.ScenarioSettings;
import io.nonet.cli.test.UserCheck;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.Shares;
import io.nonet.trial.internal.run.TrialOptions;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code nonet try} that are about a job. Each is also a key of a job in {@code nonet.yaml}, but for {@link #OF_THE_RUN}. */
final class JobOptions extends CommandOptions {
    static final Set<String> OF_THE_RUN = Set.of("--cluster", "--save-topology", CliCommand.NO_CONFIG);

    /** Random seeds are below this limit, so that they are easy to type. */
    private static final int SEED_LIMIT = 1_000_000;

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
            description = "'[SERVICE] METHOD /PATH [BODY]': what Nonet sends to a service instead of the request of its"
                    + " check. Without SERVICE it is for --service, or the first service. @FILE as BODY reads a file."
                    + " Repeatable.")
    private List<String> requests = new ArrayList<>();

    @Option(
            names = "--request-timeout",
            paramLabel = "TIME",
            description =
                    "How long Nonet waits for an answer. Default: 3s, and for a slow service as long as it needs.")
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
                    "Share the disturbances among N new clusters; 1 runs one after another on all nine nodes. Default: as many as this computer bears; 1 with --check. For the jobs of nonet.yaml, also how many are started at once.")
    private @Nullable Integer parallel;

    @Mixin
    final ScenarioSettings settings = new ScenarioSettings();

    @Mixin
    final JobCluster jobCluster = new JobCluster();

    @Mixin
    final TopologyOptions cluster = new TopologyOptions();

    Optional<String> from() {
        return Optional.ofNullable(from);
    }

    Optional<Integer> parallel() {
        if (parallel != null && (parallel < 1 || parallel > Shares.MOST_CLUSTERS)) {
            throw wrong("--parallel: expected a number from 1 to " + Shares.MOST_CLUSTERS + ", found " + parallel);
        }
        return Optional.ofNullable(parallel);
    }

    /** Refuses the values that are wrong for any job. */
    void requireValid(CliContext context) {
        requireValid(context, selection(false));
    }

    /** The same if {@code nonet.yaml} may add an old version. */
    void requireValidAlone(CliContext context) {
        requireValid(context, Selection.parse(against));
    }

    private void requireValid(CliContext context, Selection selection) {
        var unusedTrial = trial(context, List.of(), List.of(), selection);
        var unusedNumber = parallel();
    }

    Selection selection(boolean dryRun) {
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

    /** @param old the old versions of the jobs; none without {@code --from} */
    TrialOptions trial(CliContext context, List<JobFile> jobs, List<JobFile> old, Selection selection) {
        TrialOptions trial = new TrialOptions(jobs);
        trial.seed = settings.seed().orElseGet(() -> ThreadLocalRandom.current().nextLong(SEED_LIMIT));
        boolean releases = !old.isEmpty() && selection.all().stream().anyMatch(Selection.OF_RELEASE::contains);
        trial.selection = releases ? selection.withRelease() : selection;
        trial.oldFiles = releases ? old : List.of();
        caches.forEach(trial::cache);
        trial.writes = !noWrites;
        requests.forEach(text -> trial.requests.add(request(context, text)));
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

    private static ServiceRequest request(CliContext context, String text) {
        ServiceRequest request = ServiceRequest.parse(text);
        if (request.body().indexOf(0) >= 0 && request.body().startsWith("@")) {
            throw new JobFileException("--request: expected the name of a file after @, found a null character");
        }
        if (!request.body().startsWith("@")) {
            return request;
        }
        String body =
                InputFile.text(context.workingDirectory().resolve(request.body().substring(1)));
        return new ServiceRequest(request.service(), request.method(), request.path(), body);
    }

    /** As words of a command line, for the run file. An ellipsis replaces values that may be secret. */
    List<String> words(CliContext context, long seed, Topology topology) {
        List<String> words = new ArrayList<>(settings.jobOptions());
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
        settings.cluster().ifPresent(name -> add.accept("--cluster", name));
        words.addAll(cluster.words(topology));
        return words;
    }

    private static String word(Duration time) {
        return time.toMillis() % 1000 == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }
}
