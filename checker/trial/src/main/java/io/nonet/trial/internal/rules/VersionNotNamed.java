package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.round.DisturbanceEffect.CUTS_ALL_POWER;
import static io.nonet.trial.internal.round.DisturbanceEffect.DISCONNECTS_CLIENTS;
import static io.nonet.trial.internal.round.DisturbanceEffect.DRAINS;
import static io.nonet.trial.internal.round.DisturbanceEffect.HITS_DATACENTER;
import static io.nonet.trial.internal.round.DisturbanceEffect.TAKES_CLIENT_AWAY;
import static io.nonet.trial.internal.round.DisturbanceEffect.UPDATES;

import io.nonet.jobs.internal.mistakes.LostBehaviour;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateCall;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.JobObservation.Retries;
import io.nonet.trial.internal.round.JobObservation.Sealed;
import java.util.stream.Stream;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: the user has named no version, and the
 * group has passed by something that current versions of Nomad no longer do.
 */
final class VersionNotNamed implements Rule<GroupFacts> {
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
