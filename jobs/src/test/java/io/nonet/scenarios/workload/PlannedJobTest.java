package io.nonet.scenarios.workload;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobPlan;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.PlacementFailure;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.jobs.testing.TestingJob;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlannedJobTest {
    private final JobSpec job = job();

    @Test
    void namesTheConstraintAndTheMissingResource() {
        PlacementFailure failure =
                new PlacementFailure(3, 2, 1, Map.of("${node.class} = fast", 2), Map.of("memory", 1), 0);

        assertThat(Placement.error(job, failure))
                .isEqualTo("2 client(s) filtered by constraint ${node.class} = fast;"
                        + " 1 client(s) with too little free memory");
    }

    @Test
    void saysThatItsDatacentersHaveNoClient() {
        assertThat(Placement.error(job, new PlacementFailure(0, 0, 0, Map.of(), Map.of(), 0)))
                .isEqualTo("no ready client in its datacenters [\"dc9\"]");
    }

    @ParameterizedTest
    @CsvSource({"system, 1, 0, true", "system, 0, 0, false", "system, 1, 1, false", "service, 1, 0, false"})
    void aSystemJobThatRunsAlreadyMayLeaveOutClientsByItsConstraints(
            String type, int running, int full, boolean expected) {
        JobPlan plan = new JobPlan(
                1,
                null,
                new JobPlan.Annotations(Map.of("web", new JobPlan.GroupUpdates(running, 0, 0, 0, 0, 0, 0, 0))),
                Map.of("web", new PlacementFailure(2, 1, full, Map.of("${node.class} = nas", 1), Map.of(), 0)),
                "");

        assertThat(PlannedJob.isPlaceable(plan, JobModel.of(job.with(json -> json.put("Type", type)))))
                .isEqualTo(expected);
    }

    @Test
    void refusesMoreAllocationsThanTheProcessorsCanRun() {
        JobFile file = new JobFile("my.nomad", "");

        assertThatCode(() -> PlannedJob.requireCapacity(file, job, 300, 2)).doesNotThrowAnyException();
        assertThatThrownBy(() -> PlannedJob.requireCapacity(file, job, 301, 2))
                .isInstanceOf(JobFileException.class)
                .hasMessage("my.nomad: job web gets 301 allocations; this cluster can run 300, 150 for each of its"
                        + " clients' 2 processors. Lower its count.");
    }

    @Test
    void refusesBatchJobsWhereAJobMustRunOn() {
        JobFile file = new JobFile("my.nomad", "");
        JobSpec batch = job.with(json -> json.put("Type", "batch"));
        JobSpec everywhere = job.with(json -> json.put("Type", "sysbatch"));

        assertThatThrownBy(() -> PlannedJob.requireLongRunning(file, batch))
                .isInstanceOf(JobFileException.class)
                .hasMessage("my.nomad: job web has type batch and ends by itself; expected type service or system"
                        + "\n  What to do: test it with nonet try FILE");
        assertThatThrownBy(() -> PlannedJob.requireLongRunning(file, everywhere))
                .hasMessageContaining("sysbatch");
        assertThatCode(() -> PlannedJob.requireLongRunning(file, job)).doesNotThrowAnyException();
    }

    @Test
    void takesThePageFromAnHttpCheck() {
        PlannedJob planned = new PlannedJob(TestingJob.job("""
                {'Name': 'web', 'Services': [{'PortLabel': 'http', 'Checks': [
                  {'Type': 'tcp'}, {'Type': 'http', 'Path': '/health'}]}]},
                {'Name': 'other', 'Services': [{'Name': 'shop-web', 'PortLabel': 'http'}]}"""), Map.of("web", 2, "other", 3));

        assertThat(planned.page()).contains(new ServicePage("shop-web", "/health", 5));
        assertThat(planned.count()).isEqualTo(5);
    }

    @Test
    void warnsOfEachServiceThatGetsNoRequests() {
        PlannedJob planned = new PlannedJob(TestingJob.job("""
                {'Name': 'web', 'Services': [{'Name': 'a', 'Checks': [{'Type': 'http', 'Path': '/'}]},
                 {'Name': 'b'}, {'Name': 'c', 'Provider': 'nomad'}]}"""), Map.of("web", 2));

        assertThat(planned.warnings(planned.pages()))
                .satisfiesExactly(b -> assertThat(b).contains("service b", "--service b --request"), c -> assertThat(c)
                        .contains("service c", "only in Consul"));
        assertThat(planned.warnings(List.of()).get(0)).endsWith("Choose it with nonet try --service a.");
    }

    /** Service n has no check; the others' checks request their names. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
              |    | a/a b/b c/c d/d
              | /x | a/x b/b c/c d/d
            e |    | e/e
            e | /x | e/x
            n | /x | n/x
            n |    | ''
            """)
    void clientsRequestFourServicesOrTheChosenOne(String service, String path, String expected) {
        String checked = Stream.of("a", "b", "b", "c", "d", "e")
                .map(name -> "{'Name': '" + name + "', 'Checks': [{'Type': 'http', 'Path': '/" + name + "'}]}")
                .collect(joining(","));
        JobSpec spec = TestingJob.job("{'Name': 'web', 'Services': [{'Name': 'n'}, " + checked + "]}");

        List<ServicePage> pages =
                new PlannedJob(spec, Map.of("web", 2)).pages(Optional.ofNullable(service), Optional.ofNullable(path));

        assertThat(pages.stream().map(page -> page.service() + page.path()).collect(joining(" ")))
                .isEqualTo(expected);
    }

    @Test
    void leavesOutAServiceWithoutInstances() {
        JobSpec spec = TestingJob.job(
                "{'Name': 'web', 'Services': [{'Name': 'shop'}]}, {'Name': 'off', 'Services': [{'Name': 'old'}]}");
        PlannedJob planned = new PlannedJob(spec, Map.of("web", 1, "off", 0));

        assertThat(planned.warnings(List.of())).singleElement().asString().contains("service shop");
        assertThat(planned.services()).containsExactly("shop");
        assertThat(planned.servicesOutside(List.of())).containsExactly("shop");
    }

    @Test
    void aServiceHasTheGroupsThatRegisterIt() {
        JobSpec spec = TestingJob.job("{'Name': 'web', 'Services': [{'Name': 'shop'}]}, {'Name': 'worker'}");

        assertThat(new PlannedJob(spec, Map.of()).groupsOf("shop").json().path("TaskGroups"))
                .extracting(group -> group.path("Name").asText())
                .containsExactly("web");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Checks': []",
                "'Checks': [{'Type': 'tcp'}]",
                "'Checks': [{'Type': 'http', 'Path': '/', 'Protocol': 'https'}]",
                "'Checks': [{'Type': 'http', 'Path': '/', 'PortLabel': 'admin'}]",
                "'Checks': [{'Type': 'http', 'Path': '/', 'Method': 'POST'}]",
                "'Checks': [{'Type': 'http', 'Path': '/', 'Header': {'Host': ['shop']}}]",
                "'Checks': [{'Type': 'http', 'Path': '/${meta.rack}'}]",
                "'Checks': [{'Type': 'http', 'Path': '/'}], 'Provider': 'nomad'",
                "'Checks': [{'Type': 'http', 'Path': '/'}], 'Name': 'shop-${meta.rack}'"
            })
    void hasNoPageThatClientsCannotRequest(String service) {
        JobSpec spec = TestingJob.job("{'Name': 'web', 'Services': [{'PortLabel': 'http', " + service + "}]}");

        assertThat(new PlannedJob(spec, Map.of("web", 1)).page()).isEmpty();
    }

    private static JobSpec job() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("ID", "web");
        json.putArray("Datacenters").add("dc9");
        return new JobSpec(json);
    }
}
