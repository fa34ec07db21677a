package io.nonet.cluster.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.internal.Gateways;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.testcontainers.containers.ContainerState;

/**
 * The server on the test's side, a host port or a container port, that a test has exposed to the cluster as a Consul service. This process
 * connects to it as the test itself would.
 */
sealed interface ExposedTarget extends Gateways.Target {
    /** A label of DNS. Consul also answers for names with an underscore. */
    Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9_-]{0,61}[A-Za-z0-9])?");

    int CONNECT_MILLIS = 5000;

    /** Returns a text such as {@code port 8080 of this host}. */
    String words();

    /** Throws an {@link IllegalArgumentException} if nothing accepts connections there. */
    void requireListening();

    /** A port on this host's loopback interface. */
    record HostPort(String name, int port) implements ExposedTarget {
        public HostPort {
            requireName(name);
            requirePort(name, port);
        }

        @Override
        public Socket connect() throws IOException {
            try {
                return open("127.0.0.1", port);
            } catch (ConnectException refused) {
                try {
                    return open("::1", port);
                } catch (IOException e) {
                    throw refused;
                }
            }
        }

        /** Linux lets nobody bind a port that has a listener. macOS refuses only the listener's own address. */
        @Override
        public boolean mayBeClosed(boolean hadSilentCall) {
            return Stream.of("127.0.0.1", "0.0.0.0", "::1").noneMatch(this::isTaken);
        }

        private boolean isTaken(String address) {
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(address, port));
                return false;
            } catch (IOException e) {
                // Other errors are those of a host without IPv6, and of a port that only root may bind.
                return String.valueOf(e.getMessage()).contains("in use");
            }
        }

        @Override
        public String words() {
            return "port " + port + " of this host";
        }

        @Override
        public void requireListening() {
            try {
                connect().close();
            } catch (IOException e) {
                throw refused(
                        name,
                        "nothing listens on 127.0.0.1:" + port + " (" + e.getMessage() + ")",
                        "Start the server first, on 127.0.0.1 or on all addresses, and pass the port that it has got.");
            }
        }
    }

    /** A published port of a container. It is looked up for each connection, since a container that starts again gets another. */
    record ContainerPort(String name, ContainerState container, int port) implements ExposedTarget {
        /** The engine accepts a connection itself, and ends it within milliseconds if the container refuses. */
        private static final int OPEN_MILLIS = 200;

        public ContainerPort {
            requireName(name);
            requireNonNull(container, "container");
            requirePort(name, port);
        }

        /** The only port that the container exposes. */
        static ContainerPort of(String name, ContainerState container) {
            requireName(name);
            List<Integer> ports = container.getExposedPorts();
            if (ports.isEmpty()) {
                throw refused(name, "the container exposes no port", "Add withExposedPorts(PORT) before you start it.");
            }
            if (ports.size() > 1) {
                throw refused(
                        name,
                        "the container exposes several ports, " + ports,
                        "Choose one, as in expose(\"" + name + "\", container, " + ports.get(0) + ").");
            }
            return new ContainerPort(name, container, ports.get(0));
        }

        @Override
        public Socket connect() throws IOException {
            try {
                int published = container.getMappedPort(port);
                return open(container.getHost(), published);
            } catch (IllegalStateException | IllegalArgumentException e) {
                throw new IOException("the container is stopped", e);
            }
        }

        @Override
        public String words() {
            return "port " + port + " of a container";
        }

        @Override
        public void requireListening() {
            if (!container.isRunning()) {
                throw refused(
                        name,
                        "the container does not run",
                        "Call its start() first, or give its field @Container and the class @Testcontainers.");
            }
            String address;
            try {
                address = container.getHost() + ":" + container.getMappedPort(port);
            } catch (IllegalArgumentException e) {
                throw refused(
                        name,
                        "the container does not publish port " + port + "; it exposes " + container.getExposedPorts(),
                        "Choose one of these, or add " + port + " to withExposedPorts before you start it.");
            }
            if (!accepts()) {
                throw refused(
                        name,
                        "nothing listens on port " + port + " of the container, which is published at " + address,
                        "Check its log. Its server must listen on all addresses, and its wait strategy must wait for that.");
            }
        }

        @Override
        public boolean mayBeClosed(boolean hadSilentCall) {
            return hadSilentCall || !container.isRunning();
        }

        @Override
        public boolean accepts() {
            try (Socket socket = connect()) {
                socket.setSoTimeout(OPEN_MILLIS);
                try {
                    return socket.getInputStream().read() >= 0;
                } catch (SocketTimeoutException e) {
                    // The server waits for the first message.
                    return true;
                }
            } catch (IOException e) {
                return false;
            }
        }
    }

    private static Socket open(String host, int port) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static void requireName(String name) {
        if (!NAME.matcher(requireNonNull(name, "name")).matches()) {
            throw refused(
                    "\"" + name + "\"",
                    "this is no name of a service in Consul's DNS",
                    "Use up to 63 letters, digits, hyphens and underscores that begin and end with a letter or digit,"
                            + " such as db for db.service.consul.");
        }
    }

    static void requirePort(String name, int port) {
        if (port < 1 || port > 65_535) {
            throw refused(
                    name,
                    port + " is no TCP port",
                    "Pass one from 1 to 65535. A server that chooses its port knows it only once it has started.");
        }
    }

    static IllegalArgumentException refused(String name, String problem, String remedy) {
        return new IllegalArgumentException("Cannot expose " + name + ": " + problem + ".\n  What to do: " + remedy);
    }
}
