package io.nonet.cli.internal.record;

import io.nonet.observe.Observation.CommandCalled;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a cluster's record keeps of the jobs that {@code nonet up} has started. */
public interface JobsRecord {
    /** The texts of their files, by the names under which the record has them. */
    Map<String, String> texts();

    /** The folders whose files they read. */
    Set<String> folders();

    /** The call that starts them again; empty if they cannot be replayed. */
    Optional<CommandCalled> call();
}
