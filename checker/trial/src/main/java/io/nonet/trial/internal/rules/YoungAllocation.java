package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.YOUNG_ALLOCATION;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a {@code check_restart} has spared a
 * restarted task only since its allocation was young (Nomad's issue 9431).
 */
final class YoungAllocation implements Rule<GroupFacts> {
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
