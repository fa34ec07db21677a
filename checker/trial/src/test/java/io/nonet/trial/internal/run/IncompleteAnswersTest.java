package io.nonet.trial.internal.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nonet.client.UnexpectedAnswerException;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.testing.TestingCluster;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Trial;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Polling;
import io.nonet.trial.internal.jobs.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import mockwebserver3.MockResponse;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An answer that lacks a field is not taken for an agent that does not answer. */
class IncompleteAnswersTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final String NO_NAME = "Nomad 1.6.3 without the field Name,";

    @TempDir
    private Path folder;

    private TestingCluster agents;
    private RunningCluster cluster;

    @BeforeEach
    void start() {
        agents = new TestingCluster(folder).answers("/v1/namespaces", "[{}]");
        cluster = agents.cluster();
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    void endsAWait() {
        assertNames(NO_NAME, () -> Polling.await("namespaces", LIMIT).until(this::hasNamespaces));
    }

    @Test
    void endsAWaitOfATrial() {
        assertNames(
                NO_NAME,
                () -> new Waits(cluster.timeline()).until("namespaces", LIMIT, Waits.that(this::hasNamespaces)));
    }

    @Test
    void endsTheWaitForReadiness() {
        String leader = cluster.machines().all().get(0).address();
        agents.answers("/v1/status/leader", "\"" + leader + ":1\"")
                .answers("/v1/operator/autopilot/health", "{\"Healthy\": true, \"Servers\": []}");

        assertNames(
                "Nomad 1.6.3 without the field FailureTolerance,",
                () -> cluster.readiness().check().await(LIMIT));
    }

    @Test
    void endsARecovery() {
        agents.answers("/v1/agent/members", "[{\"Name\": \"consul-0\"}]");

        assertNames(
                "Consul 1.14.3 without the field Status,",
                () -> cluster.readiness().check().recover(LIMIT));
    }

    @Test
    void anAgentThatGivesItCountsAsAnswering() {
        agents.answers("/v1/agent/self", "{}");

        assertThat(cluster.systems()
                        .nomad()
                        .answers(cluster.topology().nomadServers().get(0)))
                .isTrue();
    }

    @Test
    void theClusterRemembersItAndWarnsOnce() {
        assertNames(NO_NAME, this::hasNamespaces);
        assertNames(NO_NAME, this::hasNamespaces);

        assertThat(cluster.clients().incompleteAnswerSince(0)).isPresent();
        assertThat(cluster.clients().incompleteAnswerSince(cluster.timeline().nanos()))
                .isEmpty();
        assertThat(cluster.timeline().snapshot().values(Step.class))
                .filteredOn(Step::isWarning)
                .singleElement()
                .satisfies(warning -> assertThat(warning.description()).contains(NO_NAME));
    }

    @Test
    void isTheReasonOfATrialEvenIfAWatchPassedOverIt() throws IOException {
        agents.answers("/v1/nodes", request -> {
            assertThat(catchThrowable(this::hasNamespaces)).isNotNull();
            return new MockResponse.Builder().code(500).body("something else").build();
        });
        Path job = Files.writeString(folder.resolve("web.json"), "{\"Job\": {\"ID\": \"web\"}}");

        TrialResult result = Trial.of(JobFile.read(job)).run(cluster);

        assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(result.reason()).contains(NO_NAME);
    }

    private boolean hasNamespaces() {
        return !cluster.nomad().namespaces().list().isEmpty();
    }

    private static void assertNames(String versionAndField, ThrowingCallable call) {
        assertThatExceptionOfType(UnexpectedAnswerException.class)
                .isThrownBy(call)
                .withMessageContaining(versionAndField);
    }
}
