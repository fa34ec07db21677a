package io.nonet.scenarios.nomad;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.scenarios.workload.JobFileException;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // It delegates to Disturbance, so this tests both.
class JobDisturbanceTest {
    @Test
    void choosesTheUsualDisturbancesWithoutAList() {
        assertThat(JobDisturbance.chosen(""))
                .extracting(JobDisturbance::label)
                .containsExactly(
                        "killed-task",
                        "drained-client",
                        "lost-client",
                        "rolling-update",
                        "lost-consul-agent",
                        "lost-consul-leader",
                        "lost-nomad-leader");
        assertThat(JobDisturbance.chosen("all")).containsExactly(JobDisturbance.values());
    }

    /** A new Nomad leader waits minutes for clients that have not contacted it yet. */
    @Test
    void triesClientsBeforeLeaders() {
        assertThat(JobDisturbance.chosen("lost-nomad-leader, lost-client"))
                .containsExactly(JobDisturbance.LOST_CLIENT, JobDisturbance.LOST_NOMAD_LEADER);
    }

    @Test
    void refusesAnUnknownLabelAndListsTheKnownOnes() {
        assertThatThrownBy(() -> JobDisturbance.chosen("killed-task,earthquake"))
                .isInstanceOf(JobFileException.class)
                .hasMessageContaining("drained-client, lost-client")
                .hasMessageEndingWith("found 'earthquake'");
    }
}
