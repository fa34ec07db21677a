package io.nonet.trial.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.docker.internal.EngineCapacity;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Driver;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.disturb.NodeNeeds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharesTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final List<Disturbance> LEADERS = Disturbance.chosen("lost-consul-leader,lost-nomad-leader");

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8})
    void eachDisturbanceRunsOnceInItsOrderOnAClusterThatShowsIt(int clusters) {
        Shares shares = new Shares(Selection.parse("all"), NINE, models(job(3, "docker", 100)), true);

        List<List<Disturbance>> divided = shares.among(clusters);

        assertThat(divided).hasSize(clusters).anyMatch(share -> share.containsAll(shares.together()));
        assertThat(divided.stream().flatMap(List::stream))
                .containsExactlyInAnyOrderElementsOf(Disturbance.chosen("all"));
        assertThat(divided)
                .allSatisfy(share -> assertThat(share)
                        .isSorted()
                        .allMatch(one -> NodeNeeds.lackIn(
                                        one, SmallestTopology.smallest(NINE, job(3, "docker", 100), share))
                                .isEmpty()));
    }

    @Test
    void theWayBackStaysWithItsRelease() {
        assertThat(new Shares(Selection.USUAL.withRelease(), NINE, models(job(3, "exec", 100)), true).among(8))
                .contains(Selection.OF_RELEASE);
    }

    @Test
    void noClusterIsLaunchedForNothing() {
        assertThat(usual(NINE, 3, 100).among(8)).hasSize(5);
        assertThat(new Shares(Selection.parse("lost-vault,changed-key"), NINE, models(job(3, "exec", 100)), true)
                        .among(3))
                .hasSize(1);
    }

    @Test
    void aHostBearsWhatItsProcessorsAndItsMemoryAllow() {
        assertThat(usual(NINE, 3, 100).clustersFor(new EngineCapacity(1, 16_000)))
                .isEqualTo(1);
        assertThat(usual(NINE, 3, 100).clustersFor(new EngineCapacity(2, 16_000)))
                .isEqualTo(3);
        assertThat(usual(NINE, 3, 100).clustersFor(new EngineCapacity(8, 16_000)))
                .isEqualTo(4);
        assertThat(usual(NINE, 3, 100).clustersFor(new EngineCapacity(8, 2_000)))
                .isEqualTo(1);
        assertThat(usual(NINE, 3, 8_000).clustersFor(new EngineCapacity(8, 16_000)))
                .isEqualTo(1);
    }

    @Test
    void aClientsAgentIsLostWithTheLeadersOnlyIfJobAndQuorumCanSpareIt() {
        assertThat(usual(NINE, 3, 100).together()).containsAll(LEADERS).contains(Disturbance.LOST_CONSUL_AGENT);
        assertThat(usual(NINE, 1, 100).together()).isEqualTo(LEADERS);
        assertThat(usual(Topology.of(Layout.THREE), 3, 100).together()).isEqualTo(LEADERS);
    }

    @ParameterizedTest
    @CsvSource({
        "lost-client,exec,4,0",
        "lost-consul-agent,docker,4,3",
        "lost-nomad-leader,exec,6,0",
        "isolated-consul-leader,docker,9,3"
    })
    void theSmallestClusterKeepsItsClients(String disturbance, String driver, int nodes, int engines) {
        Topology small = SmallestTopology.smallest(NINE, job(3, driver, 100), Disturbance.chosen(disturbance));

        assertThat(small.nodes()).hasSize(nodes);
        assertThat(small.nomadClients()).isEqualTo(NINE.nomadClients());
        assertThat(small.nomadClients(Driver.DOCKER)).hasSize(engines);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'Meta':{'origin':'docker-compose'}|0",
                "'Config':{'command':'/usr/bin/docker'}|3",
                "'Constraints':[{'LTarget':'${attr.driver.docker}','Operand':'=','RTarget':'1'}]|3"
            })
    void aTaskOfAnotherDriverKeepsDockerOnlyIfItUsesIt(String setting, int engines) {
        JobSpec job = TestingJob.job("{'Name':'g','Tasks':[{'Name':'a','Driver':'raw_exec'," + setting + "}]}");

        assertThat(SmallestTopology.smallest(NINE, List.of(job), LEADERS).nomadClients(Driver.DOCKER))
                .hasSize(engines);
    }

    @Test
    void aJobThatNamesAServerKeepsIt() {
        JobSpec job = TestingJob.job("{'Name':'g','Tasks':[{'Name':'a','Env':{'A':'consul-2.node.consul'}}]}");

        assertThat(SmallestTopology.smallest(NINE, List.of(job), LEADERS).nodes())
                .isEqualTo(NINE.nodes());
    }

    private static Shares usual(Topology topology, int count, int megabytes) {
        return new Shares(Selection.USUAL, topology, models(job(count, "exec", megabytes)), true);
    }

    private static List<JobSpec> job(int count, String driver, int megabytes) {
        return List.of(TestingJob.job(
                "{'Name':'g','Count':%d,'Services':[{'Name':'web'}],'Tasks':[{'Name':'a','Driver':'%s','Resources':{'MemoryMB':%d}}]}"
                        .formatted(count, driver, megabytes)));
    }

    private static List<JobModel> models(List<JobSpec> jobs) {
        return jobs.stream().map(JobReader::read).toList();
    }
}
