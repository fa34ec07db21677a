package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Waits out an outage of Consul or Vault that is longer than templates retry. Needs {@link ShortTimers}. */
final class LongOutage {

    private LongOutage() {}

    /** @param system {@code Consul} or {@code Vault} */
    static void await(Stage stage, List<LiveTemplate> templates, String system, Duration limit, String note) {
        Predicate<LiveTemplate> gaveUp = one -> one.hasNewEvent("Template failed");
        // One task that fails ends the others of its allocation.
        stage.waits.until(
                "templates have used up their retries",
                limit.plus(stage.limits.hold()),
                Waits.that(() -> !templates.isEmpty()
                        && templates.stream()
                                .allMatch(one -> gaveUp.test(one)
                                        || one.task().reload().allocation().isEnded())));
        templates.stream().collect(Collectors.groupingBy(LiveTemplate::job)).forEach((job, own) -> {
            stage.notes.found(job, Findings.note("short-timers", note));
            List<String> killed = own.stream()
                    .filter(gaveUp)
                    .map(one -> one.task().description())
                    .distinct()
                    .toList();
            if (!killed.isEmpty()) {
                stage.notes.found(
                        job,
                        Findings.failure(
                                "template-gave-up",
                                "Nomad killed %s, since a template had used up its retries, and no replacement starts without %s. Let the clients retry for ever, by client { template { %s_retry { attempts = 0 } } } in their configuration."
                                        .formatted(Phrases.some(killed), system, system.toLowerCase(Locale.ROOT))));
            } else if (own.stream().anyMatch(one -> one.isWatched() && !retriesForEver(stage, one, system))) {
                stage.notes.notShown(
                        job,
                        "its templates have not used up their retries; a block template in your clients' configuration keeps its own timers, so use --hold 7m");
            }
        });
    }

    private static boolean retriesForEver(Stage stage, LiveTemplate template, String system) {
        return stage.cluster
                        .nomad(template.client().node())
                        .agent()
                        .configuration()
                        .at("/Client/TemplateConfig/" + system + "Retry/Attempts")
                        .asInt(-1)
                == 0;
    }
}
