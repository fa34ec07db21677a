package io.nonet.scenarios;

import static io.nonet.scenarios.ShellJob.SLEEP;
import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.internal.ProgramImage;
import io.nonet.client.ApiException;
import io.nonet.client.ApiUnreachableException;
import io.nonet.client.consul.CheckStatus;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.KeyValue;
import io.nonet.client.consul.KeyValues;
import io.nonet.client.consul.ServiceCheck;
import io.nonet.client.consul.ServiceRegistration;
import io.nonet.client.consul.SessionSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What tests ask of running jobs and of the agents, with ACLs, so that each call needs its token. */
@NonetTest(layout = "single", acl = true)
class InsideJobsIT {
    @ParameterizedTest
    @ValueSource(strings = {"raw_exec", "exec"})
    void aTaskHasItsLogsFilesAndCommands(String driver, Cluster cluster) {
        String script = "echo one > $NOMAD_TASK_DIR/note; echo out; echo err >&2; " + SLEEP;
        ShellJob file = new ShellJob("inside", driver, "namespace = \"team\"", "", script);
        RunningJob job = RunningJob.run(cluster, file.file());

        await("its output", SOON).until(job::logs, "out\nerr\n"::equals);
        assertThat(job.files("local")).containsExactly("note");
        assertThat(job.file("local/note")).isEqualTo("one\n");
        assertThat(job.exec("/bin/sh", "-c", "cat; printf $NOMAD_TASK_NAME; printf é >&2; exit 7"))
                .isEqualTo(new ExecResult(7, "t", "é"));
        assertThat(job.exec("/bin/sh", "-c", "yes é | head -n 100000").stdout()).isEqualTo("é\n".repeat(100000));
        if (driver.equals("exec")) {
            assertThat(job.exec("nowhere").exitCode()).isEqualTo(127);
        } else {
            assertThatThrownBy(() -> job.exec("nowhere", "password"))
                    .isInstanceOf(ApiException.class)
                    .hasMessageContaining("nowhere")
                    .hasMessageNotContaining("password");
        }
        job.exec("/bin/sh", "-c", "yes é | head -n 100000 > $NOMAD_TASK_DIR/big");
        assertThat(job.file("local/big")).isEqualTo("é\n".repeat(100000));
        assertThatThrownBy(() -> job.exec(job.running().get(0), "t", Duration.ofSeconds(1), "/bin/sleep", "100"))
                .isInstanceOf(ApiUnreachableException.class);
        assertThatThrownBy(() -> job.file("local/none")).isInstanceOf(ApiException.class);
        assertThatThrownBy(() -> job.logs("other")).isInstanceOf(IllegalArgumentException.class);

        job.update(
                file.running(script.replace("one", "two").replace("out", "new")).file());
        await("the new version's output", SOON).until(job::logs, "new\nerr\n"::equals);
        assertThat(job.file("t/local/note")).isEqualTo("two\n");
    }

    @Test
    void aContainerHasThemToo(RunningCluster cluster) {
        ProgramImage.load(cluster, cluster.machines(), "nonet/shell:1", "/usr/bin/dash");
        String text = new ShellJob("boxed", "docker", "", "", "echo one > /local/note; echo out; read never")
                .file()
                .hcl()
                .replace(
                        "command = \"/bin/sh\"",
                        "image = \"nonet/shell:1\"\ninteractive = true\nentrypoint = [\"/usr/bin/dash\"]");
        RunningJob job = RunningJob.run(
                cluster,
                JobParser.of(new JobFile("boxed.nomad.hcl", text))
                        .parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()));

        await("its output", SOON).until(job::logs, "out\n"::equals);
        assertThat(job.file("local/note")).isEqualTo("one\n");
        assertThat(job.exec("/usr/bin/dash", "-c", "read x; echo $NOMAD_TASK_NAME; echo e >&2; exit 7"))
                .isEqualTo(new ExecResult(7, "t\n", "e\n"));
        assertThat(job.exec("nowhere").succeeded()).isFalse();
    }

    @Test
    void aDispatchHasItsMetaAndPayload(Cluster cluster) {
        JobFile file = new ShellJob(
                        "export",
                        "type = \"batch\"\nparameterized { meta_required = [\"day\"] }",
                        "",
                        "echo $NOMAD_META_day")
                .file();
        RunningJob parent = RunningJob.run(
                cluster,
                new JobFile(
                        file.name(),
                        file.hcl().replace("resources {", "dispatch_payload { file = \"in\" }\nresources {")));

        RunningJob child = parent.dispatch(Map.of("day", "monday"), "orders".getBytes(UTF_8));
        child.awaitCompletion();

        assertThat(child.file("local/in")).isEqualTo("orders");
        await("its output", SOON).until(child::logs, "monday\n"::equals);
    }

    @Test
    void anyEndpointTakesOneLine(Cluster cluster) {
        assertThat(cluster.nomad()
                        .api()
                        .get("/v1/acl/token/self")
                        .send()
                        .json()
                        .path("Type")
                        .asText())
                .isEqualTo("management");
        assertThat(cluster.consul()
                        .api()
                        .put("/v1/event/fire/{name}?node=none", "x")
                        .send()
                        .json()
                        .path("NodeFilter")
                        .asText())
                .isEqualTo("none");
    }

    @Test
    void aTransactionTakesEffectWholeOrNotAtAll(Cluster cluster) {
        KeyValues kv = cluster.consul().kv();
        long index = kv.transaction()
                .checkNotExists("t/a")
                .put("t/a", "1")
                .put("t/b", "2")
                .commit()
                .get(0)
                .modifyIndex();

        assertThatThrownBy(() -> kv.transaction()
                        .delete("t/b")
                        .compareAndSet("t/a", "3", index + 1)
                        .commit())
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("index is stale");
        assertThat(kv.transaction().list("t/").commit())
                .extracting(KeyValue::text)
                .containsExactly("1", "2");
    }

    @Test
    void aSessionEndsWithEachOfItsChecks(Cluster cluster) {
        ConsulClient consul = cluster.consul(cluster.node("node-0"));
        consul.services().registerCheck(passing("of-node"));
        consul.services().register(ServiceRegistration.of("web", 80).withCheck(passing("of-web")));
        await("both checks", SOON)
                .until(() -> consul.health().allChecks().stream()
                                .filter(check -> check.checkId().startsWith("of-"))
                                .count()
                        == 2);
        String ofNode = consul.sessions().create(SessionSpec.named("n").withNodeChecks("of-node"));
        String ofWeb = consul.sessions().create(SessionSpec.named("s").withServiceChecks("of-web"));

        consul.services().report("of-node", CheckStatus.CRITICAL, "");
        await("the first session's end", SOON)
                .until(() -> consul.sessions().info(ofNode).isEmpty());
        assertThat(consul.sessions().info(ofWeb).orElseThrow().serviceChecks()).containsExactly("of-web");

        consul.services().report("of-web", CheckStatus.CRITICAL, "");
        await("the second session's end", SOON)
                .until(() -> consul.sessions().info(ofWeb).isEmpty());
    }

    private static ServiceCheck passing(String id) {
        return ServiceCheck.ttl(id, Duration.ofHours(1)).initially(CheckStatus.PASSING);
    }
}
