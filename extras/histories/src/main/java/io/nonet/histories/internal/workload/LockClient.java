package io.nonet.histories.internal.workload;

import io.nonet.client.ApiException;
import io.nonet.client.ClientException;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.KeyValue;
import io.nonet.client.consul.SessionSpec;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.histories.internal.workload.Recorder.CallResult;
import io.nonet.observe.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Acquires locks through one agent, holds each for a while, and releases it. Every such call is recorded.
 *
 * <p>While it holds a lock, it checks repeatedly that it still does. Without an answer it assumes that it does not, and gives
 * the lock up, as every user of a lock should. If an acquire has no answer, it ends the session, and with it a lock that it may
 * have got. For one thread.
 */
final class LockClient implements Runnable {
    /** Several, because one is sometimes held for a long time; meanwhile clients can get the others. */
    private static final int LOCKS = 6;
    /** A third of a session's time to live, so that one renewal may fail. */
    private static final Duration RENEWAL = ConsulLocks.TIME_TO_LIVE.dividedBy(3);

    private static final int MIN_MILLIS = 100;
    private static final int MAX_MILLIS = 600;
    /** One lock in this number is held for a long time. */
    private static final int LONG_HOLDS = 25;
    /**
     * So long that a client that does not notice the loss of its lock still holds it when another one gets it: gossip needs
     * some 6 s until an agent has failed, and its sessions end; then follows the lock delay; and the same time again is
     * allowed.
     */
    private static final int LONG_MILLIS = 25_000;

    /** A lock that the client believes it holds. */
    private record Held(String key, long until) {}

    private final Recorder recorder;
    private final Locks locks;
    private final List<String> keys;
    private final Random random;
    private Optional<String> session = Optional.empty();
    private Optional<Held> held = Optional.empty();
    private long renewed;

    LockClient(Recorder recorder, Locks locks, List<String> keys, Random random) {
        this.recorder = recorder;
        this.locks = locks;
        this.keys = List.copyOf(keys);
        this.random = random;
    }

    /** Clients that compete for a few locks, each through its own agent. */
    static WorkloadClients all(WorkloadContext context) {
        List<String> keys = IntStream.range(0, LOCKS)
                .mapToObj(number -> context.prefix() + "lock-" + number)
                .toList();
        List<LockClient> clients = context.consulAgents().stream()
                .map(agent -> new LockClient(
                        context.recorder("holder", agent),
                        new ConsulLocks(context.consul(agent)),
                        keys,
                        context.newRandom()))
                .toList();
        return new WorkloadClients(
                RepeatedWork.start(WorkloadClients.PAUSE, List.copyOf(clients)),
                Optional::empty,
                () -> clients.forEach(LockClient::close));
    }

    /** One step: starts a session, tries to get a lock, checks that it still has it, or releases it. */
    @Override
    public void run() {
        if (session.isEmpty()) {
            open();
            return;
        }
        String id = session.get();
        if (recorder.nanos() - renewed > RENEWAL.toNanos() && !renew(id)) {
            held.ifPresent(lock -> release(lock, id));
            abandon(id);
        } else if (held.isEmpty()) {
            acquire(keys.get(random.nextInt(keys.size())), id);
        } else if (recorder.nanos() >= held.get().until()
                || fencing(held.get().key(), id).isEmpty()) {
            release(held.get(), id);
        }
    }

    /** Ends its session. If that fails, the session expires. */
    void close() {
        session.ifPresent(this::abandon);
    }

    private void open() {
        try {
            session = Optional.of(locks.open());
            renewed = recorder.nanos();
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            // The next step tries again.
        }
    }

    /** Renews the session; returns false if it has ended. Without an answer it may still exist, or it expires soon. */
    private boolean renew(String id) {
        try {
            boolean lives = locks.renew(id);
            renewed = recorder.nanos();
            return lives;
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return true;
        }
    }

    private void acquire(String key, String id) {
        long start = recorder.nanos();
        CallResult result = tryAcquire(key, id);
        long end = recorder.nanos();
        if (result.outcome() == Outcome.OK) {
            // Needs a call of its own, because the answer does not have it. The lock is held from the answer on,
            // not from here.
            Optional<Long> number = fencing(key, id);
            result = CallResult.ok(number.map(String::valueOf).orElse("null"));
            int millis = random.nextInt(LONG_HOLDS) == 0
                    ? LONG_MILLIS
                    : MIN_MILLIS + random.nextInt(MAX_MILLIS - MIN_MILLIS);
            held = Optional.of(new Held(key, end + Duration.ofMillis(millis).toNanos()));
        }
        recorder.record("acquire", key, result, start, end);
        if (result.outcome() == Outcome.INFO || session.isEmpty()) {
            abandon(id);
        }
    }

    private CallResult tryAcquire(String key, String id) {
        try {
            return locks.acquire(key, id) ? CallResult.ok("null") : CallResult.refused("null", "held by another");
        } catch (ClientException e) {
            if (e instanceof ApiException answer && answer.body().contains("invalid session")) {
                session = Optional.empty();
                return CallResult.refused("null", "the session has ended");
            }
            return CallResult.failedWrite("null", e);
        }
    }

    private Optional<Long> fencing(String key, String id) {
        try {
            return locks.fencing(key, id);
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return Optional.empty();
        }
    }

    private void release(Held lock, String id) {
        held = Optional.empty();
        if (!recorder.writeIf("release", lock.key(), "null", () -> locks.release(lock.key(), id))) {
            abandon(id);
        }
    }

    private void abandon(String id) {
        session = Optional.empty();
        held = Optional.empty();
        try {
            locks.end(id);
        } catch (ClientException e) {
            // The session expires, because nobody renews it.
        }
    }

    /** Locks held by sessions, through one agent. Calls without an answer throw a {@link io.nonet.client.ClientException}. */
    interface Locks {
        /** Starts a session, and returns its id. */
        String open();

        /** Renews a session; returns false if it has ended. */
        boolean renew(String session);

        /** Ends a session, which releases its locks. */
        void end(String session);

        /** Tries to get a lock; returns whether the session has it now. */
        boolean acquire(String key, String session);

        /** Releases a lock; returns whether the session had it until now. */
        boolean release(String key, String session);

        /** The fencing number of a lock, by a consistent read; empty unless this session holds the lock. */
        Optional<Long> fencing(String key, String session);
    }

    /**
     * Locks of Consul's key/value store. A session ends with its node, or if it is not renewed in time. After that, the lock is not
     * available until the lock delay is over.
     *
     * <p>The fencing number is the entry's LockIndex, which Consul's documentation recommends for sequencers. It counts how often
     * the lock was acquired.
     */
    record ConsulLocks(ConsulClient consul) implements Locks {
        /**
         * Longer than a holder needs to notice a loss: it checks several times a second, and gives up after the time limit of one
         * call.
         */
        static final Duration LOCK_DELAY = Duration.ofSeconds(4);
        /** The minimum of Consul, which may keep a session for twice as long. */
        static final Duration TIME_TO_LIVE = Duration.ofSeconds(10);

        private static final SessionSpec SESSION =
                SessionSpec.named("nonet torture").withTtl(TIME_TO_LIVE).withLockDelay(LOCK_DELAY);

        @Override
        public String open() {
            return consul.sessions().create(SESSION);
        }

        @Override
        public boolean renew(String session) {
            return consul.sessions().renew(session).isPresent();
        }

        @Override
        public void end(String session) {
            consul.sessions().destroy(session);
        }

        @Override
        public boolean acquire(String key, String session) {
            return consul.kv().acquire(key, session, session);
        }

        @Override
        public boolean release(String key, String session) {
            return consul.kv().release(key, session, session);
        }

        @Override
        public Optional<Long> fencing(String key, String session) {
            return consul.kv()
                    .get(key, Consistency.CONSISTENT)
                    .filter(entry -> session.equals(entry.session()))
                    .map(KeyValue::lockIndex);
        }
    }
}
