package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.image.ClusterImages;
import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.jobs.internal.model.DriverSettings.Login;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.testing.TestingJob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskImageTest {
    private static final String DIGEST = "sha256:" + "0123456789abcdef".repeat(4);

    @ParameterizedTest
    @CsvSource({
        "shop, shop:copy",
        "registry:5000/shop, registry:5000/shop:copy",
        "registry:5000/shop:latest, registry:5000/shop:copy",
        "registry:5000/shop:1, registry:5000/shop:1",
        "shop@DIGEST, shop:copy-0123456789ab",
        "shop:latest@DIGEST, shop:copy-0123456789ab"
    })
    void givesACopyANameThatClientsDoNotPull(String name, String copy) {
        assertThat(ClusterImages.copyName(ClusterImages.name(name.replace("DIGEST", DIGEST))))
                .isEqualTo(copy);
    }

    @Test
    void fillsInTheVariablesThatTheFileTells() {
        ObjectNode task = task("docker", "https://${REGISTRY}/shop:${NOMAD_META_version}-${attr.cpu.arch}");
        task.putObject("Env").put("REGISTRY", "r.io");
        task.putObject("Meta").put("version", "$1");

        assertThat(TaskImages.of(block(task))).contains("r.io/shop:$1-${attr.cpu.arch}");
    }

    @Test
    void knowsWhetherTheFileTellsTheLogin() {
        ObjectNode task = task("docker", "r.io/shop:1");
        task.withObject("/Config")
                .putArray("auth")
                .addObject()
                .put("username", "me")
                .put("password", "${TOKEN}");
        assertThat(block(task).settings().get().login().map(Login::hasVariables))
                .contains(true);

        task.putObject("Env").put("TOKEN", "hunter2");
        assertThat(block(task).settings().get().login()).contains(new Login("me", "hunter2"));
        assertThat(block(task).settings().get().toString()).doesNotContain("hunter2");
    }

    @Test
    void isEmptyWhereNoClientPulls() {
        ObjectNode loaded = task("docker", "shop");
        loaded.withObject("/Config").put("load", "shop.tar");

        assertThat(TaskImages.of(block(loaded))).isEmpty();
        assertThat(TaskImages.of(block(task("exec", "shop")))).isEmpty();
    }

    private static ObjectNode task(String driver, String image) {
        ObjectNode task = JsonNodeFactory.instance.objectNode().put("Driver", driver);
        task.putObject("Config").put("image", image);
        return task;
    }

    private static TaskBlock block(ObjectNode task) {
        JobSpec job = TestingJob.job("{}")
                .with(json -> json.withArray("/TaskGroups/0/Tasks").add(task));
        return JobReader.read(job).tasks().get(0);
    }
}
