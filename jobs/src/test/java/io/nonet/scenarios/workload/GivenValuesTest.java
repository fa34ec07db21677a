package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.observe.Redaction;
import io.nonet.scenarios.workload.JobNeeds.Dispatch;
import io.nonet.scenarios.workload.JobNeeds.Registry;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GivenValuesTest {
    private static final JobFile WEB = new JobFile("web", "");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"UTF-16, it is in UTF-16", "UTF-16LE, it is in UTF-16", "ISO-8859-1, line 1 is not in UTF-8"})
    void refusesAVariableFileInAnotherEncoding(Charset charset, String cause) throws IOException {
        Path file = Files.writeString(folder.resolve("prod.vars"), "city = \"Köln\"", charset);

        assertThatThrownBy(() -> WEB.withVariableFile(file)).hasMessageContaining(file + ": " + cause);
        assertThatThrownBy(() -> JobNeeds.NONE.withNomadVariables(file)).hasMessageContaining(file + ": " + cause);
    }

    @Test
    void hidesTheValuesOfAVariableFile() throws IOException {
        Path file = Files.writeString(
                folder.resolve("prod.vars"),
                "\uFEFFlicence = <<END\r\nfrom-a-heredoc\r\nEND\r\npasswords = [\"from-a-list\"]\r\n");

        assertThat(GivenValues.hide(WEB.withVariableFile(file), "passwords from-a-heredoc from-a-list"))
                .isEqualTo("passwords [redacted] [redacted]");
    }

    @Test
    void hidesValuesOfEachSource() throws IOException {
        Path login = Files.writeString(
                folder.resolve("config.json"),
                "{\"auths\": {\"r\": {\"username\": \"me\", \"password\": \"of-login\"}}}");
        JobNeeds needs = JobNeeds.NONE
                .withConsulKey("a", "{\"b\": \"of-a-key\"}")
                .withNomadVariable("a", "b", "of-an-item")
                .withVault(VaultNeeds.NONE.withSecret("kv/a", "b", "of-vault"))
                .withDispatch(new Dispatch(Map.of("a", "of-the-meta"), Optional.empty()))
                .withRegistry(new Registry(Optional.empty(), Optional.of(login), Optional.of("http://me:of-proxy@p")));

        assertThat(GivenValues.hide(
                                WEB.withVariable("a", "[\"of-a-variable\"]").withNeeds(needs),
                                "of-a-variable of-a-key of-an-item of-vault of-the-meta of-login of-proxy")
                        .split(" ", -1))
                .containsOnly("[redacted]");
    }

    @Test
    void readsAFileAgainOnlyIfItHasChanged() throws IOException {
        Path file = Files.writeString(folder.resolve("prod.vars"), "a = \"first-value\"");
        JobFile job = WEB.withVariableFile(file);
        assertThat(GivenValues.redaction(job)).isSameAs(GivenValues.redaction(job));

        Files.writeString(file, "a = \"the-second-value\"");

        assertThat(GivenValues.hide(job, "the-second-value")).isEqualTo("[redacted]");
    }

    @Test
    void refusalHasNoValueInItsMessageOrCauses() {
        JobFileException refusal = JobRefusal.without(
                new JobFileException("wrong: hunter2", new IllegalStateException("hunter2")),
                Redaction.of(List.of("hunter2")));

        assertThat(refusal).hasMessage("wrong: [redacted]").hasNoCause();
        assertThat(JobRefusal.reasonWithValues(refusal)).isEqualTo("wrong: hunter2");
    }

    @Test
    void addressOfAMirrorIsSecretOnlyWithALogin() {
        assertThat(secretsWithMirror("https://me:hunter2@mirror.example"))
                .contains("https://me:hunter2@mirror.example", "hunter2");
        assertThat(secretsWithMirror("https://mirror.example")).isEmpty();
    }

    private static List<String> secretsWithMirror(String address) {
        Registry registry = new Registry(Optional.of(address), Optional.empty(), Optional.empty());
        return GivenValues.toHide(WEB.withNeeds(JobNeeds.NONE.withRegistry(registry)));
    }

    @Test
    void hidesThePayloadOfADispatch(@TempDir Path payloads) throws IOException {
        Path payload = Files.writeString(payloads.resolve("p.json"), "{\"token\": \"payload-4711-value\"}");
        JobFile file = new JobFile("a.nomad", "")
                .withNeeds(JobNeeds.NONE.withDispatch(new JobNeeds.Dispatch(Map.of(), Optional.of(payload))));

        assertThat(GivenValues.hide(file, "got payload-4711-value")).isEqualTo("got [redacted]");
    }
}
