package io.nonet.trial.internal.change;

import io.nonet.client.ApiException;
import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.internal.EffectiveSettings;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks a service up at each client's Consul agent during {@code nonet rehearse}, as a task without a token does. Consul does not log why
 * it fails a query of DNS, so this explains what a task has met. No verdict depends on it.
 */
public record Lookups(Cluster cluster, String service) {
    private static final int REPEATS = 30;
    private static final int HEADER = 12;
    private static final int TO_ANSWER_MILLIS = 5000;
    private static final Map<Integer, String> ERRORS = Map.of(2, "SERVFAIL", 3, "NXDOMAIN", 5, "REFUSED");

    /** The agents' own answers, as a sentence; empty if all look-ups work. */
    public Optional<String> failure() {
        return Parallel.map(cluster.topology().nomadClients(), this::failureAt).stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> failureAt(NodeSpec client) {
        String name = service + ".service."
                + EffectiveSettings.of(cluster.topology(), client, Agent.CONSUL)
                        .text("domain")
                        .orElse("consul");
        List<String> answers = List.of(
                        byDns(client, name).map(code -> "a query for " + name + " with " + code),
                        byHttp(client).map(error -> "a look-up of " + service + " with " + error))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        return Optional.of("Consul on " + client.name() + " answers " + String.join(", and ", answers) + ".")
                .filter(any -> !answers.isEmpty());
    }

    /** The name of the error in the answer. A query has a header, the labels of the name with their lengths, and the type A of the class IN. */
    private Optional<String> byDns(NodeSpec client, String name) {
        String labels = Stream.of(name.split("\\."))
                .map(label -> (char) label.length() + label)
                .collect(Collectors.joining());
        byte[] query = ("\0\1\1\0\0\1\0\0\0\0\0\0" + labels + "\0\0\1\0\1").getBytes(StandardCharsets.UTF_8);
        byte[] header = new byte[HEADER];
        InetSocketAddress agent = cluster.consulEndpoint(client).dns();
        try (DatagramSocket socket = new DatagramSocket(0, agent.getAddress())) {
            socket.setSoTimeout(TO_ANSWER_MILLIS);
            socket.send(new DatagramPacket(query, query.length, agent));
            socket.receive(new DatagramPacket(header, header.length));
            return Optional.ofNullable(ERRORS.get(header[3] & 0xf));
        } catch (IOException e) {
            return Optional.of("silence");
        }
    }

    /** Several times, since a limit lets some through. */
    private Optional<String> byHttp(NodeSpec client) {
        try {
            IntStream.range(0, REPEATS)
                    .forEach(
                            any -> cluster.consul(client).withToken("").health().passing(service));
            return Optional.empty();
        } catch (ApiException e) {
            return Optional.of(e.status() + " (" + e.body().strip() + ")");
        } catch (ClientException e) {
            return Optional.empty();
        }
    }
}
