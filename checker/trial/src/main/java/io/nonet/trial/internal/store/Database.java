package io.nonet.trial.internal.store;

import io.nonet.cluster.MachineException;
import io.nonet.trial.internal.round.Writes.Weakness;
import java.io.IOException;
import java.io.Serial;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * A database or broker that the user's job runs. Nonet writes numbered test records to it, to find out whether a disturbance loses data.
 *
 * <p>Thread-safe. Each login, write and read ends within the timeout; a read from a queue goes on while messages arrive. Messages of
 * errors are Nonet's own words, have no cause, and hold no secret.
 */
public final class Database implements Store {
    private static final List<Protocol> PROTOCOLS =
            List.of(new PostgreSql(), new MySql(), new Redis(), new Amqp(), new Etcd(), new JetStream());
    /** Between two looks at the tasks while logins are refused. A look runs commands on the client. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private final Protocol protocol;
    private final String task;
    private final Duration timeout;
    private final Protocol.Records records;
    private final Logins logins;
    private final Setup setup;

    /** The server is a known one, but Nonet cannot write to it. The message says why, and may be shown. */
    public static final class Refused extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        private final String protocol;
        private final boolean isReadOnly;

        Refused(String protocol, String message, boolean isReadOnly) {
            super(message);
            this.protocol = protocol;
            this.isReadOnly = isReadOnly;
        }

        public String protocol() {
            return protocol;
        }

        /** Whether only this instance takes no writes, as a replica. */
        public boolean isReadOnly() {
            return isReadOnly;
        }
    }

    private record Setup(Optional<Weakness> weakness, boolean looksLikeACache) {}

    private Database(
            Protocol protocol, String task, Duration timeout, Protocol.Records records, Logins logins, Setup setup) {
        this.protocol = protocol;
        this.task = task;
        this.timeout = timeout;
        this.records = records;
        this.logins = logins;
        this.setup = setup;
    }

    /**
     * Whether a task runs a server that Nonet knows.
     *
     * @param speaksHttp whether only those count that take their records over HTTP
     */
    public static boolean isIn(RunningTask task, boolean speaksHttp) {
        return PROTOCOLS.stream().anyMatch(one -> (!speaksHttp || one.isOverHttp()) && one.isServedBy(task));
    }

    /**
     * Recognises the server at an address, logs in, and writes the {@linkplain #FIRST first record}.
     *
     * @param tasks those of the allocation at this address. It is asked again, from another thread, if a login is refused later.
     * @param instances the number of the job's servers
     * @return empty, without connecting, if no task runs a known server. So a proxy to somebody's database gets no writes. Also
     *     empty if the server keeps nothing
     * @throws Refused if the server answers, but Nonet cannot write
     * @throws IOException if a task runs a known server, but the port does not answer in its protocol, or not yet
     */
    public static Optional<Database> open(
            Supplier<List<RunningTask>> tasks, InetSocketAddress address, int instances, Duration timeout)
            throws IOException {
        return open(PROTOCOLS, PAUSE, tasks, address, instances, timeout);
    }

    static Optional<Database> open(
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
                        first.write(FIRST);
                        Logins logins = new Logins(
                                login,
                                pause,
                                () -> tasks.get().stream()
                                        .filter(one -> one.name().equals(task.name()))
                                        .flatMap(one -> protocol.logins(one).stream())
                                        .toList());
                        return Optional.of(new Database(protocol, task.name(), timeout, records, logins, setup));
                    } catch (Failure e) {
                        if (e.kind() == Failure.Kind.KEEPS_NOTHING) {
                            return Optional.empty();
                        }
                        failures.add(e);
                        if (e.kind() == Failure.Kind.UNAVAILABLE) {
                            break;
                        }
                    }
                }
                problems.add(problem(protocol, candidates, failures));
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
    private static IOException problem(Protocol protocol, List<Login> logins, List<Failure> failures) {
        Failure last = failures.getLast();
        if (last.kind() == Failure.Kind.UNAVAILABLE) {
            return last;
        }
        String words = failures.stream()
                .filter(failure -> failure.kind() != Failure.Kind.LOGIN_REFUSED)
                .map(Failure::words)
                .findFirst()
                .orElseGet(() -> refusal(logins));
        return new Refused(
                protocol.name(),
                words,
                failures.stream().anyMatch(failure -> failure.kind() == Failure.Kind.READ_ONLY));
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

    @Override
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

    @Override
    public Store.Session logIn(InetSocketAddress address) throws IOException {
        try {
            return logins.use(timeout, login -> new Connection(protocol, address, timeout, login, records));
        } catch (Failure e) {
            if (e.kind() == Failure.Kind.NO_DATABASE) {
                return new WithoutDatabase();
            }
            throw e;
        }
    }

    /** A server that lacks the job's database has none of its records. */
    private static final class WithoutDatabase implements Store.Session {
        @Override
        public void write(long number) throws IOException {
            throw Failure.noDatabase();
        }

        @Override
        public Set<Long> read(Set<Long> wanted) {
            return Set.of();
        }

        @Override
        public void close() {}
    }

    /** A session on its wire. */
    private static final class Connection implements Store.Session {
        private final SessionSocket wire;
        private final Protocol.Session session;

        Connection(
                Protocol protocol, InetSocketAddress address, Duration timeout, Login login, Protocol.Records records)
                throws Failure {
            SessionSocket own = new SessionSocket(protocol::explain, address, timeout);
            this.wire = own;
            this.session = own.call(() -> protocol.logIn(own, login, records));
        }

        @Override
        public Set<Long> read(Set<Long> wanted) throws Failure {
            try {
                return wire.call(session::read);
            } catch (Failure e) {
                if (e.kind() == Failure.Kind.NO_DATABASE) {
                    return Set.of();
                }
                throw e;
            }
        }

        @Override
        public boolean hasStore() throws Failure {
            return wire.call(session::hasStore);
        }

        @Override
        public boolean leads() throws Failure {
            return wire.call(session::leads);
        }

        @Override
        public void write(long number) throws Failure {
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
