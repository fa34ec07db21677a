package io.nonet.trial.internal.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.standin.StandIns;
import io.nonet.jobs.testing.TestingJob;
import org.junit.jupiter.api.Test;

class JobChangesTest {
    private static JobSpec job(String image, String path, String password) {
        return TestingJob.job(("{'Name':'g','Tasks':[{'Name':'db','Driver':'docker','Config':{'image':'%s'},"
                        + "'VolumeMounts':[{'Destination':'%s'}],'Env':{'PASSWORD':'%s'}}]}")
                .formatted(image, path, password));
    }

    @Test
    void namesSettingsWithoutTheirValues() {
        assertThat(JobChanges.between(job("db:1", "/a", "one"), job("db:2", "/b", "two")))
                .containsExactly("config.image of task db", "volume_mount of task db", "env.PASSWORD of task db");
    }

    @Test
    void namesGroupsThatComeAndGo() {
        assertThat(JobChanges.between(TestingJob.job("{'Name':'a'}"), TestingJob.job("{'Name':'b'}")))
                .containsExactly("group b (added)", "group a (removed)");
    }

    @Test
    void aStandInChangesWithTheRealImage() {
        JobSpec old = new StandIns(job("db:1", "/a", "one"), text -> false).spec;

        assertThat(JobChanges.between(old, new StandIns(job("db:1", "/a", "one"), text -> false).spec))
                .isEmpty();
        assertThat(JobChanges.between(old, new StandIns(job("db:2", "/a", "one"), text -> false).spec))
                .containsExactly("config of task db");
    }
}
