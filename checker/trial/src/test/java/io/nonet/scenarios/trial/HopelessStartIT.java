package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.Waits;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A start that can no longer succeed ends before its time limit, with its cause. */
@Tag("trial")
class HopelessStartIT {
    private static final String ANSWER = "table orders is missing";

    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(Topology.builder().layout(Layout.SINGLE).build())
            .build();

    @Test
    void aTaskThatItsCheckKeepsKilling(Cluster cluster) {
        String restarts = "restart {\nattempts = 100\ndelay = \"1s\"\n}";

        assertThat(reason(cluster, job(503, restarts, "check_restart {\nlimit = 4\ngrace = \"3s\"\n}")))
                .contains("check_restart", ANSWER);
    }

    @Test
    void aDeadlineThatHasPassed(Cluster cluster) {
        String deadline = "update {\nmin_healthy_time = \"1s\"\nhealthy_deadline = \"15s\"\n}";

        assertThat(reason(cluster, job(503, deadline, ""))).contains("healthy_deadline", "503", ANSWER);
    }

    @Test
    void aServerThatCallsItselfBroken(Cluster cluster) {
        assertThat(reason(cluster, job(500, "", ""))).contains("500", ANSWER);
    }

    @Test
    void aTaskThatCrashesAfterItsDeploymentHasSucceeded(Cluster cluster) {
        JobFile job = new JobFile("shop.nomad", """
                job "shop" {
                  datacenters = ["dc1"]
                  group "web" {
                    update { min_healthy_time = "1s" }
                    restart { delay = "1s" }
                    task "web" {
                      driver = "raw_exec"
                      config {
                        command = "sh"
                        args    = ["-c", "sleep 4; echo %s; exit 1"]
                      }
                    }
                  }
                }
                """.formatted(ANSWER));

        assertThat(reason(cluster, job)).contains("does not start", ANSWER);
    }

    @Test
    void aUserWhoMayNotListenOnALowPort(Cluster cluster) {
        JobFile job = new JobFile("shop.nomad", """
                job "shop" {
                  datacenters = ["dc1"]
                  group "web" {
                    restart { delay = "1s" }
                    task "web" {
                      driver = "raw_exec"
                      user   = "nobody"
                      config {
                        command = "perl"
                        args    = ["-MIO::Socket::INET", "-e", "$s = IO::Socket::INET->new(LocalPort => 443, Listen => 64) or die $!; 1 while $s->accept"]
                      }
                    }
                  }
                }
                """);

        assertThat(reason(cluster, job)).contains("does not start", "Permission denied");
    }

    /** The task freezes its executor for a while, as a busy host would. */
    @Test
    void aTaskWhoseEndNomadReportsLate(Cluster cluster) {
        JobFile job = new JobFile("shop.nomad", """
                job "shop" {
                  datacenters = ["dc1"]
                  group "web" {
                    restart { attempts = 0 }
                    reschedule {
                      attempts  = 0
                      unlimited = false
                    }
                    task "web" {
                      driver = "raw_exec"
                      config {
                        command = "sh"
                        args    = ["-c", "sleep 3; env -i sh -c \\"sleep 25; kill -CONT $PPID\\" & kill -STOP $PPID; echo %s; exit 1"]
                      }
                    }
                  }
                }
                """.formatted(ANSWER));

        TrialResult result = Trial.of(job).against(List.of()).run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(result.reason()).contains(ANSWER);
    }

    @Test
    void aServiceWithoutACheckWhosePortLeadsNowhereIsFixed(Cluster cluster) {
        JobFile job = new JobFile("shop.nomad", """
                job "shop" {
                  datacenters = ["dc1"]
                  group "web" {
                    network {
                      port "p" {}
                    }
                    service { port = "p" }
                    task "web" {
                      driver = "raw_exec"
                      config {
                        command = "perl"
                        args    = ["-MIO::Socket::INET", "-e", "$s = IO::Socket::INET->new(LocalPort => 11211, Listen => 64, ReuseAddr => 1); 1 while $s->accept"]
                      }
                    }
                  }
                }
                """);

        FixResult fix =
                Trial.of(job).against(Disturbance.ROLLING_UPDATE).withRecovery().fix(cluster);

        assertThat(fix.before().diagnosis().worst().orElseThrow().severity())
                .isEqualTo(Diagnosis.Severity.DOES_NOT_START);
        assertThat(fix.files().get(0).hcl()).contains("static = 11211");
    }

    private static String reason(Cluster cluster, JobFile job) {
        TrialResult result = Trial.of(job).against(Disturbance.KILLED_TASK).run(cluster);

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.FAILED);
        assertThat(cluster.timeline().snapshot().values(Step.class).stream()
                        .filter(step -> step.limit()
                                .filter(limit -> limit.compareTo(Waits.RECOVERY) >= 0)
                                .isPresent())
                        .filter(step -> step.duration()
                                .filter(time -> time.compareTo(step.limit().orElseThrow()) >= 0)
                                .isPresent()))
                .as("waits that ran out")
                .isEmpty();
        return result.reason();
    }

    private static JobFile job(int status, String inGroup, String inCheck) {
        return new JobFile("shop.nomad", """
                job "shop" {
                  datacenters = ["dc1"]
                  group "web" {
                    %s
                    network {
                      port "http" {}
                    }
                    service {
                      name = "shop"
                      port = "http"
                      check {
                        type     = "http"
                        path     = "/"
                        interval = "2s"
                        timeout  = "2s"
                        %s
                      }
                    }
                    task "web" {
                      driver = "raw_exec"
                      config {
                        command = "perl"
                        args    = ["-MIO::Socket::INET", "local/server.pl"]
                      }
                      template {
                        destination = "local/server.pl"
                        data        = <<-EOT
                          $SIG{PIPE} = 'IGNORE';
                          my $server = IO::Socket::INET->new(LocalPort => $ENV{NOMAD_PORT_http}, Listen => 16, ReuseAddr => 1) or die $!;
                          while (my $client = $server->accept) {
                            1 while (<$client> // '') =~ /\\S/;
                            print $client "HTTP/1.0 %d No\\r\\n\\r\\n%s";
                          }
                        EOT
                      }
                    }
                  }
                }
                """.formatted(inGroup, inCheck, status, ANSWER));
    }
}
