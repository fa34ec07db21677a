package io.nonet.histories.internal.judge;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The configurations that a search has already visited, as proposed by Lowe. Exact, and small enough for millions.
 *
 * <p>A configuration that differs from a visited one only in having used more optional steps counts as visited, too: it cannot lead
 * to any other result.
 *
 * <p>A hash table with open addressing in a single array. A key is the event and the register's value in one word, followed by the
 * bits of the slots. For each key, a linked list in a pool has the numbers of optional steps that were used.
 */
final class VisitedStates {
    private static final int INITIAL_SIZE = 64;

    /** The length of a key, in words. */
    private final int stride;

    private final int kinds;
    /** The key of the configuration that is being added. */
    private final long[] key;

    private long[] keys;
    /** By key: the start of its list in the pool; 0 if the entry is free. */
    private int[] heads;

    private int[] pool = new int[0];
    private int pooled;
    private int size;

    VisitedStates(int slots, int kinds) {
        this.stride = 1 + (2 * slots + Long.SIZE - 1) / Long.SIZE;
        this.kinds = kinds;
        this.key = new long[stride];
        this.keys = new long[INITIAL_SIZE * stride];
        this.heads = new int[INITIAL_SIZE];
    }

    /** Adds a configuration; returns false if it counts as visited. */
    boolean add(int event, Configuration configuration) {
        if (size * 2 >= heads.length) {
            grow();
        }
        key[0] = ((long) event << Integer.SIZE) | (configuration.value & 0xffff_ffffL);
        // Without trailing words that are 0.
        long[] words = configuration.bits.toLongArray();
        System.arraycopy(words, 0, key, 1, words.length);
        Arrays.fill(key, 1 + words.length, stride, 0);
        int entry = find(key, 0);
        if (heads[entry] == 0) {
            System.arraycopy(key, 0, keys, entry * stride, stride);
            size++;
        } else if (kinds == 0 || isVisited(heads[entry], configuration)) {
            return false;
        }
        heads[entry] = kinds == 0 ? 1 : addToList(heads[entry], configuration);
        return true;
    }

    /** The memory that it needs, including what it would need if the next entry makes it grow. */
    long bytes() {
        boolean tableGrows = size * 2 >= heads.length;
        boolean poolGrows = pooled + kinds + 1 > pool.length;
        return (tableGrows ? 3 : 1) * (8L * keys.length + 4L * heads.length) + (poolGrows ? 3 : 1) * 4L * pool.length;
    }

    /** The entry with the key that begins at this index of an array, or the free entry for it. */
    private int find(long[] from, int start) {
        long hash = 0;
        for (int i = start; i < start + stride; i++) {
            hash = mix(hash ^ from[i]);
        }
        int entry = (int) hash & (heads.length - 1);
        while (heads[entry] != 0
                && !Arrays.equals(keys, entry * stride, (entry + 1) * stride, from, start, start + stride)) {
            entry = (entry + 1) & (heads.length - 1);
        }
        return entry;
    }

    /** A hash function: the finalizer of SplitMix64. */
    private static long mix(long word) {
        long mixed = (word ^ (word >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    private boolean isVisited(int head, Configuration configuration) {
        for (int at = head; at != 0; at = pool[at - 1]) {
            int kind = 0;
            while (kind < kinds && pool[at + kind] <= configuration.used[kind]) {
                kind++;
            }
            if (kind == kinds) {
                return true;
            }
        }
        return false;
    }

    /** Adds the used optional steps to the front of a list; returns its new head, which is never 0. */
    private int addToList(int head, Configuration configuration) {
        if (pooled + kinds + 1 > pool.length) {
            pool = Arrays.copyOf(pool, Math.max(INITIAL_SIZE, pool.length * 2) + kinds + 1);
        }
        int at = pooled + 1;
        pool[pooled] = head;
        System.arraycopy(configuration.used, 0, pool, at, kinds);
        pooled += kinds + 1;
        return at;
    }

    private void grow() {
        long[] oldKeys = keys;
        int[] oldHeads = heads;
        keys = new long[oldKeys.length * 2];
        heads = new int[oldHeads.length * 2];
        for (int old = 0; old < oldHeads.length; old++) {
            if (oldHeads[old] != 0) {
                int entry = find(oldKeys, old * stride);
                System.arraycopy(oldKeys, old * stride, keys, entry * stride, stride);
                heads[entry] = oldHeads[old];
            }
        }
    }

    /**
     * The state of a search: the register's value, which of the required steps in progress have taken effect, which of them may
     * have been overwritten immediately, and how many optional steps of each kind were used.
     */
    static final class Configuration {
        private final int slots;
        /** For each slot whether its step has taken effect, then for each slot whether it may have been overwritten. */
        private final BitSet bits;
        /** For each kind how many of its optional steps have taken effect. */
        final int[] used;
        /** The value of the register. */
        int value;

        /** The state at the beginning of the search. */
        Configuration(int value, int slots, int kinds) {
            this(value, slots, new BitSet(2 * slots), new int[kinds]);
        }

        private Configuration(int value, int slots, BitSet bits, int[] used) {
            this.value = value;
            this.slots = slots;
            this.bits = bits;
            this.used = used;
        }

        Configuration copy() {
            return new Configuration(value, slots, (BitSet) bits.clone(), used.clone());
        }

        /** Whether the step in this slot has taken effect. */
        boolean isDone(int slot) {
            return bits.get(slot);
        }

        void setDone(int slot) {
            bits.set(slot);
        }

        /** Whether the step in this slot may have taken effect just before a write that overwrote it. */
        boolean mayBeOverwritten(int slot) {
            return bits.get(slots + slot);
        }

        void setMayBeOverwritten(int slot) {
            bits.set(slots + slot);
        }

        /** Frees a slot whose step has its answer. */
        void clear(int slot) {
            bits.clear(slot);
            bits.clear(slots + slot);
        }

        /** The approximate size in memory. */
        long bytes() {
            return 112 + bits.size() / 8 + 4L * used.length;
        }
    }
}
