package io.nonet.jobs.internal.placement;

import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.PlacementRules;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.WithheldSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The node attributes and metadata that a job's constraints can ask for, as far as they follow from a topology.
 *
 * <p>No configuration sets an attribute, or the id of a node. So a client's {@code meta} may have a key such as {@code attr.os.name}, and
 * jobs are changed to ask for that instead.
 */
public final class ClientProperties {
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
            Constraint.POOL,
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
    public static List<NodeSpec> allowing(Topology topology, GroupBlock group) {
        List<Constraint> constraints = Constraint.onClients(group);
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
            case Constraint.DATACENTER -> constraint.holds(Optional.of(topology.datacenter(client)));
            case CLASS -> constraint.holds(client.client().nodeClass().or(() -> Optional.of("")));
            case Constraint.POOL -> constraint.holds(client.client().pool().or(() -> usual(Constraint.POOL)));
            default -> !NAMES.contains(property) || constraint.holds(Optional.of(client.name()));
        };
    }

    private static boolean isInMeta(Topology topology, String property) {
        return needsMeta(property)
                && topology.nomadClients().stream()
                        .anyMatch(client -> client.client().meta().containsKey(property));
    }

    /** The job, asking the clients' {@code meta} for the properties that it has. Of a masked value it only asks whether it is set. */
    public static JobSpec redirect(JobSpec spec, Topology topology) {
        JobEditor editor = new JobEditor(spec);
        for (GroupBlock group : JobReader.read(spec).groups()) {
            PlacementRules rules = group.placement();
            Stream.concat(rules.constraints().stream(), rules.affinities().stream())
                    .forEach(rule -> {
                        redirected(rule.left(), topology)
                                .ifPresent(target -> editor.at(rule.origin()).put("LTarget", target));
                        redirected(rule.right(), topology)
                                .ifPresent(target -> editor.at(rule.origin()).put("RTarget", target));
                    });
            rules.constraints().stream()
                    .filter(rule -> !rule.operator().startsWith("distinct_")
                            && Constraint.of(rule)
                                    .property()
                                    .filter(property -> isMasked(topology, property))
                                    .isPresent())
                    .filter(rule -> Constraint.propertyIn(rule.left()).isPresent()
                            && !Constraint.of(rule).holds(Optional.of(WithheldSettings.MASK)))
                    .forEach(rule ->
                            editor.at(rule.origin()).put("Operand", "is_set").put("RTarget", ""));
            rules.spreads()
                    .forEach(spread -> redirected(spread.attribute(), topology)
                            .ifPresent(target -> editor.at(spread.origin()).put("Attribute", target)));
        }
        return editor.spec();
    }

    /** Whether the clients that have an entry of metadata have a placeholder in place of the user's value. */
    private static boolean isMasked(Topology topology, String property) {
        List<String> values = topology.nomadClients().stream()
                .flatMap(client -> Stream.ofNullable(client.client().meta().get(property.replaceFirst("^meta\\.", ""))))
                .toList();
        return !values.isEmpty() && values.stream().allMatch(value -> value.startsWith(WithheldSettings.MASK));
    }

    private static Optional<String> redirected(String target, Topology topology) {
        return Constraint.propertyIn(target)
                .filter(property -> isInMeta(topology, property))
                .map(property -> "${" + META + property + "}");
    }
}
