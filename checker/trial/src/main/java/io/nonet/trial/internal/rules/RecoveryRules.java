package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.DUPLICATE_NAME;
import static io.nonet.trial.internal.finding.FindingType.LEFT_OVER;
import static io.nonet.trial.internal.finding.FindingType.REPLACED;
import static io.nonet.trial.internal.finding.FindingType.STUCK_DRAIN;
import static io.nonet.trial.internal.finding.FindingType.TWO_AT_ONCE;
import static io.nonet.trial.internal.finding.FindingType.UNHEALTHY;
import static io.nonet.trial.internal.round.DisturbanceEffect.UPDATES;

import io.nonet.client.nomad.Allocation;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.facts.RoundFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobObservation.StillThere;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The rules about whether a job got its instances back, and no more than those. */
final class RecoveryRules {
    private RecoveryRules() {}

    /** The job did not get healthy again. */
    static final class Unhealthy implements Rule<JobFacts> {
        @Override
        public void check(JobFacts job, Report report) {
            job.record.unhealthy().ifPresent(words -> report.add(UNHEALTHY, "The job did not come back: " + words));
        }
    }

    /** An outage that only health shows, since the group or its service gets no requests. */
    static final class NoHealthyInstance implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            facts.unhealthyTooLong().forEach((service, time) -> {
                String text = "service " + service + " had no healthy instance for "
                        + (time.isZero() ? "a moment" : "at least " + Phrases.seconds(time));
                report.add(
                        facts.mayBeDown(service)
                                ? RequestRules.Outage.of(text, time, facts.limits)
                                : RequestRules.Outage.of(text, time));
            });
            if (facts.wasDownTooLong()) {
                String text = facts.group + " was down for " + Phrases.seconds(facts.downFor);
                report.add(RequestRules.Outage.of(text, facts.downFor, facts.limits));
            }
        }
    }

    /** Nothing replaced the instances of a client that was away. That is no failure if Nomad had no room, or was told not to. */
    static final class NoReplacement implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof JobObservation.StillLacking seen) {
                String text = "after " + seen.waited().toSeconds() + " s without " + seen.away() + ", " + seen.lack();
                report.add(FindingType.NOT_REPLACED, text);
            } else if (facts.observation() instanceof JobObservation.Unmoved seen) {
                Group group = facts.group(seen.group());
                String state = seen.placed() == 0
                        ? "is down"
                        : "runs " + seen.placed() + " of " + group.count() + " instances";
                String meanwhile = "It " + state + " for as long as " + seen.away() + " is away.";
                if (seen.noRoom().isPresent()) {
                    String text = "There is no spare client for " + group + " ("
                            + seen.noRoom().get() + "). " + meanwhile;
                    report.add(FindingType.NO_SPARE_CLIENT, group.origin(), text);
                } else {
                    String text = "Nomad does not replace an unreachable instance of " + group + ", as its file asks. "
                            + meanwhile
                            + " If it may run elsewhere meanwhile, remove replace = false or prevent_reschedule_on_lost.";
                    report.add(FindingType.WAITS_FOR_CLIENT, group.origin(), text);
                }
            }
        }
    }

    /** A drain does not end. */
    static final class StuckDrain implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (!(facts.observation() instanceof StillThere seen)) {
                return;
            }
            Group group = facts.group(seen.group());
            String why;
            if (seen.noRoom().isPresent()) {
                why =
                        "Nomad moves the next instance once the previous replacement is healthy, but cannot place that replacement: "
                                + seen.noRoom().get()
                                + ". Leave room to drain one client: lower the count, or relax the constraints.";
            } else if (group.neverMigrates()) {
                why = "Its block migrate has max_parallel = 0; set it to 1.";
            } else {
                why = "It has not moved after " + seen.waited().toSeconds() + " s: "
                        + seen.lack().orElse("its tasks do not stop") + ".";
            }
            String text =
                    "The drain of " + seen.client() + " is stuck on " + group + ", and only a deadline would end it. ";
            report.add(STUCK_DRAIN, group.origin(), text + why);
        }
    }

    /** Nobody expects answers without power, so the time after it has a limit only if the user gave one. */
    static final class SlowPowerOn implements Rule<JobFacts> {
        @Override
        public void check(JobFacts job, Report report) {
            if (job.impact.has(DisturbanceEffect.CUTS_ALL_POWER)) {
                job.backAfter().filter(job.limits::exceedsMaxOutage).ifPresent(time -> {
                    String text = "the job was back only " + Phrases.seconds(time) + " after the power";
                    report.add(RequestRules.Outage.of(text, time, job.limits));
                });
            }
        }
    }

    /** Nomad has replaced instances in a disturbance that affects no task. */
    static final class NeedlessReplacement implements Rule<JobFacts> {
        private final Predicate<JobFacts> wasSeenToFail;

        NeedlessReplacement(Predicate<JobFacts> wasSeenToFail) {
            this.wasSeenToFail = wasSeenToFail;
        }

        @Override
        public void check(JobFacts job, Report report) {
            List<String> gone = job.record.groups().stream()
                    .flatMap(seen -> seen.before().stream().filter(old -> !seen.stillRuns(old)))
                    .map(Phrases::name)
                    .toList();
            if (job.impact.kind() == Kind.INDIRECT
                    && !gone.isEmpty()
                    && !job.record.isBatch()
                    && !wasSeenToFail.test(job)) {
                String text = "Nomad replaced " + Phrases.some(gone) + ", although the fault did not affect any task";
                report.add(REPLACED, text);
            }
        }
    }

    /** More copies of a group ran than its count. */
    static final class TwoAtOnce implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            Group group = facts.group;
            GroupRecord.Copies copies = facts.seen.copies().orElse(null);
            if (copies == null
                    || copies.longest().isZero()
                    || facts.seen.before().size() > group.count()) {
                return;
            }
            if (facts.impact.has(UPDATES) && group.count() > 1) {
                // Its instances always work side by side.
                return;
            }
            String remedy = facts.impact.has(UPDATES)
                    ? "An update with a canary does that. If they must not work at the same time, let each take a lock."
                    : "A client that has lost its servers keeps its tasks running. If they must not work at the same time, "
                            + group.howToStopAfterDisconnect();
            String text =
                    (copies.clients().size() == 2 ? "Two" : copies.clients().size()) + " copies of " + group
                            + " ran at the same time for " + Phrases.seconds(copies.longest()) + ", on "
                            + Phrases.some(new TreeSet<>(copies.clients())) + "; its count is " + group.count() + ". "
                            + remedy;
            report.add(TWO_AT_ONCE.finding(text, copies.longest()));
        }
    }

    /** Several allocations of a service job have one name. */
    static final class DuplicateName implements Rule<JobFacts> {
        private final Predicate<RoundFacts> hasFailedMidway;

        DuplicateName(Predicate<RoundFacts> hasFailedMidway) {
            this.hasFailedMidway = hasFailedMidway;
        }

        @Override
        public void check(JobFacts job, Report report) {
            List<String> names = job.groups.stream()
                    .filter(one -> !one.group.isSystem() && !one.group.isBatch())
                    .flatMap(one -> one.seen.after().stream().map(Allocation::name))
                    .sorted()
                    .toList();
            for (String name : names) {
                int times = Collections.frequency(names, name);
                if (times > 1 && !hasFailedMidway.test(job.round)) {
                    String text = "Nomad gave " + times + " allocations the name " + name
                            + ", and so the same NOMAD_ALLOC_INDEX."
                            + " That is a bug of Nomad; it matters if instances tell each other apart by it.";
                    report.add(DUPLICATE_NAME, text);
                }
            }
        }
    }

    /** Services or processes have outlived their allocations. */
    static final class LeftOver implements Rule<JobFacts> {
        @Override
        public void check(JobFacts job, Report report) {
            job.record.leftovers().forEach(words -> report.add(LEFT_OVER, words));
        }
    }
}
