package io.nonet.cluster.internal.running;

import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Endpoint;
import io.nonet.cluster.Leaders;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.Vault;
import io.nonet.cluster.internal.Capability;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.CurrentTopology;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.NamedNode;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.VersionCheck;
import io.nonet.cluster.internal.Words;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.Repair;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.testcontainers.containers.ContainerState;

/** The one implementation of {@link Cluster}. It owns the cluster's parts, and gives each of them the others that it uses. They are listed from
 * the bottom up, so none knows a later one. Thread-safe. */
public final class RunningCluster implements Cluster {
    private final Provisioner provisioner;
    private final ClusterDirectory directory;
    private final CurrentTopology currentTopology;
    private final Machines machines;
    private final KnownOutages outages;
    private final ClusterCredentials credentials;
    private final ClusterClients clients;
    private final AgentReports reports;
    private final AgentSystems systems;
    private final Quorums quorums;
    private final Procedure procedure;
    private final ClusterVault clusterVault;
    private final Readiness readiness;
    private final Operations operations;
    private final AgentRestarts restarts;
    private final Exposures exposures;
    private final DnsEndpoints dns;
    private final Runnable onClose;
    private volatile Timeline timeline;

    /** @param existing the machines that exist, in node order */
    public RunningCluster(
            Topology topology,
            Provisioner provisioner,
            List<Machine> existing,
            ClusterDirectory directory,
            Timeline timeline,
            Runnable onClose) {
        this.provisioner = provisioner;
        this.directory = directory;
        this.timeline = timeline;
        this.onClose = onClose;
        currentTopology = new CurrentTopology(topology, directory);
        machines = new Machines(currentTopology, existing);
        outages = new KnownOutages(currentTopology, machines, directory);
        credentials = new ClusterCredentials(this, directory);
        clients = new ClusterClients(this, directory, currentTopology, machines, credentials);
        reports = new AgentReports(this, directory, machines, outages, credentials, clients);
        systems = new AgentSystems(this, directory, currentTopology, machines, outages, credentials, reports);
        quorums = new Quorums(directory, machines, outages);
        procedure = new Procedure(this, machines, systems, quorums);
        clusterVault = new ClusterVault(this, currentTopology, machines, outages, credentials, procedure);
        readiness = new Readiness(this, machines, outages, credentials, reports, systems, procedure, clusterVault);
        operations = new Operations(this, directory, machines, systems, quorums, procedure, readiness);
        restarts = new AgentRestarts(
                this, directory, machines, outages, credentials, reports, systems, procedure, operations);
        exposures = new Exposures(this, provisioner, procedure);
        dns = new DnsEndpoints(directory, machines);
    }

    /**
     * The implementation behind a cluster that a user has passed in. Only the entry points of the API call this, such as {@code Chaos.on}.
     *
     * @throws IllegalArgumentException if Nonet has not made it
     */
    public static RunningCluster of(Cluster cluster) {
        if (cluster instanceof RunningCluster running) {
            return running;
        }
        throw new IllegalArgumentException("Expected a cluster that Nonet has launched, but got a "
                + cluster.getClass().getName());
    }

    @Override
    public Topology topology() {
        return currentTopology.get();
    }

    @Override
    public String name() {
        return topology().name();
    }

    @Override
    public List<NodeSpec> nodes(String... words) {
        return new NodeResolver(this, directory, procedure, systems::of)
                .resolve(List.of(words)).stream()
                        .map(NamedNode::node)
                        .distinct()
                        .toList();
    }

    @Override
    public NodeSpec node(String word) {
        List<NodeSpec> nodes = nodes(word);
        if (nodes.size() > 1) {
            String names = Words.names(nodes);
            throw new TopologyException(word, "one node", names)
                    .saying("only one node is possible here. Name one of " + names + ".");
        }
        return nodes.get(0);
    }

    @Override
    public Vault vault() {
        currentTopology.vaultNode();
        return clusterVault;
    }

    @Override
    public ConsulClient consul(NodeSpec node) {
        return clients.consul(topology().node(node.name()).name());
    }

    @Override
    public ConsulClient consul() {
        return clients.consul(ClusterClients.ANY_SERVER);
    }

    @Override
    public NomadClient nomad(NodeSpec node) {
        return clients.nomad(requireNomadOn(node.name()).name());
    }

    private NodeSpec requireNomadOn(String node) {
        currentTopology.require(Agent.NOMAD);
        NodeSpec known = topology().node(node);
        if (!known.runs(Agent.NOMAD)) {
            String others = Words.names(topology().nomadNodes());
            throw new IllegalArgumentException(
                    known.name() + " is a " + known.role().label() + "; these nodes run Nomad: " + others);
        }
        return known;
    }

    @Override
    public NomadClient nomad() {
        return clients.nomad(ClusterClients.ANY_SERVER);
    }

    @Override
    public Endpoint consulEndpoint(String node) {
        currentTopology.require(Agent.CONSUL);
        return new AgentEndpoint(
                this, directory, machines, credentials, dns, topology().node(node), Agent.CONSUL);
    }

    @Override
    public Endpoint consulEndpoint(NodeSpec node) {
        return consulEndpoint(node.name());
    }

    @Override
    public Endpoint nomadEndpoint(String node) {
        return new AgentEndpoint(this, directory, machines, credentials, dns, requireNomadOn(node), Agent.NOMAD);
    }

    @Override
    public Endpoint nomadEndpoint(NodeSpec node) {
        return nomadEndpoint(node.name());
    }

    @Override
    public Optional<String> operatorToken(Agent agent) {
        return credentials.operatorToken(agent);
    }

    @Override
    public void upgrade(NodeSpec node, Agent agent, String version) {
        provisioner.place().require(Capability.UPGRADES);
        VersionCheck.requireUpgradable(topology(), topology().withUpgraded(node, agent, version));
        operations.run(
                UnfinishedOperation.of(
                        "upgrade",
                        List.of(node.name() + "/" + agent.label()),
                        List.of(node.name(), "--" + agent.label(), version)),
                () -> operations.requireRestartable(systems.get(agent), List.of(node)),
                new AgentUpgrade(
                        this,
                        directory,
                        currentTopology,
                        machines,
                        outages,
                        credentials,
                        reports,
                        systems,
                        procedure,
                        node,
                        agent,
                        version,
                        AgentRestart.START_LIMIT)::run);
    }

    @Override
    public void drain(NodeSpec client) {
        new ClientDrain(this, directory, procedure, client).run();
    }

    @Override
    public void drain(NodeSpec client, Duration limit) {
        new ClientDrain(this, directory, procedure, client).run(limit);
    }

    @Override
    public void drain(NodeSpec client, DrainSpec how) {
        new ClientDrain(this, directory, procedure, client).run(how);
    }

    @Override
    public void beginDrain(NodeSpec client, DrainSpec how) {
        new ClientDrain(this, directory, procedure, client).begin(how);
    }

    @Override
    public List<NodeSpec> endDrains() {
        return ClientDrain.endAll(this, directory, procedure);
    }

    @Override
    public InetSocketAddress expose(String name, ContainerState container) {
        var target = ExposedTarget.ContainerPort.of(name, container);
        return exposures.expose(name, target, target.port());
    }

    @Override
    public InetSocketAddress expose(String name, ContainerState container, int port) {
        return exposures.expose(name, new ExposedTarget.ContainerPort(name, container, port), port);
    }

    @Override
    public InetSocketAddress expose(String name, int hostPort) {
        return expose(name, hostPort, hostPort);
    }

    @Override
    public InetSocketAddress expose(String name, int hostPort, int servicePort) {
        var target = new ExposedTarget.HostPort(name, hostPort);
        ExposedTarget.requirePort(name, servicePort);
        return exposures.expose(name, target, servicePort);
    }

    @Override
    public NodeShell shell(NodeSpec node) {
        return new MachineShell(machines, procedure, node);
    }

    @Override
    public Leaders leaders() {
        return new ClusterLeaders(this, machines, systems, quorums, procedure);
    }

    @Override
    public void disableRepair() {
        Repair.disable(timeline());
    }

    @Override
    public Timeline timeline() {
        return timeline;
    }

    @Override
    public void close() {
        dns.close();
        onClose.run();
    }

    public Provisioner provisioner() {
        return provisioner;
    }

    public ClusterDirectory directory() {
        return directory;
    }

    public CurrentTopology currentTopology() {
        return currentTopology;
    }

    public Machines machines() {
        return machines;
    }

    public KnownOutages outages() {
        return outages;
    }

    public ClusterCredentials credentials() {
        return credentials;
    }

    public ClusterClients clients() {
        return clients;
    }

    public AgentReports reports() {
        return reports;
    }

    public AgentSystems systems() {
        return systems;
    }

    public Quorums quorums() {
        return quorums;
    }

    public Procedure procedure() {
        return procedure;
    }

    public ClusterVault clusterVault() {
        return clusterVault;
    }

    public Readiness readiness() {
        return readiness;
    }

    public Operations operations() {
        return operations;
    }

    public AgentRestarts restarts() {
        return restarts;
    }

    public Exposures exposures() {
        return exposures;
    }

    /** Takes other nodes. The machines of those that are gone are forgotten. */
    public void recordNodes(Topology changed) {
        currentTopology.record(changed);
        credentials.forgetTokens();
        machines.forgetRemoved();
    }

    /** Records on another timeline from now on, which hides the same secrets. For tests that use one cluster, and have a run each. */
    public void recordOn(Timeline next) {
        next.keepSecretsOf(timeline);
        clients.forgetIncompleteAnswer();
        systems.forgetLeaders();
        timeline = next;
    }
}
