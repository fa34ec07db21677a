package io.nonet.scenarios.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.observe.Advice;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.trial.internal.edit.AdviceEditor;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Shows that each job fails for its mistake, and survives with nothing but the advice for that. The jobs share a round. */
final class AdviceProof {
    private AdviceProof() {}

    static void prove(RunningCluster cluster, Stream<MistakenJob> mistaken, UnaryOperator<Trial> options) {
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

    private static JobFile following(RunningCluster cluster, MistakenJob job, TrialResult result) {
        JobTried tried = result.disturbances().stream()
                .filter(one -> one.details().orElseThrow().job().equals(job.name()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(result.reason()));
        assertThat(tried.verdict()).as("%s: %s", job.name(), tried.reason()).isEqualTo(Verdict.FAILED);
        assertThat(tried.advice())
                .as("%s: %s", job.name(), tried.reason())
                .map(Advice::stanza)
                .containsAll(job.mistake().stanzas());

        AdviceEditor editor = new AdviceEditor(
                JobParser.of(job.file()).parse(cluster, cluster.directory(), cluster.machines(), cluster.systems()),
                text -> text);
        String text = job.file().hcl();
        for (Advice advice : tried.advice()) {
            text = job.mistake().stanzas().contains(advice.stanza()) ? editor.merge(text, advice.lines()) : text;
        }
        return new JobFile(job.file().name(), text);
    }
}
