package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;
import io.nonet.chaos.ProcessFault;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Service;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateCall.Source;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.Processes;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** A disturbance that kills all Nomad servers for longer than templates retry. The clients and their tasks stay. */
final class LostNomad implements DisturbanceAction {

    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT, DisturbanceEffect.ENDS_TASKS);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(
                groups,
                group -> selectionReason(group, new Members(List.of())).isPresent(),
                "no template reads from Nomad, and no group stops without its servers");
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        return SelectionReason.ofTemplate(
                        group, LostNomad::readsNomad, "ends its task if Nomad's servers are away for minutes")
                .or(() -> Optional.of(group + " stops on each client that has lost its servers")
                        .filter(any -> !group.stopsAfterDisconnect().isZero()))
                .map(SelectionReason::toOffer);
    }

    @Override
    public boolean needsShortTimers() {
        return true;
    }

    @Override
    public boolean hasControl() {
        return false;
    }

    @Override
    public void run(RoundContext context) {
        List<Group> groups = context.victims.aimAt(
                group -> selectionReason(group, new Members(List.of())).isPresent());
        List<LiveTemplate> templates = LiveTemplate.in(context, groups).stream()
                .filter(one -> readsNomad(one.block()))
                .toList();
        List<Allocation> running = context.jobs.running().stream()
                .filter(one -> groups.stream().anyMatch(group -> group.has(one)))
                .toList();
        // A client notices the loss of its servers at its next heartbeat.
        Duration toNotice = context.jobs
                .timers
                .servers()
                .heartbeatInterval()
                .plusSeconds(10)
                .plus(LongOutage.moreRetries(context, templates, "Nomad"));
        Duration limit = groups.stream()
                .map(group -> group.stopsAfterDisconnect().plus(toNotice))
                .filter(time -> time.compareTo(context.jobs.timers.recovery()) <= 0)
                .reduce(toNotice, BinaryOperator.maxBy(Comparator.naturalOrder()))
                .plus(context.limits.hold());
        Topology topology = context.cluster.topology();
        topology.nodes().forEach(context.victims::disturbs);
        context.faults.withFaults(
                topology.nomadServers().stream()
                        .<Fault>map(node -> new ProcessFault(node.name(), Service.NOMAD, ProcessFault.Action.KILL))
                        .toList(),
                "Nomad was killed on all servers",
                // Without servers only the processes tell what has become of the tasks.
                () -> context.waits.until(
                        "the tasks have given Nomad up",
                        limit,
                        Waits.that(() ->
                                running.stream().noneMatch(one -> Processes.run(context.cluster.machines(), one)))));

        List<Allocation> ended = running.stream()
                .filter(one -> !Processes.run(context.cluster.machines(), one))
                .toList();
        context.waits.until(
                "Nomad knows which tasks have ended",
                context.jobs.timers.recovery(),
                Waits.that(() -> context.jobs.running().stream()
                        .noneMatch(
                                one -> ended.stream().anyMatch(old -> old.id().equals(one.id())))));
        LongOutage.note(context, templates, "Nomad", ShortTimers.OF_NOMAD);
        for (Group group : groups) {
            if (group.stopsAfterDisconnect().plus(toNotice).compareTo(limit) > 0) {
                context.notes.notShown(
                        context.jobs.of(group),
                        group + " stops only after " + Phrases.time(group.stopsAfterDisconnect())
                                + " without servers, so use --hold");
            }
        }
    }

    private static boolean readsNomad(TemplateBlock template) {
        return !template.callsOf(Source.NOMAD_VARIABLE, Source.NOMAD_SERVICE, Source.NOMAD_OTHER)
                .isEmpty();
    }
}
