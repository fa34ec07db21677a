package io.nonet.chaos;

import java.util.List;

/**
 * The result of {@link Chaos#healAll}: the faults that were healed, and the other problems that were fixed.
 *
 * @param faults the number of recorded faults that were healed
 * @param leftovers what else was repaired, such as {@code consul-0/consul was frozen}: something that was not caused by a recorded
 *     fault
 */
public record Healed(int faults, List<String> leftovers) {
    public Healed {
        leftovers = List.copyOf(leftovers);
    }
}
