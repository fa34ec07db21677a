package io.nonet.jobs.internal.relay;

import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import javax.net.SocketFactory;

/** A socket factory that lets OkHttp connect through a {@link Dialer}. OkHttp asks only for sockets that are not connected yet. */
public final class DialerSockets extends SocketFactory {
    private final Dialer dialer;

    public DialerSockets(Dialer dialer) {
        this.dialer = dialer;
    }

    @Override
    public Socket createSocket() {
        return dialer.socket(Duration.ZERO);
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
        throw new UnsupportedOperationException();
    }
}
