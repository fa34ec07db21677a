package io.nonet.jobs.internal.relay;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/** Opens connections from the host to an instance of a service inside the cluster. */
public interface Dialer {
    /**
     * A socket that is not connected yet.
     *
     * @param linger how long the other side may go on after this one has sent all
     */
    Socket socket(Duration linger);

    /** Fails if a connection on which nothing else will be sent has reached only a proxy. */
    default void requireReached(Socket socket) throws IOException {}
}
