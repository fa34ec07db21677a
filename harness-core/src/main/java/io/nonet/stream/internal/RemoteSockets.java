package io.nonet.stream.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes sockets that a machine connects on behalf of this process. They need no port here, so no other program can use them. Thread-safe.
 *
 * <p>A socket throws a {@link LostException} if the way to the machine has failed, or has stalled while it waited in vain.
 */
public final class RemoteSockets implements AutoCloseable {
    /** Linux has asked twice by then. */
    private static final Duration TO_CONNECT = Duration.ofMillis(1500);

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Route route;
    private final Set<RemoteStream> open = ConcurrentHashMap.newKeySet();
    private final AtomicLong losses = new AtomicLong();
    private volatile boolean isClosed;

    public interface Route {
        /**
         * The streams of the machine that connects to an address; empty if they are lost.
         *
         * @throws IOException if the address must not be called
         */
        Optional<Streams> to(InetAddress address) throws IOException;
    }

    public RemoteSockets(Route route) {
        this.route = route;
    }

    /**
     * A socket that is not connected yet. Connecting throws a {@link java.net.ConnectException} if the address refuses, and a {@link
     * SocketTimeoutException} if it does not answer within 1.5 s.
     *
     * @param linger once the socket has sent all, its input ends when the other side has been silent for so long
     */
    public Socket create(Duration linger) {
        try {
            return new Socket(new Remote(linger)) {};
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** How many sockets have failed by the way to the machine. */
    public long losses() {
        return losses.get();
    }

    /** Ends all connections, and lets no further one open. */
    @Override
    public void close() {
        isClosed = true;
        open.forEach(RemoteStream::lose);
    }

    private interface Call {
        int on(RemoteStream stream) throws IOException;
    }

    private final class Remote extends SocketImpl {
        private final Duration linger;
        private final AtomicBoolean wasLost = new AtomicBoolean();
        private volatile @Nullable RemoteStream stream;
        private volatile Supplier<Duration> stalled = () -> Duration.ZERO;
        private volatile int timeoutMillis;
        private volatile boolean isShut;

        /** When it has last sent its end or received something, by {@link System#nanoTime}. */
        private volatile long activeAt;

        private volatile boolean hasSentAll;

        Remote(Duration linger) {
            this.linger = linger;
        }

        @Override
        protected void connect(SocketAddress endpoint, int timeout) throws IOException {
            InetSocketAddress target = (InetSocketAddress) endpoint;
            address = target.getAddress();
            port = target.getPort();
            Streams through = route.to(address)
                    .filter(_ -> !isClosed)
                    .orElseThrow(() -> lost("there is no connection to the machine"));
            stalled = through.latency()::timeStalled;
            RemoteStream opened = through.connect(address.getHostAddress(), port);
            open.add(opened);
            stream = opened;
            if (isShut) {
                close();
            }
            call(own -> {
                own.awaitConnected(TO_CONNECT, PATIENCE);
                return 0;
            });
        }

        private int call(Call call) throws IOException {
            RemoteStream own =
                    Optional.ofNullable(stream).orElseThrow(() -> new SocketException("Socket is not connected"));
            Duration before = stalled.get();
            try {
                return call.on(own);
            } catch (IOException e) {
                // A caller may also close the socket at its own time limit.
                boolean hasGivenUp = e instanceof SocketTimeoutException || isShut;
                if (e instanceof LostException
                        || (hasGivenUp && (!own.isHeard() || stalled.get().compareTo(before) > 0))) {
                    throw lost(
                            e instanceof LostException ? String.valueOf(e.getMessage()) : "the machine did not answer");
                }
                throw e;
            }
        }

        private LostException lost(String why) {
            if (!wasLost.getAndSet(true)) {
                losses.incrementAndGet();
            }
            return new LostException(why);
        }

        @Override
        protected InputStream getInputStream() {
            return new BlockInput((bytes, offset, length) -> call(own -> read(own, bytes, offset, length)));
        }

        private int read(RemoteStream own, byte[] bytes, int offset, int length) throws IOException {
            long start = System.nanoTime();
            long limit = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
            BooleanSupplier hasLingered = () -> hasSentAll && System.nanoTime() - activeAt >= linger.toNanos();
            try {
                int count = own.read(
                        bytes,
                        offset,
                        length,
                        () -> hasLingered.getAsBoolean() || (limit > 0 && System.nanoTime() - start >= limit));
                activeAt = System.nanoTime();
                return count;
            } catch (SocketTimeoutException e) {
                if (hasLingered.getAsBoolean()) {
                    return -1;
                }
                throw e;
            }
        }

        @Override
        protected OutputStream getOutputStream() {
            return new OutputStream() {
                @Override
                public void write(int one) throws IOException {
                    write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    call(own -> {
                        own.write(bytes, offset, length);
                        return length;
                    });
                }
            };
        }

        @Override
        protected void shutdownOutput() throws IOException {
            activeAt = System.nanoTime();
            hasSentAll = true;
            call(own -> {
                own.sendEnd();
                return 0;
            });
        }

        /** TLS calls this just before it closes. */
        @Override
        protected void shutdownInput() {}

        @Override
        protected void close() {
            isShut = true;
            Optional.ofNullable(stream).ifPresent(own -> {
                own.close();
                open.remove(own);
            });
        }

        /** The machine's own socket never delays, and has no other option to set. */
        @Override
        public void setOption(int option, Object value) {
            if (option == SO_TIMEOUT) {
                timeoutMillis = (Integer) value;
            }
        }

        @Override
        public Object getOption(int option) throws SocketException {
            return switch (option) {
                case SO_TIMEOUT -> timeoutMillis;
                case SO_LINGER -> false;
                case TCP_NODELAY -> true;
                default -> throw new SocketException("Unknown option " + option);
            };
        }

        @Override
        protected int available() {
            return 0;
        }

        @Override
        protected void create(boolean isStream) {}

        @Override
        protected void connect(String host, int to) throws IOException {
            connect(new InetSocketAddress(host, to), 0);
        }

        @Override
        protected void connect(InetAddress host, int to) throws IOException {
            connect(new InetSocketAddress(host, to), 0);
        }

        @Override
        protected void bind(InetAddress host, int local) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void listen(int backlog) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void accept(SocketImpl caller) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void sendUrgentData(int data) {
            throw new UnsupportedOperationException();
        }
    }
}
