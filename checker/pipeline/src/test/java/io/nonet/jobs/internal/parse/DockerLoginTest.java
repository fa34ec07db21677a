package io.nonet.jobs.internal.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.internal.settings.Settings;
import io.nonet.pipeline.internal.request.InputKeys;
import io.nonet.pipeline.internal.request.JobSettings;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DockerLoginTest {
    @TempDir
    private Path folder;

    @Test
    void clientsGetOnlyLoginsThatDockerAccepts() throws IOException {
        DockerLogin login = DockerLogin.read(write("""
                {"auths": {"a": {"auth": "bWU6aHVudGVyMg==", "email": "x"}, "empty": {}, "null": null, "wrong": {"auth": "?"},
                           "no-user": {"auth": "aHVudGVyMg=="}, "b": {"identitytoken": "t0ken"}},
                 "currentContext": "colima", "proxies": {"default": {"httpProxy": "http://p"}}, "plugins": {"x": {}}}
                """));

        assertThat(login.forClients())
                .isEqualTo("{\"auths\":{\"a\":{\"auth\":\"bWU6aHVudGVyMg==\"},\"b\":{\"identitytoken\":\"t0ken\"}}}");
        assertThat(login.passwords()).contains("hunter2", "bWU6aHVudGVyMg==", "t0ken");
        assertThat(login.warning()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"auths\": {\"r\": {}}, \"credsStore\": \"pass\"}",
                "{\"credHelpers\": {\"r\": \"ecr-login\"}}",
                "{\"auths\": null}",
                ""
            })
    void warnsIfThereIsNeitherALoginNorAStore(String text) throws IOException {
        DockerLogin login = DockerLogin.read(write(text));

        assertThat(login.forClients()).isEqualTo("{\"auths\":{}}");
        assertThat(login.warning().isEmpty()).isEqualTo(text.contains("cred"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2", "{\"auths\": hunter2}", "[\"hunter2\"]", "\"hunter2\"", "null"})
    void settingsRefuseAnotherFileWithoutItsContent(String text) throws IOException {
        Settings settings =
                Settings.NONE.with(InputKeys.REGISTRY_LOGIN, write(text).toString());

        assertThatThrownBy(() -> JobSettings.apply(settings, new JobFile("web", "")))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining("config.json")
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }

    private Path write(String text) throws IOException {
        return Files.writeString(folder.resolve("config.json"), text);
    }
}
