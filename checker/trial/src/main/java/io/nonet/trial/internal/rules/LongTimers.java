package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.facts.Downtime;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It advises what shortens the outage of a single instance.
 * Nothing does while it depends on its client.
 */
final class LongTimers implements Rule<Downtime> {
    private static final Duration WORTH_A_CHANGE = Duration.ofMillis(2500);

    /** Nomad refuses a shorter delay. */
    private static final Duration SHORTEST_RESCHEDULE = Duration.ofSeconds(5);

    @Override
    public void check(Downtime downtime, Report report) {
        GroupFacts facts = downtime.owner;
        Group group = facts.group;
        if (!facts.hasSuffered() || downtime.waitedForItsClient) {
            return;
        }
        Duration reschedule = downtime.time(Downtime.Part.RESCHEDULE_DELAY);
        if (isLong(reschedule.minus(SHORTEST_RESCHEDULE))) {
            String why = "Replace a failed instance as soon as Nomad allows. It waited " + Phrases.seconds(reschedule);
            String lines = "reschedule {\n  delay = \"" + SHORTEST_RESCHEDULE.toSeconds() + "s\"\n}";
            report.advise(group, AdviceKind.QUICK_RESCHEDULE, why + ".", lines);
        }
        Duration restart = downtime.time(Downtime.Part.RESTART_DELAY);
        if (isLong(restart)) {
            String why = "Lower the restart delay. The task waited " + Phrases.seconds(restart)
                    + ". This helps only after a crash, and a task that keeps failing uses up its attempts sooner.";
            for (String task : downtime.restarted()) {
                report.advise(
                        group,
                        AdviceKind.QUICK_RESTART,
                        why,
                        ServiceAdvice.inTask(task, "restart {\n  delay = \"1s\"\n}"));
            }
        }
        // Beside a second instance the delay helps.
        if (isLong(downtime.time(Downtime.Part.SHUTDOWN_DELAY)) && !facts.mayHaveTwin() && !group.hasCanary()) {
            report.advise(ShutdownDelay.none(group));
        }
        if (isLong(downtime.time(Downtime.Part.STARTING)) && !facts.lackedAService()) {
            group.services()
                    .forEach(service -> service.checks().stream()
                            .filter(ServiceAdvice::mayRunMoreOften)
                            .forEach(check -> report.advise(ServiceAdvice.interval(group, service, check))));
        }
    }

    private static boolean isLong(Duration time) {
        return time.compareTo(WORTH_A_CHANGE) >= 0;
    }
}
