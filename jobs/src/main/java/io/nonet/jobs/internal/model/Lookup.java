package io.nonet.jobs.internal.model;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A service that a task group depends on, because it looks the service up in a template, by DNS, in Consul's API or through the mesh.
 *
 * @param inNomad whether it asks Nomad, and not Consul
 */
public record Lookup(String service, boolean inNomad) {
    private static final Pattern BY_DNS =
            Pattern.compile("(?<![\\w}$-])_?([A-Za-z0-9][\\w-]*+)(?:\\._\\w+)?\\.service\\.(?:[\\w-]+\\.)?consul\\b");
    private static final Pattern BY_API = Pattern.compile("/v1/(?:health|catalog)/service/([\\w-]++)(?![${%])");
    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^[ \\t]*(?:#|//).*$");

    /** Returns the lookups by DNS or in Consul's API that a text names outside its comments. */
    static Stream<Lookup> in(String text) {
        String code = COMMENT_LINE.matcher(text).replaceAll("");
        return Stream.of(BY_DNS, BY_API)
                .flatMap(pattern -> pattern.matcher(code).results())
                .map(match -> new Lookup(match.group(1), false));
    }

    /** Whether a text names a service in Consul's DNS outside its comments. */
    public static boolean usesDns(String text) {
        return BY_DNS.matcher(COMMENT_LINE.matcher(text).replaceAll("")).find();
    }

    public String provider() {
        return inNomad ? "Nomad" : "Consul";
    }
}
