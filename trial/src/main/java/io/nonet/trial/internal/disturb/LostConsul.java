package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;
import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.Sighting.WithoutConsul;
import io.nonet.trial.internal.round.Trait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Kills Consul for longer than templates retry: all agents, the servers first, so that Nonet's clients keep the instances that they know. */
final class LostConsul implements Disturber {
    /** 13 attempts take 4 s. The rest is for tasks that ask Consul themselves. */
    private static final Duration FOR_CONSUL = Duration.ofSeconds(15);

    @Override
    public Impact impact() {
        return Impact.of(Kind.OUTAGE, Trait.ENDS_TASKS);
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
    public Optional<Occasion> occasion(Group group, Members all) {
        return Occasion.ofTemplate(group, TemplateBlock::readsConsul, "ends its task if Consul is away for minutes")
                .map(Occasion::toOffer);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return Disturber.unlessConsulIsUsed(groups);
    }

    @Override
    public void run(Stage stage) {
        List<LiveTemplate> templates = LiveTemplate.in(stage, stage.victims.aimAt(any -> true)).stream()
                .filter(one -> one.block().readsConsul())
                .toList();
        Topology topology = stage.cluster.topology();
        topology.nodes().forEach(stage.victims::disturbs);
        List<Fault> kills = Stream.concat(topology.consulServers().stream(), topology.nomadClients().stream())
                .distinct()
                .<Fault>map(node -> new ProcessFault(node.name(), Service.CONSUL, ProcessFault.Action.KILL))
                .toList();
        stage.faults.withFaults(kills, "Consul was killed on all servers and clients", () -> {
            long since = stage.cluster.timeline().nanos();
            LongOutage.await(stage, templates, "Consul", FOR_CONSUL, ShortTimers.OF_CONSUL);
            WithoutConsul time =
                    new WithoutConsul(since, stage.cluster.timeline().nanos());
            stage.jobs.all.forEach(job -> stage.notes.saw(job, time));
        });
        stage.faults.checkErrors().stream()
                .findFirst()
                .ifPresent(error -> stage.jobs.all.forEach(job -> stage.notes.notShown(
                        job,
                        "your check failed while Consul was down, and Nonet cannot tell whether the check itself needs Consul ("
                                + error + ")")));
    }
}
