package io.nonet.trial.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.consul.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final InetSocketAddress ONE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final InetSocketAddress OTHER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);

    private final Servers servers = new Servers();
    private final AtomicInteger looks = new AtomicInteger();
    private volatile RunningTask task = task("shop", "hunter2");

    @Test
    void countsALostWriteOnce() throws IOException {
        Ledger ledger = open();
        write(ledger, ONE, 3);
        servers.at(ONE).clear();
        write(ledger, ONE, 2);

        assertThat(readBack(ledger, List.of(ONE))).isEqualTo(count(5, 3));
        assertThat(readBack(ledger, List.of(ONE))).isEqualTo(count(2, 0));
    }

    @Test
    void aWriteWithoutAnAnswerIsNotCountedAndItsErrorQuotesNothing() throws IOException {
        Ledger ledger = open();
        servers.onWrite = new IllegalStateException("password hunter2");

        assertThatThrownBy(() -> write(ledger, ONE, 1))
                .isInstanceOf(IOException.class)
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
        assertThat(readBack(ledger, List.of(ONE))).isEqualTo(count(0, 0));
    }

    @Test
    void aWriteDuringAReadWaitsForTheNextRead() throws IOException {
        Ledger ledger = open();
        write(ledger, ONE, 1);
        servers.afterRead = () -> write(ledger, ONE, 1);

        assertThat(readBack(ledger, List.of(ONE))).isEqualTo(count(1, 0));
        assertThat(readBack(ledger, List.of(ONE))).isEqualTo(count(2, 0));
    }

    @Test
    void recordsThatOnlySomeInstancesHaveAreCountedUntilTheOthersCatchUp() throws IOException {
        Ledger ledger = open();
        write(ledger, ONE, 1);
        write(ledger, OTHER, 2);
        Ledger.Reading reading = ledger.reading();

        assertThat(reading.read(List.of(ONE, OTHER))).isEqualTo(new Ledger.Count(3, 0, 3));
        servers.at(OTHER).addAll(servers.at(ONE));
        servers.at(ONE).addAll(servers.at(OTHER));
        write(ledger, ONE, 5);
        assertThat(reading.read(List.of(ONE, OTHER)))
                .as("later writes do not count")
                .isEqualTo(count(3, 0));
    }

    @Test
    void anotherServerIsNotTheStoreAndGetsNoWrite() throws IOException {
        Store store = open().store();

        assertThat(store.isAt(ONE)).isTrue();
        assertThat(store.isAt(OTHER)).isFalse();
        assertThat(servers.at(OTHER)).isEmpty();
    }

    @Test
    void aReadThatFailsLosesNothing() throws IOException {
        Ledger ledger = open();
        write(ledger, ONE, 2);
        servers.onLogin = Failure.startingOrStopping();

        assertThatThrownBy(() -> readBack(ledger, List.of(ONE))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> readBack(ledger, List.of())).isInstanceOf(IOException.class);
        servers.onLogin = null;
        assertThat(readBack(ledger, List.of(ONE))).isEqualTo(count(2, 0));
    }

    @Test
    void aMissingDatabaseHasLostAll() throws IOException {
        Ledger ledger = open();
        write(ledger, ONE, 2);
        servers.onLogin = Failure.noDatabase();

        assertThat(readBack(ledger, List.of(ONE))).isEqualTo(count(2, 2));
    }

    @Test
    void forgottenWritesAreNotLost() throws IOException {
        Ledger ledger = open();
        write(ledger, ONE, 2);
        servers.at(ONE).clear();
        ledger.forget();

        assertThat(readBack(ledger, List.of(ONE))).isEqualTo(count(0, 0));
    }

    @Test
    void sendsNothingUnlessATaskRunsTheServer() throws IOException {
        task = TestingTasks.task(Map.of("PASSWORD", "hunter2"), "proxy");

        assertThat(tryToOpen()).isEmpty();
        assertThat(servers.logins).hasValue(0);
    }

    @Test
    void aRefusalNamesTheUserUnlessThatGivesThePasswordAway() {
        task = task("shop", "wrong");
        assertThatThrownBy(this::open)
                .isInstanceOf(Database.Refused.class)
                .hasMessageContaining("shop")
                .hasMessageNotContaining("wrong")
                .hasNoCause();

        task = task("shop", "shop");
        assertThatThrownBy(this::open).isInstanceOf(Database.Refused.class).hasMessageNotContaining("shop");
    }

    @Test
    void aReadOnlyServerRefusesButOneThatStartsDoesNot() {
        servers.onWrite = Failure.readOnly();
        assertThatThrownBy(this::open).isInstanceOf(Database.Refused.class);

        servers.onLogin = Failure.startingOrStopping();
        assertThatThrownBy(this::open).isInstanceOf(IOException.class).isNotInstanceOf(Database.Refused.class);
    }

    @Test
    void followsAChangedPassword() throws IOException {
        Ledger ledger = open();
        servers.password = "new";
        task = task("shop", "new");

        write(ledger, ONE, 1);
        servers.logins.set(0);

        assertThat(readBack(ledger, List.of(ONE))).isEqualTo(count(1, 0));
        assertThat(servers.logins).hasValue(1);
    }

    @Test
    void refusedLoginsShareOneLookAtTheTask() throws IOException {
        Ledger ledger = open();
        servers.password = "new";
        looks.set(0);

        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> ledger.store().logIn(ONE)).isInstanceOf(IOException.class);
        }

        assertThat(looks).hasValue(1);
    }

    private static Ledger.Count count(int acknowledged, int lost) {
        return new Ledger.Count(acknowledged, lost, 0);
    }

    private static Ledger.Count readBack(Ledger ledger, List<InetSocketAddress> addresses) throws IOException {
        Ledger.Reading reading = ledger.reading();
        Ledger.Count count = reading.read(addresses);
        reading.writeOff();
        return count;
    }

    private static RunningTask task(String user, String password) {
        return TestingTasks.task(Map.of("USER", user, "PASSWORD", password), "server");
    }

    private Ledger open() throws IOException {
        return tryToOpen().orElseThrow();
    }

    private Optional<Ledger> tryToOpen() throws IOException {
        Supplier<List<RunningTask>> tasks = () -> {
            looks.incrementAndGet();
            return List.of(task);
        };
        return Database.open(List.of(servers), Duration.ofHours(1), tasks, ONE, 2, Duration.ofMinutes(1))
                .map(Ledger::new);
    }

    private static int write(Ledger ledger, InetSocketAddress address, int records) throws IOException {
        try (Store.Session session = ledger.store().logIn(address)) {
            for (int i = 0; i < records; i++) {
                ledger.write(session);
            }
        }
        return records;
    }

    /** A server in memory for each port. It opens no socket. */
    private static final class Servers implements Protocol {
        private final Map<Integer, Set<Long>> records = new HashMap<>();
        private final AtomicInteger logins = new AtomicInteger();
        private String password = "hunter2";
        private Exception onLogin;
        private Exception onWrite;
        private Callable<?> afterRead = () -> true;

        Set<Long> at(InetSocketAddress address) {
            return records.get(address.getPort());
        }

        @Override
        public String name() {
            return "Testing";
        }

        @Override
        public boolean isServedBy(RunningTask task) {
            return task.runs("server");
        }

        @Override
        public List<Login> logins(RunningTask task) {
            return List.of(new Login(
                    task.setting("USER").orElse(""), task.setting("PASSWORD").orElse(""), ""));
        }

        @Override
        public Session logIn(SessionSocket wire, Login login, Records where) throws Exception {
            logins.incrementAndGet();
            if (onLogin != null) {
                throw onLogin;
            }
            if (!login.password().equals(password)) {
                throw Failure.loginRefused();
            }
            Set<Long> numbers = records.computeIfAbsent(wire.port(), port -> new HashSet<>());
            return new Session() {
                @Override
                public void write(long number) throws Exception {
                    if (onWrite != null) {
                        throw onWrite;
                    }
                    numbers.add(number);
                }

                @Override
                public Set<Long> read() throws Exception {
                    Set<Long> read = Set.copyOf(numbers);
                    afterRead.call();
                    return read;
                }

                @Override
                public void logOut() {}
            };
        }

        @Override
        public Optional<Failure> explain(Exception thrown) {
            return Optional.empty();
        }
    }
}
