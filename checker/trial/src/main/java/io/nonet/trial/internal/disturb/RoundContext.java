package io.nonet.trial.internal.disturb;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.Story;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.CheckRuns;
import io.nonet.trial.internal.round.Limits;
import java.util.Deque;
import java.util.Queue;
import java.util.Random;

/** The cluster, the jobs and the helpers that a {@link DisturbanceAction} works with. Each round, which is one run of a disturbance, has its own. */
public final class RoundContext {
    /** When the disturbance began, on the timeline. */
    public final long begin;

    public final Setup setup;
    public final RunningCluster cluster;
    public final Story story;
    public final Waits waits;
    public final TrialJobs jobs;
    public final Limits limits;

    public final TargetPicker victims;
    public final FaultSteps faults;
    public final RecoveryWait recovery;
    public final RoundNotes notes;

    private final Deque<Runnable> toUndo;

    /**
     * @param toUndo gets what must be undone after the verdict, the last change first
     * @param repairs gets what Nonet must do for the cluster once the jobs' recovery is measured
     */
    public RoundContext(Setup setup, CheckRuns check, Random random, Deque<Runnable> toUndo, Queue<Runnable> repairs) {
        this.setup = setup;
        this.cluster = setup.cluster();
        this.begin = cluster.timeline().nanos();
        this.story = new Story(cluster.timeline());
        this.waits = new Waits(cluster.timeline());
        this.jobs = setup.jobs();
        this.limits = setup.limits();
        this.victims = new TargetPicker(setup, random);
        this.notes = new RoundNotes(check);
        this.faults = new FaultSteps(setup, check, notes, repairs);
        this.recovery = new RecoveryWait(setup, notes, begin);
        this.toUndo = toUndo;
    }

    /** Takes back a change that must stay until the jobs are judged. */
    void undoAfterVerdict(Runnable undo) {
        toUndo.push(undo);
    }
}
