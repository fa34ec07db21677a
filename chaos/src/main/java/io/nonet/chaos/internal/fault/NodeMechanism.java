package io.nonet.chaos.internal.fault;

import io.nonet.chaos.AgentFault;
import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault.Footprint;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.NodeFault;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.observe.internal.WaitNotice;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The base of all mechanisms that change one node. Runs commands there, waits for conditions, and checks agents.
 *
 * <p>A subclass checks its target, injects and heals the fault, and proves both. {@code heal} must be safe to repeat, since it also runs
 * after an injection that failed halfway. A fault that changes something on the node needs a {@link Leftover}.
 *
 * <p>Nodes are not privileged. They have Docker's default capabilities and those that their components ask for, as in
 * {@code Links.capabilities}. So check that healing needs no other right.
 *
 * <p>Nodes have bash, perl, curl, nft, ps, strace and prlimit, but no dig. Rules for nft need a table of their own, because Nonet replaces the
 * tables {@code nonet} and {@code nonet_faults}. Control groups can be changed only on Nomad clients.
 */
abstract class NodeMechanism<F extends NodeFault> extends Mechanism {
    static final Duration COMMAND = Duration.ofSeconds(10);
    /** A frozen Docker engine accepts the request, but never answers it. */
    private static final Duration ENGINE_ANSWER = Duration.ofSeconds(5);

    /** An agent that accepts the probe's connection closes it within milliseconds. */
    private static final Duration HANG_UP = Duration.ofSeconds(1);

    /**
     * The time limit for faults of agents. These take effect at once, but an agent takes seconds to stop gracefully or to start, waits up
     * to 1 s after an error before it accepts connections again, and has to catch up if it was slow for a long time.
     */
    private static final Duration AGENT_LIMIT = Duration.ofSeconds(20);

    final FaultJournal journal;
    final F fault;
    private final Duration limit;
    final Cluster cluster;
    final AgentSystems systems;
    final Machine machine;
    /** The affected agent or machine, such as {@code consul-0/consul}; messages begin with it. */
    final String target;

    NodeMechanism(F fault, Cluster cluster, Machines machines, AgentSystems systems, FaultJournal journal) {
        this(fault, cluster, machines, systems, journal, AGENT_LIMIT);
    }

    /** @param limit how long the fault may take to show its effect, and how long its end may take, on a host of usual speed */
    NodeMechanism(
            F fault, Cluster cluster, Machines machines, AgentSystems systems, FaultJournal journal, Duration limit) {
        this.journal = journal;
        this.fault = fault;
        this.limit = limit;
        this.cluster = cluster;
        this.systems = systems;
        this.machine = machines.of(fault.node());
        this.target = fault.targets().get(0);
    }

    /** A fault of an agent applies if the node runs that agent. Faults that need more override this. */
    @Override
    void checkApplies() {
        NodeSpec node = machine.node();
        if (fault instanceof AgentFault agent
                && !Service.of(cluster.topology(), node).contains(agent.service())) {
            throw new UnsupportedFaultException(node.name() + " is a " + node.rolesLabel() + " and does not run "
                    + agent.service().label() + ".");
        }
    }

    /** The target's current state, for messages: completes a sentence that ends with {@code it is}. */
    abstract String state();

    /** Runs a shell script on the node. If the script fails, only the result shows it. */
    final ExecResult sh(String script) {
        return machine.exec(COMMAND, List.of("sh", "-c", script));
    }

    /**
     * Runs a shell script that changes the node.
     *
     * @throws MachineException if the script fails; has its error output
     */
    final void change(String script) {
        machine.run(COMMAND, "the fault's script fails", List.of("sh", "-c", script));
    }

    /** Runs a shell script on the node and returns its output, without surrounding white space. */
    final String read(String script) {
        return sh(script).stdout().strip();
    }

    /**
     * Waits until a condition holds.
     *
     * @param what the condition, such as {@code is gone}; messages put the target before it
     */
    final void await(String what, Callable<Boolean> condition) {
        WaitNotice notice =
                new WaitNotice(cluster.timeline(), machine.hostSpeed().stretch(limit));
        try {
            Waiting.await(target + " " + what)
                    .atMost(machine.hostSpeed().stretch(limit))
                    .ignoreExceptionsInstanceOf(MachineException.class)
                    .until(() -> {
                        notice.update("expected that " + target + " " + what);
                        return condition.call();
                    });
        } catch (ConditionTimeoutException e) {
            String expected = "Expected within " + machine.hostSpeed().words(limit) + ": " + target + " " + what;
            throw new FaultException(expected + "; it is " + state(), e);
        }
    }

    /** @throws FaultException if the service is down, frozen or starved, or its machine is off */
    final void requireRunning(Service service) {
        if (!machine.isUp()) {
            throw new FaultException(machine.node().name() + " is down. " + howToHeal(service));
        }
        // A starved agent is stopped most of the time, too.
        requireNo(CpuStarvationFault.class, service);
        if (machine.services().isPaused(service)) {
            throw new FaultException(target + " is paused. " + howToHeal(service));
        }
        if (!machine.services().isRunning(service)) {
            throw new FaultException(target + " is not running. " + howToHeal(service));
        }
    }

    /** Names the fault that keeps a service of this node from working, if one is known, and the command that heals it. */
    final String howToHeal(Service service) {
        String agent = Footprint.agent(machine.node().name(), service);
        String name = " --name " + cluster.name() + ".";
        return journal.read().stream()
                .filter(other -> other.fault().footprint().breaks().contains(agent))
                .findFirst()
                .map(cause -> "Fault " + cause.id() + " is active there: "
                        + cause.fault().description() + ". Heal it first: nonet heal " + cause.id() + name)
                .orElse("No known fault explains that. Heal it first: nonet heal" + name);
    }

    /** Says why a service that was started does not answer yet, if another fault is the reason. */
    final Optional<String> blocked(Service service) {
        return journal.blockerOfNomad(machine.node())
                .filter(any -> service == Service.NOMAD && machine.services().isRunning(service) && !answers(service))
                .map(cause -> "it was started, and will answer once " + cause.id() + " is healed: "
                        + cause.fault().description());
    }

    /**
     * For faults that stop the process: with a disk fault it is traced, so its state does not tell whether it is stopped.
     *
     * @throws FaultException if the service has a disk fault
     */
    final void requireNoDiskFault(Service service) {
        requireNo(DiskFault.class, service);
    }

    private void requireNo(Class<? extends AgentFault> type, Service service) {
        String agent = Footprint.agent(machine.node().name(), service);
        journal.read().stream()
                .filter(other -> type.isInstance(other.fault())
                        && other.fault().targets().contains(agent))
                .findFirst()
                .ifPresent(other -> {
                    throw new FaultException(target + " has the fault " + other.id() + " "
                            + other.fault().kind() + ". Heal it first.");
                });
    }

    /**
     * Opens a new connection to an agent and sends something invalid, so that the agent closes it. The cluster's clients would reuse an
     * open connection. Returns {@code closed}, {@code silent} or {@code refused}, and the time in milliseconds, such as
     * {@code closed 0.3}.
     */
    final String connect(Agent agent) {
        Port port = agent == Agent.CONSUL ? Port.CONSUL_HTTPS : Port.NOMAD_HTTPS;
        return read("/usr/local/lib/nonet/probe "
                + machine.hostSpeed().stretch(HANG_UP).toMillis() + " close:127.0.0.1:" + port.number()
                + " | cut -d ' ' -f 2-");
    }

    /** Whether a service answers, possibly on a connection that is already open. Always false for the service link, which has no API. */
    final boolean answers(Service service) {
        return switch (service) {
            case CONSUL -> systems.consul().answers(machine.node());
            case NOMAD -> systems.nomad().answers(machine.node());
            case DOCKERD -> {
                long seconds = machine.hostSpeed().stretch(ENGINE_ANSWER).toSeconds();
                yield sh("timeout " + seconds + " docker version").succeeded();
            }
            case VAULT -> cluster.vault().is(VaultClient.State.ACTIVE);
            case LINK -> false;
        };
    }
}
