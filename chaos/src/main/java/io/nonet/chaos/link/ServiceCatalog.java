package io.nonet.chaos.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.client.ClientException;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.Cluster;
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
public record ServiceCatalog(Cluster cluster) {
    private static final String SIDECAR = "-sidecar-proxy";
    private static final Duration TO_ANSWER = Duration.ofSeconds(3);
    private static final Duration TO_ANSWER_SLOWLY = Duration.ofSeconds(20);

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

    /** Where a client's own agents list a service; empty if it has no instance. */
    List<String> urls(String service) {
        return Stream.concat(
                        namesInConsul(service).map(name -> local(Port.CONSUL_HTTPS, "catalog/service/" + encode(name))),
                        namespaces(service)
                                .map(name -> local(Port.NOMAD_HTTPS, "service/" + encode(service)) + "&namespace="
                                        + encode(name)))
                .toList();
    }

    /** Where they list the allocations of a group. */
    static String urlOfGroup(String job, String group) {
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
                        .filter(name -> !AgentSystem.OWN_SERVICES.contains(name)
                                && !(cluster.topology().vault() && name.equals("vault")))
                        .toList();
    }

    private Map<String, List<String>> inNomad() {
        return nomad(client -> client.inNamespace("*").services().names());
    }

    private <T> T consul(Function<ConsulClient, T> call) {
        return first(
                cluster.topology().consulServers(),
                (server, limit) -> call.apply(cluster.consul(server)
                        .withCallTimeout(cluster.machine(server).hostSpeed().stretch(limit))
                        .with(Consistency.STALE)));
    }

    private <T> T nomad(Function<NomadClient, T> call) {
        return first(
                cluster.topology().nomadServers(),
                (server, limit) -> call.apply(cluster.nomad(server)
                        .withCallTimeout(cluster.machine(server).hostSpeed().stretch(limit))
                        .stale()));
    }

    /** The answer of the first server that gives one. A short limit passes over those with faults; a slow host needs the long one. */
    static <T> T first(List<NodeSpec> servers, BiFunction<NodeSpec, Duration, T> call) {
        try {
            return first(servers, call, TO_ANSWER);
        } catch (ClientException e) {
            return first(servers, call, TO_ANSWER_SLOWLY);
        }
    }

    private static <T> T first(List<NodeSpec> servers, BiFunction<NodeSpec, Duration, T> call, Duration limit) {
        try {
            return call.apply(servers.get(0), limit);
        } catch (ClientException e) {
            if (servers.size() == 1) {
                throw e;
            }
            return first(servers.subList(1, servers.size()), call, limit);
        }
    }
}
