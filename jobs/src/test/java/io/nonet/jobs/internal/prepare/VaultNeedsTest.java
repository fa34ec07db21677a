package io.nonet.jobs.internal.prepare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.VaultNeeds;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VaultNeedsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kv/shop/pw=a=b c",
                "\uFEFF# mine\r\n\r\n/kv/shop/pw=a=b c\r\n",
                "{\"kv/shop\": {\"pw\": \"a=b c\"}}"
            })
    void readsSecretsAsPeopleSaveThem(String text) throws IOException {
        assertThat(read(text).secrets()).isEqualTo(Map.of("kv/shop", Map.of("pw", "a=b c")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hunter2",
                "hunter2==",
                "hunter2/x==",
                "kv/pw=hunter2",
                "kv/../a/pw=hunter2",
                "{\"kv/a\": hunter2}",
                "{\"kv/a/pw\": \"hunter2\"}"
            })
    void refusesAWrongFileWithoutQuotingAValue(String text) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining(folder.toString())
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }

    @Test
    void hidesAShortSecretUnlessTheJobFileHasThatWord() {
        VaultNeeds needs = VaultNeeds.NONE.withSecret("kv/a", "pw", "hunter2").withSecret("kv/a", "user", "shop");

        assertThat(GivenValues.hide(
                        new JobFile("a", "job \"shop\" {}").withNeeds(JobNeeds.NONE.withVault(needs)), "shop hunter2"))
                .isEqualTo("shop [redacted]");
        assertThat(needs.toString()).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1.6.3  | {}                  | /Policies/0 | nomad-workloads
            1.9.7  | {'Role': 'web'}     | /Policies/0 | web
            1.10.5 | {'Role': 'web'}     | /Role       | web
            1.10.5 | {'Policies': ['a']} | /Role       | nonet-""")
    void fitsTheBlockToNomadsVersionWithANote(String nomad, String block, String field, String value) {
        List<String> notes = new ArrayList<>();
        JobSpec fitted = VaultPolicies.fit(
                Topology.nineNodes().withVersion(Agent.NOMAD, nomad),
                TestingJob.job("{'Tasks': [{'Vault': " + block + "}]}"),
                Map.of(),
                notes::add);

        assertThat(fitted.json().findPath("Vault").at(field).asText()).startsWith(value);
        assertThat(notes).isNotEmpty();
    }

    private VaultNeeds read(String text) throws IOException {
        return VaultNeeds.NONE.withSecrets(Files.writeString(folder.resolve("secrets"), text));
    }
}
