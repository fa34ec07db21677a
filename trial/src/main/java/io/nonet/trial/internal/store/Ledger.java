package io.nonet.trial.internal.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import io.nonet.chaos.history.History;
import io.nonet.chaos.history.Model;
import io.nonet.chaos.history.Operation;
import io.nonet.chaos.judge.Budget;
import io.nonet.chaos.judge.Judge;
import io.nonet.cluster.MachineException;
import io.nonet.observe.Outcome;
import io.nonet.trial.internal.round.Writes.Weakness;
import java.io.IOException;
import java.io.Serial;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Numbered records in a job's own server: writes them, remembers which were acknowledged, and tells how many of these are lost.
 *
 * <p>Thread-safe. Each login, write and read ends within the timeout; a read from a queue goes on while messages arrive. Messages of
 * errors are Nonet's own words, have no cause, and hold no secret.
 */
public final class Ledger {
    private static final List<Protocol> PROTOCOLS = List.of(new PostgreSql(), new MySql(), new Redis(), new Amqp());
    /** Between two looks at the tasks while logins are refused. A look runs commands on the client. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private final Protocol protocol;
    private final String task;
    private final Duration timeout;
    private final Protocol.Records records;
    private final Logins logins;
    private final Setup setup;
    private final AtomicLong numbers;
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();

    /** The server is a known one, but Nonet cannot write to it. The message says why, and may be shown. */
    public static final class Refused extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        private final String protocol;
        private final String task;

        Refused(String protocol, String task, String message) {
            super(message);
            this.task = task;
            this.protocol = protocol;
        }

        public String protocol() {
            return protocol;
        }

        /** The name of the task that runs the server. */
        public String task() {
            return task;
        }
    }

    /** A connection that is logged in. For one thread at a time. It is of no more use once a write has failed. */
    public interface Writer extends AutoCloseable {
        /** Writes the next record, and returns only when the server has acknowledged it. */
        void write() throws IOException;

        @Override
        void close();
    }

    /** The writes that were acknowledged, and how many of these are missing. */
    public record Count(int acknowledged, int lost) {}

    private record Setup(Optional<Weakness> weakness, boolean looksLikeACache) {}

    private Ledger(
            Protocol protocol,
            String task,
            Duration timeout,
            Protocol.Records records,
            Logins logins,
            Setup setup,
            AtomicLong numbers) {
        this.protocol = protocol;
        this.task = task;
        this.timeout = timeout;
        this.records = records;
        this.logins = logins;
        this.setup = setup;
        this.numbers = numbers;
    }

    /**
     * Recognises the server at an address, logs in, and writes a first record, which is not counted.
     *
     * @param tasks those of the allocation at this address. It is asked again, from another thread, if a login is refused later.
     * @param instances the number of the job's servers
     * @return empty, without connecting, if no task runs a known server. So a proxy to somebody's database gets no writes.
     * @throws Refused if the server answers, but Nonet cannot write
     * @throws IOException if a task runs a known server, but the port does not answer in its protocol, or not yet
     */
    public static Optional<Ledger> open(
            Supplier<List<RunningTask>> tasks, InetSocketAddress address, int instances, Duration timeout)
            throws IOException {
        return open(PROTOCOLS, PAUSE, tasks, address, instances, timeout);
    }

    static Optional<Ledger> open(
            List<Protocol> protocols,
            Duration pause,
            Supplier<List<RunningTask>> tasks,
            InetSocketAddress address,
            int instances,
            Duration timeout)
            throws IOException {
        Protocol.Records records = new Protocol.Records(
                "nonet_"
                        + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()),
                instances);
        AtomicLong numbers = new AtomicLong();
        List<IOException> problems = new ArrayList<>();
        for (RunningTask task : look(tasks)) {
            for (Protocol protocol :
                    protocols.stream().filter(one -> one.isServedBy(task)).toList()) {
                List<Login> candidates =
                        look(() -> protocol.logins(task).stream().distinct().toList());
                List<Failure> failures = new ArrayList<>();
                for (Login login : candidates) {
                    try (Connection first = new Connection(protocol, address, timeout, login, records)) {
                        Setup setup = first.wire.call(
                                () -> new Setup(first.session.weakness(), first.session.looksLikeACache()));
                        first.write(numbers.incrementAndGet());
                        Logins logins = new Logins(login, pause, () -> tasks.get().stream()
                                .filter(one -> one.name().equals(task.name()))
                                .flatMap(one -> protocol.logins(one).stream())
                                .toList());
                        return Optional.of(new Ledger(protocol, task.name(), timeout, records, logins, setup, numbers));
                    } catch (Failure e) {
                        failures.add(e);
                        if (e.kind() == Failure.Kind.UNAVAILABLE) {
                            break;
                        }
                    }
                }
                problems.add(problem(protocol, task, candidates, failures));
            }
        }
        if (problems.isEmpty()) {
            return Optional.empty();
        }
        throw problems.stream().filter(Refused.class::isInstance).findFirst().orElse(problems.get(0));
    }

    private static <T> T look(Supplier<T> atTasks) throws Failure {
        try {
            return atTasks.get();
        } catch (MachineException e) {
            throw Failure.unavailable("cannot read the task on its client");
        }
    }

    /** Why none of these logins could write. */
    private static IOException problem(
            Protocol protocol, RunningTask task, List<Login> logins, List<Failure> failures) {
        Failure last = failures.get(failures.size() - 1);
        if (last.kind() == Failure.Kind.UNAVAILABLE) {
            return last;
        }
        String words = failures.stream()
                .filter(failure -> failure.kind() != Failure.Kind.LOGIN_REFUSED)
                .map(Failure::words)
                .findFirst()
                .orElseGet(() -> refusal(logins));
        return new Refused(protocol.name(), task.name(), words);
    }

    private static String refusal(List<Login> logins) {
        List<Login> given =
                logins.stream().filter(login -> !login.password().isEmpty()).toList();
        if (given.isEmpty()) {
            return "the job gives its task no password that Nonet knows of";
        }
        String user = given.get(0).user();
        boolean mayBeShown =
                user.matches("[\\w.@-]{1,32}") && given.stream().noneMatch(login -> user.contains(login.password()));
        return mayBeShown ? "the login as " + user + " was refused" : "the login was refused";
    }

    /** {@code PostgreSQL}, {@code MySQL}, {@code Redis} or {@code AMQP}. */
    public String protocol() {
        return protocol.name();
    }

    /** The name of the task that runs the server. */
    public String task() {
        return task;
    }

    /** As the server was set when the ledger was opened. */
    public Optional<Weakness> weakness() {
        return setup.weakness();
    }

    /** Whether the server was set up to drop its data: it evicts any key, or saves none. */
    public boolean looksLikeACache() {
        return setup.looksLikeACache();
    }

    /** Connects to one instance, and logs in. */
    public Writer connect(InetSocketAddress address) throws IOException {
        Connection connection = logIn(address);
        return new Writer() {
            @Override
            public void write() throws IOException {
                long number = numbers.incrementAndGet();
                connection.write(number);
                acknowledged.add(number);
            }

            @Override
            public void close() {
                connection.close();
            }
        };
    }

    private Connection logIn(InetSocketAddress address) throws Failure {
        return logins.use(timeout, login -> new Connection(protocol, address, timeout, login, records));
    }

    /**
     * Reads the records while writers go on. A record is there if any address has it. A missing table, key, queue or database has none.
     *
     * @return of the writes that were acknowledged before the read began, except those that an earlier read found lost
     * @throws IOException if one of the addresses cannot be read, or there is none
     */
    public synchronized Count readBack(List<InetSocketAddress> addresses) throws IOException {
        if (addresses.isEmpty()) {
            throw Failure.unavailable("no instance to read from");
        }
        Set<Long> expected = new HashSet<>(acknowledged);
        Set<Long> found = new HashSet<>();
        for (InetSocketAddress address : addresses) {
            try (Connection connection = logIn(address)) {
                found.addAll(connection.wire.call(connection.session::read));
            } catch (Failure e) {
                if (e.kind() != Failure.Kind.NO_DATABASE) {
                    throw e;
                }
            }
        }
        found.retainAll(expected);
        Count count = judge(expected, found);
        expected.removeAll(found);
        acknowledged.removeAll(expected);
        return count;
    }

    /** Forgets all writes so far, for a job that was started anew without its data. */
    public synchronized void forget() {
        acknowledged.clear();
    }

    /** Judges a set that began with the expected records, and was read once. */
    private static Count judge(Set<Long> expected, Set<Long> found) {
        Operation read = new Operation(
                1,
                "ledger",
                "read",
                Optional.empty(),
                NullNode.getInstance(),
                array(found),
                Outcome.OK,
                0,
                1,
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty());
        History history = new History(Model.SET, array(expected), Map.of(), List.of(read), Set.of(), List.of(), false);
        // The judge for sets does not search, so it uses no budget.
        Map<String, Long> figures = Judge.of(Model.SET, Duration.ZERO)
                .judge(history, new Budget(() -> 0, Duration.ZERO, 0))
                .figures();
        return new Count(
                Math.toIntExact(Objects.requireNonNull(figures.get("acknowledged"))),
                Math.toIntExact(Objects.requireNonNull(figures.get("lost"))));
    }

    private static JsonNode array(Set<Long> numbers) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        numbers.forEach(array::add);
        return array;
    }

    /** A session on its wire. */
    private static final class Connection implements AutoCloseable {
        private final Wire wire;
        private final Protocol.Session session;

        Connection(
                Protocol protocol, InetSocketAddress address, Duration timeout, Login login, Protocol.Records records)
                throws Failure {
            Wire own = new Wire(protocol, address, timeout);
            this.wire = own;
            this.session = own.call(() -> protocol.logIn(own, login, records));
        }

        void write(long number) throws Failure {
            wire.call(() -> {
                session.write(number);
                return true;
            });
        }

        @Override
        public void close() {
            try {
                wire.call(() -> {
                    session.logOut();
                    return true;
                });
            } catch (Failure ignored) {
                // The server is gone, and the session with it.
            } finally {
                wire.close();
            }
        }
    }
}
