package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.BadRelease;
import io.nonet.trial.internal.round.BadRelease.Defect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Breaks a task group on purpose in a new version of its job, and tells in which of the new allocations the defect has shown. */
final class DefectInjection {
    private final RoundContext context;
    private final TrialJob job;
    private final Group group;
    private final Defect defect;
    /** The ids of allocations. */
    private final Set<String> shown = new HashSet<>();

    private final Map<Life, Long> healthySince = new HashMap<>();
    private final Set<Life> killed = new HashSet<>();

    /** One run of an instance's main task. */
    private record Life(String allocation, int restarts) {}

    DefectInjection(RoundContext context, TrialJob job, Group group, Defect defect) {
        this.context = context;
        this.job = job;
        this.group = group;
        this.defect = defect;
    }

    JobSpec applyTo(JobSpec spec) {
        return switch (defect) {
            case NEVER_STARTS -> BrokenVersions.unstartable(spec, group.block());
            case NEVER_PASSES -> BrokenVersions.deaf(context.cluster, context.cluster.machines(), spec, group.block());
            case DIES -> BrokenVersions.marked(spec, group.block());
        };
    }

    /** Looks at a new instance, and kills its main task if that is due. */
    void look(AllocationHealth health) {
        Allocation allocation = health.allocation();
        boolean shows = switch (defect) {
            // The first task that fails keeps the others from trying.
            case NEVER_STARTS ->
                group.lastingTasks().stream().anyMatch(task -> has(allocation, task, EventType.DRIVER_FAILURE));
            case NEVER_PASSES -> has(allocation, mainTask(), EventType.STARTED);
            case DIES -> killIfDue(group.withTasks(health)) && has(allocation, mainTask(), EventType.EXIT);
        };
        if (shows && shown.add(allocation.id()) && shown.size() == 1) {
            context.notes.tookEffect(Phrases.name(allocation) + " had " + defect.version());
        }
    }

    private static boolean has(Allocation allocation, String task, EventType type) {
        return Stream.ofNullable(allocation.taskStates().get(task)).anyMatch(type::isIn);
    }

    private String mainTask() {
        return group.lastingTasks().get(0);
    }

    /** Returns whether the instance was ever killed. */
    private boolean killIfDue(AllocationHealth health) {
        String id = health.allocation().id();
        TaskState task = health.allocation().taskStates().get(mainTask());
        if (task != null && health.isHealthy()) {
            Life life = new Life(id, task.restarts());
            long since = healthySince.computeIfAbsent(
                    life, any -> context.cluster.timeline().nanos());
            if (!killed.contains(life)
                    && context.cluster.timeline().since(since).compareTo(BadRelease.LIFETIME) >= 0) {
                context.story.step(
                        "kill task " + mainTask() + " of " + Phrases.name(health.allocation()),
                        () -> job.running.nomad().allocations().signal(id, mainTask(), "SIGKILL"));
                killed.add(life);
            }
        }
        return killed.stream().anyMatch(life -> life.allocation().equals(id));
    }

    boolean hasShown() {
        return !shown.isEmpty();
    }

    /** Whether Nomad has taken none of these new instances for healthy, and never will. */
    boolean stops(List<AllocationHealth> instances) {
        boolean waitsForOperator =
                group.block().update().healthCheck().orElse("").equals("manual");
        return instances.stream().allMatch(one -> {
            Allocation.DeploymentHealth verdict = one.allocation().deploymentStatus();
            boolean isAccepted = verdict != null && Boolean.TRUE.equals(verdict.healthy());
            // Nomad's replacements of failed instances would go the same way.
            boolean hasShown = shown.contains(one.allocation().id()) || shown.size() >= firstBatch();
            return hasShown
                    && !isAccepted
                    && (defect != Defect.NEVER_PASSES
                            || waitsForOperator
                            || (group.awaitsChecks() && !one.isHealthy()));
        });
    }

    private int firstBatch() {
        int canaries = group.block().update().canary().orElse(0);
        return canaries > 0
                ? canaries
                : Math.min(group.count(), group.block().update().maxParallel().orElse(1));
    }
}
