package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.scenarios.workload.internal.JobParts;
import io.nonet.scenarios.workload.internal.JobService;
import io.nonet.scenarios.workload.internal.MeshProxy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A service that a group looks up: in a template, by DNS, in Consul's API or through the mesh.
 *
 * @param inNomad whether it asks Nomad, and not Consul
 */
record Lookup(String service, boolean inNomad) {
    /** The query of consul-template: {@code tag.name@datacenter~near|filter}. Group 1 is the name. */
    private static final String QUERY = "[\"`](?:[\\w.=:/-]+\\.)?([\\w-]+)(?:[?@~|][^\"`]*)?[\"`]";

    private static final Pattern IN_CONSUL = Pattern.compile("(?<![\\w.$\"])(?:service|connect)\\s+" + QUERY);
    /** With three arguments, the service is the last. */
    private static final Pattern IN_NOMAD =
            Pattern.compile("(?<![\\w.$\"])nomadService\\s+(?:\\d+\\s+(?:\\([^)]*\\)|\\S+)\\s+)?" + QUERY);

    private static final Pattern BY_DNS =
            Pattern.compile("(?<![\\w}-])_?([A-Za-z0-9][\\w-]*+)(?:\\._\\w+)?\\.service\\.(?:[\\w-]+\\.)?consul\\b");
    private static final Pattern BY_API = Pattern.compile("/v1/(?:health|catalog)/service/([\\w-]++)(?![${%])");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/");
    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^[ \\t]*(?:#|//).*$");

    /** What the tasks of a group look up by a fixed name. */
    static Set<Lookup> of(JsonNode group) {
        Set<Lookup> found = new LinkedHashSet<>();
        for (MeshProxy proxy : MeshProxy.in(group)) {
            proxy.routes("").stream()
                    .filter(MeshProxy.Route::isLocal)
                    .forEach(route -> found.add(new Lookup(route.destination(), false)));
            proxy.linkedServices().forEach(service -> found.add(new Lookup(service, false)));
        }
        for (JsonNode task : group.path("Tasks")) {
            task.path("Templates").forEach(template -> found.addAll(inTemplate(template)));
            JobParts.texts(task)
                    .map(text -> COMMENT_LINE.matcher(text).replaceAll(""))
                    .forEach(text -> {
                        add(found, BY_DNS, text, false);
                        add(found, BY_API, text, false);
                    });
        }
        return found;
    }

    /** What a template's own functions look up. */
    static Set<Lookup> inTemplate(JsonNode template) {
        Set<Lookup> found = new LinkedHashSet<>();
        for (String action : actions(template)) {
            add(found, IN_CONSUL, action, false);
            add(found, IN_NOMAD, action, true);
        }
        return found;
    }

    /** What stands between a template's delimiters, without comments. */
    static List<String> actions(JsonNode template) {
        return JobParts.actions(template)
                .results()
                .map(action -> COMMENT.matcher(action.group(1)).replaceAll(""))
                .toList();
    }

    private static void add(Set<Lookup> found, Pattern pattern, String text, boolean inNomad) {
        pattern.matcher(text).results().forEach(match -> found.add(new Lookup(match.group(1), inNomad)));
    }

    boolean finds(JobService registered) {
        return registered.isInNomad() == inNomad && registered.mayBeNamed(service);
    }

    String provider() {
        return inNomad ? "Nomad" : "Consul";
    }
}
