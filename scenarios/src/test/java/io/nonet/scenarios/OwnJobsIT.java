package io.nonet.scenarios;

import static io.nonet.scenarios.assertions.NonetAssertions.assertThat;
import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.EngineChoice;
import io.nonet.jobs.internal.prepare.JobPreparation;
import io.nonet.jobs.internal.prepare.PlannedJob;
import io.nonet.jobs.internal.running.StartWatch;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.TaskEndedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs as users write them: Nonet provides what they need, and judges as Nomad does whether they are healthy or done. */
class OwnJobsIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    /** For images to load, tasks to start on a busy machine, and a restart or two. */
    private static final Duration HEALTHY = SOON.multipliedBy(3);

    private static final String SERVER = """
            task "server" {
              driver = "exec"
              config {
                command = "/usr/bin/perl"
                args    = ["-MIO::Socket::INET", "-e", "$s = IO::Socket::INET->new(LocalPort => 8080, Listen => 9, ReuseAddr => 1); while ($c = $s->accept) { sysread $c, $b, 999; print $c qq(HTTP/1.0 200 OK\\r\\n\\r\\nhi); close $c }"]
              }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void aJobGetsItsKeysVariablesAndVolumes(Cluster cluster) throws IOException {
        Files.writeString(folder.resolve("greeting"), "hello");
        JobFile file = job("""
                volume "data" {
                  type   = "host"
                  source = "data"
                }
                task "main" {
                  driver = "exec"
                  volume_mount {
                    volume      = "data"
                    destination = "/data"
                  }
                  config {
                    command = "/bin/sh"
                    args    = ["-c", "[ \\"$(cat /data/greeting local/given)\\" = \\"helloinfosecret\\" ] && exec sleep 100000"]
                  }
                  template {
                    destination = "local/given"
                    data        = "{{ key \\"shop/level\\" }}{{ with nomadVar \\"nomad/jobs/shop\\" }}{{ .password }}{{ end }}"
                  }
                }
                """);

        RunningJob job = RunningJob.run(
                cluster,
                file.withNeeds(JobNeeds.NONE
                        .withConsulKey("shop/level", "info")
                        .withNomadVariable("nomad/jobs/shop", "password", "secret")
                        .withHostVolume("data", folder)));

        awaitHealthy(job, 1);
    }

    /** Agents run with fewer threads and coarser timers. A task of the driver raw_exec would inherit both. */
    @Test
    void tasksKeepTheUsualThreadsAndTimers(RunningCluster cluster) {
        RunningJob.run(cluster, job("""
                count = 2
                constraint { distinct_hosts = true }
                task "main" {
                  driver = "raw_exec"
                  config {
                    command = "/bin/sh"
                    args    = ["-c", "echo threads=$GOMAXPROCS slack=$(cat /proc/self/timerslack_ns) >/run/inherited; exec sleep 100000"]
                  }
                }
                """));
        Machine client = cluster.machines().of("nomad-client-0");

        await("the task's settings", HEALTHY)
                .untilAsserted(() -> assertThat(client.exec(SOON, List.of("cat", "/run/inherited"))
                                .stdout())
                        .isEqualTo("threads= slack=50000\n"));
    }

    /** The image exists only on this computer, and its tag is latest. */
    @Test
    void tasksOfTwoDriversShareABridgeNetwork(RunningCluster cluster) {
        DockerClient engine = EngineChoice.open();
        loadShell(engine, cluster.machines().of("nomad-client-0"));
        try {
            RunningJob job = RunningJob.run(cluster, job("""
                    count = 2
                    network {
                      mode = "bridge"
                      port "http" { to = 8080 }
                      port "fixed" {
                        static = 8090
                        to     = 8080
                      }
                    }
                    service {
                      name = "bridged"
                      port = "http"
                      check {
                        type     = "http"
                        path     = "/"
                        interval = "1s"
                        timeout  = "1s"
                      }
                    }
                    service {
                      name = "bridged-fixed"
                      port = "fixed"
                      check {
                        type     = "tcp"
                        interval = "1s"
                        timeout  = "1s"
                      }
                    }
                    task "neighbour" {
                      driver = "docker"
                      config {
                        image   = "nonet-test/shell"
                        command = "/usr/bin/bash"
                        args    = ["-c", "until (: </dev/tcp/127.0.0.1/8080); do /usr/bin/sleep 0.2; done; exec /usr/bin/sleep infinity"]
                      }
                    }
                    """ + SERVER));

            awaitHealthy(job, 2);
        } finally {
            engine.removeImageCmd("nonet-test/shell").withForce(true).exec();
        }
    }

    private static void loadShell(DockerClient engine, Machine machine) {
        String archive = machine.exec(SOON, List.of("bash", "-c", """
                        programs='/usr/bin/bash /usr/bin/sleep'
                        tar --create --dereference $programs $(ldd $programs | grep -o '/lib[^ ]*' | sort -u) \\
                            | docker import - nonet-test/shell >/dev/null
                        docker save nonet-test/shell | base64 --wrap=0
                        docker image rm nonet-test/shell >/dev/null""")).stdout();
        engine.loadImageCmd(new ByteArrayInputStream(Base64.getDecoder().decode(archive.strip())))
                .exec();
    }

    @Test
    void aFailingNomadCheckIsUnhealthyAndAnIgnoredWarningIsNot(Cluster cluster) {
        RunningJob deaf = RunningJob.run(cluster, job("deaf", "", """
                network {
                  port "http" {}
                }
                service {
                  name     = "deaf"
                  port     = "http"
                  provider = "nomad"
                  check {
                    type     = "http"
                    path     = "/"
                    interval = "1s"
                    timeout  = "1s"
                  }
                }
                """ + sleeper("sleep 100000")));
        RunningJob warns = RunningJob.run(cluster, job("warns", "", """
                service {
                  name = "warns"
                  check {
                    type      = "script"
                    task      = "main"
                    command   = "/bin/false"
                    interval  = "1s"
                    timeout   = "1s"
                    on_update = "ignore_warnings"
                  }
                }
                """ + sleeper("exec sleep 100000")));

        awaitHealthy(warns, 1);
        await("a result of the check", HEALTHY)
                .untilAsserted(() -> assertThat(deaf.health())
                        .singleElement()
                        .extracting(AllocationHealth::toString)
                        .asString()
                        .contains("service deaf does not pass", "connection refused"));
    }

    @Test
    void aTaskThatStaysDeadIsReportedWithItsCause(Cluster cluster) {
        RunningJob exits =
                RunningJob.run(cluster, job("exits", "", """
                restart { attempts = 0 }
                reschedule {
                  attempts  = 0
                  unlimited = false
                }
                """ + sleeper("echo no database configured >&2; exit 3")));
        RunningJob typo = RunningJob.run(cluster, job("typo", "", sleeper("").replace("/bin/sh", "no-such-program")));

        assertThatThrownBy(() -> awaitDeadTask(exits))
                .isInstanceOf(TaskEndedException.class)
                .hasMessageContaining("Exit Code: 3")
                .hasMessageEndingWith("no database configured");
        assertThatThrownBy(() -> awaitDeadTask(typo))
                .isInstanceOf(TaskEndedException.class)
                .hasMessageContaining("no-such-program");
    }

    @Test
    void aJobWithHooksIsHealthyAfterARestart(Cluster cluster) {
        String ends = """
                task "%1$s" {
                  driver = "raw_exec"
                  config { command = "true" }
                  lifecycle { hook = "%1$s" }
                }
                """;
        RunningJob job = RunningJob.run(
                cluster,
                job("restart { delay = \"1s\" }\n"
                        + sleeper(
                                "[ -e $NOMAD_ALLOC_DIR/seen ] && exec sleep 100000; touch $NOMAD_ALLOC_DIR/seen; exit 1")
                        + ends.formatted("prestart") + ends.formatted("poststart") + ends.formatted("poststop")));

        await("healthy after a restart", HEALTHY).untilAsserted(() -> {
            StartWatch.requireTasksAlive(job);
            assertThat(job).hasHealthyAllocations(1);
            // The task may have ended since it looked healthy.
            assertThat(job.running())
                    .singleElement()
                    .extracting(one -> one.taskStates().get("main"))
                    .extracting("restarts")
                    .isEqualTo(1);
        });
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
            batch   , ``                                     , count = 3, 3
            sysbatch, ``                                     , ``       , 2
            batch   , periodic { cron = "0 3 1 1 *" }        , count = 3, 3
            batch   , parameterized { meta_required = ["unit"] }, count = 3, 3""")
    void batchJobsCompleteAsOftenAsPlanned(String type, String kind, String count, int times, RunningCluster cluster) {
        JobFile file = job("work", "type = \"" + type + "\"\n" + kind, count + "\n" + sleeper("exit 0"));
        PlannedJob planned = new JobPreparation(cluster).prepare(file);
        assertThat(planned.endsByItself()).isTrue();
        assertThat(planned.count()).isEqualTo(times);

        RunningJob work = RunningJob.run(cluster, planned.spec())
                .work(new JobNeeds.Dispatch(Map.of("unit", "one"), Optional.empty()));

        await("the end of the work", HEALTHY).until(work::isOver);
        assertThat(work).hasCompletedAllocations(times);
    }

    @Test
    void aBatchJobThatWasStoppedHasNotCompleted(Cluster cluster) {
        RunningJob work = RunningJob.run(cluster, job("work", "type = \"batch\"", sleeper("exec sleep 100000")));
        await("its start", HEALTHY).until(() -> !work.running().isEmpty());

        work.nomad().jobs().stop(work.id(), false);

        await("its end", HEALTHY)
                .until(() -> work.allocations().get(0).clientStatus().equals("complete"));
        assertThat(work).hasCompletedAllocations(0);
    }

    private static void awaitDeadTask(RunningJob job) {
        await("the end of a task", HEALTHY).until(() -> {
            StartWatch.requireTasksAlive(job);
            return false;
        });
    }

    private static void awaitHealthy(RunningJob job, int count) {
        await("healthy allocations", HEALTHY).untilAsserted(() -> {
            StartWatch.requireTasksAlive(job);
            assertThat(job).hasHealthyAllocations(count);
        });
    }

    private static String sleeper(String script) {
        return """
                task "main" {
                  driver = "raw_exec"
                  config {
                    command = "/bin/sh"
                    args    = ["-c", "%s"]
                  }
                }
                """.formatted(script);
    }

    private static JobFile job(String group) {
        return job("shop", "", group);
    }

    private static JobFile job(String name, String settings, String group) {
        return new JobFile(name + ".nomad", """
                job "%s" {
                  datacenters = ["dc1"]
                  %s
                  group "main" {
                %s
                  }
                }
                """.formatted(name, settings, group));
    }
}
