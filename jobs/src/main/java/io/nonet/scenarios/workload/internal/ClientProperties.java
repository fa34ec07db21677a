package io.nonet.scenarios.workload.internal;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The properties of clients that jobs ask for, as far as a topology tells them.
 *
 * <p>No configuration sets an attribute, or the id of a node. So a client's {@code meta} may have a key such as {@code attr.os.name}, and
 * jobs are changed to ask for that instead.
 */
public final class ClientProperties {
    public static final String DATACENTER = "node.datacenter";
    public static final String POOL = "node.pool";
    public static final String CLASS = "node.class";
    public static final String META = "meta.";
    /** Both are the name of the node. */
    public static final List<String> NAMES = List.of("node.unique.name", "attr.unique.hostname");

    /** What every client has; of the signals, those that jobs use. */
    private static final Map<String, String> USUAL = Map.of(
            "attr.os.name",
            "debian",
            "attr.nomad.service_discovery",
            "true",
            "attr.driver.docker",
            "1",
            "attr.driver.exec",
            "1",
            "attr.driver.raw_exec",
            "1",
            "attr.os.signals",
            "SIGALRM,SIGHUP,SIGINT,SIGKILL,SIGQUIT,SIGTERM,SIGUSR1,SIGUSR2,SIGWINCH",
            POOL,
            "default");

    private ClientProperties() {}

    /** Whether no two clients have the same value. */
    public static boolean isUnique(String property) {
        return property.contains(".unique.");
    }

    public static Optional<String> usual(String property) {
        return Optional.ofNullable(USUAL.get(property));
    }

    /** Whether a client can have a value for it only by a key in its {@code meta}. */
    public static boolean needsMeta(String property) {
        return property.startsWith("attr.") || property.startsWith("node.unique.");
    }

    /** The clients that a group's constraints allow, or may allow. Not for a topology whose configuration files say more. */
    public static List<NodeSpec> allowing(Topology topology, JsonNode job, JsonNode group) {
        List<Constraint> constraints = Constraint.onClients(job, group);
        return topology.nomadClients().stream()
                .filter(client -> constraints.stream().allMatch(one -> mayHold(one, topology, client)))
                .toList();
    }

    public static boolean mayHold(Constraint constraint, Topology topology, NodeSpec client) {
        String property = constraint.property().orElseThrow();
        Map<String, String> meta = client.client().meta();
        if (isInMeta(topology, property)) {
            return constraint.holds(Optional.ofNullable(meta.get(property)));
        }
        if (property.startsWith(META)) {
            // Nomad sets those for Connect itself.
            return property.startsWith("meta.connect.")
                    || constraint.holds(Optional.ofNullable(meta.get(property.substring(META.length()))));
        }
        return switch (property) {
            case DATACENTER -> constraint.holds(Optional.of(topology.datacenter(client)));
            case CLASS -> constraint.holds(client.client().nodeClass().or(() -> Optional.of("")));
            case POOL -> constraint.holds(client.client().pool().or(() -> usual(POOL)));
            default -> !NAMES.contains(property) || constraint.holds(Optional.of(client.name()));
        };
    }

    private static boolean isInMeta(Topology topology, String property) {
        return needsMeta(property)
                && topology.nomadClients().stream()
                        .anyMatch(client -> client.client().meta().containsKey(property));
    }

    /** The job, asking the clients' {@code meta} for the properties that it has. */
    public static JobSpec redirect(JobSpec spec, Topology topology) {
        return spec.with(job -> {
            for (JsonNode group : job.path("TaskGroups")) {
                Stream.of("Constraints", "Affinities", "Spreads")
                        .flatMap(kind -> Constraint.blocks(job, group, kind).stream())
                        .forEach(block -> Stream.of("LTarget", "RTarget", "Attribute")
                                .forEach(field -> Constraint.propertyIn(text(block, field))
                                        .filter(property -> isInMeta(topology, property))
                                        .ifPresent(property -> block.put(field, "${" + META + property + "}"))));
            }
        });
    }
}
