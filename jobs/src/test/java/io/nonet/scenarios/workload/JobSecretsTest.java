package io.nonet.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.scenarios.workload.JobNeeds.Registry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobSecretsTest {
    @Test
    void addressOfAMirrorIsSecretOnlyWithALogin() {
        assertThat(secretsWithMirror("https://me:hunter2@mirror.example"))
                .containsExactly("https://me:hunter2@mirror.example");
        assertThat(secretsWithMirror("https://mirror.example")).isEmpty();
    }

    private static List<String> secretsWithMirror(String address) {
        Registry registry = new Registry(Optional.of(address), Optional.empty(), Optional.empty());
        JobNeeds needs = new JobNeeds(Map.of(), Map.of(), Map.of(), registry, JobNeeds.NONE.dispatch());
        return new JobFile("web", "").withNeeds(needs).secrets();
    }
}
