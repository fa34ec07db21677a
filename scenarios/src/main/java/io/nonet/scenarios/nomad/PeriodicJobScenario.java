package io.nonet.scenarios.nomad;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.running.JobWaits;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.internal.BatchWork;
import io.nonet.scenarios.internal.RaftSteps;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Nomad's leader, which launches periodic jobs, is killed. The next leader must follow the schedule, and repeat no launch. */
@NonetTest
@Scenario(
        name = "periodic-job",
        summary = "A new leader launches periodic jobs on schedule, none of them twice.",
        typicalSeconds = 30)
record PeriodicJobScenario(RunningCluster cluster, Story story) implements BatchWork {
    /** Seconds between two launches: enough time to kill the leader, also on a busy machine. */
    private static final int INTERVAL = 10;

    @Test
    @DisplayName("a new leader goes on launching a periodic job")
    void aNewLeaderGoesOnLaunchingAPeriodicJob() {
        RaftSteps raft = RaftSteps.nomad(cluster, story);
        NodeSpec leader = raft.leader();
        NodeSpec follower = without(leader, cluster.topology().nomadServers()).get(0);
        long term = raft.recordLeader(leader);
        // Stale reads need no leader.
        NomadClient nomad = cluster.nomad(follower).stale();
        RunningJob job = run(frequentJob());
        step("wait until the job is launched", () -> awaitLaunches(nomad, job, 1, SOON));

        ProcessFault fault = new ProcessFault(leader.name(), Service.NOMAD, Action.KILL);
        try (var death = inject("kill the leader's agent", fault)) {
            premise("the old leader no longer answers", death::awaitEffect);
            premise(
                    "it launched the job once",
                    () -> assertThat(launches(nomad, job)).hasSize(1));
            raft.awaitElection(leader, term, death);
            Bound bound = nextLaunchBound(raft.electionTime());
            step("wait until the job is launched again", () -> awaitLaunches(nomad, job, 2, bound.twice()));
            measure("time-to-next-launch", since(death.orderedAt()), bound);
            check("the new leader goes on with the schedule", () -> awaitLaunches(nomad, job, 3, SOON));
        }
        awaitReady();

        // A client that was connected to the killed server may get its work late.
        List<JobStub> launches = stopAndAwaitRuns(job, JobWaits.GET_HEALTHY.plus(KNOWN));
        checkEachRanOnce(launches.stream().map(BatchWork::unitOfRun).toList());
        check(
                "no launch was repeated",
                () -> assertThat(launches)
                        .extracting(PeriodicJobScenario::dueTime)
                        .doesNotHaveDuplicates());
    }

    /** Runs may overlap: a server without a leader does not learn that the last run has ended, and would skip the next one. */
    private JobSpec frequentJob() {
        return withUnitsOf("periodic", Duration.ofSeconds(1))
                .with(job -> job.withObject("/Periodic")
                        .put("Spec", "*/" + INTERVAL + " * * * * * *")
                        .put("ProhibitOverlap", false));
    }

    /**
     * Returns the longest time from the leader's death, just after a launch, to the next launch. A new leader launches at once what was due
     * before its election: {@code restorePeriodicDispatcher} in {@code nomad/leader.go} of Nomad 1.6.1. So the interval adds nothing: it is
     * shorter than an election may take.
     */
    private static Bound nextLaunchBound(Bound election) {
        return new Bound(election.limit() + 1, "s", election.formula() + " + 1 s to launch what was due meanwhile");
    }

    private void awaitLaunches(NomadClient nomad, RunningJob job, int count, Duration limit) {
        await(count + " launches of " + job.id(), limit)
                .untilAsserted(() -> assertThat(launches(nomad, job)).hasSizeGreaterThanOrEqualTo(count));
    }

    private static List<JobStub> launches(NomadClient nomad, RunningJob job) {
        return nomad.jobs().list(job.id() + "/");
    }

    /** When a launch was due, in seconds. Its id contains the actual time, which is later if a new leader made up for it. */
    private static long dueTime(JobStub launch) {
        long launched = Long.parseLong(launch.id().substring(launch.id().lastIndexOf('-') + 1));
        return launched - launched % INTERVAL;
    }
}
