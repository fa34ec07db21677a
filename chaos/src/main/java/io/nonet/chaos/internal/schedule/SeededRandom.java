package io.nonet.chaos.internal.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Random choices from a seed, the same on every JVM. It uses only the 64-bit numbers of {@link SplittableRandom}, which are those of
 * SplitMix64 (Steele, Lea, Flood: Fast Splittable Pseudorandom Number Generators, 2014). The JDK may change how it derives ranges
 * from them.
 */
public final class SeededRandom {
    private final SplittableRandom random;

    public SeededRandom(long seed) {
        random = new SplittableRandom(seed);
    }

    /** A whole number in this range, both ends included. */
    public int between(int least, int most) {
        // Some numbers are more likely, by at most one part in 2^32, because 2^64 is no multiple of the range.
        return least + (int) Math.floorMod(random.nextLong(), most - least + 1L);
    }

    /** One of these, all equally likely. */
    public <T> T oneOf(List<T> choices) {
        return choices.get(between(0, choices.size() - 1));
    }

    /** Returns the same elements in random order. */
    <T> List<T> shuffled(List<T> list) {
        List<T> left = new ArrayList<>(list);
        List<T> shuffled = new ArrayList<>();
        while (!left.isEmpty()) {
            shuffled.add(left.remove(between(0, left.size() - 1)));
        }
        return shuffled;
    }
}
