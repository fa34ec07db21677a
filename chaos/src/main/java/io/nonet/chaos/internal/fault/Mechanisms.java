package io.nonet.chaos.internal.fault;

import io.nonet.chaos.ClockFault;
import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.FullClientDisk;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.SealFault;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.link.internal.LinkControl;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.AgentSystems;
import java.util.List;
import java.util.stream.Collectors;

/** Knows which {@link Mechanism} injects, proves and heals each type of fault. */
record Mechanisms(
        Cluster cluster, Machines machines, AgentSystems systems, FaultJournal journal, LinkControl linkControl) {
    private static final List<Leftover> LEFTOVERS =
            List.of(FailingDisk.LEFTOVER, NoDescriptors.LEFTOVER, CpuStarvation.LEFTOVER, DiskFiller.LEFTOVER);

    /** @throws io.nonet.topology.TopologyException if the cluster has no node of the fault's name; the message lists the nodes */
    Mechanism of(Fault any) {
        return switch (any) {
            case ClockFault _ -> throw ClockFault.unsupported();
            case CpuStarvationFault fault -> new CpuStarvation(fault, cluster, machines, systems, journal);
            case DiskFault fault -> new FailingDisk(fault, cluster, machines, systems, journal);
            case FullClientDisk fault -> new DiskFiller(fault, cluster, machines, systems, journal);
            case MachineFault fault -> new PowerCut(fault, cluster, machines, systems, journal, linkControl);
            case NetworkFault fault -> new NetworkMechanism(fault, cluster, machines, systems, journal, linkControl);
            case OpenFilesFault fault -> new NoDescriptors(fault, cluster, machines, systems, journal);
            case ProcessFault fault -> new ProcessSignal(fault, cluster, machines, systems, journal);
            case SealFault fault -> new VaultSeal(fault, cluster, machines, systems, journal);
            case ServiceFault fault -> new ServiceCalls(fault, cluster, machines, systems, journal);
            case TaskPartition fault -> new TaskPartitioning(fault, cluster, machines, systems, journal, linkControl);
        };
    }

    /** A shell script that ends all leftovers on a machine. Prints a line for each, such as {@code consul had a failing disk}. */
    static String endLeftovers() {
        return LEFTOVERS.stream()
                .map(leftover -> leftover.end() + " && echo $agent " + leftover.problem())
                .collect(Collectors.joining("\n", "for agent in consul nomad; do\n", "\ndone"));
    }
}
