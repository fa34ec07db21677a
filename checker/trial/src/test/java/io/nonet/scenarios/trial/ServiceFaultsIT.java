package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Fault;
import io.nonet.chaos.FullClientDisk;
import io.nonet.chaos.Injection;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.VacuousFaultException;
import io.nonet.chaos.internal.fault.Drift;
import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.internal.ServiceCatalog;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults of services and tasks, seen by other calls than those of their proofs. */
@NonetTest(config = "/topologies/two-sites.yaml")
@Tag("trial")
record ServiceFaultsIT(RunningCluster cluster) {
    @Test
    void aCutHitsOnlyItsCallerFollowsInstancesAndLeavesNothing() {
        List<RunningJob> jobs = start();
        try (Injection cut = Chaos.on(cluster).inject(ServiceFault.between("shop-web", "shop-db", new Effect.Drop()))) {
            cut.awaitEffect();
            assertThat(answers("shop-web")).containsOnly("alone");
            assertThat(answers("shop-db")).containsOnly("db");

            for (RunningJob job : jobs) {
                Set<String> old = job.runningIds();
                job.change(spec -> spec.withMeta("version", "2"));
                await(() -> assertThat(job.healthy()).hasSize(2).noneMatch(one -> old.contains(one.id())));
            }
            cut.awaitEffect();
            assertThat(answers("shop-web")).containsOnly("alone");
            assertThat(drift().reason()).isEmpty();
            cut.heal();
            cut.requireMetTraffic();
        }
        assertThat(answers("shop-web")).containsOnly("db");
        await(() -> assertThat(onClients("nft list tables; ls /etc/service; pgrep -a perl"))
                .noneMatch(text -> text.contains("task")));
    }

    @Test
    void aFaultIsLostWhileItsFollowerHangs() {
        start();
        try (Injection cut = Chaos.on(cluster).inject(ServiceFault.isolate("shop-db"))) {
            cut.awaitEffect();
            try {
                await(() -> {
                    signalFollowers("STOP");
                    assertThat(drift().reason().orElse("")).contains("task-traffic");
                });
            } finally {
                signalFollowers("CONT");
            }
            await(() -> assertThat(drift().lost()).isFalse());
        }
    }

    /** A client's follower has its lock file open, and so has one that waits to take over. */
    private void signalFollowers(String signal) {
        onClients("kill -" + signal
                + " $(find /proc/[0-9]*/fd -lname /var/lib/nonet-task-traffic/follower | cut -d / -f 3)");
    }

    private Drift drift() {
        Chaos chaos = Chaos.on(cluster);
        return new FaultInjector(cluster).drifts(chaos.active()).get(0);
    }

    @Test
    void checksFailUnlessTheyAreSparedAndAFaultWithoutCallsIsVacuous() {
        start();
        try (Injection cut =
                Chaos.on(cluster).inject(ServiceFault.isolate("shop-db").sparingChecks())) {
            cut.awaitEffect();
            Polling.await("passing checks", Polling.SOON)
                    .during(Duration.ofSeconds(4))
                    .until(() -> cluster.consul().health().passing("shop-db").size() == 2);
            cut.heal();
            assertThatThrownBy(cut::requireMetTraffic).isInstanceOf(VacuousFaultException.class);
        }
        Chaos.on(cluster).inject(ServiceFault.isolate("shop-db"));
        await(() -> assertThat(cluster.consul().health().passing("shop-db")).isEmpty());
        Chaos.on(cluster).healAll();
        await(() -> assertThat(cluster.consul().health().passing("shop-db")).hasSize(2));
        assertThatThrownBy(() -> Chaos.on(cluster).inject(ServiceFault.isolate("shop")))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("shop-db");
    }

    @Test
    void aCutHitsAConnectionThatWasOpenBefore() {
        start();
        String db = new ServiceCatalog(cluster, cluster.systems())
                .instances("shop-db")
                .get(0)
                .replace(':', '/');
        RunningJob job = script(
                "exec 3<>/dev/tcp/" + db
                        + "; while sleep 0.2; do echo -e 'GET / HTTP/1.1\\\\nHost: a\\\\n' >&3; timeout 1 grep -q 200 <&3 && echo good || echo bad; done");
        requireBadOnlyDuring(
                job, new ServiceFault("group:script/script", "service:shop-db", new Effect.Drop(), true, false));
    }

    @Test
    void delaysOfOverlappingCallersResetNothing() {
        Effect delay = new Effect.Latency(Duration.ofMillis(100), Duration.ZERO);
        String node = start().get(1).running().get(0).nodeName();
        try (Injection ofService = Chaos.on(cluster).inject(ServiceFault.between("shop-web", "shop-db", delay));
                Injection ofNode =
                        Chaos.on(cluster).inject(new ServiceFault(node, "service:shop-db", delay, true, true))) {
            ofService.awaitEffect();
            ofNode.awaitEffect();
            assertThat(answers("shop-web")).containsOnly("db");
        }
    }

    @Test
    void aTaskCannotWriteToAFullDisk() {
        RunningJob job = script(
                "exec 3>local/file; while sleep 0.2; do head -c 8192 /dev/zero >&3 && echo good || echo bad; done");
        requireBadOnlyDuring(job, new FullClientDisk(job.running().get(0).nodeName()));
    }

    private void requireBadOnlyDuring(RunningJob job, Fault fault) {
        try (Injection injection = Chaos.on(cluster).inject(fault)) {
            injection.awaitEffect();
            awaitLastLine(job, "bad");
        }
        awaitLastLine(job, "good");
    }

    private RunningJob script(String text) {
        RunningJob job = RunningJob.run(cluster, new JobFile("script", """
                job "script" {
                  task "script" {
                    driver = "raw_exec"
                    config {
                      command = "/bin/bash"
                      args    = ["-c", "exec >secrets/lines 2>/dev/null; %s"]
                    }
                  }
                }""".formatted(text)));
        await(() -> assertThat(job.running()).hasSize(1));
        awaitLastLine(job, "good");
        return job;
    }

    private void awaitLastLine(RunningJob job, String line) {
        await(() -> assertThat(onClients(
                        "tail -n 1 /var/lib/nomad/alloc/" + job.running().get(0).id() + "/script/secrets/lines"))
                .contains(line + "\n"));
    }

    private List<RunningJob> start() {
        return Stacks.of(cluster, "shop", "raw_exec", true).stream()
                .map(file -> {
                    RunningJob job = RunningJob.run(cluster, file);
                    await(() -> assertThat(job.healthy()).hasSize(2));
                    return job;
                })
                .toList();
    }

    /** Of each instance, to each client. */
    private List<String> answers(String service) {
        return new ServiceCatalog(cluster, cluster.systems())
                .instances(service).stream()
                        .flatMap(instance -> onClients("curl -s -m 5 " + instance).stream())
                        .toList();
    }

    private List<String> onClients(String script) {
        return Parallel.map(
                cluster.topology().nomadClients(),
                client -> cluster.machines()
                        .of(client)
                        .exec(Polling.SOON, List.of("sh", "-c", script))
                        .stdout());
    }

    private static void await(ThrowingRunnable assertion) {
        Polling.await("the expected state", Polling.READY_AGAIN)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(assertion);
    }
}
