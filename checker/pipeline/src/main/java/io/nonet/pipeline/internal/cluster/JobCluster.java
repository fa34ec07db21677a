package io.nonet.pipeline.internal.cluster;

import io.nonet.cli.internal.host.Host;
import io.nonet.cli.internal.host.InputFile;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.PlannedJob;
import io.nonet.observe.internal.OutputFile;
import io.nonet.observe.internal.OutputFormat;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.FileErrors;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.file.TopologyFile;
import io.nonet.trial.internal.fit.ClusterFit;
import io.nonet.trial.internal.fit.FittedCluster;
import io.nonet.trial.internal.run.OldVersions;
import io.nonet.trial.internal.run.ParsedJobs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Adapts the cluster that the user has chosen, so that the jobs can be placed on it. */
public record JobCluster(Host host, Settings settings, TopologyChoice choice) {
    public static final Key ALLOW_PRIVILEGED = Key.flag(
            "allow-privileged",
            "Allow the privileged tasks and the capabilities that the jobs ask for. They reach this host's kernel.");

    public static final Key SAVE_TOPOLOGY =
            Key.text("save-topology", "FILE", "Write the cluster that fits the jobs to a topology file, for --config.");

    public static final List<Key> KEYS = List.of(ALLOW_PRIVILEGED, SAVE_TOPOLOGY);

    private static final String SAVED = "# The cluster that Nonet assumed for ";

    /**
     * Refuses its keys.
     * Agents' files give no consent to privileged tasks on this computer.
     *
     * @param when such as {@code with --cluster}
     */
    void requireNoOptions(Topology chosen, String when) {
        refuse(chosen.like().isPresent() ? List.of(SAVE_TOPOLOGY) : KEYS, when);
    }

    private void refuse(List<Key> keys, String when) {
        for (Key key : keys) {
            if (settings.isOn(key)) {
                throw WrongSettingException.wrong(
                        key, "has no effect " + when + ", since Nonet does not choose the clients then");
            }
        }
    }

    /** Refuses them if the user has chosen the clients, or if the topology could not be saved. */
    public void requireUsable(Topology base) {
        if (!choice.leavesClientsOpen()) {
            requireNoOptions(base, base.like().isPresent() ? "with --like" : "with a topology file of your own");
        }
        requireSavable();
    }

    /** Refuses a target of {@code --save-topology} that is the user's file, or cannot be written. */
    public void requireSavable() {
        if (settings.has(SAVE_TOPOLOGY)) {
            try {
                savedTopology().requireWritable();
            } catch (IOException e) {
                throw WrongSettingException.wrong(SAVE_TOPOLOGY, FileErrors.reason(e));
            }
        }
    }

    /**
     * The cluster that fits the jobs, or the user's with Vault and Connect if they need those.
     *
     * @param withBatchJobs whether these run, too
     * @throws JobFileException if a job cannot run
     */
    public FittedCluster fitted(Topology base, ParsedJobs parsed, boolean withBatchJobs) {
        List<AdaptedJob> jobs = withOldVersions(base, parsed);
        List<AdaptedJob> running = ParsedJobs.running(jobs, withBatchJobs);
        if (running.isEmpty()) {
            PlannedJob.requireLongRunning(jobs.get(0).file(), jobs.get(0).spec());
        }
        FittedCluster fitted = fitOrComplete(base, running);
        if (!fitted.unmet().isEmpty()) {
            Obstacle refusal = running.size() == 1
                    ? JobRefusal.obstacle(running.get(0).refusal(fitted.obstacles()))
                    : Obstacle.listing(
                            "The jobs cannot run:", fitted.obstacles().all());
            throw new JobRefusal(refusal.changing(text -> withoutSecrets(jobs, text)));
        }
        return new FittedCluster(
                fitted.topology(),
                fitted.assumed().stream()
                        .map(line -> withoutSecrets(jobs, line))
                        .toList(),
                new ObstacleList(List.of()));
    }

    /**
     * A cluster that runs, as it is.
     *
     * @throws JobFileException if only the agents' files allow what a job may do to this computer
     */
    public FittedCluster running(Topology topology, ParsedJobs parsed) {
        if (topology.like().isPresent() && !settings.isOn(ALLOW_PRIVILEGED)) {
            for (AdaptedJob job : parsed.ofAllVersions()) {
                List<Obstacle> asked = JobModel.askedBy(job.model());
                if (!asked.isEmpty()) {
                    throw new JobRefusal(JobRefusal.obstacle(job.refusal(new ObstacleList(asked)))
                            .changing(text -> GivenValues.hide(job.file(), text)));
                }
            }
        }
        return new FittedCluster(topology, List.of(), new ObstacleList(List.of()));
    }

    /** Old versions never run beside the new ones, so they count only if they need something more. */
    private List<AdaptedJob> withOldVersions(Topology base, ParsedJobs parsed) {
        if (OldVersions.of(parsed.jobs(), parsed.old()).equals(parsed.jobs())) {
            return parsed.jobs();
        }
        Topology ofNew =
                fitOrComplete(base, ParsedJobs.running(parsed.jobs(), false)).topology();
        FittedCluster ofOld = fitOrComplete(base, ParsedJobs.running(parsed.old(), false));
        if (!ofOld.unmet().isEmpty()) {
            throw OldVersions.unusable(withoutSecrets(
                    parsed.old(),
                    Obstacle.listing("It cannot run:", ofOld.obstacles().all()).text()));
        }
        return ofOld.topology().equals(ofNew) ? parsed.jobs() : parsed.ofAllVersions();
    }

    private FittedCluster fitOrComplete(Topology base, List<AdaptedJob> jobs) {
        return choice.leavesClientsOpen() || base.like().isPresent()
                ? fit(base, jobs)
                : ClusterFit.complete(base, jobs);
    }

    /** Fits a cluster to jobs, or checks them against the user's. */
    public FittedCluster fit(Topology base, List<AdaptedJob> jobs) {
        String architecture = host.engine().get().imageArchitecture(versions(base));
        ClusterFit fit = ClusterFit.from(base, architecture.isEmpty() ? "amd64" : architecture);
        if (settings.isOn(ALLOW_PRIVILEGED)) {
            fit.allowingPrivileged();
        }
        if (choice.choosesNodes()) {
            fit.keepingNodes();
        }
        return choice.leavesClientsOpen() ? fit.fit(jobs) : fit.check(jobs);
    }

    /** Prints what a cluster assumes, and saves it if that is asked for. */
    public void announce(FittedCluster fitted, String job) {
        fitted.assumed().forEach(line -> host.say("nonet: assumed: " + line));
        save(fitted.topology(), job);
    }

    /** Builds the images of a cluster, and returns it with the user's own Vault. */
    public Topology toLaunch(Topology topology) {
        Topology launched = choice.withOwnVault(topology);
        host.buildImages(launched);
        return launched;
    }

    private OutputFile savedTopology() {
        Path file = host.folder().resolve(settings.path(SAVE_TOPOLOGY).orElseThrow());
        return OutputFile.named(file, OutputFormat.TOPOLOGY, host.environment());
    }

    /** Does nothing without {@code --save-topology}. Replaces only a file that it has written. */
    public void save(Topology topology, String job) {
        if (!settings.has(SAVE_TOPOLOGY)) {
            return;
        }
        Path saveTo = settings.path(SAVE_TOPOLOGY).orElseThrow();
        try {
            savedTopology()
                    .write(SAVED + job.replaceAll(".*/|\\p{Cc}", "") + ".\n"
                            + TopologyFile.write(
                                    topology.withName(Topology.nineNodes().name())));
            host.say("nonet: wrote " + saveTo);
        } catch (IOException e) {
            throw new InputFile.WrongFileException("Cannot write " + saveTo + ": " + FileErrors.reason(e), e);
        }
    }

    static String withoutSecrets(List<AdaptedJob> jobs, String text) {
        String hidden = text;
        for (AdaptedJob job : jobs) {
            hidden = GivenValues.hide(job.file(), hidden);
        }
        return hidden;
    }

    /** Throws a {@link JobFileException} if the cluster has no Nomad. */
    public static Versions versions(Topology topology) {
        if (!topology.hasNomad()) {
            throw new JobFileException(
                    "A job needs Nomad, which this cluster leaves out.\n  What to do: Launch one without --no-nomad, and without nomad: false in its topology file.");
        }
        return topology.versions(topology.nomadServers().get(0));
    }
}
