package io.nonet.cluster.internal.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.AutopilotHealth;
import io.nonet.client.Member;
import io.nonet.client.MemberStatus;
import io.nonet.client.ServerHealth;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import io.nonet.observe.internal.NoteType;
import io.nonet.observe.internal.Notes;
import io.nonet.observe.internal.Repair;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTest {
    private static final Topology TOPOLOGY = Topology.nineNodes();
    private static final List<String> ALL = List.of("consul-0", "consul-1", "consul-2");

    private final ConcurrentSkipListSet<String> joined = new ConcurrentSkipListSet<>();
    private Map<String, List<String>> seen = Map.of();
    private MemberStatus lastSeenByFirst = MemberStatus.ALIVE;
    private RunningCluster cluster;
    private AgentSystem system;

    @BeforeEach
    void launch(@TempDir Path folder) {
        cluster = StandingCluster.of(folder, StandingMachine::new);
        system = new GossipingServers(cluster);
    }

    @Test
    void oldRegistrationThatIsDownIsNoProblem() {
        assertThat(registrationProblems(registration("down", "ineligible"), registration("ready", "eligible")))
                .isEmpty();
    }

    @Test
    void problemsOfARegistrationHaveARemedy() {
        assertThat(registrationProblems()).singleElement().asString().contains("no registration", "nonet restart");
        assertThat(registrationProblems(registration("down", "eligible")))
                .singleElement()
                .asString()
                .contains("found down", "nonet restart");
        assertThat(registrationProblems(registration("ready", "ineligible")))
                .singleElement()
                .asString()
                .contains("nomad node eligibility -enable id");
        assertThat(registrationProblems(registration("ready", "eligible"), registration("ready", "eligible")))
                .singleElement()
                .asString()
                .contains("found 2", "Wait");
    }

    /** Leaves out the problems of drivers, which these registrations do not have. */
    private static List<String> registrationProblems(NodeStub... registered) {
        return NomadControl.registrationProblems(
                        TOPOLOGY, TOPOLOGY.node("nomad-client-0"), List.of(registered), List.of())
                .stream()
                .filter(problem -> !problem.contains(": driver "))
                .toList();
    }

    private static NodeStub registration(String status, String eligibility) {
        return new NodeStub("id", "nomad-client-0", "dc1", "", "", false, eligibility, status, "", Map.of(), 1, 1);
    }

    @Test
    void threeHealthyVotersAreReady() {
        assertThat(problems(
                        true,
                        1,
                        server("consul-0", true, true),
                        server("consul-1", true, true),
                        server("consul-2", true, true)))
                .isEmpty();
    }

    @Test
    void namesUnhealthyServersAndThoseWithoutAVote() {
        assertThat(problems(
                        false,
                        0,
                        server("consul-2", false, true),
                        server("consul-0", true, true),
                        server("consul-1", false, false)))
                .containsExactly(
                        "Consul's autopilot has not promoted to voter: consul-1; it reports as unhealthy: consul-1, consul-2");
    }

    @Test
    void aServerThatAutopilotDoesNotListIsMissingAsAVoter() {
        assertThat(problems(true, 0, server("consul-0", true, true), server("consul-1", true, true)))
                .singleElement()
                .asString()
                .contains("2 of 3 voters");
    }

    @Test
    void aServerThatHasCaughtUpSinceAutopilotsCheckIsHealthy() {
        AutopilotHealth seen = new AutopilotHealth(
                false,
                0,
                List.of(
                        server("consul-0", true, true),
                        server("consul-1", false, true),
                        server("consul-2", false, true)));

        assertThat(ReadinessCheck.autopilotProblems("Consul", TOPOLOGY.consulServers(), seen, server -> true))
                .isEmpty();
        assertThat(ReadinessCheck.autopilotProblems(
                        "Consul",
                        TOPOLOGY.consulServers(),
                        seen,
                        server -> server.name().equals("consul-1")))
                .hasSize(1);
    }

    @Test
    void aServerThatHasCaughtUpStillNeedsItsVote() {
        AutopilotHealth seen = new AutopilotHealth(
                false,
                0,
                List.of(
                        server("consul-0", true, true),
                        server("consul-1", true, true),
                        server("consul-2", false, false)));

        assertThat(ReadinessCheck.autopilotProblems("Consul", TOPOLOGY.consulServers(), seen, server -> true))
                .singleElement()
                .asString()
                .contains("voter: consul-2");
    }

    @Test
    void nobodyJoinsIfAllSeeEachOther() {
        seen = Map.of("consul-0", ALL, "consul-1", ALL, "consul-2", ALL);

        assertThat(Gossip.of(system).rejoin()).isEmpty();
        assertThat(ReadinessCheck.gossipProblems(system)).isEmpty();
        assertThat(joined).isEmpty();
    }

    @Test
    void anAgentThatSeesOnlyItselfJoinsAllServers() {
        seen = Map.of("consul-0", List.of("consul-0"), "consul-1", ALL, "consul-2", ALL);

        assertThat(ReadinessCheck.gossipProblems(system))
                .containsExactly("In Consul's gossip, consul-0 cannot see consul-1, consul-2");
        assertThat(Gossip.of(system).rejoin()).contains("consul-0");
        assertThat(joined).contains("consul-0>consul-1", "consul-0>consul-2");
    }

    @Test
    void anAgentThatOneMemberDoesNotSeeJoinsAgain() {
        seen = Map.of("consul-0", ALL, "consul-1", List.of("consul-1", "consul-2"), "consul-2", ALL);

        assertThat(Gossip.of(system).rejoin()).containsExactly("consul-0", "consul-1");
        assertThat(joined).contains("consul-0>consul-1").doesNotContain("consul-2>consul-0");
    }

    @ParameterizedTest
    @CsvSource({
        "FAILED, true, 59,",
        "FAILED, true, 60, NEEDED_HELP",
        "LEFT, true, 60, NEEDED_HELP",
        "LEAVING, true, 15,",
        "LEAVING, true, 16, INCIDENT",
        "LEAVING, true, 60, INCIDENT",
        "LEAVING, false, 59,",
        "LEAVING, false, 60, NEEDED_HELP",
        "ALIVE, true, 99,"
    })
    void aJoinIsAGapUnlessItOnlyCorrectsAStatusInAClusterThatWorks(
            MemberStatus status, boolean worksOtherwise, int seconds, NoteType note) {
        AtomicLong nanos = new AtomicLong();
        cluster.recordOn(new Timeline(Clock.systemUTC(), nanos::get));
        seen = Map.of("consul-0", ALL, "consul-1", ALL, "consul-2", ALL);
        lastSeenByFirst = status;
        RecoveryRepair help = new RecoveryRepair(
                cluster,
                cluster.reports(),
                cluster.systems(),
                cluster.procedure(),
                Duration.ofMinutes(1),
                () -> worksOtherwise);

        nanos.set(Duration.ofSeconds(seconds).toNanos());
        help.rejoin(List.of(system));

        assertThat(joined.contains("consul-2>consul-0")).isEqualTo(note != null);
        assertThat(Repair.wasPerformedSince(cluster.timeline(), 0)).isEqualTo(note != null);
        assertThat(Notes.since(cluster.timeline(), 0).stream().map(found -> NoteType.of(found.id())))
                .containsExactlyElementsOf(Stream.ofNullable(note).toList());
    }

    @Test
    void namesARenamedMemberOnce() {
        List<String> renamed = List.of("consul-0", "consul-1", "other");
        seen = Map.of("consul-0", renamed, "consul-1", renamed, "consul-2", renamed);

        assertThat(ReadinessCheck.gossipProblems(system))
                .singleElement()
                .asString()
                .contains("consul-2", "other");
        assertThat(Gossip.of(system).needsJoin()).isFalse();
    }

    @Test
    void withoutRepairNobodyJoinsAndTheRunSaysSoOnce() {
        seen = Map.of("consul-0", List.of("consul-0"), "consul-1", ALL, "consul-2", ALL);
        cluster.disableRepair();
        RecoveryRepair help = new RecoveryRepair(
                cluster, cluster.reports(), cluster.systems(), cluster.procedure(), Duration.ZERO, () -> true);

        help.rejoin(List.of(system));
        help.rejoin(List.of(system));

        assertThat(Gossip.of(system).needsJoin()).isTrue();
        assertThat(joined).isEmpty();
        assertThat(cluster.timeline().snapshot().values(Step.class))
                .extracting(Step::id)
                .containsExactly(Optional.of(Repair.LEFT_OUT_ID));
    }

    @Test
    void skipsAgentsThatDoNotAnswer() {
        List<String> without = List.of("consul-1", "consul-2");
        seen = Map.of("consul-1", without, "consul-2", without);

        assertThat(Gossip.of(system).rejoin()).containsExactly("consul-1", "consul-2");
    }

    private static List<String> problems(boolean healthy, int tolerance, ServerHealth... servers) {
        return ReadinessCheck.autopilotProblems(
                "Consul",
                TOPOLOGY.consulServers(),
                new AutopilotHealth(healthy, tolerance, List.of(servers)),
                server -> false);
    }

    private static ServerHealth server(String name, boolean healthy, boolean voter) {
        return new ServerHealth(
                name, name, "10.64.0.11:8300", "alive", "1.14.3", false, null, 2, 30, healthy, voter, null);
    }

    private record StandingMachine(NodeSpec node) implements PartialMachine {}

    /** The three Consul servers. Each sees the members that the test says. */
    private final class GossipingServers extends AgentSystem {
        GossipingServers(RunningCluster cluster) {
            super(
                    cluster,
                    cluster.directory(),
                    cluster.machines(),
                    cluster.outages(),
                    cluster.credentials(),
                    cluster.reports(),
                    Agent.CONSUL,
                    new ConsulControl(cluster, cluster.machines(), cluster.credentials()),
                    new SeenLeaders(),
                    (_, _) -> false);
        }

        @Override
        public List<NodeSpec> gossiping() {
            return servers();
        }

        @Override
        public List<Member> members(NodeSpec node, Duration limit) {
            return Optional.ofNullable(seen.get(node.name()))
                    .orElseThrow(() -> new MachineException(node.name(), "silent"))
                    .stream()
                    .map(name -> new Member(
                            name,
                            name,
                            8301,
                            Map.of(),
                            node.name().equals("consul-0") && name.equals("consul-2")
                                    ? lastSeenByFirst
                                    : MemberStatus.ALIVE))
                    .toList();
        }

        @Override
        public void join(NodeSpec node, NodeSpec other) {
            joined.add(node.name() + ">" + other.name());
        }
    }
}
