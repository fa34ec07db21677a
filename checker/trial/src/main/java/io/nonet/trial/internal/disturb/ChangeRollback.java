package io.nonet.trial.internal.disturb;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Snapshots;
import io.nonet.operator.Operator;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The last step of {@code nonet rehearse}, which undoes the change of the agents. It restores the old configuration files, or the old
 * versions together with the snapshot from before, since no agent can be downgraded with its data.
 *
 * <p>Old files come back in the reverse order, and the cluster need not work until the last agent has them. It also removes the keyrings of
 * a new gossip key, and makes drained clients eligible. The result names each such step.
 */
record ChangeRollback(Rehearsal rehearsal) implements DisturbanceAction {
    private static final String OF_SNAPSHOT =
            "all that Consul and Nomad have stored since the snapshot, and the folders of all allocations; every task starts again";

    @Override
    public Impact impact() {
        return rehearsal.isUpgrade()
                ? Impact.of(Kind.OUTAGE, DisturbanceEffect.ENDS_TASKS, DisturbanceEffect.CUTS_ALL_POWER)
                : ChangeRollout.IMPACT;
    }

    @Override
    public void run(RoundContext context) {
        ChangeSteps steps = new ChangeSteps(context, rehearsal);
        context.notes.tookEffect("the agents got today's " + (rehearsal.isUpgrade() ? "versions" : "files") + " again");
        if (rehearsal.isUpgrade()) {
            bySnapshot(context, steps);
            context.jobs.all.forEach(job -> context.notes.saw(job, new JobObservation.Restored()));
        } else {
            byFiles(steps);
            if (steps.failure().isEmpty() && !steps.recovers()) {
                steps.needs("start every group anew");
            }
        }
        steps.startAnew();
        steps.lookUp();
        steps.compareState();
        steps.failingRequests().forEach(context.notes::stillFails);
        TrialJob first = context.jobs.all.get(0);
        rehearsal.noteWhatFailsAnyway(context);
        context.notes.saw(
                first, new JobObservation.OutageOfWayBack(new ChangeOutage(context, rehearsal.usualFailures).words()));
        context.notes.saw(
                first,
                new JobObservation.WentBack(
                        Optional.of(OF_SNAPSHOT).filter(any -> rehearsal.isUpgrade()), steps.taken, steps.failure()));
        rehearsal.failureOfWayBack = steps.failure();
        if (steps.failure().isPresent()) {
            context.notes.givesUp();
        }
    }

    private void byFiles(ChangeSteps steps) {
        List<Rehearsal.Changed> lastFirst = new ArrayList<>(rehearsal.changed);
        Collections.reverse(lastFirst);
        boolean isBroken = rehearsal.failure.isPresent();
        steps.makeEligible();
        for (int i = 0; i < lastFirst.size(); i++) {
            NodeSpec node = lastFirst.get(i).node();
            Agent agent = lastFirst.get(i).agent();
            boolean isLast = i == lastFirst.size() - 1;
            boolean dropsKey = rehearsal.next.hasGossipKey(node, agent) && !rehearsal.today.hasGossipKey(node, agent);
            steps.take(
                    "restart " + agent.title() + " on " + node.name() + " with today's files"
                            + (dropsKey ? ", and without the keyring in its data_dir" : ""),
                    () -> {
                        rehearsal.agents.prepare(node, agent, rehearsal.next, rehearsal.today);
                        if (dropsKey) {
                            steps.deleteKeyrings(node, agent);
                        }
                        return isLast
                                ? steps.restart(node, agent, false)
                                : steps.restartBeforeOthers(node, agent, isBroken);
                    });
            if (agent == Agent.NOMAD && node.is(Role.NOMAD_CLIENT)) {
                steps.makeEligible();
            }
        }
        rehearsal.agents.aimAt(rehearsal.today);
    }

    private void bySnapshot(RoundContext context, ChangeSteps steps) {
        Cluster cluster = context.cluster;
        Operator operator = Operator.on(cluster).forced();
        steps.needs("delete the data of all agents");
        steps.needs("restore a snapshot from before the upgrade");
        steps.take(
                "start all agents with today's versions and without their data",
                () -> unlessStuck(() -> {
                    rehearsal.changed.forEach(
                            one -> rehearsal.agents.prepare(one.node(), one.agent(), rehearsal.next, rehearsal.today));
                    rehearsal.agents.aimAt(rehearsal.today);
                    cluster.topology().nodes().forEach(context.victims::disturbs);
                    operator.wipeNodes("all");
                    context.faults.restartRelay();
                }));
        steps.take(
                "restore the snapshot from before the change",
                () -> unlessStuck(() -> {
                    cluster.topology().nodes().forEach(context.victims::disturbs);
                    operator.restoreSnapshot(Snapshots.ForeignJobs.STARTED, rehearsal.backup());
                }));
    }

    private static Optional<String> unlessStuck(Runnable operation) {
        try {
            operation.run();
            return Optional.empty();
        } catch (NotReadyException e) {
            return Optional.of("The cluster does not get ready: " + String.join("\n", e.problems()));
        }
    }
}
