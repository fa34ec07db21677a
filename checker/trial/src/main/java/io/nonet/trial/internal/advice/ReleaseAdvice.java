package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.Strategy;
import io.nonet.observe.Advice;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.BadRelease.Defect;
import io.nonet.trial.internal.round.BadRelease.Outcome;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Suggests changes of a group's {@code update} settings with which a broken new version does less harm. */
public final class ReleaseAdvice {
    /** Longer than a dying version lives, by more than a check usually needs to pass. */
    private static final Duration MIN_HEALTHY_TIME = BadRelease.LIFETIME.plusSeconds(10);

    private final Group group;
    private final BadRelease release;
    private final Strategy update;
    private final List<Advice> advice = new ArrayList<>();

    /**
     * What was seen besides the release.
     *
     * @param hasLostAll whether no old instance was left
     * @param mayHaveTwin whether one more instance would do no harm
     * @param probes those that reach the group
     * @param failedAtCanary whether a canary got requests, and some failed
     * @param start how long the old version needed to be back
     */
    public record Seen(
            boolean hasLostAll,
            boolean mayHaveTwin,
            List<ServiceProbe> probes,
            boolean failedAtCanary,
            Duration start) {}

    private ReleaseAdvice(Group group, BadRelease release) {
        this.group = group;
        this.release = release;
        this.update = group.block().update();
    }

    /** Nothing for a system job that has no deployments: no line makes Nomad look at its health. */
    public static List<Advice> of(Group group, BadRelease release, Seen seen) {
        ReleaseAdvice all = new ReleaseAdvice(group, release);
        if (group.hasDeployments()) {
            all.toNotice(seen);
            all.toKeepInstances(seen);
            all.toGoBack(seen);
            all.toHideCanaries(seen);
        }
        return List.copyOf(all.advice);
    }

    private void toNotice(Seen seen) {
        if (release.outcome() != Outcome.ACCEPTED) {
            return;
        }
        if (release.defect() == Defect.DIES) {
            boolean lacksTime = update.healthyDeadline()
                            .orElse(Strategy.HEALTHY_DEADLINE)
                            .compareTo(MIN_HEALTHY_TIME.multipliedBy(2))
                    < 0;
            inUpdate(
                    AdviceKind.MIN_HEALTHY_TIME,
                    "Watch each new instance for longer than your bad releases usually live. This one was called healthy before it died. Each step of a rollout takes that much longer.",
                    "min_healthy_time" + (lacksTime ? "  = " : " = ") + "\"" + MIN_HEALTHY_TIME.toSeconds() + "s\""
                            + (lacksTime ? "\n" + deadlines(2) : ""));
        }
        if (release.defect() == Defect.NEVER_PASSES && !group.awaitsChecks()) {
            if (update.healthCheck().equals(Optional.of("task_states"))) {
                inUpdate(
                        AdviceKind.HEALTH_CHECK,
                        "Let a deployment wait for the checks. Nomad took an instance for healthy because its task ran.",
                        "health_check = \"checks\"");
            }
            if (group.services().stream().allMatch(service -> service.checks().isEmpty())) {
                ServiceAdvice.check(group, seen.probes()).ifPresent(advice::add);
            }
        }
    }

    private void toKeepInstances(Seen seen) {
        int atOnce = update.maxParallel().orElse(1);
        if (!seen.hasLostAll() || update.canary().orElse(0) > 0) {
            return;
        }
        // With 0 there is no deployment, and so no canary.
        if (atOnce == 0 || (atOnce > 1 && atOnce >= group.count() && !getsCanary(seen))) {
            inUpdate(
                    AdviceKind.MAX_PARALLEL,
                    "Replace one instance at a time. Nomad stopped all of them before it had seen a new one.",
                    "max_parallel = 1");
        }
        if (getsCanary(seen)) {
            inUpdate(
                    AdviceKind.CANARY,
                    "Start a canary first. Then Nomad stops no old instance for a version that does not get healthy.",
                    "canary       = 1\nauto_promote = true");
        }
    }

    /** A canary alone keeps all old instances, so the group then needs nothing else for that, and no shorter deadline. */
    private boolean getsCanary(Seen seen) {
        return seen.hasLostAll() && seen.mayHaveTwin() && !group.isSystem() && !group.hasCanary();
    }

    private void toGoBack(Seen seen) {
        if (release.lost() > 0 && !group.revertsByItself()) {
            inUpdate(
                    AdviceKind.AUTO_REVERT,
                    "Let Nomad go back to the old version when it gives a new one up. Else the instances that it has stopped stay missing.",
                    "auto_revert = true");
        }
        long healthy = seen.start()
                        .multipliedBy(2)
                        .plus(update.minHealthyTime().orElse(Duration.ZERO))
                        .toMinutes()
                + 1;
        if (seen.hasLostAll()
                && !getsCanary(seen)
                && release.outcome() != Outcome.ACCEPTED
                && release.after().toMinutes() > progressMinutes(healthy)) {
            Advice sooner = ofUpdate(
                    AdviceKind.PROGRESS_DEADLINE,
                    "Let Nomad give up sooner, since the group is down until then. Leave time for your image to be pulled.",
                    deadlines(healthy));
            advice.add(ServiceAdvice.withValue(sooner, List.of(""), healthy));
        }
    }

    private String deadlines(long healthyMinutes) {
        return "healthy_deadline  = \"%dm\"\nprogress_deadline = \"%dm\""
                .formatted(healthyMinutes, progressMinutes(healthyMinutes));
    }

    /** Nomad refuses one that is not above the {@code healthy_deadline} and each {@code kill_timeout}. */
    private long progressMinutes(long healthyMinutes) {
        return group.block().tasks().stream()
                        .mapToLong(task -> task.killTimeout().toMinutes())
                        .reduce(healthyMinutes, Math::max)
                + 1;
    }

    private void toHideCanaries(Seen seen) {
        seen.probes().stream()
                .filter(any -> seen.failedAtCanary())
                .forEach(probe -> probe.through()
                        .ifPresent(balancer -> advice.add(ServiceAdvice.canaryTags(group, probe, balancer))));
    }

    private void inUpdate(AdviceKind kind, String why, String lines) {
        advice.add(ofUpdate(kind, why, lines));
    }

    private Advice ofUpdate(AdviceKind kind, String why, String lines) {
        return ServiceAdvice.at(
                update.isGiven() ? update.origin() : group.origin(),
                group,
                kind,
                why,
                ServiceAdvice.block("update", lines));
    }
}
