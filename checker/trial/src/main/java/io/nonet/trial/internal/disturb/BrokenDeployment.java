package io.nonet.trial.internal.disturb;

import io.nonet.client.ApiException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.JobSpec;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.BadRelease.Defect;
import io.nonet.trial.internal.round.BadRelease.Outcome;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.UnfinishedUpdate;
import io.nonet.trial.internal.round.Phase;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Submits a version of a job in which one task group is broken on purpose, follows the deployment until its outcome is certain, and brings
 * the old version back.
 *
 * <p>Nomad's deadlines are minutes. If nothing can happen before one, Nonet fails the deployment, to which Nomad reacts as to the deadline.
 */
final class BrokenDeployment {
    /** For clients and balancers to meet what has become of the group. */
    private static final Duration TO_SHOW = Duration.ofSeconds(5);

    private enum State {
        OPEN,
        /** Only a deadline will end the deployment. */
        BLOCKED,
        GIVEN_UP,
        ACCEPTED,
        WITHOUT_ROOM
    }

    private final RoundContext context;
    private final TrialJob job;
    private final Group group;
    private final Defect defect;
    private final DefectInjection injection;
    private final JobSpec good;
    private final Set<String> old;
    private final Canaries canaries;
    private final long begin;
    private final JobUpdate update;

    private State state = State.OPEN;
    private int lost;
    /** When Nomad ended the rollout, after its submission. */
    private Optional<Duration> endedAfter = Optional.empty();

    /** Submits it. */
    BrokenDeployment(RoundContext context, Group group, Defect defect) {
        this.context = context;
        this.job = context.jobs.of(group);
        this.group = group;
        this.defect = defect;
        this.injection = new DefectInjection(context, job, group, defect);
        this.good = JobUpdate.asItRuns(job);
        this.old = job.running.running().stream()
                .filter(group::has)
                .map(Allocation::id)
                .collect(Collectors.toSet());
        JobSpec broken = injection.applyTo(good);
        this.canaries = new Canaries(context, job);
        this.begin = now();
        context.notes.begins(job, new Phase("while the broken version was out", begin));
        this.update = JobUpdate.submit(context, job, broken, "a broken version");
    }

    void run() {
        Optional<String> open = context.waits.until(
                "it is certain what Nomad does with " + defect.version(),
                update.limitOfOne().multipliedBy(update.turns()).plus(BadRelease.LIFETIME),
                TO_SHOW,
                () -> look() == State.OPEN ? Optional.of(progress()) : Optional.empty());
        Duration hold = Collections.max(List.of(
                context.limits.hold(), lost == old.size() ? group.timeToGiveUp(context.limits) : Duration.ZERO));
        if (state == State.BLOCKED && !hold.isZero()) {
            context.waits.until(
                    "Nomad gives the broken version up",
                    hold,
                    () -> look() == State.GIVEN_UP ? Optional.empty() : Optional.of(progress()));
        }
        update.deployment().ifPresent(canaries::count);
        context.notes.begins(job, new Phase("on the way back", now()));
        if (state == State.WITHOUT_ROOM) {
            update.lackOfRoom().ifPresent(words -> context.notes.waitedInVain(job, new UnfinishedUpdate(words, false)));
        } else if (open.isPresent() || !injection.hasShown()) {
            context.notes.notShown(
                    job, "the defect of " + defect.version() + " did not show in " + group + ": " + progress());
        } else {
            context.notes.saw(job, end());
        }
        goBack();
    }

    private State look() {
        List<AllocationHealth> all = job.running.health().stream()
                .filter(one -> group.has(one.allocation()))
                .toList();
        List<AllocationHealth> broken =
                all.stream().filter(one -> update.runs(one.allocation())).toList();
        // After the allocations: Nomad makes it together with the first of them.
        Optional<Deployment> deployment =
                update.deployment().filter(found -> found.groups().containsKey(group.name()));
        String status = deployment.map(Deployment::status).orElse("");
        List<Allocation> stopped = all.stream()
                .map(AllocationHealth::allocation)
                .filter(one -> old.contains(one.id()) && !one.desiredStatus().equals("run"))
                .toList();
        boolean isAtRest = stopped.stream().allMatch(Allocation::isEnded);
        broken.forEach(injection::look);
        deployment.ifPresent(canaries::seesPromotion);
        deployment.ifPresent(update::promoteIfDue);
        // Nomad's way back stops no old instance, but takes it over.
        lost = stopped.size();
        boolean isRolledOut =
                (deployment.isEmpty() || job.deploymentMayHang()) ? lost == old.size() : status.equals("successful");
        if (endedAfter.isEmpty() && (isRolledOut || status.equals("failed"))) {
            endedAfter = Optional.of(context.cluster.timeline().since(begin));
        }
        if (status.equals("failed")) {
            state = State.GIVEN_UP;
        } else if (isRolledOut) {
            state = isAtRest && injection.hasShown() ? State.ACCEPTED : State.OPEN;
        } else if (broken.isEmpty()) {
            state = update.lackOfRoom().isPresent() ? State.WITHOUT_ROOM : State.OPEN;
        } else {
            state = deployment.isPresent() && isAtRest && injection.stops(broken) ? State.BLOCKED : State.OPEN;
        }
        return state;
    }

    private String progress() {
        return "Nomad has stopped " + lost + " of " + old.size() + " old instances"
                + (injection.hasShown() ? "" : ", and no new one has shown the defect");
    }

    /** Ends a deployment that still runs. */
    private BadRelease end() {
        Duration waited = context.cluster.timeline().since(begin);
        boolean isCutShort = endedAfter.isEmpty() && failDeployment();
        Duration after =
                isCutShort ? Collections.max(List.of(waited, group.deploymentDeadline())) : endedAfter.orElse(waited);
        // Told to fail, Nomad also goes back if only another group asks for that.
        boolean isReverted = hasNewerVersion() && (!isCutShort || group.revertsByItself());
        return new BadRelease(
                group.name(),
                defect,
                state == State.ACCEPTED ? Outcome.ACCEPTED : isReverted ? Outcome.REVERTED : Outcome.STOPPED,
                lost,
                after,
                isCutShort ? after.minus(waited) : Duration.ZERO,
                update.wasPromotedByHand());
    }

    /** Returns false if Nomad has just done so itself. */
    private boolean failDeployment() {
        String id = update.deployment().orElseThrow().id();
        return context.story.step("fail the deployment, as its deadline would", () -> {
            try {
                job.running.nomad().deployments().fail(id);
                return true;
            } catch (ApiException e) {
                if (update.hasFailed()) {
                    return false;
                }
                throw e;
            }
        });
    }

    private boolean hasNewerVersion() {
        return new JobUpdate(context, job).version > update.version;
    }

    /** Submits the old version as an operator would, unless Nomad has. */
    private void goBack() {
        JobUpdate back = hasNewerVersion()
                ? new JobUpdate(context, job)
                : JobUpdate.submit(context, job, good, "the old version");
        back.awaitEnd().ifPresent(words -> {
            context.notes.waitedInVain(job, new UnfinishedUpdate("The old version did not come back. " + words, false));
            context.notes.givesUp();
        });
    }

    private long now() {
        return context.cluster.timeline().nanos();
    }
}
