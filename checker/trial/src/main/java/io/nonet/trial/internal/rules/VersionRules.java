package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.OTHER_VERSION;
import static io.nonet.trial.internal.finding.FindingType.TEMPLATE_GAVE_UP;
import static io.nonet.trial.internal.finding.FindingType.TWO_AT_ONCE;
import static io.nonet.trial.internal.round.DisturbanceEffect.CUTS_ALL_POWER;
import static io.nonet.trial.internal.round.DisturbanceEffect.DISCONNECTS_CLIENTS;
import static io.nonet.trial.internal.round.DisturbanceEffect.DRAINS;
import static io.nonet.trial.internal.round.DisturbanceEffect.ENDS_TASKS;
import static io.nonet.trial.internal.round.DisturbanceEffect.HITS_CLIENT;
import static io.nonet.trial.internal.round.DisturbanceEffect.HITS_DATACENTER;
import static io.nonet.trial.internal.round.DisturbanceEffect.TAKES_CLIENT_AWAY;
import static io.nonet.trial.internal.round.DisturbanceEffect.UPDATES;

import io.nonet.jobs.internal.mistakes.LostBehaviour;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateCall;
import io.nonet.topology.versions.internal.VersionFact;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.Retries;
import io.nonet.trial.internal.round.JobObservation.Sealed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules about behaviour that differs between versions of Nomad. */
final class VersionRules {
    private VersionRules() {}

    /** The group has met a bug that a later version of Nomad has fixed. */
    static final class FixedBug implements Rule<GroupFacts> {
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
    }

    /** The group has met something that other versions of Nomad do differently on purpose. */
    static final class OtherVersion implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            String nomad = facts.group.nomad();
            for (VersionFact change : changes(facts, report)) {
                if (!change.holdsFor(nomad)) {
                    report.add(OTHER_VERSION, "This holds for Nomad " + nomad + ". " + change.about(change.versions()));
                }
            }
        }

        private static List<VersionFact> changes(GroupFacts facts, Report report) {
            if (facts.group.isBatch()
                    && !facts.group.isSystem()
                    && facts.impact.has(DRAINS)
                    && !facts.seen.wasSpared()) {
                return List.of(VersionFacts.DROPS_DRAINED_BATCH_WORK);
            }
            return report.found(TEMPLATE_GAVE_UP)
                            && !facts.group.block().templates().isEmpty()
                    ? List.of(VersionFacts.TEMPLATES_RETRY_FOR_EVER)
                    : List.of();
        }
    }

    /** The user has named no version, and the group has passed by something that current versions of Nomad no longer do. */
    static final class VersionNotNamed implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            for (LostBehaviour lost : facts.group.mayMeet()) {
                if (!facts.seen.wasSpared() && wasMet(lost, facts)) {
                    report.supersedes(OtherVersion.class);
                    report.add(lost.gap(facts.job.id(), facts.group.name()));
                }
            }
        }

        private static boolean wasMet(LostBehaviour lost, GroupFacts facts) {
            return switch (lost) {
                case DRAINED_WORK_IS_REDONE -> facts.impact.has(DRAINS);
                case OLD_DISCONNECT_SETTINGS_WORK ->
                    !facts.impact.has(DRAINS)
                            && Stream.of(TAKES_CLIENT_AWAY, DISCONNECTS_CLIENTS, HITS_DATACENTER, CUTS_ALL_POWER)
                                    .anyMatch(facts.impact::has);
                case VAULT_LOGIN_IS_RETRIED ->
                    facts.job.observations().stream()
                            .anyMatch(seen -> seen instanceof Sealed sealed && sealed.neededToken());
                case SILENT_TEMPLATES_NEVER_FAIL ->
                    facts.job.observations().stream()
                            .anyMatch(seen -> seen instanceof Retries retries
                                    && LostBehaviour.silentTemplates(facts.group.block()).stream()
                                            .anyMatch(template -> reads(template, retries.system())));
                // With checks, a deployment is at least as careful as any stagger.
                case STAGGER_PACES_SYSTEM_UPDATE -> facts.impact.has(UPDATES) && !facts.group.awaitsChecks();
            };
        }

        private static boolean reads(TemplateBlock template, String system) {
            return switch (system) {
                case "Consul" -> template.readsConsul();
                case "Vault" -> template.readsVault();
                default ->
                    template.calls().stream()
                            .anyMatch(call -> !call.source().isConsul() && call.source() != TemplateCall.Source.VAULT);
            };
        }
    }
}
