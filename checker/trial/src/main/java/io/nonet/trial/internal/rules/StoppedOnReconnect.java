package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.STOPPED_ON_RECONNECT;
import static io.nonet.trial.internal.round.DisturbanceEffect.DISCONNECTS_CLIENTS;

import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Group;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: Nomad has stopped instances that had
 * kept running while their clients were disconnected.
 */
final class StoppedOnReconnect implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        Group group = facts.group;
        if (!facts.impact.has(DISCONNECTS_CLIENTS) || !facts.hasSuffered() || group.plansForDisconnects()) {
            return;
        }
        report.add(
                STOPPED_ON_RECONNECT,
                "Nomad marked the allocations of " + group
                        + " as lost, and stopped them when their clients reconnected, before any replacement was healthy.");
        String why = "Let instances keep running when their client reconnects within this time.";
        if (group.takesDisconnectBlock()) {
            report.advise(group, AdviceKind.DISCONNECT, why, ServiceAdvice.block("disconnect", "lost_after = \"1h\""));
        } else {
            report.advise(
                    group,
                    AdviceKind.MAX_CLIENT_DISCONNECT,
                    why + " From Nomad 1.8 on, write disconnect { lost_after = \"1h\" } instead.",
                    "max_client_disconnect = \"1h\"");
        }
        report.supersedesAdviceOf(Rule.OfSettings.class);
    }
}
