package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobRecord;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The events and the output of a group's tasks during a disturbance, for the verdict's rules.
 *
 * @param output the last lines of the {@linkplain TaskEvents#firstFailure first task that failed}
 * @param injected the events that Nonet has brought about, and that are therefore no causes
 */
public record TaskFacts(TaskEvents events, List<String> output, Set<EventType> injected) {
    static TaskFacts of(Impact impact, JobRecord job, GroupRecord seen, TaskEvents events) {
        boolean isBroken = job.badReleaseOf(seen.group()).isPresent();
        Set<EventType> injected = EnumSet.noneOf(EventType.class);
        if (impact.has(DisturbanceEffect.ENDS_TASKS) && job.unhealthy().isEmpty()) {
            injected.add(EventType.EXIT);
        }
        if (isBroken || impact.has(DisturbanceEffect.USES_UP_ATTEMPTS) || job.lackedAnArtifact()) {
            injected.addAll(Set.of(EventType.EXIT, EventType.NOT_RESTARTING));
        }
        // A hang explains one restart of each task.
        List<String> restarted =
                events.of(EventType.CHECK_RESTART).map(TaskEvent::subject).toList();
        if (isBroken
                || (impact.has(DisturbanceEffect.FREEZES_TASK)
                        && Set.copyOf(restarted).size() == restarted.size())) {
            injected.add(EventType.CHECK_RESTART);
        }
        return new TaskFacts(events, seen.output(), Set.copyOf(injected));
    }

    public Group group() {
        return events.group();
    }

    /** The first failure of a task, if it is of this type. */
    public Optional<TaskEvent> failedBy(EventType type) {
        return events.firstFailure().filter(one -> one.is(type));
    }

    /** The block of the event's task, which tells a cause from the same one in another task. */
    public Origin origin(TaskEvent one) {
        return group().task(one.task()).map(TaskBlock::origin).orElse(group().origin());
    }
}
