package io.nonet.jobs.internal.vault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplatedPolicyTest {
    private static final String ALIAS = "identity.entity.aliases.";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            auth_jwt_1a2b3c4d                        | metadata.nomad_namespace | prod
            AUTH_METHOD_ACCESSOR                     | metadata.nomad_job_id    | sh$op
            ${vault_jwt_auth_backend.nomad.accessor} | metadata.nomad_task      | web
            auth_jwt_X                               | name                     | sh$op
            """)
    void fitsWhatRefersToNomadsAuthMethod(String accessor, String field, String value) {
        TemplatedPolicy policy = new TemplatedPolicy("kv/{{ " + ALIAS + accessor + "." + field + " }}/*");

        assertThat(policy.withAccessor("auth_jwt_here")).isEqualTo("kv/{{" + ALIAS + "auth_jwt_here." + field + "}}/*");
        assertThat(policy.forTask("prod", "sh$op", "web")).isEqualTo("kv/" + value + "/*");
    }

    @Test
    void leavesWhatOnlyTheRunningTaskKnows() {
        String text = "{{" + ALIAS + "auth_jwt_1.metadata.nomad_allocation_id}}";

        assertThat(new TemplatedPolicy(text).forTask("a", "b", "c")).isEqualTo(text);
    }

    @Test
    void changesNothingElse() {
        List<String> parts = List.of(
                "{{",
                "}}",
                ALIAS,
                "auth_userpass_1",
                ".name",
                ".metadata.team",
                "identity.entity.id",
                "$1",
                "\\",
                "${",
                " ");
        Random random = new Random(1);
        for (int round = 0; round < 3000; round++) {
            String text = random.ints(4, 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining("", "{{" + ALIAS, "}}"));

            assertThat(new TemplatedPolicy(text).withAccessor("auth_jwt_here")).isEqualTo(text);
            assertThat(new TemplatedPolicy(text).forTask("a", "b", "c")).isEqualTo(text);
        }
    }
}
