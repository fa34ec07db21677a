package io.nonet.operator;

import io.nonet.chaos.Fault;
import io.nonet.chaos.Healed;
import io.nonet.chaos.Injections;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Scope;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.CertificateRotation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.Snapshots;
import io.nonet.support.internal.Implementations;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Does to a running cluster all that the commands of {@code nonet} do. Each command calls one of these methods.
 *
 * <pre>{@code
 * Operator operator = Operator.on(cluster);
 * Injections cut = operator.isolate("leader:consul");
 * // …
 * operator.heal(cut);
 * operator.awaitReady();
 * operator.upgrade(Agent.NOMAD, "1.6.3");
 * }</pre>
 *
 * <p>Nodes are named by {@linkplain Cluster#nodes the words of the command line}, such as {@code consul-0}, {@code nomad-client} or {@code
 * leader:consul}. A wrong word throws a {@link io.nonet.topology.TopologyException} before anything has changed.
 *
 * <p>A fault returns once its effect is proved, and lasts until it is healed or its result is closed. If the proof fails, it throws a {@link
 * io.nonet.chaos.VacuousFaultException}, and the fault stays until {@link #heal()}. Restarts, upgrades and other changes are refused if they would cost a quorum, and end with leaders.
 *
 * <p>Immutable. Run one change at a time. Do not implement this interface or its nested ones, except the listener: they gain methods.
 */
public interface Operator {
    /** The operator of a cluster, which another process may have launched. */
    static Operator on(Cluster cluster) {
        return Implementations.of(Factory.class, "nonet-chaos").on(cluster);
    }

    /** What {@link #on} finds as a service. */
    interface Factory {
        Operator on(Cluster cluster);
    }

    /** Gets the lines that a command prints. Warnings are on the cluster's timeline. */
    @FunctionalInterface
    interface Listener {
        /** What was done, such as {@code f1  confirmed: no process, no answer}. */
        void result(String line);

        /** A step that begins, such as {@code on consul-0: consul reload}. */
        default void step(String description) {
            result(description);
        }

        /** Anything else worth knowing, such as a new leader, or why nothing is waited for. */
        default void note(String line) {
            result(line);
        }
    }

    /** A copy that reports to this listener, such as {@code System.out::println}. */
    Operator reportingTo(Listener listener);

    /** A copy that goes on where it would refuse, as with {@code --force}. */
    Operator forced();

    /**
     * A copy whose faults last for this time, as with {@code --for}. Each call then heals its faults, also if it fails, and returns once the
     * cluster is ready again, unless other faults are active.
     */
    Operator lasting(Duration time);

    /**
     * A copy that returns as soon as it has acted, for a test that measures how the cluster copes. A fault is in place, and {@link
     * Injections#awaitEffect} proves it. A drain has begun. After a change of nodes, a restore or a rotation, the cluster may lack leaders,
     * and gets no repair. The refusals stay, and so do the waits within an upgrade or a configuration, which go from agent to agent.
     */
    Operator withoutWaiting();

    /**
     * Kills agents at the same time, and keeps them down: {@code kill("followers:consul")}.
     *
     * @param words nodes, and then perhaps a service: {@code consul}, {@code nomad}, {@code vault}, {@code dockerd}, or {@code machine} to
     *     cut the power. By default it is the agent of the word's role; else Nomad where that runs, else Consul
     */
    Injections kill(String... words);

    /** Stops agents gracefully, and keeps them down. It takes the words of {@link #kill}, but no machine. */
    Injections stop(String... words);

    /** Freezes agents, whose connections stay open. It takes the words of {@link #stop}. */
    Injections pause(String... words);

    /** Ends the pauses of these agents, also one that no known fault has caused. */
    void resume(String... words);

    /**
     * Restarts agents gracefully, or reboots machines, and returns once they answer. It takes the words of {@link #kill}. Several restart at
     * the same time; only a datacenter with several servers goes node by node.
     */
    void restart(String... words);

    /** Makes the writes of agents fail; on a client, those of its allocations. The service is {@code consul}, {@code nomad} or {@code allocations}. */
    Injections fillDisk(String... words);

    /** Makes the writes of servers hang. */
    Injections stallDisk(String... words);

    /** Leaves agents hardly any processor time. The service is {@code consul} or {@code nomad}. */
    Injections starveCpu(String... words);

    /** Leaves agents no file descriptors. */
    Injections starveFiles(String... words);

    /** Seals Vault. */
    Injections seal();

    /** This is short for {@code network().isolate(nodes)}. */
    Injections isolate(String nodes);

    /** This is short for {@code network().partition(sides)}. */
    Injections partition(String... sides);

    /** Gives the TCP connections between two sides an effect, such as {@code new Effect.Latency(ofMillis(200), ZERO)}. */
    Injections slow(String one, String other, Effect effect);

    /** Drops a percentage of the gossip between two nodes, or of all packets to a service. */
    Injections loss(String one, String other, int percent);

    /** Begins a fault of the network that has further options: {@code network().oneWay().partition("consul-0", "consul-1")}. */
    Network network();

    /**
     * A fault of the network, which the methods that return {@link Injections} inject. Immutable.
     *
     * <p>A side is words for nodes with commas between them, among them {@code host} for this computer. Or it is {@code service:NAME}: then
     * the fault hits the calls to it from the other side, which may also be {@code group:JOB/GROUP}, or {@code *} for all.
     */
    interface Network {
        /** Chooses the effect. By default packets vanish. */
        Network with(Effect effect);

        /** Limits the fault to this traffic between nodes. By default a cut hits all, a loss UDP, and any other effect TCP. */
        Network only(Scope scope);

        /** Limits the fault to the direction from the first of two sides to the second. */
        Network oneWay();

        /** The tasks on these nodes are cut off, too. */
        Network withTasks();

        /** A service's health checks still pass. */
        Network sparingChecks();

        /** Between these nodes, or this service, and all others. */
        Injections isolate(String nodes);

        /** Between two or more sides. */
        Injections partition(String... sides);

        /** Between the first and the second half of these nodes; of all if there are none. */
        Injections halves(String... among);

        /** Between the smallest majority of these nodes, which is the first ones, and the rest. */
        Injections majority(String... among);

        /** Between two halves, of which only this node still reaches both. */
        Injections bridge(String node, String... among);

        /** Lets each node hear a majority, but each a different one. */
        Injections ring(String... among);

        /** On these links, each from its first node to its second, such as {@code leader:nomad>nomad-client-0}. */
        Injections links(String... links);
    }

    /** Injects any faults together. */
    Injections inject(Fault... faults);

    /** Puts the active faults of links back in place where they no longer are, as {@code nonet faults --reapply} does. */
    void reapplyFaults();

    /** Lets this time pass, as for a fault that must last, and notes each new leader. It ends at an interrupt. */
    void hold(Duration time);

    /** Heals these faults together, and proves that their targets work again. */
    void heal(Injections... faults);

    /** Heals faults by their ids, such as {@code f1}, also those of other processes. An id that is not active is noted. */
    void healIds(String... ids);

    /**
     * Heals all faults, and restores each machine, service, disk and link that does not work. It also finishes the operations that were
     * interrupted, where that loses nothing, and makes the clients that {@link #drain} has drained eligible.
     */
    Healed heal();

    /**
     * Waits up to three minutes until the cluster is ready, and repairs it if it does not heal by itself. Does not wait while faults are active,
     * or an operation is unfinished.
     *
     * @throws io.nonet.cluster.NotReadyException if it is not ready by then
     */
    void awaitReady();

    /**
     * Drains Nomad clients at the same time, and returns once all their allocations have ended; the replacements may still be starting.
     * Nomad stops what is left after two minutes. They stay ineligible until {@link #heal()}.
     */
    void drain(String... clients);

    /** Drains Nomad clients with another deadline, or without the system jobs. */
    void drain(DrainSpec how, String... clients);

    /**
     * Upgrades agents one by one: servers before clients, and the leader as the last server. The cluster is ready again after each, and
     * tasks keep running. If one fails, the rest stay as they are, and the same call goes on with them.
     *
     * @param nodes all if there are none
     * @return the topology with the new versions
     * @throws io.nonet.cluster.EnvironmentUnusableException for a downgrade, or a jump that HashiCorp does not support
     */
    Topology upgrade(Agent agent, String version, String... nodes);

    /** Upgrades Consul's agents, and then Nomad's. */
    Topology upgradeBoth(String consul, String nomad, String... nodes);

    /**
     * Gives agents a file in HCL or JSON, which replaces one of the same name, and reloads them one by one. It is for the agent that accepts
     * it; if both do, for that of the nodes' role, where that is safe. If one refuses it, all get their old configuration back.
     *
     * @return the keys that a reload does not take
     */
    List<String> configure(Path file, String... nodes);

    /** Works like the overload above, but for this agent. */
    List<String> configure(Agent agent, Path file, String... nodes);

    /** Like {@link #configure(Path, String...)}, but restarts the agents, the leader as the last server. */
    void configureAndRestart(Path file, String... nodes);

    /** Works like the overload above, but for this agent. */
    void configureAndRestart(Agent agent, Path file, String... nodes);

    /** Adds a node with a role, such as {@code nomad-client}, or one like this node. Returns it once the cluster is ready with it. */
    NodeSpec addNode(String like);

    /** Removes nodes for good, one by one. One that works is drained for up to 30 s, and its agents leave. */
    void removeNodes(String... nodes);

    /** Gives nodes new, empty machines at the same addresses, one by one. */
    void replaceNodes(String... nodes);

    /** Works like the overload above, but with a new address, or with their disks. */
    void replaceNodes(NodeChanges.Address address, NodeChanges.Data data, String... nodes);

    /** Reboots nodes, all at once, without the data of Consul and Nomad. Wiping all servers of a system loses all that it has stored. */
    void wipeNodes(String... nodes);

    /** Saves the snapshots of Consul and Nomad, and Nomad's keystore, in a folder. It replaces earlier ones only if it is forced. */
    void saveSnapshot(Path folder);

    /**
     * Replaces the state of Consul and Nomad, and waits until the cluster is ready. The jobs of another cluster's snapshot are stopped.
     *
     * @param paths a folder of {@link #saveSnapshot}; or a snapshot of Consul, of Nomad, or one of each
     */
    void restoreSnapshot(Path... paths);

    /** Works like the overload above, but with a choice for such jobs. */
    void restoreSnapshot(Snapshots.ForeignJobs jobs, Path... paths);

    /** Restores snapshot files together with a copy of a Nomad server's folder {@code keystore}, without which its variables are lost. */
    void restoreSnapshotWithKeystore(Snapshots.ForeignJobs jobs, Path keystore, Path... files);

    /**
     * Replaces the gossip keys of these agents; of both if there are none. It is refused while a member is away.
     *
     * @return the nodes that have missed the new key, as when it is forced; they need {@link #replaceNodes}
     */
    List<NodeSpec> rotateGossip(Agent... agents);

    /** Gives these nodes, or else all, new certificates, one by one. It reloads Consul and restarts Nomad. */
    void rotateCertificates(String... nodes);

    /** Works like the overload above, but with a choice for Nomad. */
    void rotateCertificates(CertificateRotation.Nomad how, String... nodes);

    /** Works like the overload above, but with certificates that last for this time, at least 10 s, and not for as long as the CA. */
    void rotateCertificates(Duration lifetime, CertificateRotation.Nomad how, String... nodes);

    /** Replaces the CA and all certificates. */
    void rotateCa();

    /** Stops the agents of all nodes, and then their machines, which keep their data. Safe to repeat. */
    void stopCluster();

    /** Starts all machines, heals all as {@link #heal()} does, and waits until the cluster is ready. */
    void startCluster();

    /**
     * Runs a program on nodes as root, without a shell and without input, for up to five minutes. On several it runs at the same time; each
     * line then begins with its node's name, and the exit code is the highest. A machine that is down counts as 1.
     */
    ExecResult exec(String nodes, String... command);

    /**
     * Copies a file or a folder to an absolute path on nodes, as {@code cp -r} does.
     *
     * @throws java.io.UncheckedIOException if it cannot be read
     */
    void upload(Path from, String nodes, String to);

    /** Copies a file or a folder from nodes, as {@code cp -r} does. Those of several go into a folder for each below {@code to}. */
    void download(String nodes, String from, Path to);

    /** Checks the cluster once, as {@code nonet status} does. It waits for no agent that a fault has frozen, ended or cut off. */
    Status status();

    /** What {@link #status} has found. It does not change. */
    interface Status {
        /** Whether there are no {@link #problems}. */
        boolean isReady();

        /** Why the cluster is not ready, one sentence each. They name the nodes, and the faults that are known to be the cause. */
        List<String> problems();

        /** About active faults that are no longer in place, or cannot be checked. */
        List<String> warnings();

        /** The server that most servers follow; empty if there is none, or if a fault has ended it or cut it off from them. */
        Optional<NodeSpec> leader(Agent agent);

        /** The names of the servers with a vote, and the addresses of voters that are no node any more; empty if no server tells. */
        List<String> voters(Agent agent);

        /**
         * The status of a node's agent according to the servers, such as {@code alive} or {@code failed}; for a Nomad client such as {@code
         * ready} or {@code ready, draining}. It is {@code no answer} if the agent does not answer or its machine is down, and {@code
         * unknown} if no server tells.
         *
         * @param node its name
         * @throws io.nonet.topology.TopologyException if there is no such node; the message lists the nodes
         * @throws IllegalArgumentException if the node does not run that agent
         */
        String of(String node, Agent agent);
    }

    /**
     * Waits until most servers follow a leader that answers, and returns its name. This wait and the next ones only look, and work while
     * faults are active.
     *
     * @throws org.awaitility.core.ConditionTimeoutException after three minutes, or longer with slower timers, with what was seen last
     */
    String awaitLeader(Agent agent);

    /** Waits until no server that answers says that it leads. */
    void awaitNoLeader(Agent agent);

    /** Waits until Consul's leader has lost this member, or until this client is down or disconnected for Nomad. */
    void awaitDown(Agent agent, String node);

    /**
     * Waits until a job of any namespace has at least this many allocations with a status, such as {@code running} or {@code lost}.
     *
     * @return those, by their groups and then by age
     */
    List<Allocation> awaitAllocations(String job, String status, int count);

    /** The names of these nodes without some, in the order of the topology: {@code others("consul-server", leader)}. */
    List<String> others(String nodes, String... except);
}
