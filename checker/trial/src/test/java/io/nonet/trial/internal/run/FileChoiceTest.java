package io.nonet.trial.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Limits;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileChoiceTest {
    private static final Topology NINE = Topology.nineNodes();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            service | "'Tasks':[{}]"                                                                      |                                 |
            service | "'Tasks':[{},{'Lifecycle':{'Hook':'prestart'}}]"                                    | rebooted-client restarted-agent |
            service | "'Tasks':[{},{'Lifecycle':{'Hook':'prestart','Sidecar':true}}]"                     |                                 |
            service | "'Tasks':[{'Templates':[{'EmbeddedTmpl':'{{ key `a` }}'}]}]"                        | changed-key                     | lost-consul
            service | "'Tasks':[{'Templates':[{'EmbeddedTmpl':'{{ nomadVar `a` }}'}]}]"                   | changed-key                     | lost-nomad
            service | "'Tasks':[{'Templates':[{'EmbeddedTmpl':'{{ timestamp }}'}]}]"                      | restarted-agent                 |
            service | "'Tasks':[{'Templates':[{'EmbeddedTmpl':'{{ timestamp }}','ChangeMode':'noop'}]}]"  |                                 |
            service | "'Tasks':[{'Artifacts':[{'GetterSource':'https://example.com/a.zip'}]}]"            | lost-artifacts                  |
            service | "'Tasks':[{}],'ReschedulePolicy':{'Unlimited':false,'Attempts':1}"                  | crashing-task                   |
            service | "'Tasks':[{'RestartPolicy':{'Mode':'delay','Interval':86400000000000}}]"            | crashing-task                   |
            system  | "'Tasks':[{}]"                                                                      | rebooted-client crashing-task   |
            system  | "'Tasks':[{'RestartPolicy':{'Mode':'delay'}}]"                                      | rebooted-client                 |
            service | "'Tasks':[{}],'Services':[{'Checks':[{'Type':'http'}]}]"                            |                                 | hung-task disconnected-clients
            service | "'Tasks':[{}],'Services':[{'Checks':[{'Type':'http','CheckRestart':{'Limit':3}}]}]" | hung-task                       | disconnected-clients
            service | "'Services':[{'Checks':[{'Type':'http','CheckRestart':{'Limit':3}}]}]"              |                                 | disconnected-clients
            system  | "'Tasks':[{'RestartPolicy':{'Attempts':4,'Interval':60000000000}}]"                 | rebooted-client                 |
            service | "'Tasks':[{}],'ReschedulePolicy':{'Unlimited':false,'Attempts':3,'Interval':120000000000}" |                          |
            batch   | "'Tasks':[{'Templates':[{'EmbeddedTmpl':'{{ key `a` }}'}]}]"                        |                                 |
            """)
    void aFileAddsWhatItCallsForAndNamesWhatIsLeftOut(
            String type, String fields, @Nullable String added, @Nullable String leftOut) {
        List<JobModel> jobs = job(type, fields);
        Selection chosen = Selection.USUAL.forJobs(jobs, NINE, Limits.DEFAULT);

        assertThat(chosen.all())
                .containsAll(Disturbance.chosen("basic"))
                .filteredOn(one -> !Selection.USUAL.all().contains(one))
                .map(Disturbance::label)
                .isEqualTo(words(added));
        assertThat(new FileChoice(Group.allOf(jobs, NINE), NINE)
                        .leftOutBy(chosen.all())
                        .keySet())
                .map(Disturbance::label)
                .isEqualTo(words(leftOut));
    }

    @ParameterizedTest
    @ValueSource(strings = {"basic", "killed-task", "none"})
    void aChoiceOfTheUserStaysAsItIs(String against) {
        assertThat(Selection.parse(against)
                        .forJobs(job("system", "'Tasks':[{}]"), NINE, Limits.DEFAULT)
                        .all())
                .isEqualTo(Disturbance.chosen(against));
    }

    @ParameterizedTest
    @CsvSource({"service, true", "batch, false"})
    void aWorkerThatRunsAloneMeetsAPartition(String type, boolean isAdded) {
        JobModel job = JobReader.read(
                TestingJob.job("{'Name':'g','Count':1,'Tasks':[{}]}").with(json -> json.put("Type", type)));

        assertThat(Selection.USUAL
                        .forJobs(List.of(job), NINE, Limits.DEFAULT)
                        .all()
                        .contains(Disturbance.ISOLATED_CLIENT))
                .isEqualTo(isAdded);
    }

    @Test
    void basicIsTheSevenAndGoesWithOthers() {
        assertThat(Disturbance.chosen("basic")).hasSize(7).isEqualTo(Disturbance.chosen(""));
        assertThat(Disturbance.chosen("basic,hung-task")).hasSize(8);
    }

    private static List<JobModel> job(String type, String fields) {
        return List.of(JobReader.read(
                TestingJob.job("{'Name':'g','Count':2," + fields + "}").with(json -> json.put("Type", type))));
    }

    private static List<String> words(@Nullable String text) {
        return text == null ? List.of() : List.of(text.split(" ", -1));
    }
}
