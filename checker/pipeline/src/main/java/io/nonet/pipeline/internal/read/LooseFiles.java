package io.nonet.pipeline.internal.read;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.junit.internal.FailureWords;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.pipeline.internal.host.Frontend;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.request.JobSettings;
import io.nonet.pipeline.internal.request.RequestReader;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.git.OldFiles;
import io.nonet.trial.internal.run.KnownGoodJob;
import io.nonet.trial.internal.run.SharedVariables;
import io.nonet.trial.internal.run.TrialRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Job files on the command line. They run together, and a dry run examines each by itself. Not thread-safe. */
public final class LooseFiles implements JobList {
    private static final String OWN_JOB = "nonet-sound";

    private final Host host;
    private final Frontend frontend;
    private final Settings settings;
    private final TopologyChoice topology;
    private final List<Path> named;
    private final boolean isDryRun;
    private final List<JobEntry> jobs;
    private final Map<Path, JobFile> files = new LinkedHashMap<>();
    private final Map<Path, String> unreadable = new HashMap<>();
    private final ClusterChoice cluster;

    /**
     * Reads all files, to find errors before a cluster is launched.
     *
     * @param named the files and folders as the user has typed them; none for a job of Nonet's
     */
    public LooseFiles(
            Host host, Frontend frontend, Settings given, TopologyChoice topology, List<Path> named, boolean isDryRun) {
        this(
                host,
                frontend,
                given,
                topology,
                named,
                isDryRun,
                isDryRun ? JobPaths.search(host.folder(), named) : JobPaths.expand(host.folder(), named));
    }

    /** Reads the files of {@code nonet up}, which may be more than a trial takes. */
    public static LooseFiles lasting(
            Host host, Frontend frontend, Settings given, TopologyChoice topology, List<Path> named) {
        return new LooseFiles(
                host, frontend, given, topology, named, false, JobPaths.expandLasting(host.folder(), named));
    }

    private LooseFiles(
            Host host,
            Frontend frontend,
            Settings given,
            TopologyChoice topology,
            List<Path> named,
            boolean isDryRun,
            List<Path> paths) {
        this.host = host;
        this.frontend = frontend;
        this.settings = isDryRun ? RequestReader.atDepth(given, true) : given;
        this.topology = topology;
        this.named = List.copyOf(named);
        this.isDryRun = isDryRun;
        if (isDryRun && settings.has(JobCluster.SAVE_TOPOLOGY) && paths.size() > 1) {
            throw WrongSettingException.wrong(
                    JobCluster.SAVE_TOPOLOGY, "expected one job file with --dry-run, found " + paths.size());
        }
        new JobCluster(host, settings, topology).requireSavable();
        this.jobs = isDryRun
                ? paths.stream().map(path -> entry(nameOf(path), List.of(path))).toList()
                : List.of(entry(named.isEmpty() ? OWN_JOB : named.get(0).toString(), paths));
        paths.forEach(this::readFile);
        if (isDryRun) {
            // A variable may be for one of the files only.
            Iterator<JobFile> together =
                    SharedVariables.declare(List.copyOf(files.values())).iterator();
            files.replaceAll((path, file) -> together.next());
        }
        new RequestReader(host, frontend).requireValid(settings);
        this.cluster = ClusterChoice.of(host, frontend, settings, topology);
    }

    private String nameOf(Path path) {
        return path.equals(JobPaths.INPUT) ? JobPaths.INPUT_NAME : host.shown(path.toString());
    }

    private JobEntry entry(String name, List<Path> paths) {
        return new JobEntry(name, 0, paths, Optional.empty(), List.of(), List.of(), settings);
    }

    /** In a dry run, a file that exists and cannot be read is a result like the others. A wrong name or option never is. */
    private void readFile(Path path) {
        JobFile file;
        try {
            file = JobPaths.read(host.folder(), path, frontend);
        } catch (JobFileException e) {
            if (!isDryRun || !Files.isRegularFile(path)) {
                throw e;
            }
            unreadable.put(path, FailureWords.reason(e));
            return;
        }
        files.put(path, JobSettings.apply(settings, file));
    }

    @Override
    public Host host() {
        return host;
    }

    @Override
    public List<JobEntry> jobs() {
        return jobs;
    }

    public ClusterChoice cluster() {
        return cluster;
    }

    @Override
    public ReadJob read(JobEntry entry, OldFiles git) {
        if (entry.files().isEmpty()) {
            host.say("nonet: no job was given, so a web service of Nonet's stands in for yours");
            return new ReadJob(
                    entry,
                    new RequestReader(host, frontend)
                            .of(settings, List.of(KnownGoodJob.anyFor(cluster.base())))
                            .build(),
                    cluster,
                    List.of());
        }
        String problem = unreadable.get(entry.files().get(0));
        if (problem != null) {
            throw new Refusal(FindingType.CANNOT_RUN, problem);
        }
        List<JobFile> own = entry.files().stream()
                .map(path -> requireNonNull(files.get(path)))
                .map(file -> cluster.running().isPresent()
                        ? file
                        : cluster.fitting().choice().mark(file))
                .toList();
        List<Path> byName = named.stream().map(host.folder()::resolve).toList();
        TrialRequest request = new RequestReader(host, frontend)
                .of(settings, own)
                .oldFiles(new OldVersion(host, frontend, git).read(settings, own))
                .foundInFolder(entry.files().stream()
                        .filter(path -> !path.equals(JobPaths.INPUT) && !byName.contains(path))
                        .map(Path::toString)
                        .collect(Collectors.toSet()))
                .build();
        return new ReadJob(entry, request, cluster, List.of());
    }

    @Override
    public List<String> words(ReadJob job, Topology launched) {
        Settings seeded =
                settings.with(RunKeys.SEED, Long.toString(job.request().seed()));
        Settings anywhere = settings.text(TrialKeys.FROM)
                .map(from -> host.folder().resolve(from))
                .filter(Files::exists)
                .map(old -> seeded.with(TrialKeys.FROM, old.toString()))
                .orElse(seeded);
        return Stream.of(
                        named.stream()
                                .map(path -> (path.equals(JobPaths.INPUT)
                                                ? path
                                                : host.folder().resolve(path))
                                        .toString())
                                .toList(),
                        anywhere.words(TrialKeys.OF_JOB),
                        seeded.words(List.of(RunKeys.CLUSTER)),
                        topology.words(launched))
                .flatMap(List::stream)
                .toList();
    }
}
