package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.OTHER_VERSION;
import static io.nonet.trial.internal.finding.FindingType.TEMPLATE_GAVE_UP;
import static io.nonet.trial.internal.finding.FindingType.TWO_AT_ONCE;
import static io.nonet.trial.internal.round.DisturbanceEffect.CUTS_ALL_POWER;
import static io.nonet.trial.internal.round.DisturbanceEffect.DISCONNECTS_CLIENTS;
import static io.nonet.trial.internal.round.DisturbanceEffect.DRAINS;
import static io.nonet.trial.internal.round.DisturbanceEffect.ENDS_TASKS;
import static io.nonet.trial.internal.round.DisturbanceEffect.HITS_CLIENT;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.topology.versions.internal.VersionFact;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.round.Group;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: the group has met something that other
 * versions of Nomad do differently.
 */
final class OtherVersion implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        String nomad = facts.group.nomad();
        for (VersionFact bug : bugs(facts, report)) {
            if (bug.holdsFor(nomad)) {
                report.add(
                        OTHER_VERSION,
                        bug.about(nomad) + " Nomad " + bug.versions().replaceFirst(".*< ", "")
                                + " has fixed that, so try your own version with --nomad.");
            }
        }
        for (VersionFact change : changes(facts, report)) {
            if (!change.holdsFor(nomad)) {
                report.add(OTHER_VERSION, "This holds for Nomad " + nomad + ". " + change.about(change.versions()));
            }
        }
    }

    private static List<VersionFact> bugs(GroupFacts facts, Report report) {
        Group group = facts.group;
        Optional<String> failed = facts.events.firstFailure().map(TaskEvent::task);
        boolean missedHeartbeats =
                Stream.of(HITS_CLIENT, DISCONNECTS_CLIENTS, CUTS_ALL_POWER).anyMatch(facts.impact::has)
                        && !facts.impact.has(DRAINS);
        Map<VersionFact, Boolean> met = new LinkedHashMap<>();
        met.put(
                VersionFacts.POSTSTOP_GETS_NO_TOKEN,
                facts.events
                        .of(EventType.NO_VAULT_TOKEN)
                        .flatMap(one -> group.task(one.task()).stream())
                        .anyMatch(task -> task.hook().equals("poststop")));
        met.put(
                VersionFacts.ENVOY_FAILS_AFTER_REBOOT,
                facts.impact.has(ENDS_TASKS)
                        && missedHeartbeats
                        && group.block().proxies().stream()
                                .anyMatch(proxy -> failed.equals(Optional.of(proxy.taskName()))));
        met.put(
                VersionFacts.SCRIPT_FAILS_AFTER_RESTART,
                facts.events.have(EventType.SCRIPT_WITHOUT_TASK) && missedHeartbeats);
        met.put(VersionFacts.KEEPS_STALE_LEASES, facts.events.have(EventType.STALE_LEASE));
        met.put(
                VersionFacts.DISCONNECTED_STOP_HANGS,
                missedHeartbeats
                        && !group.stopsAfterDisconnect().isZero()
                        && report.found(TWO_AT_ONCE)
                        && facts.round.record.groups().stream()
                                        .filter(one -> !one.group()
                                                .stopsAfterDisconnect()
                                                .isZero())
                                        .mapToInt(one -> one.group().count())
                                        .sum()
                                > 1);
        met.put(
                VersionFacts.SERVICES_STAY_DELETED,
                missedHeartbeats
                        && facts.job.unhealthy().isPresent()
                        && failed.isEmpty()
                        && group.services().stream().anyMatch(ServiceBlock::isInNomad));
        met.put(VersionFacts.EARLY_SIGNAL_FAILS, facts.events.have(EventType.FAILED_SIGNAL));
        return met.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<VersionFact> changes(GroupFacts facts, Report report) {
        if (facts.group.isBatch() && !facts.group.isSystem() && facts.impact.has(DRAINS) && !facts.seen.wasSpared()) {
            return List.of(VersionFacts.DROPS_DRAINED_BATCH_WORK);
        }
        return report.found(TEMPLATE_GAVE_UP)
                        && !facts.group.block().templates().isEmpty()
                ? List.of(VersionFacts.TEMPLATES_RETRY_FOR_EVER)
                : List.of();
    }
}
