package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.InspectVolumeResponse;
import nonet.internal.com.github.dockerjava.api.model.Network;

/**
 * The ports of the host on which the nodes of a kept cluster are published. Nonet chooses them and keeps them in a label, because the engine would
 * choose others at each start of a container, and the user's application would go on calling the old ones.
 *
 * @param byTarget by the node and its own port, such as {@code consul-0:8501}; empty if the engine is on another computer
 */
record HostPorts(Map<String, Integer> byTarget) {
    static final HostPorts NONE = new HostPorts(Map.of());
    /** Below the ephemeral ports of Linux and macOS, so that no connection takes the port of a machine that is off. */
    private static final int FIRST = 21_000;

    private static final int COUNT = 4000;
    private static final Pattern ENTRY = Pattern.compile("([^ =]+)=(\\d{1,5})");

    static HostPorts of(Map<String, String> labels) {
        return new HostPorts(ENTRY.matcher(labels.getOrDefault(Labels.PORTS, ""))
                .results()
                .collect(Collectors.toMap(
                        entry -> entry.group(1), entry -> Integer.valueOf(entry.group(2)), (first, any) -> first)));
    }

    String label() {
        return byTarget.entrySet().stream().map(Object::toString).sorted().collect(Collectors.joining(" "));
    }

    /** The ports of a node that the host reaches. */
    static List<Integer> apis(Topology topology, NodeSpec node) {
        return Components.apis(topology, node).stream().map(Port::number).toList();
    }

    /** The ports of the host that lead to a node, by the node's own. */
    Map<Integer, Integer> byPort(Topology topology, NodeSpec node) {
        Map<Integer, Integer> published = new TreeMap<>();
        apis(topology, node)
                .forEach(port -> Optional.ofNullable(byTarget.get(target(node, port)))
                        .ifPresent(onHost -> published.put(port, onHost)));
        return published;
    }

    private static String target(NodeSpec node, int port) {
        return node.name() + ":" + port;
    }

    /** Whether an error of the engine says that another program has a port. */
    static boolean isTaken(String error) {
        return error.contains("address already in use") || error.contains("port is already allocated");
    }

    /** Returns the ports of all clusters of the engine, whether they run or not. */
    private static Set<Integer> reserved(DockerClient docker) {
        List<String> label = List.of(Labels.PORTS);
        return Stream.concat(
                        docker.listNetworksCmd().withFilter("label", label).exec().stream()
                                .map(Network::getLabels),
                        Stream.ofNullable(docker.listVolumesCmd()
                                        .withFilter("label", label)
                                        .exec()
                                        .getVolumes())
                                .flatMap(List::stream)
                                .map(InspectVolumeResponse::getLabels))
                .flatMap(labels -> of(labels).byTarget.values().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Works like the other overload, with the ports of an engine's clusters.
     *
     * @param isNear whether its ports may be on this computer; if not, none is added
     */
    void reserve(Engine engine, boolean isNear, Topology topology, Consumer<HostPorts> save) {
        if (isNear) {
            // Clusters of one name on two engines must not be taken for each other.
            String seed = topology.name() + (engine.connection.isDefaultSocket() ? "" : engine.connection.host);
            reserve(topology, seed, () -> reserved(engine.docker), save);
        } else {
            save.accept(this);
        }
    }

    /**
     * Adds free ports for the nodes that have none. They stay bound until they are saved, so that two launches never choose the same.
     *
     * @param seed decides where the search begins
     * @param reserved reads the ports that are saved
     * @throws EnvironmentUnusableException if too few are free
     */
    void reserve(Topology topology, String seed, Supplier<Set<Integer>> reserved, Consumer<HostPorts> save) {
        List<String> lacking = topology.nodes().stream()
                .flatMap(node -> apis(topology, node).stream().map(port -> target(node, port)))
                .filter(target -> !byTarget.containsKey(target))
                .toList();
        int start = Math.floorMod(seed.hashCode() * 31, COUNT);
        Iterator<Integer> candidates = IntStream.range(0, COUNT)
                .map(step -> FIRST + (start + step) % COUNT)
                .iterator();
        Map<String, Integer> added = new HashMap<>();
        try (BoundPorts bound = new BoundPorts()) {
            Set<Integer> taken = reserved.get();
            while (added.size() < lacking.size()) {
                for (String target : lacking) {
                    if (!added.containsKey(target)) {
                        added.put(target, bound.bindNext(candidates, taken));
                    }
                }
                // Another launch may have saved and released its ports meanwhile.
                taken = reserved.get();
                added.values().removeAll(taken);
            }
            added.putAll(byTarget);
            save.accept(new HostPorts(added));
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot reserve ports from " + FIRST + " to " + (FIRST + COUNT - 1) + " on 127.0.0.1: "
                            + e.getMessage(),
                    "Remove the clusters that you no longer need; nonet list shows them.",
                    e);
        }
    }

    private static final class BoundPorts implements Closeable {
        private final List<ServerSocket> sockets = new ArrayList<>();

        int bindNext(Iterator<Integer> candidates, Set<Integer> taken) throws IOException {
            while (candidates.hasNext()) {
                int port = candidates.next();
                if (!taken.contains(port) && bind(port)) {
                    return port;
                }
            }
            throw new IOException("too few are free");
        }

        private boolean bind(int port) throws IOException {
            ServerSocket socket = new ServerSocket();
            sockets.add(socket);
            // Otherwise macOS would let it hide a program that listens on all addresses.
            socket.setReuseAddress(false);
            try {
                socket.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port));
                return true;
            } catch (BindException e) {
                socket.close();
                return false;
            }
        }

        @Override
        public void close() throws IOException {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }
}
