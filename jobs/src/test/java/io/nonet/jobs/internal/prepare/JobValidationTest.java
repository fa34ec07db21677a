package io.nonet.jobs.internal.prepare;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobValidationTest {
    @Test
    void aServerRefusesInItsAnswerOrByAHookThatFails() {
        assertThat(JobValidation.errorsIn("{\"Error\": \"no bridge\\n\"}\n200")).contains("no bridge");
        assertThat(JobValidation.errorsIn("error in job mutator connect: no task\n500"))
                .contains("error in job mutator connect: no task");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n000", "No cluster leader\n500", "{\"Error\": \"\"}\n200", "{\"Err\n200"})
    void nothingElseMakesAJobInvalid(String answer) {
        assertThat(JobValidation.errorsIn(answer)).isEmpty();
    }
}
