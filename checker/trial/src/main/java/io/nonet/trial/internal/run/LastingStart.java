package io.nonet.trial.internal.run;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobPlan;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.KeptData;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Starts jobs for {@code nonet up}, on a cluster that keeps them and their data. It submits only those that differ from what runs, and goes
 * on after one that does not start. For one use.
 */
public final class LastingStart implements TrialCluster {
    private final RunningCluster cluster;
    private final Optional<RunFolder> folder;
    private final Set<TrialJob> updates = new HashSet<>();

    /** The jobs that have yet to be submitted. */
    private final Set<TrialJob> due = new HashSet<>();

    /** By the name of the job's file. */
    private final Map<String, Outcome> outcomes = new LinkedHashMap<>();

    /** What has become of a job. */
    public enum State {
        STARTED,
        UPDATED,
        /** It was updated, for which Nonet has promoted its canaries. */
        PROMOTED,
        UNCHANGED,
        /** A periodic or parameterized job, which Nomad or the user launches. */
        REGISTERED,
        /** It was submitted, and does not get healthy. */
        FAILED,
        /** It was submitted, and looks up a job that has failed. */
        WAITING,
        /** It was not submitted, since the cluster cannot run it. */
        REFUSED
    }

    /**
     * What has become of one job.
     *
     * @param ending why it has failed, or was refused
     */
    public record Outcome(AdaptedJob job, State state, Optional<Ending> ending) {
        public static Outcome refused(AdaptedJob job, String reason) {
            return new Outcome(
                    job, State.REFUSED, Optional.of(new Ending(Verdict.FAILED, reason, FindingType.CANNOT_RUN)));
        }

        public boolean isWell() {
            return state.compareTo(State.FAILED) < 0;
        }
    }

    /** @param folder for the logs of tasks that do not start */
    public LastingStart(RunningCluster cluster, Optional<RunFolder> folder) {
        this.cluster = cluster;
        this.folder = folder;
    }

    /** Returns an outcome for each job, in the order in which they start. */
    public List<Outcome> run(List<AdaptedJob> jobs, KeptData data) {
        List<Outcome> refused = new ArrayList<>();
        TrialJobs planned = TrialJobs.planKeeping(
                cluster, jobs, data, (job, e) -> refused.add(Outcome.refused(job, FailureWords.reason(e))));
        List<String> missing = planned.missingServices(planned.groups());
        missing.forEach(text -> Notes.notCovered(timeline(), text));
        List<TrialJob> rest = new ArrayList<>();
        for (TrialJob job : planned.inOrder()) {
            State state = stateAfterStart(job);
            AdaptedJob read = jobs.stream()
                    .filter(one -> one.file().name().equals(job.file))
                    .findFirst()
                    .orElseThrow();
            outcomes.put(job.file, new Outcome(read, state, Optional.empty()));
            if (state == State.UPDATED && !job.running.running().isEmpty()) {
                updates.add(job);
            }
            if (state != State.UNCHANGED) {
                due.add(job);
                rest.add(job);
            } else if (!job.model.isParent() && !isWell(job)) {
                retryIfGivenUp(job);
                rest.add(job);
            }
        }
        List<TrialJob> idle = rest.stream()
                .filter(job -> job.model.isParent() || job.count() == 0)
                .toList();
        rest.removeAll(idle);
        while (!rest.isEmpty()) {
            startUntilOneFails(planned.only(List.copyOf(rest)), rest);
        }
        idle.stream().filter(this::takesJob).forEach(planned::submit);
        List<Outcome> all = new ArrayList<>(outcomes.values());
        all.addAll(refused);
        return all;
    }

    /** Nomad's plan tells whether it differs from the job that runs. */
    private static State stateAfterStart(TrialJob job) {
        JobPlan.Diff diff = job.running.nomad().jobs().plan(job.spec()).diff();
        String change = diff == null ? "Added" : diff.type();
        if (change.equals("None")) {
            return State.UNCHANGED;
        }
        return job.model.isParent() ? State.REGISTERED : change.equals("Added") ? State.STARTED : State.UPDATED;
    }

    private static boolean isWell(TrialJob job) {
        return job.shortcomings().isEmpty()
                && (!job.isBatch()
                        || job.running.allocations().stream()
                                        .filter(one -> one.clientStatus().equals("complete"))
                                        .count()
                                >= job.count());
    }

    /** What it lacked may be there now, but Nomad tries again only with a new version. */
    private void retryIfGivenUp(TrialJob job) {
        if (job.running.allocations().stream().allMatch(Allocation::isEnded)) {
            job.running.nomad().jobs().stop(job.id(), false);
            due.add(job);
            end(job, State.STARTED, Optional.empty());
        }
    }

    /** Takes the jobs that have their outcome from the rest. */
    private void startUntilOneFails(TrialJobs jobs, List<TrialJob> rest) {
        Optional<JobStart.Failure> failure;
        try {
            failure = JobStart.run(cluster, cluster.machines(), cluster.systems(), jobs, List.of(), this, new Starts());
        } catch (JobFileException e) {
            // There is no room for it beside the others.
            String reason = timeline().redaction().apply(FailureWords.reason(e));
            TrialJob job = rest.stream()
                    .filter(one -> reason.startsWith(one.file + ": "))
                    .findFirst()
                    .orElseThrow(() -> e);
            fail(jobs, job, new Ending(Verdict.FAILED, reason), rest);
            return;
        }
        if (failure.isEmpty()) {
            DeadEnd.in(jobs).forEach(end -> Notes.add(timeline(), NoteType.UNANSWERED_SERVICE, end.words()));
            rest.stream().filter(job -> job.wasPromoted).forEach(job -> end(job, State.PROMOTED, Optional.empty()));
            rest.clear();
            return;
        }
        String id = failure.get().job();
        TrialJob job =
                rest.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
        List<Problem> own = failure.get().problems().stream()
                .filter(problem -> problem.subject().job().equals(job.id()))
                .toList();
        String reason = failure.get().problem()
                + failure.get()
                        .excuse()
                        .map(words -> "\nMeanwhile " + words + ".")
                        .orElse("");
        fail(
                jobs,
                job,
                new Ending(Verdict.FAILED, timeline().redaction().apply(reason), FindingType.NOT_STARTED, own),
                rest);
    }

    private void fail(TrialJobs jobs, TrialJob job, Ending ending, List<TrialJob> rest) {
        rest.remove(job);
        end(job, State.FAILED, Optional.of(ending));
        // An earlier version of it may still serve them.
        List<TrialJob> missed = new ArrayList<>(updates.contains(job) ? List.of() : List.of(job));
        for (int i = 0; i < missed.size(); i++) {
            TrialJob needed = missed.get(i);
            for (TrialJob other : List.copyOf(rest)) {
                if (other.looksUp(needed)) {
                    rest.remove(other);
                    missed.add(other);
                    if (takesJob(other)) {
                        jobs.submit(other);
                    }
                    end(other, State.WAITING, Optional.empty());
                }
            }
        }
    }

    private void end(TrialJob job, State state, Optional<Ending> ending) {
        outcomes.computeIfPresent(job.file, (file, earlier) -> new Outcome(earlier.job(), state, ending));
    }

    @Override
    public boolean takesJob(TrialJob job) {
        return due.remove(job);
    }

    @Override
    public Timeline timeline() {
        return cluster.timeline();
    }

    @Override
    public RunningCluster start() {
        return cluster;
    }

    @Override
    public boolean runsEarlierVersionOf(TrialJob job) {
        return updates.contains(job);
    }

    @Override
    public Optional<Path> keep(String name, String text) {
        return folder.map(run -> run.attach(name, text, timeline().redaction()));
    }
}
