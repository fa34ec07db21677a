package io.nonet.jobs.internal.prepare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.nomad.JobPlan;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.PlacementFailure;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.placement.Placement;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

        assertThat(JobPlanner.isPlaceable(plan, JobReader.read(job.with(json -> json.put("Type", type)))))
                .isEqualTo(expected);
    }

    @Test
    void refusesMoreAllocationsThanTheProcessorsCanRun() {
        JobFile file = new JobFile("my.nomad", "");

        assertThatCode(() -> JobPlanner.requireCapacity(file, job, 300, 2)).doesNotThrowAnyException();
        assertThatThrownBy(() -> JobPlanner.requireCapacity(file, job, 301, 2))
                .isInstanceOf(JobFileException.class)
                .hasMessage("my.nomad: job web gets 301 allocations; this cluster can run 300, 150 for each of its"
                        + " clients' 2 processors. Lower its count.");
    }

    /** Service n has no check; the others' checks request their names. */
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

    private static JobSpec job() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("ID", "web");
        json.putArray("Datacenters").add("dc9");
        return new JobSpec(json);
    }
}
