package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.settings.RunKeys;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.jobs.internal.parse.GivenValues;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Subject;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.cluster.ClusterChoice;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.reports.internal.html.Survival;
import io.nonet.topology.Agent;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.run.TrialOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Suggests the commands to run after a result of {@code nonet try} that is no pass. Each has all the options that are known to be missing,
 * so that no run is spent on one of them.
 *
 * @param open its problems without those that are accepted
 * @param typed the command that has led to this result
 * @param mayFix whether {@code --fix} is still to be tried
 */
record NextCommand(TrialOutcome outcome, Diagnosis open, TryLine typed, boolean mayFix) {
    NextCommand(TrialOutcome outcome, TryLine typed, boolean mayFix) {
        this(outcome, outcome.diagnosis(), typed, mayFix);
    }

    private record Step(String purpose, String command) {
        Step(String purpose, TryLine command) {
            this(purpose, command.toString());
        }
    }

    /** None after a pass. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (Step step : steps()) {
            lines.addAll(Paragraphs.wrap((lines.isEmpty() ? "Next: " : "Or ") + step.purpose + ":", 0));
            lines.add("  " + step.command);
        }
        return lines;
    }

    private List<Step> steps() {
        Optional<Problem> worst = open.worst();
        if (worst.isPresent()) {
            return after(worst.get());
        } else if (outcome.result().survived()) {
            return List.of();
        }
        return afterDoubt();
    }

    private List<Step> after(Problem worst) {
        List<Step> steps = new ArrayList<>();
        switch (worst.severity()) {
            case DOES_NOT_START, NEVER_RECOVERS -> steps.add(change(worst, recovering()));
            case LOSES_DATA -> {
                steps.add(change(worst, recovering()));
                if (FindingType.UNUSED_VOLUME.matches(worst.finding())) {
                    steps.add(testData());
                } else {
                    asCache(worst).ifPresent(steps::add);
                }
            }
            case DATA_AT_RISK -> {
                steps.add(testData());
                // The way to a pass depends on what else there is.
                Optional<Problem> failure = open.problems().stream()
                        .filter(problem -> problem.severity() != Severity.DATA_AT_RISK)
                        .findFirst();
                if (failure.isPresent()) {
                    steps.add(after(failure.get()).get(0));
                } else if (!outcome.result().disturbances().stream().allMatch(Survival::survived)) {
                    steps.add(afterDoubt().get(0));
                } else {
                    asCache(worst).ifPresent(steps::add);
                }
            }
            // --recovery would hide its cause.
            case AVOIDABLE_OUTAGE -> {
                steps.add(change(worst, checkable()));
                tolerate(worst).ifPresent(steps::add);
            }
            case SINGLE_HANG -> steps.add(change(worst, recovering()));
            case SINGLE_DOWNTIME -> {
                steps.add(new Step(
                        "if it only has to come back by itself and with its data, accept the downtime", recovering()));
                if (found(FindingType.EMPTY_VOLUME)) {
                    steps.add(testData());
                } else if (worst.changes().stream().anyMatch(AdviceKind.SECOND_INSTANCE::matches)) {
                    steps.add(change(worst, checkable()));
                }
            }
        }
        return steps;
    }

    private List<Step> afterDoubt() {
        if (found(FindingType.WORK_TOO_SHORT)) {
            return List.of(new Step("if the work is always this short, only run it", typed.onlyStarting()));
        } else if (found(FindingType.REFUSED_CALL)) {
            return List.of(new Step("point the job at a service in the cluster, or add --allow HOST to", typed));
        } else if (found(FindingType.MISSING_SERVICE)) {
            return List.of(new Step("add the file of the job that has the missing service to those of", typed));
        } else if (found(FindingType.CLUSTER_TROUBLE) && !typed.settings().has(RunKeys.CLUSTER)) {
            return List.of(new Step(
                    "try again with less load on this host", checkable().with(ClusterChoice.PARALLEL, "1")));
        } else if (hasRefusedWrites()) {
            return List.of(new Step("if connections are proof enough, send no writes", checkable()), ownCheck());
        } else if (found(FindingType.NOT_CHECKED) || found(FindingType.WORK_NOT_CHECKED)) {
            return List.of(ownCheck(), new Step("only test that it starts", typed.onlyStarting()));
        } else if (outcome.result().verdict() == Verdict.UNSUPPORTED) {
            return List.of(new Step("see what this host lacks", "./nonet doctor"));
        } else if (outcome.result().verdict() == Verdict.VACUOUS) {
            return List.of(new Step("only test that it starts", typed.onlyStarting()));
        }
        Optional<Step> ofGap = outcome.result().otherFindings().stream()
                .flatMap(gap -> closing(gap).stream())
                .findFirst();
        if (ofGap.isPresent()) {
            return List.of(ofGap.get());
        }
        Step again = new Step("try again, once the reason above is gone", typed);
        List<JobTried> all = Survival.byDisturbance(outcome.result().disturbances()).stream()
                .map(Survival::together)
                .toList();
        List<String> passed = all.stream()
                .filter(Survival::survived)
                .map(JobTried::disturbance)
                .toList();
        return passed.isEmpty() || passed.size() == all.size()
                ? List.of(again)
                : List.of(
                        again,
                        new Step(
                                "leave out what has no result",
                                typed.with(TrialKeys.AGAINST, String.join(",", passed))));
    }

    /** The step that closes a gap, if that is an option. */
    private Optional<Step> closing(Finding gap) {
        return Optional.ofNullable(
                switch (FindingType.of(gap.id()).orElseThrow()) {
                    case EMPTY_VOLUME, WRITES_AT_STOP, DATA_NOT_CHECKED -> testData();
                    case NO_WRITES -> ownCheck();
                    case UNANSWERED_SERVICE ->
                        outcome.onlyStarts()
                                ? null
                                : new Step(
                                        "name a request that it answers, such as",
                                        typed + " --request '"
                                                + gap.subject()
                                                        .flatMap(Subject::service)
                                                        .map(name -> name + " ")
                                                        .orElse("")
                                                + "GET /PATH'");
                    case VERSION_NOT_NAMED ->
                        typed.settings().has(RunKeys.CLUSTER)
                                ? new Step("launch the cluster with the --nomad that you run, and try again", typed)
                                : new Step(
                                        "name the version that you run, such as",
                                        typed.with(TopologyKeys.NOMAD, VersionFacts.newestRead(Agent.NOMAD)));
                    case POLLING_BALANCER ->
                        new Step("send the requests through Traefik", typed.with(TrialKeys.THROUGH, "traefik"));
                    default -> null;
                });
    }

    private Step change(Problem problem, TryLine command) {
        boolean isEditable =
                outcome.jobs().stream().allMatch(job -> job.file().path().isPresent());
        return mayFix
                        && isEditable
                        && !problem.changes().isEmpty()
                        && problem.remedy().isEmpty()
                ? new Step(
                        "let Nonet try the changes, and write those that help into your file",
                        command + " --fix --write")
                : new Step("fix problem " + (open.problems().indexOf(problem) + 1) + ", and try again", command);
    }

    private Step testData() {
        return new Step(
                "test its data with two requests of its API, which write and read record {n}, such as",
                recovering() + " --records 'PUT /PATH/{n} hello -> GET /PATH/{n}'");
    }

    private Step ownCheck() {
        return new Step("give it a shell command that exits with 0 if the job works", typed + " --check 'COMMAND'");
    }

    /** Empty unless the problem's group has a service. */
    private Optional<Step> asCache(Problem problem) {
        Subject subject = problem.subject();
        List<String> services = subject.service()
                .map(List::of)
                .orElseGet(() -> outcome.jobs().stream()
                        .flatMap(job -> job.model().lastingServices().stream()
                                .filter(service -> service.job().equals(subject.job())
                                        && subject.group().equals(Optional.of(service.group())))
                                .map(service -> GivenValues.hide(job.file(), service.name())))
                        .distinct()
                        .toList());
        if (services.isEmpty() || FindingType.WORK_LOST.matches(problem.finding())) {
            return Optional.empty();
        }
        TryLine command = recovering();
        for (String service : services) {
            command = command.with(TrialKeys.CACHE, service);
        }
        return Optional.of(new Step("if it is only a cache, let it lose its data", command));
    }

    /** An outage with a deeper cause than a setting should be fixed, and not accepted. */
    private Optional<Step> tolerate(Problem problem) {
        if (!problem.causes().stream().allMatch(FindingType.SETTING::matches)) {
            return Optional.empty();
        }
        if (problem.evidence().stream().allMatch(seen -> seen.details().stream().anyMatch(FindingType.RETRY::matches))
                && !typed.settings().isOn(TrialKeys.RETRY)) {
            return Optional.of(new Step(
                    "if its callers retry a failed request once, as proxies do, say so",
                    checkable().with(TrialKeys.RETRY, "true")));
        }
        // Half as much again, since outages vary from run to run.
        return problem.evidence().stream()
                .flatMap(seen -> seen.findings().stream())
                .filter(finding ->
                        FindingType.OUTAGE.matches(finding) && problem.changes().isEmpty())
                .flatMap(outage -> outage.duration().stream())
                .max(Comparator.naturalOrder())
                .map(longest -> new Step(
                        "accept an outage of this length",
                        checkable().with(TrialKeys.MAX_OUTAGE, (longest.toSeconds() * 3 / 2 + 5) + "s")));
    }

    /** The command that also accepts the downtime of a single instance, if there was any. */
    private TryLine recovering() {
        return found(FindingType.SINGLE_DOWNTIME) ? checkable().with(TrialKeys.RECOVERY, "true") : checkable();
    }

    /** The command without the writes that a server has refused, which would leave each result inconclusive. */
    private TryLine checkable() {
        return hasRefusedWrites() ? typed.with(TrialKeys.NO_WRITES, "true") : typed;
    }

    private boolean hasRefusedWrites() {
        return found(FindingType.NO_WRITES) && found(FindingType.NOT_SHOWN);
    }

    private boolean found(FindingType type) {
        return outcome.result().disturbances().stream().anyMatch(type::isIn)
                || outcome.result().otherFindings().stream().anyMatch(type::matches);
    }
}
