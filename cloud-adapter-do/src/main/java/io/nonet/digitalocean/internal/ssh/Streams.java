package io.nonet.digitalocean.internal.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.ExecResult;
import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * All commands and TCP connections to one machine. Unlike the channels of SSH, they outlive a session, and need no round trip to open.
 * Thread-safe.
 */
final class Streams {
    /** This size must equal that in {@code streams.pl}. */
    private static final int PIECE = 32 << 10;

    private static final int WINDOW = 2 << 20;
    private static final long CHECK_MILLIS = 100;

    private final Map<Integer, RemoteStream> open = new ConcurrentHashMap<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private final ResumableConnection connection;

    Streams(SshAccess access, SshAddress address, Latency latency, Duration limit) throws IOException {
        connection = new ResumableConnection(
                access,
                address,
                latency,
                frame -> Optional.ofNullable(open.get(frame.stream)).ifPresent(stream -> stream.receive(frame)));
        connection.connect(limit);
    }

    /** If the address refuses, the stream ends without data. */
    RemoteStream connect(String host, int port) {
        return open(Frame.Type.CONNECT, host + " " + port, () -> false);
    }

    /**
     * Runs a shell's command line.
     *
     * @throws SocketTimeoutException once it is too late; the command may still be running then
     */
    ExecResult run(String line, InputStream input, BooleanSupplier isTooLate) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        try (RemoteStream stream = open(Frame.Type.RUN, line, isTooLate)) {
            stream.sendAll(input);
            stream.receiveAll(answer);
        }
        try {
            ByteBuffer result = ByteBuffer.wrap(answer.toByteArray());
            return new ExecResult(result.getInt(), text(result), text(result));
        } catch (BufferUnderflowException e) {
            throw new IOException("the machine could not start it, or has lost its result", e);
        }
    }

    private static String text(ByteBuffer result) {
        byte[] bytes = new byte[result.getInt()];
        result.get(bytes);
        return new String(bytes, UTF_8);
    }

    private RemoteStream open(Frame.Type type, String target, BooleanSupplier isTooLate) {
        RemoteStream stream = new RemoteStream(isTooLate);
        open.put(stream.number, stream);
        connection.send(new Frame(type, stream.number, target.getBytes(UTF_8)));
        return stream;
    }

    boolean areOpen() {
        return connection.isOpen();
    }

    void close() {
        connection.close();
    }

    /** One thread may send while another receives. */
    final class RemoteStream implements AutoCloseable {
        private final int number = numbers.incrementAndGet();
        private final BooleanSupplier isTooLate;
        private final Deque<byte[]> arrived = new ArrayDeque<>();
        private int credit = WINDOW;
        private volatile boolean hasSentAll;
        private volatile boolean hasReceivedAll;

        private RemoteStream(BooleanSupplier isTooLate) {
            this.isTooLate = isTooLate;
        }

        /** Stops early if the other side has ended, and takes no more. */
        void sendAll(InputStream input) throws IOException {
            byte[] piece = new byte[PIECE];
            for (int length = input.read(piece); length >= 0 && spend(length); length = input.read(piece)) {
                connection.send(new Frame(Frame.Type.DATA, number, Arrays.copyOf(piece, length)));
            }
            connection.send(new Frame(Frame.Type.END, number));
            hasSentAll = true;
        }

        void receiveAll(OutputStream output) throws IOException {
            int taken = 0;
            for (byte[] piece = next(); piece != null; piece = next()) {
                output.write(piece);
                taken += piece.length;
                if (taken >= 2 * PIECE) {
                    connection.send(new Frame(
                            Frame.Type.CREDIT,
                            number,
                            ByteBuffer.allocate(Integer.BYTES).putInt(taken).array()));
                    taken = 0;
                }
            }
        }

        private synchronized void receive(Frame frame) {
            switch (frame.type) {
                case DATA -> arrived.addLast(frame.bytes);
                case CREDIT -> credit += ByteBuffer.wrap(frame.bytes).getInt();
                default -> hasReceivedAll = true;
            }
            notifyAll();
        }

        private synchronized boolean spend(int length) throws IOException {
            await(() -> credit >= length);
            credit -= length;
            return credit >= 0;
        }

        private synchronized byte @Nullable [] next() throws IOException {
            await(() -> !arrived.isEmpty());
            return arrived.pollFirst();
        }

        private synchronized void await(BooleanSupplier isReady) throws IOException {
            while (!isReady.getAsBoolean() && !hasReceivedAll) {
                if (!areOpen() || !open.containsKey(number)) {
                    throw new IOException("the connection to the machine was lost");
                }
                if (isTooLate.getAsBoolean()) {
                    throw new SocketTimeoutException("no answer in time");
                }
                try {
                    wait(CHECK_MILLIS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IOException("interrupted", e);
                }
            }
        }

        @Override
        public void close() {
            if (open.remove(number) != null && !(hasSentAll && hasReceivedAll)) {
                connection.send(new Frame(Frame.Type.ABORT, number));
            }
        }
    }
}
