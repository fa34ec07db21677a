package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.BAD_RELEASE;
import static io.nonet.trial.internal.finding.FindingType.BAD_RELEASE_ACCEPTED;
import static io.nonet.trial.internal.finding.FindingType.CANARY_UNUSED;
import static io.nonet.trial.internal.finding.FindingType.CANARY_USED;
import static io.nonet.trial.internal.finding.FindingType.CHANGED_PORT;
import static io.nonet.trial.internal.finding.FindingType.NOT_REVERTED;
import static io.nonet.trial.internal.finding.FindingType.PHASES;
import static io.nonet.trial.internal.finding.FindingType.REMOVED_SERVICE;
import static io.nonet.trial.internal.finding.FindingType.STOPPED_WITHOUT_DELAY;
import static io.nonet.trial.internal.round.DisturbanceEffect.GOES_BACK;

import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.scenarios.workload.Answered;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.facts.ReleaseFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.BadRelease.Outcome;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.CanaryRequests;
import io.nonet.trial.internal.round.JobObservation.Replaced;
import io.nonet.trial.internal.round.JobObservation.UnfinishedUpdate;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.Phase;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The rules about how Nomad has rolled out a new version of a job. */
final class RolloutRules {
    private RolloutRules() {}

    /** Nomad has not rolled a version out. It may give one up that has met a sealed Vault. */
    static final class StuckUpdate implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof UnfinishedUpdate seen) {
                if (seen.wasGivenUpWhileSealed()) {
                    report.add(FindingType.FAILED_UPDATE, seen.why() + ". Submit it again once Vault is unsealed.");
                } else {
                    report.add(FindingType.STUCK_UPDATE, seen.why());
                }
            }
        }
    }

    /** Tells whether canaries got requests before their promotion. */
    static final class CanaryTraffic implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof CanaryRequests seen) {
                Group group = facts.group(seen.group());
                String way = seen.through()
                        .map(balancer -> " through " + balancer.label())
                        .orElse(" from callers that ask any healthy instance");
                String text = "Before any promotion, the "
                        + (seen.canaries() == 1 ? "canary" : seen.canaries() + " canaries") + " of " + group + " got "
                        + (seen.requests() == 0 ? "no request" : MessageText.count(seen.requests(), "request")) + way
                        + ".";
                report.add(seen.requests() == 0 ? CANARY_UNUSED : CANARY_USED, group.origin(), text);
            }
        }
    }

    /** An instance stops as its own version says, whatever the one that replaces it says. */
    static final class StoppedWithoutDelay implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (!(facts.observation() instanceof Replaced old)) {
                return;
            }
            for (Group group : old.groups()) {
                boolean getsDelay = facts.round().members().all().stream()
                        .anyMatch(now -> now.id().equals(group.id()) && now.delaysShutdown());
                boolean hasFailed = facts.round().trafficOf(group).stream()
                        .anyMatch(some -> !some.requests().failed().isEmpty());
                if (!group.delaysShutdown() && group.count() > 1 && getsDelay && hasFailed) {
                    String text = "The " + (facts.job().impact.has(GOES_BACK) ? "new" : "old") + " version of " + group
                            + " has no shutdown_delay, and its instances stop as it says. That of the other version helps only once it runs.";
                    report.add(STOPPED_WITHOUT_DELAY, text);
                }
            }
        }
    }

    /** After a release, no job has a static port any more. Nonet's requests follow a service to any port, but other callers do not. */
    static final class ChangedPort implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof Replaced old
                    && !facts.job().impact.has(GOES_BACK)) {
                List<PortBlock> kept = staticPorts(facts.round().members().all());
                for (PortBlock port : staticPorts(old.chosen())) {
                    if (kept.stream().noneMatch(other -> other.number() == port.number())) {
                        String text =
                                "The new version no longer has the static port " + port.number() + " (" + port.label()
                                        + "). Callers that know that number lose the service; keep the port until they have moved.";
                        report.add(CHANGED_PORT, text);
                    }
                }
            }
        }

        private static List<PortBlock> staticPorts(List<Group> groups) {
            return groups.stream()
                    .flatMap(group -> group.block().ports().stream())
                    .filter(PortBlock::isStatic)
                    .toList();
        }
    }

    /** After a release, no job has a service any more. No request shows that, since Nonet asks only what both versions have. */
    static final class RemovedService implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof Replaced old
                    && !facts.job().impact.has(GOES_BACK)) {
                List<Lookup> kept = services(facts.round().members().all());
                for (Lookup one : services(old.chosen())) {
                    if (!kept.contains(one) && old.service().stream().allMatch(one.service()::equals)) {
                        String text =
                                "The new version no longer has the service " + one.service() + " in " + one.provider()
                                        + ". Callers that look it up find nothing; keep it until they have moved.";
                        report.add(REMOVED_SERVICE, text);
                    }
                }
            }
        }

        private static List<Lookup> services(List<Group> groups) {
            return groups.stream()
                    .flatMap(group -> group.services().stream())
                    .filter(Members::canAsk)
                    .map(ServiceProbe::lookupOf)
                    .toList();
        }
    }

    /** Nomad has accepted a bad release, or has left no old instance to serve. Its requests are judged as in any round. */
    static final class HarmfulRelease implements Rule<ReleaseFacts> {
        @Override
        public void check(ReleaseFacts facts, Report report) {
            Group group = facts.group();
            Limits limits = facts.round().limits();
            Duration down = facts.round().downFor(facts.seen()).plus(facts.computedOutage());
            boolean isSingle = facts.round().isSingle(group);
            String noneLeft = "No old instance of " + group + " is left, ";
            if (facts.release().outcome() == Outcome.ACCEPTED) {
                String text = "Nomad took the broken version of " + group
                        + " for a good one. Every instance has its defect until an operator goes back.";
                String noRemedy = " No line of the file helps: Nomad " + group.nomad()
                        + " does not look at the health of a system job's new instances.";
                report.add(BAD_RELEASE_ACCEPTED, text + (group.hasDeployments() ? "" : noRemedy));
            } else if (!facts.comesBack()) {
                report.add(NOT_REVERTED, noneLeft + "and Nomad does not go back. It is down until an operator does.");
            } else if (facts.hasLostAll() && (!isSingle || limits.exceedsMaxOutage(down))) {
                String text = noneLeft + "so it is down for " + Phrases.time(down) + ", until Nomad has gone back";
                report.add(RequestRules.Outage.of(text + (isSingle ? limits.tooLong() : "") + ".", down));
            }
        }
    }

    /** Tells what Nomad did with a bad release. */
    static final class ReleaseOutcome implements Rule<ReleaseFacts> {
        @Override
        public void check(ReleaseFacts facts, Report report) {
            BadRelease release = facts.release();
            Group group = facts.group();
            String after = Phrases.time(release.after());
            boolean isComputed = !release.computed().isZero();
            String gaveUp = isComputed
                    ? "It gives up after " + after + " at the latest, and "
                    : "It gave up after " + after + ", and ";
            String text = "For " + release.defect().version() + ", Nomad stopped "
                    + (group.count() == 1 && release.lost() == 1
                            ? "the only instance"
                            : release.lost() + " of " + MessageText.count(group.count(), "old instance"))
                    + " of " + group + ". "
                    + (release.wasPromotedByHand()
                            ? "It called the canaries healthy, so Nonet promoted them as an operator would. "
                            : "")
                    + switch (release.outcome()) {
                        case ACCEPTED -> "The rollout was complete after " + after + ".";
                        case REVERTED -> gaveUp + (isComputed ? "goes" : "went") + " back by itself.";
                        case STOPPED -> gaveUp + (isComputed ? "does" : "did") + " not go back.";
                    }
                    + (isComputed
                            ? " That time is computed from the file: Nonet failed the deployment after "
                                    + Phrases.time(release.after().minus(release.computed()))
                                    + ". To wait for it, add --hold "
                                    + (release.after().toMinutes() + 1) + "m."
                            : "")
                    + (release.outcome() == Outcome.REVERTED ? "" : " Nonet then brought the old version back.");
            report.add(BAD_RELEASE.finding(text, release.after()));
        }
    }

    /** Tells in which phases of a rollout requests failed. */
    static final class FailedPhases implements Rule<JobFacts> {
        @Override
        public void check(JobFacts job, Report report) {
            List<Phase> phases = job.record.phases();
            List<Answered> failed =
                    job.services.stream().flatMap(one -> one.failed.stream()).toList();
            if (phases.isEmpty() || failed.isEmpty()) {
                return;
            }
            Map<String, Integer> counts = new LinkedHashMap<>();
            phases.forEach(phase -> counts.put(phase.words(), 0));
            failed.forEach(request -> counts.merge(
                    phases.stream()
                            .filter(phase -> phase.begin() <= Requests.end(request))
                            .map(Phase::words)
                            .reduce("before its rollout", (earlier, later) -> later),
                    1,
                    Integer::sum));
            String text = counts.entrySet().stream()
                    .map(phase -> (phase.getValue() == 0 ? "none" : phase.getValue()) + " " + phase.getKey())
                    .collect(Collectors.joining(", ", "Failed requests: ", "."));
            report.add(PHASES, text);
        }
    }
}
