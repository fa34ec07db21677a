package io.nonet.trial.internal.disturb;

import io.nonet.jobs.internal.ClientAgent;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.util.Optional;

/** A disturbance that restarts a client's Nomad agent, as each upgrade does. It takes over the running tasks, and renders their templates again. */
final class RestartedAgent implements DisturbanceAction {

    @Override
    public DisturbanceAction on(Setup setup) {
        return setup.jobs().groups().stream()
                        .flatMap(group ->
                                ClientProperties.allowing(setup.cluster().topology(), group.block()).stream())
                        .distinct()
                        .anyMatch(client ->
                                new ClientAgent(setup.cluster(), setup.cluster().machines(), client).drainsAtStop())
                ? new DrainingRestart()
                : this;
    }

    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT);
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        return SelectionReason.ofTemplate(
                        group,
                        template -> template.tellsItsTask() && template.differsEachTime(),
                        "has another text each time")
                .or(() -> SelectionReason.ofStart(group))
                .map(SelectionReason::toRun);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(RoundContext context) {
        DrainingRestart.restart(context, context.victims.pickClient(any -> true));
    }
}
