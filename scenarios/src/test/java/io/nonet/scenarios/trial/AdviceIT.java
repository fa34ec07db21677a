package io.nonet.scenarios.trial;

import static io.nonet.scenarios.trial.MistakenJob.FORMS;
import static io.nonet.scenarios.trial.MistakenJob.OF_SERVICE_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.edit.AdviceEditor;
import io.nonet.junit.NonetExtension;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.SmallTopology;
import io.nonet.scenarios.trial.MistakenJob.Mistake;
import io.nonet.scenarios.workload.JobFile;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each job fails for one mistake, and survives with nothing but the advice for that. Many jobs share a round. */
@Tag("trial")
class AdviceIT {
    @RegisterExtension
    static final NonetExtension NONET =
            NonetExtension.builder().topology(SmallTopology.WITH_TWO_CLIENTS).build();

    @Test
    void aStopCutsNoAnswerOffWithADelayOrMoreTime(Cluster cluster) {
        prove(
                cluster,
                Stream.concat(Mistake.NO_DELAY.in(FORMS), Mistake.SHORT_KILL_TIMEOUT.in(FORMS.subList(1, 4))),
                trial -> trial.against(Disturbance.DRAINED_CLIENT));
    }

    @Test
    void aReplacementGetsNoRequestsBeforeItsCheckPasses(Cluster cluster) {
        prove(cluster, Mistake.NO_CHECK.in(OF_SERVICE_JOBS), trial -> trial.against(Disturbance.DRAINED_CLIENT));
    }

    @Test
    void anUpdateKeepsAnInstanceThatAnswers(Cluster cluster) {
        prove(
                cluster,
                Stream.concat(
                        Mistake.ALL_UPDATED_AT_ONCE.in(FORMS.subList(2, 6)), Mistake.NO_CHECK.in(FORMS.subList(6, 8))),
                trial -> trial.against(Disturbance.ROLLING_UPDATE));
    }

    @Test
    void aCrashOfTheOnlyInstanceIsShortOrHidden(Cluster cluster) {
        prove(
                cluster,
                Stream.of(Mistake.SLOW_TIMERS, Mistake.SLOW_REPLACEMENT, Mistake.SINGLE)
                        .flatMap(one -> one.in(OF_SERVICE_JOBS)),
                trial -> trial.against(Disturbance.KILLED_TASK).maxOutage(Duration.ofSeconds(14)));
    }

    private static void prove(Cluster cluster, Stream<MistakenJob> mistaken, UnaryOperator<Trial> options) {
        List<MistakenJob> jobs = mistaken.toList();
        UnaryOperator<Trial> asking = trial -> {
            Trial withRequests = trial;
            for (MistakenJob job : jobs) {
                withRequests = withRequests.request(job.name() + " GET /");
            }
            return options.apply(withRequests);
        };

        TrialResult result = asking.apply(
                        Trial.of(jobs.stream().map(MistakenJob::file).toList()))
                .run(cluster);

        List<JobFile> mended =
                jobs.stream().map(job -> following(cluster, job, result)).toList();
        RealServers.removeJobs(cluster);
        asking.apply(Trial.of(mended)).run(cluster).requireSurvived();
    }

    private static JobFile following(Cluster cluster, MistakenJob job, TrialResult result) {
        JobTried tried = result.disturbances().stream()
                .filter(one -> one.details().orElseThrow().job().equals(job.name()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(result.reason()));
        assertThat(tried.verdict()).as("%s: %s", job.name(), tried.reason()).isEqualTo(Verdict.FAILED);
        assertThat(tried.advice())
                .as("%s: %s", job.name(), tried.reason())
                .map(Advice::stanza)
                .containsAll(job.mistake().stanzas());

        AdviceEditor editor = new AdviceEditor(job.file().parse(cluster), text -> text);
        String text = job.file().hcl();
        for (Advice advice : tried.advice()) {
            text = job.mistake().stanzas().contains(advice.stanza()) ? editor.merge(text, advice.lines()) : text;
        }
        return new JobFile(job.file().name(), text);
    }
}
