package io.nonet.chaos.link.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Gateways;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.OwnServices;
import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The services of a cluster's jobs, in Consul and in all of Nomad's namespaces. Asks any server that answers. */
public record ServiceCatalog(Cluster cluster, Machines machines, AgentSystems systems) {
    private static final String SIDECAR = "-sidecar-proxy";
    private static final Duration TO_ANSWER = Duration.ofSeconds(3);

    /** The names of those that have an instance, in order. */
    public List<String> names() {
        return Stream.concat(
                        inConsul().stream().filter(name -> !name.endsWith(SIDECAR)),
                        inNomad().values().stream().flatMap(List::stream))
                .distinct()
                .sorted()
                .toList();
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
        return inConsul().stream().filter(List.of(service, service + SIDECAR)::contains);
    }

    private Stream<String> namespaces(String service) {
        return inNomad().entrySet().stream()
                .filter(names -> names.getValue().contains(service))
                .map(Map.Entry::getKey);
    }

    /** The cluster's own are reached through links, and so have the faults of nodes. */
    private List<String> inConsul() {
        return !cluster.topology().hasConsul()
                ? List.of()
                : consul(client -> client.catalog().services()).keySet().stream()
                        .filter(name -> !OwnServices.NAMES.contains(name)
                                && !(cluster.topology().vault() && name.equals("vault")))
                        .toList();
    }

    private Map<String, List<String>> inNomad() {
        return cluster.topology().hasNomad()
                ? nomad(client -> client.inNamespace("*").services().names())
                : Map.of();
    }

    private <T> T consul(Function<ConsulClient, T> call) {
        return first(
                systems.consul(),
                (server, limit) ->
                        call.apply(cluster.consul(server).withCallTimeout(limit).with(Consistency.STALE)));
    }

    private <T> T nomad(Function<NomadClient, T> call) {
        return first(
                systems.nomad(),
                (server, limit) ->
                        call.apply(cluster.nomad(server).withCallTimeout(limit).stale()));
    }

    private <T> T first(AgentSystem system, BiFunction<NodeSpec, Duration, T> call) {
        Duration limit = machines.all().get(0).hostSpeed().stretch(TO_ANSWER);
        return TimeoutRetry.firstOf(system.servers(), limit, call, server -> !system.answers(server));
    }
}
