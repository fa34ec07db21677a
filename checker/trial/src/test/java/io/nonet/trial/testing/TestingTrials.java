package io.nonet.trial.testing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Subject;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.diagnosis.Diagnoser;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialOutcome.End;
import io.nonet.trial.internal.run.TrialRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Trials with a function in place of the clusters: a test says how a job fares, by the lines that its file has. */
public final class TestingTrials {
    public static final String JOB = "job \"web\" {\n  group \"web\" {\n    count = 1\n  }\n}\n";
    public static final String DRAIN = "drained-client";
    public static final String KILL = "killed-task";

    /** The disturbances of each trial so far. */
    public final List<String> done = new ArrayList<>();

    public interface World {
        Fared of(String text, String disturbance);
    }

    /** How a job has fared. Its advice is the names of attributes that should be 1. */
    public record Fared(Verdict verdict, String failure, int seconds, List<String> advice) {}

    public static final Fared SURVIVES = new Fared(Verdict.PASSED, "", 0, List.of());
    public static final Fared UNKNOWN = new Fared(Verdict.INCONCLUSIVE, "", 0, List.of());
    public static final Fared DOES_NOT_START = new Fared(Verdict.FAILED, "", 0, List.of());

    public static Fared startNeeds(String advice) {
        return new Fared(Verdict.FAILED, "", 0, List.of(advice));
    }

    public static Fared fails(String... advice) {
        return new Fared(Verdict.FAILED, "outage", 20, List.of(advice));
    }

    /** The drain fails until the file has all that is needed. */
    public static World drainNeeds(List<String> needed, String... advice) {
        return (text, disturbance) ->
                disturbance.equals(KILL) || needed.stream().allMatch(text::contains) ? SURVIVES : fails(advice);
    }

    public TrialOutcome run(World world, TrialRequest request) {
        List<JobFile> files = request.files();
        List<String> labels =
                request.selection().all().stream().map(one -> one.label()).toList();
        done.add(String.join(" ", labels));
        List<JobTried> results = new ArrayList<>();
        List<Diagnosis.Problem> starts = new ArrayList<>();
        List<Verdict> verdicts = new ArrayList<>();
        for (String label : labels) {
            for (JobFile job : files) {
                Fared fared = world.of(job.hcl(), label);
                verdicts.add(fared.verdict());
                JobTried result = result(job, label, fared);
                if (fared.verdict() == Verdict.FAILED && fared.failure().isEmpty()) {
                    starts.add(failedStart(job, result.advice()));
                } else {
                    results.add(result);
                }
            }
        }
        Verdict verdict = Stream.of(Verdict.FAILED, Verdict.INCONCLUSIVE, Verdict.PASSED)
                .filter(verdicts::contains)
                .findFirst()
                .orElseThrow();
        return new TrialOutcome(
                Diagnoser.complete(
                        new TrialResult(verdict, "as the test says", results, List.of(), Substitutes.NONE, List.of()),
                        starts),
                End.JUDGED,
                false,
                files.stream().map(TestingTrials::parsed).toList(),
                List.of(),
                Optional.empty());
    }

    private static Diagnosis.Problem failedStart(JobFile job, List<Advice> advice) {
        var seen = new Diagnosis.Evidence(
                Diagnosis.Evidence.START,
                List.of(FindingType.NOT_STARTED.finding("It ended.")),
                List.of(),
                Optional.empty(),
                Optional.empty());
        return new Diagnosis.Problem(
                Diagnosis.Severity.DOES_NOT_START,
                Subject.ofJob(job.name()),
                job.name(),
                "does not start",
                List.of(seen),
                List.of(),
                Optional.empty(),
                advice,
                Optional.empty());
    }

    private static AdaptedJob parsed(JobFile file) {
        ObjectNode job = JsonNodeFactory.instance.objectNode().put("ID", file.name());
        job.putArray("TaskGroups").addObject().put("Name", "web");
        return new AdaptedJob(file, new JobSpec(job), Substitutes.NONE, List.of());
    }

    private static JobTried result(JobFile job, String label, Fared fared) {
        return new JobTried(
                label,
                fared.verdict(),
                "as the test says",
                Optional.of(100),
                Optional.of(fared.seconds()),
                Optional.of(Duration.ofSeconds(fared.seconds())),
                Optional.empty(),
                List.of(),
                fared.advice().stream()
                        .map(name -> new Advice(
                                name,
                                "Why.",
                                "group \"web\" {\n  " + name + " = 1\n}",
                                Optional.empty(),
                                Optional.empty()))
                        .toList(),
                Optional.of(new Details(
                        job.name(),
                        job.name(),
                        List.of(),
                        List.of(),
                        fared.failure().isEmpty()
                                ? List.of()
                                : List.of(FindingType.of(fared.failure())
                                        .orElseThrow()
                                        .finding("It failed.")),
                        List.of())));
    }
}
