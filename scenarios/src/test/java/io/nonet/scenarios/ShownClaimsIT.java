package io.nonet.scenarios;

import static io.nonet.scenarios.ShellJob.ONCE;
import static io.nonet.scenarios.ShellJob.SLEEP;
import static io.nonet.scenarios.WebJob.BROKEN;
import static io.nonet.scenarios.WebJob.OK;
import static io.nonet.scenarios.WebJob.group;
import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.scenarios.workload.TaskEndedException;
import io.nonet.scenarios.workload.TrafficRequest;
import io.nonet.topology.NodeSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A claim that has not been shown yet is awaited or refused. */
@SuppressWarnings("try")
class ShownClaimsIT {
    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(SmallTopology.WITH_TWO_CLIENTS.toBuilder()
                    .configuration(SmallTopology.QUICK_HEARTBEATS)
                    .build())
            .build();

    private static final String QUICK = "update { min_healthy_time = \"1s\" }";
    private static final String GENTLE = "shutdown_delay = \"2s\"";
    private static final String BATCH = "type = \"batch\"";

    private static JobFile shop(String inJob, String reply, String inGroup) {
        return WebJob.of(inJob, group("shop", reply, inGroup, ""));
    }

    /** So that the test need not wait until its tasks are old enough. */
    private static void remove(RunningJob job) {
        job.nomad().jobs().remove(job.id());
    }

    @ParameterizedTest
    @ValueSource(strings = {QUICK, "type = \"system\""})
    void trafficAwaitsAnUpdate(String inJob, Cluster cluster) {
        RunningJob shop = RunningJob.deploy(cluster, shop(inJob, OK, GENTLE));
        try (ServiceTraffic traffic = shop.traffic("/")) {
            shop.update(shop(inJob, BROKEN, GENTLE));

            assertThatThrownBy(() -> assertThat(traffic).hasNoFailures())
                    .isInstanceOf(AssertionError.class)
                    .hasMessageStartingWith("Job shop");
        }
        remove(shop);
    }

    @Test
    void trafficPassesAfterAGoodUpdateButNotIfItWasClosedBefore(Cluster cluster) {
        RunningJob shop = RunningJob.deploy(cluster, shop(QUICK, OK, GENTLE + "\ncount = 2"));
        Set<String> before = shop.runningIds();
        try (ServiceTraffic traffic = shop.traffic("/")) {
            ServiceTraffic early = shop.traffic("/");
            shop.update(shop(QUICK, "return 200 new;", GENTLE + "\ncount = 2"));
            early.close();

            assertThatThrownBy(() -> assertThat(early).hasNoFailures()).isInstanceOf(IllegalStateException.class);
            assertThat(traffic).hasNoFailures();
            assertThat(shop.runningIds()).hasSize(2).doesNotContainAnyElementsOf(before);
        }
        remove(shop);
    }

    @Test
    void theOutageOfADrainIsAwaitedMeasuredAndExplained(Cluster cluster) {
        RunningJob shop = RunningJob.deploy(cluster, shop(QUICK, OK, GENTLE));
        NodeSpec client = shop.anyClient();
        try (ServiceTraffic traffic = shop.traffic("/")) {
            cluster.beginDrain(client, DrainSpec.within(Duration.ofMinutes(1)));

            assertThat(traffic).hasNoOutageLongerThan(Duration.ofMinutes(1));
            Throwable failure = catchThrowable(() -> assertThat(traffic).hasNoOutageLongerThan(Duration.ofSeconds(1)));
            assertThat(failure)
                    .message()
                    .containsPattern("^Job shop had an outage of \\d+\\.\\d s")
                    .contains("drain " + client.name(), "shop.shop[0] on " + client.name());
            assertThat(String.valueOf(failure.getMessage()).lines()).doesNotHaveDuplicates();
            System.out.println(failure.getMessage());
        }
        remove(shop);
    }

    @Test
    void trafficGoesToTheChosenServiceAndTag(Cluster cluster) {
        String canary = "update {\n min_healthy_time = \"1s\"\n canary = 1\n }";
        String tags = "tags = [\"live\"]\ncanary_tags = [\"canary\"]";
        String back = group("back", BROKEN, "", "");
        RunningJob shop = RunningJob.deploy(cluster, WebJob.of(canary, group("front", OK, "", tags), back));
        TrafficRequest get = TrafficRequest.of("GET", "/");

        assertThatThrownBy(() -> shop.traffic("/"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("front", "back");
        assertThatThrownBy(() -> shop.traffic(get.withService("side"))).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> shop.traffic(get.withService("front").withTag("lvie"), Duration.ofSeconds(1)))
                .hasMessageContaining("lvie");
        try (ServiceTraffic live = shop.traffic(get.withService("front").withTag("live"));
                ServiceTraffic any = shop.traffic(get.withService("front"));
                ServiceTraffic toBack = shop.traffic(get.withService("back"))) {
            shop.update(WebJob.of(canary, group("front", BROKEN, "", tags), back));

            assertThat(live).hasNoFailures();
            assertThatThrownBy(() -> assertThat(any).hasNoFailures()).hasMessageContaining("500");
            assertThatThrownBy(() -> assertThat(toBack).hasNoFailures()).hasMessageContaining("500");
        }
        assertThat(shop).neverOverlapped();
        remove(shop);
    }

    @Test
    void aCopyOnAClientThatWasCutOffHasOverlapped(Cluster cluster) {
        RunningJob job = RunningJob.deploy(cluster, new ShellJob("single", QUICK, "", SLEEP).file());
        assertThat(job).neverOverlapped();

        try (Injection cut = Chaos.on(cluster).isolate(job.anyClient())) {
            assertThatThrownBy(() -> assertThat(job).neverOverlapped()).hasMessageContaining("it did");
        }
        job.awaitHealthy();

        assertThat(job).withoutOverlap();
        assertThatThrownBy(() -> assertThat(job).neverOverlapped())
                .hasMessageContainingAll("it did", "nomad-client-0", "nomad-client-1");
        remove(job);
    }

    @Test
    void aCopyThatAnUpdateADrainOrAPowerCutHasEndedHasNot(Cluster cluster) {
        ShellJob file = new ShellJob("single", QUICK, "migrate { min_healthy_time = \"1s\" }", SLEEP);
        RunningJob job = RunningJob.deploy(cluster, file.file());
        job.update(file.running(SLEEP + "1").file()).awaitHealthy();
        cluster.drain(job.anyClient());
        job.awaitHealthy();
        cluster.endDrains();
        NodeSpec client = job.anyClient();
        try (Injection off = Chaos.on(cluster).powerOff(client)) {
            job.awaitHealthyWithout(client);
            assertThat(job).neverOverlapped();
        }
        job.awaitHealthy();

        assertThat(job).neverOverlapped();
        remove(job);
    }

    @Test
    void aDeploymentAwaitsItsPoststartTask(Cluster cluster) {
        String group = ONCE + """
        reschedule {
          attempts  = 0
          unlimited = false
        }
        task "after" {
          driver = "raw_exec"
          lifecycle { hook = "poststart" }
          config {
            command = "sh"
            args    = ["-c", "sleep 4; exit %d"]
          }
        }""";

        assertThatThrownBy(
                        () -> RunningJob.deploy(cluster, new ShellJob("bad", QUICK, group.formatted(3), SLEEP).file()))
                .isInstanceOf(TaskEndedException.class)
                .hasMessageContaining("Exit Code: 3");
        RunningJob good = RunningJob.deploy(cluster, new ShellJob("good", QUICK, group.formatted(0), SLEEP).file());
        assertThat(good.running().getFirst().taskStates())
                .extractingByKey("after")
                .returns("dead", TaskState::state);
        remove(good);
    }

    @Test
    void aCountThatHoldsOnlyForNowIsNoPass(Cluster cluster) {
        RunningJob service = RunningJob.run(cluster, new ShellJob("service", QUICK, "", SLEEP).file());
        assertThatThrownBy(() -> assertThat(service).hasHealthyAllocations(0)).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> assertThat(service).hasCompletedAllocations(0)).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> service.runningOn(cluster.node("consul-0")))
                .isInstanceOf(IllegalArgumentException.class);

        RunningJob batch = RunningJob.run(
                cluster, new ShellJob("batch", BATCH, "count = 2", "[ $NOMAD_ALLOC_INDEX = 0 ] || sleep 1000").file());
        await("the first half", SOON).until(() -> batch.allocations().stream().anyMatch(Allocation::isEnded));
        assertThatThrownBy(() -> assertThat(batch).hasCompletedAllocations(1)).isInstanceOf(AssertionError.class);

        RunningJob parent =
                RunningJob.run(cluster, new ShellJob("parent", BATCH + "\nparameterized {}", "", "true").file());
        assertThatThrownBy(() -> assertThat(parent).hasCompletedAllocations(0)).isInstanceOf(AssertionError.class);
        assertThatThrownBy(parent::logs).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void theEndOfATestAwaitsACrashUnlessTheTestHasClosedWhatTheJobNeeds(Cluster cluster) throws IOException {
        LateChecks atTheEnd = LateChecks.of(cluster.name()).orElseThrow();
        RunningJob.deploy(cluster, new ShellJob("young", QUICK, ONCE, "sleep 9; exit 3").file())
                .exec("true");
        assertThatThrownBy(atTheEnd::run).hasMessageContaining("Exit Code: 3");

        RunningJob caller;
        try (ServerSocket server = new ServerSocket(0, 500, InetAddress.getLoopbackAddress())) {
            String address = cluster.expose("db", server.getLocalPort(), 5432).getHostString();
            caller = RunningJob.deploy(
                    cluster,
                    new ShellJob(
                                    "caller",
                                    QUICK,
                                    ONCE,
                                    "while bash -c ': </dev/tcp/" + address + "/5432'; do sleep 0.2; done; exit 4")
                            .file());
        }
        await("a refused call", SOON).until(() -> caller.allocations().stream().anyMatch(Allocation::isEnded));
    }
}
