package io.nonet.trial.internal.run;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Observation.Diagnosed;
import io.nonet.observe.Redaction;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.Notes;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.Processes;
import io.nonet.trial.internal.observe.StartingGroups;
import io.nonet.trial.internal.observe.StartingGroups.Stuck;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundJson;
import io.nonet.trial.internal.start.StartCause.Certainty;
import io.nonet.trial.internal.start.StartProblems;
import io.nonet.trial.internal.start.StartRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Reports why jobs are not healthy while they start, saves the evidence in the run, and aborts a start that cannot succeed. */
final class StartInquiry implements TrialJobs.StartObserver {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    private static final Duration TO_REPORT = Duration.ofMinutes(1);

    /** The drivers whose tasks Nonet finds among the processes of a client. */
    private static final Set<String> KNOWN_DRIVERS = Set.of("docker", "exec", "raw_exec", "java");

    private final Machines machines;
    private final Timeline timeline;
    private final TrialJobs jobs;
    private final TrialCluster place;
    private final Starts starts;
    private final StartingGroups groups;
    private List<Stuck> told = List.of();
    private List<Stuck> hopeless = List.of();
    private long lastLook;

    /** Ends the waits of a start. */
    static final class Hopeless extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Hopeless(String cause) {
            super(cause);
        }
    }

    StartInquiry(Cluster cluster, Machines machines, TrialJobs jobs, TrialCluster place, Starts starts) {
        this.machines = machines;
        this.timeline = cluster.timeline();
        this.jobs = jobs;
        this.place = place;
        this.starts = starts;
        this.groups = new StartingGroups(timeline);
    }

    @Override
    public void submitted(TrialJob job) {
        groups.follow(job);
    }

    @Override
    public boolean isDue(TrialJob job) {
        return place.takesJob(job);
    }

    @Override
    public boolean isUpdate(TrialJob job) {
        return place.runsEarlierVersionOf(job);
    }

    @Override
    public void look() {
        if (timeline.since(lastLook).compareTo(BETWEEN_LOOKS) < 0) {
            return;
        }
        List<Stuck> stuck =
                groups.look(false).stream().filter(Stuck::isWorthTelling).toList();
        lastLook = timeline.nanos();
        if (stuck.stream().anyMatch(this::isHopeless)) {
            hopeless = stuck.stream()
                    .filter(one -> !one.facts().isOnlyWaiting())
                    .sorted(Comparator.comparing(one -> !isHopeless(one)))
                    .toList();
            throw new Hopeless(hopeless.get(0).facts().cause().text());
        }
        if (!stuck.equals(told)) {
            told = stuck;
            place.found(withoutSecrets(stuck.stream()
                    .map(one -> problemsOf(one.job()).soFar(one.facts(), keep(one)))
                    .toList()));
        }
    }

    private boolean isHopeless(Stuck group) {
        return group.isHopeless()
                || (group.facts().cause().certainty() == Certainty.PERMANENT_FAILURE
                        && starts.failsTwice(group.facts()));
    }

    /** The groups that were stuck when it threw {@link Hopeless}, the hopeless ones first. */
    List<Stuck> hopeless() {
        return hopeless;
    }

    /** The groups that explain why a wait for this job has failed. Another job leads only with a mistake that it does not owe to this one. */
    List<Stuck> lastLook(TrialJob failed) {
        Predicate<Stuck> isOwn = one -> one.job().id().equals(failed.id());
        Predicate<Stuck> mayLead =
                isOwn.or(one -> one.facts().cause().certainty().compareTo(Certainty.FAILED_CALL) < 0);
        List<Stuck> stuck = groups.look(true).stream()
                .filter(isOwn.or(one -> !one.facts().isOnlyWaiting()))
                .sorted(Comparator.comparing(mayLead.negate()::test))
                .toList();
        return stuck.stream().anyMatch(mayLead) ? stuck : List.of();
    }

    /** A problem for each group. Those after the first might yet have started, unless they are hopeless, too. */
    List<Problem> problems(List<Stuck> stuck) {
        return withoutSecrets(stuck.stream()
                .map(one -> one.equals(stuck.get(0)) || one.isHopeless()
                        ? problemsOf(one.job()).failed(one.facts(), keep(one))
                        : problemsOf(one.job()).soFar(one.facts(), keep(one)))
                .toList());
    }

    static StartProblems problemsOf(TrialJob job) {
        return new StartProblems(job.id(), job.file, job.isBatch());
    }

    List<Problem> withoutSecrets(List<Problem> problems) {
        return withoutSecrets(problems, timeline.redaction());
    }

    static List<Problem> withoutSecrets(List<Problem> problems, Redaction redaction) {
        return redaction
                .applyTo(new Diagnosed(new Diagnosis(problems, List.of())))
                .diagnosis()
                .problems();
    }

    /** Keeps the record and the logs of all tasks. Returns the log of the task that the cause is about, if it wrote any. */
    private Optional<String> keep(Stuck group) {
        StartRecord start = group.facts().start();
        String prefix = "start/" + fileName(group.job().id()) + "."
                + fileName(start.group().name());
        place.keep(prefix + ".json", RoundJson.text(start, timeline.redaction()));
        Map<String, Path> files = new HashMap<>();
        start.logs().forEach((task, log) -> {
            if (!log.lines().isEmpty()) {
                place.keep(prefix + "." + fileName(task) + ".log", String.join("\n", log.lines()) + "\n")
                        .ifPresent(file -> files.put(task, file));
            }
        });
        Path here = Path.of("").toAbsolutePath();
        return Optional.ofNullable(files.get(group.facts().cause().task()))
                .map(file -> (file.startsWith(here) ? here.relativize(file) : file).toString());
    }

    private String fileName(String name) {
        return MessageText.shortened(timeline.redaction().apply(name), 60).replaceAll("[^\\w-]", "_");
    }

    @Override
    public void awaitReports() {
        if (unreportedEnd().isPresent()) {
            new Waits(timeline)
                    .until("Nomad has noticed the tasks that have ended", TO_REPORT, this::unreportedEnd)
                    .ifPresent(words -> Notes.incident(timeline, Phrases.sentence(words)));
        }
    }

    private Optional<String> unreportedEnd() {
        for (Allocation allocation : jobs.running()) {
            Set<String> alive = Processes.byTask(machines, allocation).keySet();
            Optional<String> gone = jobs.groups().stream()
                    .filter(group -> group.has(allocation) && !alive.contains(""))
                    .flatMap(group -> group.block().tasks().stream())
                    .filter(task -> task.lasts() && KNOWN_DRIVERS.contains(task.driver()))
                    .map(TaskBlock::name)
                    .filter(task -> !alive.contains(task) && StartRecord.runs(allocation, task))
                    .findFirst();
            if (gone.isPresent()) {
                return Optional.of("task " + gone.get() + " of " + Phrases.name(allocation)
                        + " has no process, although Nomad reports it as running");
            }
        }
        return Optional.empty();
    }
}
