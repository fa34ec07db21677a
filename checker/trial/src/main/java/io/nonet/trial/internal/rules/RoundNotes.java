package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NOT_HIT;
import static io.nonet.trial.internal.finding.FindingType.SCALED_COUNT;
import static io.nonet.trial.internal.finding.FindingType.STALE_VALUE;
import static io.nonet.trial.internal.round.DisturbanceEffect.UPDATES;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.trial.internal.advice.DryRunNotes;
import io.nonet.trial.internal.advice.UnseenChanges;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.Phrases;

/** The rules that only pass on what the disturbance or the dry run has noted. */
final class RoundNotes {
    private RoundNotes() {}

    /** Passes on what a disturbance tells of itself. */
    static final class DisturbanceNote implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            JobObservation observation = facts.observation();
            if (observation instanceof JobObservation.Missed seen) {
                report.add(
                        FindingType.NOT_SHOWN,
                        "Not shown for job " + facts.job().record.id() + ": " + seen.why() + ".");
            } else if (observation instanceof JobObservation.Planned seen) {
                report.add(FindingType.PLAN, seen.words());
            } else if (observation instanceof JobObservation.Shortened seen) {
                report.add(FindingType.SHORT_TIMERS, seen.words());
            } else if (observation instanceof JobObservation.DrainedItself seen) {
                report.add(
                        FindingType.DRAIN_ON_SHUTDOWN,
                        "The restart drained " + seen.client() + ", which has drain_on_shutdown."
                                + (seen.staysIneligible() ? " It then stayed ineligible." : ""));
            } else if (observation instanceof JobObservation.PromotedByHand) {
                report.add(
                        FindingType.PROMOTED,
                        "Nonet promoted the canaries as soon as they were healthy, since the file leaves that to an operator.");
            } else if (observation instanceof JobObservation.Changed seen) {
                report.add(
                        FindingType.CHANGED_VALUE,
                        "Nonet changed " + seen.what() + " slightly. Whatever checks that value has not learnt it.");
            } else if (observation instanceof JobObservation.RenderedSilently seen) {
                String text = "The template " + seen.destination() + " has change_mode = \"noop\": task " + seen.task()
                        + " keeps the old value unless it reads the file again.";
                report.add(FindingType.STALE_VALUE, seen.template(), text);
            }
        }
    }

    /** Repeats what a dry run says of values that a task never sees, and of a count that undoes its scaling. */
    static final class FileNotes implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            GroupBlock block = facts.group.block();
            UnseenChanges.in(block).forEach(words -> report.add(STALE_VALUE, Phrases.sentence(words)));
            if (facts.impact.has(UPDATES)) {
                DryRunNotes.scaledCount(block).ifPresent(words -> report.add(SCALED_COUNT, Phrases.sentence(words)));
            }
        }
    }

    /** The disturbance hits single groups, and not this one. */
    static final class NotHit implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (facts.seen.wasSpared()) {
                report.add(NOT_HIT, "This shows little about " + facts.group + ": none of its instances was hit.");
            }
        }
    }
}
