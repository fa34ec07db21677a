package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobImages.TaskImage;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskImageTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Head \"http://r:5000/v2/shop/manifests/1\": no basic auth credentials | --registry-login",
                "pull access denied for shop, repository does not exist or may require 'docker login' | --registry-login",
                "unauthorized: authentication required | --registry-login",
                "manifest for r:5000/shop:1 not found: manifest unknown | docker build --tag r:5000/shop:1",
                "dial tcp: lookup r on 10.0.0.2:53: no such host | docker build --tag r:5000/shop:1"
            })
    void advisesALoginOrABuildIfAPullFails(String error, String advice) {
        assertThat(JobImages.advice("r:5000/shop:1", error)).contains(advice);
    }

    @ParameterizedTest
    @CsvSource({
        "shop, true",
        "shop:latest, true",
        "registry:5000/shop, true",
        "registry:5000/shop:latest, true",
        "shop:1, false",
        "registry:5000/shop:1, false",
        "shop@sha256:12, false",
        "registry:5000/shop@sha256:12, false",
        "shop:latest@sha256:12, true"
    })
    void pullsTheLatestTagEachTime(String name, boolean alwaysPulled) {
        assertThat(image(task("docker", name), false)).contains(new TaskImage(name, alwaysPulled));
    }

    @ParameterizedTest
    @CsvSource({
        "shop, shop:copy",
        "registry:5000/shop:latest, registry:5000/shop:copy",
        "registry:5000/shop:1, registry:5000/shop:1",
        "shop:1@sha256:12, shop:copy"
    })
    void givesACopyANameThatClientsDoNotPull(String name, String copy) {
        assertThat(image(task("docker", name), false).map(TaskImage::copyName)).contains(copy);
    }

    @Test
    void pullsEachTimeIfTheTaskForcesIt() {
        ObjectNode task = task("docker", "shop:1");
        task.withObject("/Config").put("force_pull", true);

        assertThat(image(task, false)).map(TaskImage::alwaysPulled).contains(true);
    }

    @Test
    void isEmptyWhereTheImageCannotBeChecked() {
        ObjectNode loaded = task("docker", "shop");
        loaded.withObject("/Config").put("load", "shop.tar");

        ObjectNode guarded = task("docker", "registry:5000/shop:1");
        guarded.withObject("/Config").putArray("auth").addObject().put("username", "shop");

        assertThat(image(loaded, false)).isEqualTo(Optional.empty());
        assertThat(image(guarded, false)).isEmpty();
        assertThat(image(task("docker", "shop:${meta.version}"), false)).isEmpty();
        assertThat(image(task("exec", "shop"), false)).isEmpty();
    }

    private static ObjectNode task(String driver, String image) {
        ObjectNode task = JsonNodeFactory.instance.objectNode().put("Driver", driver);
        task.putObject("Config").put("image", image);
        return task;
    }

    private static Optional<TaskImage> image(ObjectNode task, boolean isOffline) {
        JobSpec job = TestingJob.job("{}")
                .with(json -> json.withArray("/TaskGroups/0/Tasks").add(task));
        return TaskImage.of(JobModel.of(job).tasks().get(0), isOffline);
    }
}
