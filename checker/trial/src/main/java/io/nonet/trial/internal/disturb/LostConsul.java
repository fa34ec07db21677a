package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;
import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation.WithoutConsul;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A disturbance that kills all Consul agents for longer than templates retry. The servers go first, so that Nonet's test clients keep the
 * service instances that they know.
 */
final class LostConsul implements DisturbanceAction {
    /** 13 attempts take 4 s. The rest is for tasks that ask Consul themselves. */
    private static final Duration FOR_CONSUL = Duration.ofSeconds(15);

    @Override
    public Impact impact() {
        return Impact.of(Kind.OUTAGE, DisturbanceEffect.ENDS_TASKS);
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
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        return SelectionReason.ofTemplate(
                        group, TemplateBlock::readsConsul, "ends its task if Consul is away for minutes")
                .map(SelectionReason::toOffer);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessConsulIsUsed(groups);
    }

    @Override
    public void run(RoundContext context) {
        List<LiveTemplate> templates = LiveTemplate.in(context, context.victims.aimAt(any -> true)).stream()
                .filter(one -> one.block().readsConsul())
                .toList();
        Topology topology = context.cluster.topology();
        topology.nodes().forEach(context.victims::disturbs);
        List<Fault> kills = Stream.concat(topology.consulServers().stream(), topology.nomadClients().stream())
                .distinct()
                .<Fault>map(node -> new ProcessFault(node.name(), Service.CONSUL, ProcessFault.Action.KILL))
                .toList();
        context.faults.withFaults(kills, "Consul was killed on all servers and clients", () -> {
            long since = context.cluster.timeline().nanos();
            LongOutage.await(context, templates, "Consul", FOR_CONSUL, ShortTimers.OF_CONSUL);
            WithoutConsul time =
                    new WithoutConsul(since, context.cluster.timeline().nanos());
            context.jobs.all.forEach(job -> context.notes.saw(job, time));
        });
        context.faults.checkErrors().stream()
                .findFirst()
                .ifPresent(error -> context.jobs.all.forEach(job -> context.notes.notShown(
                        job,
                        "your check failed while Consul was down, and Nonet cannot tell whether the check itself needs Consul ("
                                + error + ")")));
    }
}
