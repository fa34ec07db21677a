package io.nonet.trial.internal.disturb;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.JobObservation.Retries;
import io.nonet.trial.internal.round.JobObservation.Shortened;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** Waits through an outage of Consul, Nomad or Vault until the jobs' templates have used up their retries. Needs {@link ShortTimers}. */
final class LongOutage {

    /** {@code DefaultRetryAttempts} of consul-template. */
    private static final int USUAL_ATTEMPTS = 12;

    private static final Duration LONGEST_RETRIES = Duration.ofMinutes(5);

    private LongOutage() {}

    /** @param system {@code Consul} or {@code Vault} */
    static void await(RoundContext context, List<LiveTemplate> templates, String system, Duration limit, String note) {

        // One task that fails ends the others of its allocation.
        context.waits.until(
                "templates have used up their retries",
                limit.plus(moreRetries(context, templates, system)).plus(context.limits.hold()),
                Waits.that(() -> !templates.isEmpty()
                        && templates.stream()
                                .allMatch(one -> gaveUp(one)
                                        || one.task().reload().allocation().isEnded())));
        note(context, templates, system, note);
    }

    private static boolean gaveUp(LiveTemplate template) {
        return template.hasNewEvent(EventType.TEMPLATE_FAILED);
    }

    /** Notes what has become of the templates. */
    static void note(RoundContext context, List<LiveTemplate> templates, String system, String note) {
        templates.stream().collect(Collectors.groupingBy(LiveTemplate::job)).forEach((job, own) -> {
            context.notes.saw(job, new Shortened(note));
            List<String> killed = own.stream()
                    .filter(LongOutage::gaveUp)
                    .map(one -> one.task().description())
                    .distinct()
                    .toList();
            boolean hasRetriesLeft = killed.isEmpty()
                    && own.stream().anyMatch(one -> one.isWatched() && attempts(context, one, system) != 0);
            context.notes.saw(job, new Retries(system, killed, hasRetriesLeft));
        });
    }

    /** Returns the time for the attempts that the clients have beyond the usual ones. Beyond the limit the result says that retries are left. */
    static Duration moreRetries(RoundContext context, List<LiveTemplate> templates, String system) {
        int most = templates.stream()
                .mapToInt(one -> attempts(context, one, system))
                .reduce(USUAL_ATTEMPTS, Math::max);
        // Vault's own client repeats each attempt.
        Duration each = system.equals("Vault") ? Duration.ofSeconds(6) : Duration.ofMillis(400);
        return Collections.min(List.of(each.multipliedBy((long) most - USUAL_ATTEMPTS), LONGEST_RETRIES));
    }

    /** Zero for no limit. */
    private static int attempts(RoundContext context, LiveTemplate template, String system) {
        return context.cluster
                .nomad(template.client().node())
                .agent()
                .configuration()
                .at("/Client/TemplateConfig/" + system + "Retry/Attempts")
                .asInt(USUAL_ATTEMPTS);
    }
}
