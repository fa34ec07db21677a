package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.observe.CheckRuns;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobObservation.Missed;
import io.nonet.trial.internal.round.Phase;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects what a disturbance observes while it runs: the evidence that it took effect, and the facts about the jobs that only it can see. */
public final class RoundNotes {
    private final CheckRuns check;
    private final Map<TrialJob, List<JobObservation>> observations = new HashMap<>();
    private final List<String> evidence = new ArrayList<>();
    private final Map<ServiceProbe, String> failing = new HashMap<>();

    private final Map<TrialJob, List<BadRelease>> badReleases = new HashMap<>();
    private final Map<TrialJob, List<Phase>> phases = new HashMap<>();
    private boolean isHopeless;
    private boolean hasWaitedInVain;

    RoundNotes(CheckRuns check) {
        this.check = check;
    }

    public void saw(TrialJob job, JobObservation observation) {
        observations.computeIfAbsent(job, any -> new ArrayList<>()).add(observation);
    }

    /** Records what was observed when a wait for the job ran out. */
    void waitedInVain(TrialJob job, JobObservation observation) {
        saw(job, observation);
        hasWaitedInVain = true;
    }

    public List<JobObservation> observations(TrialJob job) {
        return observations.getOrDefault(job, List.of()).stream().distinct().toList();
    }

    void saw(TrialJob job, BadRelease release) {
        badReleases.computeIfAbsent(job, any -> new ArrayList<>()).add(release);
    }

    public List<BadRelease> badReleases(TrialJob job) {
        return badReleases.getOrDefault(job, List.of());
    }

    void begins(TrialJob job, Phase phase) {
        phases.computeIfAbsent(job, any -> new ArrayList<>()).add(phase);
    }

    public List<Phase> phases(TrialJob job) {
        return phases.getOrDefault(job, List.of());
    }

    /** Says that the disturbance has already waited in vain for a job to get healthy. */
    void givesUp() {
        isHopeless = true;
    }

    /** Whether it has, and has told why. */
    public boolean isHopeless() {
        return isHopeless;
    }

    public void notShown(TrialJob job, String why) {
        saw(job, new Missed(why));
    }

    /** Records what shows that the disturbance took effect. From now on the user's check runs. */
    void tookEffect(String proof) {
        evidence.add(proof);
        check.begin();
    }

    /** What shows that the disturbance took effect. */
    public String evidence() {
        return String.join("; ", evidence);
    }

    /** The probes whose requests did not succeed again, each with how they failed. */
    public Map<ServiceProbe, String> failing() {
        return Collections.unmodifiableMap(failing);
    }

    /** Whether a wait for a job has run out, so that the next would, too. */
    public boolean hasWaitedInVain() {
        return hasWaitedInVain || !failing.isEmpty();
    }

    /** Remembers how the requests of a probe failed when they should have succeeded again, the first time that they did. */
    void stillFails(ServiceProbe probe, String how) {
        failing.putIfAbsent(probe, how);
    }
}
