package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.KILLED_IN_SHUTDOWN;
import static io.nonet.trial.internal.round.DisturbanceEffect.CHANGES_FILE;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.AdviceKind;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a task was killed while it shut down,
 * and its replacement has crashed. It must follow {@link TaskEnded}, which finds the crash.
 */
final class KilledInShutdown implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (!facts.impact.stopsInstances()
                || facts.impact.has(CHANGES_FILE)
                || facts.lackedAService()
                || !report.has(TaskEnded.class)) {
            return;
        }
        facts.events
                .firstFailure()
                .filter(crash -> crash.is(EventType.EXIT) && facts.killed.contains(crash.task()))
                .ifPresent(crash -> {
                    String text = "Nomad killed task " + crash.task() + " after "
                            + facts.group.killTimeoutInWords(crash.task()) + ", before it had finished its shutdown.";
                    report.add(KILLED_IN_SHUTDOWN, facts.tasks.origin(crash), text);
                    facts.group
                            .longerKillTimeout(crash.task())
                            .ifPresent(line -> report.advise(
                                    facts.group,
                                    AdviceKind.KILL_TIMEOUT,
                                    "Let the task finish its shutdown. That does not help after a crash.",
                                    ServiceAdvice.inTask(crash.task(), line)));
                });
    }
}
