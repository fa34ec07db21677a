package io.nonet.cluster.internal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;

/**
 * Checks whether a server listens at an address, without a TLS handshake, which would make polling slow.
 *
 * <p>A published port and a tunnel accept connections themselves, and close them at once if no process listens behind. So a
 * connection counts only if it is still open a moment later.
 */
public final class Listening {
    private static final int CONNECT_MILLIS = 500;
    /** Within one host the end of a connection arrives in well under a millisecond. */
    private static final int OPEN_MILLIS = 20;

    private Listening() {}

    /** Whether a server listens at this host and port. */
    public static boolean at(URI address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), CONNECT_MILLIS);
            socket.setSoTimeout(OPEN_MILLIS);
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException e) {
            // The connection is open, and the server waits for our first message.
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
