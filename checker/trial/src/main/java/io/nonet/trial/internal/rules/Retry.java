package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.RETRY;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.round.Kind;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: one retry would have hidden all failed
 * requests.
 */
final class Retry implements Rule<ServiceFacts> {
    @Override
    public void check(ServiceFacts service, Report report) {
        boolean retries = service.tolerance.limits.retries();
        boolean matters = (service.hasFailedTooOften && !hasCrashed(service) && !isBehindTraefik(service))
                || (retries && service.impact.kind() != Kind.OUTAGE);
        int failed = service.failed.size();
        if (matters && failed > 0 && service.failed.stream().allMatch(service.requests::retryHides)) {
            String text = service.probe + ": one retry would have hidden "
                    + (failed == 1 ? "the failed request" : "all " + failed + " failed requests")
                    + ", since the next request succeeded."
                    + (retries ? "" : " If your callers try again, as proxies do, say so with --retry.");
            report.add(RETRY, text);
        }
    }

    /** A retry would only hide that. */
    private static boolean hasCrashed(ServiceFacts service) {
        return service.groups.stream()
                .map(service.round::events)
                .anyMatch(events -> events.firstFailure().isPresent() || events.have(EventType.RESTART_SIGNALED));
    }

    /** Traefik sends far more requests to a stopped instance than Nonet's own clients do, and by default repeats none. */
    private static boolean isBehindTraefik(ServiceFacts service) {
        return service.probe.registrations().stream().anyMatch(ServiceBlock::isBehindTraefik);
    }
}
