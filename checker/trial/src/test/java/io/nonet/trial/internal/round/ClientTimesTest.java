package io.nonet.trial.internal.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientTimesTest {
    @ParameterizedTest
    @CsvSource({"2, 2, false", "30, 30, false", "120, 60, true"})
    void theClientsLimitHowLongATaskMayStop(int granted, int effective, boolean canBeLonger) {
        Group group = TestingGroups.group("'Tasks':[{'Name':'t','KillTimeout':60000000000}]")
                .on(new ClientTimes(Duration.ofSeconds(granted), Duration.ofSeconds(20)));

        assertThat(group.killTimeout("t")).hasSeconds(effective);
        assertThat(group.longerKillTimeout("t").isPresent()).isEqualTo(canBeLonger);
    }

    @Test
    void theAdvisedStopComesAfterTheLongestPauseBetweenHeartbeats() {
        Group group =
                TestingGroups.group("'Count':1").on(new ClientTimes(Duration.ofSeconds(30), Duration.ofSeconds(60)));

        assertThat(group.howToStopAfterDisconnect()).contains("\"70s\"");
    }
}
