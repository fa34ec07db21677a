package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.scenarios.workload.JobFileException;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceRequestTest {
    @Test
    void readsBackWhatWasWritten() {
        Random random = new Random(43);
        for (int i = 0; i < 2000; i++) {
            String method = pick(random, "GET", "POST", "PUT", "DELETE");
            ServiceRequest request = new ServiceRequest(
                    Optional.of(pick(random, "", "web", "a-b_1", "GET", "db.primary"))
                            .filter(name -> !name.isEmpty()),
                    method,
                    "/" + random(random, "ab/?=&%:.", 8),
                    method.equals("GET")
                            ? ""
                            : random(random, "ab {}\"\n/:GET é", 20).strip());
            String text = request.service()
                            .map(name -> name + pick(random, " ", ": ", "\t "))
                            .orElse("") + method + pick(random, " ", "  ") + request.path() + " " + request.body();

            assertThat(ServiceRequest.parse(text)).as(text).isEqualTo(request);
        }
    }

    @Test
    void refusesAnyOtherTextClearly() {
        Random random = new Random(43);
        for (int i = 0; i < 2000; i++) {
            String text = random(random, "GETPOS /:\n*", 12);
            try {
                assertThat(ServiceRequest.parse(text).path()).startsWith("/");
            } catch (JobFileException e) {
                assertThat(e).hasMessageStartingWith("--request: expected");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /a password=secret", "post /a password=secret", "a b POST /a password=secret"})
    void keepsTheBodyOutOfItsErrors(String text) {
        assertThatThrownBy(() -> ServiceRequest.parse(text))
                .isInstanceOf(JobFileException.class)
                .hasMessageNotContaining("secret");
    }

    @Test
    void keepsTheBodyOutOfItsText() {
        assertThat(ServiceRequest.parse("web POST /login password=secret")).hasToString("web POST /login …");
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String random(Random random, String letters, int most) {
        return random.ints(random.nextInt(most), 0, letters.length())
                .mapToObj(i -> letters.substring(i, i + 1))
                .collect(Collectors.joining());
    }
}
