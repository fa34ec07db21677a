package io.nonet.jobs.internal.prepare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.JobSpec;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplacementsTest {
    private static final String JOB = """
            {"ID": "shop", "TaskGroups": [{"Name": "shop", "Tasks": [
              {"Name": "orders", "Driver": "java", "Config": {"jar_path": "local/orders-1.4.jar"}, "Artifacts": [
                {"GetterSource": "https://me:secret@repository.example/orders-1.4.jar?key=secret", "RelativeDest": "local/",
                 "GetterOptions": {"checksum": "md5:1", "archive": "false"}, "GetterHeaders": {"Authorization": "secret"}},
                {"GetterSource": "https://repository.example/orders/agent.jar"},
                {"GetterSource": "https://repository.example/download?id=7&archive=false", "GetterMode": "file", "RelativeDest": "local/rules.zip"}]},
              {"Name": "mail", "Driver": "java", "Config": {"jar_path": "/opt/mail.jar"}, "Artifacts": null},
              {"Name": "web", "Driver": "docker", "Config": {"image": "registry.example/web:1", "auth": [{"username": "me"}]}}]}]}
            """;
    private static final JobFile FILE = new JobFile("shop.json", JOB);

    private Path jar;

    @BeforeEach
    void build(@TempDir Path folder) throws IOException {
        jar = Files.writeString(folder.resolve("built.jar"), "one");
    }

    @Test
    void anArtifactKeepsItsNameAndLosesItsChecksumAndCredentials() throws IOException {
        JsonNode artifacts = tasks(FILE.withArtifact("orders", jar)).at("/0/Artifacts");

        assertThat(artifacts.at("/0/GetterSource").asText())
                .startsWith("http://127.0.0.1:")
                .endsWith("/orders-1.4.jar");
        assertThat(artifacts.get(0).toString()).contains("archive", "local/").doesNotContain("secret", "checksum");
        assertThat(artifacts.at("/1/GetterSource").asText()).isEqualTo("https://repository.example/orders/agent.jar");
    }

    @Test
    void aSourceWithoutANameIsKnownByItsDestination() throws IOException {
        assertThat(tasks(FILE.withArtifact("rules", jar))
                        .at("/0/Artifacts/2/GetterSource")
                        .asText())
                .startsWith("http://127.0.0.1:")
                .endsWith("/download?archive=false");
    }

    @Test
    void onlyANewBuildChangesTheJob() throws IOException {
        JobFile file = FILE.withArtifact("orders", jar);
        JsonNode first = tasks(file);
        assertThat(tasks(file)).isEqualTo(first);

        Files.writeString(jar, "two");
        assertThat(tasks(file)).isNotEqualTo(first);
    }

    @Test
    void aJavaTaskWithoutAnArtifactGetsTheFileAtItsPath() throws IOException {
        assertThat(tasks(FILE.withArtifact("mail", jar))
                        .at("/1/Artifacts/0/RelativeDest")
                        .asText())
                .isEqualTo("opt/mail.jar");
    }

    @Test
    void anImageIsReplacedWithItsLogin() throws IOException {
        assertThat(tasks(FILE.withImage("web", "web:test")).at("/2/Config")).hasToString("{\"image\":\"web:test\"}");
    }

    @Test
    void refusesWhatIsAmbiguousOrMissing() {
        assertThatThrownBy(() -> tasks(FILE.withArtifact(".jar", jar)))
                .hasMessageContainingAll("orders-1.4.jar", "agent.jar")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> tasks(FILE.withImage("shop", "shop:test")))
                .hasMessageContaining("registry.example/web:1");
        assertThatThrownBy(() -> FILE.withArtifact("orders", jar.resolveSibling("other.jar")))
                .isInstanceOf(JobFileException.class);
    }

    private static JsonNode tasks(JobFile file) throws IOException {
        JobSpec spec = new JobSpec(Json.parse(JOB, ObjectNode.class));
        return JobAdapter.of(file, any -> spec).spec().json().at("/TaskGroups/0/Tasks");
    }
}
