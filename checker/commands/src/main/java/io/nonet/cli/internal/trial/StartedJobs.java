package io.nonet.cli.internal.trial;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.KeyOptions;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.host.StepPrinter;
import io.nonet.cli.internal.record.CommandRecorder;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Setting;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.cli.internal.up.UpJobs;
import io.nonet.cli.internal.use.ClusterStatus;
import io.nonet.cli.internal.use.ServiceTable;
import io.nonet.cluster.internal.RemovalWatch;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.RunFolder;
import io.nonet.pipeline.internal.LastingJobs;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.read.JobFilter;
import io.nonet.pipeline.internal.read.JobList;
import io.nonet.pipeline.internal.read.LooseFiles;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.pipeline.internal.request.InputKeys;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.run.LastingStart.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code nonet up} that name jobs, and what these need. */
public final class StartedJobs extends KeyOptions implements UpJobs, UpJobs.Given {
    static final List<Key> KEYS = Stream.concat(InputKeys.ALL.stream(), Stream.of(JobCluster.ALLOW_PRIVILEGED))
            .toList();

    /** The keys of an entry of {@code nonet.yaml} that are about its cluster. */
    private static final List<Key> OF_CLUSTER = Stream.concat(
                    TopologyKeys.ALL.stream(), Stream.of(TopologyKeys.STAND_INS, JobCluster.ALLOW_PRIVILEGED))
            .toList();

    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description =
                    "A job file, or a folder with some, to start and leave running. With --jobs, the name of a job.")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--jobs", description = "Start the jobs of nonet.yaml, all on this cluster.")
    private boolean areOfFile;

    private @Nullable JobCluster wanted;
    private Optional<JobsFile> file = Optional.empty();

    public StartedJobs() {
        super(KEYS);
    }

    @Override
    public Optional<Given> given() {
        return Optional.<Given>of(this).filter(_ -> areOfFile || !arguments.isEmpty());
    }

    /** The words that name the jobs and their needs, without values that may be secret. */
    @Override
    public List<String> words() {
        return Stream.of(
                        areOfFile ? List.of("--jobs") : List.<String>of(),
                        arguments,
                        settings().words(KEYS))
                .flatMap(List::stream)
                .toList();
    }

    /** The cluster that the command line and the entries of the jobs ask for. Call it once, before {@link #read}. */
    private JobCluster cluster(Settings ofTopology) {

        Settings given = ofTopology.with(settings().all());
        TopologyChoice choice = new TopologyChoice(context().host(), given);
        if (!areOfFile) {
            return new JobCluster(context().host(), given, choice);
        }
        JobsFile found = Repository.find(context().host(), choice)
                .orElseThrow(
                        () -> wrong("--jobs: expected a nonet.yaml with jobs in this folder. ./nonet init writes one"));
        file = Optional.of(found);
        Settings all = ofAll(found, given)
                .with(given.without(List.of(TopologyKeys.CONFIG)).all());
        return new JobCluster(context().host(), all, choice.with(all));
    }

    /** What one job switches on or allows, the cluster has. In all else the jobs must agree, unless the command line decides. */
    private Settings ofAll(JobsFile jobs, Settings given) {
        List<String> names = jobs.jobs().stream().map(JobEntry::name).toList();
        arguments.stream().filter(name -> !names.contains(name)).findFirst().ifPresent(name -> {
            throw wrong("--jobs: " + jobs.name() + " has no job " + name + ". Its jobs: " + String.join(", ", names));
        });
        Map<Key, List<String>> values = new LinkedHashMap<>();
        for (JobEntry job : jobs.jobs()) {
            if (!arguments.isEmpty() && !arguments.contains(job.name())) {
                continue;
            }
            Settings own = job.resolved(context().environment());
            for (Key key : OF_CLUSTER.stream().filter(own::isOn).toList()) {
                List<String> earlier = values.getOrDefault(key, own.texts(key));
                if (!earlier.equals(own.texts(key)) && !key.equals(TopologyKeys.ALLOW) && !given.has(key)) {
                    throw jobs.wrong(
                            job.line(),
                            "job " + job.name() + " has another " + key.name()
                                    + " than an earlier job, and all run on one cluster. Choose one with "
                                    + key.option() + ", or name the jobs that belong together");
                }
                values.put(
                        key,
                        Stream.concat(earlier.stream(), own.texts(key).stream())
                                .distinct()
                                .toList());
            }
        }
        return Settings.NONE.with(values.entrySet().stream()
                .map(entry -> Setting.of(entry.getKey(), entry.getValue()))
                .toList());
    }

    private LastingJobs read(JobCluster cluster, Frontend frontend) {
        CliContext context = context();
        Settings given = settings().with(TrialKeys.AGAINST, "none");
        JobList list = file.isPresent()
                ? new JobFilter(arguments, Optional.empty(), Optional.empty(), false, true)
                        .chooseListed(
                                context.host().in(file.get().folder()), frontend, file.get(), cluster.choice(), given)
                : LooseFiles.lasting(
                        context.host(),
                        frontend,
                        given,
                        cluster.choice(),
                        arguments.stream().map(Path::of).toList());
        return new LastingJobs(list, cluster);
    }

    /** Starts the jobs on a cluster that is ready, records them, and prints the result. Returns the exit code. */
    private int start(String clusterName, LastingJobs jobs, JobCluster wanted, boolean json) {
        CliContext context = context();
        Terminal terminal = context.terminal();
        RunningCluster cluster = context.attach(clusterName);
        cluster.timeline().addListener(new StepPrinter(terminal::say, true));
        CommandRecorder recorder = new CommandRecorder(
                context, Stream.concat(Stream.of("up"), words().stream()).toList());
        RemovalWatch watch = context.watch(clusterName);
        List<Outcome> outcomes;
        try {
            Optional<RunFolder> run = recorder.startsJobs(
                    context.clustersOf(clusterName).find(clusterName),
                    cluster,
                    cluster.provisioner(),
                    cluster.directory(),
                    cluster.machines());
            outcomes = watch.during(() -> jobs.start(cluster, run));
        } catch (RuntimeException e) {
            recorder.failed(e);
            recorder.ended(ExitCode.of(e));
            if (!watch.hasSeenRemoval()) {
                terminal.say("nonet: cluster " + clusterName + " stays with its data; see ./nonet status"
                        + NameOption.of(clusterName));
            }
            throw e;
        }
        JobsResult result = new JobsResult(outcomes, context.host()::shown);
        boolean allowsPrivileged = wanted.settings().isOn(JobCluster.ALLOW_PRIVILEGED);
        recorder.startedJobs(
                cluster.directory(),
                stored -> new RecordedJobs(
                        cluster, cluster.directory(), jobs.files(), outcomes, allowsPrivileged, stored));
        recorder.ended(result.exitCode());
        ServiceTable services = new ServiceTable(context, clusterName);
        if (json) {
            ObjectNode all = ClusterStatus.of(context, clusterName).json();
            result.describe(all);
            services.describe(all);
            terminal.print(all.toPrettyString());
        } else {
            result.lines(services).forEach(terminal::print);
        }
        return result.exitCode();
    }

    @Override
    public String options() {
        return "--jobs " + KEYS.stream().map(Key::option).collect(Collectors.joining(" "));
    }

    @Override
    public void requireNoOptions() {
        KEYS.stream().filter(settings()::has).findFirst().ifPresent(key -> {
            throw WrongSettingException.wrong(key, "expected with a job file, or with --jobs");
        });
    }

    @Override
    public TopologyChoice choose(Settings ofTopology) {
        wanted = cluster(ofTopology);
        return wanted.choice();
    }

    @Override
    public Read read() {
        JobCluster cluster = requireNonNull(wanted);
        return new Lasting(read(cluster, new TerminalFrontend(context(), false)), cluster);
    }

    private final class Lasting implements Read {
        private final LastingJobs jobs;
        private final JobCluster cluster;

        Lasting(LastingJobs jobs, JobCluster cluster) {
            this.jobs = jobs;
            this.cluster = cluster;
        }

        @Override
        public Optional<Topology> fit(Topology chosen) {
            return jobs.fit(chosen);
        }

        @Override
        public List<String> problems() {
            return refused().problems();
        }

        @Override
        public int exitCode() {
            return refused().exitCode();
        }

        private JobsResult refused() {
            return new JobsResult(jobs.refused(), context().host()::shown);
        }

        @Override
        public List<String> startable() {
            return jobs.startable().stream()
                    .map(file -> context().host().shown(file.name()))
                    .toList();
        }

        @Override
        public int start(String name, boolean json) {
            return StartedJobs.this.start(name, jobs, cluster, json);
        }
    }
}
