package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.operator.Operator;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.UpgradeRules;
import io.nonet.topology.internal.AgentSettings;
import io.nonet.trial.internal.change.StoredSetting;
import io.nonet.trial.internal.change.Suspects;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Sighting;
import io.nonet.trial.internal.round.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Rolls a change of the agents out as the vendor tells: Consul before Nomad, servers before clients, and a leader as the last server. */
record ChangeRollout(Rehearsal rehearsal) implements Disturber {
    /** An agent's restart may fail requests, whatever it changes. The result tells the longest outage. */
    static final Impact IMPACT = Impact.of(Kind.OUTAGE, Trait.ENDS_TASKS);

    @Override
    public Impact impact() {
        return IMPACT;
    }

    @Override
    public void run(Stage stage) {
        Cluster cluster = stage.cluster;
        ChangeSteps steps = new ChangeSteps(stage, rehearsal);
        List<String> notRehearsed = new ArrayList<>(rehearsal.change.differences(false));
        stage.notes.tookEffect("the agents got " + Phrases.some(rehearsal.change.differences(true)));
        cluster.prepare(rehearsal.next, line -> stage.story.step(line, () -> {}));
        if (rehearsal.next.like().isPresent()) {
            steps.take("validate the files with the next versions", () -> validate(cluster));
        }
        if (rehearsal.isUpgrade()) {
            steps.take("save a snapshot", () -> {
                Operator.on(cluster).saveSnapshot(rehearsal.backup());
                return Optional.empty();
            });
        }
        cluster.systems().forEach(system -> rollOut(stage, steps, system, notRehearsed));
        for (AgentSystem system : cluster.systems()) {
            steps.take(
                    "restart " + system.agent().title() + "'s leader, so that there is an election",
                    () -> restart(stage, steps, system.leader(), system.agent()));
        }
        steps.checkAfterwards();
        rehearsal.change.agents().differences().stream()
                .flatMap(one -> StoredSetting.of(cluster, one).stream())
                .forEach(setting -> steps.take(
                        "check that the servers use " + setting.change().key(), setting::whyIdle));

        TrialJob first = stage.jobs.all.get(0);
        stage.jobs.all.forEach(job -> stage.notes.saw(job, new Sighting.FailsAnyway(rehearsal.failedBefore)));
        stage.notes.saw(
                first,
                new Sighting.ChangeMade(
                        rehearsal.change.differences(true),
                        notRehearsed,
                        UpgradeRules.warnings(rehearsal.today, rehearsal.next),
                        steps.taken));
        steps.failure().ifPresent(failure -> {
            boolean isExplained = failure.problem().contains("drain_on_shutdown")
                    || rehearsal.change.differences(true).stream().anyMatch(failure.problem()::contains);
            stage.notes.waitedInVain(
                    first,
                    isExplained
                            ? failure
                            : new Sighting.StepFailed(
                                    failure.number(),
                                    failure.step(),
                                    failure.problem() + "\n"
                                            + Suspects.of(failure.problem(), rehearsal.change.agents())));
            stage.notes.givesUp();
        });
    }

    private Optional<String> validate(Cluster cluster) {
        Machine machine = cluster.machine(cluster.topology().nomadServers().get(0));
        rehearsal.next.agents().stream()
                .filter(rehearsal.change.agents()::changesVersion)
                .forEach(agent ->
                        machine.install(agent, rehearsal.next.versions().of(agent)));
        return rehearsal.change.refusal(machine);
    }

    private void rollOut(Stage stage, ChangeSteps steps, AgentSystem system, List<String> notRehearsed) {
        Agent agent = system.agent();
        List<NodeSpec> left = new ArrayList<>(system.agents());
        left.removeIf(node -> !rehearsal.change.agents().changesVersion(agent)
                && AgentSettings.files(rehearsal.today, node, agent)
                        .equals(AgentSettings.files(rehearsal.next, rehearsal.next.node(node.name()), agent)));
        long clients = left.stream().filter(node -> node.is(Role.NOMAD_CLIENT)).count();
        while (!left.isEmpty() && steps.failure().isEmpty()) {
            NodeSpec node = system.inRollingOrder(left).get(0);
            left.remove(node);
            String what = rehearsal.change.agents().changesVersion(agent)
                    ? "upgrade " + agent.title() + " on " + node.name() + " to "
                            + rehearsal.next.versions().of(agent)
                    : "restart " + agent.title() + " on " + node.name() + " with the next files";
            steps.take(what, () -> {
                rehearsal.changed.add(new Rehearsal.Changed(node, agent));
                stage.cluster.prepareRestart(node, agent, rehearsal.today, rehearsal.next);
                return restart(stage, steps, node, agent);
            });
            List<NodeSpec> old =
                    left.stream().filter(other -> other.is(Role.NOMAD_CLIENT)).toList();
            if (agent == Agent.NOMAD && node.is(Role.NOMAD_CLIENT) && !old.isEmpty() && old.size() == clients / 2) {
                Stream.of(old.get(0), node).forEach(client -> rehearsal
                        .work
                        .driverOf(client)
                        .ifPresentOrElse(
                                driver -> steps.take(
                                        "run a new task on " + client.name() + ", which "
                                                + (client.equals(node) ? "has" : "lacks") + " the change",
                                        () -> rehearsal.work.placeOn(client, driver)),
                                () -> notRehearsed.add("a new task on " + client.name()
                                        + " half-way, since it has neither exec nor raw_exec")));
            }
        }
    }

    private Optional<String> restart(Stage stage, ChangeSteps steps, NodeSpec node, Agent agent) {
        return steps.restart(node, agent).or(() -> steps.ineligible().stream()
                .map(NodeStub::name)
                .findFirst()
                .map(client -> whyIneligible(stage, client)));
    }

    private String whyIneligible(Stage stage, String client) {
        String words =
                client + " stays ineligible after its restart, and gets no more tasks. Going on would leave no client.";
        NodeSpec node = stage.cluster.topology().node(client);
        if (AgentSettings.of(rehearsal.today, node, Agent.NOMAD).has("client.drain_on_shutdown")) {
            return words
                    + " Its files of today have drain_on_shutdown, so any restart would do this, whatever it changes. Make each client eligible before you restart the next.";
        }
        return words
                + (AgentSettings.of(rehearsal.next, rehearsal.next.node(client), Agent.NOMAD)
                                .has("client.drain_on_shutdown")
                        ? " The next files have drain_on_shutdown."
                        : "");
    }
}
