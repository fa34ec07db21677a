package io.nonet.scenarios;

import static io.nonet.scenarios.ShellJob.ONCE;
import static io.nonet.scenarios.ShellJob.SLEEP;
import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static io.nonet.scenarios.workload.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.Jobs;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.running.SubmittedJob;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.TaskEndedException;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each wait and assertion is about the job as it was last submitted or scaled, whatever its type, and however it was changed. */
@SuppressWarnings("try")
class JobWaitsIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    /** Nomad is sure to have no room only once the other rows are at rest. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final int ROWS_AT_ONCE = 8;

    /**
     * A job has two instances, and has got healthy or has completed before its change. All calls use the object from that time. A cell is
     * {@code ok}, {@code -} for no call, or a part of the failure. The wait is {@code awaitHealthy} or {@code awaitCompletion}, and the count
     * is that of {@code hasHealthyAllocations} or {@code hasCompletedAllocations}.
     */
    private static final String TABLE = """
            type       | change            | wait                 | anyClient            | count                  | withoutOverlap
            service    | update            | ok                   | ok                   | 2 ok                   | ok
            service    | in place          | ok                   | ok                   | 2 ok                   | ok
            service    | scale up          | ok                   | ok                   | 3 ok                   | ok
            service    | scale down        | ok                   | ok                   | 1 ok                   | ok
            service    | scale to zero     | ok                   | -                    | 0 ok                   | -
            service    | revert            | ok                   | ok                   | 2 ok                   | ok
            service    | stop allocation   | ok                   | ok                   | 2 ok                   | ok
            service    | canary            | their promotion      | ok                   | 3 version 0, not 1     | ok
            service    | promoted canary   | ok                   | ok                   | 2 ok                   | ok
            service    | crash             | no database          | no database          | 1 version 0, not 1     | ok
            service    | crashing canary   | no database          | no database          | 2 version 0, not 1     | ok
            service    | failed deployment | has failed           | -                    | 2 version 0, not 1     | -
            service    | paused deployment | deployment is paused | -                    | 2 version 0, not 1     | -
            service    | rollback          | has rolled back      | has rolled back      | 2 has rolled back      | has rolled back
            service    | awaited rollback  | ok                   | ok                   | 2 ok                   | ok
            service    | resubmitted       | ok                   | ok                   | 2 ok                   | ok
            service    | stop              | was stopped          | was stopped          | 2 but it had 0         | ok
            service    | purge             | was purged           | was purged           | 2 but it had 0         | no allocations
            undeployed | update            | ok                   | ok                   | 2 ok                   | ok
            undeployed | scale up          | ok                   | ok                   | 3 ok                   | ok
            undeployed | crash             | no database          | no database          | 2 but it had 0         | ok
            system     | update            | ok                   | ok                   | 2 ok                   | ok
            system     | in place          | ok                   | ok                   | 2 ok                   | ok
            system     | revert            | ok                   | ok                   | 2 ok                   | ok
            system     | crash             | no database          | no database          | 2 but it had 0         | ok
            system     | stop allocation   | is missing on 1      | ok                   | 2 but it had 1         | ok
            system     | stop              | was stopped          | was stopped          | 2 but it had 0         | ok
            batch      | update            | ok                   | no further           | 2 ok                   | ok
            batch      | scale up          | ok                   | -                    | 3 ok                   | ok
            batch      | crash             | no database          | no database          | 2 but it completed {}  | ok
            batch      | stop              | ok                   | was stopped          | 2 ok                   | ok
            batch      | stop at work      | was stopped          | was stopped          | 2 but it completed {}  | ok
            batch      | purge             | was purged           | was purged           | 2 but it completed {}  | no allocations
            sysbatch   | update            | ok                   | no further           | 2 ok                   | ok
            sysbatch   | crash             | no database          | no database          | 2 but it completed {}  | ok
            dispatched | nothing           | ok                   | no further           | 2 ok                   | ok
            dispatched | next child        | ok                   | -                    | 2 ok                   | ok
            dispatched | crashing child    | no database          | no database          | 2 but it completed {}  | ok
            periodic   | nothing           | ok                   | no further           | 2 ok                   | ok
            periodic   | crashing child    | no database          | no database          | 2 but it completed {}  | ok
            both       | nothing           | ok                   | -                    | 2 ok                   | ok
            service    | scale beyond room | distinct_hosts       | ok                   | 3 but it had 2         | ok
            service    | unplaceable       | constraint           | constraint           | 2 but it had 0         | last submitted
            system     | unplaceable       | constraint           | constraint           | 2 but it had 0         | last submitted
            batch      | unplaceable       | constraint           | constraint           | 2 but it completed {}  | last submitted
            sysbatch   | unplaceable       | constraint           | constraint           | 2 but it completed {}  | last submitted
            """;

    @TestFactory
    Stream<DynamicTest> eachTypeAndEachChange(Cluster cluster) {
        ExecutorService pool = Executors.newFixedThreadPool(ROWS_AT_ONCE);
        List<DynamicTest> tests = new ArrayList<>();
        for (String line : TABLE.lines().skip(1).toList()) {
            List<String> cells =
                    Stream.of(line.split("\\|", -1)).map(String::strip).toList();
            Row row = new Row(cluster, cells.get(0), cells.get(1));
            Future<?> result = pool.submit(() -> row.check(cells.subList(2, 6)));
            tests.add(dynamicTest(row.type + ", " + row.change, result::get));
        }
        return tests.stream().onClose(pool::shutdownNow);
    }

    private static final class Row {
        private static final String CRASH = "echo no database; exit 3";
        private static final String NEVER_AGAIN = "reschedule {\n attempts = 0\n unlimited = false\n }";

        private final Cluster cluster;
        private final Jobs jobs;
        private final String type;
        private final String change;
        private final boolean lasts;
        private final ShellJob first;

        Row(Cluster cluster, String type, String change) {
            this.cluster = cluster;
            this.jobs = cluster.nomad().jobs();
            this.type = type;
            this.change = change;
            this.lasts = List.of("service", "undeployed", "system").contains(type);
            this.first = new ShellJob(
                    (type + " " + change).replace(' ', '-'),
                    inJob(),
                    ONCE
                            + (type.startsWith("sys") ? "" : NEVER_AGAIN + "\ncount = 2\n")
                            + (change.equals("scale beyond room") ? "constraint { distinct_hosts = true }" : ""),
                    lasts ? SLEEP : "true");
        }

        /** Nomad may otherwise wait for ten minutes until it gives a version up. */
        private JobFile hopeless() {
            String soon = "update {\n healthy_deadline = \"4s\"\n progress_deadline = \"5s\"\n }\n";
            return new ShellJob(first.name(), first.inJob(), soon + first.inGroup(), CRASH).file();
        }

        private String inJob() {
            boolean reverts = change.contains("rollback") || change.equals("resubmitted");
            boolean hasCanary = reverts || change.contains("canary") || change.contains("deployment");
            String periodic = "periodic { cron = \"0 3 1 1 *\" }\n";
            // A busy client may take more than a second to notice a crash, and then calls the canary healthy.
            int healthySeconds = change.equals("crashing canary") ? 5 : 1;
            return switch (type) {
                case "service" ->
                    "update {\n min_healthy_time = \"%ds\"\n auto_revert = %b\n canary = %d\n }"
                            .formatted(healthySeconds, reverts, hasCanary ? 1 : 0);
                case "undeployed" -> "update { max_parallel = 0 }";
                case "dispatched" -> "type = \"batch\"\nparameterized {}";
                case "periodic" -> "type = \"batch\"\n" + periodic;
                case "both" -> "type = \"batch\"\nparameterized {}\n" + periodic;
                default -> "type = \"" + type + "\"";
            };
        }

        void check(List<String> expected) {
            RunningJob submitted = RunningJob.run(cluster, first.file());
            RunningJob before = SubmittedJob.of(submitted).model().isParent() ? submitted.dispatch() : submitted;
            awaitEnd(before);
            RunningJob job = apply(before, submitted);
            String[] count = expected.get(2).split(" ", 2);
            int instances = Integer.parseInt(count[0]);

            expect(expected.get(0), TaskEndedException.class, () -> {
                awaitEnd(job);
                requireByNomad(job, instances);
            });
            if (change.contains("crash")) {
                // The wait has ended at the first crash. Another instance may start later, and runs until its own.
                await("the crash of each instance", LIMIT)
                        .until(
                                job::allocations,
                                all -> all.stream()
                                        .filter(one -> one.jobVersion() == version(job))
                                        .allMatch(Allocation::isEnded));
            }
            expect(
                    expected.get(1),
                    TaskEndedException.class,
                    () -> assertThat(job.runningOn(job.anyClient(LIMIT)))
                            .anyMatch(one -> one.jobVersion() == version(job)));
            expect(count[1], AssertionError.class, () -> {
                if (lasts) {
                    assertThat(job).hasHealthyAllocations(instances);
                } else {
                    assertThat(job).hasCompletedAllocations(instances);
                }
            });
            expect(expected.get(3), AssertionError.class, () -> assertThat(job).withoutOverlap());
            jobs.remove(job.id());
        }

        private void awaitEnd(RunningJob job) {
            if (lasts) {
                job.awaitHealthy(LIMIT);
            } else {
                job.awaitCompletion(LIMIT);
            }
        }

        /** Returns the job to look at, which is another one only for a new child. */
        private RunningJob apply(RunningJob job, RunningJob parent) {
            ShellJob next = first.running(lasts ? "exec sleep 100001" : "sleep 2");
            switch (change) {
                case "nothing" -> {}
                case "update", "canary" -> job.update(next.file());
                case "in place" -> job.change(spec -> spec.with(json -> json.put("Priority", 51)));
                case "scale up", "scale beyond room" -> jobs.scale(job.id(), "g", 3, "");
                case "scale down" -> job.scale(1);
                case "scale to zero" -> job.scale(0);
                case "revert" -> {
                    job.update(next.file()).awaitHealthy(LIMIT);
                    jobs.revert(job.id(), 0);
                }
                case "stop allocation" ->
                    job.nomad().allocations().stop(job.running().get(0).id());
                case "promoted canary" -> job.update(next.file()).promote(LIMIT);
                case "crash", "crashing canary" ->
                    job.update(first.running(CRASH).file());
                case "failed deployment" -> job.nomad().deployments().fail(deployment(job.update(next.file())));
                case "paused deployment" -> {
                    job.update(next.file());
                    String id = deployment(job);
                    job.nomad()
                            .api()
                            .post("/v1/deployment/pause/{id}", id)
                            .json(Map.of("DeploymentID", id, "Pause", true))
                            .send();
                }
                case "awaited rollback" -> job.update(hopeless()).awaitRollback(LIMIT);
                case "rollback", "resubmitted" -> {
                    job.update(hopeless());
                    await("the rollback", LIMIT).until(() -> version(job) == 2);
                    if (change.equals("resubmitted")) {
                        job.update(first.file());
                    }
                }
                case "stop" -> job.stop(LIMIT);
                case "stop at work" -> {
                    job.update(first.running(SLEEP).file());
                    await("its start", LIMIT).until(() -> job.running().size() == 2);
                    job.stop(LIMIT);
                    await("its end", LIMIT)
                            .until(() -> job.allocations().stream().allMatch(Allocation::isEnded));
                }
                case "purge" -> {
                    jobs.remove(job.id());
                    await("its end", LIMIT).until(() -> job.running().isEmpty());
                }
                case "unplaceable" -> job.change(Row::forNoClient);
                case "next child" -> {
                    return parent.update(next.file()).dispatch();
                }
                case "crashing child" -> {
                    return parent.update(first.running(CRASH).file()).dispatch();
                }
                default -> throw new IllegalArgumentException(change);
            }
            return job;
        }

        private static String deployment(RunningJob job) {
            return await("the deployment", LIMIT)
                    .until(() -> job.deployment().orElseThrow(), found -> found.jobVersion() == 1)
                    .id();
        }

        private static JobSpec forNoClient(JobSpec spec) {
            return spec.with(json -> {
                json.withObject("/TaskGroups/0")
                        .putArray("Constraints")
                        .addObject()
                        .put("LTarget", "${attr.kernel.name}")
                        .put("Operand", "=")
                        .put("RTarget", "plan9");
                if (json.path("Update").isObject()) {
                    json.withObject("/Update").put("MaxParallel", 2);
                }
            });
        }

        /** What a wait that has succeeded promises, without the code under test. */
        private void requireByNomad(RunningJob job, int instances) {
            long version = change.equals("stop") ? 0 : version(job);
            List<Allocation> all = jobs.history(job.id()).allocations();
            List<Allocation> counted = all.stream()
                    .filter(one -> lasts ? one.isMeantToRunAndDoes() : one.jobVersion() == version)
                    .toList();
            assertThat(counted)
                    .hasSize(instances)
                    .allMatch(one -> one.jobVersion() == version)
                    .allMatch(one -> one.clientStatus().equals(lasts ? "running" : "complete"));
        }

        private long version(RunningJob job) {
            return jobs.read(job.id()).orElseThrow().version();
        }

        private static void expect(String cell, Class<? extends Throwable> failure, Runnable call) {
            if (cell.equals("ok")) {
                call.run();
            } else if (!cell.equals("-")) {
                assertThatThrownBy(call::run).isInstanceOf(failure).hasMessageContaining(cell);
            }
        }
    }

    @Test
    void aCopyThatNomadCannotSeeOverlapsUntilItEnds(Cluster cluster) {
        NodeSpec client = cluster.topology().nomadClients().get(1);
        String there = """
                affinity {
                  attribute = "${node.unique.name}"
                  value     = "%s"
                  weight    = 100
                }
                """.formatted(client.name());
        ShellJob plain = new ShellJob("lost", "update { min_healthy_time = \"1s\" }", there, SLEEP);
        RunningJob lost = RunningJob.run(cluster, plain.file());
        RunningJob unknown = RunningJob.run(
                cluster,
                new ShellJob("unknown", plain.inJob(), there + "max_client_disconnect = \"1h\"", SLEEP).file());
        RunningJob ends =
                RunningJob.run(cluster, new ShellJob("ends", plain.inJob(), there + ONCE, "exec sleep 100002").file());
        List<RunningJob> all = List.of(lost, unknown, ends);
        all.forEach(RunningJob::awaitHealthy);
        assertThat(all).allMatch(job -> job.anyClient().equals(client));

        try (Injection cut = Chaos.on(cluster).isolate(client)) {
            all.forEach(job -> job.awaitHealthyWithout(client));
            assertThat(overlapOf(lost)).contains("status lost");
            assertThat(overlapOf(unknown)).contains("status unknown");
            assertThat(overlapOf(ends)).contains("status lost");

            cluster.shell(client).run("pkill -xf 'sleep 100002'");
            await("the copy's end", LIMIT).untilAsserted(() -> assertThat(ends).withoutOverlap());

            try (Injection off = Chaos.on(cluster).powerOff(client)) {
                all.forEach(job -> assertThat(job).hasHealthyAllocations(1).withoutOverlap());
            }
        }
    }

    private static String overlapOf(RunningJob job) {
        return catchThrowableOfType(AssertionError.class, () -> assertThat(job).withoutOverlap())
                .getMessage();
    }

    @Test
    void aWaitGoesOnWhileItMayStillSucceedAndSaysWhatItSawLast(Cluster cluster) {
        ShellJob flaky = new ShellJob(
                "flaky",
                "update { min_healthy_time = \"1s\" }",
                ONCE + """
                        reschedule {
                          delay = "5s"
                          delay_function = "constant"
                        }
                        constraint {
                          attribute = "${node.unique.name}"
                          value     = "%s"
                        }
                        """.formatted(cluster.topology().nomadClients().get(0).name()),
                "printf x >> /tmp/flaky; grep -q xxxx /tmp/flaky && rm /tmp/flaky && exec sleep 100000; exit 3");
        RunningJob job = RunningJob.run(cluster, flaky.file());
        await("its first end", LIMIT).until(() -> job.allocations().stream().anyMatch(Allocation::isEnded));

        assertThatThrownBy(() -> job.awaitHealthy(Duration.ofSeconds(2)))
                .isInstanceOf(ConditionTimeoutException.class)
                .hasMessageContaining("Exit Code: 3");
        job.awaitHealthy();
        assertThat(job).hasHealthyAllocations(1);
    }

    @Test
    void anAllocationThatNomadIsAboutToStopSatisfiesNoWait(Cluster cluster) {
        RunningJob job = RunningJob.deploy(
                cluster, new ShellJob("moved", "update { min_healthy_time = \"1s\" }", "", SLEEP).file());
        String old = job.running().get(0).id();

        withoutScheduler(cluster, () -> {
            job.nomad().allocations().stop(old);
            assertThatThrownBy(() -> job.awaitHealthy(Duration.ofSeconds(2)))
                    .isInstanceOf(ConditionTimeoutException.class);
        });

        job.awaitHealthy();
        assertThat(job.runningIds()).hasSize(1).doesNotContain(old);
    }

    @Test
    void aJobThatIsStoppedAfterItsWorkHasCompletedAtOnce(Cluster cluster) {
        RunningJob job = RunningJob.run(cluster, new ShellJob("done", "type = \"batch\"", "", "true").file());
        job.awaitCompletion();

        withoutScheduler(cluster, () -> {
            job.stop(LIMIT);
            job.awaitCompletion();
            assertThat(job).hasCompletedAllocations(1);
        });
    }

    @Test
    void anAssertionJustAfterAScalingWaitsForTheScheduler(Cluster cluster) {
        RunningJob job = RunningJob.deploy(
                cluster, new ShellJob("scaled", "update { min_healthy_time = \"1s\" }", "", SLEEP).file());
        List<CompletableFuture<?>> assertion = new ArrayList<>();

        withoutScheduler(cluster, () -> {
            job.scale(2);
            assertion.add(
                    CompletableFuture.runAsync(() -> assertThat(job).withoutOverlap(), Thread::startVirtualThread));
            await("its patience", LIMIT)
                    .during(Duration.ofSeconds(1))
                    .atMost(Duration.ofSeconds(5))
                    .until(() -> !assertion.get(0).isDone());
        });

        assertion.get(0).join();
    }

    /** Keeps the moment in which Nomad has accepted a change, and not yet acted on it. */
    private static void withoutScheduler(Cluster cluster, Runnable test) {
        var server = cluster.shell(cluster.leaders().nomad());
        String pause = "nomad operator scheduler set-config -pause-eval-broker=";
        server.run(pause + true);
        try {
            test.run();
        } finally {
            server.run(pause + false);
        }
    }

    @Test
    void aTimeOutHasTheOutputOfAFailingCheck(Cluster cluster) {
        String service = """
                network {
                  port "web" {}
                }
                service {
                  name = "deaf"
                  port = "web"
                  check {
                    type     = "tcp"
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                """;
        RunningJob job = RunningJob.run(cluster, new ShellJob("deaf", "", service, SLEEP).file());

        await("the check's output", LIMIT)
                .untilAsserted(() -> assertThatThrownBy(() -> job.awaitHealthy(Duration.ofSeconds(2)))
                        .isInstanceOf(ConditionTimeoutException.class)
                        .hasMessageContaining("connection refused"));
    }

    @Test
    void aWaitThatDoesNotSuitTheJobIsRefused(Cluster cluster) {
        RunningJob parent = RunningJob.run(
                cluster, new ShellJob("parent", "type = \"batch\"\nparameterized {}", "", "true").file());
        RunningJob service = RunningJob.run(cluster, new ShellJob("service", "", "", SLEEP).file());

        Stream.<ThrowingCallable>of(
                        parent::awaitCompletion,
                        parent::awaitHealthy,
                        parent::anyClient,
                        service::awaitCompletion,
                        service::dispatch,
                        service::promote)
                .forEach(call -> assertThatThrownBy(call).isInstanceOf(IllegalStateException.class));
        assertThatThrownBy(service::awaitRollback).isInstanceOf(TaskEndedException.class);
    }
}
