package io.nonet.scenarios.consul;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.client.consul.Consistency;
import io.nonet.cluster.internal.TimingError;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.jobs.internal.running.JobWaits;
import io.nonet.jobs.internal.running.TrafficSender;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.observe.Bound;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Clients ask the service {@code front}, which can answer only by a call through two sidecars to {@code api}. So each good answer shows
 * that the mesh works, which no health check does.
 */
@NonetTest(connect = true)
@Needs(consul = true, usualClients = true)
@Scenario(
        name = "connect",
        summary = "The mesh obeys intentions, needs no leader, and avoids a dead sidecar.",
        typicalSeconds = 110)
record ConnectScenario(RunningCluster cluster, Story story) implements ClusterStory {
    /** So many answers in a row do not all come from one of two instances by chance. */
    private static final int IN_A_ROW = 50;

    private static final Duration WITHOUT_LEADER = Duration.ofSeconds(15);

    /** The interval is that of {@code newConnect} in {@code command/agent/consul/connect.go} of Nomad 1.6.3. */
    private static final Bound AVOIDED =
            new Bound(10 + 5, "s", "the sidecar's check every 10 s + 5 s for a busy machine");

    @Test
    @DisplayName("an intention denies calls, and allows them again")
    void anIntentionDeniesAndAllowsAgain() {
        RunningJob mesh = start();
        try (ServiceTraffic traffic = traffic()) {
            long denied = now();
            step("deny calls from front to api", () -> allow(false));
            check(
                    "no call gets through",
                    await("refusals", SOON),
                    () -> assertThat(latest(traffic, denied))
                            .allMatch(answer -> answer.error().equals(Optional.of("502"))));
            check(
                    "Nomad and Consul still call the job healthy",
                    () -> assertThat(mesh.healthy()).hasSize(3));
            long allowed = now();
            step("allow them again", () -> allow(true));
            check("both instances answer again", await("answers", SOON), () -> requireAnswers(traffic, allowed, 2));
        }
    }

    @Test
    @DisplayName("calls go on while Consul has no leader")
    @Needs(servers = 3)
    void callsGoOnWithoutALeader() {
        start();
        List<NodeSpec> servers = cluster.topology().consulServers();
        Fault apart = NetworkFault.of(
                Partition.split(names(servers).stream().map(List::of).toList()),
                new Scope(Scope.Protocols.TCP, Scope.Services.CONSUL),
                new Effect.Refuse());
        try (ServiceTraffic traffic = traffic()) {
            long begin = now();
            try (Injection cut = inject("cut Consul's servers off from each other", apart)) {
                premise("the fault took effect", cut::awaitEffect);
                premise(
                        "no server knows a leader for " + WITHOUT_LEADER.toSeconds() + " s",
                        await(
                                        "no leader",
                                        SOON.plus(WITHOUT_LEADER)
                                                .plus(cluster.systems()
                                                        .consul()
                                                        .timers()
                                                        .slack()))
                                .during(WITHOUT_LEADER),
                        () -> assertThat(servers)
                                .allMatch(server -> cluster.consul(server)
                                        .with(Consistency.STALE)
                                        .status()
                                        .leader()
                                        .isEmpty()));
                long late = now();
                check("both instances still answer", await("answers", SOON), () -> requireAnswers(traffic, late, 2));
                check(
                        "no request has failed",
                        TimingError.unless(
                                () -> assertThat(traffic.failures()).noneMatch(answer -> answer.startNanos() > begin)));
            }
        }
        awaitReady();
    }

    @Test
    @DisplayName("calls avoid a killed sidecar until Nomad has restarted it")
    void aSidecarIsKilled() {
        RunningJob mesh = start();
        Task sidecar = mesh.running().stream()
                .flatMap(one -> Task.of(mesh.nomad(), one.id()).stream())
                .filter(task -> task.name().equals("connect-proxy-api"))
                .findFirst()
                .orElseThrow();
        try (ServiceTraffic traffic = traffic()) {
            long killed = now();
            step("kill " + sidecar.description(), sidecar::kill);
            premise(
                    "it has ended",
                    await("its end", SOON),
                    () -> assertThat(sidecar.reload().lastEvent("Terminated")).isPresent());
            check(
                    "the other instance answers all calls",
                    await("answers of one instance", AVOIDED.twice()),
                    () -> requireAnswers(traffic, killed, 1));
            measure("time-to-avoid-the-sidecar", since(killed), AVOIDED);
            measure(
                    "failed-requests",
                    (double) traffic.failures().stream()
                            .filter(answer -> answer.startNanos() > killed)
                            .count(),
                    "requests");
            long avoided = now();
            check(
                    "both answer once it runs again",
                    await("answers of both", JobWaits.GET_HEALTHY),
                    () -> requireAnswers(traffic, avoided, 2));
            check(
                    "its allocation is still the same",
                    () -> assertThat(mesh.runningIds())
                            .contains(sidecar.allocation().id()));
        }
    }

    private RunningJob start() {
        RunningJob mesh = step("run job mesh", () -> RunningJob.run(cluster, ShippedJobFiles.read("mesh")));
        step("allow calls from front to api", () -> allow(true));
        premise(
                "the job is healthy",
                await("healthy instances", JobWaits.GET_HEALTHY),
                () -> assertThat(mesh.healthy()).hasSize(3));
        return mesh;
    }

    private ServiceTraffic traffic() {
        ServiceTraffic traffic = TrafficSender.discovering(cluster, cluster.machines(), "front");
        try {
            check(
                    "calls go through the mesh to both instances",
                    await("answers", SOON),
                    () -> requireAnswers(traffic, 0, 2));
            return traffic;
        } catch (RuntimeException | AssertionError e) {
            traffic.close();
            throw e;
        }
    }

    private void allow(boolean allows) {
        cluster.consul().connect().putIntention("front", "api", allows);
    }

    private static void requireAnswers(ServiceTraffic traffic, long since, int instances) {
        List<Answered> answers = latest(traffic, since);
        assertThat(answers.stream().filter(Answered::isFailure).limit(1))
                .as("failed requests")
                .isEmpty();
        assertThat(answers.stream().map(Answered::body).distinct())
                .as("instances that answer")
                .hasSize(instances);
    }

    private static List<Answered> latest(ServiceTraffic traffic, long since) {
        List<Answered> all = traffic.requests().stream()
                .filter(answer -> answer.startNanos() > since)
                .toList();
        assertThat(all.size()).as("requests").isGreaterThanOrEqualTo(IN_A_ROW);
        return all.subList(all.size() - IN_A_ROW, all.size());
    }
}
