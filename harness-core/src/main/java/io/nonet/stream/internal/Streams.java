package io.nonet.stream.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** All commands and TCP connections of one machine. They need no round trip to open, and none is ever repeated. Thread-safe. */
public final class Streams {
    private final Map<Integer, RemoteStream> open = new ConcurrentHashMap<>();
    private final Map<Integer, Consumer<RemoteStream>> listeners = new ConcurrentHashMap<>();
    private final AtomicInteger numbers = new AtomicInteger();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final Connection connection;
    private final Latency latency;

    /** What a command has left. One that a signal has ended has 128 and the signal's number as its exit code. */
    public record Ending(int exitCode, String stdout, String stderr) {}

    private Streams(Transport transport, Latency latency) {
        this.latency = latency;
        this.connection = new Connection(transport, latency, this::receive);
    }

    /** Starts the script, and throws if that does not answer within the limit. */
    public static Streams open(Transport transport, Latency latency, Duration limit) throws IOException {
        Streams streams = new Streams(transport, latency);
        streams.connection.connect(limit, streams::loseAll);
        return streams;
    }

    private void receive(Frame frame) {
        if (frame.type != Frame.Type.ACCEPTED) {
            Optional.ofNullable(open.get(frame.stream)).ifPresent(stream -> stream.receive(frame));
            return;
        }
        RemoteStream caller = add(frame.stream);
        Consumer<RemoteStream> listener =
                listeners.getOrDefault(ByteBuffer.wrap(frame.bytes).getInt(), RemoteStream::reset);
        Thread.startVirtualThread(() -> listener.accept(caller));
    }

    private void loseAll() {
        open.values().forEach(RemoteStream::lose);
        end.complete(null);
    }

    private RemoteStream add(int number) {
        RemoteStream stream = new RemoteStream(number, connection::send, latency, () -> {
            open.remove(number);
            listeners.remove(number);
        });
        open.put(number, stream);
        if (!areOpen()) {
            stream.lose();
        }
        return stream;
    }

    private int nextNumber() {
        return numbers.updateAndGet(last -> last % Integer.MAX_VALUE + 1);
    }

    private RemoteStream begin(int number, Frame.Type type, byte[] target) {
        RemoteStream stream = add(number);
        connection.send(new Frame(type, number, target));
        return stream;
    }

    /** Begins to connect to an IPv4 address that the machine reaches. Data may be sent at once. */
    RemoteStream connect(String address, int port) {
        return begin(nextNumber(), Frame.Type.CONNECT, (address + " " + port).getBytes(UTF_8));
    }

    /**
     * Listens on a port of the machine until the result is closed.
     *
     * @param onCall gets each caller, on a thread of its own
     */
    public RemoteStream listen(String address, int port, Duration limit, Consumer<RemoteStream> onCall)
            throws IOException {
        int number = nextNumber();
        listeners.put(number, onCall);
        RemoteStream listener = begin(number, Frame.Type.LISTEN, (address + " " + port).getBytes(UTF_8));
        try {
            listener.limitTo(() -> limit, Duration.ZERO);
            listener.awaitOpened();
            return listener;
        } catch (IOException e) {
            listener.close();
            throw e;
        }
    }

    /** Whether the machine answers within the limit. That costs it no process. */
    public boolean answer(Duration limit) {
        try (RemoteStream echo = begin(nextNumber(), Frame.Type.PING, new byte[0])) {
            echo.limitTo(() -> limit, Duration.ZERO);
            echo.awaitOpened();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Runs a command without a shell.
     *
     * @param input the caller closes it
     * @param limit is asked again and again, so it may grow
     * @param excused for how long the machine may stall without that counting against the limit
     * @throws java.net.SocketTimeoutException once it is too late; the command may still be running then
     * @throws LostException if nobody knows whether it has run
     */
    public Ending run(List<String> command, InputStream input, Supplier<Duration> limit, Duration excused)
            throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new IOException("interrupted");
        }
        try (RemoteStream stream = begin(nextNumber(), Frame.Type.RUN, packed(command))) {
            stream.limitTo(limit, excused);
            stream.sendAll(input);
            ByteBuffer result = ByteBuffer.wrap(stream.input().readAllBytes());
            return new Ending(result.getInt(), text(result), text(result));
        } catch (BufferUnderflowException e) {
            throw new IOException("the machine has lost its result", e);
        }
    }

    private static byte[] packed(List<String> words) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream packed = new DataOutputStream(bytes);
        for (String word : words) {
            byte[] text = word.getBytes(UTF_8);
            packed.writeInt(text.length);
            packed.write(text);
        }
        return bytes.toByteArray();
    }

    private static String text(ByteBuffer result) {
        byte[] bytes = new byte[result.getInt()];
        result.get(bytes);
        return new String(bytes, UTF_8);
    }

    public Latency latency() {
        return latency;
    }

    /** False once they were closed or lost. */
    public boolean areOpen() {
        return connection.isOpen();
    }

    /** Runs something once they are closed or lost. It must not block. */
    public void atEnd(Runnable action) {
        var _ = end.thenRun(action);
    }

    /** How many streams have not been closed. */
    int count() {
        return open.size();
    }

    /** Gives up all commands and connections, and ends the script. Safe to repeat. */
    public void close() {
        connection.close();
        loseAll();
    }
}
