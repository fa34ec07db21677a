package io.nonet.trial.internal.suspect;

import io.nonet.docker.internal.ImageConfig;
import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.jobs.internal.mistakes.FileMistakes;
import io.nonet.jobs.internal.model.DriverSettings;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.Mounts;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.observe.Finding;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.advice.DryRunNotes;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Predicts from the job file and its images alone which problems a trial will probably find. No verdict depends on them.
 *
 * <p>It suspects:
 *
 * <ul>
 *   <li>a failed start, if the port of a service reaches no container, or a port that neither the image nor the task's settings name;
 *   <li>lost data, if the job mounts nothing at a {@code VOLUME} of the image;
 *   <li>downtime, if a service has one instance;
 *   <li>dropped requests, if a group with several allocations has no check, or a service has no {@code shutdown_delay}.
 * </ul>
 *
 * @param limits what they accept is not suspected
 * @param onlyStarts whether nothing will disturb the job, so that only its start can fail
 * @param images what the image of a task declares; empty if that is not known
 */
public record Suspicions(Limits limits, boolean onlyStarts, Function<TaskBlock, Optional<ImageConfig>> images) {
    /** The predictions for a usual trial, by the file alone. */
    public static final Suspicions OF_FILE = new Suspicions(Limits.DEFAULT, false, task -> Optional.empty());

    /** Returns the predictions of jobs that run together, after what a dry run tells as missing. */
    public List<Finding> ofTrial(List<AdaptedJob> jobs, Topology topology) {
        List<Finding> found = new ArrayList<>();
        for (AdaptedJob job : jobs) {
            List<Finding> missing = new ArrayList<>();
            for (Obstacle mistake : FileMistakes.of(job.spec(), job.model(), topology)) {
                Finding finding = FindingType.NOT_STARTED.finding(
                        Phrases.sentence(mistake.statement()).replace("?.", "?"));
                missing.add(
                        mistake.blocks().isEmpty()
                                ? finding
                                : Findings.at(mistake.blocks().get(0), finding));
            }
            job.missingData()
                    .forEach(data -> missing.add(
                            FindingType.NOT_STARTED.finding("Job " + job.spec().id() + " needs " + data + ".")));
            for (GroupBlock group : job.model().groups()) {
                DryRunNotes.lookups(group, jobs)
                        .forEach(note -> missing.add(Findings.at(
                                group.origin(), FindingType.MISSING_SERVICE.finding(Phrases.sentence(note)))));
            }
            found.addAll(withoutSecrets(job, missing));
            found.addAll(of(job, topology));
        }
        found.sort(Comparator.comparing(
                finding -> !Findings.isAny(finding, FindingType.NOT_STARTED, FindingType.MISSING_SERVICE)));
        return found;
    }

    /** The worst first, and without secrets. */
    public List<Finding> of(AdaptedJob job, Topology topology) {
        List<Group> groups = Group.allOf(List.of(job.model()), topology).stream()
                .filter(group -> group.count() > 0)
                .toList();
        List<Finding> found = new ArrayList<>();
        groups.forEach(group -> found.addAll(new PortSuspicions(group.block(), images).all()));
        if (!onlyStarts && !job.model().isBatch()) {
            found.addAll(ofData(groups));
            Members members = new Members(groups);
            groups.forEach(group -> ofRequests(group, members).ifPresent(found::add));
        }
        return withoutSecrets(job, found);
    }

    private static List<Finding> withoutSecrets(AdaptedJob job, List<Finding> found) {
        return found.stream()
                .map(finding -> new Finding(
                        finding.id(),
                        finding.kind(),
                        GivenValues.hide(job.file(), finding.text()),
                        finding.duration(),
                        finding.call(),
                        finding.location(),
                        Optional.empty()))
                .toList();
    }

    private List<Finding> ofData(List<Group> groups) {
        List<TaskBlock> tasks = groups.stream()
                .filter(group ->
                        group.services().stream().map(ServiceBlock::name).noneMatch(limits.caches()::contains))
                .flatMap(Group::mainTasks)
                .toList();
        List<Finding> found = new ArrayList<>();
        for (TaskBlock task : tasks) {
            List<String> paths = unmounted(task);
            // Beside a task that stores the data, the same image runs a helper, such as Redis Sentinel.
            if (!paths.isEmpty()
                    && tasks.stream()
                            .noneMatch(other -> TaskImages.of(other).equals(TaskImages.of(task))
                                    && unmounted(other).isEmpty())) {
                found.add(Findings.at(
                        task.origin(),
                        FindingType.UNMOUNTED_VOLUME.finding("Task " + task.name()
                                + " may lose data: its image declares a volume at " + Phrases.some(paths)
                                + ", and the job mounts nothing there.")));
            }
        }
        return found;
    }

    /** A mount above a declared volume does not count: Docker puts an unnamed volume over it. */
    private List<String> unmounted(TaskBlock task) {
        if (namesOtherStorage(task)) {
            return List.of();
        }
        return images.apply(task).stream()
                .flatMap(image -> image.volumes().stream())
                .map(Mounts::normalize)
                .filter(path -> !limits.isInCache(path))
                .filter(path -> task.settings().get().mountPoints().stream()
                        .noneMatch(point -> point.contains("${") || (point + "/").startsWith(path + "/")))
                .toList();
    }

    /** Whether its settings may send its data to the allocation's folder, or to a mount that does not look like a file. */
    private static boolean namesOtherStorage(TaskBlock task) {
        DriverSettings settings = task.settings().get();
        List<String> texts = new ArrayList<>(task.texts().get());
        texts.removeAll(settings.volumes());
        if (task.mounts().stream().anyMatch(mount -> mount.block().isPresent())) {
            // Such a block names its target once.
            settings.mountPoints().forEach(texts::remove);
        }
        return Stream.concat(Stream.of("NOMAD_ALLOC_DIR", "alloc/data"), settings.mountPoints().stream())
                .filter(path -> !path.matches(".*\\w\\.\\w+"))
                .anyMatch(path -> texts.stream().anyMatch(text -> text.contains(path)));
    }

    private Optional<Finding> ofRequests(Group group, Members all) {
        if (group.services().isEmpty()
                || limits.recovery()
                || limits.maxOutage().isPresent()) {
            return Optional.empty();
        }
        int instances = all.instancesLike(group);
        if (instances == 1 && !group.isSystem()) {
            return suspect(
                    FindingType.OUTAGE,
                    group.origin(),
                    "Group " + group.name() + " has one instance, so it is down while that is replaced.");
        }
        List<String> lacking = new ArrayList<>();
        if (group.checks().isEmpty()) {
            ServiceAdvice.check(group, List.of()).ifPresent(change -> lacking.add("no check"));
        }
        ShutdownDelay.whereLacking(group, List.of(), "").ifPresent(change -> lacking.add("no shutdown_delay"));
        if (lacking.isEmpty() || limits.retries()) {
            return Optional.empty();
        }
        return suspect(
                FindingType.FAILED_REQUESTS,
                group.origin(),
                "Group " + group.name() + " may drop requests in a drain or an update: a service has "
                        + String.join(" and ", lacking) + ".");
    }

    private static Optional<Finding> suspect(FindingType type, Origin block, String text) {
        return Optional.of(Findings.at(block, type.finding(text)));
    }
}
