package io.nonet.trial.internal.disturb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.client.vault.VaultClient;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.jobs.internal.vault.Engines;
import io.nonet.jobs.internal.vault.Engines.Secret;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation.Shortened;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A disturbance that changes a value in each Vault secret that the job's templates read. */
final class ChangedSecret implements DisturbanceAction {
    private static final Pattern LOOKS_SECRET = Pattern.compile("(?i)pass|pw|secret|token|key");

    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT, DisturbanceEffect.MAKES_UP_VALUES);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(groups, ChangedSecret::readsSecrets, "no template reads a secret");
    }

    @Override
    public boolean needsShortTimers() {
        return true;
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        return SelectionReason.ofTemplate(group, TemplateBlock::readsVault, "reads a secret")
                .map(SelectionReason::toRun);
    }

    @Override
    public void run(RoundContext context) {
        ChangedValues values = new ChangedValues(context, ChangedSecret::readsSecrets);
        VaultClient vault = context.cluster.vault().client();
        Engines engines = new Engines(vault.mounts());
        for (Secret secret : values.templates.stream()
                .flatMap(one -> one.secrets(engines).stream())
                .map(Map.Entry::getKey)
                .distinct()
                .toList()) {
            ObjectNode content = secret.read(vault).orElseGet(Json::object);
            Function<String, List<LiveTemplate>> users = key -> values.templates.stream()
                    .filter(one -> one.secrets(engines).stream()
                            .filter(read -> read.getKey().equals(secret))
                            .map(read -> read.getValue().placeholders(secret.version()))
                            .anyMatch(named ->
                                    named.has(key) || named.isEmpty() || named.has(TemplateValues.PLACEHOLDER)))
                    .toList();
            content.properties().stream()
                    .map(Map.Entry::getKey)
                    .filter(key ->
                            content.path(key).isTextual() && !users.apply(key).isEmpty())
                    .min(Comparator.comparing(key -> !LOOKS_SECRET.matcher(key).find()))
                    .ifPresent(key -> values.change(
                            secret + "/" + key,
                            content.path(key).asText(),
                            users.apply(key),
                            value -> secret.write(vault, content.put(key, value))));
        }
        values.groups.forEach(group -> context.notes.saw(context.jobs.of(group), new Shortened(ShortTimers.OF_VAULT)));
        values.await();
    }

    private static boolean readsSecrets(Group group) {
        return group.block().templates().stream().anyMatch(TemplateBlock::readsVault);
    }
}
