package io.nonet.scenarios.nomad;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.scenarios.nomad.JobProblems.Requests;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ProblemAges;
import io.nonet.scenarios.workload.ServicePage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JobProblemsTest {
    private static final Answered GOOD = new Answered("a", 0, Duration.ofMillis(2), "ok", Optional.empty());
    private static final Answered BAD = new Answered("b", 1, Duration.ofMillis(2), "", Optional.of("502"));

    @Test
    void allowsFailedRequestsOnlyAfterACrash() {
        assertThat(of(JobDisturbance.KILLED_TASK, 1, false)).isEmpty();
        assertThat(of(JobDisturbance.DRAINED_CLIENT, 1, false))
                .containsExactly("1 of 2 requests failed, the first at 0.000 s to b: 502 after 2 ms");
        assertThat(of(JobDisturbance.LOST_NOMAD_LEADER, 1, false)).hasSize(1);
    }

    @Test
    void allowsFiveSecondsWithoutAnAnswer() {
        assertThat(of(JobDisturbance.KILLED_TASK, 6, false)).containsExactly("no client got an answer for 6.0 s");
    }

    @Test
    void allowsReplacedAllocationsOnlyIfTheFaultAffectedThem() {
        assertThat(of(JobDisturbance.LOST_CLIENT, 1, true)).isEmpty();
        assertThat(of(JobDisturbance.LOST_CONSUL_LEADER, 1, true))
                .anyMatch(words -> words.startsWith("Nomad replaced allocations"));
    }

    @Test
    void judgesAJobWithoutClientsByItsLeftovers() {
        assertThat(new JobProblems(JobDisturbance.DRAINED_CLIENT, List.of(), Map.of(), true, List.of("a process"))
                        .messages())
                .containsExactly("a process");
    }

    @Test
    void oneServiceThatAnswersDoesNotHideAnotherThatIsDown() {
        List<Requests> services = List.of(requests("web", 0), requests("api", 6));

        assertThat(new JobProblems(JobDisturbance.KILLED_TASK, services, Map.of(), false, List.of()).messages())
                .containsExactly("service api: no client got an answer for 6.0 s");
    }

    @Test
    void judgesAServiceWithoutRequestsByItsLongestOutage() {
        ProblemAges<String> outages = new ProblemAges<>();
        List<String> down = List.of("", "api db", "db", "api db", "db", "db", "db", "db", "", "db");
        for (int second = 0; second < down.size(); second++) {
            Set<String> names = down.get(second).isEmpty()
                    ? Set.of()
                    : Set.of(down.get(second).split(" "));
            outages.update(names, Duration.ofSeconds(second).toNanos());
        }

        assertThat(new JobProblems(JobDisturbance.KILLED_TASK, List.of(), outages.longest(), false, List.of())
                        .messages())
                .containsExactly("service db had no healthy instance for at least 6.0 s");
        assertThat(new JobProblems(JobDisturbance.ROLLING_UPDATE, List.of(), outages.longest(), false, List.of())
                        .messages())
                .hasSize(2)
                .contains("service api had no healthy instance for a moment");
    }

    private static List<String> of(JobDisturbance disturbance, int silentSeconds, boolean replaced) {
        return new JobProblems(disturbance, List.of(requests("web", silentSeconds)), Map.of(), replaced, List.of())
                .messages();
    }

    private static Requests requests(String service, int silentSeconds) {
        return new Requests(new ServicePage(service, "/", 2), List.of(GOOD, BAD), Duration.ofSeconds(silentSeconds));
    }
}
