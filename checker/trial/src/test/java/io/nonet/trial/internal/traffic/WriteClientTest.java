package io.nonet.trial.internal.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nonet.jobs.internal.discovery.Instance;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.store.Ledger;
import io.nonet.trial.internal.store.TestingStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WriteClientTest {
    private static final Target FIRST = new Target("a", "127.0.0.1", 1);
    private static final Target SECOND = new Target("b", "127.0.0.1", 2);
    private static final Target THIRD = new Target("c", "127.0.0.1", 3);

    private final TestingStore store = new TestingStore();
    private final List<Target> listed = new ArrayList<>(List.of(FIRST, SECOND, THIRD));
    private final WriteClient client = new WriteClient(new Ledger(store), Target::socketAddress, () -> listed, () -> 0);

    @Test
    void asksEachInstanceInTurnIfAllTakeWritesAndHidesNoFailure() throws IOException {
        client.findWriters(3);
        store.takeDown(SECOND.port());

        assertThat(client.hasOneWriter()).isFalse();
        assertThat(Stream.generate(() -> client.request(0)).limit(3))
                .extracting(Answered::target, Answered::isFailure)
                .containsExactly(
                        tuple(FIRST.toString(), false), tuple(SECOND.toString(), true), tuple(THIRD.toString(), false));
    }

    @Test
    void followsAChangeOfTheOnlyWriter() throws IOException {
        store.onlyWriter(SECOND.port());
        client.findWriters(3);
        store.takeDown(FIRST.port());

        assertThat(client.hasOneWriter()).isTrue();
        assertThat(client.request(0).error()).as("a replica is down").isEmpty();
        assertThat(client.leader()).contains(SECOND);

        store.takeDown(SECOND.port());
        assertThat(client.request(0).isFailure()).as("nobody is promoted").isTrue();

        store.onlyWriter(THIRD.port());
        assertThat(client.request(0).error()).isEmpty();
        assertThat(client.leader()).contains(THIRD);
    }

    @Test
    void theLeaderIsFoundBehindThePortOfItsPooler() throws IOException {
        store.onlyWriter(SECOND.port());
        client.findWriters(3);
        StoreService service = new StoreService(
                TestingGroups.probe("{'Type':'tcp'}"),
                "db",
                client.ledger,
                Optional.of(client),
                Target::socketAddress,
                () -> listed);
        List<Instance> poolers = listed.stream()
                .map(server -> new Instance("", "on-" + server.node(), server.node(), server.address(), 6432))
                .toList();

        assertThat(service.leader(poolers, pooler -> List.of(listed.get(poolers.indexOf(pooler)))))
                .contains(new Leader("on-b", "db"));
    }

    @Test
    void aServiceMayListOnlyItsLeader() throws IOException {
        listed.retainAll(List.of(THIRD));

        client.findWriters(3);

        assertThat(client.hasOneWriter()).isTrue();
        assertThat(client.leader()).contains(THIRD);
    }
}
