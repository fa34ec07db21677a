package io.nonet.export.internal;

import java.util.HashMap;
import java.util.Map;

/** Names the variables of an exported script or test as they are used, so that it defines no others. */
final class Variables {
    private final Map<Lookup, String> names = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();

    /** Returns a variable's name, and marks it and those that it needs as used. */
    String name(Lookup.Variable variable) {
        if (!isUsed(variable)) {
            if (variable instanceof Lookup.Other other) {
                other.taken().forEach(this::use);
            } else if (variable instanceof Lookup.NodeId id) {
                use(id.node());
            }
        }
        return names.computeIfAbsent(variable, any -> fresh(variable.noun()));
    }

    private void use(Lookup lookup) {
        if (lookup instanceof Lookup.Variable variable) {
            name(variable);
        }
    }

    boolean isUsed(Lookup variable) {
        return names.containsKey(variable);
    }

    /** The noun, and from its second use on a number. */
    String fresh(String noun) {
        int count = counts.merge(noun, 1, Integer::sum);
        return count == 1 ? noun : noun + count;
    }
}
