package io.nonet.trial.internal.disturb;

import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.jobs.internal.ClientAgent;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.placement.ClientProperties;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A disturbance that restarts a client's Nomad agent, as each upgrade does. It takes over the running tasks, and renders their templates again. */
final class RestartedAgent implements DisturbanceAction {
    private static final Duration TO_RENDER = Duration.ofSeconds(3);

    /** Nomad's usual splay, and more. */
    private static final Duration LONGEST_SPLAY = Duration.ofSeconds(15);

    @Override
    public DisturbanceAction on(Setup setup) {
        return setup.jobs().groups().stream()
                        .flatMap(group ->
                                ClientProperties.allowing(setup.cluster().topology(), group.block()).stream())
                        .distinct()
                        .anyMatch(client -> new ClientAgent(setup.cluster(), client).drainsAtStop())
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
        restart(context, context.victims.pickClient(any -> true));
    }

    static void restart(RoundContext context, NodeSpec client) {
        Duration splay = context.jobs.groups().stream()
                .flatMap(group -> group.block().templates().stream())
                .filter(TemplateBlock::tellsItsTask)
                .map(TemplateBlock::longestDelay)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        Duration toTell = Collections.min(List.of(splay, LONGEST_SPLAY)).plus(TO_RENDER);
        context.faults.withFault(
                new ProcessFault(client.name(), Service.NOMAD, ProcessFault.Action.RESTART),
                () -> context.waits.hold("the agent has had time to render the templates again", toTell));
    }
}
