package io.nonet.trial.internal.traffic;

import io.nonet.scenarios.trial.Balancer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How a browser reaches a service through a load balancer, by the service's tags.
 *
 * @param prefix with which paths must begin; may be empty
 * @param strips whether the service gets paths without that
 * @param entryPoint Traefik's name of the port; empty for any
 */
record EdgeRoute(String host, String prefix, boolean strips, boolean tls, String entryPoint) {
    private static final String ROUTERS = "traefik.http.routers.";
    private static final String ANY_HOST = "nonet.example";
    private static final Pattern OF_AN_INSTANCE =
            Pattern.compile("\\$\\{[^}]*(unique\\.|NOMAD_(SHORT_)?ALLOC_(ID|INDEX|NAME)|NOMAD_(HOST_)?(IP|ADDR)_)");
    private static final Pattern OF_FABIO = Pattern.compile("urlprefix-([^/\\s]*)(/\\S*)(.*)");

    /**
     * Empty if the tags give the service no route for HTTP.
     *
     * @param path a route that leads to it comes first; empty for any
     */
    static Optional<EdgeRoute> of(Balancer balancer, String service, List<String> tags, String path) {
        return all(balancer, service, tags)
                .min(Comparator.comparing(route -> !path.startsWith(route.prefix) && !path.isEmpty()));
    }

    /** Whether the tags of a job file give each instance a router, host name or path of its own. */
    static boolean differsByInstance(List<String> tags) {
        return tags.stream()
                .filter(tag -> tag.matches("(?s)urlprefix-.*|traefik\\.http\\.routers\\..*\\.rule\\s*=.*"))
                .anyMatch(OF_AN_INSTANCE.asPredicate());
    }

    /** The best first. */
    private static Stream<EdgeRoute> all(Balancer balancer, String service, List<String> tags) {
        return balancer != Balancer.FABIO
                ? ofTraefik(service, settings(tags))
                : tags.stream()
                        .map(tag -> OF_FABIO.matcher(tag.strip()))
                        .filter(Matcher::matches)
                        .filter(tag -> !tag.group(3).matches(".*(redirect=|proto=(tcp|grpc)).*"))
                        .map(tag -> new EdgeRoute(
                                tag.group(1).matches("(:\\d+)?")
                                        ? ANY_HOST
                                        : tag.group(1).replace("*", "any"),
                                tag.group(2),
                                tag.group(3).contains("strip="),
                                false,
                                ""));
    }

    /** The tags for Traefik, by their keys in lower case. */
    static Map<String, String> settings(List<String> tags) {
        Map<String, String> settings = new LinkedHashMap<>();
        tags.stream()
                .filter(tag -> tag.startsWith("traefik."))
                .map(tag -> (tag + (tag.contains("=") ? "" : "=")).split("=", 2))
                .forEach(parts -> settings.put(parts[0].strip().toLowerCase(Locale.ROOT), parts[1].strip()));
        return settings;
    }

    /** The elements of a setting that is a list. */
    static Stream<String> list(String value) {
        return Stream.of(value.split(",", -1)).map(String::strip).filter(name -> !name.isEmpty());
    }

    /** A router with TLS comes first: one without often only redirects to it. */
    private static Stream<EdgeRoute> ofTraefik(String service, Map<String, String> tags) {
        List<String> routers = tags.keySet().stream()
                .filter(key -> key.startsWith(ROUTERS))
                .map(key -> ROUTERS + key.substring(ROUTERS.length()).replaceFirst("\\..*", "") + ".")
                .distinct()
                .toList();
        if (tags.isEmpty()
                || "false".equals(tags.get("traefik.enable"))
                || (routers.isEmpty()
                        && tags.keySet().stream().anyMatch(key -> key.matches("traefik\\.(tcp|udp)\\..*")))) {
            return Stream.empty();
        }
        return (routers.isEmpty() ? Stream.of(ROUTERS) : routers.stream())
                .filter(router -> !tags.getOrDefault(router + "service", "").endsWith("@internal"))
                .flatMap(router -> ofRouter(service, router, tags).stream())
                .sorted(Comparator.comparing((EdgeRoute route) -> !route.tls)
                        .thenComparingInt(route -> route.prefix.length()));
    }

    private static Optional<EdgeRoute> ofRouter(String service, String router, Map<String, String> tags) {
        String rule = tags.getOrDefault(router + "rule", "Host(`" + service + "`)")
                .replaceFirst("(?s)^([^|(]*(?:\\([^()]*\\)[^|(]*)*)\\|\\|.*", "$1");
        Predicate<String> uses =
                kind -> list(tags.getOrDefault(router + "middlewares", "").toLowerCase(Locale.ROOT))
                        .anyMatch(name -> tags.keySet().stream()
                                .anyMatch(key -> key.startsWith(
                                        "traefik.http.middlewares." + name.replaceFirst("@.*", "") + "." + kind)));
        boolean tls = tags.keySet().stream().anyMatch(key -> key.startsWith(router + "tls"))
                && !"false".equals(tags.get(router + "tls"));
        String host = argument(rule, "Host")
                .or(() -> argument(rule, "HostRegexp").map(EdgeRoute::example))
                .orElse(ANY_HOST);
        return Optional.of(new EdgeRoute(
                        host,
                        argument(rule, "Path(?:Prefix)?").orElse(""),
                        uses.test("stripprefix"),
                        tls,
                        list(tags.getOrDefault(router + "entrypoints", ""))
                                .findFirst()
                                .orElse("")))
                .filter(route -> tls || !uses.test("redirectscheme"));
    }

    private static Optional<String> argument(String rule, String matcher) {
        return Pattern.compile("(?<![!\\w])" + matcher + "\\(\\s*[`\"]([^`\"]+)")
                .matcher(rule)
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    /** A name that the usual patterns match, in the syntax of Traefik 2 or 3. */
    private static String example(String pattern) {
        return pattern.replaceAll("\\{[a-z]\\w*(:[^}]*)?}|(\\[[^]]*]|\\\\w|(?<!\\\\)\\.)[+*]", "any")
                .replaceAll("\\|[^)]*|[\\\\^$()?]", "");
    }

    /** The path that a browser asks for, so that the service gets this one if its route allows that. */
    String pathFor(String own) {
        return strips ? prefix.replaceFirst("/$", "") + own : own.startsWith(prefix) ? own : prefix;
    }
}
