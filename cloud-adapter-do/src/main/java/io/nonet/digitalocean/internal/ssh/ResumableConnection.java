package io.nonet.digitalocean.internal.ssh;

import io.nonet.cluster.internal.Waiting;
import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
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
import java.util.function.Consumer;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries {@link Frame}s to and from a machine, each once and in order, over as many SSH sessions as it takes. Both ends keep a frame until
 * the other confirms it, and send it again in the next session. Thread-safe.
 */
final class ResumableConnection {
    private static final Logger LOG = LoggerFactory.getLogger(ResumableConnection.class);
    private static final Duration PING_INTERVAL = Duration.ofMillis(500);

    /** A router that has forgotten a session says nothing, so a silent one is replaced. */
    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(10);

    /** Shorter than {@code streams.pl} waits. */
    private static final Duration RESUME_LIMIT = Duration.ofSeconds(60);

    private final String id = UUID.randomUUID().toString();
    private final SshAccess access;
    private final SshAddress address;
    private final Latency latency;
    private final Consumer<Frame> receiver;
    private final Deque<Frame> unsent = new ArrayDeque<>();
    private final Deque<Frame> unconfirmed = new ArrayDeque<>();
    private final AtomicInteger received = new AtomicInteger();
    private final CountDownLatch hasEnded = new CountDownLatch(1);
    private int confirmed;
    private @Nullable FrameSession session;
    private volatile boolean isOpen = true;

    /** @param receiver gets the frames of all streams, and must not block */
    ResumableConnection(SshAccess access, SshAddress address, Latency latency, Consumer<Frame> receiver) {
        this.access = access;
        this.address = address;
        this.latency = latency;
        this.receiver = receiver;
    }

    /** Opens the first session. */
    void connect(Duration limit) throws IOException {
        FrameSession first = FrameSession.open(access, address, limit, id, "new", "0");
        SshAccess.inBackground("read from " + address, () -> {
            try {
                Optional<FrameSession> next = Optional.of(first);
                while (next.isPresent() && read(next.get())) {
                    next = resume();
                }
            } finally {
                giveUp();
                hasEnded.countDown();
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
    private boolean read(FrameSession from) {
        try {
            if (!use(from)) {
                return false;
            }
            SshAccess.inBackground("write to " + address, () -> write(from));
            while (true) {
                Frame frame = Frame.read(from.in(), this::confirm);
                received.incrementAndGet();
                if (isOpen) {
                    latency.heard(frame.type == Frame.Type.PING);
                    receiver.accept(frame);
                }
            }
        } catch (IOException e) {
            LOG.debug("The SSH session with {} has ended: {}", address, e.toString());
            return isOpen;
        } finally {
            leaveSession();
            from.close();
        }
    }

    private synchronized boolean use(FrameSession next) {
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

    private Optional<FrameSession> resume() {
        try {
            return Waiting.await("a new session")
                    .pollInSameThread()
                    .pollInterval(PING_INTERVAL)
                    .atMost(RESUME_LIMIT)
                    .until(this::reconnect, next -> next.isPresent() || !isOpen);
        } catch (ConditionTimeoutException e) {
            return Optional.empty();
        }
    }

    private Optional<FrameSession> reconnect() {
        try {
            return Optional.of(FrameSession.open(access, address, SILENCE_LIMIT, id, "resume", received.toString()));
        } catch (IOException e) {
            LOG.debug("Cannot resume yet: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private void write(FrameSession to) {
        try {
            for (List<Frame> frames = take(to); !frames.isEmpty(); frames = take(to)) {
                for (Frame frame : frames) {
                    frame.write(to.out(), received.get());
                }
                to.out().flush();
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("Cannot write to {}: {}", address, e.toString());
        } finally {
            to.close();
        }
    }

    /** Waits for frames to write; empty if the session is of no more use. */
    private synchronized List<Frame> take(FrameSession to) throws InterruptedException {
        while (to.equals(session) && latency.silence().compareTo(SILENCE_LIMIT) < 0) {
            ping(PING_INTERVAL);
            if (!unsent.isEmpty()) {
                List<Frame> frames = List.copyOf(unsent);
                unconfirmed.addAll(frames);
                unsent.clear();
                return frames;
            }
            wait(PING_INTERVAL.toMillis());
        }
        return List.of();
    }

    private synchronized void giveUp() {
        if (isOpen) {
            isOpen = false;
            latency.giveUp();
        }
    }

    /** Waits a moment for the other end to exit. If that does not hear of it, it exits later by itself. */
    void close() {
        giveUp();
        send(new Frame(Frame.Type.BYE, 0));
        try {
            var _ = hasEnded.await(50, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        leaveSession();
    }
}
