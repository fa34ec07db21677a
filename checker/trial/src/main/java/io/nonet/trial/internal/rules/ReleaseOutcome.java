package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.BAD_RELEASE;

import io.nonet.trial.internal.facts.ReleaseFacts;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.BadRelease.Outcome;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It tells what Nomad did with a bad release. */
final class ReleaseOutcome implements Rule<ReleaseFacts> {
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
                        : release.lost() + " of " + Phrases.count(group.count(), "old instance"))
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
