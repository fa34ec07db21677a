package io.nonet.scenarios.trial.internal;

import io.nonet.cluster.internal.Machine;
import io.nonet.jobs.internal.mistakes.FileMistakes;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.parse.JobRefusal;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.jobs.internal.prepare.JobAdapter;
import io.nonet.jobs.internal.prepare.JobObstacles;
import io.nonet.observe.Advice;
import io.nonet.observe.Finding;
import io.nonet.observe.internal.NoteType;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.LeftOutSettings;
import io.nonet.trial.internal.advice.DryRunNotes;
import io.nonet.trial.internal.fit.FittedCluster;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.rules.WithoutRound;
import io.nonet.trial.internal.run.FileChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The result of checking a job file without launching a cluster ({@code nonet try --dry-run}). Nothing of it was tried.
 *
 * @param file its name
 * @param job its id; empty if the file cannot be read
 * @param cluster the one that it would run on; empty likewise
 * @param obstacles all that keeps it from running; its type is not part of the API
 * @param notes such as the services that it looks up, and other jobs must provide
 * @param suspicions the findings that a trial will probably have, the worst first
 */
public record DryRun(
        String file,
        Optional<String> job,
        Optional<FittedCluster> cluster,
        ObstacleList obstacles,
        Substitutes substitutes,
        List<String> notes,
        List<Advice> advice,
        List<Finding> suspicions) {
    public DryRun {

        notes = List.copyOf(notes);
        advice = List.copyOf(advice);
        suspicions = List.copyOf(suspicions);
    }

    /**
     * Examines a file.
     *
     * @param machine any that has the topology's version of Nomad
     * @param fit finds or checks the cluster of a job
     * @param suspect finds the suspicions of a job on its cluster; it may know more than the file, such as its images
     */
    public static DryRun of(
            JobFile file,
            Machine machine,
            Topology topology,
            Function<List<AdaptedJob>, FittedCluster> fit,
            BiFunction<AdaptedJob, Topology, List<Finding>> suspect) {
        AdaptedJob job;
        try {
            job = JobAdapter.of(file, topology, one -> JobParser.of(one).parse(machine, topology));
        } catch (JobFileException e) {
            return refused(file.name(), JobRefusal.obstacle(e).changing(text -> GivenValues.hide(file, text)));
        }
        JobModel model = job.model();
        FittedCluster cluster = fit.apply(List.of(job));
        List<Obstacle> missing = new ArrayList<>(cluster.obstacles().all());
        job.missingData().forEach(lack -> missing.add(Obstacle.of(lack)));
        missing.addAll(FileMistakes.of(job.spec(), model, cluster.topology()));
        JobObstacles.invalidity(job, machine, cluster.topology())
                .ifPresent(errors -> missing.add(Obstacle.ofInvalidJob(errors)));
        if (model.groups().stream().allMatch(group -> group.count() == 0)) {
            missing.add(Obstacle.of("Nomad would start no allocation; set a count above 0"));
        }
        UnaryOperator<List<String>> hidden = texts ->
                texts.stream().map(text -> GivenValues.hide(file, text)).toList();
        List<Advice> advice = WithoutRound.advice(model, Placement.scheduler(topology)).stream()
                .map(change -> new Advice(
                        change.stanza(),
                        change.why(),
                        GivenValues.hide(file, change.lines()),
                        change.location(),
                        Optional.empty()))
                .toList();
        List<Finding> ofAgents = LeftOutSettings.gaps(cluster.topology()).stream()
                .map(NoteType.SETTING_LEFT_OUT::note)
                .toList();
        Substitutes substitutes = JobObstacles.substitutesOn(job, cluster.topology())
                .and(new Substitutes(false, List.of(), List.of(), ofAgents));
        return new DryRun(
                file.name(),
                Optional.of(GivenValues.hide(file, job.spec().id())),
                Optional.of(new FittedCluster(
                        cluster.topology(),
                        hidden.apply(cluster.assumed()),
                        cluster.obstacles().changing(text -> GivenValues.hide(file, text)))),
                new ObstacleList(missing).changing(text -> GivenValues.hide(file, text)),
                substitutes,
                hidden.apply(Stream.concat(
                                DryRunNotes.of(job, substitutes).stream(),
                                new FileChoice(Group.allOf(List.of(model), cluster.topology()), cluster.topology())
                                        .notes().stream())
                        .toList()),
                advice,
                suspect.apply(job, cluster.topology()));
    }

    /** Returns the result of a file that cannot be read. The type of the reason is not part of the API. */
    public static DryRun refused(String file, Obstacle reason) {
        return new DryRun(
                file,
                Optional.empty(),
                Optional.empty(),
                new ObstacleList(List.of(reason)),
                Substitutes.NONE,
                List.of(),
                List.of(),
                List.of());
    }

    /** All that keeps it from running; empty if nothing is known to. */
    public List<String> missing() {
        return obstacles.texts();
    }

    public boolean canRun() {
        return obstacles.all().isEmpty();
    }
}
