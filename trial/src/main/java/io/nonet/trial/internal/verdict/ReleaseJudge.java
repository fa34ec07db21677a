package io.nonet.trial.internal.verdict;

import io.nonet.jobs.internal.model.Strategy;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.BadRelease.Defect;
import io.nonet.trial.internal.round.BadRelease.Outcome;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges what Nomad did with a bad release of one group. Its requests are judged as in any round. */
record ReleaseJudge(RoundRecord round, GroupRecord seen, BadRelease release) {

    List<Finding> findings() {
        return Stream.concat(failure().stream(), Stream.of(FindingType.BAD_RELEASE.finding(story(), release.after())))
                .toList();
    }

    private Group group() {
        return seen.group();
    }

    /** Whether no old instance was left to serve the group's users. */
    boolean hasLostAll() {
        return release.lost() >= group().count()
                && (group().services().isEmpty()
                        || group().services().stream()
                                .anyMatch(service -> round.instances(service.name()) == group().count()));
    }

    /** Whether the old version would serve again without an operator. */
    boolean comesBack() {
        return release.outcome() == Outcome.REVERTED || (release.outcome() == Outcome.STOPPED && !hasLostAll());
    }

    /** Whether the group has failed in a way that its file alone decides, so that no trouble of the cluster explains it. */
    boolean failsByItsFile() {
        Strategy update = group().block().update();
        if (release.outcome() == Outcome.ACCEPTED) {
            boolean looksTooBriefly =
                    update.minHealthyTime().orElse(Strategy.MIN_HEALTHY_TIME).compareTo(BadRelease.LIFETIME) < 0;
            return !group().hasDeployments()
                    || (release.defect() == Defect.NEVER_PASSES && !group().awaitsChecks())
                    || (release.defect() == Defect.DIES && looksTooBriefly);
        }
        boolean stopsAllAtOnce =
                update.canary().orElse(0) == 0 && update.maxParallel().orElse(1) >= group().count();
        return !comesBack() && stopsAllAtOnce && !group().revertsByItself();
    }

    /** By how much the group's outage would have been longer if Nonet had waited for Nomad's deadline. */
    Duration computedOutage() {
        return hasLostAll() ? release.computed() : Duration.ZERO;
    }

    private Optional<Finding> failure() {
        if (release.outcome() == Outcome.ACCEPTED) {
            return Optional.of(FindingType.BAD_RELEASE_ACCEPTED.finding("Nomad took the broken version of " + group()
                    + " for a good one. Every instance has its defect until an operator goes back."
                    + (group().hasDeployments()
                            ? ""
                            : " No line of the file helps: Nomad " + group().nomad()
                                    + " does not look at the health of a system job's new instances.")));
        }
        if (!comesBack()) {
            return Optional.of(FindingType.NOT_REVERTED.finding("No old instance of " + group()
                    + " is left, and Nomad does not go back. It is down until an operator does."));
        }
        Duration down = round.downFor(seen).plus(computedOutage());
        boolean isAccepted = round.isSingle(group())
                && round.limits()
                        .maxOutage()
                        .map(limit -> down.compareTo(limit) <= 0)
                        .orElse(true);
        return Optional.of(FindingType.OUTAGE.finding(
                        "No old instance of " + group() + " is left, so it is down for " + Phrases.time(down)
                                + ", until Nomad has gone back"
                                + (round.isSingle(group()) ? round.limits().tooLong() : "") + ".",
                        down))
                .filter(any -> hasLostAll() && !isAccepted);
    }

    private String story() {
        String after = Phrases.time(release.after());
        boolean isComputed = !release.computed().isZero();
        String gaveUp = isComputed
                ? "It gives up after " + after + " at the latest, and "
                : "It gave up after " + after + ", and ";
        return "For " + release.defect().version() + ", Nomad stopped "
                + (group().count() == 1 && release.lost() == 1
                        ? "the only instance"
                        : release.lost() + " of " + Phrases.count(group().count(), "old instance"))
                + " of " + group() + ". "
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
    }
}
