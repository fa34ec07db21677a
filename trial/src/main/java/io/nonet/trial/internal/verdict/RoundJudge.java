package io.nonet.trial.internal.verdict;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.image.ClientPulls;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Claim;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Observation.JobTried.Single;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.FindingType;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.advice.DryRunNotes;
import io.nonet.trial.internal.advice.UnseenChanges;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Reach;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.Span;
import io.nonet.trial.internal.round.Trait;
import io.nonet.trial.internal.round.Troubles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the verdict on the jobs of a round. It depends on nothing but the {@link RoundRecord}. */
public final class RoundJudge {
    /** For a service to learn that a single instance that it needs is back. */
    private static final Duration TO_FOLLOW = Duration.ofSeconds(10);

    /** NATS waits up to 9 s before it elects another leader, and a write that is under way runs out of time first. */
    private static final Duration ELECTION = Duration.ofSeconds(15);

    private final RoundRecord round;
    private final JobRecord job;
    private final Impact impact;
    private final List<Traffic> traffic;
    private final List<Finding> ofCheck;
    private final List<Finding> ofSightings;
    private final List<Finding> findings = new ArrayList<>();
    private final List<Advice> advice = new ArrayList<>();
    /** The groups whose services suffered. */
    private final Set<Group> suffered = new HashSet<>();

    private RoundJudge(RoundRecord round, JobRecord job) {
        this.round = round;
        this.job = job;
        this.impact = round.impact();
        this.traffic = round.traffic().stream()
                .filter(some -> groups().anyMatch(some.probe()::reaches))
                .toList();
        this.ofSightings = new SightingJudge(round, job).findings();
        this.ofCheck = CheckJudge.findings(round);
    }

    /** One result for each job. */
    public static List<JobTried> verdicts(RoundRecord round) {
        return round.jobs().stream()
                .map(job -> new RoundJudge(round, job).verdict())
                .toList();
    }

    /** Which requests to the job of a result may fail, and why, in a few words. */
    public static String mayFail(RoundRecord round, JobTried result) {
        String id = result.details().orElseThrow().job();
        JobRecord job = round.jobs().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow();
        return new RoundJudge(round, job).mayFail(result);
    }

    /** Of a job with several services it tells the rule that has decided. */
    private String mayFail(JobTried result) {
        Optional<Duration> maxOutage = round.limits().maxOutage();
        if (FindingType.FAILED_REQUESTS.isIn(result) && impact.kind() != Kind.CRASH) {
            return round.limits().retries() ? "none after a retry" : "none (no crash)";
        }
        if (FindingType.DEPENDENCY.isIn(result)) {
            return "all, if answered";
        }
        if (maxOutage.isEmpty() && traffic.stream().anyMatch(some -> sharesALostSingle(groupsOf(some)))) {
            return "all (single instance)";
        }
        if (impact.stopsInstances() && traffic.stream().anyMatch(this::isReplicated)) {
            return "some (election)";
        }
        boolean asksASingle = traffic.stream()
                .anyMatch(some -> round.answering(some) == 1
                        || !acceptedOutages(groupsOf(some)).isEmpty());
        return impact.mayFail(asksASingle, round.limits());
    }

    private List<Group> groupsOf(Traffic some) {
        return groups().filter(some.probe()::reaches).toList();
    }

    /** Whether the jobs can take the next disturbance as they are. */
    public static boolean areBack(RoundRecord round) {
        return round.jobs().stream().allMatch(job -> job.unhealthy().isEmpty())
                && !hasFailedMidway(round)
                && !Findings.anyFailure(CheckJudge.findings(round));
    }

    /** The groups that are advised a second instance, if the jobs are back. */
    public static List<Group> advisedASecond(RoundRecord round) {
        List<Group> groups = new ArrayList<>();
        for (JobRecord job : round.jobs()) {
            if (job.groups().stream().noneMatch(seen -> seen.group().block().count() == 1) || !areServing(round)) {
                continue;
            }
            List<Advice> advice = new RoundJudge(round, job).verdict().advice();
            job.groups().stream()
                    .map(GroupRecord::group)
                    .filter(group -> advice.stream()
                            .anyMatch(one -> one.stanza().equals("count")
                                    && one.location().equals(Findings.location(group.origin()))))
                    .forEach(groups::add);
        }
        return groups;
    }

    /** Whether the jobs are healthy and answer, whatever else they did wrong. */
    public static boolean areServing(RoundRecord round) {
        return round.jobs().stream().allMatch(job -> job.unhealthy().isEmpty())
                && answer(round.traffic())
                && round.check().stream().allMatch(runs -> runs.lastError().isEmpty());
    }

    /** What the jobs have noticed first, in words; empty if no request or check has failed, and nothing has happened to a task. */
    public static Optional<String> whatTouched(RoundRecord round) {
        Stream<String> requests = round.traffic().stream().flatMap(some -> some.requests().failed().stream()
                .map(one -> some.probe() + " failed " + Requests.words(one)));
        Stream<String> down = round.groups().stream()
                .filter(seen -> seen.down().isPresent())
                .map(seen -> seen.group() + " had no healthy instance");
        Stream<String> events = round.groups().stream()
                .flatMap(seen -> TaskEvents.of(seen).all().stream())
                .map(one -> one.subject() + " had the event " + one.event().type());
        Stream<String> verdicts = verdicts(round).stream()
                .filter(one -> one.verdict() != Verdict.PASSED && !one.cameBackUnchecked())
                .map(JobTried::reason);
        return Stream.of(requests, down, events, verdicts).flatMap(some -> some).findFirst();
    }

    /** Whether the disturbance itself has seen a job fail. */
    private static boolean hasFailedMidway(RoundRecord round) {
        return round.traffic().stream().anyMatch(some -> some.stillFailing().isPresent())
                || round.jobs().stream().anyMatch(job -> Findings.anyFailure(new SightingJudge(round, job).findings()));
    }

    private Stream<Group> groups() {
        return job.groups().stream().map(GroupRecord::group);
    }

    /** Adds the failures, and the notes that come with them. */
    private void findFailures() {
        findings.addAll(ofSightings);
        job.unhealthy()
                .ifPresent(words -> findings.add(FindingType.UNHEALTHY.finding("The job did not come back: " + words)));
        releases().forEach(release -> add(release.seen().group().origin(), release.findings()));
        traffic.forEach(some -> about(serviceOf(some.probe()), () -> judgeRequests(some)));
        FailedPhases.note(
                        job.phases(),
                        traffic.stream()
                                .flatMap(some -> some.requests().failed().stream())
                                .toList())
                .ifPresent(findings::add);
        for (GroupRecord seen : job.groups()) {
            about(seen.group().origin(), job.isBatch() ? () -> judgeWork(seen) : () -> judgeGroup(seen));
        }
        findings.addAll(ofCheck);
        if (!job.isBatch()) {
            judgeAllocations();
        }
        judgeReturnOfPower();
        job.leftovers().forEach(words -> findings.add(FindingType.LEFT_OVER.finding(words)));
    }

    private JobTried verdict() {
        findFailures();
        boolean hasFailed = Findings.anyFailure(findings);
        for (GroupRecord seen : job.groups()) {
            Diagnosis diagnosis =
                    new Diagnosis(round, job, seen, suffered.contains(seen.group()), Findings.anyFailure(ofCheck));
            if (hasFailed) {
                Causes causes = diagnosis.causes();
                add(seen.group().origin(), causes.findings);
                advice.addAll(causes.advice);
            } else {
                add(seen.group().origin(), new Footing(round, seen).notes());
            }
            advice.addAll(diagnosis.advice(hasFailed));
            Downtime.of(round, seen, lackedAService(seen.group()))
                    .filter(any -> round.isSingle(seen.group()) && !impact.has(Trait.BREAKS_RELEASE))
                    .ifPresent(downtime -> {
                        add(seen.group().origin(), List.of(downtime.note()));
                        advice.addAll(
                                suffered.contains(seen.group()) ? downtime.advice(diagnosis.mayHaveTwin()) : List.of());
                    });
        }
        if (advice.isEmpty()
                && findings.stream().noneMatch(finding -> finding.kind().equals(Finding.CAUSE))) {
            job.groups().stream()
                    .filter(seen -> suffered.contains(seen.group()))
                    .forEach(seen -> add(
                            seen.group().origin(),
                            new NomadCauses(round, job, seen)
                                    .lastResort().stream().toList()));
        }
        if (impact.has(Trait.TAKES_CLIENT_AWAY)) {
            job.groups().forEach(seen -> about(seen.group().origin(), () -> notePinned(seen)));
        }
        Coverage coverage = Coverage.of(round, job);
        Ruling ruling = rule(coverage);
        List<Requests> requests = traffic.stream().map(Traffic::requests).toList();
        return new JobTried(
                round.disturbance(),
                ruling.verdict(),
                ruling.reason(),
                requests.stream().map(some -> some.all().size()).reduce(Integer::sum),
                requests.stream().map(some -> some.failed().size()).reduce(Integer::sum),
                traffic.stream()
                        .map(some -> some.requests().silence().plus(computedOutage(some.probe())))
                        .max(Comparator.naturalOrder()),
                backAfter(),
                job.leftovers(),
                impact.has(Trait.GOES_BACK)
                        ? List.of()
                        : advice.stream().distinct().toList(),
                Optional.of(new Details(
                        job.id(),
                        job.file(),
                        coverage.asked(),
                        coverage.notChecked(),
                        located(),
                        job.groups().stream()
                                .filter(seen -> round.isSingle(seen.group()))
                                .map(this::single)
                                .toList(),
                        Optional.empty(),
                        claims(hasFailed))));
    }

    /** A round whose failures were withdrawn shows nothing, and a stand-in shows nothing of the job's program. */
    private List<Claim> claims(boolean hadFailed) {
        List<Claim> claims = job.substitutes().standIns() ? List.of() : new Claims(round, job, findings).all();
        if (!hadFailed || Findings.anyFailure(findings)) {
            return claims;
        }
        return claims.stream()
                .map(claim -> new Claim(
                        claim.id(), Claim.NOT_SHOWN, "In " + round.disturbance() + " the job may not be to blame."))
                .toList();
    }

    /** Gives the line of a block to all that a part of the judge finds. */
    private void about(Origin block, Runnable judge) {
        int before = findings.size();
        judge.run();
        findings.subList(before, findings.size()).replaceAll(finding -> Findings.at(block, finding));
    }

    /** In this job's file. A probe may also have the blocks of other jobs and versions. */
    private Origin serviceOf(ServiceProbe probe) {
        return groups().flatMap(group -> group.services().stream())
                .filter(service -> service.name().equals(probe.service()))
                .findFirst()
                .orElseThrow()
                .origin();
    }

    private void add(Origin block, List<Finding> some) {
        some.forEach(finding -> findings.add(Findings.at(block, finding)));
    }

    /** What is about no single block gets the line of the first group that lacks instances, or else of the first. */
    private List<Finding> located() {
        Optional<Origin> likeliest = job.groups().stream()
                .min(Comparator.comparing(seen ->
                        seen.hasHealthy() && seen.after().size() >= seen.group().count()))
                .map(seen -> seen.group().origin());
        return findings.stream()
                .map(finding ->
                        likeliest.map(block -> Findings.at(block, finding)).orElse(finding))
                .distinct()
                .toList();
    }

    private Stream<ReleaseJudge> releases() {
        return job.groups().stream().flatMap(seen -> releaseOf(seen).stream());
    }

    private Optional<ReleaseJudge> releaseOf(GroupRecord seen) {
        return job.badReleaseOf(seen.group()).map(release -> new ReleaseJudge(round, seen, release));
    }

    private Duration computedOutage(ServiceProbe probe) {
        return releases()
                .filter(release -> probe.reaches(release.seen().group()))
                .map(ReleaseJudge::computedOutage)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Nobody expects answers without power, so the outage has a limit only if the user gave one. */
    private void judgeReturnOfPower() {
        Limits limits = round.limits();
        backAfter()
                .filter(time -> impact.has(Trait.CUTS_ALL_POWER)
                        && limits.maxOutage()
                                .filter(limit -> time.compareTo(limit) > 0)
                                .isPresent())
                .ifPresent(time -> findings.add(FindingType.OUTAGE.finding(
                        "the job was back only " + Phrases.seconds(time) + " after the power" + limits.tooLong(),
                        time)));
    }

    private void notePinned(GroupRecord seen) {
        seen.pinnedTo()
                .ifPresent(
                        client -> findings.add(
                                FindingType.PINNED.finding(
                                        "Only " + client + " can run " + seen.group()
                                                + ", which is pinned to it. While that host is away, nothing replaces its instances.")));
    }

    private record Ruling(Verdict verdict, String reason) {}

    private Ruling rule(Coverage coverage) {
        String failures = failures();
        if (impact.has(Trait.MAKES_UP_VALUES)
                && !job.substitutes().standIns()
                && backAfter().isEmpty()) {
            return excused(
                    FindingType.NOT_SHOWN,
                    "The job does not work with the value that Nonet made up, which may be right. --stand-ins tests its templates alone.\n"
                            + failures);
        }
        Optional<TaskEvents.Happened> pull = round.jobs().stream()
                .flatMap(any -> any.groups().stream())
                .flatMap(seen -> TaskEvents.of(seen).all().stream())
                .filter(one -> ClientPulls.isPull(one.event()))
                .reduce((first, next) -> ClientPulls.isFailure(first.event()) ? first : next);
        if (Findings.anyFailure(findings) && pull.isPresent()) {
            return excused(
                    FindingType.IMAGE_PULL,
                    "A client had to pull the image of " + pull.get().subject() + " meanwhile: "
                            + pull.get().event().displayMessage() + ". " + ClientPulls.REMEDY + ".\n" + failures);
        }
        if (Findings.anyFailure(findings)) {
            return round.troubles().map(this::ruleDespite).orElse(new Ruling(Verdict.FAILED, failures));
        }
        Optional<Finding> notShown =
                findings.stream().filter(FindingType.NOT_SHOWN::matches).findFirst();
        if (notShown.isPresent()) {
            return new Ruling(Verdict.INCONCLUSIVE, notShown.get().text());
        }
        boolean isAskedByUser = round.check().isPresent()
                || traffic.stream().anyMatch(some -> some.probe().isChosen());
        if (!job.missingServices().isEmpty() && !isAskedByUser) {
            return inconclusive(
                    FindingType.MISSING_SERVICE,
                    String.join("\n", job.missingServices())
                            + "\nIf the job works without it, show that with --request or --check.");
        }
        if (coverage.asked().isEmpty()) {
            boolean hasService =
                    groups().flatMap(group -> group.services().stream()).anyMatch(ServiceProbe::canAsk);
            if (round.jobs().size() > 1) {
                uncheckedWork().ifPresent(words -> findings.add(FindingType.WORK_NOT_CHECKED.finding(words)));
            }
            return inconclusive(
                    FindingType.NOT_CHECKED,
                    "The job came back, not checked: nothing was asked of it, and nothing checked its work. Check it with "
                            + (hasService ? "--request '[SERVICE] METHOD /PATH' or " : "") + "--check COMMAND.");
        }
        return uncheckedWork()
                .map(words -> inconclusive(FindingType.WORK_NOT_CHECKED, words))
                .orElse(new Ruling(Verdict.PASSED, round.evidence()));
    }

    private String failures() {
        return Stream.of(Finding.FAILURE, Finding.CAUSE)
                .flatMap(kind ->
                        findings.stream().filter(finding -> finding.kind().equals(kind)))
                .map(Finding::text)
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /** Withdraws the failures that the trouble explains. */
    private Ruling ruleDespite(Troubles troubles) {
        CalmRound calm = new CalmRound(round, troubles);
        RoundJudge ofCalm =
                new RoundJudge(calm.record, calm.record.jobs().get(round.jobs().indexOf(job)));
        ofCalm.findFailures();
        boolean failsByItsFile = releases().anyMatch(ReleaseJudge::failsByItsFile);
        Map<Boolean, List<Finding>> byStanding = findings.stream()
                .filter(finding -> finding.kind().equals(Finding.FAILURE))
                .collect(Collectors.partitioningBy(failure -> failsByItsFile || calm.stands(failure, ofCalm.findings)));
        if (byStanding.getOrDefault(true, List.of()).isEmpty()) {
            return excused(FindingType.CLUSTER_TROUBLE, Findings.excuse(troubles.words(), failures()));
        }
        if (troubles.isTimed()) {
            findings.removeAll(byStanding.getOrDefault(false, List.of()));
        }
        return new Ruling(
                Verdict.FAILED,
                failures() + "\nThere was trouble beside the disturbance, which does not explain this: "
                        + troubles.words() + ".");
    }

    /** Words if a group without a service was stopped, and no check has looked at its work. */
    private Optional<String> uncheckedWork() {
        return job.groups().stream()
                .filter(seen -> round.check().isEmpty() && !job.substitutes().standIns() && !job.isBatch())
                .filter(seen -> seen.group().services().isEmpty()
                        && !TaskEvents.of(seen).all().isEmpty())
                .findFirst()
                .map(seen -> "The work of " + seen.group()
                        + " was interrupted. It has no service, so no request shows whether it"
                        + " lost any. Check that with --check COMMAND.");
    }

    /** Withdraws what blames the job. */
    private Ruling excused(FindingType type, String reason) {
        advice.clear();
        findings.removeIf(finding -> !finding.kind().equals(Finding.NOTE));
        return inconclusive(type, reason);
    }

    private Ruling inconclusive(FindingType type, String reason) {
        findings.add(type.finding(reason));
        return new Ruling(Verdict.INCONCLUSIVE, reason);
    }

    /** A server may take connections while it serves nobody, and lose all that it has. */
    private void noteNoWrites(ServiceProbe probe, String why) {
        String text = "Service " + probe.service() + " got no writes: " + why + ".";
        findings.add(FindingType.NO_WRITES.finding(text));
        if (!probe.isRequest() && round.check().isEmpty()) {
            findings.add(FindingType.NOT_SHOWN.finding(text + " TCP connections do not show that such a server works."
                    + " Test it with --check, or say with --no-writes that they are enough."));
        }
    }

    private void judgeRequests(Traffic some) {
        ServiceProbe probe = some.probe();
        List<Group> groups = groupsOf(some);
        List<Finding> found = new ArrayList<>();
        some.noWrites().ifPresent(why -> noteNoWrites(probe, why));
        KeptConnections.note(some).ifPresent(findings::add);
        some.stillFailing()
                .ifPresent(words -> found.add(FindingType.NOT_BACK.finding("Requests do not succeed again. " + words)));
        if (impact.kind() == Kind.OUTAGE) {
            findings.addAll(found);
            return;
        }
        List<Span> accepted = acceptedOutages(groups);
        Limits limits = limitsOf(groups);
        Retry retry = new Retry(some.requests());
        found.addAll(some.requests()
                .judge(
                        impact.kind(),
                        round.answering(some),
                        limits,
                        request -> accepted.stream().anyMatch(down -> explains(down, request))
                                || (limits.retries() && retry.hides(request))
                                || metAnElection(some, request)));
        if (isReplicated(some)
                && limits.maxOutage().isEmpty()
                && some.requests().silence().compareTo(ELECTION) <= 0) {
            found.removeIf(FindingType.OUTAGE::matches);
        }
        if (limits.retries() || found.stream().anyMatch(FindingType.FAILED_REQUESTS::matches)) {
            retry.note(limits).ifPresent(findings::add);
        }
        // After a crash only the requests to what has crashed may fail. For a single instance that time is part of its
        // outage.
        round.unready(some)
                .filter(time -> found.isEmpty() && round.answering(some) > 1)
                .filter(time -> time.compareTo(limits.acceptableOutage()) > 0)
                .ifPresent(time -> found.add(FindingType.FAILED_REQUESTS.finding(
                        probe + ": a new instance failed its requests for " + Phrases.seconds(time), time)));
        findings.addAll(found);
        if (!found.isEmpty()) {
            suffered.addAll(groups);
        } else if (some.isPaced()
                && impact.stopsInstances()
                && some.requests().failed().isEmpty()) {
            SlowAnswers.of(some.requests()).ifPresent(slow -> job.groups().stream()
                    .filter(seen -> !seen.wasSpared() && probe.reaches(seen.group()))
                    .forEach(seen -> slow.tooFew(seen.group(), StopSignal.of(round, seen))
                            .ifPresent(findings::add)));
        }
    }

    /**
     * Whether a write failed at a member that was there, in a store whose members all have each record. It needs a leader, which a
     * stop may change, and its callers repeat such a write. How long nobody could write still counts.
     */
    private boolean metAnElection(Traffic some, Answered request) {
        return isReplicated(some) && impact.stopsInstances() && Requests.hasReachedAnInstance(request);
    }

    private boolean isReplicated(Traffic some) {
        return some.probe().call().protocol() == ServiceProbe.Protocol.WRITES
                && !some.probe().isChosen()
                && round.answering(some) > 1
                && some.hasAllRecords();
    }

    /** A single instance that a bad release has replaced excuses only its own outage, and that of the groups that need it. */
    private Limits limitsOf(List<Group> groups) {
        return sharesALostSingle(groups) ? round.acceptedLimits() : round.limits();
    }

    private boolean sharesALostSingle(List<Group> groups) {
        return round.lostSingles().stream().anyMatch(lost -> groups.contains(lost) || needs(groups, lost));
    }

    /** When single instances were down that these groups need, if the user accepts outages. */
    private List<Span> acceptedOutages(List<Group> groups) {
        return round.groups().stream()
                .filter(needed -> limitsOf(List.of(needed.group())).maxOutage().isPresent()
                        && round.isSingle(needed.group())
                        && needs(groups, needed.group()))
                .flatMap(needed -> needed.down().stream())
                .toList();
    }

    private boolean explains(Span down, Answered request) {
        return request.startNanos()
                        > down.first() - round.limits().oneLostRequest().toNanos()
                && request.startNanos() < down.last() + TO_FOLLOW.toNanos();
    }

    /** Whether another group that it needs had no healthy instance at some time, which may have kept its tasks from starting. */
    private boolean lackedAService(Group group) {
        return round.groups().stream()
                .anyMatch(other -> other.down().isPresent()
                        && !other.group().equals(group)
                        && needs(List.of(group), other.group()));
    }

    /** Whether one of these groups looks up another, itself or through any number of others. */
    private boolean needs(List<Group> groups, Group needed) {
        List<Group> all = round.groups().stream().map(GroupRecord::group).toList();
        return groups.stream()
                .flatMap(group -> Reach.from(group, all, Group::looksUp).stream())
                .anyMatch(between -> between.looksUp(needed));
    }

    private void judgeWork(GroupRecord seen) {
        noteSpared(seen);
        findings.addAll(new WorkJudge(round, seen)
                .findings(job.unhealthy().isEmpty(), round.check().isPresent() && !Findings.anyFailure(ofCheck)));
    }

    private void judgeGroup(GroupRecord seen) {
        Group group = seen.group();
        Limits limits = limitsOf(List.of(group));
        boolean judgesOutages = impact.kind() != Kind.OUTAGE;
        group.services().stream()
                .filter(service -> !round.members().isAddress(service))
                .map(ServiceBlock::name)
                .filter(name -> judgesOutages
                        && traffic.stream()
                                .noneMatch(some -> some.probe().service().equals(name)))
                .forEach(name -> judgeByHealth(group, name));
        if (judgesOutages && group.services().isEmpty() && limits.maxOutage().isPresent()) {
            Duration down = round.downFor(seen);
            if (down.compareTo(limits.acceptableOutage()) > 0) {
                findings.add(FindingType.OUTAGE.finding(
                        group + " was down for " + Phrases.seconds(down) + limits.tooLong(), down));
                suffered.add(group);
            }
        }
        // A replacement may heal it, but not before all tasks of the instance have been stopped and have lost their
        // files.
        TaskEvents.of(seen)
                .firstUnableToRestart()
                .filter(any -> impact.has(Trait.KILLS_TASK) && job.unhealthy().isEmpty() && !lackedAService(group))
                .ifPresent(
                        one -> findings.add(
                                FindingType.CANNOT_RESTART.finding(
                                        "After SIGKILL, " + one.subject()
                                                + " did not start again, so Nomad had to replace the whole instance."
                                                + " Let it start beside what it has left behind, such as a lock or the file with its process id.")));
        findings.addAll(new Footing(round, seen).outageWhenOlder());
        UnseenChanges.in(group.block())
                .forEach(words -> findings.add(FindingType.STALE_VALUE.finding(words.replaceFirst("^t", "T") + ".")));
        DryRunNotes.scaledCount(group.block())
                .filter(any -> impact.has(Trait.UPDATES))
                .ifPresent(
                        words -> findings.add(FindingType.SCALED_COUNT.finding(words.replaceFirst("^e", "E") + ".")));
        noteSpared(seen);
        boolean checkPassed = round.check().isPresent() && !Findings.anyFailure(ofCheck);
        findings.addAll(new GroupData(round, seen).findings(checkPassed));
        if (!job.substitutes().standIns() && !impact.has(Trait.FREEZES_TASK)) {
            findings.addAll(StopSignal.ignored(round, seen));
        }
        seen.copies()
                .filter(copies -> !copies.longest().isZero() && seen.before().size() <= group.count())
                .ifPresent(copies -> noteCopies(group, copies));
    }

    private void noteSpared(GroupRecord seen) {
        if (seen.wasSpared()) {
            findings.add(FindingType.NOT_HIT.finding(
                    "This shows little about " + seen.group() + ": none of its instances was hit."));
        }
    }

    private void noteCopies(Group group, GroupRecord.Copies copies) {
        String remedy = impact.has(Trait.UPDATES)
                ? "An update with a canary does that. If they must not work at the same time, let each take a lock."
                : "A client that has lost its servers keeps its tasks running. If they must not work at the same time, "
                        + group.howToStopAfterDisconnect();
        findings.add(FindingType.TWO_AT_ONCE.finding(
                "%s copies of %s ran at the same time for %s, on %s; its count is %d. %s"
                        .formatted(
                                copies.clients().size() == 2
                                        ? "Two"
                                        : copies.clients().size(),
                                group,
                                Phrases.seconds(copies.longest()),
                                Phrases.some(new TreeSet<>(copies.clients())),
                                group.count(),
                                remedy),
                copies.longest()));
    }

    /** A service without requests must have a healthy instance whenever no request may fail. */
    private void judgeByHealth(Group group, String service) {
        Limits limits = limitsOf(List.of(group));
        boolean mayBeDown = impact.kind() == Kind.CRASH
                || (round.instances(service) == 1 && limits.maxOutage().isPresent());
        Optional.ofNullable(round.servicesDown().get(service))
                .map(Span::longest)
                .filter(time -> !mayBeDown || time.compareTo(limits.acceptableOutage()) > 0)
                .ifPresent(time -> {
                    suffered.add(group);
                    findings.add(FindingType.OUTAGE.finding(
                            "service " + service + " had no healthy instance for "
                                    + (time.isZero() ? "a moment" : "at least " + Phrases.seconds(time))
                                    + (mayBeDown ? limits.tooLong() : ""),
                            time));
                });
    }

    private void judgeAllocations() {
        List<Allocation> now =
                job.groups().stream().flatMap(seen -> seen.after().stream()).toList();
        Set<String> ids = now.stream().map(Allocation::id).collect(Collectors.toSet());
        List<String> gone = job.groups().stream()
                .flatMap(seen -> seen.before().stream())
                .filter(allocation -> !ids.contains(allocation.id()))
                .map(Phrases::name)
                .toList();
        if (impact.kind() == Kind.INDIRECT && !gone.isEmpty() && !Findings.anyFailure(ofSightings)) {
            findings.add(FindingType.REPLACED.finding(
                    "Nomad replaced " + Phrases.some(gone) + ", although the fault did not affect any task"));
        }
        now.stream()
                .filter(any -> groups().noneMatch(Group::isSystem) && !hasFailedMidway(round))
                .collect(Collectors.groupingBy(Allocation::name, TreeMap::new, Collectors.counting()))
                .forEach((name, times) -> {
                    if (times > 1) {
                        findings.add(
                                FindingType.DUPLICATE_NAME.finding(
                                        "Nomad gave " + times + " allocations the name " + name
                                                + ", and so the same NOMAD_ALLOC_INDEX."
                                                + " That is a bug of Nomad; it matters if instances tell each other apart by it."));
                    }
                });
    }

    private Single single(GroupRecord seen) {
        boolean cameBack = answer(round.trafficOf(seen.group()))
                && (job.unhealthy().isEmpty() || seen.hasHealthy())
                // Nonet itself has ended that hang.
                && (seen.wasSpared() || ofSightings.stream().noneMatch(FindingType.HANGS::matches));
        Optional<ReleaseJudge> release = releaseOf(seen);
        return new Single(
                seen.group().name(),
                round.downFor(seen)
                        .plus(release.map(ReleaseJudge::computedOutage).orElse(Duration.ZERO)),
                cameBack && release.map(ReleaseJudge::comesBack).orElse(true),
                new GroupData(round, seen).isKept());
    }

    private Optional<Duration> backAfter() {
        // What Nonet has brought back after a bad release would not be back.
        List<BadRelease> harmful =
                job.badReleases().stream().filter(release -> release.lost() > 0).toList();
        return Optional.of(harmful.stream().map(BadRelease::computed).reduce(job.backAfter(), Duration::plus))
                .filter(any -> harmful.stream().allMatch(release -> release.outcome() == BadRelease.Outcome.REVERTED))
                .filter(any -> job.unhealthy().isEmpty() && answer(traffic));
    }

    private static boolean answer(List<Traffic> traffic) {
        return traffic.stream().allMatch(some -> some.stillFailing().isEmpty());
    }
}
