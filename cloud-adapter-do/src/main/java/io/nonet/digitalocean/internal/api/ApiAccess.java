package io.nonet.digitalocean.internal.api;

import io.nonet.cluster.EnvironmentUnusableException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Set;
import okio.ByteString;
import org.jspecify.annotations.Nullable;

/** The API's address, and the token that authorizes calls. No message contains the token. */
public final class ApiAccess {
    /** The environment variable with the token. */
    public static final String TOKEN = "DIGITALOCEAN_TOKEN";

    /** What a token must allow, as the end of a sentence. From {@code security} of each operation in DigitalOcean's API description. */
    static final String SCOPES =
            "Full Access, or these scopes: account:read, actions:read, image:read, regions:read, sizes:read,"
                    + " droplet:create, droplet:read, droplet:update, droplet:delete, firewall:create, firewall:read, firewall:update, firewall:delete,"
                    + " ssh_key:create, ssh_key:read, ssh_key:delete, tag:create, tag:read, tag:delete, vpc:create, vpc:read, vpc:delete.";

    /** The environment variable with another address of the API, such as that of a proxy. */
    public static final String URL = "DIGITALOCEAN_API_URL";

    public static final URI DEFAULT_BASE = URI.create("https://api.digitalocean.com");
    private static final int HIGHEST_PORT = 65_535;
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");

    private final URI base;
    private final String token;

    /**
     * Uses an address and a token without checking them.
     *
     * @param base without {@code /v2} and without a slash at the end; may have a path if a proxy needs one
     */
    public ApiAccess(URI base, String token) {
        this.base = base;
        this.token = token;
    }

    /**
     * Reads both from environment variables.
     *
     * @throws EnvironmentUnusableException if there is no valid token, or the address is unsafe for it. Safe are https, and http to
     *     this computer.
     */
    public static ApiAccess from(Map<String, String> environment) {
        String token = environment.getOrDefault(TOKEN, "").strip();
        if (token.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "There is no token for DigitalOcean: " + TOKEN + " is not set.",
                    "Create one (cloud.digitalocean.com, API, Tokens), and export it as " + TOKEN + ". It needs "
                            + SCOPES);
        }
        URI base = base(environment.get(URL));
        if (!token.matches("[\\x21-\\x7e]+")) {
            throw new EnvironmentUnusableException(
                    TOKEN + " is not a valid token: it contains spaces, line ends or characters outside ASCII.",
                    "Export only the token, exactly as it was shown.");
        }
        return new ApiAccess(base, token);
    }

    private static URI base(@Nullable String text) {
        if (text == null || text.isBlank()) {
            return DEFAULT_BASE;
        }
        try {
            URI base = new URI(text.strip().replaceFirst("(/v2)?/*$", ""));
            boolean safe = "https".equals(base.getScheme())
                    || ("http".equals(base.getScheme()) && LOOPBACK.contains(String.valueOf(base.getHost())));
            boolean plain =
                    base.getRawUserInfo() == null && base.getRawQuery() == null && base.getRawFragment() == null;
            boolean validPort = base.getPort() == -1 || (base.getPort() >= 1 && base.getPort() <= HIGHEST_PORT);
            if (base.getHost() != null && safe && plain && validPort) {
                return base;
            }
        } catch (URISyntaxException e) {
            // Refused below, like an address without a host.
        }
        throw new EnvironmentUnusableException(
                URL + ": expected an address such as " + DEFAULT_BASE
                        + ", or plain http to this host, because the token is sent there; found "
                        // Any other text may be the token, exported under the wrong name.
                        + (text.startsWith("http") && !text.contains("@") ? "'" + text + "'" : "something else") + ".",
                "Correct it, or unset it.");
    }

    public URI base() {
        return base;
    }

    /** The variables from which {@link #from} reads this, for another process. They contain the token. */
    public Map<String, String> variables() {
        return Map.of(TOKEN, token, URL, base.toString());
    }

    /** Eight hexadecimal digits that tell this token and address from others, and reveal nothing of the token. */
    public String fingerprint() {
        return ByteString.encodeUtf8(base + " " + token).sha256().hex().substring(0, 8);
    }

    String authorization() {
        return "Bearer " + token;
    }

    /** Replaces the token in a text: a proxy's error page may repeat it. */
    String withoutToken(String text) {
        return text.replace(token, "[token]");
    }

    @Override
    public String toString() {
        return base + " with a token";
    }
}
