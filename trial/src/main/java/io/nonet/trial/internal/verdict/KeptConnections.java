package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.KeptConnection;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells what happened to the clients that keep their connections open. That is no failure: a pool must expect to lose one. */
final class KeptConnections {
    private KeptConnections() {}

    /** Empty if none of them ended. */
    static Optional<Finding> note(Traffic some) {
        List<KeptConnection> ended =
                some.kept().stream().filter(one -> one.end().isPresent()).toList();
        if (ended.isEmpty()) {
            return Optional.empty();
        }
        long told = ended.stream().filter(one -> one.error().isEmpty()).count();
        long hung = ended.stream().filter(KeptConnections::hasHung).count();
        long broken = ended.size() - told - hung;
        List<String> parts = new ArrayList<>();
        if (told > 0) {
            parts.add(told + " ended in good order, after an answer that said so");
        }
        if (broken > 0) {
            parts.add("some ended with a failed request ("
                    + Phrases.some(ended.stream()
                            .filter(one -> !hasHung(one))
                            .flatMap(one -> one.error().stream())
                            .distinct()
                            .toList())
                    + "), so a caller must connect again and repeat it");
        }
        if (hung > 0) {
            parts.add(hung + " stayed open without an answer, so a caller needs a time limit of its own");
        }
        return Optional.of(FindingType.KEPT_CONNECTIONS.finding("Of the connections that callers kept open to service "
                + some.probe().service() + ", as pools do, " + String.join("; ", parts) + "."));
    }

    private static boolean hasHung(KeptConnection connection) {
        return connection.error().equals(Optional.of("timeout"));
    }
}
