package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.TaskState;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.internal.JobService;
import io.nonet.scenarios.workload.internal.MeshProxy;
import io.nonet.topology.VersionFacts;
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

    /** The version of Nomad that schedules it. */
    final String nomad;

    final boolean isSystem;

    Group(JobSpec spec, JsonNode json, int count, String nomad) {
        this.isSystem = spec.type().equals("system");
        this.nomad = nomad;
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

    /** The names of the tasks that run for as long as their allocation: first the main tasks, then the sidecars, then Envoy. */
    List<String> lastingTasks() {
        Predicate<JsonNode> isMain =
                task -> text(task.path("Lifecycle"), "Hook").isEmpty();
        Stream<JsonNode> sidecars = tasks().filter(isMain.negate())
                .filter(task -> task.path("Lifecycle").path("Sidecar").asBoolean());
        Stream<String> ofEnvoy = services.stream()
                .filter(service -> !service.hasVariableInName())
                .flatMap(service -> service.proxy().map(proxy -> proxy.taskName(service.name())).stream());
        return Stream.concat(Stream.concat(tasks().filter(isMain), sidecars).map(task -> text(task, "Name")), ofEnvoy)
                .distinct()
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
        return tasks().anyMatch(task -> text(task, "Driver").equals(driver))
                || (driver.equals("docker") && MeshProxy.in(json).stream().anyMatch(MeshProxy::runsInDocker));
    }

    boolean usesVault() {
        return tasks().anyMatch(task -> task.hasNonNull("Vault"));
    }

    /** Whether Nomad tries to give the disk of an instance to its replacement. */
    boolean movesItsDisk() {
        JsonNode disk = json.path("EphemeralDisk");
        return disk.path("Sticky").asBoolean() || disk.path("Migrate").asBoolean();
    }

    /** How long a client that has lost its servers lets the group run; zero for no limit. */
    Duration stopsAfterDisconnect() {
        return Duration.ofNanos(
                disconnect("StopOnClientAfter", "StopAfterClientDisconnect").asLong());
    }

    /** Whether Nomad waits for a client that it cannot reach, instead of replacing the group's instances there. */
    boolean waitsForItsClient() {
        boolean replaces = json.path("Disconnect").path("Replace").asBoolean(true);
        return (!replaces && VersionFacts.DISCONNECT_BLOCK.holdsFor(nomad))
                || old("PreventRescheduleOnLost").asBoolean();
    }

    /** What to do so that an instance that has lost its servers stops before its replacement starts. */
    String howToStopAfterDisconnect() {
        String setting =
                VersionFacts.DISCONNECT_BLOCK.holdsFor(nomad) ? "stop_on_client_after" : "stop_after_client_disconnect";
        if (!stopsAfterDisconnect().isZero()) {
            return "let each take a lock: " + setting + " did not stop the old one in time.";
        }
        // Nomad refuses both together.
        if (disconnect("LostAfter", "MaxClientDisconnect").asLong() > 0) {
            return "let each take a lock: the group asks Nomad to keep the old one.";
        }
        // With a shorter time a client stops its tasks between two ordinary heartbeats, up to 20 s apart (Nomad 1.6.3).
        String line = setting + " = \"30s\"";
        return "set " + (VersionFacts.DISCONNECT_BLOCK.holdsFor(nomad) ? "disconnect { " + line + " }" : line)
                + " in the group, or let each take a lock.";
    }

    /** A field of the block {@code disconnect}, or else the attribute that it replaces. */
    private JsonNode disconnect(String field, String older) {
        JsonNode value = json.path("Disconnect").path(field);
        return value.asLong() > 0 && VersionFacts.DISCONNECT_BLOCK.holdsFor(nomad) ? value : old(older);
    }

    private JsonNode old(String field) {
        return VersionFacts.IGNORES_OLD_DISCONNECT.holdsFor(nomad) ? MissingNode.getInstance() : json.path(field);
    }

    @Override
    public String toString() {
        return "group " + name;
    }
}
