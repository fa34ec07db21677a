package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.OLD_VERSION_BROKEN;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: old instances that nobody had told to
 * stop began to answer with errors once a new one had run its prestart task.
 */
final class BrokenByPrestart implements Rule<GroupFacts> {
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
        if (!errors.isEmpty() && errors.stream().allMatch(one -> Requests.end(one) >= facts.round.nanos(prestart))) {
            String text = "The old instances of " + facts.group + " failed " + Phrases.count(errors.size(), "request")
                    + " with " + errors.get(0).error().orElseThrow() + " after the prestart task " + prestart.task()
                    + " of their replacement had run.";
            report.add(OLD_VERSION_BROKEN, text);
            report.supersedes(NoWayBack.class, EarlyCheck.class, Rule.OfStore.class);
            report.supersedesAdviceOf(Rule.OfSettings.class);
        }
    }

    private static Stream<TaskEvent> ofNew(GroupFacts facts, EventType type) {
        return facts.events.of(type).filter(one -> facts.seen.before().stream().noneMatch(one::isOf));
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
