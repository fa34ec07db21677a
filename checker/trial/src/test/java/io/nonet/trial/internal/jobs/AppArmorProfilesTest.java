package io.nonet.trial.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.trial.internal.jobs.AppArmorProfiles.Denial;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code dev/hosts/apparmor} tests the tracing, with real profiles. */
class AppArmorProfilesTest {
    private static final Denial FAILED = Denial.parse("failed\t/usr/sbin/mysqld\t/usr/sbin/mysqld");
    private static final Denial RUNNING = Denial.parse("running\tphp-fpm//pool\t/usr/sbin/php-fpm8.2");

    @Test
    void aProcessThatStillRunsDoesNotExcuseATaskThatHasEnded() {
        assertThat(AppArmorProfiles.toBlame(List.of(FAILED, RUNNING), true)).containsExactly(FAILED);
        assertThat(AppArmorProfiles.toBlame(List.of(RUNNING), false)).containsExactly(RUNNING);
    }

    @Test
    void namesEachProfileOnceAndKeepsTheJobsFailure() {
        EnvironmentUnusableException refusal =
                AppArmorProfiles.refusal(List.of(FAILED, RUNNING, FAILED), "Job db does not start");

        assertThat(refusal.problem())
                .containsOnlyOnce("profile /usr/sbin/mysqld has attached")
                .endsWith("Job db does not start");
        assertThat(refusal.remedy())
                .containsOnlyOnce("printf %s '/usr/sbin/mysqld' |")
                .contains("printf %s 'php-fpm' |");
    }
}
