package io.nonet.scenarios.nomad;

import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.junit.NonetExtension;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.PlannedJob;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A trial judges each service of a job, and advises changes only for the groups of a service that suffered. */
class JobTrialIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    /** Takes the group's name, its number of canaries, whether it has any, its service's provider, and the end of that service's name. */
    private static final String GROUP = """
            group "%1$s" {
              shutdown_delay = "3s"
              update {
                min_healthy_time = "1s"
                canary           = %2$d
                auto_promote     = %3$b
              }
              network {
                port "http" {}
              }
              service {
                name     = "%1$s%5$s"
                port     = "http"
                provider = "%4$s"
                check {
                  type     = "http"
                  path     = "/"
                  interval = "1s"
                  timeout  = "1s"
                }
              }
              task "server" {
                driver = "raw_exec"
                config {
                  command = "/usr/bin/perl"
                  args    = ["-MIO::Socket::INET", "-e", "$s = IO::Socket::INET->new(LocalPort => $ENV{NOMAD_PORT_http}, Listen => 9); while ($c = $s->accept) { sysread $c, $b, 999; print $c qq(HTTP/1.0 200 OK\\r\\n\\r\\nhi); close $c }"]
                }
              }
            }
            """;

    @Test
    void onlyTheServiceWithACanarySurvivesAnUpdate(Cluster cluster, Story story, Random random) {
        // The name of the last service also matches web.
        String groups = GROUP.formatted("web", 1, true, "consul", "")
                + GROUP.formatted("api", 0, false, "consul", "")
                + GROUP.formatted("db", 0, false, "nomad", "")
                + GROUP.formatted("w", 0, false, "consul", "${node.datacenter}");
        JobFile file = new JobFile("shop.nomad", "job \"shop\" {\ndatacenters = [\"dc1\"]\n" + groups + "}");
        PlannedJob planned = PlannedJob.planLasting(cluster, file);
        RunningJob job = RunningJob.run(cluster, planned.spec());
        JobTrial.awaitHealthy(job, 4);
        try (JobTraffic all = new JobTraffic()) {
            var traffic = all.start(planned.pages(), page -> ServiceTraffic.discovering(cluster, page.service()));
            await("answers", SOON).until(() -> traffic.values().stream().allMatch(one -> one.answersSince(0) > 0));

            JobTried tried = new JobTrial(
                            JobDisturbance.ROLLING_UPDATE, story, random, planned, job, traffic, Optional.empty())
                    .run();

            assertThat(tried.verdict()).isEqualTo(Verdict.FAILED);
            assertThat(tried.reason())
                    .startsWith("service api: ")
                    .contains("service db had no healthy instance", "service w${node.datacenter} had no")
                    .doesNotContain("service web");
            assertThat(tried.advice())
                    .allMatch(advice -> advice.lines().contains("canary"))
                    .extracting(advice -> advice.lines().lines().findFirst().orElseThrow())
                    .containsExactly("group \"api\" {", "group \"db\" {", "group \"w\" {");
        }
    }
}
