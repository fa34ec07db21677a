package io.nonet.cluster.internal.running;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machines;
import io.nonet.observe.internal.Repair;
import io.nonet.topology.NodeSpec;
import java.util.List;

/** Restarts single agents, within the rules of {@link Operations}. */
public final class AgentRestarts {
    private final Cluster cluster;
    private final ClusterDirectory directory;
    private final Machines machines;
    private final KnownOutages outages;
    private final ClusterCredentials credentials;
    private final AgentReports reports;
    private final AgentSystems systems;
    private final Procedure procedure;
    private final Operations operations;

    AgentRestarts(
            Cluster cluster,
            ClusterDirectory directory,
            Machines machines,
            KnownOutages outages,
            ClusterCredentials credentials,
            AgentReports reports,
            AgentSystems systems,
            Procedure procedure,
            Operations operations) {
        this.cluster = cluster;
        this.directory = directory;
        this.machines = machines;
        this.outages = outages;
        this.credentials = credentials;
        this.reports = reports;
        this.systems = systems;
        this.procedure = procedure;
        this.operations = operations;
    }

    /**
     * Restarts the agent of a node, as a step of the run. Returns once it answers; while there is a leader, also once a server has applied
     * its log again, and the checks pass that did before. Tasks keep running.
     *
     * @throws NotReadyException if the agent keeps crashing or does not answer; the message has the end of its log
     * @throws EnvironmentUnusableException if {@link Operations} refuses it
     */
    public void restart(AgentSystem system, NodeSpec node) {
        operations.requireRestartable(system, List.of(node));
        restartAnyway(system, node);
    }

    /** Restarts an agent that its servers no longer know, which it would notice only late. That counts as a repair. */
    public void restartAsRepair(AgentSystem system, NodeSpec node) {
        Repair.perform(
                cluster.timeline(),
                "restart " + system.agent().title() + " on " + node.name() + ", so that it registers again",
                () -> restart(system, node));
    }

    /** Whether the agent on a node answers, and no fault stands against its restart. */
    public boolean canRestart(AgentSystem system, NodeSpec node) {
        return operations.faultAgainstRestart(node, system.agent()).isEmpty() && system.answers(node);
    }

    /** Restarts an agent without the usual checks, for a step that must be taken whatever it costs, such as one that undoes another. */
    public void restartAnyway(AgentSystem system, NodeSpec node) {
        AgentRestart restart = new AgentRestart(
                cluster,
                directory,
                machines,
                outages,
                credentials,
                reports,
                systems,
                procedure,
                node,
                system.agent(),
                AgentRestart.START_LIMIT);
        cluster.shell(node)
                .asCommand("sv restart /etc/service/" + system.agent().label(), restart::run);
    }
}
