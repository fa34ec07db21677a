package io.nonet.trial.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrialJobsTest {

    @Test
    void jobsStartAfterThoseThatTheyLookUpAndCirclesTogether() {
        Set<String> edges = Set.of("front>a", "a>b", "b>a", "b>db", "db>db");

        assertThat(TrialJobs.waves(
                        List.of("front", "a", "b", "db", "alone"), (one, other) -> edges.contains(one + ">" + other)))
                .containsExactly(List.of("db", "alone"), List.of("a", "b"), List.of("front"));
    }
}
