package io.nonet.scenarios.workload.internal;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Envoy that Nomad adds to a group for a service: a sidecar, or a gateway.
 *
 * @param service the service's block
 */
public record MeshProxy(Kind kind, JsonNode service) {
    public static final String SIDECAR_IMAGE = "${meta.connect.sidecar_image}";
    public static final String GATEWAY_IMAGE = "${meta.connect.gateway_image}";

    /** Nomad names its task after this. */
    public enum Kind {
        PROXY("/SidecarService"),
        INGRESS("/Gateway/Ingress"),
        TERMINATING("/Gateway/Terminating"),
        MESH("/Gateway/Mesh");

        private final String block;

        Kind(String block) {
            this.block = "/Connect" + block;
        }
    }

    /**
     * A port of the proxy that leads to another service: an upstream, or the listener of an ingress gateway.
     *
     * @param host for HTTP
     * @param isLocal whether it leads to a service of this datacenter that the file names, from a TCP port
     */
    public record Route(String destination, String address, int port, String host, boolean tls, boolean isLocal) {}

    public static Optional<MeshProxy> of(JsonNode service) {
        return Stream.of(Kind.values())
                .filter(kind -> service.at(kind.block).isObject())
                .findFirst()
                .map(kind -> new MeshProxy(kind, service));
    }

    public static List<MeshProxy> in(JsonNode group) {
        return group.path("Services")
                .valueStream()
                .flatMap(service -> of(service).stream())
                .toList();
    }

    public static boolean isIn(JsonNode group) {
        return !in(group).isEmpty();
    }

    private JsonNode block() {
        return service.at(kind.block);
    }

    /** What the file changes in its task. */
    public JsonNode task() {
        return service.at("/Connect/SidecarTask");
    }

    /** The name that Nomad gives its task and its port. */
    public String label(String serviceName) {
        return "connect-" + kind.name().toLowerCase(Locale.ROOT) + "-" + serviceName;
    }

    public String taskName(String serviceName) {
        return text(task(), "Name").isEmpty() ? label(serviceName) : text(task(), "Name");
    }

    public boolean runsInDocker() {
        return text(task(), "Driver").matches("|docker");
    }

    /** The name of its image, with Nomad's variables. */
    public String image() {
        return task().at("/Config/image").asText(kind == Kind.PROXY ? SIDECAR_IMAGE : GATEWAY_IMAGE);
    }

    /** Its routes, as seen from a datacenter of Consul, whose name is empty if it is not known. */
    public List<Route> routes(String datacenter) {
        List<Route> routes = new ArrayList<>();
        for (JsonNode upstream : block().at("/Proxy/Upstreams")) {
            String name = text(upstream, "DestinationName");
            int port = upstream.path("LocalBindPort").asInt();
            boolean isLocal = isName(name)
                    && port > 0
                    && List.of("", datacenter).contains(text(upstream, "Datacenter"))
                    && text(upstream, "DestinationPeer").isEmpty()
                    && text(upstream, "DestinationType").matches("|service");
            String bound = text(upstream, "LocalBindAddress");
            routes.add(new Route(
                    name, bound.matches("127(\\.\\d+){3}") ? bound : "127.0.0.1", port, name, false, isLocal));
        }
        for (JsonNode listener : block().path("Listeners")) {
            for (JsonNode target : listener.path("Services")) {
                String name = text(target, "Name");
                String host =
                        target.at("/Hosts/0").asText(name + ".ingress.consul").replace("*", "any");
                routes.add(new Route(
                        name,
                        "127.0.0.1",
                        listener.path("Port").asInt(),
                        host,
                        block().at("/TLS/Enabled").asBoolean(),
                        isName(name)));
            }
        }
        return routes;
    }

    /** The route of an ingress gateway at its service's port, if the file tells which that is. */
    public Optional<Route> entrance() {
        List<Route> all = kind == Kind.INGRESS ? routes("") : List.of();
        boolean hasOnePort = all.stream().map(Route::port).distinct().count() == 1;
        return all.stream()
                .filter(route -> route.isLocal()
                        && (hasOnePort || text(service, "PortLabel").equals(Integer.toString(route.port()))))
                .findFirst();
    }

    private static boolean isName(String name) {
        return name.matches("\\w[\\w.-]*");
    }

    /** The services outside of the mesh that a terminating gateway stands for. */
    public List<String> linkedServices() {
        return block().path("Services").findValuesAsText("Name").stream()
                .filter(MeshProxy::isName)
                .toList();
    }

    /** The ports of tasks to which it passes connections, besides the service's own. */
    public Stream<String> forwardsTo() {
        return Stream.of("LocalServicePort", "LocalPathPort")
                .flatMap(field -> block().findValuesAsText(field).stream())
                .filter(port -> port.matches("[1-9]\\d*"));
    }

    /** The labels and numbers of the ports on which it listens itself. */
    Stream<String> listensOn() {
        return Stream.of(
                        Stream.of(kind == Kind.PROXY ? text(block(), "Port") : text(service, "PortLabel")),
                        block().findValuesAsText("ListenerPort").stream(),
                        routes("").stream().map(route -> Integer.toString(route.port())),
                        service.path("Checks")
                                .valueStream()
                                .filter(check -> check.path("Expose").asBoolean())
                                .map(check -> text(check, "PortLabel"))
                                .filter(port -> !port.equals(text(service, "PortLabel"))),
                        service.path("Connect").findValuesAsText("envoy_prometheus_bind_addr").stream()
                                .map(address -> address.replaceAll(".*(:|PORT_)|}", "")))
                .flatMap(some -> some);
    }
}
