package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.FAILED_REQUESTS;
import static io.nonet.trial.internal.finding.FindingType.KEPT_CONNECTIONS;
import static io.nonet.trial.internal.finding.FindingType.NOT_BACK;
import static io.nonet.trial.internal.finding.FindingType.NOT_SHOWN;
import static io.nonet.trial.internal.finding.FindingType.RETRY;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Finding;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.facts.SlowAnswers;
import io.nonet.trial.internal.facts.StopSignal;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.KeptConnection;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules about the requests that a service got during a disturbance. */
final class RequestRules {
    /** In the order of their findings. */
    static final Rule<ServiceFacts> ALL = Rule.all(
            new NoWrites(),
            new KeptConnections(),
            new Retry(),
            new NotBack(),
            new FailedRequests(),
            new Outage(),
            new UnreadyInstance(),
            new TooFewRequests());

    private RequestRules() {}

    /** A server that Nonet knows got no records. It may take connections while it serves nobody, and lose all that it has. */
    static final class NoWrites implements Rule<ServiceFacts> {
        @Override
        public void check(ServiceFacts service, Report report) {
            service.traffic.noWrites().ifPresent(why -> {
                String text = "Service " + service.probe.service() + " got no writes: " + why + ".";
                if (service.round.check.isPresent()) {
                    report.add(FindingType.NOT_COVERED, text);
                    return;
                }
                report.add(FindingType.NO_WRITES, text + " Test its data with --check, or do without by --no-writes.");
                if (!service.probe.isRequest()) {
                    String doubt = " TCP connections do not show that such a server works."
                            + " Test it with --check, or say with --no-writes that they are enough.";
                    report.add(FindingType.NOT_SHOWN, text + doubt);
                }
            });
        }
    }

    /** Tells what happened to the clients that keep their connections open. That is no failure: a pool must expect to lose one. */
    static final class KeptConnections implements Rule<ServiceFacts> {
        @Override
        public void check(ServiceFacts service, Report report) {
            List<KeptConnection> ended = service.traffic.kept().stream()
                    .filter(one -> one.end().isPresent())
                    .toList();
            if (ended.isEmpty()) {
                return;
            }
            long told = ended.stream().filter(one -> one.error().isEmpty()).count();
            long hung = ended.stream().filter(KeptConnections::hasHung).count();
            long broken = ended.size() - told - hung;
            List<String> parts = new ArrayList<>();
            if (told > 0) {
                parts.add(told + " ended in good order, after an answer that said so");
            }
            if (broken > 0) {
                parts.add("some ended with a failed request ("
                        + Phrases.some(ended.stream()
                                .filter(one -> !hasHung(one))
                                .flatMap(one -> one.error().stream())
                                .distinct()
                                .toList())
                        + "), so a caller must connect again and repeat it");
            }
            if (hung > 0) {
                parts.add(hung + " stayed open without an answer, so a caller needs a time limit of its own");
            }
            String text = "Of the connections that callers kept open to service " + service.probe.service();
            report.add(KEPT_CONNECTIONS, text + ", as pools do, " + String.join("; ", parts) + ".");
        }

        private static boolean hasHung(KeptConnection connection) {
            return connection.error().equals(Optional.of("timeout"));
        }
    }

    /** One retry would have hidden all failed requests. */
    static final class Retry implements Rule<ServiceFacts> {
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

    /** Requests still fail at the end. */
    static final class NotBack implements Rule<ServiceFacts> {
        @Override
        public void check(ServiceFacts service, Report report) {
            service.traffic.stillFailing().ifPresent(words -> {
                report.add(NOT_BACK, "Requests do not succeed again. " + words);
                report.supersedes(UnreadyInstance.class);
            });
        }
    }

    /** Requests have failed that must not. */
    static final class FailedRequests implements Rule<ServiceFacts> {
        @Override
        public void check(ServiceFacts service, Report report) {
            if (service.hasFailedTooOften) {
                add(service.requests, report);
                report.supersedes(UnreadyInstance.class);
            }
        }

        static void add(Requests requests, Report report) {
            String counts = requests.failed().size() + " of " + requests.all().size();
            String first = Requests.words(requests.failed().get(0));
            report.add(FAILED_REQUESTS, requests.probe() + ": " + counts + " requests failed, the first " + first);
        }
    }

    /** No request got an answer for too long. Rules that find an outage without requests get their finding here, too. */
    static final class Outage implements Rule<ServiceFacts> {
        @Override
        public void check(ServiceFacts service, Report report) {
            if (service.wasSilentTooLong) {
                addIfTooLong(service.requests, service.tolerance.limits, report);
                report.supersedes(UnreadyInstance.class);
            }
        }

        static void addIfTooLong(Requests requests, Limits limits, Report report) {
            if (requests.wasDownTooLong(limits)) {
                Duration time = requests.silence();
                report.add(
                        of(requests.probe() + ": no request got an answer for " + Phrases.seconds(time), time, limits));
            }
        }

        /** One that {@code --max-outage} can accept. */
        static Finding of(String text, Duration time, Limits limits) {
            return of(text + limits.tooLong(), time);
        }

        static Finding of(String text, Duration time) {
            return FindingType.OUTAGE.finding(text, time);
        }
    }

    /** A new instance has failed its requests for longer than an outage may last. */
    static final class UnreadyInstance implements Rule<ServiceFacts> {
        @Override
        public void check(ServiceFacts service, Report report) {
            if (service.wasUnreadyTooLong()) {
                Duration time = service.unready.orElseThrow();
                String text = service.probe + ": a new instance failed its requests for " + Phrases.seconds(time);
                report.add(FindingType.FAILED_REQUESTS.finding(text, time));
            }
        }
    }

    /**
     * Too few requests of a slow service were under way to show that a stop cuts none off.
     *
     * <p>That is so if an instance had fewer than three in flight. A drain or an update still passes if the {@code shutdown_delay} is longer
     * than a response takes, or if each instance was seen to finish a request after its stop signal.
     */
    static final class TooFewRequests implements Rule<ServiceFacts> {
        @Override
        public void check(ServiceFacts service, Report report) {
            boolean wasStopped = service.impact.stopsInstances() && service.impact.kind() != Kind.OUTAGE;
            if (!wasStopped
                    || !service.traffic.isPaced()
                    || !service.failed.isEmpty()
                    || !service.isBack()
                    || service.slow.isEmpty()) {
                return;
            }
            SlowAnswers slow = service.slow.get();
            for (GroupRecord seen : service.groups) {
                if (!seen.wasSpared() && !slow.showSafeStop(seen.group(), StopSignal.of(service.round, seen))) {
                    String text =
                            "Not shown for " + service.probe + ": a response takes " + Phrases.seconds(slow.answer())
                                    + ", and an instance had only "
                                    + MessageText.count(slow.fewestUnderWay(seen.group()), "request")
                                    + " under way. That is too few to tell whether a stop cuts one off."
                                    + " None can be with shutdown_delay = \""
                                    + slow.safeDelay().toSeconds() + "s\".";
                    report.add(NOT_SHOWN, text);
                }
            }
        }
    }
}
