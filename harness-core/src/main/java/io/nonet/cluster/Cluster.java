package io.nonet.cluster;

import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.NomadClient;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.testcontainers.containers.ContainerState;

/**
 * A cluster: its nodes, and API clients for all its agents. The machines of some nodes may be off or missing.
 * {@link #close} removes the cluster if this process launched it, and does nothing if it is detached. Thread-safe. Do not implement this interface: it gains methods.
 *
 * <p>Example: {@code cluster.nomad().jobs().list()}.
 */
public interface Cluster extends AutoCloseable {
    /** The nodes and the versions they run now; {@link #upgrade} and {@link NodeChanges} change it. */
    Topology topology();

    String name();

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
    List<NodeSpec> nodes(String... words);

    /**
     * The one node that a word of {@link #nodes} stands for.
     *
     * @throws TopologyException if it stands for several
     */
    NodeSpec node(String word);

    /**
     * Returns its Vault server.
     *
     * @throws EnvironmentUnusableException if it has none
     */
    Vault vault();

    /**
     * A client for the Consul agent on a node. With ACLs it has the operator's token.
     *
     * @throws EnvironmentUnusableException if the cluster has no Consul
     */
    ConsulClient consul(NodeSpec node);

    /**
     * Returns a client for any Consul server. Each call goes to the first that no active fault has hit or cut off, and to the next if that
     * one is down. For the services and checks of one agent, name its node.
     *
     * <p>It never repeats a write that may have arrived, or a call that has timed out. During an election a call can still fail.
     */
    ConsulClient consul();

    /**
     * A client for the Nomad agent on a node. With ACLs it has the operator's token.
     *
     * @throws IllegalArgumentException if the node runs no Nomad agent
     */
    NomadClient nomad(NodeSpec node);

    /**
     * Returns a client for any Nomad server, which is chosen as for {@link #consul()}.
     *
     * @throws EnvironmentUnusableException if the cluster has no Nomad
     */
    NomadClient nomad();

    /**
     * What your own client needs to call the Consul agent on a node, such as {@code nomad-client-0}.
     *
     * @throws io.nonet.topology.TopologyException if there is no such node; the message lists the nodes
     * @throws EnvironmentUnusableException if the cluster has no Consul
     */
    Endpoint consulEndpoint(String node);

    Endpoint consulEndpoint(NodeSpec node);

    /**
     * Returns what your own client needs to call the Nomad agent on a node.
     *
     * @throws IllegalArgumentException if the node runs none
     */
    Endpoint nomadEndpoint(String node);

    Endpoint nomadEndpoint(NodeSpec node);

    /** The secret of the operator's token for Consul or Nomad, which may do everything; empty without ACLs, or without that agent. */
    Optional<String> operatorToken(Agent agent);

    /**
     * Upgrades the agent of a node. Returns once the agent reports the new version and, if it is a server, has applied its Raft log
     * again. Does nothing if the agent runs that version already. Tasks keep running.
     *
     * <p>A restart of Consul makes the node's services critical until their checks have run again. So this also waits until the checks that
     * passed before pass again, except those of Nomad's agents.
     *
     * <p>Call {@code Operator.awaitReady} before you upgrade the next node: a restarted server has no vote at first.
     *
     * @throws io.nonet.topology.TopologyException if it is not a version, or the node does not run the agent
     * @throws EnvironmentUnusableException if the version is refused, is not compatible with the others or not available here, or the
     *     provider does not support upgrades, or {@code Operations} refuses it
     * @throws NotReadyException if the agent does not start with that version, in which case the message has its log, or if checks do not
     *     pass again
     */
    void upgrade(NodeSpec node, Agent agent, String version);

    /**
     * Drains a Nomad client, as a step of the run. Returns once all its allocations have ended; their replacements may still be starting.
     * Nomad stops those that are left after two minutes. The client stays ineligible until {@link #endDrains}, or the reset.
     *
     * @throws IllegalArgumentException if the node is no Nomad client
     * @throws NotReadyException if the drain does not end
     */
    void drain(NodeSpec client);

    /** Drains a Nomad client with another time limit than three minutes. Nomad's deadline stays at two. */
    void drain(NodeSpec client, Duration limit);

    /** Drains a Nomad client with another deadline, or without the system jobs. It waits for a minute beyond the deadline, and for an hour without one. */
    void drain(NodeSpec client, DrainSpec how);

    /** Begins to drain a Nomad client, and does not wait for the end. */
    void beginDrain(NodeSpec client, DrainSpec how);

    /** Makes the clients eligible that {@link #drain} has drained, in any process, and returns them. Other drains stay. */
    List<NodeSpec> endDrains();

    /**
     * Makes a running container of Testcontainers a service in Consul, on the only port that it exposes. After {@code expose("db",
     * postgres)}, jobs reach {@code db.service.consul:5432}, templates list it, and a {@code ServiceFault} can slow or cut it. This also
     * holds in an offline cluster, and makes nothing else reachable.
     *
     * <p>The service has no health check. Its TCP connections pass through this process. It lasts until the cluster is reset or removed,
     * which leaves the container running. Safe to repeat with the same arguments.
     *
     * <p>A container of Nonet's listens at the service's address, and passes each connection through Docker's API. So your container does not
     * join the cluster's network. If you stop it, calls are refused; after {@code start()} they reach the new one. Your server also sees a few
     * connections of Nonet's, which send nothing, or only line feeds.
     *
     * @param name the service's name, such as {@code db}
     * @return the service's address on the cluster's network
     * @throws IllegalArgumentException if the name is invalid or in use, the container does not run, it exposes no port or several, or
     *     nothing listens there
     * @throws EnvironmentUnusableException if the cluster has no Consul, or does not run on Docker
     */
    InetSocketAddress expose(String name, ContainerState container);

    /**
     * Like {@link #expose(String, ContainerState)}, for one of the container's exposed ports.
     *
     * @param port as in {@code withExposedPorts}, not the mapped one. Jobs use the same number
     */
    InetSocketAddress expose(String name, ContainerState container, int port);

    /**
     * Like {@link #expose(String, ContainerState)}, for a server that listens on this host's loopback interface, such as WireMock in the
     * test's JVM. Jobs use the same port.
     */
    InetSocketAddress expose(String name, int hostPort);

    /**
     * Like {@link #expose(String, int)}, for jobs that have a port written in them: after {@code expose("payments", wireMock.port(), 80)}
     * they reach {@code http://payments.service.consul}. Several services may have the same {@code servicePort}.
     */
    InetSocketAddress expose(String name, int hostPort, int servicePort);

    /** Runs commands on a node, as steps of the run. */
    NodeShell shell(NodeSpec node);

    Leaders leaders();

    /**
     * Leaves the cluster to itself, as {@code --no-repair} does: healing, waits and operations no longer make agents join, restart
     * them, make clients eligible, restore tokens, or start what no recorded fault has stopped. The run has a warning for each thing that is left
     * out. It holds until the end of the test; if a class's set-up calls it, in all tests of that class.
     */
    void disableRepair();

    Timeline timeline();

    /** Removes the cluster with all its resources, unless it is detached. Safe to repeat. */
    @Override
    void close();
}
