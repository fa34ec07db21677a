package io.nonet.trial.internal.jobs;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.jobs.internal.running.ClusterJob;
import io.nonet.junit.Story;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Starts the work of batch jobs anew, so that a disturbance can interrupt it. */
public final class WorkLaunch {
    /** A job whose schedule has a launch this soon gets none from Nonet, which could overlap with that. */
    private static final Duration SOON_DUE = Duration.ofSeconds(70);

    private final Cluster cluster;
    private final AgentSystems systems;
    private final Story story;
    private final Waits waits;

    private WorkLaunch(Cluster cluster, AgentSystems systems) {
        this.cluster = cluster;
        this.systems = systems;
        this.story = new Story(cluster.timeline());
        this.waits = new Waits(cluster.timeline());
    }

    /**
     * Returns once the tasks have begun. From then on the jobs stand for these launches.
     *
     * @throws InconclusiveException if they do not, or are over too soon
     */
    public static void of(Cluster cluster, AgentSystems systems, TrialJobs jobs) {
        WorkLaunch launch = new WorkLaunch(cluster, systems);
        jobs.replaceAll(job -> new TrialJob(job, launch.launch(job)));
        jobs.all.forEach(launch::awaitBegin);
    }

    private RunningJob launch(TrialJob job) {
        RunningJob submitted = job.submitted;
        if (!job.model.isParent() || !job.running.equals(submitted)) {
            // Nomad would not repeat work that it knows to be done.
            TrialJobs.remove(cluster, systems, List.of(job.running));
        }
        if (!job.model.isParent()) {
            return story.step("run job " + job.id(), () -> RunningJob.run(cluster, submitted.spec()));
        }
        if (job.nextLaunch()
                .filter(cluster.timeline().instant().plus(SOON_DUE)::isAfter)
                .isEmpty()) {
            return story.step("start the work of job " + job.id(), () -> submitted.work(job.dispatch));
        }
        Set<String> known = launches(job);
        Supplier<Optional<String>> next =
                () -> launches(job).stream().filter(id -> !known.contains(id)).findFirst();
        waits.forCluster(
                "Nomad launches job " + job.id(),
                SOON_DUE.plus(Waits.RECOVERY),
                Waits.that(() -> next.get().isPresent()));
        return new ClusterJob(
                cluster, submitted.nomad().jobs().spec(next.get().orElseThrow()).orElseThrow());
    }

    /** The ids of the jobs that Nomad has launched from a periodic one. */
    public static Set<String> launches(TrialJob job) {
        return job.running.nomad().jobs().list(job.id() + "/periodic-").stream()
                .map(JobStub::id)
                .collect(Collectors.toSet());
    }

    /** The allocations of a job, and of all that were launched or dispatched from it. */
    public static List<Allocation> allRuns(TrialJob job) {
        List<Allocation> runs = new ArrayList<>(job.running.allocations());
        var jobs = job.running.nomad().jobs();
        jobs.list(job.id() + "/")
                .forEach(child -> runs.addAll(jobs.history(child.id()).allocations()));
        return runs;
    }

    private void awaitBegin(TrialJob job) {
        Supplier<Long> working = () -> job.running.running().stream()
                .filter(one -> job.model.tasks().stream()
                        .anyMatch(task -> task.isMain()
                                && Optional.ofNullable(one.taskStates().get(task.name()))
                                        .filter(state -> state.state().equals("running"))
                                        .isPresent()))
                .count();
        waits.forCluster(
                "the work of job " + job.id() + " has begun",
                Waits.RECOVERY,
                Waits.that(() -> working.get() >= job.count()
                        || job.running.allocations().stream().anyMatch(Allocation::isEnded)));
        if (working.get() == 0) {
            throw new InconclusiveException(
                    "The work of job " + job.id()
                            + " is over before a disturbance can hit it. Give it work for some seconds, by --var, --meta or --payload; or only run it, with --against none.");
        }
    }
}
