package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.change.FailingTime;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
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

    /** A line for each service whose requests still fail, and then for each whose requests have failed for longer than the user accepts. */
    Optional<String> whyTooLong() {
        List<String> lines = context.setup.requestsSince(context.begin).stream()
                .filter(some -> lasts(some.probe())
                        || FailingTime.of(some).exceeds(usualOf(some.probe()), context.limits.acceptableOutage()))
                .sorted(Comparator.comparing(some -> !lasts(some.probe())))
                .filter(some -> !some.failed().isEmpty())
                .map(this::words)
                .toList();
        return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", lines));
    }

    private boolean lasts(ServiceProbe probe) {
        return context.notes.failing().containsKey(probe);
    }

    private String words(Requests requests) {
        FailingTime time = FailingTime.of(requests);
        FailingTime before = usualOf(requests.probe());
        String without = before.failed() == 0 ? "never" : "for " + Phrases.seconds(before.total());
        if (lasts(requests.probe())) {
            return "Requests to service %s still fail with the change, after %s of failures (%d of %d). Without it they %s."
                    .formatted(
                            requests.probe().service(),
                            Phrases.seconds(time.total()),
                            time.failed(),
                            time.all(),
                            before.failed() == 0 ? "never fail" : "fail " + without);
        }
        return "Requests to service %s fail for %s with the change (%d of %d), and %s without it; --max-outage is %s. The last one failed %s."
                .formatted(
                        requests.probe().service(),
                        Phrases.seconds(time.total()),
                        time.failed(),
                        time.all(),
                        without,
                        Phrases.seconds(context.limits.acceptableOutage()),
                        Requests.words(requests.failed().getLast()));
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
        if (!context.notes.failing().isEmpty()) {
            return "Longest outage: it did not end (%d of %d requests had failed when Nonet stopped waiting)."
                    .formatted(sum(now, FailingTime::failed), sum(now, FailingTime::all));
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
