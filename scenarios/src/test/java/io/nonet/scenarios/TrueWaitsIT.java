package io.nonet.scenarios;

import static io.nonet.scenarios.ShellJob.ONCE;
import static io.nonet.scenarios.ShellJob.SLEEP;
import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static io.nonet.scenarios.workload.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.TaskEndedException;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** No wait or assertion is green on what it does not know, or for an argument that makes it vacuous. */
@SuppressWarnings("try")
class TrueWaitsIT {
    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(Topology.builder()
                    .versions(Versions.DEFAULT)
                    .consulServers(1)
                    .nomadServers(3)
                    .nomadClients(2)
                    .configuration(SmallTopology.QUICK_HEARTBEATS)
                    .build())
            .build();

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String QUICK = "update { min_healthy_time = \"1s\" }";
    private static final String BATCH = "type = \"batch\"";

    @Test
    void workThatACutOffClientHasDoneCountsTwice(Cluster cluster) {
        RunningJob job = RunningJob.run(cluster, new ShellJob("bill", BATCH, "", "sleep 10").file());

        try (Injection cut = Chaos.on(cluster).isolate(job.anyClient())) {
            job.awaitCompletion();
            assertThatThrownBy(() -> assertThat(job).hasCompletedAllocations(1))
                    .hasMessageContaining("cannot be known");
        }

        assertThatThrownBy(() -> assertThat(job).hasCompletedAllocations(1)).hasMessageContaining("[0]=2");
    }

    @Test
    void workThatAPowerCutHasEndedDoesNotCount(Cluster cluster) {
        RunningJob job = RunningJob.run(cluster, new ShellJob("cut", BATCH, "", "sleep 4").file());

        try (Injection off = Chaos.on(cluster).powerOff(job.anyClient())) {
            assertThat(job.runningIds()).isEmpty();
            job.awaitCompletion();
            assertThat(job).hasCompletedAllocations(1);
        }

        assertThat(job).hasCompletedAllocations(1);
    }

    @Test
    void workThatEndedUnreportedBeforeAPowerCutIsNotKnown(Cluster cluster) {
        RunningJob job = RunningJob.run(cluster, new ShellJob("unreported", BATCH, "", "sleep 3").file());
        NodeSpec client = job.anyClient();

        try (Injection killed = Chaos.on(cluster).kill(client, Agent.NOMAD)) {
            job.awaitCompletion();
            try (Injection off = Chaos.on(cluster).powerOff(client)) {
                assertThatThrownBy(() -> assertThat(job).hasCompletedAllocations(1))
                        .hasMessageContaining("cannot be known");
            }
        }
    }

    @Test
    void workThatGoesOnAfterTheOrderToStopIsNotKnown(Cluster cluster) {
        RunningJob job = RunningJob.run(cluster, new ShellJob("stubborn", BATCH, "", "trap '' INT; sleep 3").file());
        job.anyClient();

        job.nomad().allocations().stop(job.running().get(0).id());
        job.awaitCompletion();

        assertThatThrownBy(() -> assertThat(job).hasCompletedAllocations(1)).hasMessageContaining("exited with 0");
    }

    @Test
    void oneOfTwoTasksThatHasDoneItsWorkCounts(Cluster cluster) {
        String second = "task \"quick\" {\n driver = \"raw_exec\"\n config { command = \"true\" }\n }";
        RunningJob job = RunningJob.run(cluster, new ShellJob("two", BATCH, second, "exec sleep 4").file());
        await("the quick task's end", LIMIT)
                .until(() -> job.running().stream()
                        .anyMatch(one -> one.taskStates().get("quick").state().equals("dead")));

        job.nomad().allocations().stop(job.running().get(0).id());
        job.awaitCompletion();

        assertThatThrownBy(() -> assertThat(job).hasCompletedAllocations(1)).hasMessageContaining("cannot be known");
    }

    @Test
    void aHealthyJobHasNoOtherCopy(Cluster cluster) {
        ShellJob slow = new ShellJob("copies", QUICK, "shutdown_delay = \"4s\"", "exec sleep 100007");
        RunningJob job = RunningJob.deploy(cluster, slow.file());
        NodeSpec client = job.anyClient();

        try (Injection cut = Chaos.on(cluster).isolate(client)) {
            assertThat(job).hasHealthyAllocations(0);
            job.awaitHealthyWithout(client);
        }
        job.awaitHealthy();
        assertThat(processes(cluster, "sleep 100007")).isOne();

        job.nomad().allocations().stop(job.running().get(0).id());
        job.awaitHealthy();
        assertThat(processes(cluster, "sleep 100007")).isOne();
    }

    private static long processes(Cluster cluster, String command) {
        return cluster.topology().nomadClients().stream()
                .flatMap(client -> cluster.shell(client)
                        .attempt("pgrep -xf '" + command + "'")
                        .stdout()
                        .lines())
                .count();
    }

    @Test
    void vacuousArgumentsAreRefused(Cluster cluster) {
        ShellJob file = new ShellJob("vacuous", QUICK, "", SLEEP);
        RunningJob job = RunningJob.deploy(cluster, file.file());
        NodeSpec busy = job.anyClient();
        NodeSpec idle = cluster.topology().nomadClients().stream()
                .filter(client -> !client.equals(busy))
                .findFirst()
                .orElseThrow();

        assertThatIllegalArgumentException().isThrownBy(() -> job.awaitHealthyWithout(idle));
        assertThatIllegalArgumentException().isThrownBy(() -> job.update(file.file()));
        assertThatIllegalArgumentException().isThrownBy(() -> job.change(spec -> spec));
        assertThatIllegalArgumentException().isThrownBy(() -> job.scale(1));
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        cluster.leaders().awaitConsulOtherThan(cluster.leaders().nomad()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.leaders().awaitNomadOtherThan(cluster.node("follower:nomad")));
    }

    @Test
    void aLeaderThatOnlyTheTestsOwnClientHasSeenCounts(RunningCluster cluster) {
        NodeSpec first = cluster.leaders().nomad();
        NodeSpec second;
        try (Injection killed = Chaos.on(cluster).kill(first, Agent.NOMAD)) {
            second = await("another leader", LIMIT).until(() -> leaderByApi(cluster), found -> !found.equals(first));
        }
        await("three voters", LIMIT)
                .until(() -> cluster.systems().nomad().configuration(second).servers().stream()
                                .filter(server -> server.voter())
                                .count()
                        == 3);

        try (Injection killed = Chaos.on(cluster).kill(second, Agent.NOMAD)) {
            assertThat(cluster.leaders().awaitNomadOtherThan(second)).isNotEqualTo(second);
        }
    }

    private static NodeSpec leaderByApi(RunningCluster cluster) {
        String address =
                cluster.nomad().api().get("/v1/status/leader").send().json().asText();
        return cluster.systems().nomad().servers().stream()
                .filter(server ->
                        address.startsWith(cluster.machines().of(server).address() + ":"))
                .findFirst()
                .orElseGet(() -> leaderByApi(cluster));
    }

    @Test
    void myOwnLimitHoldsWhileAKeyOrRoomMayStillCome(RunningCluster cluster) {
        String port = "network {\n port \"only\" { static = 7001 }\n }";
        RunningJob blocker = RunningJob.run(cluster, new ShellJob("blocker", "type = \"system\"", port, SLEEP).file());
        await("the blocker on each client", LIMIT).until(() -> blocker.running().size() == 2);
        var waiting = JobParser.of(new ShellJob("late", QUICK, port, SLEEP).file())
                .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems())
                .with(json -> json.withArray("/TaskGroups/0/Tasks/0/Templates")
                        .addObject()
                        .put("DestPath", "local/x")
                        .put("EmbeddedTmpl", "{{ key \"late\" }}"));
        RunningJob job = RunningJob.run(cluster, waiting);
        assertThatThrownBy(job::awaitHealthy).isInstanceOf(TaskEndedException.class);

        var room = later(6, () -> blocker.stop(LIMIT));
        var key = later(15, () -> cluster.consul().kv().put("late", "x"));
        job.awaitHealthy(LIMIT);

        assertThat(List.of(room, key)).allMatch(CompletableFuture::isDone);
    }

    private static CompletableFuture<Void> later(int seconds, Runnable action) {
        return CompletableFuture.runAsync(
                action, CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Thread::startVirtualThread));
    }

    @Test
    void myOwnLimitDoesNotHoldForAProgramThatIsMissing(RunningCluster cluster) {
        RunningJob job = RunningJob.run(
                cluster,
                JobParser.of(new ShellJob("missing", QUICK, "", SLEEP).file())
                        .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems())
                        .with(json ->
                                json.withObject("/TaskGroups/0/Tasks/0/Config").put("command", "nowhere")));

        assertThatThrownBy(() -> job.awaitHealthy(LIMIT)).isInstanceOf(TaskEndedException.class);
    }

    @Test
    void aCrashSoonAfterTheWaitFailsTheTestAtItsEnd(Cluster cluster) {
        LateChecks atTheEnd = LateChecks.of(cluster.name()).orElseThrow();
        RunningJob.deploy(cluster, new ShellJob("young", QUICK, ONCE, "sleep 7; exit 3").file());
        Chaos.on(cluster).isolate(cluster.node("follower:nomad")).heal();

        assertThatThrownBy(atTheEnd::run).hasMessageContaining("Exit Code: 3");
    }

    @Test
    void aCrashWhileNomadIsDownFailsTheTestAtItsEnd(RunningCluster cluster) {
        LateChecks atTheEnd = LateChecks.of(cluster.name()).orElseThrow();
        String script = "until [ -e /tmp/crash-now ]; do sleep 0.1; done; rm /tmp/crash-now; exit 3";
        RunningJob job = RunningJob.deploy(cluster, new ShellJob("unheard", QUICK, ONCE, script).file());
        Machine client = cluster.machines().of(job.anyClient());

        cluster.topology()
                .nomadServers()
                .forEach(server -> cluster.machines().of(server).services().killAndKeepDown(Service.NOMAD));
        client.run(
                LIMIT,
                "no crash",
                List.of("sh", "-c", "touch /tmp/crash-now; while [ -e /tmp/crash-now ]; do sleep 0.1; done"));

        assertThatThrownBy(atTheEnd::run).hasMessageContaining("Exit Code: 3");
    }

    @Test
    void aTestMayEndWhileNomadIsDown(Cluster cluster) {
        LateChecks atTheEnd = LateChecks.of(cluster.name()).orElseThrow();
        RunningJob job = RunningJob.deploy(cluster, new ShellJob("lasting", QUICK, ONCE, SLEEP).file());
        NodeSpec client = job.anyClient();
        Chaos chaos = Chaos.on(cluster);
        cluster.topology().nomadServers().forEach(server -> chaos.kill(server, Agent.NOMAD));

        atTheEnd.run();

        assertThat(chaos.active()).as("the processes prove it without healing").hasSize(3);
        chaos.powerOff(client);

        atTheEnd.run();

        assertThat(chaos.active())
                .as("only Nomad can tell that nothing crashed before the power cut")
                .isEmpty();
    }

    @Test
    void aTaskThatTheTestEndsDoesNotFailIt(Cluster cluster) {
        RunningJob job = RunningJob.deploy(cluster, new ShellJob("ended", QUICK, ONCE, "sleep 100008; exit 3").file());

        job.exec("pkill", "-xf", "sleep 100008");

        await("its end", LIMIT).until(() -> job.allocations().stream().anyMatch(Allocation::isEnded));
    }
}
