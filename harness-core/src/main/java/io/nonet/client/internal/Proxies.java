package io.nonet.client.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the proxy for a download. The JVM's settings come first, such as {@code https.proxyHost}. Without them it follows the variables
 * that curl reads, such as {@code https_proxy} and {@code no_proxy}.
 */
public final class Proxies extends ProxySelector {
    private static final int USUAL_PORT = 1080;

    private final Map<String, String> environment;

    public Proxies(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /**
     * The proxy's address, with its login if it has one. Empty for a direct connection.
     *
     * @throws IllegalArgumentException if a variable has no such address
     */
    public Optional<URI> of(URI target) {
        String scheme = target.getScheme();
        Optional<URI> ofJvm = Stream.ofNullable(getDefault())
                .flatMap(selector -> selector.select(target).stream())
                .filter(proxy -> proxy.type() != Proxy.Type.DIRECT)
                .findFirst()
                .map(proxy -> address(proxy, scheme));
        if (ofJvm.isPresent() || System.getProperty(scheme + ".proxyHost") != null || isExempt(target)) {
            return ofJvm;
        }
        return variable(scheme + "_proxy").or(() -> variable("all_proxy")).map(this::parse);
    }

    private static URI address(Proxy proxy, String scheme) {
        InetSocketAddress address = (InetSocketAddress) proxy.address();
        String user = System.getProperty(scheme + ".proxyUser", "");
        String login = user.isEmpty()
                ? ""
                : encoded(user) + ":" + encoded(System.getProperty(scheme + ".proxyPassword", "")) + "@";
        return URI.create((proxy.type() == Proxy.Type.SOCKS ? "socks5://" : "http://") + login + address.getHostString()
                + ":" + address.getPort());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    /** The value of {@code no_proxy}; empty if it is not set. */
    public Optional<String> exempt() {
        return variable("no_proxy").map(environment::get);
    }

    private boolean isExempt(URI target) {
        String host = "." + String.valueOf(target.getHost()).toLowerCase(Locale.ROOT);
        return exempt().stream()
                .flatMap(list -> Stream.of(list.toLowerCase(Locale.ROOT).split("[,\\s]+")))
                .map(entry -> entry.replaceFirst("^\\*?\\.", "").replaceFirst(":" + target.getPort() + "$", ""))
                .anyMatch(entry -> entry.equals("*") || host.endsWith("." + entry));
    }

    /** The name as it is set: in lower case, else in upper case. */
    private Optional<String> variable(String name) {
        return Stream.of(name, name.toUpperCase(Locale.ROOT))
                .filter(spelling -> !environment.getOrDefault(spelling, "").isBlank())
                .findFirst();
    }

    private URI parse(String variable) {
        String given = environment.getOrDefault(variable, "").strip();
        try {
            return new URI(given.contains("://") ? given : "http://" + given).parseServerAuthority();
        } catch (URISyntaxException e) {
            // Neither the value nor the exception, since both may have a password.
            throw new IllegalArgumentException(
                    variable + ": expected an address such as http://proxy.example.com:3128, with the special"
                            + " characters of a password written as %XX");
        }
    }

    @Override
    public List<Proxy> select(URI target) {
        return List.of(of(target)
                .map(proxy -> new Proxy(
                        proxy.getScheme().startsWith("socks") ? Proxy.Type.SOCKS : Proxy.Type.HTTP,
                        InetSocketAddress.createUnresolved(
                                proxy.getHost(), proxy.getPort() < 0 ? USUAL_PORT : proxy.getPort())))
                .orElse(Proxy.NO_PROXY));
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
        // There is no other proxy to try.
    }
}
