package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.stream.internal.Tunnel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;

/**
 * The ports on this computer that lead to the containers of one cluster. They are this process's own, and pass the cluster's {@link
 * RelayContainer}, unless the engine publishes a kept cluster's ports here. Thread-safe.
 */
final class ClusterAccess {
    /** No program listens on this port. */
    static final int CLOSED_PORT = 1;

    private static final int CONNECT_MILLIS = 500;

    final RelayContainer relay;
    private final Engine engine;

    /** By the name of a node or of another container, which keeps its ports if it is replaced. */
    private final Map<String, Target> targets = new ConcurrentHashMap<>();

    private final Map<String, Map<Integer, Tunnel>> tunnels = new ConcurrentHashMap<>();

    /** The containers that did not run at the last look. */
    private final Set<String> stopped = ConcurrentHashMap.newKeySet();

    private volatile int somePublishedPort;
    private volatile boolean hasSeenPublishedPort;

    private record Target(String container, String address) {}

    /** @param network the id of the cluster's network */
    ClusterAccess(Engine engine, String cluster, String network) {
        this.engine = engine;
        this.relay = new RelayContainer(engine, cluster, network);
    }

    /** From now on, the ports for this name lead to this container. */
    void follow(String name, String container, String address) {
        targets.put(name, new Target(container, address));
    }

    /** Takes note of what the engine has said about a container. */
    void saw(String container, boolean runs, Collection<Integer> published) {
        if (runs) {
            stopped.remove(container);
        } else {
            stopped.add(container);
        }
        published.stream().findFirst().ifPresent(port -> somePublishedPort = port);
    }

    /**
     * Whether the ports that the engine publishes are on this computer; true while no container runs that has one. Only a connection
     * tells: an engine's socket may be forwarded from another host, and that of a virtual machine comes with its ports.
     */
    boolean seesPublishedPorts() {
        if (hasSeenPublishedPort || somePublishedPort == 0) {
            return true;
        }
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(
                    new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), somePublishedPort), CONNECT_MILLIS);
            hasSeenPublishedPort = true;
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * The port on 127.0.0.1 that leads to a port of a {@linkplain #follow followed} container, until this process ends.
     *
     * @throws EnvironmentUnusableException if the engine is lost or has stalled
     */
    int port(String name, int port) {
        if (relay.connect().isEmpty() && relay.isOver()) {
            return CLOSED_PORT;
        }
        return tunnels.computeIfAbsent(name, _ -> new ConcurrentHashMap<>())
                .computeIfAbsent(port, _ -> listen(name, port))
                .port();
    }

    private Tunnel listen(String name, int port) {
        try {
            return new Tunnel(() -> way(name, port), false);
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot listen on 127.0.0.1 for " + name + ": " + e.getMessage() + ".",
                    "Raise the limit of open files: ulimit -n.",
                    e);
        }
    }

    /** Empty for a container that does not run, whose address would stay silent for seconds. */
    private Optional<Tunnel.Way> way(String name, int port) {
        return Optional.ofNullable(targets.get(name))
                .filter(target -> !stopped.contains(target.container()) || runs(target.container()))
                .flatMap(target -> relay.connect().map(streams -> new Tunnel.Way(streams, target.address(), port)));
    }

    private boolean runs(String container) {
        try {
            saw(
                    container,
                    Boolean.TRUE.equals(engine.docker
                            .inspectContainerCmd(container)
                            .exec()
                            .getState()
                            .getRunning()),
                    List.of());
            return !stopped.contains(container);
        } catch (NotFoundException e) {
            return false;
        }
    }

    /** Ends the connections to a container that this process has stopped or removed. Its ports stay. */
    void disconnect(String name) {
        Optional.ofNullable(targets.get(name)).ifPresent(target -> stopped.add(target.container()));
        tunnels.getOrDefault(name, Map.of()).values().forEach(Tunnel::endConnections);
    }

    /** Closes the ports for a name. */
    void forget(String name) {
        targets.remove(name);
        Optional.ofNullable(tunnels.remove(name)).ifPresent(own -> own.values().forEach(Tunnel::close));
    }

    void close() {
        relay.close();
        List.copyOf(tunnels.keySet()).forEach(this::forget);
    }
}
