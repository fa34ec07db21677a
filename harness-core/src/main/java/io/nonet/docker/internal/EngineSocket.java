package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.transport.SSLConfig;
import io.nonet.stream.internal.BlockInput;
import io.nonet.stream.internal.Transport.Session;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A connection of its own to the engine's API, for a stream that stays open, and for a call that must end in time. docker-java does
 * neither: it sends input in pieces of 1 KiB, ends a stream that is idle, and has no time limit on a Unix socket.
 */
final class EngineSocket {
    private static final int STDERR = 2;

    private final Closeable socket;
    private final StringBuilder errors = new StringBuilder();
    private DataInputStream in = new DataInputStream(InputStream.nullInputStream());
    private OutputStream out = OutputStream.nullOutputStream();

    /** How many bytes of the engine's current frame are unread. */
    private int left;

    private interface Exchange<T> {
        T over(EngineSocket socket) throws IOException;
    }

    private EngineSocket(Closeable socket) {
        this.socket = socket;
    }

    /** Returns if the engine answers within the limit. */
    static void ping(URI host, @Nullable SSLConfig tls, Duration limit) throws IOException {
        within(host, tls, limit, socket -> {
                    socket.request("GET /_ping", "", "");
                    return socket;
                })
                .close();
    }

    /**
     * Connects to the input and output of {@code streams.pl} in a container.
     *
     * @param path of the call that attaches to a container, or starts an exec
     * @param then runs once the engine has attached, and before the script's first answer is awaited
     */
    static Session attach(URI host, @Nullable SSLConfig tls, String path, String body, Runnable then, Duration limit)
            throws IOException {
        return within(host, tls, limit, socket -> {
            socket.request("POST " + path, "Connection: Upgrade\r\nUpgrade: tcp\r\n", body);
            then.run();
            try {
                return Session.begin(new BlockInput(socket::read), socket.out, socket::close);
            } catch (EOFException e) {
                throw new IOException(("its stream ended at once. " + socket.errors).strip(), e);
            }
        });
    }

    /** Closes the socket if the exchange fails, or has not ended in time. */
    private static <T> T within(URI host, @Nullable SSLConfig tls, Duration limit, Exchange<T> exchange)
            throws IOException {
        EngineSocket socket = new EngineSocket(
                host.getScheme().equals("tcp")
                        ? new Socket(Proxy.NO_PROXY)
                        : SocketChannel.open(StandardProtocolFamily.UNIX));
        CompletableFuture<T> result = new CompletableFuture<>();
        var _ = result.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).exceptionally(_ -> {
            socket.close();
            return null;
        });
        try {
            socket.connect(host, tls);
            T value = exchange.over(socket);
            result.complete(value);
            return value;
        } catch (IOException e) {
            throw result.isDone() ? new SocketTimeoutException("no answer within " + limit.toSeconds() + " s") : e;
        } finally {
            result.cancel(false);
        }
    }

    private void connect(URI host, @Nullable SSLConfig tls) throws IOException {
        if (socket instanceof SocketChannel unix) {
            unix.connect(UnixDomainSocketAddress.of(host.getPath()));
            use(Channels.newInputStream(unix), Channels.newOutputStream(unix));
        } else if (socket instanceof Socket plain) {
            plain.connect(new InetSocketAddress(host.getHost(), host.getPort()));
            plain.setTcpNoDelay(true);
            Socket used = tls == null ? plain : secured(plain, host, tls);
            use(used.getInputStream(), used.getOutputStream());
        }
    }

    private void use(InputStream input, OutputStream output) {
        in = new DataInputStream(new BufferedInputStream(input, 64 << 10));
        out = output;
    }

    private static Socket secured(Socket plain, URI host, SSLConfig tls) throws IOException {
        try {
            SSLSocket secure = (SSLSocket)
                    tls.getSSLContext().getSocketFactory().createSocket(plain, host.getHost(), host.getPort(), true);
            SSLParameters parameters = secure.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secure.setSSLParameters(parameters);
            return secure;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot use the certificates for the engine: " + e.getMessage(), e);
        }
    }

    /** Sends a request, and reads the head of its answer. */
    private void request(String line, String headers, String body) throws IOException {
        out.write((line + " HTTP/1.1\r\nHost: docker\r\n" + headers
                        + "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(UTF_8));
        out.flush();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            head.append((char) in.readUnsignedByte());
        }
        String status = head.substring(0, head.indexOf("\r"));
        if (!status.matches("HTTP/\\S+ (101|200).*")) {
            throw new IOException(
                    "the engine answered " + status + " " + new String(in.readNBytes(in.available()), UTF_8).strip());
        }
    }

    /** Reads the standard output. The engine sends both outputs in frames, each after a head with its kind and its length. */
    private int read(byte[] bytes, int offset, int length) throws IOException {
        while (left == 0) {
            int kind = in.readInt() >>> 24;
            left = in.readInt();
            if (kind == STDERR) {
                errors.append(new String(in.readNBytes(left), UTF_8));
                left = 0;
            }
        }
        int count = in.read(bytes, offset, Math.min(length, left));
        left -= Math.max(0, count);
        return count;
    }

    private void close() {
        try {
            socket.close();
        } catch (IOException expected) {
            // It is of no further use anyway.
        }
    }
}
