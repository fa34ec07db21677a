package io.nonet.trial.internal.round;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.JobFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the request that Nonet's test clients send to a service again and again.
 *
 * @param registrations the blocks in the job files whose instances get it; all have one name and one provider
 * @param isChosen whether the user asked for it; if not, it repeats a check
 * @param isDirect whether it goes to the service's own port, even if that has a sidecar
 * @param through the load balancer that gets the call, at the call's port
 */
public record ServiceProbe(
        List<ServiceBlock> registrations, Call call, boolean isChosen, boolean isDirect, Optional<Balancer> through) {
    public ServiceProbe {
        registrations = List.copyOf(registrations);
    }

    public ServiceProbe(List<ServiceBlock> registrations, Call call, boolean isChosen) {
        this(registrations, call, isChosen, false, Optional.empty());
    }

    /** Returns a copy for a guessed request that the service turns out to have. An error such as 404 is a failure then. */
    public ServiceProbe withoutExcuse() {
        Call own = new Call(
                call.protocol, call.tls, call.method, call.path, call.body, call.headers, call.port, call.serverName);
        return new ServiceProbe(registrations, own, isChosen, isDirect, through);
    }

    public ServiceProbe direct() {
        return new ServiceProbe(registrations, call, isChosen, true, through);
    }

    /**
     * Returns a copy that also asks the instances of an older version. If their checks differ, neither is a request that both must answer,
     * so clients only connect. Empty if that version does not have the service.
     *
     * @param older the probes of its {@linkplain #ofChecks checks}
     */
    public Optional<ServiceProbe> alsoFor(List<ServiceProbe> older) {
        return older.stream()
                .filter(old -> old.lookup().equals(lookup()))
                .findFirst()
                .map(old -> new ServiceProbe(
                        Stream.concat(old.registrations.stream(), registrations.stream())
                                .toList(),
                        isChosen || old.call.equals(call) ? call : Call.CONNECTION,
                        isChosen));
    }

    /** Whether it fails whenever a check of this service would. */
    public boolean coversChecksOf(ServiceBlock service) {
        return through.isEmpty()
                && registrations.contains(service)
                && service.checks().stream()
                        .allMatch(check -> Call.of(check, service.port())
                                .filter(own -> check.type().equals("tcp")
                                        ? own.port().equals(call.port())
                                        : !isChosen && own.protocol() != Protocol.TCP && own.equals(call))
                                .isPresent());
    }

    /** Numbered records for the same instances, at the service's own port. */
    public ServiceProbe writing(String protocol) {
        return speaking(Protocol.WRITES, protocol, false);
    }

    /** Returns a probe that writes numbered records by the user's own requests. */
    public ServiceProbe writingOverHttp() {
        return speaking(Protocol.WRITES, "HTTP", true);
    }

    /** Returns a probe that only logs in, for a replica, which takes no writes. */
    public ServiceProbe loggingIn(String protocol) {
        return speaking(Protocol.LOGINS, protocol, false);
    }

    private ServiceProbe speaking(Protocol kind, String protocol, boolean chosen) {
        Call own = new Call(kind, false, protocol, "", Hidden.of(""), Hidden.of(Map.of()), "", "");
        return new ServiceProbe(registrations, own, chosen, isDirect, Optional.empty());
    }

    public enum Protocol {
        /** These are in the order in which their answers say most about a service. */
        HTTP,
        GRPC,
        TCP,
        /** Numbered records, in the language of a database or broker. No check asks that. */
        WRITES,
        /** Logins to a replica, in the same language. */
        LOGINS
    }

    /**
     * One request, or one connection.
     *
     * @param method for writes the name of their protocol
     * @param path for gRPC the service whose health is asked; empty for the whole server
     * @param port a label or a number; empty for the service's own port
     * @param serverName for TLS; empty for none
     * @param isGuessed whether the service may lack this path, or want credentials for it. Such a call shows no availability
     */
    public record Call(
            Protocol protocol,
            boolean tls,
            String method,
            String path,
            Hidden<String> body,
            Hidden<Map<String, List<String>>> headers,
            String port,
            String serverName,
            boolean isGuessed) {
        static final Call CONNECTION = connection(Map.of(), "");

        public Call(
                Protocol protocol,
                boolean tls,
                String method,
                String path,
                Hidden<String> body,
                Hidden<Map<String, List<String>>> headers,
                String port,
                String serverName) {
            this(protocol, tls, method, path, body, headers, port, serverName, false);
        }

        /** Whether a response with this HTTP status is good. */
        public boolean accepts(int status) {
            return status < (isGuessed ? 500 : 400);
        }

        private static Call connection(Map<String, List<String>> headers, String port) {
            return new Call(Protocol.TCP, false, "", "", Hidden.of(""), Hidden.of(headers), port, "");
        }

        /** What the best check of a service does; a connection if it has none that a client can repeat.  */
        public static Call of(ServiceBlock service) {
            if (service.proxy().isPresent()) {
                return throughEnvoy(service, service.proxy().get());
            }
            return service.checks().stream()
                    .flatMap(check -> of(check, service.port()).stream())
                    .min(Comparator.comparing(Call::protocol)
                            .thenComparing(call -> !call.port().isEmpty()))
                    .orElse(CONNECTION);
        }

        /** The mesh leads only to the service's own port, which an exposed check asks, too. */
        private static Call throughEnvoy(ServiceBlock service, ProxyBlock proxy) {

            if (proxy.kind() != ProxyBlock.Kind.PROXY) {
                return proxy.entrance()
                        .map(route -> connection(Map.of("Host", List.of(route.host())), ""))
                        .orElse(CONNECTION);
            }
            return service.checks().stream()
                    .flatMap(check -> of(check, check.isExposed() ? check.port() : service.port()).stream())
                    .filter(call -> call.port().isEmpty())
                    .min(Comparator.comparing(Call::protocol))
                    .orElse(CONNECTION);
        }

        private static Optional<Call> of(CheckBlock check, String servicePort) {
            String port = check.port().equals(servicePort) ? "" : check.port();
            CheckBlock.Request request = check.request().get();
            if (check.type().equals("script") || port.contains("${")) {
                return Optional.empty();
            }
            if (check.type().equals("tcp") || request.hasVariable()) {
                return Optional.of(connection(Map.of(), port));
            }
            if (check.type().equals("grpc")) {
                return Optional.of(new Call(
                        Protocol.GRPC,
                        check.usesTls(),
                        "POST",
                        request.path(),
                        Hidden.of(""),
                        Hidden.of(Map.of()),
                        port,
                        request.serverName()));
            }
            return Optional.of(new Call(
                    Protocol.HTTP,
                    check.usesTls(),
                    request.method().isEmpty() ? "GET" : request.method().toUpperCase(Locale.ROOT),
                    request.path().startsWith("/") ? request.path() : "/" + request.path(),
                    Hidden.of(request.body()),
                    Hidden.of(request.headers()),
                    port,
                    request.serverName()));
        }

        /** The user's request in place of this call. A check of another port says nothing about the service's own. */
        public Call replacedBy(ServiceRequest request) {
            Call like = protocol != Protocol.GRPC && port.isEmpty() ? this : CONNECTION;
            return new Call(
                    Protocol.HTTP,
                    like.tls,
                    request.method(),
                    request.path(),
                    Hidden.of(request.body()),
                    like.headers,
                    "",
                    like.serverName);
        }

        /** Leaves out headers and body, which may be secret. */
        @Override
        public String toString() {
            String how = (tls ? " over TLS" : "") + (port.isEmpty() ? "" : " at port " + port);
            return switch (protocol) {
                case HTTP -> method + " " + path + how + (isGuessed ? " (any status below 500)" : "");
                case GRPC -> "the gRPC health check" + how;
                case TCP -> "only TCP connections" + how;
                case WRITES -> method + " writes";
                case LOGINS -> method + " logins";
            };
        }
    }

    /**
     * What clients send to the services of these groups.
     *
     * @param only the only service that gets requests, besides those that a request names
     * @throws JobFileException if the user names a service that no group has
     */
    public static List<ServiceProbe> choose(List<Group> groups, Optional<String> only, List<ServiceRequest> requests) {
        List<ServiceProbe> ofChecks = ofChecks(groups);
        only.ifPresent(name -> require("--service", name, ofChecks));
        List<ServiceProbe> chosen = new ArrayList<>();
        for (ServiceRequest request : requests) {
            ServiceProbe replaced = meantBy("--request", request, only, ofChecks);
            chosen.add(new ServiceProbe(replaced.registrations, replaced.call.replacedBy(request), true));
        }
        Set<String> asked = chosen.stream().map(ServiceProbe::service).collect(Collectors.toSet());
        ofChecks.stream()
                .filter(probe -> !asked.contains(probe.service()))
                .filter(probe -> only.map(probe.service()::equals)
                        .orElseGet(() -> !new Members(groups).isAddress(probe.registrations.get(0))))
                .forEach(chosen::add);
        return chosen.stream().distinct().toList();
    }

    /**
     * The one of these probes for whose service a request of the user is.
     *
     * @param only see {@link #choose}
     * @throws JobFileException if there is none
     */
    public static ServiceProbe meantBy(
            String option, ServiceRequest request, Optional<String> only, List<ServiceProbe> known) {
        return request.service()
                .or(() -> only)
                .map(name -> require(option, name, known))
                .or(() -> known.stream().min(Comparator.comparing(probe -> !probe.speaksHttp())))
                .orElseThrow(() -> new JobFileException(option + ": cannot send " + request
                        + ", since no job has a service with a fixed name and a port"));
    }

    /** Returns a probe for each service that can be asked, which sends what its best check does. */
    public static List<ServiceProbe> ofChecks(List<Group> groups) {
        Map<Lookup, List<ServiceBlock>> byName = groups.stream()
                .flatMap(group -> group.services().stream()
                        .filter(service -> Members.canAsk(service) || isOnlyByIndex(group, service)))
                .collect(Collectors.groupingBy(
                        service -> new Lookup(service.name(), service.isInNomad()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byName.values().stream().map(ServiceProbe::ofBestCheck).toList();
    }

    /** Whether members that know each other have only names of their own, which then count as one service. Shards do not. */
    private static boolean isOnlyByIndex(Group group, ServiceBlock service) {
        return service.namesEachInstance()
                && group.looksUp(group)
                && !service.port().isEmpty()
                && service.proxy().isEmpty()
                && group.services().stream().noneMatch(Members::canAsk);
    }

    /** Blocks of one name may register different ports. So only those get the call that have its port, or the same check. */
    private static ServiceProbe ofBestCheck(List<ServiceBlock> blocks) {
        ServiceBlock best = Collections.min(
                blocks, Comparator.comparing(block -> Call.of(block).protocol()));
        Call call = Call.of(best);
        return new ServiceProbe(
                blocks.stream()
                        .filter(block -> block.port().equals(best.port())
                                || Call.of(block).equals(call))
                        .toList(),
                call,
                false);
    }

    private static ServiceProbe require(String option, String name, List<ServiceProbe> known) {
        return known.stream()
                .filter(probe -> probe.service().equals(name))
                .findFirst()
                .orElseThrow(() -> new JobFileException(option + ": expected a service with a fixed name and a port ("
                        + (known.isEmpty()
                                ? "there is none"
                                : known.stream().map(ServiceProbe::service).collect(Collectors.joining(", ")))
                        + "), found " + name));
    }

    public String service() {
        return registrations.get(0).name();
    }

    public Lookup lookup() {
        ServiceBlock first = registrations.get(0);
        return isDirect ? new Lookup(first.name(), first.isInNomad()) : lookupOf(first);
    }

    /** How callers find a service: in the mesh by its sidecar. */
    public static Lookup lookupOf(ServiceBlock service) {
        return new Lookup(
                service.name() + (service.has(ProxyBlock.Kind.PROXY) ? ServiceBlock.SIDECAR : ""), service.isInNomad());
    }

    public boolean hasSidecar() {
        return !isDirect && registrations.get(0).has(ProxyBlock.Kind.PROXY);
    }

    public boolean speaksHttp() {
        return call.protocol() == Protocol.HTTP;
    }

    /** Whether the user has chosen it, and it is no mere question. */
    public boolean asksForChanges() {
        return isChosen && !call.method().matches("GET|HEAD");
    }

    /** Whether it is a request in HTTP or gRPC, for which a program may have to ask others. */
    public boolean isRequest() {
        return speaksHttp() || call.protocol() == Protocol.GRPC;
    }

    /** Returns those services of a group that some probes ask, or all if there is no probe. */
    public static List<ServiceBlock> asked(Group group, List<ServiceProbe> probes) {
        return group.services().stream()
                .filter(service -> probes.isEmpty()
                        || probes.stream().anyMatch(probe -> probe.service().equals(service.name())))
                .toList();
    }

    public boolean reaches(Group group) {
        return group.services().stream().anyMatch(own -> registrations.stream().anyMatch(one -> isSame(one, own)));
    }

    private static boolean isSame(ServiceBlock one, ServiceBlock other) {
        return one.job().equals(other.job())
                && one.group().equals(other.group())
                && one.name().equals(other.name())
                && one.origin().pointer().equals(other.origin().pointer());
    }

    /** Returns a text such as {@code GET /health of service web}. */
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
        return call + (isRequest() ? " of" : " to") + " service " + service()
                + (hasSidecar() ? " through the mesh" : "");
    }

    public boolean speaks(Protocol protocol) {
        return call.protocol() == protocol;
    }
}
