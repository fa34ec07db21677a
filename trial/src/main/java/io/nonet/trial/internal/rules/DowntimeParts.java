package io.nonet.trial.internal.rules;

import static io.nonet.observe.internal.FindingType.DOWNTIME;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.trial.internal.facts.Downtime;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import java.util.Comparator;
import java.util.stream.Collectors;

/** Tells what the outage of a single instance was made of. */
final class DowntimeParts implements Rule<Downtime> {
    @Override
    public void check(Downtime downtime, Report report) {
        String text = downtime.named().stream()
                .map(part -> Phrases.seconds(downtime.time(part)) + " in which " + words(part, downtime.owner))
                .collect(Collectors.joining("; ", "The outage of " + downtime.owner.group + " had ", "."));
        report.add(DOWNTIME.finding(text, downtime.down.longest()));
    }

    private static String words(Downtime.Part part, GroupFacts facts) {
        return switch (part) {
            case SHUTDOWN_DELAY -> "it ran on without being listed (shutdown_delay)";
            case STOPPING ->
                facts.killed.isEmpty() ? "its program stopped" : "Nomad waited in vain for it to stop (kill_timeout)";
            case HEARTBEAT ->
                "Nomad's servers waited for its client's heartbeat (their min_heartbeat_ttl and heartbeat_grace, which no job can change; by default 10 to 30 s)";
            case CLIENT_AWAY ->
                "it waited for " + Phrases.some(GroupRecord.clients(facts.seen.after()))
                        + ", which in reality lasts as long as that client is away";
            case RESTART_DELAY ->
                "Nomad waited before it restarted the task (restart.delay, which is 15 s unless the file sets it, and up to a quarter more)";
            case RESCHEDULE_DELAY ->
                "Nomad waited before it replaced the instance (reschedule.delay, which is 30 s unless the file sets it)";
            case PREPARING -> "Nomad cleaned up and prepared the task";
            case STARTING ->
                facts.lackedAService()
                        ? "its program started, and may have waited for a service that it needs"
                        : facts.group.checks().stream()
                                .max(Comparator.comparing(CheckBlock::interval))
                                .map(check -> "its program started and waited for its check (interval, "
                                        + Phrases.seconds(check.interval()) + ")")
                                .orElse("its program started");
            case OTHER -> "something else happened";
        };
    }
}
