package io.nonet.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.internal.Proxies;
import io.nonet.cluster.EnvironmentUnusableException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The proxies for the containers of a build, which install Debian's packages. The engine keeps these arguments out of the image. */
final class BuildProxies {
    /** Stands for any site of packages: the base image chooses it, and apt applies {@code no_proxy} to it. */
    private static final URI PACKAGES = URI.create("http://packages.invalid");

    private BuildProxies() {}

    /** Those that the {@code docker} command would pass, from its {@code config.json}. Without any, the proxy of Nonet's own downloads. */
    static Map<String, String> of(Map<String, String> environment, URI engine) {
        JsonNode all = DockerSettings.of(environment).configuration().path("proxies");
        JsonNode chosen = all.has(engine.toString()) ? all.path(engine.toString()) : all.path("default");
        Map<String, String> arguments = new HashMap<>();
        for (String kind : List.of("http", "https", "no")) {
            if (chosen.hasNonNull(kind + "Proxy")) {
                arguments.put(kind + "_proxy", chosen.path(kind + "Proxy").asText());
            }
        }
        if (!arguments.isEmpty()) {
            return arguments;
        }
        try {
            return ofDownloads(environment);
        } catch (IllegalArgumentException e) {
            throw new EnvironmentUnusableException(e.getMessage() + ".", "Correct the setting, or unset it.", e);
        }
    }

    private static Map<String, String> ofDownloads(Map<String, String> environment) {
        Map<String, String> arguments = new HashMap<>();
        Proxies proxies = new Proxies(environment);
        proxies.of(PACKAGES)
                // In a container, that would be the container itself.
                .filter(proxy -> !proxy.getHost().matches("localhost|127\\..*|\\[::1]"))
                .ifPresent(proxy -> {
                    arguments.put("http_proxy", proxy.toString().replaceFirst("^socks5:", "socks5h:"));
                    proxies.exempt().ifPresent(hosts -> arguments.put("no_proxy", hosts));
                });
        return arguments;
    }
}
