package io.nonet.trial.internal.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.relay.Target;
import io.nonet.scenarios.workload.Polling;
import io.nonet.trial.internal.round.KeptConnection;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class KeptClientsTest {
    private static final Target A = new Target("a", "10.0.0.1", 80);
    private static final Target B = new Target("b", "10.0.0.2", 80);

    private final Set<Target> up = new CopyOnWriteArraySet<>(List.of(A, B));
    private final List<Target> listed = new CopyOnWriteArrayList<>(up);
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger askedOfA = new AtomicInteger();

    @Test
    void keepsAConnectionToEachInstanceUntilItEndsWhateverIsListed() {
        try (KeptClients clients = new KeptClients(server(Integer.MAX_VALUE), () -> List.copyOf(listed), 2, () -> 7)) {
            Polling.await("both connections", Polling.SOON)
                    .untilAsserted(() -> assertThat(clients.since(0)).hasSize(2));
            listed.remove(A);
            int before = askedOfA.get();
            Polling.await("more requests", Polling.SOON).until(askedOfA::get, asked -> asked > before + 1);
            assertThat(clients.since(0)).allMatch(one -> one.end().isEmpty());

            up.remove(A);

            Polling.await("its end", Polling.SOON)
                    .untilAsserted(() -> assertThat(clients.since(0))
                            .containsExactlyInAnyOrder(
                                    new KeptConnection(A.toString(), Optional.of(7L), Optional.of("gone")),
                                    new KeptConnection(B.toString(), Optional.empty(), Optional.empty())));
            assertThat(clients.since(8)).hasSize(1);
        }
        assertThat(connections).hasValue(0);
    }

    @Test
    void keepsNoneToAServerThatThenServesNobodyElse() {
        assertThat(KeptClients.canKeep(server(1), A)).isFalse();
        assertThat(KeptClients.canKeep(server(2), A)).isTrue();
    }

    @Test
    void keepsNoneToAServerThatHangsUpAfterAnAnswer() {
        assertThat(KeptClients.canKeep(server(2, 1), A)).isFalse();
    }

    private KeptClients.Connector server(int mostConnections) {
        return server(mostConnections, Integer.MAX_VALUE);
    }

    private KeptClients.Connector server(int mostConnections, int mostAnswers) {
        return new KeptClients.Connector() {
            @Override
            public KeptClients.Connection connect(Target target) {
                boolean isServed = connections.incrementAndGet() <= mostConnections;
                AtomicInteger answers = new AtomicInteger();
                return new KeptClients.Connection() {
                    @Override
                    public boolean ask() throws IOException {
                        if (!isServed || !up.contains(target) || answers.incrementAndGet() > mostAnswers) {
                            throw new IOException();
                        }
                        askedOfA.addAndGet(target.equals(A) ? 1 : 0);
                        return true;
                    }

                    @Override
                    public void close() {
                        connections.decrementAndGet();
                    }
                };
            }

            @Override
            public String reason(IOException e) {
                return "gone";
            }
        };
    }
}
