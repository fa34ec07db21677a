package io.nonet.trial.internal.change;

import io.nonet.client.ApiException;
import io.nonet.client.ClientException;
import io.nonet.client.consul.ConsulClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Parallel;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.Lookup;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.trial.internal.round.Phrases;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks the jobs' services up at each client's Consul agent during {@code nonet rehearse}, by DNS and by HTTP, as a task without a token
 * does. Others may depend on a lookup that no job of the rehearsal makes, so each that works before a change must work after it.
 */
public record Lookups(List<Query> queries) {
    private static final int REPEATS = 30;
    private static final int HEADER = 12;
    private static final int TO_ANSWER_MILLIS = 5000;
    private static final Map<Integer, String> ERRORS = Map.of(2, "SERVFAIL", 3, "NXDOMAIN", 5, "REFUSED");

    /**
     * One way to look up one service on one client.
     *
     * @param what such as {@code a query for web.service.consul}
     * @param error asks, and returns the agent's answer unless it has an instance
     */
    public record Query(String client, String what, Supplier<Optional<String>> error) {}

    public Lookups {
        queries = List.copyOf(queries);
    }

    /** Those that work now, for each service in Consul that the jobs register or look up. */
    public static Lookups working(Cluster cluster, List<JobModel> jobs) {
        if (!cluster.topology().hasConsul()) {
            return new Lookups(List.of());
        }
        List<Query> queries = new ArrayList<>();
        for (String service :
                new TreeSet<>(cluster.consul().catalog().services().keySet())) {
            if (jobs.stream().noneMatch(job -> dependsOn(job, service))) {
                continue;
            }
            for (NodeSpec client : cluster.topology().nomadClients()) {
                String name = service + ".service."
                        + EffectiveSettings.of(cluster.topology(), client, Agent.CONSUL)
                                .text("domain")
                                .orElse("consul");
                queries.add(new Query(
                        client.name(),
                        "a query for " + name,
                        () -> byDns(cluster.consulEndpoint(client).dns(), name)));
                queries.add(new Query(
                        client.name(), "a look-up of " + service, () -> byHttp(cluster.consul(client), service)));
            }
        }
        return new Lookups(queries).working();
    }

    private static boolean dependsOn(JobModel job, String service) {
        return job.servicesInConsul().stream().anyMatch(own -> own.mayBeNamed(service))
                || job.groups().stream().anyMatch(group -> group.lookups().contains(new Lookup(service, false)));
    }

    /** Those of these that work now. */
    Lookups working() {
        Map<Query, String> errors = errors(1);
        return new Lookups(
                queries.stream().filter(query -> !errors.containsKey(query)).toList());
    }

    public boolean isEmpty() {
        return queries.isEmpty();
    }

    /** The agents' own answers, as a sentence; empty if all lookups work. */
    public Optional<String> failure() {
        return words(errors(1));
    }

    /** Asks several times, since a limit lets some through. That is not the jobs' own load, so it only explains what they have met. */
    public Optional<String> underLoad() {
        return words(errors(REPEATS));
    }

    private Map<Query, String> errors(int times) {
        Map<Query, String> errors = new ConcurrentHashMap<>();
        Parallel.forEach(
                PolicyProbes.AT_ONCE,
                queries,
                query -> IntStream.range(0, times)
                        .mapToObj(any -> query.error().get())
                        .flatMap(Optional::stream)
                        .findFirst()
                        .ifPresent(error -> errors.put(query, error)));
        return errors;
    }

    private Optional<String> words(Map<Query, String> errors) {
        Map<String, List<String>> byClient = new LinkedHashMap<>();
        queries.stream()
                .filter(errors::containsKey)
                .forEach(query -> byClient.computeIfAbsent(query.client(), any -> new ArrayList<>())
                        .add(query.what() + " with " + errors.get(query)));
        Map<List<String>, List<String>> alike = new LinkedHashMap<>();
        byClient.forEach((client, answers) ->
                alike.computeIfAbsent(answers, any -> new ArrayList<>()).add(client));
        if (alike.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(alike.entrySet().stream()
                        .map(some -> "Consul on " + Phrases.some(some.getValue()) + " answers "
                                + String.join(", and ", some.getKey()) + ". ")
                        .collect(Collectors.joining())
                + "That worked without the change.");
    }

    /** The name of the error in the answer. A query has a header, the labels of the name with their lengths, and the type A of the class IN. */
    static Optional<String> byDns(InetSocketAddress agent, String name) {
        String labels = Stream.of(name.split("\\."))
                .map(label -> (char) label.length() + label)
                .collect(Collectors.joining());
        byte[] query = ("\0\1\1\0\0\1\0\0\0\0\0\0" + labels + "\0\0\1\0\1").getBytes(StandardCharsets.UTF_8);
        byte[] header = new byte[HEADER];
        try (DatagramSocket socket = new DatagramSocket(0, agent.getAddress())) {
            socket.setSoTimeout(TO_ANSWER_MILLIS);
            socket.send(new DatagramPacket(query, query.length, agent));
            socket.receive(new DatagramPacket(header, header.length));
        } catch (IOException e) {
            return Optional.of("silence");
        }
        int code = header[3] & 0xf;
        if (code != 0) {
            return Optional.of(ERRORS.getOrDefault(code, "the error " + code));
        }
        // These bytes count the answers.
        return header[6] == 0 && header[7] == 0 ? Optional.of("no address") : Optional.empty();
    }

    /** Consul leaves out the instances that a token may not read, and does not refuse the call. */
    private static Optional<String> byHttp(ConsulClient consul, String service) {
        try {
            return consul.withToken("").health().passing(service).isEmpty()
                    ? Optional.of("no instance")
                    : Optional.empty();
        } catch (ApiException e) {
            return Optional.of(e.status() + " (" + e.body().strip() + ")");
        } catch (ClientException e) {
            return Optional.of("silence");
        }
    }
}
