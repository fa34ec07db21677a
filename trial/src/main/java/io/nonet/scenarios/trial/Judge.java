package io.nonet.scenarios.trial;

import io.nonet.client.nomad.Allocation;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Observation.JobTried.Single;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Spans.Span;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.internal.JobService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the verdict on one job after one disturbance. */
final class Judge {
    /** For a service to learn that a single instance that it needs is back. */
    private static final Duration TO_FOLLOW = Duration.ofSeconds(10);

    private final Setup setup;
    private final Outcome outcome;
    private final Job job;
    private final Limits limits;
    private final Disturbance disturbance;
    private final List<Requests> requests;
    private final List<Finding> findings = new ArrayList<>();
    private final List<Advice> advice = new ArrayList<>();
    /** The groups whose services suffered. */
    private final Set<Group> suffered = new HashSet<>();

    Judge(Setup setup, Outcome outcome, Job job) {
        this.setup = setup;
        this.outcome = outcome;
        this.job = job;
        this.limits = setup.limits();
        this.disturbance = outcome.disturbance();
        this.requests = outcome.requests().stream()
                .filter(some -> job.groups.stream().anyMatch(some.probe()::reaches))
                .toList();
    }

    /** @param missingServices what the job looks up in vain */
    JobTried verdict(List<String> missingServices) {
        findings.addAll(outcome.stage().findings(job));
        Optional.ofNullable(outcome.unhealthy().get(job))
                .ifPresent(words -> findings.add(Findings.failure("unhealthy", "The job did not come back: " + words)));
        requests.forEach(this::judgeRequests);
        job.groups.forEach(this::judgeGroup);
        findings.addAll(outcome.ofCheck());
        judgeAllocations();
        judgeReturnOfPower();
        List<String> leftovers = outcome.leftovers().getOrDefault(job, List.of());
        leftovers.forEach(words -> findings.add(Findings.failure("left-over", words)));
        boolean hasFailed = Findings.anyFailure(findings);
        for (Group group : job.groups) {
            Diagnosis diagnosis = new Diagnosis(setup, outcome, group, suffered.contains(group));
            if (hasFailed) {
                Causes causes = diagnosis.causes();
                findings.addAll(causes.findings);
                advice.addAll(causes.advice);
            }
            advice.addAll(hasFailed ? diagnosis.advice() : diagnosis.adviceToASurvivor());
        }

        if (disturbance.takesAClientAway()) {
            job.groups.forEach(this::notePinned);
        }
        Coverage coverage = Coverage.of(
                job.groups, setup.clients().traffic().keySet(), setup.check().isPresent());
        Ruling ruling = rule(coverage, missingServices);
        return new JobTried(
                disturbance.label(),
                ruling.verdict(),
                ruling.reason(),
                requests.stream().map(some -> some.all().size()).reduce(Integer::sum),
                requests.stream().map(some -> some.failed().size()).reduce(Integer::sum),
                requests.stream().map(Requests::silence).max(Comparator.naturalOrder()),
                backAfter(),
                leftovers,
                advice.stream().distinct().toList(),
                Optional.of(new Details(
                        job.id(),
                        job.file,
                        coverage.asked(),
                        Stream.concat(job.substitutes.notChecked().stream(), coverage.notChecked().stream())
                                .toList(),
                        findings.stream().distinct().toList(),
                        job.groups.stream()
                                .filter(this::isSingle)
                                .map(this::single)
                                .toList())));
    }

    /** Nobody expects answers without power, so the outage has a limit only if the user gave one. */
    private void judgeReturnOfPower() {
        backAfter()
                .filter(time -> disturbance == Disturbance.POWER_OUTAGE
                        && limits.maxOutage()
                                .filter(limit -> time.compareTo(limit) > 0)
                                .isPresent())
                .ifPresent(time -> findings.add(Findings.failure(
                        "outage",
                        "the job was back only " + Words.seconds(time) + " after the power" + limits.tooLong(),
                        time)));
    }

    private void notePinned(Group group) {
        job.onlyClientOf(group).ifPresent(client -> {
            findings.add(Findings.note(
                    "pinned",
                    "Only " + client.name() + " can run " + group
                            + ", which is pinned to it. While that host is away, nothing replaces its instances."));
            // More instances would be on the same host.
            advice.removeIf(change -> Set.of("count", "spread").contains(change.stanza())
                    && change.lines().startsWith("group \"" + group.name + "\""));
        });
    }

    private record Ruling(Verdict verdict, String reason) {}

    private Ruling rule(Coverage coverage, List<String> missingServices) {
        String failures = Stream.of(Finding.FAILURE, Finding.CAUSE)
                .flatMap(kind ->
                        findings.stream().filter(finding -> finding.kind().equals(kind)))
                .map(Finding::text)
                .distinct()
                .collect(Collectors.joining("\n"));
        if (disturbance.makesValuesUp()
                && !job.substitutes.standIns()
                && backAfter().isEmpty()) {
            return excused(
                    Findings.NOT_SHOWN,
                    "The job does not work with the value that Nonet made up, which may be right. --stand-ins tests its templates alone.\n"
                            + failures);
        }
        // No trouble elsewhere explains that an instance leaves its data behind.
        boolean lostData = findings.stream()
                .anyMatch(finding ->
                        finding.id().equals(DataLoss.ID) && finding.kind().equals(Finding.FAILURE));
        if (Findings.anyFailure(findings)
                && (outcome.trouble().isEmpty() || (lostData && disturbance.kind != Kind.INDIRECT))) {
            return new Ruling(Verdict.FAILED, failures);
        }
        if (Findings.anyFailure(findings)) {
            return excused(
                    "cluster-trouble", ClusterWatch.excuse(outcome.trouble().orElseThrow(), failures));
        }
        Optional<Finding> notShown = findings.stream()
                .filter(finding -> finding.id().equals(Findings.NOT_SHOWN))
                .findFirst();
        if (notShown.isPresent()) {
            return new Ruling(Verdict.INCONCLUSIVE, notShown.get().text());
        }
        boolean isAskedByUser = setup.check().isPresent()
                || requests.stream().anyMatch(some -> some.probe().isChosen());
        if (!missingServices.isEmpty() && !isAskedByUser) {
            return inconclusive(
                    "missing-service",
                    String.join("\n", missingServices)
                            + "\nIf the job works without it, show that with --request or --check.");
        }
        if (coverage.asked().isEmpty()) {
            boolean hasService = !Probe.ofChecks(job.groups).isEmpty();
            return inconclusive(
                    Finding.NOT_CHECKED,
                    "The job came back, not checked: nothing was asked of it, and nothing checked its work. Check it with "
                            + (hasService ? "--request '[SERVICE] METHOD /PATH' or " : "") + "--check COMMAND.");
        }
        return new Ruling(Verdict.PASSED, outcome.stage().evidence());
    }

    /** Withdraws what blames the job. */
    private Ruling excused(String id, String reason) {
        advice.clear();
        findings.removeIf(finding -> !finding.kind().equals(Finding.NOTE));
        return inconclusive(id, reason);
    }

    private Ruling inconclusive(String id, String reason) {
        findings.add(Findings.note(id, reason));
        return new Ruling(Verdict.INCONCLUSIVE, reason);
    }

    private void judgeRequests(Requests some) {
        Probe probe = some.probe();
        List<Group> groups = job.groups.stream().filter(probe::reaches).toList();
        List<Finding> found = new ArrayList<>();
        outcome.stillFailing(some)
                .ifPresent(words -> found.add(Findings.failure("not-back", "Requests do not succeed again. " + words)));
        if (disturbance.kind == Kind.OUTAGE) {
            findings.addAll(found);
            return;
        }
        found.addAll(
                some.judge(disturbance.kind, setup.instances(probe), limits, request -> isExcused(groups, request)));
        // After a crash only the requests to what has crashed may fail. For a single instance that time is part of its
        // outage.
        outcome.unready(some)
                .filter(time -> found.isEmpty() && setup.instances(probe) > 1)
                .filter(time -> time.compareTo(limits.acceptableOutage()) > 0)
                .ifPresent(time -> found.add(Findings.failure(
                        "failed-requests",
                        probe + ": a new instance failed its requests for " + Words.seconds(time),
                        time)));
        findings.addAll(found);
        if (!found.isEmpty()) {
            suffered.addAll(groups);
        }
    }

    /** Whether the user accepts outages, and a single instance that these groups need was down at the time of a request. */
    private boolean isExcused(List<Group> groups, Answered request) {
        return limits.maxOutage().isPresent()
                && setup.jobs().groups().stream()
                        .filter(needed -> isSingle(needed) && groups.stream().anyMatch(group -> needs(group, needed)))
                        .flatMap(needed -> outcome.watch().down.of(needed).stream())
                        .anyMatch(down -> request.startNanos()
                                        > down.first() - limits.oneLostRequest().toNanos()
                                && request.startNanos() < down.last() + TO_FOLLOW.toNanos());
    }

    /** Whether a group looks up another, or one that looks it up. */
    private boolean needs(Group group, Group needed) {
        return group.looksUp(needed)
                || setup.jobs().groups().stream()
                        .anyMatch(between -> group.looksUp(between) && between.looksUp(needed));
    }

    /** Whether nothing stands in for the group's only instance. */
    private boolean isSingle(Group group) {
        return group.count == 1
                && (group.services.isEmpty()
                        || group.services.stream()
                                .anyMatch(service -> setup.jobs().instances(service.name()) == 1));
    }

    private void judgeGroup(Group group) {
        boolean judgesOutages = disturbance.kind != Kind.OUTAGE;
        group.services.stream()
                .map(JobService::name)
                .filter(name -> judgesOutages
                        && requests.stream()
                                .noneMatch(some -> some.probe().service().equals(name)))
                .forEach(name -> judgeByHealth(group, name));
        if (judgesOutages && group.services.isEmpty() && limits.maxOutage().isPresent()) {
            Duration down = outcome.downFor(group);
            if (down.compareTo(limits.acceptableOutage()) > 0) {
                findings.add(Findings.failure(
                        "outage", group + " was down for " + Words.seconds(down) + limits.tooLong(), down));
            }
        }
        if (outcome.stage().spared(group)) {
            findings.add(
                    Findings.note("not-hit", "This shows little about " + group + ": none of its instances was hit."));
        }
        boolean checkPassed = setup.check().isPresent() && !Findings.anyFailure(outcome.ofCheck());
        findings.addAll(outcome.loss(group).findings(group, checkPassed));
        outcome.watch()
                .twoAtOnce(group, disturbance.withoutSeal() == Disturbance.ROLLING_UPDATE)
                .ifPresent(findings::add);
    }

    /** A service without requests must have a healthy instance whenever no request may fail. */
    private void judgeByHealth(Group group, String service) {
        boolean mayBeDown = disturbance.kind == Kind.CRASH
                || (setup.jobs().instances(service) == 1 && limits.maxOutage().isPresent());
        outcome.watch()
                .servicesDown
                .of(service)
                .map(Span::longest)
                .filter(time -> !mayBeDown || time.compareTo(limits.acceptableOutage()) > 0)
                .ifPresent(time -> {
                    suffered.add(group);
                    findings.add(Findings.failure(
                            "outage",
                            "service " + service + " had no healthy instance for "
                                    + (time.isZero() ? "a moment" : "at least " + Words.seconds(time))
                                    + (mayBeDown ? limits.tooLong() : ""),
                            time));
                });
    }

    private void judgeAllocations() {
        List<Allocation> now = job.running.running();
        Set<String> ids = now.stream().map(Allocation::id).collect(Collectors.toSet());
        List<String> gone = outcome.before().stream()
                .filter(allocation -> allocation.jobId().equals(job.id()) && !ids.contains(allocation.id()))
                .map(Job::name)
                .toList();
        if (disturbance.kind == Kind.INDIRECT
                && !gone.isEmpty()
                && !Findings.anyFailure(outcome.stage().findings(job))) {
            findings.add(Findings.failure(
                    "replaced", "Nomad replaced " + Words.some(gone) + ", although the fault did not affect any task"));
        }
        now.stream()
                .filter(any -> !job.isSystem() && !outcome.stage().hasFailure())
                .collect(Collectors.groupingBy(Allocation::name, TreeMap::new, Collectors.counting()))
                .forEach((name, times) -> {
                    if (times > 1) {
                        findings.add(
                                Findings.note(
                                        "duplicate-name",
                                        "Nomad gave " + times + " allocations the name " + name
                                                + ", and so the same NOMAD_ALLOC_INDEX."
                                                + " That is a bug of Nomad; it matters if instances tell each other apart by it."));
                    }
                });
    }

    private Single single(Group group) {
        boolean cameBack = outcome.requests(group).stream()
                        .allMatch(some -> outcome.stillFailing(some).isEmpty())
                && (!outcome.unhealthy().containsKey(job)
                        || job.running.healthy().stream().anyMatch(group::has));
        return new Single(
                group.name,
                outcome.downFor(group),
                cameBack,
                outcome.loss(group).withData());
    }

    private Optional<Duration> backAfter() {
        boolean isBack = !outcome.unhealthy().containsKey(job)
                && requests.stream().allMatch(some -> outcome.stillFailing(some).isEmpty());
        return Optional.ofNullable(outcome.backAfter().get(job)).filter(any -> isBack);
    }
}
