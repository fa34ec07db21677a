package io.nonet.trial.internal.round;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** Computes the transitive closure of a relation, such as which services call which. */
public final class Reach {
    private Reach() {}

    /** The first, those that it leads to, those that these lead to, and so on; each once. */
    public static <T> List<T> from(T first, List<T> all, BiPredicate<T, T> leadsTo) {
        List<T> found = new ArrayList<>(List.of(first));
        for (int i = 0; i < found.size(); i++) {
            T next = found.get(i);
            found.addAll(all.stream()
                    .distinct()
                    .filter(other -> !found.contains(other) && leadsTo.test(next, other))
                    .toList());
        }
        return found;
    }
}
