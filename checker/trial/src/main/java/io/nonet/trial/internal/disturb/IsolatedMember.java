package io.nonet.trial.internal.disturb;

import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.link.Partition;
import io.nonet.client.nomad.Allocation;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A disturbance that cuts one member of a job's replicated database off from its peers. Callers, Consul and Nomad still reach all of them. */
final class IsolatedMember implements DisturbanceAction {
    /** By default, Redis Sentinel and Patroni give a primary up after 30 s. */
    private static final Duration APART = Duration.ofSeconds(40);

    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, DisturbanceEffect.CUTS_PEERS);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(
                groups, new Members(groups)::hasPeers, "no instances of a service look each other up");
    }

    @Override
    public boolean hasControl() {
        return false;
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        return Optional.of(SelectionReason.toOffer("the instances of " + group + " look each other up"))
                .filter(any -> all.hasPeers(group));
    }

    @Override
    public void run(RoundContext context) {
        List<Group> groups = context.jobs.groups().stream()
                .filter(new Members(context.jobs.groups())::hasPeers)
                .toList();
        String client = context.victims.pickClient(groups::contains).name();
        List<String> others = context.jobs.running().stream()
                .filter(one -> groups.stream().anyMatch(group -> group.has(one)))
                .map(Allocation::nodeName)
                .filter(name -> !name.equals(client))
                .distinct()
                .sorted()
                .toList();
        if (others.isEmpty()) {
            groups.forEach(group -> context.notes.notShown(context.jobs.of(group), "all its members run on " + client));
            return;
        }
        context.faults.withFault(
                TaskPartition.drop(Partition.split(List.of(List.of(client), others))),
                () -> context.waits.hold("the members were apart for " + APART.toSeconds() + " s", APART));
    }
}
