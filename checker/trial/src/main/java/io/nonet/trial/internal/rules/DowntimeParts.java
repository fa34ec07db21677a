package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.DOWNTIME;

import io.nonet.trial.internal.facts.Downtime;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import java.util.stream.Collectors;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It tells what the outage of a single instance was made of. */
final class DowntimeParts implements Rule<Downtime> {
    @Override
    public void check(Downtime downtime, Report report) {
        String text = downtime.named().stream()
                .map(part -> words(part, downtime.owner) + " " + Phrases.seconds(downtime.time(part)))
                .collect(Collectors.joining(", ", "Downtime of " + downtime.owner.group + ": ", "."));
        report.add(DOWNTIME.finding(text, downtime.down.longest()));
    }

    private static String words(Downtime.Part part, GroupFacts facts) {
        return switch (part) {
            case SHUTDOWN_DELAY -> "shutdown_delay";
            case STOPPING -> facts.killed.isEmpty() ? "shutdown" : "kill_timeout";
            case HEARTBEAT -> "missed heartbeat (the servers' min_heartbeat_ttl and heartbeat_grace)";
            case CLIENT_AWAY ->
                "waiting for " + Phrases.some(GroupRecord.clients(facts.seen.after())) + " (as long as that is away)";
            case RESTART_DELAY -> "restart.delay";
            case RESCHEDULE_DELAY -> "reschedule.delay";
            case PREPARING -> "task setup";
            case STARTING ->
                facts.lackedAService()
                        ? "startup and waiting for a dependency"
                        : facts.group.checks().isEmpty() ? "startup" : "startup and check interval";
            case OTHER -> "other";
        };
    }
}
