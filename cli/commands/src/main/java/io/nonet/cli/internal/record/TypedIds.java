package io.nonet.cli.internal.record;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.observe.Observation.NodesNamed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The IDs of Nomad's clients and allocations in the words of {@code nonet exec}, so that a replay can look them up again.
 *
 * @param words with each such ID that is written in full shortened to {@code 1a2b3c4d-...}, since the mask would take it for a token
 * @param nodes what the IDs of clients stand for, as the words have them now
 */
record TypedIds(List<String> words, List<NodesNamed> nodes) {
    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);

    /** It matches an ID in full, as Nomad prints it, or still shorter after the words of a command that takes one. */
    private static final Pattern ID = Pattern.compile("(?<![\\w-])(?:[0-9a-f]{8}(?:(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})?"
            + "|(?<=\\bnode [^;|&]{1,60})[0-9a-f]{4,7})(?![\\w-])");

    /** Asks Nomad only if a word looks like an ID. It needs no leader. */
    static TypedIds in(List<String> words, Cluster cluster) {
        if (!words.get(0).equals("exec")
                || !cluster.topology().hasNomad()
                || candidates(words).isEmpty()) {
            return new TypedIds(words, List.of());
        }
        Map<String, String> clients = new LinkedHashMap<>();
        List<String> allocations = new ArrayList<>();
        try {
            NomadClient nomad = cluster.nomad().withCallTimeout(CALL_LIMIT).stale();
            for (NodeStub client : nomad.nodes().current()) {
                clients.put(client.id(), client.name());
            }
            nomad.inNamespace("*").allocations().list().forEach(allocation -> allocations.add(allocation.id()));
        } catch (ClientException | MachineException e) {
            // The export names the steps whose IDs it does not know.
        }
        return of(words, clients, allocations);
    }

    /** @param clients their names by their IDs */
    static TypedIds of(List<String> typed, Map<String, String> clients, List<String> allocations) {
        List<String> words = new ArrayList<>(typed);
        List<NodesNamed> nodes = new ArrayList<>();
        for (String id : candidates(typed)) {
            boolean isFull = clients.containsKey(id) || allocations.contains(id);
            String written = isFull ? id.substring(0, 8) + "-..." : id;
            words.replaceAll(word -> word.replace(id, written));
            clients.forEach((client, name) -> {
                if (client.startsWith(id)) {
                    nodes.add(new NodesNamed(written, List.of(name)));
                }
            });
        }
        return new TypedIds(words, nodes);
    }

    private static List<String> candidates(List<String> words) {
        return ID.matcher(String.join(" ", words))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }
}
