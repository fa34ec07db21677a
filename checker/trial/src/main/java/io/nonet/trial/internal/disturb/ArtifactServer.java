package io.nonet.trial.internal.disturb;

import static java.util.Objects.requireNonNullElse;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port from which a task downloads an artifact.
 *
 * @param host a name or an address of IPv4; empty if only the client knows it, as with its own address
 */
record ArtifactServer(String host, int port) {
    /** It matches sources such as {@code git::https://user@host:8443/path}, {@code git@host:path} or {@code host/path}. */
    private static final Pattern SOURCE = Pattern.compile(
            "(?:\\w+::)?(?:(?<scheme>\\w+)://)?(?<user>[^@/]*@)?(?<host>\\w[\\w.-]*|\\$\\{[^}]*})(?::(?<port>\\d{1,5}))?(?:[/?].*|:[^\\d$/].*)?",
            Pattern.DOTALL);

    /** Empty if the source does not tell enough. */
    static Optional<ArtifactServer> of(String source) {
        Matcher parts = SOURCE.matcher(source);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String scheme = requireNonNullElse(parts.group("scheme"), parts.group("user") == null ? "https" : "ssh");
        int usual = switch (scheme) {
            case "http" -> 80;
            case "ssh" -> 22;
            case "git" -> 9418;
            default -> 443;
        };
        int port = parts.group("port") == null ? usual : Integer.parseInt(parts.group("port"));
        String host = parts.group("host");
        return Optional.of(new ArtifactServer(host.startsWith("$") ? "" : host, port))
                .filter(any -> port <= 65535 && (!host.startsWith("$") || parts.group("port") != null));
    }
}
