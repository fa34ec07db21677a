package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Optional;

/**
 * An entry of a cluster's fault journal: a fault that is in place, or was being injected when its process was killed.
 *
 * @param id unique in the cluster, such as {@code f1}
 * @param since when its injection began
 * @param proof how its effect was verified, in a sentence; empty until then
 */
public record ActiveFault(String id, Fault fault, Instant since, Optional<String> proof) {
    public ActiveFault {
        requireNonNull(id, "id");
        requireNonNull(fault, "fault");
        requireNonNull(since, "since");
        requireNonNull(proof, "proof");
    }
}
