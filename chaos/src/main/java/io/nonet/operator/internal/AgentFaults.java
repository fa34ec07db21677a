package io.nonet.operator.internal;

import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.FullClientDisk;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.OpenFilesFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ProcessFault.Action;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.NamedNode;
import io.nonet.cluster.internal.operation.OperationCall;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.cluster.internal.running.NodeResolver;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the arguments {@code NODE... [SERVICE]} of commands such as {@code nonet kill} into faults of agents and machines. */
final class AgentFaults {
    private static final String PROCESSES = "consul, nomad, vault or dockerd";
    private static final String DISKS = "consul, nomad or allocations";

    private AgentFaults() {}

    /** The faults for some words, each once. */
    static <F extends Fault> List<F> of(
            Cluster cluster,
            ClusterDirectory directory,
            AgentSystems systems,
            Procedure procedure,
            List<String> arguments,
            BiFunction<NamedNode, @Nullable String, F> fault) {
        NodeWords words = NodeWords.of(OperationCall.requireAny(arguments), cluster.topology());
        return new NodeResolver(cluster, directory, procedure, systems::of)
                .resolve(words.nodes()).stream()
                        .map(node -> fault.apply(node, words.service()))
                        .distinct()
                        .toList();
    }

    static Fault kill(NamedNode target, @Nullable String service) {
        return serviceOrMachine(target, service, Action.KILL);
    }

    static Fault restart(NamedNode target, @Nullable String service) {
        return serviceOrMachine(target, service, Action.RESTART);
    }

    static ProcessFault stop(NamedNode target, @Nullable String service) {
        return new ProcessFault(target.name(), service(target, service, PROCESSES), Action.STOP);
    }

    static ProcessFault pause(NamedNode target, @Nullable String service) {
        return new ProcessFault(target.name(), service(target, service, PROCESSES), Action.PAUSE);
    }

    static Fault fullDisk(NamedNode target, @Nullable String service) {
        boolean isClient = isOnlyClient(target.node()) || target.role().equals(Optional.of(Role.NOMAD_CLIENT));
        if ("allocations".equals(service) || (service == null && isClient)) {
            return new FullClientDisk(target.name());
        }
        return new DiskFault(target.name(), service(target, service, DISKS), DiskFault.Failure.FULL);
    }

    static Fault stalledDisk(NamedNode target, @Nullable String service) {
        return new DiskFault(target.name(), service(target, service, DISKS), DiskFault.Failure.STALL);
    }

    static Fault noCpu(NamedNode target, @Nullable String service) {
        return new CpuStarvationFault(target.name(), agent(target, service));
    }

    static Fault noFiles(NamedNode target, @Nullable String service) {
        return new OpenFilesFault(target.name(), agent(target, service));
    }

    static boolean isOnlyClient(NodeSpec node) {
        return node.roles().equals(List.of(Role.NOMAD_CLIENT));
    }

    private static Fault serviceOrMachine(NamedNode target, @Nullable String word, Action action) {
        if ("machine".equals(word)) {
            return new MachineFault(target.name());
        }
        return new ProcessFault(
                target.name(), service(target, word, "consul, nomad, vault, dockerd or machine"), action);
    }

    private static Agent agent(NamedNode target, @Nullable String word) {
        if (word == null) {
            return target.agent();
        }
        return Stream.of(Agent.values())
                .filter(agent -> agent.label().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new TopologyException("service", "consul or nomad", word));
    }

    /** Without a word it is the node's {@linkplain NamedNode#agent agent}. */
    private static Service service(NamedNode node, @Nullable String word, String expected) {
        if (word == null) {
            return Service.of(node.agent());
        }
        return Stream.of(Service.values())
                .filter(service -> service.label().equals(word))
                .findFirst()
                .orElseThrow(() -> new TopologyException("service", expected, word));
    }
}
