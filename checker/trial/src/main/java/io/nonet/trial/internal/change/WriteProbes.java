package io.nonet.trial.internal.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ApiAnswer;
import io.nonet.client.ApiRequest;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.util.Map;

/**
 * Tests whether the servers would still accept what they have stored, after a change of their configuration or version. Each write expects
 * an index that nothing has, so it passes all checks and changes nothing.
 */
record WriteProbes(Cluster cluster) {
    static final String AGAIN = ", written again";
    static final String REFUSED = "is refused";

    private static final String ACCEPTED = "could be written";
    private static final String NO_SUCH_INDEX = Long.toString(Long.MAX_VALUE);
    private static final int CONFLICT = 409;
    private static final int TOO_MANY = 429;
    private static final int LONGEST_ERROR = 150;

    /** How the description of a write at one of Consul's agents ends. */
    static String againAt(NodeSpec node) {
        return AGAIN + " at " + node.name() + ",";
    }

    /** Tries the write for the largest key. Each agent has its own limit. */
    void askConsul(String key, int size, Map<String, String> state) {
        Parallel.forEach(cluster.topology().nodes(Agent.CONSUL), node -> {
            ApiAnswer answer = send(
                    cluster.consul(node).api().put("/v1/kv/nonet/rehearsal").bytes(new byte[size]));
            if (answer.status() != TOO_MANY) {
                state.put("Consul's key " + key + againAt(node), outcome(answer, true));
            }
        });
    }

    String askConsul(JsonNode entry) {
        // Consul adds these, and refuses them in a write.
        JsonNode written = entry.deepCopy();
        written.findParents("Precedence").forEach(source -> ((ObjectNode) source).remove("Precedence"));
        return outcome(send(cluster.consul().api().put("/v1/config").json(written)), false);
    }

    String askNomad(JsonNode variable) {
        return outcome(
                send(cluster.nomad()
                        .api()
                        .withQuery("namespace", variable.path("Namespace").asText())
                        .put("/v1/var/{+path}", variable.path("Path").asText())
                        .json(variable)),
                false);
    }

    static ApiAnswer send(ApiRequest write) {
        return write.query("cas", NO_SUCH_INDEX)
                .accepting(400, 403, 404, CONFLICT, 413, TOO_MANY, 500)
                .send();
    }

    /** @param hasWords whether the error cannot repeat a stored value */
    private static String outcome(ApiAnswer answer, boolean hasWords) {
        if (answer.status() == 200 || answer.status() == CONFLICT) {
            return ACCEPTED;
        }
        String words = answer.text().strip().replaceFirst("(?s)\\. See .*", "");
        return REFUSED + " with " + answer.status()
                + (hasWords ? " (" + words.substring(0, Math.min(words.length(), LONGEST_ERROR)) + ")" : "");
    }
}
