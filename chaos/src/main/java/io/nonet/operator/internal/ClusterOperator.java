package io.nonet.operator.internal;

import io.nonet.chaos.Fault;
import io.nonet.chaos.Healed;
import io.nonet.chaos.Injections;
import io.nonet.chaos.SealFault;
import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.chaos.link.Effect;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.Snapshots;
import io.nonet.cluster.internal.NamedNode;
import io.nonet.cluster.internal.operation.Procedures;
import io.nonet.operator.Operator;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@link Operator} by delegating each method to the class for that kind of operation. */
record ClusterOperator(Session session) implements Operator {
    @Override
    public Operator reportingTo(Listener listener) {
        return new ClusterOperator(session.reportingTo(listener));
    }

    @Override
    public Operator forced() {
        return new ClusterOperator(session.forced());
    }

    @Override
    public Operator lasting(Duration time) {
        return new ClusterOperator(session.lasting(time));
    }

    @Override
    public Operator withoutWaiting() {
        return new ClusterOperator(session.withoutWaiting());
    }

    @Override
    public Injections kill(String... words) {
        return inject(words, AgentFaults::kill);
    }

    @Override
    public Injections stop(String... words) {
        return inject(words, AgentFaults::stop);
    }

    @Override
    public Injections pause(String... words) {
        return inject(words, AgentFaults::pause);
    }

    @Override
    public void resume(String... words) {
        new Faults(session).resume(List.of(words));
    }

    @Override
    public void restart(String... words) {
        new Faults(session).restart(List.of(words));
    }

    @Override
    public Injections fillDisk(String... words) {
        return inject(words, AgentFaults::fullDisk);
    }

    @Override
    public Injections stallDisk(String... words) {
        return inject(words, AgentFaults::stalledDisk);
    }

    @Override
    public Injections starveCpu(String... words) {
        return inject(words, AgentFaults::noCpu);
    }

    @Override
    public Injections starveFiles(String... words) {
        return inject(words, AgentFaults::noFiles);
    }

    @Override
    public Injections seal() {
        return inject(
                new SealFault(session.cluster().machines().ofVault().node().name()));
    }

    @Override
    public Injections isolate(String nodes) {
        return network().isolate(nodes);
    }

    @Override
    public Injections partition(String... sides) {
        return network().partition(sides);
    }

    @Override
    public Injections slow(String one, String other, Effect effect) {
        return network().with(effect).partition(one, other);
    }

    @Override
    public Injections loss(String one, String other, int percent) {
        return slow(one, other, new Effect.Loss(percent));
    }

    @Override
    public Network network() {
        return new NetworkFaults(session);
    }

    @Override
    public Injections inject(Fault... faults) {
        return new Faults(session).inject(List.of(faults));
    }

    @Override
    public void reapplyFaults() {
        session.injector().reapply();
    }

    @Override
    public void hold(Duration time) {
        new Faults(session).hold(time);
    }

    @Override
    public void heal(Injections... faults) {
        new Healing(session)
                .heal(Stream.of(faults).flatMap(some -> some.each().stream()).toList());
    }

    @Override
    public void healIds(String... ids) {
        new Healing(session).healIds(List.of(ids));
    }

    @Override
    public Healed heal() {
        return new Healing(session).healAll(FaultInjector::healAll);
    }

    @Override
    public Status status() {
        return new OperatorStatus(StatusCheck.run(session.cluster()));
    }

    @Override
    public void awaitReady() {
        session.awaitReady("");
    }

    @Override
    public void drain(String... clients) {
        drain(DrainSpec.within(Duration.ofMinutes(2)), clients);
    }

    @Override
    public void drain(DrainSpec how, String... clients) {
        new Drains(session).drain(how, List.of(clients));
    }

    @Override
    public Topology upgrade(Agent agent, String version, String... nodes) {
        return Procedures.installed().upgrade(session, Map.of(agent, version), List.of(nodes));
    }

    @Override
    public Topology upgradeBoth(String consul, String nomad, String... nodes) {
        return Procedures.installed()
                .upgrade(session, Map.of(Agent.CONSUL, consul, Agent.NOMAD, nomad), List.of(nodes));
    }

    @Override
    public List<String> configure(Path file, String... nodes) {
        return Procedures.installed().configure(session, file, Optional.empty(), List.of(nodes), false);
    }

    @Override
    public List<String> configure(Agent agent, Path file, String... nodes) {
        return Procedures.installed().configure(session, file, Optional.of(agent), List.of(nodes), false);
    }

    @Override
    public void configureAndRestart(Path file, String... nodes) {
        Procedures.installed().configure(session, file, Optional.empty(), List.of(nodes), true);
    }

    @Override
    public void configureAndRestart(Agent agent, Path file, String... nodes) {
        Procedures.installed().configure(session, file, Optional.of(agent), List.of(nodes), true);
    }

    @Override
    public NodeSpec addNode(String like) {
        return Procedures.installed().addNode(session, like);
    }

    @Override
    public void removeNodes(String... nodes) {
        Procedures.installed().removeNodes(session, List.of(nodes));
    }

    @Override
    public void replaceNodes(String... nodes) {
        replaceNodes(NodeChanges.Address.SAME, NodeChanges.Data.NONE, nodes);
    }

    @Override
    public void replaceNodes(NodeChanges.Address address, NodeChanges.Data data, String... nodes) {
        Procedures.installed().replaceNodes(session, address, data, List.of(nodes));
    }

    @Override
    public void wipeNodes(String... nodes) {
        Procedures.installed().wipeNodes(session, List.of(nodes));
    }

    @Override
    public void saveSnapshot(Path folder) {
        Procedures.installed().saveSnapshot(session, folder);
    }

    @Override
    public void restoreSnapshot(Path... paths) {
        restoreSnapshot(Snapshots.ForeignJobs.STOPPED, paths);
    }

    @Override
    public void restoreSnapshot(Snapshots.ForeignJobs jobs, Path... paths) {
        Procedures.installed().restoreSnapshot(session, List.of(paths), Optional.empty(), jobs);
    }

    @Override
    public void restoreSnapshotWithKeystore(Snapshots.ForeignJobs jobs, Path keystore, Path... files) {
        Procedures.installed().restoreSnapshot(session, List.of(files), Optional.of(keystore), jobs);
    }

    @Override
    public List<NodeSpec> rotateGossip(Agent... agents) {
        return Procedures.installed().rotateGossip(session, List.of(agents));
    }

    @Override
    public void rotateCertificates(String... nodes) {
        rotateCertificates(CertificateRotation.Nomad.RESTART, nodes);
    }

    @Override
    public void rotateCertificates(CertificateRotation.Nomad how, String... nodes) {
        Procedures.installed().rotateCertificates(session, Optional.empty(), how, List.of(nodes));
    }

    @Override
    public void rotateCertificates(Duration lifetime, CertificateRotation.Nomad how, String... nodes) {
        Procedures.installed().rotateCertificates(session, Optional.of(lifetime), how, List.of(nodes));
    }

    @Override
    public void rotateCa() {
        Procedures.installed().rotateCa(session);
    }

    @Override
    public void stopCluster() {
        new ClusterPower(session).stop();
    }

    @Override
    public void startCluster() {
        new ClusterPower(session).start();
    }

    @Override
    public ExecResult exec(String nodes, String... command) {
        return new NodeAccess(session).exec(nodes, List.of(command));
    }

    @Override
    public void upload(Path from, String nodes, String to) {
        new NodeAccess(session).upload(from, nodes, to);
    }

    @Override
    public void download(String nodes, String from, Path to) {
        new NodeAccess(session).download(nodes, from, to);
    }

    @Override
    public String awaitLeader(Agent agent) {
        return new ClusterWaits(session.cluster(), session.cluster().systems()).awaitLeader(agent);
    }

    @Override
    public void awaitNoLeader(Agent agent) {
        new ClusterWaits(session.cluster(), session.cluster().systems()).awaitNoLeader(agent);
    }

    @Override
    public void awaitDown(Agent agent, String node) {
        new ClusterWaits(session.cluster(), session.cluster().systems()).awaitDown(agent, node);
    }

    @Override
    public List<Allocation> awaitAllocations(String job, String status, int count) {
        return new ClusterWaits(session.cluster(), session.cluster().systems()).awaitAllocations(job, status, count);
    }

    @Override
    public List<String> others(String nodes, String... except) {
        return session.cluster().nodes(nodes).stream()
                .map(NodeSpec::name)
                .filter(name -> !List.of(except).contains(name))
                .toList();
    }

    private Injections inject(String[] words, BiFunction<NamedNode, @Nullable String, Fault> fault) {
        return new Faults(session)
                .inject(AgentFaults.of(
                        session.cluster(),
                        session.cluster().directory(),
                        session.cluster().systems(),
                        session.cluster().procedure(),
                        List.of(words),
                        fault));
    }
}
