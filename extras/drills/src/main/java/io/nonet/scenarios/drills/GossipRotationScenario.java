package io.nonet.scenarios.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Injection;
import io.nonet.chaos.ProcessFault;
import io.nonet.client.Member;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.procedures.internal.GossipRotation;
import io.nonet.scenarios.internal.Mistakes;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The gossip keys are replaced while one Consul agent is away. Consul reports success without it, so the old key must stay until that
 * agent is back and has the new one.
 */
@NonetTest(fresh = true)
@Scenario(
        name = "gossip-rotation",
        summary = "Drill: the gossip key is replaced while an agent is away.",
        typicalSeconds = 40)
record GossipRotationScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String GOAL = "the agent is a member again";

    @Test
    @DisplayName("the old key stays until the agent is back")
    void theRotationWaitsForTheAgent() {
        try (Drill drill = new Drill(cluster, story)) {
            Set<String> old = keys();
            NodeSpec away = clients().get(2);
            GossipRotation rotation =
                    GossipRotation.on(cluster, cluster.systems().consul());
            try (Injection killed = takeAway(away)) {
                rotation.install();
                cluster.shell(leader(Agent.CONSUL)).run("consul members -status=failed");
                step("start the agent again", killed::heal);
            }
            step("wait until it is a member again", await("a member", Polling.READY_AGAIN), () -> requireMember(away));
            rotation.run();
            // A restart shows which keys the agent has on its disk.
            cluster.restarts().restart(cluster.systems().consul(), away);
            drill.reached(GOAL, () -> requireMember(away));
            operator().rotateGossip(Agent.NOMAD);
            // A failure must quote no key.
            check(
                    "each system has one key, which is new",
                    () -> assertThat(keys().stream().map(key -> old.contains(key) ? "old" : "new"))
                            .containsExactly("new", "new"));
            drill.finish(Drill.Loss.NOTHING);
        }
    }

    @Test
    @Tag(Mistakes.TAG)
    @DisplayName("mistake: the old key is removed while the agent is away")
    void theOldKeyIsRemovedTooEarly() {
        try (Drill drill = new Drill(cluster, story)) {
            NodeSpec away = clients().get(2);
            Injection killed = takeAway(away);
            operator().forced().rotateGossip(Agent.CONSUL);
            step("start the agent again", killed::heal);
            drill.missed(
                    GOAL,
                    () -> requireMember(away),
                    leader(Agent.CONSUL),
                    Service.CONSUL,
                    "No installed keys could decrypt");
        }
    }

    private Injection takeAway(NodeSpec node) {
        Injection killed = inject(
                "kill the Consul agent of " + node.name(),
                new ProcessFault(node.name(), Service.CONSUL, ProcessFault.Action.KILL));
        premise("it no longer answers", killed::awaitEffect);
        premise(
                "the servers count it as failed",
                await("a failed member", Polling.READY_AGAIN),
                () -> assertThat(alive()).doesNotContain(node.name()));
        return killed;
    }

    private void requireMember(NodeSpec node) {
        assertThat(alive()).contains(node.name());
        assertThat(cluster.systems().consul().leader(List.of(node))).isNotNull();
    }

    private List<String> alive() {
        return cluster.consul().agent().members().stream()
                .filter(Member::isAlive)
                .map(Member::name)
                .toList();
    }

    /** All that any member of Consul or Nomad has. The question goes by gossip, and fails if it misses a member. */
    private Set<String> keys() {
        return await("all members tell their keys", Polling.READY_AGAIN)
                .until(this::askForKeys, keys -> !keys.isEmpty());
    }

    private Set<String> askForKeys() {
        Set<String> keys = new HashSet<>(cluster.consul().agent().keyring().keys());
        keys.addAll(cluster.nomad().agent().keyring().keys());
        return keys;
    }
}
