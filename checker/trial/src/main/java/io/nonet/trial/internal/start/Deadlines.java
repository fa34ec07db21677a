package io.nonet.trial.internal.start;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.Strategy;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.start.StartCause.Certainty;
import java.util.ArrayList;
import java.util.List;

/** Explains a failed start by the deadlines and timers in the job file that have cut it short. */
final class Deadlines {
    private Deadlines() {}

    static List<StartCause> causes(StartRecord start) {
        List<StartCause> causes = new ArrayList<>();
        Group group = start.group();
        start.events().of(EventType.CHECK_RESTART).findFirst().ifPresent(restart -> {
            Origin check = group.checks().stream()
                    .filter(own -> own.timeToRestart().isPresent())
                    .map(CheckBlock::origin)
                    .findFirst()
                    .orElse(group.origin());
            String text = "Its check_restart restarted task " + restart.task() + " before it was healthy.";
            causes.add(
                    new StartCause(FindingType.CHECK_RESTART, Certainty.WAITING, restart.task(), check, text)
                            .withRemedy(
                                    "If the task only needs more time, make the grace of check_restart longer than its start."));
        });
        start.events().of(EventType.TEMPLATE_RESTART).skip(1).findFirst().ifPresent(restart -> {
            Origin task = group.task(restart.task()).map(TaskBlock::origin).orElse(group.origin());
            String text = "A template of task " + restart.task()
                    + " keeps changing, and its change_mode restarts the task each time.";
            causes.add(new StartCause(FindingType.TEMPLATE_RESTART, Certainty.WAITING, restart.task(), task, text));
        });
        Allocation.DeploymentHealth verdict = start.allocation().deploymentStatus();
        if (verdict != null
                && Boolean.FALSE.equals(verdict.healthy())
                && start.allocation().taskStates().values().stream().noneMatch(TaskState::failed)) {
            Strategy update = group.block().update();
            String text = "Nomad has marked the instance as unhealthy: it was not healthy for its min_healthy_time of "
                    + Phrases.time(group.block().minHealthyTime()) + " within its healthy_deadline of "
                    + Phrases.time(update.healthyDeadline().orElse(Strategy.HEALTHY_DEADLINE)) + ".";
            causes.add(
                    new StartCause(
                                    FindingType.MISSED_DEADLINE,
                                    Certainty.WAITING,
                                    group.block().tasks().get(0).name(),
                                    update.origin(),
                                    text)
                            .withRemedy(
                                    "If the task only needs more time, raise healthy_deadline, and keep progress_deadline above it."));
        }
        return causes;
    }
}
