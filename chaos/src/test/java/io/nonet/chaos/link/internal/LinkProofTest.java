package io.nonet.chaos.link.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.internal.fault.TestingCluster;
import io.nonet.chaos.internal.fault.TestingMachine;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.running.RunningCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinkProofTest {
    private static final LinkFault CUT =
            new LinkFault(Partition.oneWay(List.of("consul-0"), List.of("consul-1")), Scope.ALL, new Effect.Drop());

    @TempDir
    private Path folder;

    private TestingMachine machine;
    /** Its connections are probed too, because the cut affects the answers on them. */
    private TestingMachine other;

    private RunningCluster cluster;
    private LinkProof proof;

    @BeforeEach
    void findMachines() {
        TestingCluster testing = TestingCluster.in(folder);
        machine = testing.machine("consul-0");
        other = testing.machine("consul-1");
        cluster = testing.cluster();
        proof = new LinkProof(cluster, cluster.machines(), CUT, List.of(), Set.of());
    }

    @Test
    void probesWaitLongerThanTheEffectDelaysThem() {
        assertThat(LinkProof.answerLimit(new Effect.Latency(Duration.ofSeconds(3), Duration.ofSeconds(1))))
                .isGreaterThan(Duration.ofSeconds(8));
        assertThat(LinkProof.answerLimit(new Effect.SlowClose(Duration.ofMinutes(1))))
                .isGreaterThan(Duration.ofMinutes(1));
    }

    @Test
    void aCutMustBeSilentForHalfASecondIfAnswersAreFast() {
        assertThat(silenceAfter("data 5.0")).isEqualTo("500");
    }

    @Test
    void aCutMustBeSilentForTenTimesASlowAnswer() {
        assertThat(silenceAfter("data 250.0")).isEqualTo("2500");
    }

    @Test
    void aCutMustBeSilentForFourSecondsAtMost() {
        assertThat(silenceAfter("data 1900.0")).isEqualTo("4000");
    }

    @Test
    void anAttemptThatExceedsTheTimeLimitStillCounts() {
        machine.takes(Duration.ofMinutes(1));
        probesReturn("silent 500.0", "0 answered");

        assertThat(proof.awaitEffect(HostSpeed.USUAL)).isEqualTo("3 TCP and 1 UDP probes: drop");
    }

    @Test
    void aCutWithoutEffectFailsAtTheTimeLimit() {
        machine.takes(Duration.ofSeconds(6));
        probesReturn("data 5.0", "3 answered");

        assertThatThrownBy(() -> proof.awaitEffect(HostSpeed.USUAL))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("the fault has no effect; tried for 10 s: ")
                .hasMessageContaining("consul-0>consul-1:8300/tcp: answered after 5.0 ms");
        assertThat(machine.commands()).hasSize(2);
    }

    @Test
    void linksToABrokenAgentAreLeftOut() {
        probesReturn("silent 500.0", "0 answered");
        LinkProof beside = new LinkProof(cluster, cluster.machines(), CUT, List.of(), Set.of("consul-1/consul"));

        assertThat(beside.awaitEffect(HostSpeed.USUAL)).contains("1 UDP", "not tried");
        assertThat(machine.commands()).noneMatch(command -> command.contains("tcp:"));
    }

    @Test
    void aFaultOfAMachineThatIsOffIsRefusedWithoutProbes() {
        LinkProof beside = new LinkProof(cluster, cluster.machines(), CUT, List.of(), Set.of("consul-1/link"));

        assertThatThrownBy(beside::answersBefore).isInstanceOf(LinkException.class);
        assertThat(machine.commands()).isEmpty();
    }

    /** How long a cut must be silent, in milliseconds, if all links gave this answer before it. */
    private String silenceAfter(String answer) {
        probesReturn(answer, "3 answered");
        HostSpeed answers = proof.answersBefore();
        probesReturn("silent 500.0", "0 answered");
        proof.awaitEffect(answers);
        return machine.commands().get(1).split(" ")[1];
    }

    /** Sets the result of all TCP and all UDP probes. */
    private void probesReturn(String tcp, String udp) {
        for (TestingMachine each : List.of(machine, other)) {
            each.runs(command -> Arrays.stream(command.split(" "))
                    .skip(2)
                    .map(target -> target + " " + (target.startsWith("udp") ? udp : tcp))
                    .collect(Collectors.joining("\n")));
        }
    }
}
