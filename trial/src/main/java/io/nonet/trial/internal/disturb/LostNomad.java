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
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Trait;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** Kills all Nomad servers for longer than templates retry. The clients and their tasks stay. */
final class LostNomad implements Disturber {

    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT, Trait.ENDS_TASKS);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return Disturber.unlessAny(
                groups,
                group -> occasion(group, new Members(List.of())).isPresent(),
                "no template reads from Nomad, and no group stops without its servers");
    }

    @Override
    public Optional<Occasion> occasion(Group group, Members all) {
        return Occasion.ofTemplate(
                        group, LostNomad::readsNomad, "ends its task if Nomad's servers are away for minutes")
                .or(() -> Optional.of(group + " stops on each client that has lost its servers")
                        .filter(any -> !group.stopsAfterDisconnect().isZero()))
                .map(Occasion::toOffer);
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
    public void run(Stage stage) {
        List<Group> groups = stage.victims.aimAt(
                group -> occasion(group, new Members(List.of())).isPresent());
        List<LiveTemplate> templates = LiveTemplate.in(stage, groups).stream()
                .filter(one -> readsNomad(one.block()))
                .toList();
        List<Allocation> running = stage.jobs.running().stream()
                .filter(one -> groups.stream().anyMatch(group -> group.has(one)))
                .toList();
        // A client notices the loss of its servers at its next heartbeat.
        Duration toNotice = stage.jobs
                .timers
                .servers()
                .heartbeatInterval()
                .plusSeconds(10)
                .plus(LongOutage.moreRetries(stage, templates, "Nomad"));
        Duration limit = groups.stream()
                .map(group -> group.stopsAfterDisconnect().plus(toNotice))
                .filter(time -> time.compareTo(stage.jobs.timers.recovery()) <= 0)
                .reduce(toNotice, BinaryOperator.maxBy(Comparator.naturalOrder()))
                .plus(stage.limits.hold());
        Topology topology = stage.cluster.topology();
        topology.nodes().forEach(stage.victims::disturbs);
        stage.faults.withFaults(
                topology.nomadServers().stream()
                        .<Fault>map(node -> new ProcessFault(node.name(), Service.NOMAD, ProcessFault.Action.KILL))
                        .toList(),
                "Nomad was killed on all servers",
                // Without servers only the processes tell what has become of the tasks.
                () -> stage.waits.until("the tasks have given Nomad up", limit, Waits.that(() -> running.stream()
                        .noneMatch(one -> Processes.run(stage.cluster, one)))));

        List<Allocation> ended = running.stream()
                .filter(one -> !Processes.run(stage.cluster, one))
                .toList();
        stage.waits.until(
                "Nomad knows which tasks have ended",
                stage.jobs.timers.recovery(),
                Waits.that(() -> stage.jobs.running().stream().noneMatch(one -> ended.stream()
                        .anyMatch(old -> old.id().equals(one.id())))));
        LongOutage.note(stage, templates, "Nomad", ShortTimers.OF_NOMAD);
        for (Group group : groups) {
            if (group.stopsAfterDisconnect().plus(toNotice).compareTo(limit) > 0) {
                stage.notes.notShown(
                        stage.jobs.of(group),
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
