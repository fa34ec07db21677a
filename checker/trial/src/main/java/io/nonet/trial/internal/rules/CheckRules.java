package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CHECK_FAILED;
import static io.nonet.trial.internal.finding.FindingType.CHECK_RESTART;
import static io.nonet.trial.internal.finding.FindingType.EARLY_CHECK;
import static io.nonet.trial.internal.finding.FindingType.NOT_SHOWN;
import static io.nonet.trial.internal.finding.FindingType.STALE_REGISTRATION;
import static io.nonet.trial.internal.finding.FindingType.UNCHECKED_LOOKUP;
import static io.nonet.trial.internal.finding.FindingType.YOUNG_ALLOCATION;
import static io.nonet.trial.internal.round.DisturbanceEffect.FREEZES_TASK;
import static io.nonet.trial.internal.round.DisturbanceEffect.KILLS_TASK;
import static io.nonet.trial.internal.round.DisturbanceEffect.TAKES_CLIENT_AWAY;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.CheckFacts;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.CheckRecord.Run;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules about a job's health checks, and about the user's own check. */
final class CheckRules {
    private CheckRules() {}

    /** The user's check has failed. Where that is tolerated, it is only noted. */
    static final class FailedCheck implements Rule<JobFacts> {
        @Override
        public void check(JobFacts job, Report report) {
            if (job.round.check.isEmpty()) {
                return;
            }
            CheckFacts check = job.round.check.get();
            Optional<String> last = check.record().lastError();
            if (check.hadMadeUpValue()) {
                String text = "Your check fails with the value that Nonet made up, which may be right: ";
                report.add(NOT_SHOWN, text + last.orElseThrow());
                return;
            }
            List<Run> during = check.record().during();
            if (job.impact.kind() == Kind.OUTAGE && !CheckFacts.errors(during).isEmpty()) {
                report.add(CHECK_FAILED.excused(howOften(during), Optional.empty()));
            }
            last.ifPresent(error -> report.add(CHECK_FAILED, "your check failed after the disturbance: " + error));
            CheckFacts.errors(check.runs()).stream().findFirst().ifPresent(first -> {
                Duration time = check.longestFailure();
                boolean isTooLong = check.mayFail() && check.limits().isTooLong(time);
                String text = howOften(check.runs()) + ", for " + Phrases.seconds(time) + " in a row"
                        + (isTooLong ? check.limits().tooLong() : "") + ". The first time: " + first;
                boolean counts = check.hasFailedTooMuch();
                report.add(counts ? CHECK_FAILED.finding(text, time) : CHECK_FAILED.excused(text, Optional.of(time)));
            });
        }

        private static String howOften(List<Run> runs) {
            return "your check failed in " + CheckFacts.errors(runs).size() + " of " + runs.size()
                    + " runs before the jobs were back";
        }
    }

    /** In an older allocation, a {@code check_restart} would have interrupted the start of a single instance, and kept it down too long. */
    static final class InterruptedStart implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            Duration down = facts.downFor;
            if (!facts.impact.has(KILLS_TASK) || !facts.isSingle || facts.limits.isTooLong(down)) {
                return;
            }
            Duration delay = facts.group
                    .mainTasks()
                    .map(task -> task.restart().longestDelay())
                    .min(Duration::compareTo)
                    .orElse(Duration.ZERO);
            for (CheckBlock check : YoungAllocation.stillInGrace(facts).toList()) {
                Duration wasted = check.timeToRestart().orElseThrow();
                // The check fails up to one cycle after the crash, and passes up to one after the start.
                boolean interruptsTheStart = wasted.compareTo(delay) > 0
                        && wasted.plus(check.cycle()).compareTo(down) < 0;
                if (interruptsTheStart && facts.limits.isTooLong(down.plus(wasted))) {
                    String text = "Computed from the file: " + facts.group + " was down for " + Phrases.seconds(down)
                            + ". In an older allocation its check_restart interrupts that start, and it is down for at least "
                            + Phrases.seconds(down.plus(wasted));
                    report.add(RequestRules.Outage.of(text, down.plus(wasted), facts.limits));
                    report.add(CHECK_RESTART, check.origin(), YoungAllocation.grace(facts, check));
                    return;
                }
            }
        }
    }

    /** A {@code check_restart} has spared a restarted task only since its allocation was young (Nomad's issue 9431). */
    static final class YoungAllocation implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            stillInGrace(facts).filter(facts.group::outrunsARestart).findFirst().ifPresent(check -> {
                String text = "The job might fail this later, when its allocation is older. " + grace(facts, check);
                report.add(YOUNG_ALLOCATION, check.origin(), text);
            });
        }

        static Stream<CheckBlock> stillInGrace(GroupFacts facts) {
            return facts.group.block().services().stream()
                    .flatMap(service -> service.checks().stream())
                    .filter(check -> check.timeToRestart().isPresent())
                    .filter(check -> facts.events
                            .of(EventType.RESTARTING)
                            .anyMatch(one -> facts.events.isLasting(one) && isInGrace(one, check)));
        }

        private static boolean isInGrace(TaskEvent one, CheckBlock check) {
            Instant created = one.allocation().createTime();
            Instant time = one.event().time();
            return created != null
                    && time != null
                    && time.isBefore(created.plus(check.restartGrace().orElse(Duration.ZERO)));
        }

        static String grace(GroupFacts facts, CheckBlock check) {
            return "The grace of the check_restart in " + facts.group
                    + " counts from the start of the allocation, and its "
                    + Phrases.time(check.restartGrace().orElseThrow()) + " were not over."
                    + " Later, a task that has crashed gets only "
                    + Phrases.seconds(check.timeToRestart().orElseThrow())
                    + " to pass the check again. A service in the task gets its grace at each start.";
        }
    }

    /** A new instance was listed as healthy before it could answer. */
    static final class EarlyCheck implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            for (ServiceFacts service : facts.services) {
                if (facts.hasSuffered() && service.isBack() && service.unready.isPresent()) {
                    String name = service.probe.service();
                    Duration time = service.unready.get();
                    String early =
                            " before a new instance was ready: it failed requests for " + Phrases.seconds(time) + ".";
                    report.add(
                            service.hasCheck()
                                    ? EARLY_CHECK.finding(
                                            "The check of service " + name + " passed" + early
                                                    + " Let a check ask what callers ask, at their port.",
                                            time)
                                    : FindingType.MISSING_CHECK.finding(
                                            "Service " + name + " has no check, so Nomad listed it" + early, time));
                }
            }
        }
    }

    /** The group passed errors on while an instance that it looks up in Nomad started or hung. */
    static final class UncheckedLookup implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (!facts.hasSuffered()
                    || facts.failedRequests().noneMatch(one -> Requests.isAnswered(one) || Requests.hasTimedOut(one))) {
                return;
            }
            for (TemplateBlock template : facts.group.block().templates()) {
                for (Lookup lookup : template.lookups()) {
                    if (lookup.inNomad() && wasListedUnhealthy(facts, lookup)) {
                        String text = "The template " + template.destination() + " of " + facts.group
                                + " gets the instances of " + lookup.service()
                                + " from nomadService, which lists them whether their checks pass or not."
                                + " So it sent requests to one that was not ready.";
                        report.add(UNCHECKED_LOOKUP, template.origin(), text);
                        report.supersedes(EarlyCheck.class);
                        return;
                    }
                }
            }
        }

        private static boolean wasListedUnhealthy(GroupFacts facts, Lookup lookup) {
            return facts.round.record.groups().stream()
                    .filter(other -> !other.group().equals(facts.group))
                    .filter(other -> other.group().services().stream()
                            .anyMatch(one ->
                                    one.isFoundBy(lookup) && !one.checks().isEmpty()))
                    .anyMatch(other -> facts.round.events(other).have(EventType.STARTED)
                            || (facts.impact.has(FREEZES_TASK) && !other.wasSpared()));
        }
    }

    /** Requests go on failing at a client that has no instance any more, and no check tells Consul so. */
    static final class StaleRegistration implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            boolean isStale = facts.services.stream()
                    .filter(service -> service.traffic.stillFailing().isPresent() && !service.failed.isEmpty())
                    .map(service -> service.failed.getLast())
                    .anyMatch(last -> !Requests.foundNoInstance(last)
                            && GroupRecord.clients(facts.seen.after()).stream()
                                    .noneMatch(client -> last.target().startsWith(client + " ")));
            if (isStale
                    && facts.impact.has(TAKES_CLIENT_AWAY)
                    && facts.job.unhealthy().isEmpty()
                    && facts.group.checks().isEmpty()
                    && facts.group.services().stream().noneMatch(ServiceBlock::isInNomad)
                    && facts.probes().stream().allMatch(probe -> probe.through().isEmpty())) {
                report.add(
                        STALE_REGISTRATION,
                        "No service of " + facts.group
                                + " has a check, so Consul lists the old instance as healthy until Nomad deregisters it.");
                ServiceAdvice.check(facts.group, facts.probes()).ifPresent(report::advise);
            }
        }
    }

    /**
     * Only the user's check has failed while instances were replaced, and no other cause is known. So it must follow all other causes in {@code
     * Rules}.
     */
    static final class WeakCheck implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            boolean onlyTheCheck = facts.round.checkFailed()
                    && !facts.hasSuffered()
                    && facts.data.files.data().isEmpty();
            boolean wasReplaced =
                    facts.impact.stopsInstances() && facts.seen.seen().size() > facts.group.count();
            if (onlyTheCheck && wasReplaced && !facts.services.isEmpty() && !report.hasCause()) {
                ServiceFacts service = facts.services.get(0);
                String text = "Nomad took the new instances of service " + service.probe.service()
                        + " for healthy while your check failed.";
                if (service.hasCheck()) {
                    report.add(
                            EARLY_CHECK,
                            text + " If their check passed before the service was ready, let it ask what yours asks.");
                } else {
                    report.add(
                            FindingType.MISSING_CHECK, text + " The service has no check that could hold them back.");
                }
            }
        }
    }
}
