package io.nonet.pipeline.internal.launch;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.ClusterRun;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.host.TrialDisplay;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.trial.internal.run.Ending;
import io.nonet.trial.internal.run.TrialCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One cluster that {@code nonet try} uses, with its recorded run and its lines of progress on the screen. */
final class RecordedCluster implements TrialCluster {
    private final ClusterRun run;
    private final boolean isNew;
    private final List<Disturbance> share;
    private final LaunchOrder.Turn turn;
    private final TrialDisplay progress;
    private final TrialDisplay.Lane lane;
    private final EarlyNews news;
    private volatile List<Problem> ofStart = List.of();
    private volatile Optional<Ending> verdict = Optional.empty();

    /** @param isNew whether it is launched for the trial */
    RecordedCluster(
            ClusterRun run,
            boolean isNew,
            List<Disturbance> share,
            LaunchOrder.Turn turn,
            TrialDisplay progress,
            EarlyNews news) {
        this.news = news;
        this.turn = turn;
        this.isNew = isNew;
        this.run = run;
        this.share = share;
        this.progress = progress;
        this.lane = progress.follow(run.timeline(), share);
    }

    RunFolder folder() {
        return run.folder();
    }

    @Override
    public Timeline timeline() {
        return run.timeline();
    }

    @Override
    public RunningCluster start() {
        return RunningCluster.of(turn.take(this::borrow));
    }

    private synchronized Cluster borrow() {
        // An error on another cluster interrupts this thread, which could then not take back half a launch.
        return isNew ? Waiting.uninterruptibly(run::borrow) : run.borrow();
    }

    @Override
    public boolean takes(Disturbance disturbance) {
        return share.contains(disturbance);
    }

    @Override
    public void hasImages() {
        news.suspect();
    }

    @Override
    public void found(List<Problem> problems) {
        ofStart = List.copyOf(problems);
        news.found(problems);
    }

    /** What keeps the jobs from starting, as far as that is known. */
    List<Problem> startProblems() {
        return ofStart;
    }

    Optional<String> waitsFor() {
        return lane.waitsFor();
    }

    @Override
    public Optional<Path> keep(String name, String text) {
        return Optional.of(folder().attach(name, text, timeline().redaction()));
    }

    @Override
    public void begins(List<Disturbance> round) {
        ofStart = List.of();
        lane.begins(round);
    }

    @Override
    public void tried(Disturbance disturbance, List<JobTried> results) {
        progress.tried(disturbance, results);
        news.tried(results);
    }

    @Override
    public void passesOver(Disturbance disturbance, String why) {
        progress.passesOver(disturbance, why);
    }

    @Override
    public void ends(Ending own) {
        verdict = Optional.of(own);
        lane.ends();
        found(own.problems());
    }

    /** On what ran here; empty until that has ended. */
    Optional<Ending> verdict() {
        return verdict;
    }

    /** Saves the logs unless all was survived here, and removes the cluster. Its run goes on. Safe to repeat. */
    void remove() {
        run.giveBack(!hasPassed());
    }

    /** Ends the run, too, and resets a cluster that was not launched for it. */
    synchronized void close(Ending ending) {
        try (run) {
            try {
                if (hasPassed()) {
                    run.giveBack(false);
                }
            } finally {
                run.finish(ending.verdict(), ending.reason());
            }
        }
    }

    private boolean hasPassed() {
        return verdict.filter(own -> own.verdict() == Verdict.PASSED).isPresent();
    }
}
