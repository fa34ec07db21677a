package io.nonet.jobs.internal.model;

import io.nonet.jobs.internal.values.Hidden;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Envoy that Nomad adds to a group for a service: a sidecar, or a gateway.
 *
 * @param taskName that of the task that Nomad adds
 * @param routes its upstreams, or the listeners of an ingress gateway
 * @param entrance the route of an ingress gateway at its service's port, if the file tells which that is
 * @param linkedServices the services outside of the mesh that a terminating gateway stands for
 * @param forwardsTo the ports of tasks to which it passes connections, besides the service's own
 * @param protocol what the file says that the service speaks; {@code tcp} by default
 * @param listensOn the labels and numbers of the ports on which it listens itself
 * @param ownProgram its block {@code sidecar_task}, if that has a driver or settings for one
 * @param image with Nomad's variables
 */
public record ProxyBlock(
        Origin origin,
        Kind kind,
        String taskName,
        boolean runsInDocker,
        List<Route> routes,
        Optional<Route> entrance,
        List<String> linkedServices,
        List<String> forwardsTo,
        String protocol,
        List<String> listensOn,
        boolean isTransparent,
        Optional<Origin> ownProgram,
        Hidden<String> image,
        ResourcesBlock resources) {
    public static final String SIDECAR_IMAGE = "${meta.connect.sidecar_image}";
    public static final String GATEWAY_IMAGE = "${meta.connect.gateway_image}";

    public ProxyBlock {
        listensOn = List.copyOf(listensOn);
        routes = List.copyOf(routes);
        linkedServices = List.copyOf(linkedServices);
        forwardsTo = List.copyOf(forwardsTo);
    }

    /** Nomad names its task after this. */
    public enum Kind {
        PROXY,
        INGRESS,
        TERMINATING,
        MESH
    }

    /**
     * A port of the proxy that leads to another service.
     *
     * @param host for HTTP
     * @param datacenter of the destination; empty for the proxy's own
     * @param isPlain whether it leads from a TCP port to a service that the file names, and not to a peer or a query
     */
    public record Route(
            String destination,
            String address,
            int port,
            String host,
            boolean tls,
            String datacenter,
            boolean isPlain) {
        /** Whether it is plain, and stays in this datacenter of Consul, whose name is empty if it is not known. */
        public boolean isLocalIn(String own) {
            return isPlain && (datacenter.isEmpty() || datacenter.equals(own));
        }
    }

    /** The services that it leads to in its own datacenter. */
    List<Lookup> lookups() {
        return Stream.concat(
                        routes.stream().filter(route -> route.isLocalIn("")).map(Route::destination),
                        linkedServices.stream())
                .map(service -> new Lookup(service, false))
                .toList();
    }
}
