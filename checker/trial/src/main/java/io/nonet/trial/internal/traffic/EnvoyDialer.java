package io.nonet.trial.internal.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nonet.jobs.internal.relay.Dialer;
import io.nonet.jobs.internal.relay.Relay;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Connects to a service through its sidecar or a gateway.
 *
 * @param tls empty for a gateway that takes plain connections
 * @param host the name by which Envoy chooses the service
 * @param speaksHttp whether Envoy passes on requests, and not connections
 */
record EnvoyDialer(Relay relay, Optional<SSLSocketFactory> tls, String host, boolean speaksHttp) implements Dialer {
    /** Envoy accepts every connection, and closes it within milliseconds if it cannot pass it on. */
    private static final int TO_CLOSE_MILLIS = 300;

    private static final int TO_ANSWER_MILLIS = 10_000;

    /** Whether the head of an answer is Envoy's own, such as a refusal. It adds this header only to those that it passes on. */
    static boolean isEnvoys(String head) {
        return !head.toLowerCase(Locale.ROOT).contains("x-envoy-upstream-service-time")
                || head.contains("RBAC: access denied")
                || head.contains("upstream connect error");
    }

    @Override
    public Socket socket(Duration linger) {
        return tls.<Socket>map(factory -> new Tunnel(relay.socket(linger), factory, host))
                .orElseGet(() -> relay.socket(linger));
    }

    @Override
    public void requireReached(Socket socket) throws IOException {
        if (speaksHttp) {
            socket.setSoTimeout(TO_ANSWER_MILLIS);
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n").getBytes(US_ASCII));
            byte[] head = new byte[16_384];
            if (isEnvoys(new String(head, 0, Math.max(0, socket.getInputStream().read(head)), US_ASCII))) {
                throw new ProbeClient.BadAnswer("only Envoy answered");
            }
            return;
        }
        socket.setSoTimeout(TO_CLOSE_MILLIS);
        try {
            if (socket.getInputStream().read() < 0) {
                throw new ProbeClient.BadAnswer("closed by Envoy");
            }
        } catch (SocketTimeoutException e) {
            // The service waits for its client's first word.
        }
    }

    /** A connection in TLS that looks like a plain one, so that the service's own TLS can go through it. */
    private static final class Tunnel extends Socket {
        private final Socket plain;
        private final SSLSocketFactory factory;
        private final String host;
        private volatile Socket secure;

        Tunnel(Socket plain, SSLSocketFactory factory, String host) {
            super(Proxy.NO_PROXY);
            this.plain = plain;
            this.factory = factory;
            this.host = host;
            this.secure = plain;
        }

        @Override
        public void connect(SocketAddress endpoint, int timeout) throws IOException {
            plain.connect(endpoint, timeout);
            int usualTimeout = plain.getSoTimeout();
            SSLSocket socket =
                    (SSLSocket) factory.createSocket(plain, host, ((InetSocketAddress) endpoint).getPort(), true);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(host.replaceFirst(":\\d+$", ""))));
            socket.setSSLParameters(parameters);
            plain.setSoTimeout(TO_ANSWER_MILLIS);
            socket.startHandshake();
            plain.setSoTimeout(usualTimeout);
            secure = socket;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return secure.getInputStream();
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return secure.getOutputStream();
        }

        @Override
        public void shutdownOutput() throws IOException {
            secure.shutdownOutput();
        }

        @Override
        public void shutdownInput() throws IOException {
            plain.shutdownInput();
        }

        @Override
        public synchronized void setSoTimeout(int timeout) throws SocketException {
            plain.setSoTimeout(timeout);
        }

        @Override
        public synchronized int getSoTimeout() throws SocketException {
            return plain.getSoTimeout();
        }

        @Override
        public boolean isConnected() {
            return plain.isConnected();
        }

        @Override
        public synchronized void close() throws IOException {
            try (plain) {
                super.close();
            }
        }
    }
}
