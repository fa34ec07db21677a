package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.DEPENDENCY;
import static io.nonet.trial.internal.finding.FindingType.NOT_SHOWN;
import static io.nonet.trial.internal.finding.FindingType.NO_ARTIFACT;
import static io.nonet.trial.internal.finding.FindingType.WAITS_FOR_DEPENDENCY;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Finding;
import io.nonet.trial.internal.facts.CallFacts;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobObservation.Conduct;
import io.nonet.trial.internal.round.JobObservation.Retries;
import io.nonet.trial.internal.round.JobObservation.Sealed;
import io.nonet.trial.internal.round.JobObservation.WithoutConsul;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The rules about a job that has lost something it depends on: Consul, Vault, the server of an artifact, or another service. */
final class DependencyRules {
    private DependencyRules() {}

    /** A template has used up its retries in a long outage. */
    static final class TemplateGaveUp implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (!(facts.observation() instanceof Retries seen)) {
                return;
            }
            if (!seen.killed().isEmpty()) {
                String text = "Nomad killed " + Phrases.some(seen.killed())
                        + ", since a template had used up its retries, and no replacement starts while " + seen.system()
                        + (seen.system().equals("Nomad") ? "'s servers are" : " is") + " down";
                String cause = "By default a template retries " + seen.system()
                        + " for about 5 min. To retry for ever, set client { template { "
                        + seen.system().toLowerCase(Locale.ROOT)
                        + "_retry { attempts = 0 } } } in the clients' configuration.";
                report.add(FindingType.TEMPLATE_GAVE_UP, text + ".");
                report.add(FindingType.LIMITED_RETRIES, cause);
            } else if (seen.hasRetriesLeft()) {
                String why =
                        "its templates have not used up their retries; a block template in your clients' configuration"
                                + " keeps its own timers, so use --hold 7m.";
                report.add(
                        FindingType.NOT_SHOWN,
                        "Not shown for job " + facts.job().record.id() + ": " + why);
            }
        }
    }

    /** Requests failed while Consul was down. Later ones do not count: when it returns, it lists no instance until their checks have run. */
    static final class NeedsConsul implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof WithoutConsul time) {
                for (ServiceFacts service : facts.job().services) {
                    Requests requests = service.requests.within(time.from(), time.to());
                    if (!requests.failed().isEmpty()) {
                        RequestRules.FailedRequests.add(requests, report);
                    }
                    RequestRules.Outage.addIfTooLong(requests, facts.job().limits, report);
                }
            }
        }
    }

    /** Tells what a sealed Vault does to new instances. */
    static final class NoToken implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (!(facts.observation() instanceof Sealed seen)) {
                return;
            }
            if (!seen.neededToken()) {
                String text = "The seal was not shown to matter: no new instance of job "
                        + facts.job().record.id();
                report.add(FindingType.NOT_SHOWN, text + " needed a token meanwhile.");
                return;
            }
            String consequence = seen.wereKilled()
                    ? "Nomad kills new instances whose login to the sealed Vault fails. What was down meanwhile stays so after it is"
                            + " unsealed, until the block reschedule replaces it; system jobs have none"
                    : "New instances cannot start while Vault is sealed. What was down meanwhile stays so until it is unsealed";
            report.add(FindingType.NO_TOKEN, consequence + ". --hold seals it for longer.");
        }
    }

    /** No instance can start without the server of its artifact. Those that run must go on answering. */
    static final class MissingArtifact implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof JobObservation.NoArtifact seen) {
                Group group = facts.group(seen.group());
                boolean isSingle = facts.round().isSingle(group);
                String text = "While the artifact source of task " + seen.task() + " is down, no instance of " + group
                        + " can start. ";
                String rest = isSingle
                        ? "If its only one is replaced meanwhile, it is down for as long."
                        : "Running instances are not affected.";
                report.add(NO_ARTIFACT, group.origin(), text + rest);
                if (!isSingle) {
                    for (Traffic some : facts.round().trafficOf(group)) {
                        RequestRules.Outage.addIfTooLong(
                                some.requests().within(seen.from(), seen.to()), facts.job().limits, report);
                    }
                }
            }
        }
    }

    /** A group must go on answering while its calls to a service are broken, and so must the groups that call it. */
    static final class DependencyFailure implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof JobObservation.MissedCalls seen) {
                report.add(notShown(facts.group(seen.group()), seen.service(), seen.why()));
            } else if (facts.observation() instanceof JobObservation.BrokenCalls seen) {
                CallFacts calls = new CallFacts(facts.round(), seen);
                String job = facts.job().record.id();
                for (Conduct other : seen.callers()) {
                    // If the first has failed, whatever the others suffer follows from that.
                    if (other.job().equals(job) && calls.hasFailed(other) && !calls.hasFailed(calls.first())) {
                        report.add(DEPENDENCY, calls.group(other).origin(), calls.sentence(other));
                    }
                }
                if (calls.first().job().equals(job)) {
                    checkFirst(calls, seen.service(), report);
                }
            }
        }

        private static void checkFirst(CallFacts calls, String service, Report report) {
            Conduct first = calls.first();
            Group group = calls.group(first);
            if (!calls.hasFailed(first)) {
                Finding passed = about(group, service, DEPENDENCY.excused(calls.sentence(first), Optional.empty()));
                report.add(calls.whyNotShown()
                        .map(why -> notShown(group, service, why))
                        .orElse(passed));
                return;
            }
            report.add(about(group, service, DEPENDENCY.finding(calls.sentence(first))));
            if (first.unanswered() > 0) {
                String cause = first.wasUnlisted()
                        ? "No instance of " + group + " stayed healthy without " + service
                                + (group.checks().isEmpty()
                                        ? ". Let it keep running while that is away."
                                        : ". Let its check ask only for the instance itself.")
                        : "With all retries, " + group + " waits for " + service + " longer than the "
                                + Phrases.seconds(calls.round().limits().requestTimeout())
                                + " that its own callers wait (--request-timeout).";
                report.add(WAITS_FOR_DEPENDENCY, group.origin(), cause);
            }
        }

        private static Finding notShown(Group caller, String service, String why) {
            String text = "Not shown for the calls of " + caller + " to service " + service + ": " + why + ".";
            return about(caller, service, NOT_SHOWN.finding(text));
        }

        /** A finding with its call, from which the report draws its graph. */
        private static Finding about(Group caller, String service, Finding finding) {
            String name = caller.services().stream()
                    .map(ServiceBlock::name)
                    .findFirst()
                    .orElse(caller.job() + "/" + caller.name());
            Finding withCall = new Finding(
                    finding.id(),
                    finding.kind(),
                    finding.text(),
                    finding.duration(),
                    Optional.of(new Finding.Call(name, service)),
                    Optional.empty(),
                    Optional.empty());
            return Findings.at(List.of(caller), caller.origin(), withCall);
        }
    }
}
