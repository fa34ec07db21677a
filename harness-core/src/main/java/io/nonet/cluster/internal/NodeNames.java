package io.nonet.cluster.internal;

import static java.util.stream.Collectors.toCollection;

import io.nonet.topology.NodeSpec;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Names nodes in messages, and in sets that are compared. */
public final class NodeNames {
    private NodeNames() {}

    public static Set<String> names(List<NodeSpec> nodes) {
        return nodes.stream().map(NodeSpec::name).collect(toCollection(TreeSet::new));
    }

    /** A few names, or else their number with the noun. */
    public static String some(Collection<String> names, String plural) {
        return names.size() > 3 ? names.size() + " " + plural : String.join(", ", names);
    }
}
