package io.nonet.trial.internal.change;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.ApiAnswer;
import io.nonet.client.ClientException;
import io.nonet.client.HttpApi;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.VariableStub;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the data that Consul and Nomad have stored, and compares it before and after the change that {@code nonet rehearse} tries out. Of a
 * value it keeps only a checksum. Not thread-safe.
 *
 * <ul>
 *   <li>Each agent must still accept a write of Consul's largest value, and keys with unusual names must still be readable by name.
 *   <li>Each Nomad variable and each configuration entry must still be writable. Services and entries are compared by their names.
 *   <li>A job of the snapshot stays stopped. If {@code nomad job plan} could place it, it still must.
 *   <li>What changes before the rollout, such as a key that a job writes, is left out.
 * </ul>
 */
public final class StoredState {

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int MOST_UNUSUAL_KEYS = 500;
    private static final String NO_ROOM = "cannot be placed";
    private static final List<String> KINDS_OF_ENTRY = List.of(
            "service-defaults",
            "proxy-defaults",
            "service-router",
            "service-splitter",
            "service-resolver",
            "ingress-gateway",
            "terminating-gateway",
            "service-intentions",
            "mesh");

    /** What Nonet stores itself, to see later whether the servers still have their state. */
    private static final String MARK = "nonet/rehearsal";

    /**
     * On the server, since the values may be large and secret. {@code consul kv export} takes several times as long. For each key it prints a
     * checksum, the size of its value, and its name.
     */
    private static final String KEYS = """
            set -o pipefail
            [ ! -r /etc/nonet/operator-consul.env ] || . /etc/nonet/operator-consul.env
            curl -sS -w '%{http_code}' --cacert "$CONSUL_CACERT" --cert "$CONSUL_CLIENT_CERT" --key "$CONSUL_CLIENT_KEY" \\
                -H @<(printf 'X-Consul-Token: %s' "${CONSUL_HTTP_TOKEN:-}") "$CONSUL_HTTP_ADDR/v1/kv/?recurse" |
                perl -MDigest::MD5=md5_hex -ne '
                    BEGIN { $/ = q("ModifyIndex":) }
                    print substr(md5_hex($2), 0, 8), " ", int(($3 // "") =~ tr/=//c * 3 / 4), " $1\\n"
                        if /"Key":"((?:[^"\\\\]|\\\\.)*+)",("Flags":\\d+,"Value":(?:"([^"]*+)"|null))/;
                    die "Consul answered ", substr($_, -3), "\\n" if eof && !/(200|404)$/'
            """;

    private final Cluster cluster;
    private final Machines machines;
    private final Set<String> ownJobs;
    private final PolicyProbes policies;
    private final WriteProbes writes;
    /** The expected state of each stored thing, by its description. */
    private Map<String, String> expected = Map.of();

    /** The things that have differed at the last comparison. */
    private final Set<String> differing = new HashSet<>();

    /** @param ownJobs the ids of those that the trial runs, and so changes */
    public StoredState(Cluster cluster, Machines machines, Set<String> ownJobs) {
        this.cluster = cluster;
        this.machines = machines;
        this.ownJobs = ownJobs;
        this.policies = new PolicyProbes(cluster);
        this.writes = new WriteProbes(cluster);
    }

    /** Takes the state as the one to expect. */
    public void remember() {
        expected = read();
        cluster.nomad()
                .api()
                .post("/v1/namespace/nonet-rehearsal")
                .json(Map.of("Name", "nonet-rehearsal"))
                .send();
        if (cluster.topology().hasConsul()) {
            cluster.consul().kv().put(MARK, "");
        }
    }

    /** Whether the servers of a system have lost what they had stored. Not if they do not answer. */
    public boolean isEmptied(Agent agent) {
        try {
            return (agent == Agent.CONSUL
                                    ? cluster.consul().api().get("/v1/kv/" + MARK + "?consistent")
                                    : cluster.nomad().api().get("/v1/namespace/nonet-rehearsal"))
                            .accepting(404)
                            .send()
                            .status()
                    == 404;
        } catch (ClientException e) {
            return false;
        }
    }

    /** Returns the ID of a Nomad client, which it keeps in its state. Empty if it does not answer. */
    public Optional<String> clientId(NodeSpec client) {
        try {
            return Optional.of(cluster.nomad(client)
                            .api()
                            .get("/v1/agent/self")
                            .send()
                            .json()
                            .at("/stats/client/node_id")
                            .asText())
                    .filter(id -> !id.isEmpty());
        } catch (ClientException e) {
            return Optional.empty();
        }
    }

    /** Forgets what has changed since, which the jobs do by themselves. */
    public void keepWhatLasts() {
        expected.entrySet().retainAll(read().entrySet());
    }

    public int size() {
        return expected.size();
    }

    /** A sentence for each thing that is gone, or is not as it was. */
    public List<String> differences() {
        Map<String, String> now = read();
        List<String> found = new ArrayList<>();
        differing.clear();
        new TreeMap<>(expected).forEach((thing, was) -> {
            String is = now.get(thing);
            if (is == null) {
                // Such a call may meet a limit that is not meant for it.
                if (!thing.contains(WriteProbes.AGAIN)) {
                    found.add(thing + " is gone");
                }
            } else if (!is.equals(was) && !was.equals(NO_ROOM) && !was.startsWith(WriteProbes.REFUSED)) {
                differing.add(thing);
                found.add(thing
                        + (is.startsWith("#")
                                ? " has another value"
                                : " " + is + "; before, it " + (was.startsWith("#") ? "could be read" : was)));
            }
        });
        return found;
    }

    /** Whether Consul's agent on a node has refused a write at the last comparison, which it had accepted before. */
    public boolean refusesWrite(NodeSpec node) {
        return differing.stream().anyMatch(thing -> thing.endsWith(WriteProbes.againAt(node)));
    }

    private Map<String, String> read() {
        Map<String, String> state = new ConcurrentHashMap<>();
        if (cluster.topology().hasConsul()) {
            readConsul(state);
        }
        HttpApi nomad = cluster.nomad().api();
        PolicyProbes.each(
                nomad.get("/v1/vars").query("namespace", "*").accepting(404).send(), VariableStub.class, variable -> {
                    String namespace = variable.namespace();
                    ApiAnswer answer = nomad.withQuery("namespace", namespace)
                            .get("/v1/var/{+path}", variable.path())
                            .accepting(PolicyProbes.ANY_ANSWER)
                            .send();
                    state.put(
                            "Nomad's variable " + variable.path() + in(namespace),
                            answer.status() == 200
                                    ? "#" + answer.json().path("Items").hashCode()
                                    : "cannot be read");
                    if (answer.status() == 200) {
                        state.put(
                                "Nomad's variable " + variable.path() + in(namespace) + WriteProbes.AGAIN + ",",
                                writes.askNomad(answer.json()));
                    }
                });
        PolicyProbes.each(nomad.get("/v1/jobs").query("namespace", "*").send(), JobStub.class, job -> {
            String id = job.id();
            if (!ownJobs.contains(id) && job.parentId().isEmpty()) {
                state.put(
                        "The job " + id + in(job.namespace()), plan(nomad.withQuery("namespace", job.namespace()), id));
            }
        });
        state.putAll(policies.answers());
        return new HashMap<>(state);
    }

    private void readConsul(Map<String, String> state) {
        List<String[]> keys = machines.of(cluster.topology().consulServers().get(0))
                .run(LIMIT, "cannot read Consul's keys", List.of("bash", "-c", KEYS))
                .lines()
                .map(line -> line.split(" ", 3))
                .filter(key -> !key[2].matches("nonet/(ready|rehearsal)"))
                .toList();
        keys.forEach(key -> state.put("Consul's key " + key[2], "#" + key[0]));
        keys.stream()
                .max(Comparator.comparing(key -> Integer.valueOf(key[1])))
                .ifPresent(key -> writes.askConsul(key[2], Integer.parseInt(key[1]), state));
        HttpApi consul = cluster.consul().api();
        // From 1.21.5 on, Consul refuses to read some keys that it lists.
        Parallel.forEach(
                PolicyProbes.AT_ONCE,
                keys.stream()
                        .map(key -> key[2])
                        .filter(key ->
                                !key.matches("[\\w,/=-]+(\\.[\\w,/=-]+)*") && !key.matches("(.*/)?\\.\\.?(/.*)?"))
                        .limit(MOST_UNUSUAL_KEYS)
                        .toList(),
                key -> state.put(
                        "Consul's key " + key + ", read by its name,",
                        "got "
                                + consul.get("/v1/kv/{+key}", unescaped(key))
                                        .accepting(PolicyProbes.ANY_ANSWER)
                                        .send()
                                        .status()));
        consul.get("/v1/catalog/services")
                .send()
                .json()
                .properties()
                .forEach(service -> state.put("Consul's service " + service.getKey(), "exists"));
        for (String kind : KINDS_OF_ENTRY) {
            PolicyProbes.each(
                    consul.get("/v1/config/" + kind)
                            .accepting(PolicyProbes.ANY_ANSWER)
                            .send(),
                    JsonNode.class,
                    entry -> state.put(
                            "Consul's configuration entry " + kind + " "
                                    + entry.path("Name").asText(),
                            writes.askConsul(entry)));
        }
    }

    /** What would become of a stopped job. Nomad's words stay out, since they may repeat a secret of the job. */
    private static String plan(HttpApi nomad, String id) {
        ApiAnswer read =
                nomad.get("/v1/job/{id}", id).accepting(PolicyProbes.ANY_ANSWER).send();
        if (read.status() != 200 || !(read.json() instanceof ObjectNode job)) {
            return "cannot be read";
        }
        if (job.path("Type").asText().equals("sysbatch")) {
            // Up to 1.10 the servers add one, which no job file has, and which 1.11 refuses.
            job.path("TaskGroups").forEach(group -> ((ObjectNode) group).remove("ReschedulePolicy"));
        }
        ObjectNode request = JsonNodeFactory.instance.objectNode().set("Job", job.put("Stop", false));
        ApiAnswer plan = nomad.post("/v1/job/{id}/plan", id)
                .json(request)
                .accepting(PolicyProbes.ANY_ANSWER)
                .send();
        if (plan.status() != 200) {
            return "is refused by nomad job plan";
        }
        return plan.json().path("FailedTGAllocs").isEmpty() ? "could be placed" : NO_ROOM;
    }

    /** The script prints a key as JSON has it. */
    private static String unescaped(String key) {
        try {
            return String.valueOf(Json.parse('"' + key + '"', String.class));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String in(String namespace) {
        return namespace.equals("default") ? "" : " in the namespace " + namespace;
    }
}
