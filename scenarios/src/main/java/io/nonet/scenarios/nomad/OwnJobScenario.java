package io.nonet.scenarios.nomad;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.workload.RepeatedWork;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.Cluster;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Scenario;
import io.nonet.junit.Story;
import io.nonet.observe.Judged;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Control;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.JobSettings;
import io.nonet.scenarios.workload.JobTimes;
import io.nonet.scenarios.workload.PlannedJob;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServicePage;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.StartWatch;
import io.nonet.scenarios.workload.TaskEndedException;
import io.nonet.scenarios.workload.WorkloadStory;
import io.nonet.scenarios.workload.internal.JobParts;
import io.nonet.topology.Release;
import io.nonet.trial.internal.observe.Task;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The user's job must survive a killed task and a drained client. A batch job must complete its work, as often as its file says.
 *
 * <p>{@link JobSettings} reads the job file and what was given for it, {@link PlannedJob} checks the job and sets up what it needs, {@link
 * RunningJob} asks Nomad and Consul how the job is doing, and {@link StartWatch} reports tasks that fail while it starts.
 *
 * <p>Clients send requests to the services with an HTTP check while a client is drained. No request may fail. Only if a
 * service has a single instance, failures are counted but allowed: Nomad stops it before the replacement runs.
 */
@NonetTest
@Needs(clients = 2, consul = true)
@Scenario(
        name = "own-job",
        summary = "Your own job (--job FILE) survives a kill and a drain, or completes.",
        typicalSeconds = 20)
public record OwnJobScenario(Cluster cluster, Story story, Random random) implements ClusterStory {
    /** Between two checks for overlapping allocations. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private static final Duration WORK_TIMEOUT = Duration.ofMinutes(10);
    private static final int FAILURES_SHOWN = 5;
    private static final String SHUTDOWN_DELAY =
            "\nWhat to do: set shutdown_delay = \"5s\" in the job's group. Nomad then removes the service from Consul 5 s"
                    + " before it stops the task, so that clients stop using it in time.";

    @Test
    @DisplayName("your job survives a killed task and a drain, or completes its work")
    void survivesOrCompletes() {
        JobFile file = JobSettings.read().orElseGet(() -> JobFile.shipped("web"));
        PlannedJob planned = step("plan job file " + file.name(), () -> PlannedJob.planWork(cluster, file));
        planned.substitutes().notChecked().forEach(thing -> story.warn("Not checked: " + thing + "."));
        try {
            if (planned.endsByItself()) {
                runToEnd(planned, file.needs().dispatch());
            } else {
                survive(planned);
            }
        } catch (AssertionError | ConditionTimeoutException | TaskEndedException e) {
            boolean blamesTheJob = !(e instanceof Judged judged) || judged.verdict() == Verdict.FAILED;
            if (blamesTheJob && Release.untested(cluster.topology()).isPresent()) {
                control(planned, Story.reason(e));
            }
            throw e;
        }
    }

    private void control(PlannedJob failed, String failure) {
        clients()
                .forEach(client ->
                        cluster.nomad().nodes().stopDrain(registered(client).id(), true));
        List<Disturbance> like = failed.endsByItself()
                ? List.of(Disturbance.KILLED_TASK)
                : List.of(Disturbance.KILLED_TASK, Disturbance.DRAINED_CLIENT);
        Control.requireSoundJobsSurvive(new RunningJob(cluster, failed.spec()), like, failure);
    }

    private void survive(PlannedJob planned) {
        RunningJob job = step("run job " + planned.spec().id() + " and wait until it is healthy", () -> {
            RunningJob started = RunningJob.run(cluster, planned.spec());
            JobWaits.awaitStarted(started, planned.count(), watch(started)::look);
            return started;
        });
        List<ServicePage> pages = planned.pages(Optional.empty(), Optional.empty());
        planned.warnings(pages).forEach(story::warn);
        if (job.services().isEmpty()) {
            disturbAndCheckOverlap(job, planned.count(), () -> drainAClient(job, planned.count()));
            return;
        }
        try (var workload = WorkloadStory.begin(cluster, story)) {
            disturbAndCheckOverlap(job, planned.count(), () -> drainUnderTraffic(workload, job, planned, pages));
        }
    }

    /** Checks that a batch job completes its work. There is nothing to disturb afterwards. */
    private void runToEnd(PlannedJob planned, JobNeeds.Dispatch dispatch) {
        RunningJob job = RunningJob.run(cluster, planned.spec());
        RunningJob work = step("start the work of job " + job.id(), () -> job.work(dispatch));
        Runnable checkTasks = watch(work)::look;
        step("wait until job " + work.id() + " has ended", await("the end of its work", WORK_TIMEOUT), () -> {
            checkTasks.run();
            assertThat(work.isOver()).as("whether job %s has ended", work.id()).isTrue();
        });
        check("every allocation completed once", () -> assertThat(work).hasCompletedAllocations(planned.count()));
    }

    private StartWatch watch(RunningJob job) {
        return new StartWatch(job, words -> step(words, () -> {}));
    }

    /** Kills a task and drains a client. Checks that two allocations of the same name never run at once. */
    private void disturbAndCheckOverlap(RunningJob job, int count, Runnable drain) {
        AtomicInteger checks = new AtomicInteger();
        ConcurrentLinkedQueue<String> overlaps = new ConcurrentLinkedQueue<>();
        Runnable checkOverlap = () -> {
            try {
                assertThat(job).withoutOverlap();
                checks.incrementAndGet();
            } catch (ClientException e) {
                e.throwIfIncompleteAnswer();
                // Not answered: does not count as a check.
            } catch (AssertionError e) {
                overlaps.add(String.valueOf(e.getMessage()));
            }
        };
        try (var polling = RepeatedWork.start(PAUSE, List.of(checkOverlap))) {
            killATask(job, count);
            drain.run();
            polling.requireGoing();
            premise("the allocations were observed", () -> assertThat(checks.get())
                    .isPositive());
            check("no two allocations of the same name ran at once", () -> assertThat(overlaps)
                    .isEmpty());
        }
    }

    /** Clients start only now: requests may fail when a task is killed, but not during a drain if there is another instance. */
    private void drainUnderTraffic(
            WorkloadStory workload, RunningJob job, PlannedJob planned, List<ServicePage> pages) {
        if (pages.isEmpty()) {
            measure("requests", 0, "requests");
        }
        try (JobTraffic all = new JobTraffic()) {
            var traffic = all.start(pages, workload::askFor);
            traffic.forEach(this::requireNoFailuresYet);
            drainAClient(job, planned.count());
            long drained = now();
            traffic.values().forEach(clients -> workload.enoughAnswers("at the end", clients, drained));
            traffic.forEach((page, clients) -> {
                String prefix = page.equals(pages.get(0)) ? "" : page.service() + "-";
                if (page.instances() == 1) {
                    workload.someMayHaveFailed(prefix, page.service() + " has only one instance", clients);
                } else {
                    boolean delays = JobParts.groups(planned.groupsOf(page.service())).stream()
                            .anyMatch(JobParts::delaysShutdown);
                    workload.noneFailed(prefix, clients, delays ? "" : SHUTDOWN_DELAY);
                }
            });
        }
    }

    private void requireNoFailuresYet(ServicePage page, ServiceTraffic traffic) {
        if (page.instances() > 1) {
            traffic.awaitAnswers();
            premise("no request to " + page.service() + " failed before the drain", () -> assertThat(
                            traffic.failures().stream().limit(FAILURES_SHOWN))
                    .as("failed requests")
                    .isEmpty());
        }
    }

    private void killATask(RunningJob job, int count) {
        Task victim = Task.pickRunning(job.nomad(), job.running(), random);
        step("kill " + victim.description(), victim::kill);
        step(
                "wait until the task or its replacement runs",
                await("the task, or its replacement", JobWaits.RECOVERY_TIMEOUT),
                () -> assertThat(isRestartedOrReplaced(victim)).isTrue());
        check("the job is healthy again and stays so", () -> JobWaits.awaitStarted(job, count, () -> {}));
    }

    /** Whether the task was started again, or Nomad replaces its allocation. */
    private static boolean isRestartedOrReplaced(Task victim) {
        Task now = victim.reload();
        List<String> events = now.events();
        boolean startedAgain =
                events.contains("Terminated") && events.lastIndexOf("Started") > events.lastIndexOf("Terminated");
        return startedAgain
                || now.allocation().isEnded()
                || now.allocation().desiredStatus().equals("stop");
    }

    private void drainAClient(RunningJob job, int count) {
        List<String> nodes =
                job.running().stream().map(Allocation::nodeName).sorted().toList();
        assertThat(nodes).as("clients that run the job").isNotEmpty();
        String node = nodes.get(random.nextInt(nodes.size()));
        Duration deadline = new JobTimes(job.spec()).drainDeadline(Collections.frequency(nodes, node));
        Drain drain = new Drain(cluster, story, cluster.topology().node(node), DrainSpec.within(deadline));
        drain.begin();
        drain.awaitComplete();
        drain.end();
        Duration limit = JobWaits.startLimit(job.spec());
        check("the job is healthy again", () -> JobWaits.awaitHealthy(job, count, limit, Duration.ZERO, () -> {}));
    }
}
