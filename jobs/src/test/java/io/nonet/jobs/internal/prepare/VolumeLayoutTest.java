package io.nonet.jobs.internal.prepare;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.model.Mounts;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobNeeds;
import io.nonet.scenarios.workload.JobNeeds.Sharing;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumeLayoutTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final Map<NodeSpec, Map<String, String>> ON_FIRST =
            Map.of(NINE.nomadClients().get(0), Map.of("db", Mounts.folder("db", false)));

    @Test
    void aMissingVolumeGoesToOneClientAndIsAsNeededThere() {
        VolumeLayout layout = new VolumeLayout(NINE, job(JobNeeds.NONE, 1), List.of(), Map.of());

        assertThat(layout.isAsNeeded("db")).isFalse();
        assertThat(layout.clientsFor("db")).hasSize(1);
        assertThat(layout.offering(ON_FIRST).isAsNeeded("db")).isTrue();
    }

    @Test
    void aVolumeOfAnEarlierRunGoesToEachClientForSeveralInstancesOrIfTheUserSaysSo() {
        for (AdaptedJob job : List.of(job(JobNeeds.NONE, 2), job(JobNeeds.NONE.withSharing("db", Sharing.EACH), 1))) {
            VolumeLayout layout = new VolumeLayout(NINE, job, List.of(), ON_FIRST);

            assertThat(layout.isAsNeeded("db")).isFalse();
            assertThat(layout.clientsFor("db")).isEqualTo(NINE.nomadClients());
        }
    }

    @Test
    void theOtherJobsOfATrialCount() {
        VolumeLayout layout = new VolumeLayout(NINE, job(JobNeeds.NONE, 1), List.of(job(JobNeeds.NONE, 2)), Map.of());

        assertThat(layout.clientsFor("db")).isEqualTo(NINE.nomadClients());
    }

    @Test
    void aVolumeOfTheTopologyStaysWhereItIs() {
        Topology topology = withClients(NodeGroup.named("a").hostVolume("db", Mounts.folder("db", false)));
        VolumeLayout layout = new VolumeLayout(
                topology,
                job(JobNeeds.NONE, 2),
                List.of(),
                Map.of(topology.node("a-0"), Map.of("db", Mounts.folder("db", false))));

        assertThat(layout.isAsNeeded("db")).isTrue();
        assertThat(layout.mayWiden("db")).isFalse();
    }

    @Test
    void nothingIsMadeUpAboutTheUsersOwnVolume() {
        assertThat(JobObstacles.substitutesOn(
                        job(JobNeeds.NONE, 1), withClients(NodeGroup.named("a").hostVolume("db", "/srv/db"))))
                .isEqualTo(Substitutes.NONE);
    }

    @Test
    void aClientThatIsTooSmallGetsNoVolume() {
        Topology topology = withClients(NodeGroup.named("a").memory(400));

        assertThat(new VolumeLayout(topology, job(JobNeeds.NONE, 1), List.of(), Map.of()).clientsFor("db"))
                .containsExactly(topology.node("b-0"));
    }

    private static Topology withClients(NodeGroup first) {
        return Topology.builder()
                .group(NodeGroup.named("core").runs(Role.CONSUL_SERVER, Role.NOMAD_SERVER))
                .group(first.runs(Role.NOMAD_CLIENT))
                .group(NodeGroup.named("b").runs(Role.NOMAD_CLIENT))
                .build();
    }

    private static AdaptedJob job(JobNeeds needs, int count) {
        return JobAdapter.of(
                new JobFile("shop.nomad", "").withNeeds(needs), any -> TestingJob.job("""
                {'Name': 'db', 'Count': %d, 'Volumes': {'v': {'Type': 'host', 'Source': 'db'}},
                 'Tasks': [{'Resources': {'MemoryMB': 500}}]}""".formatted(count)));
    }
}
