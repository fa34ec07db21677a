package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.GROUPS_UPDATED_TOGETHER;
import static io.nonet.trial.internal.finding.FindingType.OLD_VERSION_BROKEN;
import static io.nonet.trial.internal.finding.FindingType.SYSTEM_UPDATE;
import static io.nonet.trial.internal.round.DisturbanceEffect.GOES_BACK;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.scenarios.workload.Answered;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.Span;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules that explain why requests have failed during an update. */
final class UpdateCauses {
    private UpdateCauses() {}

    /** An update of a system job has taken all instances down. */
    static final class SystemUpdate implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            boolean wereAllDown = facts.group.count() > 1 && facts.seen.down().isPresent();
            if (facts.hasSufferedInAnUpdate() && !facts.group.hasDeployments() && wereAllDown) {
                String text = "All instances of " + facts.group + " were down together. Nomad " + facts.group.nomad()
                        + " does not wait for the health of a system job."
                        + " It goes by max_parallel and stagger in the job's own block update alone.";
                report.add(SYSTEM_UPDATE, text);
            }
        }
    }

    /** Groups that share a service were down together in an update. */
    static final class GroupsUpdatedTogether implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (!facts.hasSufferedInAnUpdate() || facts.seen.down().isEmpty()) {
                return;
            }
            Span own = facts.seen.down().get();
            List<Group> together = facts.members().stream()
                    .filter(facts.job.groups()::contains)
                    .filter(other -> other.down().stream()
                            .anyMatch(span -> span.first() <= own.last() && own.first() <= span.last()))
                    .map(GroupRecord::group)
                    .toList();
            if (together.size() > 1) {
                String text = "Nomad updated the groups "
                        + Phrases.some(together.stream().map(Group::name).toList())
                        + " at the same time, so they were down together. They share a service, but max_parallel"
                        + " counts only within a group.";
                report.add(GROUPS_UPDATED_TOGETHER, together.get(0).origin(), text);
                report.supersedes(
                        BrokenByPrestart.class, NoWayBack.class, CheckRules.EarlyCheck.class, Rule.OfStore.class);
                report.supersedesAdviceOf(Rule.OfSettings.class);
            }
        }
    }

    /** Old instances that nobody had told to stop began to answer with errors once a new one had run its prestart task. */
    static final class BrokenByPrestart implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            // A quick task may have done its work before Nomad reports its start.
            TaskEvent prestart = ofNew(facts, EventType.TASK_SETUP)
                    .filter(one -> facts.group.task(one.task()).stream()
                            .anyMatch(task -> task.hook().equals("prestart") && !task.lasts()))
                    .findFirst()
                    .orElse(null);
            if (prestart == null
                    || !facts.hasSufferedInAnUpdate()
                    || facts.round.record.timeZero().isEmpty()) {
                return;
            }
            Set<String> old = oldTargets(facts);
            List<Answered> errors = facts.failedRequests()
                    .filter(one -> Requests.isAnswered(one) && old.contains(one.target()) && !wasToldToStop(facts, one))
                    .toList();
            if (!errors.isEmpty()
                    && errors.stream().allMatch(one -> Requests.end(one) >= facts.round.nanos(prestart))) {
                String text = "The old instances of " + facts.group + " failed "
                        + MessageText.count(errors.size(), "request")
                        + " with " + errors.get(0).error().orElseThrow() + " after the prestart task " + prestart.task()
                        + " of their replacement had run.";
                report.add(OLD_VERSION_BROKEN, text);
                report.supersedes(NoWayBack.class, CheckRules.EarlyCheck.class, Rule.OfStore.class);
                report.supersedesAdviceOf(Rule.OfSettings.class);
            }
        }

        private static Stream<TaskEvent> ofNew(GroupFacts facts, EventType type) {
            return facts.events
                    .of(type)
                    .filter(one -> facts.seen.before().stream().noneMatch(one::isOf));
        }

        /** Returns the targets that had answered before any new instance had started. */
        private static Set<String> oldTargets(GroupFacts facts) {
            long firstStart = ofNew(facts, EventType.STARTED)
                    .filter(facts.events::isLasting)
                    .mapToLong(facts.round::nanos)
                    .reduce(Long.MAX_VALUE, Math::min);
            return facts.services.stream()
                    .flatMap(service -> service.requests.all().stream())
                    .filter(one -> !one.isFailure() && one.startNanos() < firstStart)
                    .map(Answered::target)
                    .collect(Collectors.toSet());
        }

        /** Whether all old instances on its client were. With a static port, a replacement has the address of the one before it. */
        private static boolean wasToldToStop(GroupFacts facts, Answered request) {
            return facts.seen.before().stream()
                    .filter(old -> request.target().startsWith(old.nodeName() + " "))
                    .allMatch(old -> facts.events
                            .of(EventType.KILLING)
                            .anyMatch(one -> one.isOf(old) && facts.round.nanos(one) < Requests.end(request)));
        }
    }

    /** After a rollback, the old version fails the requests that it had answered before the release. */
    static final class NoWayBack implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            Optional<String> error = facts.services.stream()
                    .filter(service -> !service.isBack())
                    .flatMap(service -> service.failed.stream())
                    .reduce((earlier, later) -> later)
                    .filter(Requests::isAnswered)
                    .flatMap(Answered::error);
            if (facts.hasSufferedInAnUpdate() && facts.impact.has(GOES_BACK) && error.isPresent()) {
                String text = "The old version of " + facts.group + " worked before the release, and now answers with "
                        + error.get()
                        + ". The new one has changed something that outlasts it, such as the schema of a database.";
                report.add(OLD_VERSION_BROKEN, text);
                report.supersedes(CheckRules.EarlyCheck.class, Rule.OfStore.class);
                report.supersedesAdviceOf(Rule.OfSettings.class);
            }
        }
    }
}
