package io.nonet.cluster.internal.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.TestingAgent;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.internal.Workarounds;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The calls that only some versions of Nomad get. */
class ResetOnVersionsTest {
    private static final String NAMESPACES = "[{\"Name\": \"default\"}]";

    private static final String JOBS = """
            [{"ID": "j", "Namespace": "shop", "ParentID": "", "Type": "%s", "Stop": false, "Status": "running", "JobSummary": null,
              "CreateIndex": 1}]""";
    private static final String ALLOCATIONS = """
            [{"ID": "a", "Name": "j.g[0]", "NodeID": "n", "NodeName": "c", "JobID": "j", "JobVersion": 0, "TaskGroup": "g",
              "DesiredStatus": "run", "DesiredDescription": "", "ClientStatus": "running", "PreemptedByAllocation": "",
              "DeploymentStatus": null, "TaskStates": null, "CreateIndex": 1, "CreateTime": 1}]""";

    @RegisterExtension
    static final TestingAgent AGENT = new TestingAgent();

    private final NomadClient nomad = NomadClient.at(AGENT.base(), AGENT.tls());

    @Test
    void asksForNoPoolsAndVolumesBeforeTheyExist() {
        AGENT.answers(NAMESPACES);

        assertThat(NomadReset.removeUnused(on("1.5.6"), nomad)).isEmpty();
        assertThat(asked()).containsExactly("GET /v1/namespaces");
    }

    @Test
    void removesThePoolsWithoutClients() {
        AGENT.answers("[{\"Name\": \"all\"}, {\"Name\": \"default\"}, {\"Name\": \"gpu\"}, {\"Name\": \"left\"}]")
                .answers("[{\"Name\": \"nomad-client-0\"}]")
                .answers("[]")
                .answers("")
                .answers(NAMESPACES);

        assertThat(NomadReset.removeUnused(on("1.9.7"), nomad)).hasSize(1);
        assertThat(asked()).filteredOn(call -> call.startsWith("DELETE")).containsExactly("DELETE /v1/node/pool/left");
    }

    @Test
    void removesHostVolumesBeforeTheirNamespace() {
        AGENT.answers("[{\"ID\": \"7a\", \"Namespace\": \"shop\", \"Name\": \"orders\", \"NodePool\": null}]")
                .answers("")
                .answers("[]")
                .answers("[{\"Name\": \"shop\"}]")
                .answers("");

        assertThat(NomadReset.removeUnused(on("1.10.0"), nomad)).hasSize(2);
        assertThat(asked())
                .filteredOn(call -> call.startsWith("DELETE"))
                .containsExactly("DELETE /v1/volume/host/7a?namespace=shop&force=true", "DELETE /v1/namespace/shop");
    }

    @Test
    void stopsAllocationsOnlyWhereNomadSkipsThem() {
        List<Allocation> left = List.of(
                allocation("a", "run", "running"),
                allocation("b", "stop", "running"),
                allocation("c", "run", "failed"));
        AGENT.answers("{\"EvalID\": \"e\"}");

        Stream.of("1.10.5", "1.11.1").forEach(version -> new Workarounds(on(version), nomad).stopSkippedGroups(left));
        assertThat(asked()).isEmpty();
        new Workarounds(on("1.11.0"), nomad).stopSkippedGroups(left);
        assertThat(asked()).containsExactly("POST /v1/allocation/a/stop");
    }

    @ParameterizedTest
    @CsvSource({
        "1.8.3, sysbatch, false",
        "1.8.4, sysbatch, true",
        "1.11.1, system, false",
        "1.11.2, system, true",
        "1.11.2, service, true",
        "1.11.2, batch, false",
        "1.11.3, system, false"
    })
    void evaluatesOnlyTheJobsThatNomadSkips(String version, String type, boolean evaluates) {
        AGENT.answers(JOBS.formatted(type)).answers(ALLOCATIONS).answers("{\"EvalID\": \"e\"}");

        new Workarounds(on(version), nomad).evaluateSkippedJobs(new Timeline(Clock.systemUTC(), System::nanoTime));

        assertThat(asked().contains("POST /v1/job/j/evaluate?namespace=shop")).isEqualTo(evaluates);
    }

    private static List<String> asked() {
        return Stream.generate(AGENT::asked).limit(AGENT.unread()).toList();
    }

    private static Allocation allocation(String id, String desired, String status) {
        return new Allocation(
                id, "", "", "", "", "", 0L, "", desired, "", status, "", Map.of(), null, "", "", "", "", null, null,
                null, 0, 0, 0);
    }

    private static Topology on(String version) {
        return Topology.nineNodes().withVersion(Agent.NOMAD, version);
    }
}
