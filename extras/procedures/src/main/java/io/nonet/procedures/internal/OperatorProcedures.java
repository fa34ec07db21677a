package io.nonet.procedures.internal;

import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.Snapshots;
import io.nonet.cluster.internal.operation.OperationCall;
import io.nonet.cluster.internal.operation.Procedures;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The way into this module: hands each call of an operator to the class for its kind. */
public final class OperatorProcedures implements Procedures, NodeChanges.Factory {
    @Override
    public NodeChanges on(Cluster cluster) {
        return NodeChanger.on(RunningCluster.of(cluster));
    }

    @Override
    public Topology upgrade(OperationCall call, Map<Agent, String> versions, List<String> nodes) {
        return new RollingUpgrade(call, versions, nodes).run();
    }

    @Override
    public List<String> configure(
            OperationCall call, Path file, Optional<Agent> agent, List<String> nodes, boolean restarts) {
        return new ConfigurationRollout(call, file).apply(agent, nodes, restarts);
    }

    @Override
    public NodeSpec addNode(OperationCall call, String like) {
        return new NodeOperations(call).add(like);
    }

    @Override
    public void removeNodes(OperationCall call, List<String> nodes) {
        new NodeOperations(call).remove(nodes);
    }

    @Override
    public void replaceNodes(
            OperationCall call, NodeChanges.Address address, NodeChanges.Data data, List<String> nodes) {
        new NodeOperations(call).replace(address, data, nodes);
    }

    @Override
    public void wipeNodes(OperationCall call, List<String> nodes) {
        new NodeOperations(call).wipe(nodes);
    }

    @Override
    public void saveSnapshot(OperationCall call, Path folder) {
        new Maintenance(call).save(folder);
    }

    @Override
    public void restoreSnapshot(
            OperationCall call, List<Path> paths, Optional<Path> keystore, Snapshots.ForeignJobs jobs) {
        new Maintenance(call).restore(paths, keystore, jobs);
    }

    @Override
    public List<NodeSpec> rotateGossip(OperationCall call, List<Agent> agents) {
        return new Maintenance(call).rotateGossip(agents);
    }

    @Override
    public void rotateCertificates(
            OperationCall call, Optional<Duration> lifetime, CertificateRotation.Nomad how, List<String> nodes) {
        new Maintenance(call).rotateCertificates(lifetime, how, nodes);
    }

    @Override
    public void rotateCa(OperationCall call) {
        new Maintenance(call).rotateCa();
    }
}
