package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.change.FailingTime;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Compares the failed requests during a rehearsed change of the agents with those during the same restarts without the change.
 *
 * @param usual for each probe, without the change
 */
record ChangeOutage(RoundContext context, Map<ServiceProbe, FailingTime> usual) {
    /** Returns the failing time for each probe, since the round began. */
    static Map<ServiceProbe, FailingTime> soFar(RoundContext context) {
        Map<ServiceProbe, FailingTime> times = new LinkedHashMap<>();
        for (Requests requests : context.setup.requestsSince(context.begin)) {
            times.put(requests.probe(), FailingTime.of(requests));
        }
        return times;
    }

    private FailingTime usualOf(ServiceProbe probe) {
        return usual.getOrDefault(probe, FailingTime.NONE);
    }

    private Optional<Map.Entry<ServiceProbe, FailingTime>> worst(Map<ServiceProbe, FailingTime> now, Duration limit) {
        return now.entrySet().stream()
                .filter(one -> one.getValue().exceeds(usualOf(one.getKey()), limit))
                .max(Comparator.comparing(one -> one.getValue().total()));
    }

    /** Words if requests have failed for longer than the user accepts. */
    Optional<String> whyTooLong() {
        return worst(soFar(context), context.limits.acceptableOutage()).map(found -> {
            FailingTime time = found.getValue();
            FailingTime before = usualOf(found.getKey());
            return "Requests to service %s fail for %s with the change (%d of %d), and %s without it; --max-outage is %s.%s"
                    .formatted(
                            found.getKey().service(),
                            Phrases.seconds(time.total()),
                            time.failed(),
                            time.all(),
                            before.failed() == 0 ? "never" : "for " + Phrases.seconds(before.total()),
                            Phrases.seconds(context.limits.acceptableOutage()),
                            context.setup.requestsSince(context.begin).stream()
                                    .filter(some -> some.probe().equals(found.getKey()))
                                    .flatMap(some -> some.failed().stream())
                                    .reduce((earlier, later) -> later)
                                    .map(last -> " The last one failed " + Requests.words(last) + ".")
                                    .orElse(""));
        });
    }

    /** When such an outage began, on the timeline. */
    Optional<Long> begin() {
        return worst(soFar(context), context.limits.acceptableOutage())
                .map(found -> found.getValue().longestBegin());
    }

    /** The longest outage that is not the jobs' own, as a sentence. */
    String words() {
        Map<ServiceProbe, FailingTime> now = soFar(context);
        if (sum(now, FailingTime::all) == 0) {
            return "Longest outage: not measured, since no service got requests.";
        }
        boolean failsAnyway = sum(usual, FailingTime::failed) > 0;
        return "Longest outage: %s (%d of %d requests failed%s)."
                .formatted(
                        worst(now, Duration.ZERO)
                                .map(found -> Phrases.seconds(found.getValue().longest()))
                                .orElse(sum(now, FailingTime::failed) == 0 ? "none" : "none from the change"),
                        sum(now, FailingTime::failed),
                        sum(now, FailingTime::all),
                        failsAnyway
                                ? ", and %d of %d in the same steps without the change"
                                        .formatted(sum(usual, FailingTime::failed), sum(usual, FailingTime::all))
                                : "");
    }

    private static int sum(Map<ServiceProbe, FailingTime> times, ToIntFunction<FailingTime> count) {
        return times.values().stream().mapToInt(count).sum();
    }
}
