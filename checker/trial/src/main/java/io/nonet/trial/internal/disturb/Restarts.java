package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.EffectiveSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restarts the agents whose files or versions a rehearsed change alters. It uses HashiCorp's order: Consul before Nomad, servers before
 * clients, and the leader as the last server.
 *
 * @param hasChange whether they get the change. Without it the steps are the same
 */
record Restarts(RoundContext context, ChangeSteps steps, Rehearsal rehearsal, boolean hasChange) {
    /** Returns what it had to leave out. */
    List<String> run() {
        List<String> leftOut = new ArrayList<>();
        if (rehearsal.needsNomadFirst()) {
            rollOut(context.cluster.systems().nomad(), leftOut);
            steps.startAnew();
            rollOut(context.cluster.systems().consul(), leftOut);
        } else {
            context.cluster.systems().all().forEach(system -> rollOut(system, leftOut));
        }
        for (AgentSystem system : context.cluster.systems().all()) {
            if (rehearsal.change.agents().changesVersion(system.agent())) {
                steps.take(
                        "restart " + system.agent().title() + "'s leader, so that there is an election",
                        () -> restart(system.leader(), system.agent(), false));
                makeEligible();
            }
        }
        return leftOut;
    }

    private void rollOut(AgentSystem system, List<String> leftOut) {
        Agent agent = system.agent();
        boolean isUpgrade = rehearsal.change.agents().changesVersion(agent);
        List<NodeSpec> left = new ArrayList<>(system.agents());
        left.removeIf(
                node -> !isUpgrade && rehearsal.today.textsOf(node, agent).equals(rehearsal.next.textsOf(node, agent)));
        long clients = left.stream().filter(node -> node.is(Role.NOMAD_CLIENT)).count();
        while (!left.isEmpty() && steps.failure().isEmpty()) {
            NodeSpec node = system.inRollingOrder(left).get(0);
            left.remove(node);
            String where = agent.title() + " on " + node.name();
            // The last stage of turning encryption off. Any earlier, the agent would lose the others.
            boolean dropsKey = hasChange
                    && agent == Agent.CONSUL
                    && rehearsal.today.hasGossipKey(node, agent)
                    && !rehearsal.next.hasGossipKey(node, agent)
                    && rehearsal.today.gossipsInTheClear();
            String what = hasChange && isUpgrade
                    ? "upgrade " + where + " to "
                            + rehearsal.next.topology().versions().of(agent)
                    : "restart " + where + (hasChange ? " with the next files" : " without the change");
            steps.take(what + (dropsKey ? ", and without the keyring in its data_dir" : ""), () -> {
                if (hasChange) {
                    rehearsal.changed.add(new Rehearsal.Changed(
                            node, agent, context.cluster.timeline().nanos()));
                    rehearsal.agents.prepare(node, agent, rehearsal.today, rehearsal.next);
                }
                if (dropsKey) {
                    steps.deleteKeyrings(node, agent);
                }
                return restart(node, agent, left.stream().anyMatch(other -> other.is(agent.servers())));
            });
            makeEligible();
            List<NodeSpec> old =
                    left.stream().filter(other -> other.is(Role.NOMAD_CLIENT)).toList();
            // Until the last server has it, Nonet's own calls may not get through.
            if (agent == Agent.NOMAD
                    && node.is(Role.NOMAD_CLIENT)
                    && !old.isEmpty()
                    && old.size() == clients / 2
                    && !(rehearsal.changesAccess() && left.stream().anyMatch(other -> other.is(Role.NOMAD_SERVER)))) {
                runTask(old.get(0), "lacks", leftOut);
                runTask(node, "has", leftOut);
            }
        }
    }

    private void runTask(NodeSpec client, String hasOrLacks, List<String> leftOut) {
        rehearsal
                .work
                .driverOf(client)
                .ifPresentOrElse(
                        driver -> steps.take(
                                "run a new task on " + client.name()
                                        + (hasChange ? ", which " + hasOrLacks + " the change" : ""),
                                () -> rehearsal.work.placeOn(client, driver)),
                        () -> leftOut.add("a new task on " + client.name()
                                + " half-way, since it has neither exec nor raw_exec"));
    }

    /** With the change, a client that stays ineligible ends the steps. */
    private void makeEligible() {
        if (!hasChange) {
            steps.makeEligible();
        }
    }

    private Optional<String> restart(NodeSpec node, Agent agent, boolean areServersMixed) {
        boolean looks = hasChange && agent == Agent.NOMAD && !(areServersMixed && rehearsal.changesAccess());
        return steps.restart(node, agent, areServersMixed)
                .or(() -> looks
                        ? steps.ineligible().stream()
                                .map(NodeStub::name)
                                .findFirst()
                                .map(this::whyIneligible)
                        : Optional.empty());
    }

    private String whyIneligible(String client) {
        String words =
                client + " stays ineligible after its restart, and gets no more tasks. Going on would leave no client.";
        if (drains(rehearsal.today.topology(), client)) {
            return words
                    + " Its files of today have drain_on_shutdown, so any restart would do this, whatever it changes. Make each client eligible before you restart the next.";
        }
        return words + (drains(rehearsal.next.topology(), client) ? " The next files have drain_on_shutdown." : "");
    }

    private static boolean drains(Topology topology, String client) {
        return EffectiveSettings.of(topology, topology.node(client), Agent.NOMAD)
                .has("client.drain_on_shutdown");
    }
}
