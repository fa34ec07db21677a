package io.nonet.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nonet.client.consul.BlockingQuery;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import io.nonet.observe.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The clients read the answers of the newest APIs, and name what an answer lacks. */
@Timeout(60)
class NewestAnswersTest {
    @RegisterExtension
    static final TestingAgent AGENT = new TestingAgent();

    private static final ConsulClient CONSUL = ConsulClient.at(AGENT.base(), AGENT.tls())
            .reportingMissingFields(() -> NewestConsul.VERSION, failure -> {});
    private static final NomadClient NOMAD =
            NomadClient.at(AGENT.base(), AGENT.tls()).reportingMissingFields(() -> NewestNomad.VERSION, failure -> {});

    static Stream<Arguments> endpoints() {
        return Stream.concat(
                NewestConsul.endpoints(CONSUL).stream()
                        .map(endpoint -> arguments(endpoint, "Consul " + NewestConsul.VERSION)),
                NewestNomad.endpoints(NOMAD).stream()
                        .map(endpoint -> arguments(endpoint, "Nomad " + NewestNomad.VERSION)));
    }

    @ParameterizedTest
    @MethodSource("endpoints")
    void readsTheAnswer(Endpoint endpoint) {
        AGENT.answers(endpoint.answer());
        assertThat(endpoint.call().get()).isEqualTo(endpoint.expected());
    }

    @ParameterizedTest
    @MethodSource("endpoints")
    void namesEachNeededFieldThatIsMissingAndTheVersion(Endpoint endpoint, String agent) {
        for (String field : endpoint.needed()) {
            AGENT.answers(endpoint.answerWithout(field));
            UnexpectedAnswerException failure = failureOf(endpoint.call());
            assertThat(failure).as("without " + field).hasMessageContainingAll(field, agent);
            assertThat(failure.missingFields()).contains(field).allMatch(missing -> missing.startsWith(field));
        }
    }

    @ParameterizedTest
    @MethodSource("endpoints")
    void needsNoOtherField(Endpoint endpoint) {
        AGENT.answers(endpoint.leastAnswer());
        assertThatNoException().isThrownBy(endpoint.call()::get);
    }

    @Test
    void namesAllMissingFieldsOnceAndDoesNotBlameTheUser() {
        String node = """
                {"ID":"a","Name":null,"SchedulingEligibility":"eligible","Status":"ready","CreateIndex":4,
                 "Drivers":{"docker":{"HealthDescription":""},"exec":{"HealthDescription":""}}}""";
        AGENT.answers("[" + node + "," + node + "]");

        UnexpectedAnswerException failure = failureOf(() -> NOMAD.nodes().list());

        assertThat(failure.missingFields()).containsExactly("Name", "Drain", "Drivers.*.Healthy");
        assertThat(failure.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(failure)
                .hasMessage(
                        "GET " + AGENT.base() + "/v1/nodes was answered by Nomad 2.0.5 without the fields Name, Drain,"
                                + " Drivers.*.Healthy, which Nonet needs. This is not your fault: Nonet does not understand this"
                                + " version's API. Run nonet selftest to see what works with it.");
    }

    @Test
    void namesMissingHeadersTogetherWithFields() {
        AGENT.answers("[{\"Node\":\"a\"}]").answers(404, "");
        List<String> headers = List.of("X-Consul-Index", "X-Consul-KnownLeader", "X-Consul-LastContact");

        assertThat(failureOf(() -> CONSUL.catalog().nodes(BlockingQuery.starting(Duration.ofSeconds(1))))
                        .missingFields())
                .startsWith("Address")
                .containsAll(headers);
        assertThat(failureOf(() -> CONSUL.kv().getWithMetadata("a", Consistency.STALE))
                        .missingFields())
                .isEqualTo(headers);
    }

    @Test
    void tellsItsListenerAndNamesTheVersionAtTheTimeOfTheAnswer() {
        String[] version = {"1.4.3"};
        List<UnexpectedAnswerException> heard = new ArrayList<>();
        NomadClient nomad = NOMAD.reportingMissingFields(() -> version[0], heard::add)
                .stale()
                .inNamespace("team");
        version[0] = "1.6.3";
        AGENT.answers("[{}]");

        UnexpectedAnswerException failure = failureOf(() -> nomad.namespaces().list());

        assertThat(failure).hasMessageContaining("by Nomad 1.6.3 without the field Name,");
        assertThat(heard).containsExactly(failure);
    }

    @Test
    void otherUnexpectedAnswersHaveNoMissingFields() {
        AGENT.answers("<html>");

        UnexpectedAnswerException failure = failureOf(() -> NOMAD.nodes().list());

        assertThat(failure.missingFields()).isEmpty();
        assertThatNoException().isThrownBy(failure::throwIfIncompleteAnswer);
    }

    private static UnexpectedAnswerException failureOf(Supplier<?> call) {
        return catchThrowableOfType(UnexpectedAnswerException.class, call::get);
    }
}
