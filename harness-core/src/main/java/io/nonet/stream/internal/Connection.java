package io.nonet.stream.internal;

import io.nonet.stream.internal.Transport.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries {@link Frame}s to and from a machine, each once and in order. If the transport {@linkplain Transport#resumes resumes}, that takes as many
 * sessions as it needs: both ends keep a frame until the other confirms it, and send it again in the next session. Thread-safe.
 */
final class Connection {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** A router that has forgotten a session says nothing, so a silent one is replaced. */
    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(10);

    /** Shorter than {@code streams.pl} waits. */
    private static final Duration RESUME_LIMIT = Duration.ofSeconds(60);

    private final String id = UUID.randomUUID().toString();
    private final Transport transport;
    private final Latency latency;
    private final Consumer<Frame> receiver;
    private final Deque<Frame> unsent = new ArrayDeque<>();
    private final Deque<Frame> unconfirmed = new ArrayDeque<>();
    private final AtomicInteger received = new AtomicInteger();
    private final CountDownLatch hasEnded = new CountDownLatch(1);
    private int confirmed;
    private @Nullable Session session;
    private volatile boolean isOpen = true;

    /** @param receiver gets the frames of all streams, and must not block */
    Connection(Transport transport, Latency latency, Consumer<Frame> receiver) {
        this.transport = transport;
        this.latency = latency;
        this.receiver = receiver;
    }

    /**
     * Opens the first session.
     *
     * @param atEnd runs once no frame can come any more
     */
    void connect(Duration limit, Runnable atEnd) throws IOException {
        Session first = transport.open(transport.resumes() ? List.of("new", id, "0") : List.of("once"), limit);
        inBackground("read from " + transport, () -> {
            try {
                Optional<Session> next = Optional.of(first);
                while (next.isPresent() && read(next.get())) {
                    next = resume();
                }
            } finally {
                giveUp();
                hasEnded.countDown();
                atEnd.run();
            }
        });
    }

    /** False once it was closed, or could not be resumed. */
    boolean isOpen() {
        return isOpen;
    }

    /** Does not wait; the credit of each stream limits what piles up. */
    synchronized void send(Frame frame) {
        unsent.addLast(frame);
        notifyAll();
    }

    /** Reads until the session ends. Returns whether another one can go on. */
    private boolean read(Session from) {
        try {
            if (!use(from)) {
                return false;
            }
            inBackground("write to " + transport, () -> write(from));
            while (true) {
                Frame frame = Frame.read(from.in(), this::confirm);
                received.incrementAndGet();
                if (isOpen) {
                    latency.heard(frame.type == Frame.Type.PING);
                    receiver.accept(frame);
                }
            }
        } catch (IOException e) {
            LOG.debug("The session with {} has ended: {}", transport, e.toString());
            return isOpen && transport.resumes();
        } finally {
            leaveSession();
            from.end().run();
        }
    }

    private synchronized boolean use(Session next) {
        if (!isOpen || next.confirmed() < 0) {
            return false;
        }
        confirm(next.confirmed());
        while (!unconfirmed.isEmpty()) {
            unsent.addFirst(unconfirmed.removeLast());
        }
        session = next;
        latency.heard(false);
        return true;
    }

    private synchronized void leaveSession() {
        if (session != null) {
            session.end().run();
        }
        session = null;
        ping(Duration.ZERO);
        notifyAll();
    }

    private synchronized void confirm(int count) {
        while (confirmed < count) {
            unconfirmed.removeFirst();
            confirmed++;
        }
    }

    private void ping(Duration interval) {
        if (isOpen && latency.ping(interval)) {
            send(new Frame(Frame.Type.PING, 0));
        }
    }

    private Optional<Session> resume() {
        long deadline = System.nanoTime() + RESUME_LIMIT.toNanos();
        while (isOpen && System.nanoTime() - deadline < 0) {
            try {
                return Optional.of(transport.open(List.of("resume", id, received.toString()), SILENCE_LIMIT));
            } catch (IOException e) {
                LOG.debug("Cannot resume yet: {}", e.getMessage());
                LockSupport.parkNanos(transport.pingInterval().toNanos());
            }
        }
        return Optional.empty();
    }

    /** Not a virtual thread, which the user's own could keep from running. */
    private static void inBackground(String name, Runnable work) {
        Thread.ofPlatform().daemon().name("nonet: " + name).start(work);
    }

    private void write(Session to) {
        try {
            for (List<Frame> frames = take(to); !frames.isEmpty(); frames = take(to)) {
                for (Frame frame : frames) {
                    frame.write(to.out(), received.get());
                }
                to.out().flush();
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("Cannot write to {}: {}", transport, e.toString());
        } finally {
            to.end().run();
        }
    }

    /** Waits for frames to write; empty if the session is of no more use. */
    private synchronized List<Frame> take(Session to) throws InterruptedException {
        while (to.equals(session) && !(transport.resumes() && latency.silence().compareTo(SILENCE_LIMIT) >= 0)) {
            ping(transport.pingInterval());
            if (!unsent.isEmpty()) {
                List<Frame> frames = List.copyOf(unsent);
                unconfirmed.addAll(frames);
                unsent.clear();
                return frames;
            }
            wait(transport.pingInterval().toMillis());
        }
        return List.of();
    }

    private synchronized void giveUp() {
        if (isOpen) {
            isOpen = false;
            latency.giveUp();
        }
    }

    /** Waits a moment for an end that outlives its session to exit. If that does not hear of it, it exits later by itself. */
    void close() {
        giveUp();
        send(new Frame(Frame.Type.BYE, 0));
        try {
            var _ = hasEnded.await(transport.resumes() ? 50 : 0, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        leaveSession();
    }
}
