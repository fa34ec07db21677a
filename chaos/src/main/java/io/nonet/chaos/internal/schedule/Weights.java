package io.nonet.chaos.internal.schedule;

import io.nonet.chaos.ClockFault;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The relative frequency of each kind of fault in random schedules.
 *
 * @param all in the order of {@link FaultKind}; kinds that are missing or have the weight 0 do not occur
 */
public record Weights(List<Weight> all) {
    /** The default weights: mostly partitions and kills. */
    public static final Weights DEFAULT = new Weights(Stream.of(FaultKind.values())
            .map(kind -> new Weight(kind, kind.defaultWeight()))
            .toList());

    private static final String RULE = "weights of faults";
    private static final int MOST_WEIGHT = 1000;
    private static final Pattern PART = Pattern.compile("([a-z-]+)=([0-9]{1,4})");

    /** The weight of one kind, from 0 to 1000. */
    public record Weight(FaultKind kind, int value) {
        /** @throws TopologyException if it is out of range */
        public Weight {
            if (value < 0 || value > MOST_WEIGHT) {
                throw new TopologyException(
                        RULE, "from 0 to " + MOST_WEIGHT + " for " + kind.label(), Integer.toString(value));
            }
        }
    }

    /** @throws TopologyException if a kind has two weights, or all weights are 0 */
    public Weights {
        Set<FaultKind> seen = EnumSet.noneOf(FaultKind.class);
        for (Weight weight : all) {
            if (!seen.add(weight.kind())) {
                throw new TopologyException(
                        RULE, "each kind once", weight.kind().label() + " twice");
            }
        }
        all = all.stream()
                .filter(weight -> weight.value() > 0)
                .sorted(Comparator.comparing(Weight::kind))
                .toList();
        if (all.isEmpty()) {
            throw new TopologyException(RULE, "at least one weight above 0", "none");
        }
    }

    /**
     * Parses weights such as {@code kill=3,partition=5}; kinds that are not named do not occur.
     *
     * @throws TopologyException if the text is invalid, or names a kind twice or an unknown kind; the message lists the known ones
     * @throws io.nonet.chaos.UnsupportedFaultException if it names clock skew
     */
    public static Weights parse(String text) {
        List<Weight> weights = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            Matcher matcher = PART.matcher(part);
            if (!matcher.matches()) {
                throw new TopologyException(RULE, "kinds and weights such as kill=3,partition=5", part);
            }
            weights.add(new Weight(kind(matcher.group(1)), Integer.parseInt(matcher.group(2))));
        }
        return new Weights(weights);
    }

    private static FaultKind kind(String label) {

        if (label.equals(ClockFault.KIND)) {
            throw ClockFault.unsupported();
        }
        return FaultKind.all().stream()
                .filter(kind -> kind.label().equals(label))
                .findFirst()
                .orElseThrow(() -> {
                    String known =
                            FaultKind.all().stream().map(FaultKind::label).collect(Collectors.joining(", "));
                    return new TopologyException(RULE, "one of " + known, label);
                });
    }

    /** Draws a kind; one with twice the weight is drawn twice as often. */
    FaultKind draw(SeededRandom random) {
        List<FaultKind> tickets = new ArrayList<>();
        all.forEach(weight -> tickets.addAll(Collections.nCopies(weight.value(), weight.kind())));
        return random.oneOf(tickets);
    }

    /** Returns a text such as {@code partition=5,kill=3}. */
    @Override
    public String toString() {
        return all.stream()
                .map(weight -> weight.kind().label() + "=" + weight.value())
                .collect(Collectors.joining(","));
    }
}
