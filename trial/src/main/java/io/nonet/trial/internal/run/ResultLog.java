package io.nonet.trial.internal.run;

import io.nonet.cluster.Cluster;
import io.nonet.junit.Story;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Release;
import io.nonet.trial.internal.disturb.Disturber;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Records the results of one cluster. On a version that was never tested, failures first wait for their {@link ControlRun}. */
final class ResultLog {
    private final TrialOptions options;
    private final Agenda agenda;
    private final Story story;
    private final UnaryOperator<JobTried> recorder;
    /** The versions on which a failure needs a control; empty if it needs none. */
    private final Optional<String> untested;

    private final List<JobTried> results = new ArrayList<>();
    private final List<JobTried> suspected = new ArrayList<>();

    /** @param recorder records a result, and returns it without secrets */
    ResultLog(TrialOptions options, Agenda agenda, Cluster cluster, UnaryOperator<JobTried> recorder) {
        this.options = options;
        this.agenda = agenda;
        this.story = new Story(cluster.timeline());
        this.recorder = recorder;
        this.untested = Release.untested(cluster.topology()).filter(any -> options.hasControl);
    }

    /** Those that were recorded so far. */
    List<JobTried> results() {
        return List.copyOf(results);
    }

    /** Takes the verdicts of a round, one for each job. */
    void add(Disturbance disturbance, List<JobTried> verdicts) {
        agenda.finish(disturbance);
        for (JobTried result : verdicts) {
            if (untested.isPresent()
                    && result.verdict() == Verdict.FAILED
                    && Disturber.of(disturbance).hasControl()) {
                story.step(result.disturbance() + ", " + Phrases.verdict(result) + "; a control follows", () -> {});
                suspected.add(result);
            } else {
                publish(result);
            }
        }
    }

    /** Gives all jobs the same result, for a disturbance that has shown nothing about them. */
    void addForAll(TrialJobs jobs, Disturbance disturbance, Ending ending, List<Finding> findings) {
        add(
                disturbance,
                jobs.all.stream()
                        .map(job -> new JobTried(
                                disturbance.label(),
                                ending.verdict(),
                                ending.reason(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                List.of(),
                                Optional.of(
                                        new Details(job.id(), job.file, List.of(), List.of(), findings, List.of()))))
                        .toList());
    }

    /** A skipped disturbance has a result of its own if it was asked for by name. Else all results say that they do not cover it. */
    void skip(TrialJobs jobs, TrialPlan.Skip skip) {
        if (skip.isNamed()) {
            String reason = skip + ".";
            addForAll(
                    jobs,
                    skip.disturbance(),
                    new Ending(Verdict.INCONCLUSIVE, reason),
                    List.of(Findings.note(Findings.SKIPPED, reason)));
        } else {
            story.step(skip.toString(), () -> agenda.skipped(skip));
            agenda.finish(skip.disturbance());
        }
    }

    /** Runs one control for all failures that need it, and records them as they stand then. Returns the ending as it stands. */
    Optional<Ending> afterControl(TrialJobs jobs, Optional<Ending> ending) {
        boolean didNotStart =
                ending.filter(own -> own.verdict() == Verdict.FAILED).isPresent();
        if (untested.isEmpty() || (suspected.isEmpty() && !didNotStart)) {
            return ending;
        }
        List<Disturbance> failed = options.selection.all().stream()
                .filter(one -> suspected.stream()
                        .anyMatch(result -> result.disturbance().equals(one.label())))
                .toList();
        // A trial without a disturbance starts no job, so a control of the start gets the shortest.
        ControlRun control = ControlRun.run(
                jobs.all.stream().map(job -> job.running).toList(),
                untested.get(),
                didNotStart ? List.of(Disturbance.KILLED_TASK) : failed,
                options.seed,
                options.limits().hold());
        publishSuspected(control);
        return didNotStart ? ending.map(control::judge) : ending;
    }

    /** Records the failures that have not had their control, and will have none. */
    void end() {
        untested.ifPresent(versions -> publishSuspected(ControlRun.notRun(versions, "the trial ended before")));
    }

    private void publishSuspected(ControlRun control) {
        suspected.stream().map(control::judge).forEach(this::publish);
        suspected.clear();
    }

    private void publish(JobTried result) {
        JobTried withoutSecrets = recorder.apply(notCovering(agenda.skipped(), result));
        results.add(withoutSecrets);
        withoutSecrets.findings().stream()
                .filter(finding -> finding.id().equals("duplicate-name"))
                .forEach(finding -> story.warn(finding.text()));
    }

    private static JobTried notCovering(List<String> skipped, JobTried result) {
        return new JobTried(
                result.disturbance(),
                result.verdict(),
                result.reason(),
                result.requests(),
                result.failedRequests(),
                result.longestSilence(),
                result.backAfter(),
                result.leftOver(),
                result.advice(),
                result.details()
                        .map(own -> new Details(
                                own.job(),
                                own.file(),
                                own.asked(),
                                Stream.concat(own.notChecked().stream(), skipped.stream())
                                        .toList(),
                                own.findings(),
                                own.singles())));
    }
}
