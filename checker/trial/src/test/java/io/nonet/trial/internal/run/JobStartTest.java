package io.nonet.trial.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobStartTest {
    @ParameterizedTest
    @CsvSource({"true, 5, true", "true, 1, false", "false, 5, false"})
    void onlyASlowStartOnBusyProcessorsIsRepeatedAlone(boolean wasOnlySlow, double load, boolean isExcused) {
        assertThat(new JobStart.Failure("web", "", Optional.empty(), wasOnlySlow, List.of())
                        .besideOtherClusters(load)
                        .excuse()
                        .isPresent())
                .isEqualTo(isExcused);
    }
}
