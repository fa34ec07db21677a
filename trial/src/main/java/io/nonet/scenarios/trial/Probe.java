package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.scenarios.workload.internal.JobService;
import io.nonet.scenarios.workload.internal.MeshProxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What clients send to a service.
 *
 * @param registrations the blocks in the job files whose instances get it; all have one name and one provider
 * @param isChosen whether the user asked for it; if not, it repeats a check
 * @param isDirect whether it goes to the service's own port, even if that has a sidecar
 * @param through the load balancer that gets the call, at the call's port
 */
record Probe(
        List<JobService> registrations, Call call, boolean isChosen, boolean isDirect, Optional<Balancer> through) {
    Probe(List<JobService> registrations, Call call, boolean isChosen) {
        this(registrations, call, isChosen, false, Optional.empty());
    }

    Probe direct() {
        return new Probe(registrations, call, isChosen, true, through);
    }

    enum Protocol {
        /** In the order in which their answers say most about a service. */
        HTTP,
        GRPC,
        TCP
    }

    /**
     * One request, or one connection.
     *
     * @param path for gRPC the service whose health is asked; empty for the whole server
     * @param port a label or a number; empty for the service's own port
     * @param serverName for TLS; empty for none
     */
    record Call(
            Protocol protocol,
            boolean tls,
            String method,
            String path,
            String body,
            Map<String, List<String>> headers,
            String port,
            String serverName) {
        static final Call CONNECTION = new Call(Protocol.TCP, false, "", "", "", Map.of(), "", "");

        /** What the best check of a service does; a connection if it has none that a client can repeat. Empty if it has no port. */
        static Optional<Call> of(JobService service) {
            if (service.proxy().isPresent()) {
                return throughEnvoy(service, service.proxy().get());
            }
            return service.json()
                    .path("Checks")
                    .valueStream()
                    .flatMap(check -> of(check, service.port()).stream())
                    .min(Comparator.comparing(Call::protocol)
                            .thenComparing(call -> !call.port().isEmpty()))
                    .or(() -> service.port().isEmpty() ? Optional.empty() : Optional.of(CONNECTION));
        }

        /** The mesh leads only to the service's own port, which an exposed check asks, too. */
        private static Optional<Call> throughEnvoy(JobService service, MeshProxy proxy) {
            if (service.port().isEmpty() && proxy.forwardsTo().findAny().isEmpty()) {
                return Optional.empty();
            }
            if (proxy.kind() != MeshProxy.Kind.PROXY) {
                return Optional.of(proxy.entrance()
                        .map(route -> new Call(
                                Protocol.TCP, false, "", "", "", Map.of("Host", List.of(route.host())), "", ""))
                        .orElse(CONNECTION));
            }
            return service.json()
                    .path("Checks")
                    .valueStream()
                    .flatMap(check ->
                            of(check, check.path("Expose").asBoolean() ? text(check, "PortLabel") : service.port())
                                    .stream())
                    .filter(call -> call.port().isEmpty())
                    .min(Comparator.comparing(Call::protocol))
                    .or(() -> Optional.of(CONNECTION));
        }

        private static Optional<Call> of(JsonNode check, String servicePort) {
            String port = text(check, "PortLabel").equals(servicePort) ? "" : text(check, "PortLabel");
            String type = text(check, "Type");
            String name = text(check, "TLSServerName");
            Map<String, List<String>> headers = new TreeMap<>();
            check.path("Header")
                    .forEachEntry((header, values) -> headers.put(
                            header, values.valueStream().map(JsonNode::asText).toList()));
            boolean hasVariable = Stream.of("Path", "Header", "Body", "GRPCService", "TLSServerName")
                    .anyMatch(field -> check.path(field).toString().contains("${"));
            if (type.equals("script") || port.contains("${")) {
                return Optional.empty();
            }
            if (type.equals("tcp") || hasVariable) {
                return Optional.of(new Call(Protocol.TCP, false, "", "", "", Map.of(), port, ""));
            }
            if (type.equals("grpc")) {
                boolean tls = check.path("GRPCUseTLS").asBoolean();
                return Optional.of(
                        new Call(Protocol.GRPC, tls, "POST", text(check, "GRPCService"), "", Map.of(), port, name));
            }
            String method = text(check, "Method").toUpperCase(Locale.ROOT);
            String path = text(check, "Path");
            return Optional.of(new Call(
                    Protocol.HTTP,
                    text(check, "Protocol").equals("https"),
                    method.isEmpty() ? "GET" : method,
                    path.startsWith("/") ? path : "/" + path,
                    text(check, "Body"),
                    headers,
                    port,
                    name));
        }

        /** The user's request in place of this call. A check of another port says nothing about the service's own. */
        Call replacedBy(ServiceRequest request) {
            Call like = protocol != Protocol.GRPC && port.isEmpty() ? this : CONNECTION;
            return new Call(
                    Protocol.HTTP,
                    like.tls,
                    request.method(),
                    request.path(),
                    request.body(),
                    like.headers,
                    "",
                    like.serverName);
        }

        /** Without headers and body, which may be secret. */
        @Override
        public String toString() {
            String how = (tls ? " over TLS" : "") + (port.isEmpty() ? "" : " at port " + port);
            return switch (protocol) {
                case HTTP -> method + " " + path + how;
                case GRPC -> "the gRPC health check" + how;
                case TCP -> "only TCP connections" + how;
            };
        }
    }

    /**
     * What clients send to the services of these groups.
     *
     * @param only the only service that gets requests, besides those that a request names
     * @throws JobFileException if the user names a service that no group has
     */
    static List<Probe> choose(List<Group> groups, Optional<String> only, List<ServiceRequest> requests) {
        List<Probe> ofChecks = ofChecks(groups);
        only.ifPresent(name -> require("--service", name, ofChecks));
        List<Probe> chosen = new ArrayList<>();
        for (ServiceRequest request : requests) {
            Probe replaced = request.service()
                    .or(() -> only)
                    .map(name -> require("--request", name, ofChecks))
                    .or(() -> ofChecks.stream().min(Comparator.comparing(probe -> !probe.speaksHttp())))
                    .orElseThrow(() -> new JobFileException("--request: cannot send " + request
                            + ", since no job has a service with a fixed name and a port"));
            chosen.add(new Probe(replaced.registrations, replaced.call.replacedBy(request), true));
        }
        Set<String> asked = chosen.stream().map(Probe::service).collect(Collectors.toSet());
        ofChecks.stream()
                .filter(probe -> !asked.contains(probe.service()))
                .filter(probe -> only.map(probe.service()::equals).orElse(true))
                .forEach(chosen::add);
        return chosen.stream().distinct().toList();
    }

    /** For each service with a fixed name and a port what its best check does. */
    static List<Probe> ofChecks(List<Group> groups) {
        Map<Lookup, List<JobService>> byName = groups.stream()
                .flatMap(group -> group.services.stream())
                .filter(service ->
                        !service.hasVariableInName() && Call.of(service).isPresent())
                .collect(Collectors.groupingBy(
                        service -> new Lookup(service.name(), service.isInNomad()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byName.values().stream().map(Probe::ofBestCheck).toList();
    }

    /** Blocks of one name may register different ports. So only those get the call that have its port, or the same check. */
    private static Probe ofBestCheck(List<JobService> blocks) {
        JobService best = Collections.min(
                blocks,
                Comparator.comparing(block -> Call.of(block).orElseThrow().protocol()));
        Call call = Call.of(best).orElseThrow();
        return new Probe(
                blocks.stream()
                        .filter(block -> block.port().equals(best.port())
                                || Call.of(block).orElseThrow().equals(call))
                        .toList(),
                call,
                false);
    }

    private static Probe require(String option, String name, List<Probe> known) {
        return known.stream()
                .filter(probe -> probe.service().equals(name))
                .findFirst()
                .orElseThrow(() -> new JobFileException(option + ": expected a service with a fixed name and a port ("
                        + (known.isEmpty()
                                ? "there is none"
                                : known.stream().map(Probe::service).collect(Collectors.joining(", ")))
                        + "), found " + name));
    }

    String service() {
        return registrations.get(0).name();
    }

    Lookup lookup() {
        return new Lookup(
                service() + (hasSidecar() ? JobService.SIDECAR : ""),
                registrations.get(0).isInNomad());
    }

    boolean hasSidecar() {
        return !isDirect && registrations.get(0).has(MeshProxy.Kind.PROXY);
    }

    boolean speaksHttp() {
        return call.protocol() == Protocol.HTTP;
    }

    boolean reaches(Group group) {
        return group.services.stream().anyMatch(own -> registrations.stream().anyMatch(one -> isSame(one, own)));
    }

    /** Two jobs may have equal blocks. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(JobService one, JobService other) {
        return one == other;
    }

    /** Such as {@code GET /health of service web}. */
    @Override
    public String toString() {
        if (through.isPresent()) {
            return "%s %s://%s%s through %s, of service %s"
                    .formatted(
                            call.method(),
                            call.tls() ? "https" : "http",
                            call.serverName(),
                            call.path(),
                            through.get().label(),
                            service());
        }
        return call + (call.protocol() == Protocol.TCP ? " to" : " of") + " service " + service()
                + (hasSidecar() ? " through the mesh" : "");
    }
}
