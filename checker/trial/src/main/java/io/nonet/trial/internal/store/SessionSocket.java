package io.nonet.trial.internal.store;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The socket of one session with a job's database, and the time limit of its calls.
 *
 * <p>A client gets this one socket, which uses no proxy, so it cannot reconnect or follow a redirect. A call that fails or takes too
 * long closes it.
 */
final class SessionSocket {
    private static final ScheduledThreadPoolExecutor TIMER = timer();
    private static final ThreadLocal<SessionSocket> CALLING = new ThreadLocal<>();

    private final Function<Exception, Optional<Failure>> explainer;
    private final InetSocketAddress address;
    private final Duration timeout;
    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private volatile boolean isLate;
    private @Nullable Future<?> alarm;

    /** Gives a client the socket of the call that runs in this thread. Public, since JDBC drivers create it by its name. */
    public static final class Sockets extends SocketFactory {
        @Override
        public Socket createSocket() {
            return Objects.requireNonNull(CALLING.get()).socket;
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            throw Failure.closed();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
            throw Failure.closed();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            throw Failure.closed();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort)
                throws IOException {
            throw Failure.closed();
        }
    }

    SessionSocket(Function<Exception, Optional<Failure>> explainer, InetSocketAddress address, Duration timeout) {
        this.explainer = explainer;
        this.address = address;
        this.timeout = timeout;
    }

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, SessionSocket::daemon);
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "nonet-ledger");
        thread.setDaemon(true);
        return thread;
    }

    /** The address as numbers; in brackets for IPv6. */
    String host() {
        String host = address.getAddress().getHostAddress();
        return host.contains(":") ? "[" + host + "]" : host;
    }

    int port() {
        return address.getPort();
    }

    Duration timeout() {
        return timeout;
    }

    /** Connects the socket, for a client that does not. */
    Socket connect() throws IOException {
        socket.setTcpNoDelay(true);
        socket.connect(address);
        return socket;
    }

    /** Makes a call within the time limit. */
    <T> T call(Callable<T> call) throws Failure {
        CALLING.set(this);
        renew();
        try {
            return call.call();
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            close();
            if (isLate || e instanceof TimeoutException) {
                throw Failure.unavailable("timeout");
            }
            throw e instanceof Failure own ? own : explainer.apply(e).orElseGet(Failure::closed);
        } finally {
            disarm();
            CALLING.remove();
        }
    }

    /** Starts the time limit anew, for a long call that makes progress. */
    synchronized void renew() {
        disarm();
        alarm = TIMER.schedule(this::expire, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    private synchronized void disarm() {
        if (alarm != null) {
            alarm.cancel(false);
        }
    }

    private void expire() {
        isLate = true;
        close();
    }

    void close() {
        try {
            socket.close();
        } catch (IOException ignored) {
            // Nobody uses it again.
        }
    }
}
