package io.nonet.chaos.internal.fault;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.link.internal.TaskOrder;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import java.util.List;
import java.util.Optional;

/** The mechanism of {@link ServiceFault}, which changes the calls to a service. */
final class ServiceCalls extends TaskMechanism {
    private final ServiceFault fault;
    private final FaultJournal journal;

    ServiceCalls(ServiceFault fault, Cluster cluster, Machines machines, AgentSystems systems, FaultJournal journal) {
        super(
                cluster,
                machines,
                () -> TaskOrder.ofCalls(
                        cluster, machines, systems, fault.ways(), fault.effect(), fault.sparesChecks()));
        this.fault = fault;
        this.journal = journal;
    }

    @Override
    void checkBefore() {
        for (ActiveFault other : journal.read()) {
            if (other.fault() instanceof ServiceFault calls && sharesCallsWith(calls)) {
                throw new FaultException(
                        "These calls have the fault " + other.id() + " " + fault.description() + ". Heal it first.");
            }
        }
        super.checkBefore();
    }

    @Override
    String awaitHealed() {
        return super.awaitHealed() + "; " + vacuity().orElse("it met " + packets + " packets of callers");
    }

    @Override
    Optional<String> vacuity() {
        return packets > 0
                ? Optional.empty()
                : Optional.of("it was vacuous: " + fault.to() + " was never called"
                        + (fault.from().equals(ServiceFault.ANYONE) ? "" : " by " + fault.from()) + " while it lasted");
    }

    private boolean sharesCallsWith(ServiceFault other) {
        return fault.ways().stream()
                .anyMatch(own -> other.ways().stream()
                        .anyMatch(way -> own.to().equals(way.to())
                                && (own.from().equals(way.from())
                                        || List.of(own.from(), way.from()).contains(ServiceFault.ANYONE))));
    }
}
