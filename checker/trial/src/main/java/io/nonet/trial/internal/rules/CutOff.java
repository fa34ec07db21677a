package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CUT_OFF;

import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.SlowAnswers;
import io.nonet.trial.internal.round.Phrases;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a stop has cut off the requests of a
 * slow service, although other instances went on.
 */
final class CutOff implements Rule.OfSettings<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (!facts.hasSuffered() || !facts.impact.stopsInstances()) {
            return;
        }
        List<SlowAnswers> hit = facts.services.stream()
                .filter(service -> facts.round.record.instances(service.probe) > 1)
                .flatMap(service -> service.slow.stream())
                .filter(slow -> slow.cutOff() > 0 && !slow.isOutlastedBy(facts.group))
                .toList();
        for (SlowAnswers slow : hit) {
            String text = Phrases.count(slow.cutOff(), "request") + " of service "
                    + slow.requests().probe().service() + " broke off while under way. A response takes "
                    + Phrases.seconds(slow.answer()) + ", and the instance ended before that.";
            // A task that was killed has a note of its own.
            report.add(CUT_OFF, text + (facts.killed.isEmpty() ? signals(facts) : ""));
        }
        hit.stream().max(Comparator.comparing(SlowAnswers::answer)).ifPresent(slow -> {
            String why = "Keep tasks running until their slowest responses are sent.";
            report.advise(ShutdownDelay.advice(facts.group, slow.services(facts.group), slow.safeDelay(), why));
            report.supersedes(NoShutdownDelay.class);
        });
    }

    private static String signals(GroupFacts facts) {
        return facts.group
                .mainTasks()
                .map(task -> "task " + task.name() + " with " + nameOf(task))
                .collect(Collectors.joining(
                        ", and ",
                        " Nomad stops ",
                        ". If the program finishes its requests on another signal, make that its kill_signal."));
    }

    private static String nameOf(TaskBlock task) {
        if (!task.killSignal().isEmpty()) {
            return task.killSignal();
        }
        return task.driver().equals("docker") ? "SIGTERM, unless its image names another" : "SIGINT";
    }
}
