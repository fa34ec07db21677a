package io.nonet.jobs.internal.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.testing.TestingJob;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class JobTimesTest {
    @Test
    void allowsTheHealthyDeadlineForAStart() {
        assertThat(new JobTimes(TestingJob.job(
                                "{'Name': 'a', 'Update': {'HealthyDeadline': 180000000000}}, {'Name': 'b'}"))
                        .startLimit())
                .isEqualTo(Duration.ofMinutes(3));
        assertThat(new JobTimes(TestingJob.job("{'Name': 'a'}")).startLimit()).isZero();
    }

    @Test
    void takesTheLongestMinHealthyTimeOrNomadsDefault() {
        String quick = "{'Name': 'a', 'Update': {'MinHealthyTime': 1000000000}}";
        String slow = "{'Name': 'b', 'Update': {'MinHealthyTime': 30000000000}}";

        assertThat(times(quick + ", " + slow).minHealthyTime()).isEqualTo(Duration.ofSeconds(30));
        assertThat(times(quick + ", {'Name': 'c'}").minHealthyTime()).isEqualTo(Duration.ofSeconds(10));
    }

    @Test
    void multipliesTheDrainDeadlineByTheAllocations() {
        JobTimes times = times("{'Name': 'web', 'Migrate': {'HealthyDeadline': 90000000000}}");

        assertThat(times.drainDeadline(2)).isEqualTo(Duration.ofMinutes(3));
        assertThat(times.drainDeadline(0)).isEqualTo(Duration.ofMinutes(1));
        assertThat(times.drainDeadline(99)).isEqualTo(Duration.ofMinutes(10));
    }

    @Test
    void takesTheSlowestGroupAndNomadsDefault() {
        assertThat(times(
                                "{'Name': 'web', 'Migrate': {'HealthyDeadline': 90000000000}}, {'Name': 'api', 'Migrate': null}")
                        .drainDeadline(1))
                .isEqualTo(Duration.ofMinutes(5));
    }

    @Test
    void takesADurationFromTheJobIfTheGroupHasNone() {
        JobTimes times = new JobTimes(TestingJob.job("{'Name': 'web'}")
                .with(json -> json.withObject("/Migrate").put("HealthyDeadline", 120_000_000_000L)));

        assertThat(times.drainDeadline(1)).isEqualTo(Duration.ofMinutes(2));
    }

    @Test
    void waitsForTheSlowestCheckTwice() {
        assertThat(times("""
                        {'Name': 'web', 'Services': [{'Checks': [{'Interval': 1000000000, 'Timeout': 1000000000}]}],
                         'Tasks': [{'Name': 'main', 'Services': [
                           {'Checks': [{'Interval': 30000000000, 'Timeout': 5000000000}]}]}]}""").look()).isEqualTo(Duration.ofSeconds(70));
        assertThat(times("{'Name': 'web', 'Services': [{'Checks': null}]}").look())
                .isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void waitsForMinHealthyTimeWithoutAService() {
        assertThat(times("{'Name': 'web'}").look()).isEqualTo(Duration.ofSeconds(10));
        assertThat(times("{'Name': 'web', 'Update': {'MinHealthyTime': 25000000000}}")
                        .look())
                .isEqualTo(Duration.ofSeconds(25));
    }

    private static JobTimes times(String groups) {
        return new JobTimes(TestingJob.job(groups));
    }
}
