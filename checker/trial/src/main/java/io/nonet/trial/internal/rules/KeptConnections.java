package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.KEPT_CONNECTIONS;

import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.round.KeptConnection;
import io.nonet.trial.internal.round.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It tells what happened to the clients that keep their
 * connections open. That is no failure: a pool must expect to lose one.
 */
final class KeptConnections implements Rule<ServiceFacts> {
    @Override
    public void check(ServiceFacts service, Report report) {
        List<KeptConnection> ended = service.traffic.kept().stream()
                .filter(one -> one.end().isPresent())
                .toList();
        if (ended.isEmpty()) {
            return;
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
        String text = "Of the connections that callers kept open to service " + service.probe.service();
        report.add(KEPT_CONNECTIONS, text + ", as pools do, " + String.join("; ", parts) + ".");
    }

    private static boolean hasHung(KeptConnection connection) {
        return connection.error().equals(Optional.of("timeout"));
    }
}
