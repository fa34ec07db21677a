package io.nonet.jobs.internal.prepare;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.fit.ClusterFit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ordinary jobs that ask for something else than the nodes have. */
class NewerJobTest {
    private static final Topology OFFLINE =
            Topology.nineNodes().toBuilder().offline(true).build();
    private static final String TASK =
            "'Tasks':[{'Name':'t','Driver':'exec','Config':{'command':'a'},'Templates':[{'DestPath':'local/a','EmbeddedTmpl':'%s'}]}]";

    @ParameterizedTest
    @CsvSource({
        "kernel.name, =, windows, true",
        "kernel.name, =, linx, false",
        "cpu.arch, =, arm, true",
        "nomad.version, semver, >= 1.9.0, true"
    })
    void standInsAreNotKeptFromAnotherPlatform(String attribute, String operator, String value, boolean canRun) {
        String constraint = "'Constraints':[{'LTarget':'${attr.%s}','Operand':'%s','RTarget':'%s'}],"
                .formatted(attribute, operator, value);

        assertThat(unmet(constraint + TASK.formatted("a"), JobNeeds.NONE.withStandIns())
                        .isEmpty())
                .isEqualTo(canRun);
        assertThat(unmet(constraint + TASK.formatted("a"), JobNeeds.NONE)).isNotEmpty();
    }

    @Test
    void aNewerFunctionNeedsItsVersionOrStandIns() {
        String task = TASK.formatted("{{ service `a` | byPort }}");

        assertThat(unmet(task, JobNeeds.NONE)).singleElement().asString().contains("byPort", "nomad: 1.8.4");
        assertThat(unmet(task, JobNeeds.NONE.withStandIns())).isEmpty();
    }

    @Test
    void aServiceThatIsNamedAfterItsGroupHasAKnownName() {
        assertThat(JobReader.read(TestingJob.job("{'Name':'g','Services':[{'Name':'${NOMAD_GROUP_NAME}-db'}]}"))
                        .allServices())
                .map(ServiceBlock::name)
                .containsExactly("g-db");
    }

    private static List<String> unmet(String group, JobNeeds needs) {
        AdaptedJob job = JobAdapter.of(
                new JobFile("a.nomad", "").withNeeds(needs),
                OFFLINE,
                any -> TestingJob.job("{'Name':'g','Count':1," + group + "}"));
        return ClusterFit.from(OFFLINE, "amd64").fit(List.of(job)).unmet();
    }
}
