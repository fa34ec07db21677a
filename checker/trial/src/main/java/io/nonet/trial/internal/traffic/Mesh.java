package io.nonet.trial.internal.traffic;

import io.nonet.client.MutualTls;
import io.nonet.client.consul.ConsulConnect;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.model.ProxyBlock;
import io.nonet.jobs.internal.model.ProxyBlock.Route;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.relay.Dialer;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.scenarios.workload.Polling;
import io.nonet.support.internal.Resources;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/**
 * The jobs' part of Consul's service mesh: how Nonet calls their services through it, and whether their own calls get through.
 *
 * <p>Nonet calls each sidecar and terminating gateway as the service {@code nonet-try}, for which it creates intentions. It calls each
 * upstream and each listener of an ingress gateway from inside an allocation, under the job's own intentions.
 */
public final class Mesh {
    /** The service as which Nonet calls. It gets an intention for each that it calls. */
    static final String CALLER = "nonet-try";

    private static final String CALL = Resources.text(Mesh.class, "call-upstream.sh");

    private final Cluster cluster;
    private final Machines machines;
    private final TrialJobs jobs;

    public Mesh(Cluster cluster, Machines machines, TrialJobs jobs) {
        this.cluster = cluster;
        this.machines = machines;
        this.jobs = jobs;
    }

    /** A route of the proxy of a service. */
    private record Upstream(Group group, ServiceBlock source, Route route) {}

    public boolean isUsed() {
        return jobs.groups().stream().anyMatch(group -> !group.block().proxies().isEmpty());
    }

    /** The service that a client reaches with a certificate of the mesh at the instances of this one; empty if it needs none. */
    Optional<String> behind(ServiceBlock service) {
        return service.has(ProxyBlock.Kind.PROXY)
                ? Optional.of(service.name())
                : service.proxy()
                        .flatMap(proxy -> proxy.linkedServices().stream()
                                .filter(this::isProvided)
                                .findFirst());
    }

    public Dialer dialer(Relay relay, ServiceBlock service) {
        Optional<String> destination = behind(service);
        if (destination.isPresent()) {
            connect().putIntention(CALLER, destination.get(), true);
            String name = String.join(
                    ".",
                    destination.get(),
                    "default",
                    cluster.topology().datacenter(),
                    "internal",
                    connect().trustDomain());
            return new EnvoyDialer(relay, Optional.of(tls()), name, speaksHttp(destination.get()));
        }
        return service.proxy()
                .flatMap(ProxyBlock::entrance)
                .<Dialer>map(route -> new EnvoyDialer(
                        relay,
                        route.tls() ? Optional.of(tls()) : Optional.empty(),
                        route.host(),
                        speaksHttp(route.destination())))
                .orElse(relay);
    }

    private SSLSocketFactory tls() {
        return new AnyCertificate().sockets(MutualTls.presenting(connect().certificate(CALLER)));
    }

    private boolean speaksHttp(String service) {
        return !connect().protocol(service).equals("tcp")
                || jobs.groups().stream()
                        .flatMap(group -> group.services().stream())
                        .anyMatch(own -> own.name().equals(service)
                                && own.proxy()
                                        .filter(proxy -> !proxy.protocol().equals("tcp"))
                                        .isPresent());
    }

    private boolean isProvided(String service) {
        return jobs.instances(service) > 0
                || !cluster.consul().catalog().service(service).isEmpty();
    }

    private Stream<Upstream> upstreams() {
        return jobs.groups().stream()
                .flatMap(group -> group.services().stream()
                        .flatMap(service -> service.proxy().stream()
                                .flatMap(proxy -> proxy.routes().stream())
                                .map(route -> new Upstream(group, service, route))));
    }

    private boolean canBeTried(Upstream upstream) {
        Route route = upstream.route();
        return route.isLocalIn(cluster.topology().datacenter())
                && !upstream.source().hasVariableInName()
                && !jobs.of(upstream.group()).isBatch()
                && isProvided(route.destination())
                && (!route.tls() || speaksHttp(route.destination()));
    }

    /** Whether a service uses its sidecar to call others, and none of the jobs calls it through the mesh. */
    boolean onlyCalls(String service) {
        return upstreams().anyMatch(one -> one.source().name().equals(service) && canBeTried(one))
                && upstreams().noneMatch(one -> one.route().destination().equals(service));
    }

    /** A sentence for each route and proxy through which no call is made, if Nonet sends these probes. */
    List<String> notTried(Collection<ServiceProbe> probes) {
        Stream<String> routes = upstreams()
                .filter(one -> !canBeTried(one))
                .map(one -> "from " + one.source() + " to " + one.route().destination());
        Stream<String> proxies = jobs.groups().stream()
                .flatMap(group -> group.services().stream())
                .filter(service -> service.proxy().isPresent())
                .map(ServiceBlock::name)
                .filter(name ->
                        probes.stream().noneMatch(probe -> probe.service().equals(name)))
                .filter(name -> upstreams()
                        .noneMatch(one -> one.source().name().equals(name)
                                || one.route().destination().equals(name)))
                .map(name -> "to service " + name);
        return Stream.concat(routes, proxies)
                .map(call -> "No call " + call + " is tried, so that part of the mesh is not known to work.")
                .distinct()
                .toList();
    }

    /** A sentence for each route that the intentions do not allow, or only for some requests. */
    public List<String> denied() {
        return upstreams()
                .filter(this::canBeTried)
                .filter(one -> !isAllowed(one))
                .map(one ->
                        "The intentions do not allow all calls from %1$s to %2$s. Allow them with --intention %1$s:%2$s."
                                .formatted(one.source().name(), one.route().destination()))
                .distinct()
                .toList();
    }

    private boolean isAllowed(Upstream upstream) {
        return connect().allows(upstream.source().name(), upstream.route().destination());
    }

    /** Calls each upstream from inside an instance, as its task would. Says which call did not get through. */
    Optional<String> firstDeadUpstream() {
        return upstreams()
                .filter(this::canBeTried)
                .flatMap(one -> failure(one).stream())
                .findFirst();
    }

    private Optional<String> failure(Upstream upstream) {
        Route route = upstream.route();
        boolean speaksHttp = speaksHttp(route.destination());
        String what = "call from " + upstream.source() + " to " + route.destination() + ": ";
        if (!speaksHttp && !isAllowed(upstream)) {
            // Envoy would close the connection only at its first byte, and Nonet does not know what to send.
            return Optional.of(what + "it is denied");
        }
        Optional<Allocation> caller =
                jobs.running().stream().filter(upstream.group()::has).findFirst();
        if (caller.isEmpty()) {
            return Optional.of(what + "no instance runs");
        }
        Machine machine = machines.of(caller.get().nodeName());
        boolean inBridge = upstream.group().block().isInBridge();
        ExecResult result = machine.exec(
                Polling.SOON,
                List.of(
                        "bash",
                        "-c",
                        CALL,
                        "bash",
                        caller.get().id(),
                        upstream.source().proxy().orElseThrow().taskName(),
                        inBridge ? route.address() : machine.address(),
                        Integer.toString(route.port()),
                        speaksHttp ? (route.tls() ? "https" : "http") : "tcp",
                        route.host()));
        if (!result.succeeded()) {
            return Optional.of(what + "the connection was refused or closed");
        }
        // The other side's Envoy has refused this request, and may allow the job's own.
        boolean mayAllowOthers = result.stdout().contains("RBAC: access denied")
                && connect().hasPermissions(upstream.source().name(), route.destination());
        return speaksHttp && EnvoyDialer.isEnvoys(result.stdout()) && !mayAllowOthers
                ? Optional.of(what + "only Envoy answered")
                : Optional.empty();
    }

    private ConsulConnect connect() {
        return cluster.consul().connect();
    }
}
