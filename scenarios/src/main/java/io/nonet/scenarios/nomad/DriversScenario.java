package io.nonet.scenarios.nomad;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.chaos.internal.ProgramImage;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.Node;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.running.SubmittedJob;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.junit.NonetTest;
import io.nonet.junit.Story;
import io.nonet.junit.internal.Scenario;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The same task with the drivers {@code docker}, {@code exec} and {@code raw_exec}: isolation, logs, signals and limits.
 *
 * <p>The Docker image comes from no registry, see {@link #loadImage}.
 */
@NonetTest
@Scenario(name = "drivers", summary = "Task drivers handle logs, signals, limits and isolation.", typicalSeconds = 27)
record DriversScenario(RunningCluster cluster, Story story) implements ClusterStory {
    private static final String READY = "ready";
    /** A task's output before it ends, by driver. */
    private static final Map<String, List<String>> EXPECTED_OUTPUT = Map.of(
            "docker", List.of(READY),
            "exec", List.of(READY),
            "raw_exec", List.of("sees files of the machine", "sees processes of the machine", READY));

    /** Exit code that the task uses when it gets its {@code kill_signal}. */
    private static final String STOPPED_BY_SIGNAL = "7";
    /** Exit code of a killed process: 128 plus the number of SIGKILL. */
    private static final String KILLED = "137";

    private static final int ENOUGH_MEMORY = 128;
    /** The kernel assigns CPU time in slices, and checks only at each tick whether a slice is used up. */
    private static final double TOLERANCE = 1.5;

    private static final String IMAGE = "nonet/shell:1";
    /** For each task of the driver {@code exec} Nomad copies the machine's /usr, which takes 13 s on two idle cores. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** Gives each client's Docker engine an image with bash and a few programs of the machine, which needs no registry. */
    @BeforeEach
    void loadImage() {
        step(
                "load an image into the Docker engine of each client",
                () -> ProgramImage.load(
                        cluster,
                        cluster.machines(),
                        IMAGE,
                        "/usr/bin/bash",
                        "/usr/bin/grep",
                        "/usr/bin/head",
                        "/usr/bin/sleep",
                        "/usr/bin/tail"));
    }

    /** Each test must wait until its containers have ended: an image that a task still runs cannot be removed. */
    @AfterEach
    void removeImage() {
        onEachClient("docker", "image", "rm", "--force", IMAGE);
    }

    @Test
    @DisplayName("each driver isolates, logs and signals its task")
    void aTaskIsLoggedKeptApartAndSignalledAsItsDriverCan() {
        RunningJob job = run(shipped("drivers"));
        EXPECTED_OUTPUT
                .keySet()
                .forEach(driver -> step(
                        "wait until the " + driver + " task is ready",
                        await("ready " + driver + " task", START_TIMEOUT),
                        () -> assertThat(Task.of(job, driver).output()).contains(READY)));
        EXPECTED_OUTPUT.forEach((driver, lines) -> {
            Task task = Task.of(job, driver);
            check(
                    "the " + driver + " task is isolated as expected",
                    () -> assertThat(task.output()).isEqualTo(lines));
            check(
                    "Nomad logs stderr of the " + driver + " task separately",
                    () -> assertThat(task.errors()).containsExactly("a complaint"));
        });
        step("stop the job", () -> job.stop(SOON));
        awaitEnded(job);
        EXPECTED_OUTPUT.keySet().forEach(driver -> {
            Task task = Task.of(job, driver);
            check(
                    "the " + driver + " task got its kill_signal",
                    () -> assertThat(task.output()).endsWith("asked to end"));
            check(
                    "Nomad reports the exit code of the " + driver + " task",
                    () -> assertThat(task.exitCode()).isEqualTo(STOPPED_BY_SIGNAL));
        });
    }

    @Test
    @DisplayName("a task that exceeds its memory limit is killed")
    void aTaskThatTakesMoreMemoryThanItsLimitIsKilled() {
        JobSpec job = shipped("greedy");
        RunningJob withEnough = run(withMemory(job, ENOUGH_MEMORY));
        RunningJob withTooLittle = run(job);
        awaitEnded(withEnough);
        awaitEnded(withTooLittle);
        for (String driver : List.of("docker", "exec")) {
            premise(
                    "with enough memory the " + driver + " task succeeds",
                    () -> assertThat(Task.of(withEnough, driver).exitCode()).isEqualTo("0"));
            Task task = Task.of(withTooLittle, driver);
            check(
                    "with too little memory the " + driver + " task fails",
                    () -> assertThat(task.allocation().clientStatus()).isEqualTo("failed"));
            check(
                    "the " + driver + " task was killed",
                    () -> assertThat(task.exitCode()).isEqualTo(KILLED));
        }
        // Nomad 1.4.3 does not report this for the driver exec: nomad issue 10570.
        check(
                "Nomad reports that the container ran out of memory",
                () -> assertThat(Task.of(withTooLittle, "docker").lastDetails("Terminated"))
                        .containsEntry("oom_killed", "true"));
    }

    @Test
    @DisplayName("a container cannot exceed its hard CPU limit")
    void aContainerThatSpinsIsHeldToItsHardLimitOfProcessorTime() {
        RunningJob spinning = run(shipped("spinning"));
        awaitEnded(spinning);
        Task limited = Task.of(spinning, "limited");
        Node client =
                cluster.nomad().nodes().read(limited.allocation().nodeId()).orElseThrow();
        double limit = hardLimit(client, spinning.spec());
        double weighed = coresUsed(Task.of(spinning, "weighed"));
        premise(
                "without a hard limit the container uses more CPU",
                () -> assertThat(weighed).isGreaterThan(2 * limit));
        double held = coresUsed(limited);
        measure("cpu-used-with-hard-limit", held, "cores");
        check(
                "with a hard limit the container stays within it",
                () -> assertThat(held).isPositive().isLessThan(TOLERANCE * limit));
    }

    private void awaitEnded(RunningJob job) {
        int tasks = SubmittedJob.of(job).model().groups().size();
        step(
                "wait until all tasks of " + job.id() + " have ended",
                await("end of " + job.id(), START_TIMEOUT.plus(SOON)),
                () -> assertThat(job.allocations()).hasSize(tasks).allMatch(Allocation::isEnded));
    }

    /** A copy of the job with another name and memory limit. */
    private static JobSpec withMemory(JobSpec spec, int megabytes) {
        return spec.with(json -> {
            json.put("ID", spec.id() + "-" + megabytes).put("Name", spec.id() + "-" + megabytes);
            for (JsonNode group : json.path("TaskGroups")) {
                group.withObject("/Tasks/0/Resources").put("MemoryMB", megabytes);
            }
        });
    }

    private void onEachClient(String... command) {
        for (NodeSpec client : clients()) {
            cluster.machines()
                    .of(client)
                    .run(Duration.ofSeconds(30), String.join(" ", command) + " fails", List.of(command));
        }
    }

    /**
     * The CPU time that a task used, in cores. The task must run its work in bash with {@code TIMEFORMAT='%R %U %S'}.
     *
     * @throws AssertionError if the task's output has no such line
     */
    private static double coresUsed(Task task) {
        List<String> line = List.of(String.join(" ", task.errors()).split(" "));
        if (line.size() != 3) {
            throw new AssertionError("Expected three times in seconds, found " + line + " of " + task);
        }
        List<Double> seconds = line.stream().map(Double::valueOf).toList();
        return (seconds.get(1) + seconds.get(2)) / seconds.get(0);
    }

    /**
     * The task's hard CPU limit in cores, as Nomad 1.4.3 sets it for a container: the client's cores × the task's {@code cpu} / the
     * client's total ({@code drivers/docker/driver.go}).
     */
    private double hardLimit(Node client, JobSpec job) {
        return JobReader.read(job).tasks().get(0).resources().megahertz().orElseThrow()
                / Double.parseDouble(attribute(client, "cpu.totalcompute"))
                * Long.parseLong(attribute(client, "cpu.numcores"));
    }

    private String attribute(Node client, String name) {
        String version = cluster.topology()
                .versions(cluster.topology().node(client.name()))
                .nomad();
        premise(
                "Nomad " + version + " reports the attribute " + name,
                () -> assertThat(client.attributes()).containsKey(name));
        return requireNonNull(client.attributes().get(name));
    }
}
