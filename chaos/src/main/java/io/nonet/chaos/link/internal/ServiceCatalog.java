package io.nonet.chaos.link.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Gateways;
import io.nonet.cluster.internal.OwnServices;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.cluster.internal.running.AnyServer;
import io.nonet.topology.Agent;
import io.nonet.topology.Port;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The services of a cluster's jobs, in Consul and in all of Nomad's namespaces. Asks any server that answers. */
public record ServiceCatalog(Cluster cluster, AgentSystems systems, AnyServer anyServer) {
    private static final String SIDECAR = "-sidecar-proxy";

    public ServiceCatalog(Cluster cluster, AgentSystems systems) {
        this(cluster, systems, new AnyServer());
    }

    /** The names of those that have an instance, in order. */
    public List<String> names() {
        return cluster.topology().agents().stream()
                .flatMap(agent -> ofJobs(agent).stream())
                .map(ListedService::name)
                .distinct()
                .sorted()
                .toList();
    }

    /** All services that one of the two systems lists; none if the cluster does not run it. Needs no leader. */
    public List<ListedService> listedIn(Agent agent) {
        if (!cluster.topology().agents().contains(agent)) {
            return List.of();
        }
        return agent == Agent.CONSUL
                ? consul(client -> client.catalog().services()).keySet().stream()
                        .map(name -> new ListedService(name, Optional.empty()))
                        .toList()
                : nomad(client -> client.inNamespace("*").services().names()).entrySet().stream()
                        .flatMap(names -> names.getValue().stream()
                                .map(name -> new ListedService(name, Optional.of(names.getKey()))))
                        .toList();
    }

    /** Those that are neither sidecars nor the cluster's own. */
    public List<ListedService> ofJobs(Agent agent) {
        return listedIn(agent).stream()
                .filter(service -> agent == Agent.NOMAD
                        || !(isOwn(service.name()) || service.name().endsWith(SIDECAR)))
                .toList();
    }

    /** The cluster's own services are reached through links, and so have the faults of nodes. */
    private boolean isOwn(String name) {
        return OwnServices.NAMES.contains(name) || (cluster.topology().vault() && name.equals("vault"));
    }

    /** {@code ADDRESS:PORT} of each instance of a service, and of its sidecars. */
    public List<String> instances(String service) {
        return Stream.concat(
                        namesInConsul(service)
                                .flatMap(name ->
                                        consul(client -> client.catalog().service(name)).stream())
                                .map(one -> one.effectiveAddress() + ":" + one.servicePort()),
                        namespaces(service)
                                .flatMap(name ->
                                        nomad(client -> client.inNamespace(name)
                                                        .services()
                                                        .instances(service))
                                                .stream())
                                .map(one -> one.address() + ":" + one.port()))
                .toList();
    }

    /** Returns those {@link #instances} that a test has exposed. They are on no node. */
    public List<String> exposed(String service) {
        return namesInConsul(service)
                .flatMap(name -> consul(client -> client.catalog().service(name)).stream())
                .filter(one -> one.serviceMeta().containsKey(Gateways.META))
                .map(one -> one.effectiveAddress() + ":" + one.servicePort())
                .toList();
    }

    /** Where a client's own agents list a service; empty if it has no instance. */
    public List<String> urls(String service) {
        return Stream.concat(
                        namesInConsul(service).map(name -> local(Port.CONSUL_HTTPS, "catalog/service/" + encode(name))),
                        namespaces(service)
                                .map(name -> local(Port.NOMAD_HTTPS, "service/" + encode(service)) + "&namespace="
                                        + encode(name)))
                .toList();
    }

    /** Where they list the allocations of a group. */
    public static String urlOfGroup(String job, String group) {
        return local(Port.NOMAD_HTTPS, "allocations") + "&namespace=*&task_states=false&filter="
                + encode("JobID == `" + job + "` and TaskGroup == `" + group + "`");
    }

    private static String local(Port port, String path) {
        return "https://127.0.0.1:" + port.number() + "/v1/" + path + "?stale";
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    private Stream<String> namesInConsul(String service) {
        return listedIn(Agent.CONSUL).stream()
                .map(ListedService::name)
                .filter(name -> !isOwn(name))
                .filter(List.of(service, service + SIDECAR)::contains);
    }

    private Stream<String> namespaces(String service) {
        return listedIn(Agent.NOMAD).stream()
                .filter(listed -> listed.name().equals(service))
                .flatMap(listed -> listed.namespace().stream());
    }

    private <T> T consul(Function<ConsulClient, T> call) {
        return anyServer.ask(
                systems.consul(),
                false,
                (server, limit) ->
                        call.apply(cluster.consul(server).withCallTimeout(limit).with(Consistency.STALE)));
    }

    private <T> T nomad(Function<NomadClient, T> call) {
        return anyServer.ask(
                systems.nomad(),
                false,
                (server, limit) ->
                        call.apply(cluster.nomad(server).withCallTimeout(limit).stale()));
    }
}
