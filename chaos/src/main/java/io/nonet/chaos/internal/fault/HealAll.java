package io.nonet.chaos.internal.fault;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.Healed;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.link.internal.LinkControl;
import io.nonet.chaos.link.internal.LinkException;
import io.nonet.chaos.link.internal.TaskTraffic;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.Readiness;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.internal.Repair;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionTimeoutException;

/** Heals everything once: the faults in the journal, and whatever else keeps machines from working. */
final class HealAll {
    private static final String RESTORE = "restore what no recorded fault has broken";

    /** What was wrong although no fault in the journal caused it, such as {@code consul-0 was off}. */
    private final List<String> leftovers = Collections.synchronizedList(new ArrayList<>());

    /** The mechanisms that verify that the leftovers work again. */
    private final List<Mechanism> leftoverChecks = Collections.synchronizedList(new ArrayList<>());

    private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

    private final Cluster cluster;
    private final Machines machines;
    private final Readiness readiness;
    private final InjectedFaults faults;
    private final LinkControl linkControl;
    private final boolean repairs;
    private final boolean startsAll;

    /** The leftovers that the caller has asked to fix. They do not count as repairs by Nonet. */
    private final List<String> ordered = new ArrayList<>();

    HealAll(
            Cluster cluster,
            Machines machines,
            Readiness readiness,
            InjectedFaults faults,
            LinkControl linkControl,
            boolean startsAll) {
        this.cluster = cluster;
        this.machines = machines;
        this.readiness = readiness;
        this.faults = faults;
        this.linkControl = linkControl;
        this.repairs = !Repair.isDisabled(cluster.timeline());
        this.startsAll = startsAll;
    }

    Healed run() {
        List<FaultInjection> healed = faults.journal().locked(this::heal);
        new InjectionGroup(healed).forEach(injection -> attempt(injection::awaitHealed));
        Runnable verify = () -> leftoverChecks.forEach(mechanism -> attempt(mechanism::awaitHealed));
        List<String> repaired =
                leftovers.stream().filter(found -> !ordered.contains(found)).toList();
        if (repaired.isEmpty()) {
            verify.run();
        } else {
            Repair.perform(cluster.timeline(), RESTORE + ": " + String.join(", ", repaired), verify);
        }
        if (!repairs) {
            List<String> halted = readiness.check().halted();
            Repair.leaveOut(cluster.timeline(), RESTORE + (halted.isEmpty() ? "" : ": " + String.join(", ", halted)));
        }
        if (!failures.isEmpty()) {
            throw new FaultException("Not everything could be healed: " + String.join("; ", failures));
        }
        return new Healed(healed.size(), leftovers);
    }

    /** Returns the faults in the journal that were healed. */
    private List<FaultInjection> heal() {
        // A removal may have been killed before the faults of its node were taken out.
        List<ActiveFault> known = faults.update(List.of());
        // Machines first: services cannot be repaired while their machine is off.
        List<Machine> off = machines.allOff();
        Parallel.map(off, machine -> attempt(() -> start(machine, known)));
        if (startsAll) {
            ordered.addAll(leftovers);
        }
        List<FaultInjection> healed = Collections.synchronizedList(new ArrayList<>());
        new InjectionGroup(known.stream().map(faults::injection).toList()).forEach(injection -> {
            if (attempt(injection.mechanism::heal)) {
                faults.journal().remove(injection.id());
                injection
                        .mechanism
                        .vacuity()
                        .ifPresent(why ->
                                cluster.timeline().record(Observation.Step.warning(injection.id() + ": " + why)));
                injection.record(FaultStage.HEALED, "healed together with all others");
                healed.add(injection);
            }
        });
        if (!repairs) {
            return healed;
        }
        List<Machine> on = new ArrayList<>(machines.all());
        on.removeAll(off);
        Parallel.map(on, machine -> attempt(() -> repairServices(machine)));
        List<String> faulty = new ArrayList<>();
        boolean isKnown = attempt(() -> linkControl.clear(faulty::add));
        faulty.forEach(node -> leftovers.add("the links of " + node + " still had faults"));
        attempt(() -> {
            List<String> adrift = isKnown && faulty.isEmpty() ? List.of() : linkControl.adrift(Map.of());
            if (!adrift.isEmpty()) {
                throw new FaultException("links still have faults on " + String.join(", ", adrift));
            }
        });
        return healed;
    }

    /** Starts a machine that is off, with all its services. */
    private void start(Machine machine, List<ActiveFault> known) {
        MachineFault off = new MachineFault(machine.node().name());
        boolean isFault = known.stream().anyMatch(fault -> fault.fault().equals(off));
        if (!isFault && !repairs && !startsAll) {
            return;
        }
        Mechanism mechanism = faults.mechanism(off);
        mechanism.heal();
        if (!isFault) {
            leftovers.add(off.node() + " was off");
            leftoverChecks.add(mechanism);
        }
    }

    private void repairServices(Machine machine) {
        List<Service> services = Service.of(cluster.topology(), machine.node());
        // Traces end first: a process that is traced cannot be resumed.
        List<String> ended = machine.exec(NodeMechanism.COMMAND, List.of("sh", "-c", Mechanisms.endLeftovers()))
                .stdout()
                .lines()
                .toList();
        for (Service service : services) {
            String name = service.label() + " ";
            ended.stream()
                    .filter(line -> line.startsWith(name))
                    .forEach(line -> addLeftover(machine, service, line.substring(name.length())));
        }
        Map<Service, String> revived = machine.services().revive(services);
        revived.forEach((service, state) -> addLeftover(machine, service, "was " + state));
        if (TaskTraffic.keepOnly(machine, List.of())) {
            leftovers.add("the tasks of " + machine.node().name() + " still had faults");
        }
        if (services.contains(Service.VAULT) && cluster.vault().is(VaultClient.State.SEALED)) {
            cluster.vault().unseal();
            addLeftover(machine, Service.VAULT, "was sealed");
        }
    }

    private void addLeftover(Machine machine, Service service, String state) {
        ProcessFault fault = new ProcessFault(machine.node().name(), service, ProcessFault.Action.KILL);
        leftovers.add(fault.targets().get(0) + " " + state);
        leftoverChecks.add(faults.mechanism(fault));
    }

    /** Notes a failure, so that the other repairs go on; returns whether there was none. */
    private boolean attempt(Runnable repair) {
        try {
            repair.run();
            return true;
        } catch (FaultException | LinkException | MachineException | ConditionTimeoutException e) {
            failures.add(e.getMessage());
            return false;
        }
    }
}
