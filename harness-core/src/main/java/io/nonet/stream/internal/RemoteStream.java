package io.nonet.stream.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One command, connection or listener on a machine. One thread may send while another receives. */
public final class RemoteStream implements AutoCloseable {
    /** Both sizes must equal those in {@code streams.pl}. At most a window is under way, so a slow reader delays no other stream. */
    private static final int PIECE = 32 << 10;

    private static final int WINDOW = 2 << 20;
    private static final long CHECK_MILLIS = 50;

    private final int number;
    private final Consumer<Frame> out;
    private final Latency latency;
    private final Runnable forget;
    private final Deque<ByteBuffer> arrived = new ArrayDeque<>();
    private int credit = WINDOW;
    private int taken;
    private boolean isHeard;
    private boolean isOpened;
    private boolean hasSentData;
    private boolean hasSentAll;
    private boolean hasReceivedAll;

    /** Makes the exception for whoever goes on using it; null until it is reset, lost or closed. */
    private @Nullable Supplier<IOException> failure;

    private @Nullable BooleanSupplier isTooLate;

    RemoteStream(int number, Consumer<Frame> out, Latency latency, Runnable forget) {
        this.number = number;
        this.out = out;
        this.latency = latency;
        this.forget = forget;
    }

    /** From now on, a wait throws a {@link SocketTimeoutException} after the limit. Stalls up to the excused time do not count. */
    synchronized void limitTo(Supplier<Duration> limit, Duration excused) {
        long start = System.nanoTime();
        Duration before = latency.timeStalled();
        isTooLate = () -> {
            Duration stalled = Collections.min(List.of(latency.timeStalled().minus(before), excused));
            return Duration.ofNanos(System.nanoTime() - start).minus(stalled).compareTo(limit.get()) > 0;
        };
    }

    synchronized void receive(Frame frame) {
        isHeard = true;
        switch (frame.type) {
            case OPENED -> isOpened = true;
            case DATA -> arrived.addLast(ByteBuffer.wrap(frame.bytes));
            case CREDIT -> credit += ByteBuffer.wrap(frame.bytes).getInt();
            case END -> hasReceivedAll = true;
            default ->
                fail(() -> switch (new String(frame.bytes, UTF_8)) {
                    case "" -> new SocketException("Connection reset");
                    case "refused" -> new ConnectException("refused");
                    case "unanswered" -> new SocketTimeoutException("timeout");
                    case String why -> new LostException(why);
                });
        }
        notifyAll();
    }

    void lose() {
        fail(() -> new LostException("the connection to the machine was lost"));
    }

    /** Returns false if it had failed before. */
    private synchronized boolean fail(Supplier<IOException> why) {
        if (failure != null) {
            return false;
        }
        failure = why;
        forget.run();
        notifyAll();
        return true;
    }

    /** Whether the machine has said anything about it. */
    synchronized boolean isHeard() {
        return isHeard;
    }

    public synchronized boolean hasSentData() {
        return hasSentData;
    }

    synchronized void awaitOpened() throws IOException {
        await(() -> isOpened, isTooLate);
        isTooLate = null;
    }

    /**
     * Waits until the machine has connected. The limit begins when that has heard of the connection.
     *
     * @throws ConnectException if the address refuses
     * @throws SocketTimeoutException if it does not answer
     * @throws LostException if the machine does not, within the patience
     */
    synchronized void awaitConnected(Duration limit, Duration patience) throws IOException {
        limitTo(() -> patience, Duration.ZERO);
        try {
            await(() -> isHeard, isTooLate);
        } catch (SocketTimeoutException e) {
            throw new LostException("the machine did not answer within " + patience.toSeconds() + " s");
        }
        limitTo(() -> limit, patience);
        awaitOpened();
    }

    /** Waits until both directions have ended. */
    synchronized void awaitEnd() throws IOException {
        await(() -> hasSentAll && hasReceivedAll, null);
    }

    /** Sends all and then the end. Stops early, and in silence, if the stream fails: an answer may still have arrived. */
    void sendAll(InputStream input) throws IOException {
        byte[] piece = new byte[PIECE];
        for (int length = input.read(piece); length >= 0; length = input.read(piece)) {
            if (!send(piece, 0, length)) {
                return;
            }
        }
        sendEnd();
    }

    synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; done += PIECE) {
            if (!send(bytes, offset + done, Math.min(PIECE, length - done))) {
                throw requireNonNull(failure).get();
            }
        }
    }

    private synchronized boolean send(byte[] bytes, int offset, int length) throws IOException {
        await(() -> credit >= length || failure != null, isTooLate);
        if (failure == null && length > 0) {
            credit -= length;
            hasSentData = true;
            out.accept(new Frame(Frame.Type.DATA, number, Arrays.copyOfRange(bytes, offset, offset + length)));
        }
        return failure == null;
    }

    synchronized void sendEnd() {
        if (failure == null && !hasSentAll) {
            hasSentAll = true;
            out.accept(new Frame(Frame.Type.END, number));
            notifyAll();
        }
    }

    /** What has arrived is read before a failure is thrown. */
    InputStream input() {
        return new BlockInput(this::read);
    }

    private synchronized int read(byte[] bytes, int offset, int length) throws IOException {
        return read(bytes, offset, length, isTooLate);
    }

    /** @param isLate null to wait for ever */
    synchronized int read(byte[] bytes, int offset, int length, @Nullable BooleanSupplier isLate) throws IOException {
        await(() -> !arrived.isEmpty() || hasReceivedAll, isLate);
        ByteBuffer first = arrived.peekFirst();
        if (first == null) {
            return -1;
        }
        int count = Math.min(length, first.remaining());
        first.get(bytes, offset, count);
        if (!first.hasRemaining()) {
            arrived.removeFirst();
        }
        taken += count;
        if (taken >= 2 * PIECE) {
            out.accept(new Frame(
                    Frame.Type.CREDIT,
                    number,
                    ByteBuffer.allocate(Integer.BYTES).putInt(taken).array()));
            taken = 0;
        }
        return count;
    }

    private synchronized void await(BooleanSupplier isReady, @Nullable BooleanSupplier isLate) throws IOException {
        while (!isReady.getAsBoolean()) {
            if (failure != null) {
                throw failure.get();
            }
            if (isLate != null && isLate.getAsBoolean()) {
                throw new SocketTimeoutException("timeout");
            }
            try {
                wait(isLate == null ? 0 : CHECK_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
    }

    /** Ends it as a reset of TCP does. */
    public void reset() {
        end(Frame.Type.RESET);
    }

    /** Ends it once the machine has passed on what was sent. */
    @Override
    public void close() {
        end(Frame.Type.CLOSE);
    }

    private synchronized void end(Frame.Type how) {
        if (fail(() -> new SocketException("Socket closed")) && !(hasSentAll && hasReceivedAll)) {
            out.accept(new Frame(how, number));
        }
    }
}
