package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Group;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. Before it has deployments for system jobs, Nomad paces their
 * updates only by the job's own block {@code update}.
 */
final class ShortStagger implements Rule.OfSettings<Symptoms> {
    private static final Duration DEFAULT = Duration.ofSeconds(30);

    @Override
    public void check(Symptoms symptoms, Report report) {
        Group group = symptoms.group();
        if (!symptoms.wasDownInUpdate() || !group.isSystem() || group.hasDeployments()) {
            return;
        }
        boolean isOneAtATime =
                group.jobUpdate().isGiven() && group.jobUpdate().maxParallel().orElse(1) == 1;
        if (!isOneAtATime || group.jobUpdate().stagger().orElse(DEFAULT).compareTo(DEFAULT) < 0) {
            String why = (isOneAtATime
                            ? "Wait longer between two clients. Nomad stopped the next instance before the last was healthy."
                            : "Update one client at a time. Nomad stopped several instances at once.")
                    + " In a system job, the block works only outside the groups.";
            List<String> lines = new ArrayList<>(isOneAtATime ? List.of() : List.of("max_parallel = 1"));
            if (group.jobUpdate().stagger().orElse(Duration.ZERO).compareTo(DEFAULT) < 0) {
                lines.add("stagger = \"" + DEFAULT.toSeconds() + "s\"");
            }
            report.advise(
                    ServiceAdvice.inJob(group, AdviceKind.SERIAL_UPDATE, why, ServiceAdvice.settings("update", lines)));
        }
    }
}
