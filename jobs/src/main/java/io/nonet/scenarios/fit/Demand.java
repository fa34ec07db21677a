package io.nonet.scenarios.fit;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobNeeds.Sharing;
import io.nonet.scenarios.workload.internal.ClientProperties;
import io.nonet.scenarios.workload.internal.Constraint;
import io.nonet.scenarios.workload.internal.JobParts;
import io.nonet.scenarios.workload.internal.MeshProxy;
import io.nonet.scenarios.workload.internal.Mounts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one group of a job asks of its clients. */
final class Demand {
    /** A property of Nonet's own, followed by the name of a volume that only one client has. */
    static final String ONLY_VOLUME = "volume.unique.";

    private static final Pattern READS_META =
            Pattern.compile("(?:\\$\\{|env \")(meta\\.[A-Za-z_][\\w-]*(?:\\.[A-Za-z_][\\w-]*)*)[}\"]");
    /** Nomad's defaults for a task. */
    private static final int USUAL_MHZ = 100;

    private static final int USUAL_MB = 300;

    final AdaptedJob job;
    final JsonNode group;
    final List<Constraint> constraints;
    /** The properties in which its clients should differ, each with the values that the job names. */
    final Map<String, List<String>> varied = new TreeMap<>();

    private final JsonNode ofJob;
    private final Machines machines;

    /** @param machines whose attributes are not for it to choose */
    Demand(AdaptedJob job, JsonNode group, Machines machines) {
        this.machines = machines;
        this.job = job;
        this.group = group;
        this.ofJob = job.spec().json();
        this.constraints = new ArrayList<>(Constraint.onClients(ofJob, group));
        Mounts.volumes(group).stream()
                .filter(name -> job.file().needs().sharingOf(name) == Sharing.ONE)
                .forEach(name -> constraints.add(new Constraint("${" + ONLY_VOLUME + name + "}", "=", "here")));
        if (ofJob.path("Datacenters").size() > 1) {
            varied.put(ClientProperties.DATACENTER, List.of());
        }
        distinct(Constraint.DISTINCT_PROPERTY)
                .forEach(one -> one.property().ifPresent(property -> varied.put(property, List.of())));
        for (JsonNode spread : Constraint.blocks(ofJob, group, "Spreads")) {
            List<String> named = spread.path("SpreadTarget").findValuesAsText("Value").stream()
                    .filter(value -> !value.equals("*"))
                    .toList();
            Constraint.propertyIn(text(spread, "Attribute"))
                    .filter(property -> !named.isEmpty() || !property.equals(ClientProperties.DATACENTER))
                    .ifPresent(property -> varied.put(property, named));
        }
        // These differ anyway.
        varied.keySet().removeIf(ClientProperties::isUnique);
        varied.keySet().removeIf(machines::decide);
    }

    private Stream<Constraint> distinct(String operator) {
        return Constraint.blocks(ofJob, group, "Constraints").stream()
                .map(Constraint::of)
                .filter(one -> one.operator().equals(operator) && !one.right().equals("false"));
    }

    /** What one of its clients should have. */
    List<Constraint> affinities() {
        return Constraint.blocks(ofJob, group, "Affinities").stream()
                .map(Constraint::of)
                .filter(one -> one.property()
                        .filter(property -> !machines.decide(property))
                        .isPresent())
                .toList();
    }

    /** What all should have: the {@code meta} that its tasks and services read. */
    List<Constraint> readMeta() {
        return Stream.concat(
                        tasks().flatMap(JobParts::texts),
                        JobParts.ofGroupAndTasks(group, "Services").stream().flatMap(JobParts::values))
                .flatMap(text -> READS_META.matcher(text).results())
                .map(found -> found.group(1))
                .filter(property -> !property.startsWith("meta.connect."))
                .distinct()
                .map(property -> new Constraint("${" + property + "}", "is_set", ""))
                .toList();
    }

    Stream<JsonNode> tasks() {
        return group.path("Tasks").valueStream();
    }

    private Stream<ObjectNode> ports() {
        return Stream.concat(Stream.of(group), tasks().map(task -> task.path("Resources")))
                .flatMap(part -> JobParts.ports(part).stream());
    }

    List<String> hostNetworks() {
        return ports().map(port -> text(port, "HostNetwork"))
                .filter(name -> !name.isEmpty() && !name.equals("default") && !name.contains("${"))
                .toList();
    }

    private Set<Integer> staticPorts() {
        return ports().map(port -> port.path("Value").asInt())
                .filter(number -> number > 0)
                .collect(Collectors.toSet());
    }

    boolean isEverywhere() {
        return job.spec().type().startsWith("sys");
    }

    /** Whether Nomad would move an instance to another client. */
    boolean canUseASpare() {
        return job.spec().type().equals("service");
    }

    int count() {
        return JobParts.count(group);
    }

    /** How many clients its own instances need. */
    int leastClients() {
        if (isEverywhere()) {
            return 1;
        }
        int perClient = !staticPorts().isEmpty()
                        || distinct(Constraint.DISTINCT_HOSTS).findAny().isPresent()
                ? 1
                : distinct(Constraint.DISTINCT_PROPERTY)
                        .mapToInt(one -> one.right().matches("[1-9]\\d{0,8}") ? Integer.parseInt(one.right()) : 1)
                        .min()
                        .orElse(Integer.MAX_VALUE);
        return (count() - 1) / perClient + 1;
    }

    /** How many it needs together with the groups that it cannot share a client with. */
    int leastClientsAmong(List<Demand> all) {
        boolean jobIsApart =
                ofJob.path("Constraints").findValuesAsText("Operand").contains(Constraint.DISTINCT_HOSTS);
        long others = all.stream()
                .filter(other -> !other.equals(this) && !other.isEverywhere())
                .filter(other -> !Collections.disjoint(staticPorts(), other.staticPorts())
                        || (jobIsApart && other.job.equals(job)))
                .mapToLong(Demand::count)
                .sum();
        return isEverywhere() ? 1 : (int) Math.min(Integer.MAX_VALUE - 1, leastClients() + others);
    }

    long megahertz() {
        return total("CPU", USUAL_MHZ);
    }

    long megabytes() {
        return total("MemoryMB", USUAL_MB);
    }

    private long total(String resource, int usual) {
        Stream<JsonNode> ofEnvoy = MeshProxy.in(group).stream().map(MeshProxy::task);
        return count()
                * Stream.concat(tasks(), ofEnvoy)
                        .mapToLong(task -> task.path("Resources").path(resource).asLong(usual))
                        .sum();
    }

    @Override
    public String toString() {
        return "group " + text(group, "Name") + " of job " + job.spec().id();
    }
}
