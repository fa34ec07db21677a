package io.nonet.scenarios.internal.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Injection;
import io.nonet.chaos.NetworkFault;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.JobStub;
import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.jobs.internal.running.JobWaits;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.operator.Operator;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that reproduce known bugs of Nomad, for {@code nonet bug}. */
@NonetTest(fresh = true)
record NomadBugs(RunningCluster cluster, Story story) implements BugSteps {
    /** A bug that adds something does so within two seconds; the periodic job is due every five. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(7);

    @Test
    @Tag("nomad-10727")
    @Bug(summary = "Two allocations get one index", seenIn = "1.4.3", goneIn = "1.6.3")
    @DisplayName("each allocation has an index of its own after a canary update")
    void indexesDiffer() {
        RunningJob job = start("index", 3);
        Set<String> old = job.runningIds();
        awaitDeployment(job, 0);
        run(JobParser.of(file("index").withVariable("count", "4").withVariable("seconds", "9998"))
                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()));
        awaitDeployment(job, 1);
        premise(
                "four new allocations run",
                await("new allocations", SOON),
                () -> assertThat(job.runningIds()).hasSize(4).doesNotContainAnyElementsOf(old));
        verify(
                "they have four indexes",
                () -> assertThat(job.running()).map(Allocation::name).doesNotHaveDuplicates());
    }

    @Test
    @Tag("nomad-17079")
    @Bug(summary = "A stopped job's service returns to Consul", seenIn = "1.4.3", goneIn = "1.6.3")
    @DisplayName("a stopped job's service stays out of Consul")
    void noGhostService() {
        RunningJob job = start("ghost", 1);
        premise(
                "its service is in Consul",
                await("a service", SOON),
                () -> assertThat(cluster.consul().catalog().service("ghost")).hasSize(1));
        String allocation = job.running().get(0).id();
        step("stop the job", () -> cluster.nomad().jobs().stop(job.id(), false));
        premise("its task has ended, and its service is gone", await("the end", SOON), () -> {
            assertThat(job.allocations()).allMatch(Allocation::isEnded);
            assertThat(cluster.consul().catalog().service("ghost")).isEmpty();
        });
        server().attempt("timeout 10 nomad alloc restart " + allocation);
        verify(
                "the service does not return",
                staysSo(),
                () -> assertThat(cluster.consul().catalog().service("ghost")).isEmpty());
    }

    @Test
    @Tag("nomad-16863")
    @Bug(summary = "A valid job crashes the client", seenIn = "1.4.3", goneIn = "1.6.3")
    @DisplayName("a bridge network in a task does not crash the client")
    void theClientSurvives() {
        RunningJob job = run(JobParser.of(file("task-network"))
                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()));
        Supplier<Boolean> hasPanicked = () -> clients().stream()
                .anyMatch(client ->
                        cluster.machines().of(client).log(Service.NOMAD, 200).contains("newNetworkManager"));
        premise(
                "the task runs, or its client has crashed",
                await("either", SOON).pollInterval(Duration.ofMillis(500)),
                () -> assertThat(!job.running().isEmpty() || hasPanicked.get()).isTrue());
        verify(
                "no client has panicked in newNetworkManager",
                () -> assertThat(hasPanicked.get()).isFalse());
    }

    @Test
    @Tag("nomad-11052")
    @Bug(summary = "A new leader ignores prohibit_overlap", seenIn = "1.4.3", goneIn = "1.6.3")
    @DisplayName("a new leader starts no second run of a periodic job")
    void runsDoNotOverlap() {
        run(JobParser.of(file("no-overlap"))
                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()));
        ThrowingRunnable oneRun = () -> assertThat(cluster.nomad().jobs().list("no-overlap/periodic-"))
                .map(JobStub::id)
                .hasSize(1);
        premise("one run has begun, and later ones are skipped", staysSo(), oneRun);
        AgentSystem nomad = cluster.systems().nomad();
        cluster.restarts().restart(nomad, leader(Agent.NOMAD));
        awaitReady();
        verify("there is still one run", staysSo(), oneRun);
    }

    @Test
    @Tag("nomad-14293")
    @Bug(summary = "A drain is complete while its tasks run", seenIn = "1.4.3", goneIn = "1.6.3")
    @DisplayName("a drain ends only after its tasks")
    void aDrainWaitsForItsTasks() {
        RunningJob job = start("slow-to-stop", 1);
        awaitDeployment(job, 0);
        Allocation old = job.running().get(0);
        server().run("nomad node drain -enable -deadline 5m -detach -yes " + old.nodeId());
        premise(
                "the drain has ended",
                await("its end", Polling.READY_AGAIN),
                () -> assertThat(cluster.nomad()
                                .nodes()
                                .current(old.nodeName())
                                .orElseThrow()
                                .drain())
                        .isFalse());
        verify(
                "its task has ended",
                () -> assertThat(cluster.nomad()
                                .allocations()
                                .read(old.id())
                                .orElseThrow()
                                .clientStatus())
                        .isEqualTo("complete"));
    }

    @Test
    @Tag("nomad-18034")
    @Bug(summary = "An update deletes the logs of a sticky allocation", seenIn = "1.4.3", goneIn = "1.6.3")
    @DisplayName("the logs of a replaced allocation stay")
    void logsStay() {
        NodeSpec client = clients().getFirst();
        cluster.shell(client)
                .write(
                        "/etc/nomad.d/user-gc.hcl",
                        "client { gc_disk_usage_threshold = 100, gc_inode_usage_threshold = 100 }");
        cluster.restarts().restart(cluster.systems().nomad(), client);
        awaitReady();
        RunningJob job = start("sticky", 1);
        String old = job.running().get(0).id();
        Supplier<String> log = () -> server().attempt("nomad alloc logs " + old).stdout();
        premise(
                "it has a log",
                await("a line", SOON).pollInterval(Duration.ofSeconds(1)),
                () -> assertThat(log.get()).contains("version 1"));
        run(JobParser.of(file("sticky").withVariable("version", "2"))
                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()));
        premise(
                "another has replaced it",
                await("a new allocation", SOON),
                () -> assertThat(job.runningIds()).hasSize(1).doesNotContain(old));
        verify("its log can still be read", () -> assertThat(log.get()).contains("version 1"));
    }

    @Test
    @Tag("nomad-17790")
    @Bug(summary = "A check's query string is escaped", seenIn = "1.4.3", goneIn = "1.6.3")
    @DisplayName("a check of Nomad's keeps its query string")
    void aQueryIsKept() {
        checkPasses(file("checked").withVariable("path", "/health?full=1"));
    }

    @Test
    @Tag("nomad-18574")
    @Bug(summary = "A check ignores variables in its address", seenIn = "1.4.3", goneIn = "1.6.3")
    @DisplayName("a check of Nomad's fills in the service's address")
    void anAddressIsFilledIn() {
        checkPasses(file("checked").withVariable("by_attribute", "true"));
    }

    @Test
    @Tag("nomad-16907")
    @Bug(summary = "distinct_hosts = false acts as true", seenIn = "1.4.3", goneIn = "1.6.3")
    @DisplayName("distinct_hosts with the value false is no constraint")
    void falseIsFalse() {
        JobSpec job = JobParser.of(file("same-hosts"))
                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems());
        verify(
                "four allocations fit on three clients",
                () -> assertThat(cluster.nomad().jobs().plan(job).failedGroups().keySet())
                        .isEmpty());
    }

    @Test
    @Tag("nomad-16515")
    @Bug(summary = "A lost batch job runs twice, without rescheduling", seenIn = "1.4.3", goneIn = "1.6.3")
    @DisplayName("a disconnected allocation that may not be rescheduled gets no twin")
    void noSecondInstance() {
        RunningJob job = start("once", 1);
        NodeSpec client = cluster.topology().node(job.running().get(0).nodeName());
        try (Injection cut = inject("cut " + client.name() + " off", NetworkFault.drop(isolate(client)))) {
            premise("the fault took effect", cut::awaitEffect);
            // A new leader gives each client five minutes.
            premise(
                    "its allocation is unknown",
                    await("a missed heartbeat", Duration.ofMinutes(6)),
                    () -> assertThat(job.allocations())
                            .anyMatch(one -> one.clientStatus().equals("unknown")));
            verify(
                    "there is no other",
                    staysSo(),
                    () -> assertThat(job.allocations())
                            .map(Allocation::nodeName)
                            .hasSize(1));
        }
    }

    @Test
    @Tag("nomad-19204")
    @Bug(summary = "The out-of-memory kill of an exec task is not reported", seenIn = "1.6.3")
    @DisplayName("a task that runs out of memory is reported so")
    void outOfMemoryIsReported() {
        RunningJob job = run(JobParser.of(file("hungry"))
                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()));
        premise(
                "the kernel has killed its task",
                await("a kill", Polling.READY_AGAIN),
                () -> assertThat(Task.of(job, "hungry").lastDetails("Terminated"))
                        .containsEntry("signal", "9"));
        verify(
                "Nomad says that it ran out of memory",
                () -> assertThat(Task.of(job, "hungry").lastDetails("Terminated"))
                        .containsEntry("oom_killed", "true"));
    }

    @Test
    @Tag("nomad-17297")
    @Bug(summary = "A reload keeps the certificate for Consul", seenIn = "1.6.3")
    @DisplayName("a reload changes the certificate that Nomad shows Consul")
    void aReloadTakesTheCertificate() {
        NodeSpec client = clients().get(0);
        Operator operator = operator().withoutWaiting();
        Duration lifetime = Duration.ofSeconds(20);
        operator.rotateCertificates(lifetime, CertificateRotation.Nomad.RESTART, client.name());
        Instant expiry = cluster.timeline().instant().plus(lifetime);
        operator.rotateCertificates(CertificateRotation.Nomad.RELOAD, client.name());
        step(
                "wait until the old certificate has expired",
                () -> await("its expiry", lifetime.plus(SOON))
                        .until(() -> cluster.timeline().instant().isAfter(expiry)));
        // That ends the connection which Nomad has open.
        cluster.restarts().restart(cluster.systems().consul(), client);
        run(JobParser.of(file("ghost")).parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()));
        // Consul may reset the connection before Nomad has read why.
        Supplier<Boolean> isRefused = () -> cluster.machines()
                .of(client)
                .log(Service.NOMAD, 200)
                .matches("(?s).*(tls: (bad|expired) certificate|still unable to update services in Consul).*");
        premise(
                "its service is in Consul, or Consul refuses Nomad",
                await("either", Polling.READY_AGAIN).pollInterval(Duration.ofMillis(500)),
                () -> assertThat(isRefused.get()
                                || !cluster.consul().catalog().service("ghost").isEmpty())
                        .isTrue());
        verify(
                "Consul accepts Nomad's certificate",
                () -> assertThat(isRefused.get()).isFalse());
    }

    @Test
    @Tag("nomad-19630")
    @Bug(summary = "No snapshot's state can be shown", seenIn = "1.6.3", goneIn = "1.4.3")
    @DisplayName("nomad operator snapshot state reads a snapshot")
    void aSnapshotCanBeRead() {
        server().run("nomad operator snapshot save /var/tmp/nomad.snap");
        ExecResult result = server().attempt("nomad operator snapshot state /var/tmp/nomad.snap >/dev/null");
        verify(
                "the command succeeds",
                () -> assertThat(result.exitCode()).as(result.stderr()).isZero());
    }

    private void checkPasses(JobFile file) {
        RunningJob job = start(file, 1);
        Allocation allocation = job.running().get(0);
        Machine client = cluster.machines().of(allocation.nodeName());
        String url = "http://" + client.address() + ":"
                + cluster.nomad().allocations().ports(allocation.id()).get("http") + "/health?full=1";
        premise(
                "the service answers",
                await("an answer", SOON),
                () -> assertThat(client.exec(SOON, List.of("curl", "-fs", url)).stdout())
                        .isEqualTo("ok"));
        verify(
                "its check passes",
                await("a passing check", LONG_ENOUGH),
                () -> assertThat(cluster.nomad().allocations().checks(allocation.id()))
                        .singleElement()
                        .matches(check -> check.status().equals("success"), "passes"));
    }

    private RunningJob start(String name, int count) {
        return start(file(name), count);
    }

    private RunningJob start(JobFile file, int count) {
        RunningJob job =
                run(JobParser.of(file).parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()));
        premise(
                "it runs",
                await("running tasks", JobWaits.GET_HEALTHY),
                () -> assertThat(job.running()).hasSize(count));
        return job;
    }

    private void awaitDeployment(RunningJob job, long version) {
        premise(
                "its deployment has succeeded",
                await("a deployment", JobWaits.GET_HEALTHY),
                () -> assertThat(job.deployment()).hasValueSatisfying(deployment -> {
                    assertThat(deployment.jobVersion()).isEqualTo(version);
                    assertThat(deployment.status()).isEqualTo("successful");
                }));
    }

    private ConditionFactory staysSo() {
        return await(
                        "that for " + LONG_ENOUGH.toSeconds() + " s",
                        LONG_ENOUGH.multipliedBy(2).plusSeconds(1))
                .during(LONG_ENOUGH);
    }

    private NodeShell server() {
        return cluster.shell(cluster.topology().nomadServers().get(0));
    }

    private static JobFile file(String name) {
        return ShippedJobFiles.read("bugs/" + name);
    }
}
