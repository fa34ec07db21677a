package io.nonet.scenarios.consistency;

import io.nonet.client.consul.Consistency;
import io.nonet.histories.internal.judge.Judgement;
import io.nonet.histories.internal.judge.Ruling;
import io.nonet.observe.Observation.Promised;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What Consul promises to clients that read in a consistency mode during a fault of its servers. */
record Promise(Consistency mode, ServerFault disturbance) {
    private static final String DOCUMENTATION = "https://github.com/hashicorp/consul/blob/v1.14.3/website/content/";
    private static final String MODES = DOCUMENTATION + "api-docs/features/consistency.mdx";
    private static final String CONSENSUS = DOCUMENTATION + "docs/architecture/consensus.mdx";

    private static final Citation WRITES =
            new Citation(MODES, "All writes follow the behavior of the `consistent` consistency mode.");

    /** How to restart the servers one by one. */
    private static final Citation RESTARTS = new Citation(
            DOCUMENTATION + "docs/upgrading/index.mdx",
            "Wait until the server agent is healthy and has rejoined the cluster before moving on to the next server"
                    + " agent.");

    enum Guarantee {
        /** Every read, write and compare-and-set takes effect between its request and its answer. */
        LINEARIZABLE,
        /** Every write and compare-and-set does, and a read returns a value that the key had at some time. */
        LINEARIZABLE_WRITES
    }

    /** What must hold. Writes are linearizable in every mode. */
    Guarantee guarantee() {
        return mode == Consistency.CONSISTENT ? Guarantee.LINEARIZABLE : Guarantee.LINEARIZABLE_WRITES;
    }

    /** What may still happen. */
    String allowed() {
        return switch (mode) {
            case CONSISTENT -> "reads fail while there is no leader that a majority confirms";
            case DEFAULT -> "a leader that was replaced answers with old values until it steps down";
            case STALE -> "any server answers with what it has, for as long as it is cut off, even without a leader";
        };
    }

    /** Where Consul's documentation says so; the first one is about the mode. */
    List<Citation> sources() {
        List<Citation> sources = new ArrayList<>(sourcesOfMode());
        sources.add(WRITES);
        if (disturbance == ServerFault.ROLLING_RESTART) {
            sources.add(RESTARTS);
        }
        return sources;
    }

    private List<Citation> sourcesOfMode() {
        return switch (mode) {
            case CONSISTENT ->
                List.of(
                        new Citation(MODES, "This mode is strongly consistent without caveats."),
                        new Citation(
                                MODES,
                                "It requires that a leader verify with a quorum of peers that it is still leader."));
            case DEFAULT ->
                List.of(
                        new Citation(
                                MODES,
                                "However, there is a small window in which a new leader may be elected during which the"
                                        + " old leader may respond with stale values."),
                        new Citation(
                                CONSENSUS,
                                "The time window of stale reads is also bounded since the leader will step down due to"
                                        + " the partition."));
            case STALE ->
                List.of(
                        new Citation(
                                MODES,
                                "This mode allows any server to handle the read regardless of whether it is the leader."),
                        new Citation(
                                MODES,
                                "Results are generally consistent to within 50 milliseconds of the leader, though there"
                                        + " is no upper limit on this staleness."));
        };
    }

    /**
     * The promise and what clients saw, for the timeline.
     *
     * @param judged the judgement by this guarantee
     * @param relaxed the judgement that allows every read to return an old value
     */
    Promised observation(Judgement judged, Judgement relaxed) {
        String seen = "%d operations, %d reads of old values, the oldest %.0f ms old; %s"
                .formatted(
                        judged.figures().getOrDefault("operations", 0L),
                        relaxed.figures().getOrDefault("that were old", 0L),
                        relaxed.figures().getOrDefault("oldest, ns", 0L) / 1e6,
                        judged.reason());
        return new Promised(
                label(mode),
                label(disturbance),
                label(guarantee()),
                allowed(),
                sources().stream().map(Citation::toString).toList(),
                judged.ruling() == Ruling.OK,
                seen);
    }

    /** The name of a constant in lower case with spaces, such as {@code leader isolated}. */
    static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /**
     * A quote from Consul's documentation of version 1.14.3.
     *
     * @param page the address of the page
     */
    record Citation(String page, String quote) {
        @Override
        public String toString() {
            return page + ": \"" + quote + "\"";
        }
    }
}
