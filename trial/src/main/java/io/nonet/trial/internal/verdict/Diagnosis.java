package io.nonet.trial.internal.verdict;

import io.nonet.client.nomad.Allocation;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.advice.JobAdvice;
import io.nonet.trial.internal.advice.JobAdvice.Symptoms;
import io.nonet.trial.internal.advice.ReleaseAdvice;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Sighting;
import io.nonet.trial.internal.round.Trait;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What one group had to do with its job's verdict, and what to change in it.
 *
 * @param hasSuffered whether one of the group's services failed
 * @param checkFailed whether the user's check counts as failed in this round
 */
record Diagnosis(RoundRecord round, JobRecord job, GroupRecord seen, boolean hasSuffered, boolean checkFailed) {
    /** Clients ask several times in this time. */
    private static final Duration NOTICEABLE = Duration.ofSeconds(1);

    Causes causes() {
        Group group = seen.group();
        Causes causes = new Causes(group, TaskEvents.of(seen), seen.output());
        if (round.impact().has(Trait.ENDS_TASKS) && job.unhealthy().isEmpty()) {
            causes.findings.removeIf(FindingType.TASK_ENDED::matches);
        }
        if (release().isPresent()) {
            // Nonet has made these itself.
            causes.findings.removeIf(cause -> Findings.isAny(
                    cause, FindingType.TASK_ENDED, FindingType.NOT_RESTARTED, FindingType.CHECK_RESTART));
        }
        if (round.impact().has(Trait.USES_UP_ATTEMPTS) || isWithoutArtifact()) {
            // The sighting tells these, which Nonet has brought about.
            causes.findings.removeIf(cause -> Findings.isAny(cause, FindingType.TASK_ENDED, FindingType.NOT_RESTARTED));
        }
        if (round.impact().has(Trait.FREEZES_TASK) && !causes.hasRepeatedCheckRestart()) {
            causes.findings.removeIf(FindingType.CHECK_RESTART::matches);
        }
        causes.findings.addAll(new NomadCauses(round, job, seen).find(hasSuffered, checkFailed));
        Optional<Finding> ofUpdate = ofUpdate();
        for (Traffic some : hasSuffered ? traffic() : List.<Traffic>of()) {
            if (some.stillFailing().isPresent()) {
                TemplateCauses.ofStaleAddresses(group).addTo(causes);
            } else if (ofUpdate.isEmpty()
                    && causes.findings.stream().noneMatch(FindingType.UNCHECKED_LOOKUP::matches)) {
                round.unready(some).ifPresent(time -> causes.earlyCheck(some.probe(), time));
            }
        }
        ofUpdate.ifPresentOrElse(causes.findings::add, () -> traffic()
                .forEach(some ->
                        new StoreCauses(round, seen, some).find(hasSuffered).ifPresent(causes.findings::add)));
        if (causes.findings.stream().anyMatch(FindingType.STALE_REPLICA::matches)) {
            causes.findings.addAll(TemplateCauses.ofStaleAddresses(group).findings);
            // Few databases take a new primary from a signal.
            causes.advice.removeIf(change -> change.stanza().equals("change_mode"));
        }
        stopOrder().ifPresent(order -> causes.findings.add(order.cause()));
        cutOff().forEach(slow -> slow.cutOff()
                .ifPresent(cause ->
                        causes.findings.add(FindingType.CUT_OFF.finding(cause.text() + StopSignal.endedOn(seen)))));
        boolean wasStopped = round.impact().stopsInstances();
        GroupData data = new GroupData(round, seen);
        data.explain(causes);
        boolean onlyTheCheckFailed = checkFailed
                && !hasSuffered
                && causes.findings.isEmpty()
                && data.files.data().isEmpty();
        if (onlyTheCheckFailed && wasStopped && seen.seen().size() > group.count()) {
            traffic().stream().findFirst().ifPresent(some -> causes.weakCheck(some.probe()));
        }
        return causes;
    }

    private boolean isWithoutArtifact() {
        return job.sightings().stream().anyMatch(Sighting.NoArtifact.class::isInstance);
    }

    private Optional<Finding> ofUpdate() {
        return hasSuffered ? new UpdateCauses(round, job, seen).find() : Optional.empty();
    }

    private Optional<StopOrder> stopOrder() {
        return hasSuffered && round.impact().stopsInstances() && instances() > 1
                ? StopOrder.find(round, seen)
                : Optional.empty();
    }

    private Optional<BadRelease> release() {
        return job.badReleaseOf(seen.group());
    }

    /** @param hasFailed whether the job has */
    List<Advice> advice(boolean hasFailed) {
        if (job.isBatch()) {
            // Only its owner knows whether its work may be repeated.
            return List.of();
        }
        List<Advice> usual = hasFailed ? adviceAfterAFailure() : adviceToASurvivor();
        return release().map(release -> adviceAfter(release, usual)).orElse(usual);
    }

    /** Of the usual advice only that for a gentle handover is left, if old instances were replaced while others served. */
    private List<Advice> adviceAfter(BadRelease release, List<Advice> usual) {
        boolean hasLostAll = new ReleaseJudge(round, seen, release).hasLostAll();
        boolean failedAtCanary = seen.group().block().update().canary().orElse(0) > 0
                && new SightingJudge(round, job).findings().stream().anyMatch(FindingType.CANARY_USED::matches)
                && traffic().stream().anyMatch(some -> !some.requests().failed().isEmpty());
        return Stream.concat(
                        ReleaseAdvice.of(
                                seen.group(),
                                release,
                                new ReleaseAdvice.Seen(
                                        hasLostAll, mayHaveTwin(), probes(), failedAtCanary, timeToComeBack()))
                                .stream(),
                        usual.stream()
                                .filter(any -> release.lost() > 0 && !hasLostAll)
                                .filter(change -> Set.of("shutdown_delay", "kill_timeout", "check")
                                        .contains(change.stanza())))
                .toList();
    }

    /** From the start of the group's own way back. Those of other groups may come before and after it. */
    private Duration timeToComeBack() {
        return seen.down()
                .flatMap(down -> job.phases().stream()
                        .filter(phase -> phase.begin() < down.last())
                        .reduce((earlier, later) -> later)
                        .map(wayBack -> Duration.ofNanos(down.last() - wayBack.begin())))
                .orElse(Duration.ZERO);
    }

    private List<Advice> adviceAfterAFailure() {
        if (round.impact().has(Trait.FREEZES_TASK)
                || round.impact().has(Trait.USES_UP_ATTEMPTS)
                || isWithoutArtifact()) {
            return new RestartJudge(round, job, seen.group()).advice();
        }
        if (ofUpdate().isPresent()) {
            return List.of();
        }
        List<Advice> all = traffic().isEmpty()
                ? JobAdvice.forOutage(symptoms(), seen.group())
                : JobAdvice.of(symptoms(), seen.group(), probes());
        // More instances would be on the same host.
        boolean isPinned = seen.pinnedTo().isPresent() && round.impact().has(Trait.TAKES_CLIENT_AWAY);
        // Its peers do not answer in place of a writer that is no longer listed.
        boolean hasOneWriter =
                traffic().stream().anyMatch(some -> round.answering(some) < round.instances(some.probe()));
        // Else some instance has served all the time, however many Nomad has stopped at once.
        boolean wasDown = instances() == 1
                || seen.down().isPresent()
                || round.downFor(seen).compareTo(NOTICEABLE) > 0
                || traffic().isEmpty()
                || traffic().stream()
                        .anyMatch(some -> some.requests().failed().stream().anyMatch(Requests::foundNoInstance));
        Optional<StopOrder> order = stopOrder();
        Optional<Advice> longerDelay = order.isPresent()
                ? order.get().advice()
                : cutOff().stream()
                        .max(Comparator.comparing(SlowAnswers::answer))
                        .map(slow -> slow.longerDelay(seen.group()));
        boolean takesUsualDelay = order.isEmpty() && longerDelay.isEmpty() && !hasOneWriter;
        return Stream.concat(
                        longerDelay.stream(),
                        all.stream()
                                .filter(change ->
                                        takesUsualDelay || !change.stanza().equals("shutdown_delay"))
                                .filter(change -> wasDown || !change.stanza().equals("update"))
                                .filter(change ->
                                        !isPinned || !Set.of("count", "spread").contains(change.stanza())))
                .toList();
    }

    private List<Advice> adviceToASurvivor() {
        boolean noneFailed = !traffic().isEmpty()
                && traffic().stream().allMatch(some -> some.requests().failed().isEmpty());
        return noneFailed ? JobAdvice.forSurvivor(round.impact(), seen.group(), instances(), probes()) : List.of();
    }

    private int instances() {
        return seen.group().services().stream()
                .filter(service -> !round.members().isAddress(service))
                .mapToInt(service -> round.instances(service.name()))
                .min()
                .orElse(0);
    }

    /** Those of its slow services whose requests a stop has cut off, although other instances went on. */
    private List<SlowAnswers> cutOff() {
        return traffic().stream()
                .filter(some -> hasSuffered && round.impact().stopsInstances() && round.instances(some.probe()) > 1)
                .flatMap(some -> SlowAnswers.of(some.requests()).stream())
                .filter(slow -> slow.cutOff().isPresent() && !slow.isOutlastedBy(seen.group()))
                .toList();
    }

    private Symptoms symptoms() {
        int failed = traffic().isEmpty()
                ? 1
                : traffic().stream()
                        .mapToInt(some -> some.requests().failed().size())
                        .sum();
        return new Symptoms(
                round.impact(),
                hasSuffered ? failed : 0,
                hasSuffered && round.downFor(seen).compareTo(round.limits().oneLostRequest()) > 0,
                job.unhealthy().isEmpty(),
                instances(),
                seen.before().stream().map(Allocation::nodeName).distinct().count() == 1,
                JobAdvice.killedTask(seen.seen()),
                mayHaveTwin());
    }

    /** Whether all that was seen says that the group only answers questions: a twin of one that keeps data or works alone does harm. */
    boolean mayHaveTwin() {
        return traffic().stream().anyMatch(some -> some.probe().speaksHttp())
                && traffic().stream().noneMatch(some -> some.probe().asksForChanges())
                && traffic().stream()
                        .allMatch(some ->
                                some.writes().isEmpty() && some.noWrites().isEmpty())
                && !seen.disks().wroteData()
                && seen.disks().atStop().stream().allMatch(round.limits()::isInCache)
                && !checkFailed
                && !JobAdvice.keepsDataOrWorksAlone(seen.group().block());
    }

    private List<ServiceProbe> probes() {
        return traffic().stream().map(Traffic::probe).toList();
    }

    private List<Traffic> traffic() {
        return round.trafficOf(seen.group());
    }
}
