package io.nonet.cluster;

import static java.util.Objects.requireNonNull;

import io.nonet.client.MutualTls;
import io.nonet.client.UnexpectedAnswerException;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.observe.Observation;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.Repair;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.TokenNames;
import io.nonet.topology.internal.WrittenFiles;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.ContainerState;

/**
 * A cluster: its machines, and API clients for all its agents. Machines may be off; after {@link ClusterLauncher#open} some may be missing.
 * {@link #close} removes the cluster if this process launched it, and does nothing if it is detached. Thread-safe.
 *
 * <p>Example: {@code cluster.nomad().jobs().list()}.
 */
public final class Cluster implements AutoCloseable {
    /** In place of a node's name, for the clients that find a server by themselves. */
    static final String ANY_SERVER = "";

    private volatile Topology topology;
    private final Provisioner provisioner;
    private final Map<String, Machine> machines = new ConcurrentHashMap<>();
    private final Map<Agent, String> ownTokens = new ConcurrentHashMap<>();
    private final Map<String, ConsulClient> consul = new ConcurrentHashMap<>();
    private final Map<String, NomadClient> nomad = new ConcurrentHashMap<>();
    private final ClusterDirectory directory;
    private volatile Timeline timeline;
    private final Runnable onClose;
    private final Operations operations = new Operations(this);
    private final AgentReports reports = new AgentReports(this);
    private final Exposures exposures = new Exposures(this);
    private final Set<List<String>> warnedOfFields = ConcurrentHashMap.newKeySet();
    /** On this timeline, by the names of their nodes. */
    final Set<Map.Entry<Agent, String>> seenLeaders = ConcurrentHashMap.newKeySet();

    private final DnsEndpoints dns = new DnsEndpoints(this);
    private volatile @Nullable IncompleteAnswer lastIncomplete;
    private @Nullable MutualTls tls;
    private @Nullable Vault vault;
    private @Nullable Map<String, String> tokens;

    private volatile Optional<NodeSpec> avoided = Optional.empty();
    private volatile Optional<WrittenFiles> written = Optional.empty();

    private record IncompleteAnswer(long nanos, UnexpectedAnswerException failure) {}

    /** @param machines those that exist, in node order */
    Cluster(
            Topology topology,
            Provisioner provisioner,
            List<Machine> machines,
            ClusterDirectory directory,
            Timeline timeline,
            Runnable onClose) {
        this.topology = topology;
        this.provisioner = provisioner;
        this.directory = directory;
        this.timeline = timeline;
        this.onClose = onClose;
        machines.forEach(machine -> this.machines.put(machine.node().name(), machine));
    }

    /** The nodes and the versions they run now; {@link #upgrade} and {@link NodeChanges} change it. */
    public Topology topology() {
        return topology;
    }

    public String name() {
        return topology.name();
    }

    /** Where it runs, and which features it supports there. */
    public Place place() {
        return provisioner.place();
    }

    Provisioner provisioner() {
        return provisioner;
    }

    /**
     * The nodes that these words stand for now, each once, in the order of the words. They are the words of the command line:
     *
     * <ul>
     *   <li>a node's name, or several words with commas between them;
     *   <li>a role such as {@code nomad-client}, {@code datacenter:NAME}, or {@code all}, which include nodes that are down;
     *   <li>{@code leader:consul}, whom most servers follow; during an election this waits for its end;
     *   <li>{@code followers:consul} for the servers that answer and name that leader, or {@code follower:consul} for one of them that
     *       no earlier word has chosen; and the same three for {@code nomad}.
     * </ul>
     *
     * @throws TopologyException if a word is unknown, or no node has the role; the message lists the choices
     * @throws NoAgreedLeaderException if a word needs a leader, and there is none
     * @throws EnvironmentUnusableException if there is no such follower
     */
    public List<NodeSpec> nodes(String... words) {
        return resolve(List.of(words)).stream().map(NamedNode::node).distinct().toList();
    }

    /**
     * The one node that a word of {@link #nodes} stands for.
     *
     * @throws TopologyException if it stands for several
     */
    public NodeSpec node(String word) {
        List<NodeSpec> nodes = nodes(word);
        if (nodes.size() > 1) {
            String names = NodeResolver.names(nodes);
            throw new TopologyException(word, "one node", names)
                    .saying("only one node is possible here. Name one of " + names + ".");
        }
        return nodes.get(0);
    }

    /** Like {@link #nodes}, with the role by which each was chosen. A node comes once for each such role. */
    public List<NamedNode> resolve(List<String> words) {
        return new NodeResolver(this, agent -> agent == Agent.CONSUL ? consulSystem() : nomadSystem()).resolve(words);
    }

    /** All machines that exist, in node order. */
    public List<Machine> machines() {
        return topology.nodes().stream()
                .flatMap(node -> findMachine(node).stream())
                .toList();
    }

    /** The machines that are off, in node order. */
    public List<Machine> machinesOff() {
        return Parallel.byItem(machines(), Machine::isUp).entrySet().stream()
                .filter(isUp -> !isUp.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * The machine of a node.
     *
     * @throws io.nonet.topology.TopologyException if there is no such node; the message lists the nodes
     * @throws MachineException if the machine no longer exists
     */
    public Machine machine(String node) {
        return findMachine(topology.node(node))
                .orElseThrow(() -> new MachineException(
                        node, "its machine no longer exists; remove the rest with nonet down --name " + name()));
    }

    public Machine machine(NodeSpec node) {
        return machine(node.name());
    }

    /** The machine of a node; empty if it no longer exists. */
    public Optional<Machine> findMachine(NodeSpec node) {
        return Optional.ofNullable(machines.get(node.name()));
    }

    /**
     * Consul as a whole.
     *
     * @throws EnvironmentUnusableException if the cluster has none
     */
    public AgentSystem consulSystem() {
        requireConsul();
        return new AgentSystem(this, Agent.CONSUL);
    }

    public AgentSystem nomadSystem() {
        return new AgentSystem(this, Agent.NOMAD);
    }

    /** Consul, if the cluster has that, and Nomad. */
    public List<AgentSystem> systems() {
        return topology.agents().stream()
                .map(agent -> new AgentSystem(this, agent))
                .toList();
    }

    /**
     * Its Vault server.
     *
     * @throws EnvironmentUnusableException if it has none
     */
    public synchronized Vault vault() {
        if (vault == null) {
            NodeSpec node = topology.vaultNode()
                    .orElseThrow(() -> new EnvironmentUnusableException(
                            "Cluster " + name() + " has no Vault.",
                            "Launch one with --vault, or with vault: true in its topology file."));
            vault = new Vault(this, node, tls());
        }
        return vault;
    }

    private void requireConsul() {
        if (!topology.hasConsul()) {
            throw new EnvironmentUnusableException(
                    "Cluster " + name() + " has no Consul.",
                    "Launch one without --no-consul, and without consul: false in its topology file.");
        }
    }

    /**
     * A client for the Consul agent on a node. With ACLs it has the operator's token.
     *
     * @throws EnvironmentUnusableException if the cluster has no Consul
     */
    public ConsulClient consul(NodeSpec node) {
        return consul(topology.node(node.name()).name());
    }

    /**
     * The same for any Consul server. Each call goes to the first that no active fault has hit or cut off, and to the next if that one is
     * down. For the services and checks of one agent, name its node.
     */
    public ConsulClient consul() {
        return consul(ANY_SERVER);
    }

    private ConsulClient consul(String node) {
        requireConsul();
        return consul.computeIfAbsent(node, key -> ConsulClient.atFirstOf(() -> addresses(key, Agent.CONSUL), tls())
                .withToken(operatorToken(Agent.CONSUL).orElse(""))
                .reportingMissingFields(() -> version(key, Agent.CONSUL), this::recordIncomplete));
    }

    /**
     * A client for the Nomad agent on a node. With ACLs it has the operator's token.
     *
     * @throws IllegalArgumentException if the node runs no Nomad agent
     */
    public NomadClient nomad(NodeSpec node) {
        return nomad(requireNomadOn(node.name()).name());
    }

    private NodeSpec requireNomadOn(String node) {
        NodeSpec known = topology.node(node);
        if (!known.runs(Agent.NOMAD)) {
            String others = topology.nomadNodes().stream().map(NodeSpec::name).collect(Collectors.joining(", "));
            throw new IllegalArgumentException(
                    known.name() + " is a " + known.role().label() + "; these nodes run Nomad: " + others);
        }
        return known;
    }

    /** The same for any Nomad server, which is chosen as for {@link #consul()}. */
    public NomadClient nomad() {
        return nomad(ANY_SERVER);
    }

    private NomadClient nomad(String node) {
        return nomad.computeIfAbsent(node, key -> NomadClient.atFirstOf(() -> addresses(key, Agent.NOMAD), tls())
                .withToken(operatorToken(Agent.NOMAD).orElse(""))
                .reportingMissingFields(() -> version(key, Agent.NOMAD), this::recordIncomplete));
    }

    /**
     * From now on the clients of {@link #consul()} and {@link #nomad()}, also earlier ones, prefer the servers that are not on this node.
     * Only for a server that you silence or empty by other means than a fault. It replaces an earlier call.
     */
    public void askServersOtherThan(NodeSpec node) {
        avoided = Optional.of(node);
    }

    private List<NodeSpec> asked(String node, Agent agent) {
        if (!node.equals(ANY_SERVER)) {
            return List.of(topology.node(node));
        }
        List<NodeSpec> servers = topology.nodes(agent.servers());
        List<NodeSpec> existing = servers.stream()
                .filter(server -> findMachine(server).isPresent())
                .toList();
        return existing.isEmpty()
                ? servers
                : new ServerOrder(existing, Service.of(agent), directory.readFaults()).bestFirst(avoided);
    }

    List<URI> addresses(String node, Agent agent) {
        return asked(node, agent).stream()
                .map(new AgentSystem(this, agent)::url)
                .toList();
    }

    /**
     * What your own client needs to call the Consul agent on a node, such as {@code nomad-client-0}.
     *
     * @throws io.nonet.topology.TopologyException if there is no such node; the message lists the nodes
     * @throws EnvironmentUnusableException if the cluster has no Consul
     */
    public Endpoint consulEndpoint(String node) {
        requireConsul();
        return new Endpoint(this, topology.node(node), Agent.CONSUL);
    }

    public Endpoint consulEndpoint(NodeSpec node) {
        return consulEndpoint(node.name());
    }

    /**
     * The same for a Nomad agent.
     *
     * @throws IllegalArgumentException if the node runs none
     */
    public Endpoint nomadEndpoint(String node) {
        return new Endpoint(this, requireNomadOn(node), Agent.NOMAD);
    }

    public Endpoint nomadEndpoint(NodeSpec node) {
        return nomadEndpoint(node.name());
    }

    /** The secret of the operator's token for Consul or Nomad, which may do everything; empty without ACLs, or without that agent. */
    public Optional<String> operatorToken(Agent agent) {
        return written.map(files -> files.needsToken(agent)).orElse(hasAcls(agent))
                ? Optional.of(token(TokenNames.operator(agent)))
                : Optional.ofNullable(ownTokens.get(agent));
    }

    /** For a cluster whose ACLs you have turned on yourself: the clients that you get from now on have this token. Earlier ones do not. */
    public void useOperatorToken(Agent agent, String secret) {
        timeline.keepSecret(List.of(secret));
        ownTokens.put(agent, secret);
        consul.clear();
        nomad.clear();
    }

    /** The secret of one of Nonet's tokens. From the first call on, the timeline records none of them. */
    synchronized String token(String name) {
        if (tokens == null) {
            tokens = directory.readTokens(TokenNames.all(topology));
            timeline.keepSecret(tokens.values());
        }
        if (isRehearsing() && !tokens.containsKey(name)) {
            String secret = UUID.randomUUID().toString();
            timeline.keepSecret(List.of(secret));
            tokens.put(name, secret);
        }
        return requireNonNull(tokens.get(name), name);
    }

    private String version(String node, Agent agent) {
        return topology.versions(asked(node, agent).get(0)).of(agent);
    }

    private void recordIncomplete(UnexpectedAnswerException failure) {
        lastIncomplete = new IncompleteAnswer(timeline.nanos(), failure);
        if (warnedOfFields.add(failure.missingFields())) {
            timeline.record(Observation.Step.warning(String.valueOf(failure.getMessage())));
        }
    }

    /**
     * The last answer to any of this cluster's clients that lacked {@linkplain UnexpectedAnswerException#missingFields fields}, even if
     * the caller passed over the exception. What was observed meanwhile may be wrong. The run has a warning for such answers, too.
     *
     * @param nanos a time on the {@link #timeline}; earlier answers do not count
     */
    public Optional<UnexpectedAnswerException> incompleteAnswerSince(long nanos) {
        return Optional.ofNullable(lastIncomplete)
                .filter(answer -> answer.nanos() >= nanos)
                .map(IncompleteAnswer::failure);
    }

    synchronized MutualTls tls() {
        if (tls == null) {
            Access access = directory.read();
            tls = MutualTls.client(access.operator(), access.caCertificatePem());
        }
        return tls;
    }

    /**
     * Upgrades the agent of a node. Returns once the agent reports the new version and, if it is a server, has applied its Raft log
     * again. Does nothing if the agent runs that version already. Tasks keep running.
     *
     * <p>A restart of Consul makes the node's services critical until their checks have run again. So this also waits until the checks that
     * passed before pass again, except those of Nomad's agents.
     *
     * <p>Wait for {@link #readiness()} before you upgrade the next node: a restarted server has no vote at first.
     *
     * @throws io.nonet.topology.TopologyException if it is not a version, or the node does not run the agent
     * @throws EnvironmentUnusableException if the version is refused, is not compatible with the others or not available here, or the
     *     provider does not support upgrades, or {@link Operations} refuses it
     * @throws NotReadyException if the agent does not start with that version, in which case the message has its log, or if checks do not
     *     pass again
     */
    public void upgrade(NodeSpec node, Agent agent, String version) {
        place().require(Capability.UPGRADES);
        VersionCheck.requireUpgradable(topology, topology.withUpgraded(node, agent, version));
        operations.run(
                UnfinishedOperation.of(
                        "upgrade",
                        List.of(node.name() + "/" + agent.label()),
                        List.of(node.name(), "--" + agent.label(), version)),
                () -> operations.requireRestartable(new AgentSystem(this, agent), List.of(node)),
                new AgentUpgrade(this, node, agent, version, AgentRestart.START_LIMIT)::run);
    }

    /** From now on the agents have the files of a rehearsal, or are getting them. */
    void follow(WrittenFiles files) {
        written = Optional.of(files);
        consul.clear();
        nomad.clear();
    }

    /** Whether the user's files decide, and not Nonet, what the agents allow. */
    boolean isRehearsing() {
        return written.isPresent();
    }

    boolean areUsersFiles(Agent agent) {
        return written.filter(files -> files.areUsers(agent)).isPresent();
    }

    boolean hasAcls(Agent agent) {
        return written.map(files -> files.hasAcls(agent))
                .orElse(topology.acl() && topology.agents().contains(agent));
    }

    /** The rules of the tokens that its agents have, by their names. */
    Map<String, String> consulTokens() {
        return written.map(WrittenFiles::consulTokens).orElseGet(() -> Components.consulTokens(topology));
    }

    /** Records that an agent will run another version from its next start on. */
    synchronized void recordUpgrade(NodeSpec node, Agent agent, String version) {
        Topology upgraded = topology.withUpgraded(node, agent, version);
        directory.writeVersions(upgraded);
        topology = upgraded;
    }

    /** Takes other nodes. The machines of those that are gone are forgotten. */
    synchronized void recordNodes(Topology changed) {
        directory.writeVersions(changed);
        topology = changed;
        tokens = null;
        machines.values().removeIf(machine -> !changed.nodes().contains(machine.node()));
    }

    /** Takes a node's new machine; empty if it has none for now. */
    void recordMachine(NodeSpec node, Optional<Machine> machine) {
        machine.ifPresentOrElse(made -> machines.put(node.name(), made), () -> machines.remove(node.name()));
    }

    /** Replaces the operator's certificates, in the folder and for all clients. */
    synchronized void recordAccess(Access access) {
        directory.writeCertificates(access);
        tls().renew(access.operator(), access.caCertificatePem());
    }

    /**
     * Drains a Nomad client, as a step of the run. Returns once all its allocations have ended; their replacements may still be starting.
     * Nomad stops those that are left after two minutes. The client stays ineligible until {@link #endDrains}, or the reset.
     *
     * @throws IllegalArgumentException if the node is no Nomad client
     * @throws NotReadyException if the drain does not end
     */
    public void drain(NodeSpec client) {
        new ClientDrain(this, client).run();
    }

    /** The same with another time limit than three minutes. Nomad's deadline stays at two. */
    public void drain(NodeSpec client, Duration limit) {
        new ClientDrain(this, client).run(limit);
    }

    /** The same with another deadline, or without the system jobs. It waits for a minute beyond the deadline, and for an hour without one. */
    public void drain(NodeSpec client, DrainSpec how) {
        new ClientDrain(this, client).run(how);
    }

    /** The same without the wait for its end. */
    public void beginDrain(NodeSpec client, DrainSpec how) {
        new ClientDrain(this, client).begin(how);
    }

    /** Makes the clients eligible that {@link #drain} has drained, in any process, and returns them. Other drains stay. */
    public List<NodeSpec> endDrains() {
        return ClientDrain.endAll(this);
    }

    /** Builds what the nodes need to run the versions of another topology, unless it exists. */
    public void prepare(Topology target, Consumer<String> progress) {
        provisioner.prepare(target, progress);
    }

    /**
     * Makes a running container of Testcontainers a service in Consul, on the only port that it exposes. After {@code expose("db",
     * postgres)}, jobs reach {@code db.service.consul:5432}, templates list it, and a {@code ServiceFault} can slow or cut it. This also
     * holds in an offline cluster, and makes nothing else reachable.
     *
     * <p>The service has no health check. Its TCP connections pass through this process. It lasts until the cluster is reset or removed,
     * which leaves the container running. Safe to repeat with the same arguments.
     *
     * @param name the service's name, such as {@code db}
     * @return the service's address on the cluster's network
     * @throws IllegalArgumentException if the name is invalid or in use, the container does not run, it exposes no port or several, or
     *     nothing listens there
     * @throws EnvironmentUnusableException if the cluster has no Consul, or does not run on Docker
     */
    public InetSocketAddress expose(String name, ContainerState container) {
        var target = ExposedTarget.ContainerPort.of(name, container);
        return exposures.expose(name, target, target.port());
    }

    /**
     * Like {@link #expose(String, ContainerState)}, for one of the container's exposed ports.
     *
     * @param port as in {@code withExposedPorts}, not the mapped one. Jobs use the same number
     */
    public InetSocketAddress expose(String name, ContainerState container, int port) {
        return exposures.expose(name, new ExposedTarget.ContainerPort(name, container, port), port);
    }

    /**
     * Like {@link #expose(String, ContainerState)}, for a server that listens on this host's loopback interface, such as WireMock in the
     * test's JVM. Jobs use the same port.
     */
    public InetSocketAddress expose(String name, int hostPort) {
        return expose(name, hostPort, hostPort);
    }

    /**
     * Like {@link #expose(String, int)}, for jobs that have a port written in them: after {@code expose("payments", wireMock.port(), 80)}
     * they reach {@code http://payments.service.consul}. Several services may have the same {@code servicePort}.
     */
    public InetSocketAddress expose(String name, int hostPort, int servicePort) {
        var target = new ExposedTarget.HostPort(name, hostPort);
        ExposedTarget.requirePort(name, servicePort);
        return exposures.expose(name, target, servicePort);
    }

    DnsEndpoints dns() {
        return dns;
    }

    Exposures exposures() {
        return exposures;
    }

    /** Runs commands on a node, as steps of the run. */
    public NodeShell shell(NodeSpec node) {
        return new NodeShell(this, node);
    }

    public ClusterDirectory directory() {
        return directory;
    }

    /** The rules for changes of this cluster, and those that are unfinished. */
    public Operations operations() {
        return operations;
    }

    AgentReports reports() {
        return reports;
    }

    public Leaders leaders() {
        return new Leaders(this);
    }

    /** Checks whether the cluster is ready, or waits for it. */
    public Readiness readiness() {
        return new Readiness(this);
    }

    /**
     * Leaves the cluster to itself, as {@code --no-repair} does: healing, waits and operations no longer make agents join, restart
     * them, make clients eligible, restore tokens, or start what no recorded fault has stopped. The run has a warning for each thing that is left
     * out. It holds until the end of the test; if a class's set-up calls it, in all tests of that class.
     */
    public void disableRepair() {
        Repair.disable(timeline);
    }

    public Timeline timeline() {
        return timeline;
    }

    /** Records on another timeline from now on, which hides the same secrets. For tests that use one cluster, and have a run each. */
    public void recordOn(Timeline next) {
        next.keepSecretsOf(timeline);
        lastIncomplete = null;
        seenLeaders.clear();
        timeline = next;
    }

    /** Removes the cluster with all its resources, unless it is detached. Safe to repeat. */
    @Override
    public void close() {
        dns.close();
        onClose.run();
    }

    /** The longest {@linkplain Machine#roundTrip round trip} to a machine. */
    public Duration roundTrip() {
        return machines().stream()
                .map(Machine::roundTrip)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** The sum of all machines' {@linkplain Machine#timeStalled stalls}. While it grows, a late answer says nothing about the cluster. */
    public Duration timeStalled() {
        return machines().stream().map(Machine::timeStalled).reduce(Duration.ZERO, Duration::plus);
    }
}
