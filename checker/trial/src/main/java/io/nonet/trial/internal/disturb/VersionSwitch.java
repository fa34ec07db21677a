package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.JobPlan;
import io.nonet.client.nomad.JobSpec;
import io.nonet.scenarios.workload.Polling;
import io.nonet.trial.internal.jobs.StartBlockerWatch;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation.Planned;
import io.nonet.trial.internal.round.JobObservation.PromotedByHand;
import io.nonet.trial.internal.round.JobObservation.Replaced;
import io.nonet.trial.internal.round.JobObservation.UnfinishedUpdate;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phase;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A disturbance that switches each job between two versions of its file: a release rolls out the new one over the old, and a rollback the
 * old one again.
 *
 * @param kind {@link Kind#OUTAGE} if the version that runs does not work, so that the other only has to come back
 */
public record VersionSwitch(boolean isRelease, Kind kind) implements DisturbanceAction {
    @Override
    public Impact impact() {
        return isRelease
                ? Impact.of(kind, DisturbanceEffect.UPDATES, DisturbanceEffect.CHANGES_FILE)
                : Impact.of(
                        kind, DisturbanceEffect.UPDATES, DisturbanceEffect.CHANGES_FILE, DisturbanceEffect.GOES_BACK);
    }

    @Override
    public boolean hasControl() {
        return false;
    }

    @Override
    public void run(RoundContext context) {
        for (TrialJob job : context.jobs.all) {
            TrialJob other = context.jobs.otherVersion(job).orElseThrow();
            if (other.spec().equals(job.spec())) {
                continue;
            }
            // Nobody would go on with a release of which one part has failed.
            if (isRelease && context.notes.isHopeless()) {
                context.notes.notShown(job, "its new version was not rolled out, since that of another job had failed");
                continue;
            }
            rollOut(context, job);
            context.notes.saw(job, new Replaced(other.groups, context.setup.service()));
        }
    }

    private void rollOut(RoundContext context, TrialJob job) {
        String which = isRelease ? "new" : "old";
        Canaries canaries = new Canaries(context, job);
        long begin = now(context);
        JobUpdate update =
                isRelease ? release(context, job) : JobUpdate.submit(context, job, job.spec(), "the old version");
        Duration each = Collections.max(List.of(update.limitOfOne(), job.startLimit));
        context.notes.tookEffect("Nomad rolled out the " + which + " version of job " + job.id());
        StartBlockerWatch blockerWatch = new StartBlockerWatch(job, update::runs, each);
        Optional<String> problem = update.awaitEnd(each.plus(Polling.SOON), () -> {
            if (update.deployment().filter(canaries::seesPromotion).isPresent()) {
                context.notes.begins(job, new Phase("while the canaries ran", begin));
                begin(context, job, "after their promotion");
            }
            return update.whyNeverHealthy(blockerWatch)
                    .map(words -> "The " + which + " version does not get healthy: " + words);
        });
        update.deployment().ifPresent(canaries::count);
        if (context.notes.phases(job).isEmpty()) {
            context.notes.begins(job, new Phase("during the rollout", begin));
        }
        if (update.wasPromotedByHand()) {
            context.notes.saw(job, new PromotedByHand());
        }
        problem.ifPresentOrElse(
                words -> {
                    context.notes.waitedInVain(
                            job,
                            new UnfinishedUpdate(words + whatFollows(job, update) + blockerWatch.lastAnswers(), false));
                    context.notes.givesUp();
                },
                () -> begin(context, job, "when all instances had the " + which + " version"));
    }

    /** Submits the new version, and notes what that changes. */
    private static JobUpdate release(RoundContext context, TrialJob job) {
        JobSpec before = JobUpdate.registered(job);
        JobPlan plan = job.running.nomad().jobs().plan(job.spec());
        JobUpdate update = JobUpdate.submit(context, job, job.spec(), "the new version");
        List<String> changes = JobChanges.between(before, JobUpdate.registered(job));
        if (changes.isEmpty()) {
            context.notes.notShown(
                    job, "its two files differ only in what Nomad takes for granted, so nothing was rolled out");
        } else {
            context.notes.saw(job, new Planned(PlanWords.of(changes, plan)));
        }
        return update;
    }

    private static void begin(RoundContext context, TrialJob job, String phase) {
        context.notes.begins(job, new Phase(phase, now(context)));
    }

    private static long now(RoundContext context) {
        return context.cluster.timeline().nanos();
    }

    /** What Nomad would do about a release that is stuck. */
    private String whatFollows(TrialJob job, JobUpdate update) {
        if (!isRelease
                || update.deployment()
                        .filter(found -> found.status().equals("running"))
                        .isEmpty()) {
            return ".";
        }
        Duration deadline = Collections.min(
                job.groups.stream().map(Group::deploymentDeadline).toList());
        return ". By its file, Nomad would give it up after " + Phrases.time(deadline) + " without progress, and "
                + (job.groups.stream().anyMatch(Group::revertsByItself)
                        ? "go back by itself (auto_revert)"
                        : "not go back by itself")
                + ". Nonet did not wait for that.";
    }
}
