package io.nonet.cluster.internal.operation;

import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.Snapshots;
import io.nonet.support.internal.Implementations;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An operator's procedures, which the module nonet-procedures implements. The methods of {@code Operator} with the same names describe them. */
public interface Procedures {
    static Procedures installed() {
        return Implementations.of(Procedures.class, "nonet-procedures");
    }

    Topology upgrade(OperationCall call, Map<Agent, String> versions, List<String> nodes);

    List<String> configure(OperationCall call, Path file, Optional<Agent> agent, List<String> nodes, boolean restarts);

    NodeSpec addNode(OperationCall call, String like);

    void removeNodes(OperationCall call, List<String> nodes);

    void replaceNodes(OperationCall call, NodeChanges.Address address, NodeChanges.Data data, List<String> nodes);

    void wipeNodes(OperationCall call, List<String> nodes);

    void saveSnapshot(OperationCall call, Path folder);

    void restoreSnapshot(OperationCall call, List<Path> paths, Optional<Path> keystore, Snapshots.ForeignJobs jobs);

    List<NodeSpec> rotateGossip(OperationCall call, List<Agent> agents);

    void rotateCertificates(
            OperationCall call, Optional<Duration> lifetime, CertificateRotation.Nomad how, List<String> nodes);

    void rotateCa(OperationCall call);
}
