package io.nonet.cluster.internal.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Evaluation;
import io.nonet.cluster.internal.evidence.ClusterState.FailingCheck;
import io.nonet.cluster.internal.evidence.ClusterState.Scoped;
import io.nonet.cluster.internal.evidence.TaskLogs.Log;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Redaction;
import io.nonet.observe.Timeline;
import io.nonet.topology.NodeSpec;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EvidenceTest {
    private static final String SECRET = "correct-horse-battery-staple";
    private static final Redaction REDACTION = Redaction.of(List.of(SECRET));

    private final List<Scoped<Allocation>> allocations = new ArrayList<>();
    private final List<Scoped<Evaluation>> evaluations = new ArrayList<>();
    private final List<FailingCheck> checks = new ArrayList<>();
    private final List<Log> logs = new ArrayList<>();

    @Test
    void saysThatNothingIsAmiss() {
        add("shop", "running", "web");
        checks.add(new FailingCheck("Nomad Server Serf Check", "nomad", "node-0", "critical", "", ""));

        assertThat(summary()).hasSize(2).first().asString().startsWith("- Nothing is amiss");
        assertThat(summary()).last().isEqualTo("- Allocations: team/shop has 1 running");
    }

    @Test
    void aFailedTaskComesOnceWithItsCauseAndItsLastLines() {
        add("shop", "failed", "web");
        logs.add(new Log(add("shop", "failed", "web"), "web", "stderr", "1\n2\n\\u0000\\u0001\nno database\n"));

        assertThat(summary())
                .startsWith(
                        "- Task web of team/shop.g[0] 00000001 on node-0 has failed",
                        "    Terminated: Exit Code: 3",
                        "    stderr| 2",
                        "    stderr| (binary output)",
                        "    stderr| no database",
                        "    (and this task in 1 more allocation(s))");
    }

    @Test
    void aPlacementThatHasSucceededSinceIsOnlyInTheFile() {
        evaluate("stuck", 1, true);
        evaluate("freed", 2, true);
        evaluate("freed", 3, false);

        assertThat(summary().get(0)).startsWith("- Job stuck cannot place 1").contains("memory");
        assertThat(summary()).noneMatch(line -> line.contains("freed"));
        assertThat(files().get("tasks/placements.txt")).contains("Job stuck cannot", "Job freed earlier could not");
    }

    @Test
    void theSummaryIsBoundedAndHasNoSecretOrControlCharacter() {
        for (int i = 0; i < 100; i++) {
            String output = "\u001b[2J" + ("x".repeat(i) + SECRET).repeat(100);
            checks.add(new FailingCheck("check " + i, "shop", "node-0", "critical", output, ""));
        }

        assertThat(summary()).contains("- and 96 more failing check(s)").hasSize(6);
        assertThat(summary())
                .allSatisfy(line -> assertThat(line).hasSizeLessThan(310).doesNotContain("\u001b", "correct"));
        assertThat(files().get("tasks/checks.txt")).doesNotContain("correct").endsWith("the rest is left out]\n");
    }

    @Test
    void oddNamesLeadToNoOtherFolder() {
        String id = add("../../<b>/" + SECRET, "failed", "..");
        List.of("..", "a b", "a?b", "A-b").forEach(task -> logs.add(new Log(id, task, "stdout", task)));

        assertThat(files().keySet())
                .filteredOn(path -> !path.equals("tasks/overview.txt"))
                .hasSize(5)
                .allSatisfy(path -> assertThat(path)
                        .matches("tasks/01-[\\w.-]+/\\w[\\w.~-]*\\.txt")
                        .doesNotContain("..", "correct"));
    }

    @Test
    void failedAllocationsAreSavedFirstAndTheRestIsNamed() {
        add("old", "failed", "web");
        for (int i = 0; i < 60; i++) {
            String id = add("shop", "running", "web");
            for (String task : List.of("a", "b", "c", "d")) {
                logs.add(new Log(id, task, "stdout", "x".repeat(TaskLogs.MOST_BYTES)));
            }
        }
        Map<String, String> files = files();

        assertThat(files).containsKey("tasks/01-team-old.g-0-00000000-failed/events.txt");
        assertThat(files.values().stream()
                        .mapToInt(text -> text.getBytes(UTF_8).length)
                        .sum())
                .isBetween(TaskFolder.MOST_BYTES / 2, TaskFolder.MOST_BYTES);
        assertThat(files.get("tasks/overview.txt"))
                .contains("Left out for lack of room: allocation team/shop.g[0] 00000001");
    }

    @Test
    void namesWhatItCannotRead(@TempDir Path folder) {
        record Off(NodeSpec node) implements PartialMachine {}

        RunningCluster off = StandingCluster.of(folder, Off::new);

        assertThat(Evidence.of(off, off.directory(), off.machines(), off.systems(), List.of())
                        .summary())
                .anyMatch(line -> line.startsWith("- Nomad has no leader: nomad-server-0 does not respond"))
                .anyMatch(line -> line.startsWith("- Could not read "))
                .noneMatch(line -> line.contains("Nothing is amiss") || line.contains("no allocations"));
    }

    @Test
    void aFaultThatTheFailureHasHealedWasActive() {
        AtomicLong now = new AtomicLong();
        Timeline run = new Timeline(Clock.systemUTC(), now::get);
        List.of("f1 kill", "f2 pause", "f3 stop", "f4 inner").forEach(id -> run.record(fault(id, FaultStage.INJECTED)));
        run.record(fault("f1 kill", FaultStage.HEALED));
        now.set(Duration.ofSeconds(20).toNanos());
        run.record(fault("f4 inner", FaultStage.HEALED));
        run.record(fault("f2 pause", FaultStage.HEALED));
        now.set(Duration.ofSeconds(25).toNanos());
        run.record(fault("f2 pause", FaultStage.HEAL_PROVED));

        assertThat(RecentFaults.of(run.snapshot(), List.of(), run.nanos()))
                .containsExactly(
                        "Fault f3 stop (consul-0) is active",
                        "Fault f2 pause (consul-0) was active, and was healed only as the test ended",
                        "Fault f4 inner (consul-0) was active, and was healed only as the test ended",
                        "Fault f1 kill (consul-0) was active until 25.0 s before the test ended");
    }

    private static Fault fault(String id, FaultStage stage) {
        return new Fault(
                id,
                "any",
                List.of("consul-0"),
                stage,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private String add(String job, String status, String task) {
        String id = "%08d-0000".formatted(allocations.size());
        ObjectNode json = Json.object()
                .put("ID", id)
                .put("Name", job + ".g[0]")
                .put("JobID", job)
                .put("NodeName", "node-0")
                .put("ClientStatus", status)
                .put("CreateIndex", allocations.size());
        json.putObject("TaskStates")
                .putObject(task)
                .put("Failed", status.equals("failed"))
                .putArray("Events")
                .add(Json.object().put("Type", "Terminated").put("DisplayMessage", "Exit Code: 3"))
                .add(Json.object().put("Type", "Not Restarting"));
        allocations.add(new Scoped<>("team", Json.convert(json, Allocation.class)));
        return id;
    }

    private void evaluate(String job, int index, boolean fails) {
        ObjectNode json =
                Json.object().put("JobID", job).put("Status", "complete").put("ModifyIndex", index);
        if (fails) {
            json.putObject("FailedTGAllocs")
                    .putObject("g")
                    .putObject("DimensionExhausted")
                    .put("memory", 2);
        }
        evaluations.add(new Scoped<>("default", Json.convert(json, Evaluation.class)));
    }

    private ClusterState state() {
        return new ClusterState(List.of(), List.of(), List.of(), evaluations, allocations, true, checks, List.of());
    }

    private List<String> summary() {
        return StateSummary.of(List.of(), state(), new TaskLogs(logs, List.of()), REDACTION);
    }

    private Map<String, String> files() {
        return TaskFolder.of(summary(), state(), new TaskLogs(logs, List.of()), REDACTION);
    }
}
