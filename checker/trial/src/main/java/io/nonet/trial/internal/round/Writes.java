package io.nonet.trial.internal.round;

import java.util.List;
import java.util.Optional;

/**
 * Tells how many of the numbered test records that Nonet wrote to a service were acknowledged, and how many of these were lost.
 *
 * @param task that runs the server; empty if that is not known
 * @param acknowledged in this round and the earlier ones, without those that were found lost before
 * @param notEverywhere those that some instances have, and others lack
 * @param notRead why they could not be read back; empty if they were
 * @param looksLikeACache whether the server is set up to drop its data
 * @param hasOneWriter whether only one of its several instances takes writes at a time
 */
public record Writes(
        String task,
        int acknowledged,
        int lost,
        int notEverywhere,
        Optional<String> notRead,
        Optional<Weakness> weakness,
        boolean looksLikeACache,
        boolean hasOneWriter) {

    /**
     * A setting with which a server loses acknowledged writes in a crash, although its disk is kept.
     *
     * @param setting such as {@code appendonly = no}
     * @param arguments for the server's command line, which mend it
     */
    public record Weakness(String setting, List<String> arguments) {
        public Weakness {
            arguments = List.copyOf(arguments);
        }
    }

    /** The reading that lacks more records, or else the later one. */
    public Writes worse(Writes later) {
        return lost > later.lost || (lost == later.lost && notEverywhere > later.notEverywhere) ? this : later;
    }

    /** Whether they show that the server has its data; empty if they show nothing. */
    public Optional<Boolean> areAllThere() {
        return notRead.isPresent() || acknowledged == 0 ? Optional.empty() : Optional.of(lost + notEverywhere == 0);
    }
}
