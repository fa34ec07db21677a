package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.Strategy;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.BadRelease.Defect;
import io.nonet.trial.internal.round.BadRelease.Outcome;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.RoundRecord;
import java.time.Duration;

/** Tells what Nomad did with a version of a task group that was broken on purpose, for the verdict's rules. */
public record ReleaseFacts(RoundRecord round, GroupRecord seen, BadRelease release) implements Located {
    public Group group() {
        return seen.group();
    }

    @Override
    public Origin origin() {
        return group().origin();
    }

    /** Whether no old instance was left to serve the group's users. */
    public boolean hasLostAll() {
        return release.lost() >= group().count()
                && (group().services().isEmpty()
                        || group().services().stream()
                                .anyMatch(service -> round.instances(service.name()) == group().count()));
    }

    /** Whether the old version would serve again without an operator. */
    public boolean comesBack() {
        return release.outcome() == Outcome.REVERTED || (release.outcome() == Outcome.STOPPED && !hasLostAll());
    }

    /** Whether the group has failed in a way that its file alone decides, so that no trouble of the cluster explains it. */
    public boolean failsByItsFile() {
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
    public Duration computedOutage() {
        return hasLostAll() ? release.computed() : Duration.ZERO;
    }
}
