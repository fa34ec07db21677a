package io.nonet.trial.internal.change;

import static io.nonet.client.internal.JsonNodes.valuesOf;
import static io.nonet.trial.internal.change.PolicyProbes.ANY_ANSWER;

import io.nonet.client.ApiAnswer;
import io.nonet.client.HttpApi;
import io.nonet.client.internal.Json;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Parallel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tests what each ACL policy allows, before and after a change of the agents, by making calls with a token that has only this policy. The
 * tokens are made once, as real ones are before a change.
 */
final class PolicyProbes {
    static final int AT_ONCE = 8;

    static final Integer[] ANY_ANSWER = {400, 403, 404, 500};

    private static final List<String> OF_CLUSTER = List.of(
            "/v1/nodes",
            "/v1/agent/members",
            "/v1/operator/scheduler/configuration",
            "/v1/plugins?type=csi",
            "/v1/acl/tokens");
    private static final List<String> OF_NAMESPACE = List.of("/v1/jobs", "/v1/scaling/policies");
    private static final List<String> NAMED_RESOURCES =
            List.of("key", "service", "node", "session", "agent", "event", "query", "intention");
    private static final Pattern NAME = Pattern.compile("\"([\\w/.-]{1,100})\"\\s*+[:=]?\\s*+\\{");
    private static final int MOST_NAMES = 10;
    private static final String ANY_JOB = """
            {"Job": {"ID": "any", "Type": "batch", "Datacenters": ["nowhere"],
                     "TaskGroups": [{"Name": "any", "Tasks": [{"Name": "any", "Driver": "exec"}]}]}}""";

    private final Cluster cluster;
    private final Map<String, String> tokens = new ConcurrentHashMap<>();

    PolicyProbes(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns how each request is answered under each policy, by a description of both. */
    Map<String, String> answers() {
        Map<String, String> answers = new ConcurrentHashMap<>();
        each(cluster.nomad().api(), policy -> askNomad(policy.name(), answers));
        if (cluster.topology().hasConsul()) {
            each(cluster.consul().api(), policy -> askConsul(policy, answers));
        }
        return answers;
    }

    /** Runs an action for each of the user's policies, of which there are none without ACLs. */
    private static void each(HttpApi operator, Consumer<Policy> action) {
        each(operator.get("/v1/acl/policies").accepting(400, 401).send(), Policy.class, policy -> {
            if (!policy.name().matches("nonet-.*|global-management|builtin/.*")) {
                action.accept(policy);
            }
        });
    }

    private void askNomad(String policy, Map<String, String> answers) {
        HttpApi operator = cluster.nomad().api();
        String token = token(
                "nomad " + policy,
                () -> operator.post("/v1/acl/token")
                        .json(Map.of("Name", "nonet-rehearsal", "Type", "client", "Policies", List.of(policy)))
                        .send());
        HttpApi holder = cluster.nomad().withToken(token).api();
        String subject = "Nomad's ACL policy " + policy + ": GET ";
        OF_CLUSTER.forEach(path -> answers.put(
                subject + path, outcome(holder.get(path).accepting(ANY_ANSWER).send())));
        String rules = operator.get("/v1/acl/policy/{name}", policy)
                .accepting(ANY_ANSWER)
                .send()
                .text()
                .replace("\\\"", "\"");
        for (String namespace : names(rules, "default")) {
            OF_NAMESPACE.forEach(path -> answers.put(
                    subject + path + "?namespace=" + namespace,
                    outcome(holder.withQuery("namespace", namespace)
                            .get(path)
                            .accepting(ANY_ANSWER)
                            .send())));
            HttpApi within = holder.withQuery("namespace", namespace);
            String in = " in the namespace " + namespace;
            answers.put(
                    subject.replace("GET ", "POST ") + "/v1/job/any/plan" + in,
                    outcome(within.post("/v1/job/any/plan")
                            .json(ANY_JOB)
                            .accepting(ANY_ANSWER)
                            .send()));
            for (String path : names(rules.replace('*', 'x'), "any")) {
                // A list of variables leaves out what the token may not read, and is never refused.
                answers.put(
                        subject + "/v1/var/" + path + in,
                        outcome(within.get("/v1/var/" + path.replaceAll("[./]+", "/"))
                                .accepting(ANY_ANSWER)
                                .send()));
                answers.put(
                        subject.replace("GET ", "PUT ") + "/v1/var/" + path + in,
                        outcome(WriteProbes.send(within.put("/v1/var/" + path.replaceAll("[./]+", "/"))
                                .json(Map.of("Items", Map.of("any", "any"))))));
            }
        }
    }

    /** Only an error of the server has words, and only their beginning: the rest repeats the rules. */
    private static String outcome(ApiAnswer answer) {
        String words = answer.status() == 500
                ? " ("
                        + answer.text()
                                .replaceFirst("(?s)^(rpc error: )*+([\\w ]{0,60}).*", "$2")
                                .strip() + ")"
                : "";
        return "got " + answer.status() + words;
    }

    private void askConsul(Policy policy, Map<String, String> answers) {
        HttpApi operator = cluster.consul().api();
        String id = policy.id();
        String token = token(
                "consul " + id,
                () -> operator.put("/v1/acl/token")
                        .json(Map.of("Description", "nonet-rehearsal", "Policies", List.of(Map.of("ID", id))))
                        .send());
        String rules = operator.get("/v1/acl/policy/{id}", id)
                .send()
                .json()
                .path("Rules")
                .asText();
        for (String name : names(rules, "")) {
            List<Map<String, String>> asked = new ArrayList<>();
            Stream.concat(
                            NAMED_RESOURCES.stream(),
                            name.isEmpty() ? Stream.of("operator", "acl", "keyring", "mesh") : Stream.empty())
                    .forEach(resource -> Stream.of("read", "write")
                            .forEach(access ->
                                    asked.add(Map.of("Resource", resource, "Segment", name, "Access", access))));
            ApiAnswer answer = cluster.consul()
                    .withToken(token)
                    .api()
                    .post("/v1/internal/acl/authorize")
                    .json(asked)
                    .accepting(ANY_ANSWER)
                    .send();
            answers.put(
                    "Consul's ACL policy " + policy.name() + (name.isEmpty() ? "" : ", for " + name + ","),
                    answer.status() == 200 ? "allowed " + allowed(answer) : outcome(answer));
        }
    }

    private static List<String> allowed(ApiAnswer answer) {
        return Stream.of(Json.convert(answer.json(), Permission[].class))
                .filter(Permission::allow)
                .map(one -> one.resource() + ":" + one.access())
                .toList();
    }

    private record Permission(String resource, String access, boolean allow) {}

    /** @param id empty in Nomad, which knows a policy by its name */
    private record Policy(String id, String name) {}

    private static List<String> names(String rules, String usual) {
        TreeSet<String> names = new TreeSet<>(List.of(usual));
        NAME.matcher(rules).results().limit(MOST_NAMES).forEach(found -> names.add(found.group(1)));
        return List.copyOf(names);
    }

    private String token(String policy, Supplier<ApiAnswer> create) {
        return tokens.computeIfAbsent(policy, any -> {
            String secret = create.get().json().path("SecretID").asText();
            cluster.timeline().keepSecret(List.of(secret));
            return secret;
        });
    }

    /** Runs an action for each element of a list, and for none if the agent has refused. */
    static <T> void each(ApiAnswer list, Class<T> type, Consumer<T> action) {
        if (list.status() == 200) {
            Parallel.forEach(
                    AT_ONCE,
                    valuesOf(list.json()).map(item -> Json.convert(item, type)).toList(),
                    action);
        }
    }
}
