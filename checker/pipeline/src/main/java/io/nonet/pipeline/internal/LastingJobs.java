package io.nonet.pipeline.internal;

import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.RunFolder;
import io.nonet.pipeline.internal.cluster.JobCluster;
import io.nonet.pipeline.internal.cluster.Parser;
import io.nonet.pipeline.internal.read.JobList;
import io.nonet.pipeline.internal.read.Refusal;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.fit.FittedCluster;
import io.nonet.trial.internal.git.OldFiles;
import io.nonet.trial.internal.run.LastingStart;
import io.nonet.trial.internal.run.LastingStart.Outcome;
import io.nonet.trial.internal.run.ParsedJobs;
import io.nonet.trial.internal.run.SharedVariables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Parses the jobs of {@code nonet up}, fits the cluster to them and starts them, so that they keep running. That is the first half of the
 * {@link Pipeline}. A job that cannot run is left out, and the others go on. For one use.
 */
public final class LastingJobs {
    private final JobCluster fitting;
    private final List<JobFile> files;

    /** By the names of their files. */
    private final Map<String, Outcome> refused = new LinkedHashMap<>();

    /**
     * Reads the files of all jobs. Of a file that several entries have, the first one counts.
     *
     * @throws JobFileException if one cannot be read or rendered
     */
    public LastingJobs(JobList list, JobCluster fitting) {
        this.fitting = fitting;
        Map<String, JobFile> byName = new LinkedHashMap<>();
        try (OldFiles git = new OldFiles()) {
            for (JobEntry entry : list.jobs()) {
                for (JobFile file :
                        SharedVariables.declare(list.read(entry, git).request().files())) {
                    if (byName.putIfAbsent(file.name(), file) != null) {
                        list.host()
                                .say("nonet: job " + entry.name() + " has " + file.name()
                                        + ", which runs with the settings of an earlier job");
                    }
                }
            }
        } catch (Refusal e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new JobFileException(FailureWords.reason(e));
        }
        files = List.copyOf(byName.values());
    }

    /** As the user has given them, without anything that is made up. */
    public List<JobFile> files() {
        return files;
    }

    /** The files that the last fit has not left out. */
    public List<JobFile> startable() {
        return files.stream().filter(file -> !refused.containsKey(file.name())).toList();
    }

    /** The jobs that the last fit has left out. */
    public List<Outcome> refused() {
        return List.copyOf(refused.values());
    }

    /**
     * The cluster for those of the jobs that can run; empty if none can.
     *
     * @throws JobFileException if Nomad refuses a file, or the jobs do not fit one cluster
     */
    public Optional<Topology> fit(Topology base) {
        fitting.requireUsable(base);
        fitting.host().buildMachineImages(base);
        List<AdaptedJob> jobs;
        try (Parser parser = new Parser(fitting.host(), base)) {
            jobs = new ArrayList<>(parser.readEach(files, base, true));
        }
        requireDistinct(jobs);
        FittedCluster fitted;
        try {
            fitted = fitted(base, jobs);
        } catch (JobFileException together) {
            leaveOut(jobs, job -> fitted(base, List.of(job)));
            if (jobs.isEmpty()) {
                return Optional.empty();
            }
            fitted = fitted(base, jobs);
        }
        fitting.announce(fitted, files.get(0).name());
        return Optional.of(fitting.choice().withOwnVault(fitted.topology()));
    }

    private FittedCluster fitted(Topology base, List<AdaptedJob> jobs) {
        return fitting.fitted(base, new ParsedJobs(jobs, List.of()), true);
    }

    private void leaveOut(List<AdaptedJob> jobs, Consumer<AdaptedJob> check) {
        for (AdaptedJob job : jobs) {
            try {
                check.accept(job);
            } catch (JobFileException e) {
                refused.put(job.file().name(), Outcome.refused(job, FailureWords.reason(e)));
            }
        }
        jobs.removeIf(job -> refused.containsKey(job.file().name()));
    }

    private static void requireDistinct(List<AdaptedJob> jobs) {
        Map<String, String> files = new HashMap<>();
        for (AdaptedJob job : jobs) {
            String other = files.put(job.spec().id(), job.file().name());
            if (other != null) {
                throw new JobFileException(job.file().name() + ": job "
                        + job.spec().id() + " is also in " + other + "; give only one of them");
            }
        }
    }

    /**
     * Starts the jobs, or brings them up to date. The cluster parses them itself, so that each command comes to the same jobs.
     *
     * @param run for the logs of tasks that do not start
     * @throws JobFileException if Nomad refuses a file; no job is changed then
     */
    public List<Outcome> start(RunningCluster cluster, Optional<RunFolder> run) {
        Topology topology = cluster.topology();
        // Each file takes a process of Nomad's on one node.
        List<AdaptedJob> jobs = new ArrayList<>(startable().stream()
                .gather(Gatherers.windowFixed(Parser.AT_ONCE))
                .flatMap(some -> Parallel.map(
                        some,
                        file -> JobAdapter.of(
                                file,
                                topology,
                                one -> JobParser.of(one)
                                        .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems())))
                        .stream())
                .toList());
        requireDistinct(jobs);
        leaveOut(jobs, job -> fitting.running(topology, new ParsedJobs(List.of(job), List.of())));
        Set<String> keys = new HashSet<>();
        Set<String> variables = new HashSet<>();
        for (JobFile file : files) {
            keys.addAll(file.needs().consulKeys().keySet());
            variables.addAll(file.needs().nomadVariables().keySet());
        }
        List<Outcome> outcomes = new ArrayList<>(
                new LastingStart(cluster, run).run(jobs, KeptData.of(cluster.directory(), keys, variables)));
        outcomes.addAll(refused.values());
        return outcomes;
    }
}
