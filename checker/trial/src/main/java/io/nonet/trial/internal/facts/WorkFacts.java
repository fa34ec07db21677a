package io.nonet.trial.internal.facts;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.round.Kind;
import java.util.Collections;
import java.util.List;

/** Counts how often a group of a batch job has begun and finished its work during a disturbance. */
public record WorkFacts(GroupFacts owner, TaskEvents events, long begun, long finished) {
    public static List<WorkFacts> of(GroupFacts facts) {
        TaskEvents events = TaskEvents.since(facts.group, List.of(), facts.seen.seen());
        List<String> tasks = facts.group.mainTasks().map(TaskBlock::name).toList();
        List<String> starts = events.of(EventType.STARTED).map(TaskEvent::task).toList();
        long begun = tasks.stream()
                .mapToLong(task -> Collections.frequency(starts, task))
                .max()
                .orElse(0);
        long finished = facts.seen.seen().stream()
                .filter(run -> tasks.stream().allMatch(task -> hasFinished(events, run, task)))
                .count();
        return List.of(new WorkFacts(facts, events, begun, finished));
    }

    /** A program that is told to stop may exit with 0, too. */
    private static boolean hasFinished(TaskEvents events, Allocation run, String task) {
        return events.all().stream()
                .filter(one -> one.isOf(run) && one.task().equals(task))
                .anyMatch(one -> (one.is(EventType.CLEAN_EXIT) && !one.wasAsked())
                        || (one.is(EventType.LEADER_DEAD) && run.clientStatus().equals("complete")));
    }

    public int count() {
        return owner.group.count();
    }

    /** Whether the disturbance affects no task. */
    public boolean isIndirect() {
        return owner.impact.kind() == Kind.INDIRECT;
    }

    public String summary() {
        return "The work of " + owner.group + " was begun " + MessageText.count(begun, "time") + " and finished "
                + MessageText.count(finished, "time") + "; its count is " + count() + ".";
    }
}
