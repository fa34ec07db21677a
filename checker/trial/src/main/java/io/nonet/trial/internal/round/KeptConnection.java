package io.nonet.trial.internal.round;

import java.util.Optional;

/**
 * A connection that a client kept open and used again and again, as pools and browsers do.
 *
 * @param end when it ended, on the timeline; empty if it is still open
 * @param error how its last request failed; empty if none did, as when the server says in an answer that it is the last
 */
public record KeptConnection(String target, Optional<Long> end, Optional<String> error) {}
