package io.nonet.jobs.internal.model;

import static io.nonet.client.internal.JsonNodes.forEachField;
import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.jobs.internal.values.Texts;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads the services of one task group from a job's JSON, with their checks and Connect proxies.
 *
 * @param jobName for the names of services
 */
record ServiceReader(String jobId, String jobName, String group) {
    /** How late a script's result may be: {@code ttlCheckBuffer} in {@code command/agent/consul/service_client.go} of Nomad 1.4.3. */
    private static final Duration SCRIPT_DELAY = Duration.ofSeconds(31);

    /** @param owner the group, or the task of this name */
    List<ServiceBlock> of(Block owner, Optional<String> task) {
        return owner.blocks("Services").stream()
                .map(service -> service(service, task))
                .toList();
    }

    private ServiceBlock service(Block service, Optional<String> task) {
        Optional<ProxyBlock.Kind> kind = Stream.of(ProxyBlock.Kind.values())
                .filter(one -> settings(service, one).exists())
                .findFirst();
        String name = name(service.text("Name"), task);
        return new ServiceBlock(
                service.origin(),
                jobId,
                group,
                task,
                name,
                service.givenText("PortLabel")
                        .or(() ->
                                kind.filter(ProxyBlock.Kind.TERMINATING::equals).map(one -> label(one, name)))
                        .orElse(""),
                service.text("Provider").equals("nomad"),
                Hidden.of(service.texts("Tags")),
                service.blocks("Checks").stream()
                        .map(check -> check(check, service, name))
                        .toList(),
                kind.map(one -> proxy(one, service, name)),
                service.block("Connect").exists(),
                !service.text("Address").isEmpty(),
                service.text("Address").isEmpty()
                        && service.findTexts("AddressMode").stream().allMatch(mode -> mode.matches("|auto|host")),
                service.block("Identity").exists(),
                service.texts("Tags").stream().anyMatch(tag -> tag.startsWith("traefik."))
                        && !service.texts("Tags").contains("traefik.enable=false"),
                Hidden.of(Texts.in(service.json()).toList()));
    }

    /** By {@code Service.Canonicalize} in {@code api/services.go} and {@code nomad/structs/services.go} of Nomad 1.4.3. */
    private String name(String given, Optional<String> task) {
        if (given.isEmpty()) {
            return jobName + "-" + group + task.map(own -> "-" + own).orElse("");
        }
        String owner = task.orElse("group");
        return given.replace("${JOB}", jobName)
                .replace("${TASKGROUP}", group)
                .replace("${TASK}", owner)
                // The client replaces these, in the same way for all instances.
                .replace("${NOMAD_JOB_NAME}", jobName)
                .replace("${NOMAD_JOB_ID}", jobId)
                .replace("${NOMAD_GROUP_NAME}", group)
                .replace("${NOMAD_TASK_NAME}", task.orElse("${NOMAD_TASK_NAME}"))
                .replace("${BASE}", jobName + "-" + group + "-" + owner);
    }

    private static CheckBlock check(Block check, Block service, String serviceName) {
        String type = check.text("Type");
        Duration cycle = check.timeOrZero("Interval").plus(check.timeOrZero("Timeout"));
        // Consul's StatusHandler reports it as critical after this number of failures; 0 means the first.
        Duration toCritical = cycle.multipliedBy(
                Math.max(1, check.number("FailuresBeforeCritical").orElse(0)));
        Map<String, List<String>> headers = new TreeMap<>();
        forEachField(
                check.json().path("Header"),
                (header, values) -> headers.put(
                        header, valuesOf(values).map(JsonNode::asText).toList()));
        return new CheckBlock(
                check.origin(),
                // ServiceCheck.Canonicalize in api/services.go of Nomad 1.4.3.
                check.givenText("Name").orElse("service: \"" + serviceName + "\" check"),
                type,
                check.text("PortLabel"),
                type.equals("grpc")
                        ? check.isTrue("GRPCUseTLS")
                        : check.text("Protocol").equals("https"),
                check.isTrue("Expose"),
                check.givenText("OnUpdate").orElse(service.text("OnUpdate")),
                check.timeOrZero("Interval"),
                cycle,
                type.equals("script") ? toCritical.plus(SCRIPT_DELAY) : toCritical,
                // A check's block without a limit keeps that of its service.
                check.number("CheckRestart/Limit")
                        .filter(limit -> limit > 0)
                        .or(() -> service.number("CheckRestart/Limit"))
                        .or(() -> check.number("CheckRestart/Limit")),
                check.time("CheckRestart/Grace").or(() -> service.time("CheckRestart/Grace")),
                Hidden.of(new CheckBlock.Request(
                        check.text("Method"),
                        check.text(type.equals("grpc") ? "GRPCService" : "Path"),
                        Collections.unmodifiableMap(headers),
                        check.text("Body"),
                        check.text("TLSServerName"))),
                check.isTrue("TLSSkipVerify"));
    }

    private static Block settings(Block service, ProxyBlock.Kind kind) {
        return service.block(
                switch (kind) {
                    case PROXY -> "Connect/SidecarService";
                    case INGRESS -> "Connect/Gateway/Ingress";
                    case TERMINATING -> "Connect/Gateway/Terminating";
                    case MESH -> "Connect/Gateway/Mesh";
                });
    }

    /** The name that Nomad gives a proxy's task and its port. */
    private static String label(ProxyBlock.Kind kind, String serviceName) {
        return "connect-" + kind.name().toLowerCase(Locale.ROOT) + "-" + serviceName;
    }

    private static ProxyBlock proxy(ProxyBlock.Kind kind, Block service, String serviceName) {
        Block settings = settings(service, kind);
        Block task = service.block("Connect/SidecarTask");
        List<ProxyBlock.Route> listeners = listeners(settings);
        List<ProxyBlock.Route> routes = Stream.concat(
                        settings.blocks("Proxy/Upstreams").stream().map(ServiceReader::upstream), listeners.stream())
                .toList();
        boolean hasOnePort =
                listeners.stream().map(ProxyBlock.Route::port).distinct().count() == 1;
        return new ProxyBlock(
                settings.origin(),
                kind,
                task.givenText("Name").orElse(label(kind, serviceName)),
                task.text("Driver").matches("|docker"),
                routes,
                listeners.stream()
                        .filter(route -> route.isPlain()
                                && (hasOnePort || service.text("PortLabel").equals(Integer.toString(route.port()))))
                        .findFirst(),
                settings.blocks("Services").stream()
                        .map(linked -> linked.text("Name"))
                        .filter(ServiceReader::isName)
                        .toList(),
                Stream.of("LocalServicePort", "LocalPathPort")
                        .flatMap(field -> settings.findTexts(field).stream())
                        .filter(port -> port.matches("[1-9]\\d*"))
                        .toList(),
                settings.givenText("Proxy/Config/protocol").orElse("tcp"),
                listensOn(kind, service, routes),
                settings.block("Proxy/TransparentProxy").exists(),
                Optional.of(task.origin())
                        .filter(any ->
                                task.hasAny("Config") || !task.text("Driver").isEmpty()),
                Hidden.of(task.givenText("Config/image")
                        .orElse(kind == ProxyBlock.Kind.PROXY ? ProxyBlock.SIDECAR_IMAGE : ProxyBlock.GATEWAY_IMAGE)),
                resources(task.block("Resources")));
    }

    private static List<String> listensOn(ProxyBlock.Kind kind, Block service, List<ProxyBlock.Route> routes) {
        Block settings = settings(service, kind);
        return Stream.of(
                        Stream.of(kind == ProxyBlock.Kind.PROXY ? settings.text("Port") : service.text("PortLabel")),
                        settings.findTexts("ListenerPort").stream(),
                        routes.stream().map(route -> Integer.toString(route.port())),
                        service.blocks("Checks").stream()
                                .filter(check -> check.isTrue("Expose"))
                                .map(check -> check.text("PortLabel"))
                                .filter(port -> !port.equals(service.text("PortLabel"))),
                        service.block("Connect").findTexts("envoy_prometheus_bind_addr").stream()
                                .map(address -> address.replaceAll(".*(:|PORT_)|}", "")))
                .flatMap(some -> some)
                .filter(port -> !port.isEmpty())
                .toList();
    }

    private static ProxyBlock.Route upstream(Block upstream) {
        String name = upstream.text("DestinationName");
        int port = upstream.number("LocalBindPort").orElse(0);
        String bound = upstream.text("LocalBindAddress");
        return new ProxyBlock.Route(
                name,
                bound.matches("127(\\.\\d+){3}") ? bound : "127.0.0.1",
                port,
                name,
                false,
                upstream.text("Datacenter"),
                isName(name)
                        && port > 0
                        && upstream.text("DestinationPeer").isEmpty()
                        && upstream.text("DestinationType").matches("|service"));
    }

    private static List<ProxyBlock.Route> listeners(Block gateway) {
        return gateway.blocks("Listeners").stream()
                .flatMap(listener -> listener.blocks("Services").stream()
                        .map(target -> new ProxyBlock.Route(
                                target.text("Name"),
                                "127.0.0.1",
                                listener.number("Port").orElse(0),
                                target.givenText("Hosts/0")
                                        .orElse(target.text("Name") + ".ingress.consul")
                                        .replace("*", "any"),
                                gateway.isTrue("TLS/Enabled"),
                                "",
                                isName(target.text("Name")))))
                .toList();
    }

    private static boolean isName(String name) {
        return name.matches("\\w[\\w.-]*");
    }

    static ResourcesBlock resources(Block resources) {
        return new ResourcesBlock(
                resources.origin(),
                resources.number("CPU"),
                resources.number("MemoryMB"),
                resources.number("Cores").orElse(0),
                resources.hasAny("Devices"),
                resources.blocks("Networks").stream()
                        .flatMap(network -> ports(network).stream())
                        .toList());
    }

    static List<PortBlock> ports(Block network) {
        return Stream.of("ReservedPorts", "DynamicPorts")
                .flatMap(kind -> network.blocks(kind).stream())
                .map(port -> new PortBlock(
                        port.origin(),
                        port.text("Label"),
                        port.number("Value").orElse(0),
                        port.number("To").orElse(0),
                        port.text("HostNetwork")))
                .toList();
    }
}
