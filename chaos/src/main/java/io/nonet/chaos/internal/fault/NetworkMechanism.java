package io.nonet.chaos.internal.fault;

import io.nonet.chaos.Fault.Footprint;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.internal.LinkControl;
import io.nonet.chaos.link.internal.LinkException;
import io.nonet.chaos.link.internal.LinkProof;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Changes the nodes' Toxiproxies and packet filters through {@code LinkControl}, and probes links with {@link LinkProof}. */
final class NetworkMechanism extends Mechanism {
    private final NetworkFault fault;
    private final FaultJournal journal;
    private final Cluster cluster;
    private final Machines machines;
    private final AgentSystems systems;
    private final LinkControl linkControl;

    private volatile HostSpeed answersBefore = HostSpeed.USUAL;

    NetworkMechanism(
            NetworkFault fault,
            Cluster cluster,
            Machines machines,
            AgentSystems systems,
            FaultJournal journal,
            LinkControl linkControl) {
        this.fault = fault;
        this.journal = journal;
        this.cluster = cluster;
        this.machines = machines;
        this.systems = systems;
        this.linkControl = linkControl;
    }

    @Override
    void checkApplies() {
        fault.links().check(cluster.topology());
        linkControl.unsupported(fault.links()).ifPresent(reason -> {
            throw new UnsupportedFaultException(reason);
        });
    }

    @Override
    void checkBefore() {
        answersBefore = probeLinks(LinkProof::answersBefore);
    }

    /** The fault is already in the journal, so {@code linkFaults} has it. */
    @Override
    void inject() {
        linkControl.change(otherFaults(), journal.linkFaults());
    }

    @Override
    boolean isLost() {
        return linkControl.hasLost(journal.linkFaults(), otherFaults());
    }

    @Override
    void heal() {
        linkControl.change(journal.linkFaults(), otherFaults());
    }

    @Override
    String awaitEffect() {
        return probeLinks(proof -> proof.awaitEffect(answersBefore));
    }

    @Override
    String awaitHealed() {
        return probeLinks(LinkProof::awaitHeal);
    }

    /** Runs a step of {@link LinkProof}; if that fails, throws a {@link FaultException}. */
    private <T> T probeLinks(Function<LinkProof, T> step) {
        try {
            Set<String> broken = journal.read().stream()
                    .flatMap(other -> other.fault().footprint().breaks().stream())
                    .collect(Collectors.toCollection(HashSet::new));
            cluster.topology().nomadClients().stream()
                    .filter(client -> journal.blockerOfNomad(client).isPresent())
                    .filter(client -> !systems.nomad().answers(client))
                    .forEach(client -> broken.add(Footprint.agent(client.name(), Service.NOMAD)));
            return step.apply(new LinkProof(
                    cluster, machines, fault.links(), otherFaults().values(), broken));
        } catch (LinkException | MachineException e) {
            throw new FaultException(String.valueOf(e.getMessage()), e);
        }
    }

    private Map<String, LinkFault> otherFaults() {
        Map<String, LinkFault> others = journal.linkFaults();
        others.remove(id);
        return others;
    }
}
