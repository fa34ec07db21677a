package io.nonet.docker.internal;

import io.nonet.cluster.internal.Gateways;
import io.nonet.topology.internal.Resources;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process's end of {@code gateway.pl}: connects each connection that the script accepts to one target. No frame names an address,
 * so the other end cannot reach anything else. Thread-safe.
 *
 * <p>A frame is a letter, the number of a connection, and bytes after their length; both numbers have four bytes.
 *
 * <ul>
 *   <li>{@code H} makes the script listen. It answers with its port as the number, and repeats the letter while nothing else is sent. {@code
 *       U} makes it refuse connections until the next {@code H}.
 *   <li>{@code O} is a new connection, {@code D} has data, {@code E} ends one direction, and {@code R} resets both.
 *   <li>{@code C} says how many bytes were passed on. At most {@link #WINDOW} are under way, so a slow reader delays no other connection.
 * </ul>
 */
final class GatewayTunnel implements AutoCloseable {
    static final String SCRIPT = Resources.text(GatewayTunnel.class, "gateway.pl");

    private static final Logger LOG = LoggerFactory.getLogger(GatewayTunnel.class);

    private static final int HEADER = 9;
    private static final int PIECE = 32 << 10;
    private static final int WINDOW = 1 << 20;
    private static final byte[] NOTHING = {};

    private final String name;
    private final OutputStream frames;
    private final Gateways.Target target;
    private final Map<Integer, Connection> connections = new ConcurrentHashMap<>();
    private final CompletableFuture<Integer> port = new CompletableFuture<>();
    private byte[] unread = NOTHING;
    private volatile boolean isClosed;
    private final TargetWatch watch;

    /** @param frames leads to the script's input */
    GatewayTunnel(String name, OutputStream frames, Gateways.Target target) {
        this.name = name;
        this.frames = frames;
        this.target = target;
        this.watch = new TargetWatch(name, target, accepts -> send(accepts ? 'H' : 'U', 0, NOTHING));
    }

    /**
     * The script's input, for docker-java. That copies it in a thread of its own, which dies of an exception if the container ends first.
     * That must reach neither the console nor a wait that catches uncaught exceptions.
     */
    InputStream input(Pipe pipe) {
        return new FilterInputStream(Channels.newInputStream(pipe.source())) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> GatewayTunnel.this.close());
                return super.read(bytes, offset, length);
            }
        };
    }

    /** Makes the script listen, and returns its port once it does. */
    int listen(Duration limit) throws IOException {
        send('H', 0, NOTHING);
        try {
            int number = port.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            watch.start();
            return number;
        } catch (ExecutionException e) {
            throw new IOException("it has ended", e);
        } catch (TimeoutException e) {
            throw new IOException("it did not answer within " + limit.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while it started", e);
        }
    }

    boolean isOpen() {
        return !isClosed;
    }

    Optional<Duration> sinceFirstRefusal() {
        return watch.sinceFirstRefusal();
    }

    int connections() {
        return connections.size();
    }

    /** Takes the script's output in pieces of any size, from one thread. Never blocks. */
    void receive(byte[] piece) {
        ByteBuffer buffer = ByteBuffer.allocate(unread.length + piece.length)
                .put(unread)
                .put(piece)
                .flip();
        while (buffer.remaining() >= HEADER && buffer.remaining() - HEADER >= buffer.getInt(buffer.position() + 5)) {
            byte type = buffer.get();
            int number = buffer.getInt();
            byte[] bytes = new byte[buffer.getInt()];
            buffer.get(bytes);
            handle(type, number, bytes);
        }
        unread = new byte[buffer.remaining()];
        buffer.get(unread);
    }

    private void handle(byte type, int number, byte[] bytes) {
        Connection connection = connections.get(number);
        if (type == 'H') {
            port.complete(number);
        } else if (type == 'O') {
            Connection opened = new Connection(number);
            connections.put(number, opened);
            opened.start(opened::toTarget);
        } else if (connection != null) {
            switch (type) {
                case 'D', 'E' -> connection.arrived.add(bytes);
                case 'C' -> connection.credit.release(ByteBuffer.wrap(bytes).getInt());
                default -> connection.reset();
            }
        }
    }

    private void send(char type, int number, byte[] bytes) throws IOException {
        byte[] frame = ByteBuffer.allocate(HEADER + bytes.length)
                .put((byte) type)
                .putInt(number)
                .putInt(bytes.length)
                .put(bytes)
                .array();
        synchronized (frames) {
            frames.write(frame);
            frames.flush();
        }
    }

    /** Resets all connections, and ends the script's input. Safe to repeat. */
    @Override
    public void close() {
        isClosed = true;
        watch.close();
        port.completeExceptionally(new IOException("closed"));
        connections.values().forEach(Connection::reset);
        try {
            frames.close();
        } catch (IOException e) {
            LOG.debug("The tunnel of {} had ended already", name, e);
        }
    }

    private interface Direction {
        void copy() throws IOException, InterruptedException;
    }

    /** Has a thread for each direction. Nothing interrupts them, since that would close the channel of all connections. */
    private final class Connection {
        /** An empty array is the end. */
        final BlockingQueue<byte[]> arrived = new LinkedBlockingQueue<>();

        final Semaphore credit = new Semaphore(WINDOW);
        private final int number;
        private final AtomicInteger directions = new AtomicInteger();
        private volatile @Nullable Socket socket;
        private volatile boolean isReset;

        Connection(int number) {
            this.number = number;
        }

        void start(Direction direction) {
            directions.incrementAndGet();
            Thread thread = new Thread(() -> run(direction), "nonet-exposed-" + name + "-" + number);
            thread.setDaemon(true);
            thread.start();
        }

        private void run(Direction direction) {
            try {
                direction.copy();
            } catch (IOException | InterruptedException e) {
                fail();
            } finally {
                if (directions.decrementAndGet() == 0) {
                    connections.remove(number);
                    closeSocket();
                }
            }
        }

        void toTarget() throws IOException, InterruptedException {
            Socket open = connect();
            if (isReset || isClosed) {
                return;
            }
            start(() -> fromTarget(open));
            int taken = 0;
            boolean takesData = true;
            for (byte[] bytes = arrived.take(); bytes.length > 0; bytes = arrived.take()) {
                takesData = takesData && write(open, bytes);
                taken += bytes.length;
                if (taken >= 2 * PIECE) {
                    send('C', number, ByteBuffer.allocate(4).putInt(taken).array());
                    taken = 0;
                }
                if (!takesData && directions.get() == 1) {
                    throw new IOException("the target has closed the connection");
                }
            }
            if (takesData && !isReset) {
                open.shutdownOutput();
            }
        }

        /** A failure is no reason to reset at once: the target may have answered before it hung up. */
        private boolean write(Socket open, byte[] bytes) {
            try {
                open.getOutputStream().write(bytes);
                return true;
            } catch (IOException e) {
                return false;
            }
        }

        private Socket connect() throws IOException {
            try {
                Socket open = target.connect();
                socket = open;
                open.setTcpNoDelay(true);
                return open;
            } catch (IOException e) {
                watch.noteFailedCall();
                throw e;
            }
        }

        private void fromTarget(Socket open) throws IOException, InterruptedException {
            byte[] buffer = new byte[PIECE];
            InputStream input = open.getInputStream();
            boolean isSilent = true;
            try {
                for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
                    isSilent = false;
                    credit.acquire(count);
                    send('D', number, Arrays.copyOf(buffer, count));
                }
            } finally {
                if (isSilent) {
                    watch.noteSilentCall();
                }
            }
            send('E', number, NOTHING);
        }

        private void fail() {
            if (!isReset) {
                reset();
                try {
                    send('R', number, NOTHING);
                } catch (IOException e) {
                    LOG.debug("The tunnel of {} has ended", name, e);
                }
            }
        }

        /** Ends both threads, wherever they wait. */
        void reset() {
            isReset = true;
            closeSocket();
            arrived.add(NOTHING);
            credit.release(WINDOW);
        }

        private void closeSocket() {
            try (Socket open = socket) {
                if (open != null && (isReset || isClosed) && !open.isClosed()) {
                    open.setSoLinger(true, 0);
                }
            } catch (IOException e) {
                LOG.debug("A connection to {} had ended already", name, e);
            }
        }
    }
}
