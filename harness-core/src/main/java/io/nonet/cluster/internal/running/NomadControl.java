package io.nonet.cluster.internal.running;

import static java.util.stream.Collectors.toCollection;

import io.nonet.client.ApiException;
import io.nonet.client.AutopilotHealth;
import io.nonet.client.GossipKeyring;
import io.nonet.client.Member;
import io.nonet.client.RaftConfiguration;
import io.nonet.client.consul.CatalogService;
import io.nonet.client.nomad.DriverState;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.NodeNames;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.TokenNames;
import io.nonet.topology.versions.internal.VersionFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Implements {@link AgentControl} for the Nomad agents of a running cluster. */
record NomadControl(Cluster cluster, ClusterDirectory directory, Machines machines, ClusterCredentials credentials)
        implements AgentControl {
    private static final String CATALOG = "Consul's catalog, service ";

    /** Nomad adds a constraint on this attribute to each group with a service in Consul. */
    private static final String CONSUL_ATTRIBUTE = "consul.version";

    /** A client looks for Consul every 15 s, and tells the servers 5 to 10 s later. The rest is for the agents' start. */
    private static final Duration FINDING_CONSUL = Duration.ofSeconds(15 + 10 + 3);

    /** Such as "run: nomad: (pid 9) 12s". */
    private static final Pattern RUNNING_FOR = Pattern.compile("^run: [^;]*?\\) (\\d+)s");

    @Override
    public List<NodeSpec> gossiping() {
        return cluster.topology().nomadServers();
    }

    /** Calls the agent without a token, since a client would ask a server about one. A refusal is an answer, too. */
    @Override
    public void ping(NodeSpec node, Duration limit) {
        cluster.nomad(node).withCallTimeout(limit).withToken("").agent().self();
    }

    /** A stale read: else the server would pass the call on to the leader, and wait while there is none. */
    @Override
    public Optional<String> leader(NodeSpec asked, Duration limit) {
        return cluster.nomad(asked).withCallTimeout(limit).stale().status().leader();
    }

    @Override
    public List<Member> members(NodeSpec node, Duration limit) {
        // Nomad adds the region to its members' names.
        String region = Pattern.quote("." + cluster.topology().region()) + "$";
        return cluster.nomad(node).withCallTimeout(limit).agent().members().stream()
                .map(one -> new Member(
                        one.name().replaceFirst(region, ""), one.address(), one.port(), one.tags(), one.status()))
                .toList();
    }

    @Override
    public void join(NodeSpec node, NodeSpec other) {
        if (!cluster.nomad(node).agent().join(machines.of(other).address())) {
            throw new MachineException(node.name(), "its Nomad agent could not join the one on " + other.name());
        }
    }

    @Override
    public AgentStatus self(NodeSpec node) {
        var self = cluster.nomad(node).agent().self();
        return new AgentStatus(self.config().version().number(), self.raft());
    }

    @Override
    public RaftConfiguration configuration(NodeSpec server) {
        return cluster.nomad(server).stale().operator().raftConfiguration();
    }

    @Override
    public AutopilotHealth autopilot() {
        return cluster.nomad().operator().autopilotHealth();
    }

    @Override
    public GossipKeyring keyring(NodeSpec server) {
        return cluster.nomad(server).agent().keyring();
    }

    /** Only the operator has one: agents know each other by their certificates. */
    @Override
    public void createTokens() {
        try {
            cluster.nomad().withToken("").acl().bootstrap(credentials.token(TokenNames.operator(Agent.NOMAD)));
        } catch (ApiException e) {
            if (!e.body().contains("bootstrap already done")) {
                throw e;
            }
        }
    }

    @Override
    public List<ReadyCondition> conditions() {
        Topology topology = cluster.topology();
        return topology.hasConsul() && !credentials.hasVerbatimFiles()
                ? List.of(
                        this::clientProblems,
                        () -> catalogProblems("nomad", topology.nomadServers()),
                        () -> catalogProblems("nomad-client", topology.nomadClients()))
                : List.of(this::clientProblems);
    }

    private List<String> clientProblems() {
        Topology topology = cluster.topology();
        // Each client passes this call on to a server. This wakes its first heartbeat, which can otherwise take 10 s.
        Parallel.map(
                topology.nomadClients(),
                client -> cluster.nomad(client).stale().status().leader());
        // Until a restarted client has registered, the servers list what it offered before. With the user's own ACLs it
        // may refuse to tell.
        if (!credentials.hasVerbatimFiles() || VersionFacts.RESTARTED_CLIENT_INITIALIZES.holdsIn(topology)) {
            List<String> unregistered = Parallel.map(topology.nomadClients(), this::missingRegistration).stream()
                    .flatMap(Optional::stream)
                    .toList();
            if (!unregistered.isEmpty()) {
                return unregistered;
            }
        }
        List<NodeStub> registered = cluster.nomad().nodes().list();
        List<String> drained = directory.readDrained();
        List<String> problems = new ArrayList<>();
        for (NodeSpec client : topology.nomadClients()) {
            problems.addAll(registrationProblems(topology, client, registered, drained));
            consulProblem(client, registered).ifPresent(problems::add);
        }
        return List.copyOf(problems);
    }

    /** Whether the servers know that a client has found its Consul agent. Until then they place no service of Consul's on it. */
    private Optional<String> consulProblem(NodeSpec client, List<NodeStub> registered) {
        boolean isMissing = client.runs(Agent.CONSUL)
                && registered.stream()
                        .filter(node -> node.name().equals(client.name()) && node.isReady())
                        .flatMap(node -> cluster.nomad().nodes().read(node.id()).stream())
                        .anyMatch(node -> !node.attributes().containsKey(CONSUL_ATTRIBUTE));
        return isMissing && mayStillFindConsul(client)
                ? Optional.of(client.name() + ": its Nomad client has not found Consul yet, and lacks the attribute "
                        + CONSUL_ATTRIBUTE + ". If this lasts, run nonet restart --name " + cluster.name() + " "
                        + client.name() + " nomad.")
                : Optional.empty();
    }

    /** The user's own files may keep it from that for good, as by a token or an address. Then it gets one more look after either agent's start. */
    private boolean mayStillFindConsul(NodeSpec client) {
        if (!credentials.hasVerbatimFiles()
                && cluster.topology().configuration().isEmpty()) {
            return true;
        }
        return Stream.of(Service.NOMAD, Service.CONSUL)
                .map(service ->
                        RUNNING_FOR.matcher(machines.of(client).services().status(service)))
                .anyMatch(status -> status.find() && Long.parseLong(status.group(1)) < FINDING_CONSUL.toSeconds());
    }

    /** A client learns the interval of its heartbeats from the answer to its registration. */
    private Optional<String> missingRegistration(NodeSpec client) {
        Map<String, String> stats = cluster.nomad(client).agent().self().stats().getOrDefault("client", Map.of());
        return stats.getOrDefault("heartbeat_ttl", "0s").equals("0s")
                ? Optional.of(client.name() + ": its Nomad client has not registered since its start")
                : Optional.empty();
    }

    /** Whether one of the {@link #registrationProblems} is only that a client takes no tasks. */
    static boolean isOfDrain(String problem) {
        return problem.contains(": expected ready and eligible, found ready and ");
    }

    /** Whether a problem is only that Consul's catalog differs from what the agents have registered. */
    static boolean isOfCatalog(String problem) {
        return problem.startsWith(CATALOG);
    }

    /**
     * What is wrong with a client's registration in Nomad, and what to do. Registrations that are down beside another are normal.
     *
     * @param drained the clients that Nonet has drained
     */
    static List<String> registrationProblems(
            Topology topology, NodeSpec client, List<NodeStub> registered, List<String> drained) {
        String onClient = " --name " + topology.name() + " " + client.name();
        String restart = ". If this lasts, run nonet restart" + onClient + " nomad.";
        // With ACLs, only servers have the operator's token.
        String runNomad = "nonet exec --name " + topology.name() + " "
                + topology.nomadServers().get(0).name() + " -- nomad ";
        List<NodeStub> own = registered.stream()
                .filter(node -> node.name().equals(client.name()))
                .toList();
        List<NodeStub> live = own.stream().filter(node -> !node.isDown()).toList();
        if (live.isEmpty()) {
            return List.of(client.name() + ": expected ready in Nomad, found "
                    + (own.isEmpty() ? "no registration" : "down") + restart);
        }
        if (live.size() > 1) {
            // Nomad would still place allocations on the old one, where nothing runs them.
            NodeStub old = Collections.min(live, Comparator.comparingLong(NodeStub::createIndex));
            return List.of(client.name() + ": expected one registration in Nomad that is not down, found " + live.size()
                    + ". Wait until the old one has missed its heartbeat, usually within 30 s, or run " + runNomad
                    + "operator api -X POST /v1/node/" + old.id() + "/purge.");
        }
        NodeStub node = live.get(0);
        List<String> problems = new ArrayList<>();
        if (!node.isReady() || !node.isEligible() || node.drain()) {
            String remedy = node.isReady() && drained.contains(client.name())
                    ? ". Run nonet heal --name " + topology.name() + ", which ends its drain."
                    : node.drain()
                            ? ". Run " + runNomad + "node drain -disable " + node.id() + "."
                            : node.isEligible()
                                    ? restart
                                    : ". Run " + runNomad + "node eligibility -enable " + node.id() + ".";
            problems.add(node.name() + ": expected ready and eligible, found " + node.status() + " and "
                    + node.schedulingEligibility() + (node.drain() ? ", draining" : "") + remedy);
        }
        for (Driver driver : topology.drivers(client)) {
            if (!node.hasHealthyDriver(driver.label())) {
                problems.add(node.name() + ": driver " + driver.label() + " is not healthy: "
                        + Optional.ofNullable(node.drivers().get(driver.label()))
                                .map(DriverState::healthDescription)
                                .orElse("Nomad has not found it")
                        + ". If this lasts, run nonet heal --name " + topology.name() + ".");
            }
        }
        return List.copyOf(problems);
    }

    private List<String> catalogProblems(String service, List<NodeSpec> nodes) {
        Set<String> expected = NodeNames.names(nodes);
        Set<String> found = cluster.consul().catalog().service(service).stream()
                .map(CatalogService::node)
                .collect(toCollection(TreeSet::new));
        return found.equals(expected)
                ? List.of()
                : List.of(CATALOG + service + ": expected " + expected + ", found " + found
                        + "; agents sync it every 1 to 2 min");
    }
}
