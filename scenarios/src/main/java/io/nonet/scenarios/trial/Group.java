package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.TaskState;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.internal.JobService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A group of a job that gets allocations. Equal only to itself. */
final class Group {
    /** The job's id. */
    final String job;

    final String name;
    /** The number of its instances. */
    final int count;

    final JsonNode json;
    /** The services that each instance registers, in Consul or Nomad. */
    final List<JobService> services;

    final Set<Lookup> lookups;

    Group(JobSpec spec, JsonNode json, int count) {
        this.job = spec.id();
        this.name = text(json, "Name");
        this.count = count;
        this.json = json;
        this.services = Stream.concat(JobService.inConsul(spec).stream(), JobService.inNomad(spec).stream())
                .filter(service -> service.group().equals(name))
                .toList();
        this.lookups = Lookup.of(json);
    }

    boolean has(Allocation allocation) {
        return allocation.jobId().equals(job) && allocation.taskGroup().equals(name);
    }

    boolean provides(String service) {
        return services.stream().anyMatch(own -> own.name().equals(service));
    }

    boolean looksUp(Group other) {
        return lookups.stream().anyMatch(lookup -> other.services.stream().anyMatch(lookup::finds));
    }

    Stream<JsonNode> tasks() {
        return json.path("Tasks").valueStream();
    }

    /** The names of the tasks that run for as long as their allocation: first the main tasks, then the sidecars. */
    List<String> lastingTasks() {
        Predicate<JsonNode> isMain =
                task -> text(task.path("Lifecycle"), "Hook").isEmpty();
        return Stream.concat(
                        tasks().filter(isMain), tasks().filter(isMain.negate()).filter(task -> task.path("Lifecycle")
                                .path("Sidecar")
                                .asBoolean()))
                .map(task -> text(task, "Name"))
                .toList();
    }

    /** The health of an instance with all its tasks. Nomad reports an allocation as running while one of them does. */
    AllocationHealth withTasks(AllocationHealth health) {
        Map<String, TaskState> states = health.allocation().taskStates();
        return !health.isHealthy()
                ? health
                : new AllocationHealth(
                        health.allocation(),
                        lastingTasks().stream()
                                .filter(task -> !states.containsKey(task)
                                        || !states.get(task).state().equals("running"))
                                .map(task -> "its task " + task + " does not run")
                                .toList());
    }

    boolean uses(String driver) {
        return tasks().anyMatch(task -> text(task, "Driver").equals(driver));
    }

    /** Whether Nomad tries to give the disk of an instance to its replacement. */
    boolean movesItsDisk() {
        JsonNode disk = json.path("EphemeralDisk");
        return disk.path("Sticky").asBoolean() || disk.path("Migrate").asBoolean();
    }

    /** How long a client that has lost its servers lets the group run; zero for no limit. */
    Duration stopsAfterDisconnect() {
        return Duration.ofNanos(json.path("StopAfterClientDisconnect").asLong());
    }

    @Override
    public String toString() {
        return "group " + name;
    }
}
