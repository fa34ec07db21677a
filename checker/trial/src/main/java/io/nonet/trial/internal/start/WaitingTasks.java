package io.nonet.trial.internal.start;

import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.trial.internal.advice.StartAdvice;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.start.StartCause.Certainty;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains the tasks that Nomad has not started yet: a template lacks its data, or a task before them has not ended. */
final class WaitingTasks {
    private WaitingTasks() {}

    static List<StartCause> causes(StartRecord start) {
        List<StartCause> causes = new ArrayList<>();
        for (TaskBlock task : start.group().block().tasks()) {
            TaskState state = start.allocation().taskStates().get(task.name());
            if (state != null && !EventType.STARTED.isIn(state)) {
                EventType.TEMPLATE_WAITS.lastIn(state).ifPresent(event -> causes.add(template(task, event)));
            }
            if (task.hook().equals("prestart") && !task.isSidecar() && start.runs(task.name())) {
                causes.add(prestart(start, task));
            }
        }
        return causes;
    }

    private static StartCause template(TaskBlock task, Event event) {
        Origin origin = task.templates().stream()
                .filter(template -> template.calls().stream()
                        .anyMatch(call ->
                                !call.path().isEmpty() && event.displayMessage().contains(call.path())))
                .map(TemplateBlock::origin)
                .findFirst()
                .orElse(task.origin());
        String text = "Task " + task.name() + " waits for the data of a template. "
                + StartCause.quote(event.displayMessage());
        StartCause cause =
                new StartCause(FindingType.TASK_WAITS, Certainty.POSSIBLE_MISMATCH, task.name(), origin, text);
        return EventType.howToSupply(event).map(cause::withRemedy).orElse(cause);
    }

    private static StartCause prestart(StartRecord start, TaskBlock task) {
        String text = "The main tasks wait for the prestart task " + task.name() + ", which has not ended. ";
        Optional<TaskProcesses.Socket> server = start.sockets(task).stream()
                .filter(socket -> !socket.isUdp() && !socket.isLoopback())
                .findFirst();
        if (server.isPresent()) {
            return new StartCause(
                            FindingType.TASK_WAITS,
                            Certainty.POSSIBLE_MISMATCH,
                            task.name(),
                            task.origin(),
                            text + "It listens on port " + server.get().port() + ", like a server.")
                    .withChange(StartAdvice.sidecar(start.group(), task));
        }
        return new StartCause(
                        FindingType.TASK_WAITS,
                        Certainty.WAITING,
                        task.name(),
                        task.origin(),
                        text + start.log(task.name()).summary())
                .withRemedy(
                        "It must end without the main tasks. If it should run beside them, set sidecar = true in its lifecycle.");
    }
}
