package io.nonet.cluster.internal;

import io.nonet.topology.NodeSpec;
import java.util.List;
import io.nonet.observe.internal.Repair;
import io.nonet.cluster.Cluster;
/** Restarts single agents, within the rules of {@link Operations}. */
public final class AgentRestarts {
    private final Cluster cluster;

    AgentRestarts(Cluster cluster) { this.cluster = cluster; }

    /**
     * Restarts the agent of a node, as a step of the run. Returns once it answers; while there is a leader, also once a server has applied
     * its log again, and the checks pass that did before. Tasks keep running.
     *
     * @throws NotReadyException if the agent keeps crashing or does not answer; the message has the end of its log
     * @throws EnvironmentUnusableException if {@link Operations} refuses it
     */
    public void restart(AgentSystem system, NodeSpec node) {
        RunningCluster.of(cluster).operations().requireRestartable(system, List.of(node));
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
        return RunningCluster.of(cluster).operations().faultAgainstRestart(node, system.agent()).isEmpty() && system.answers(node);
    }

    /** Restarts an agent without the usual checks, for a step that must be taken whatever it costs, such as one that undoes another. */
    public void restartAnyway(AgentSystem system, NodeSpec node) {
        AgentRestart restart = new AgentRestart(cluster, node, system.agent(), AgentRestart.START_LIMIT);
        cluster.shell(node).asCommand("sv restart /etc/service/" + system.agent().label(), restart::run);
    }
}
