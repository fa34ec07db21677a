package io.nonet.scenarios.trial;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nonet.scenarios.workload.JobFileException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP request that clients send to a service, again and again. It uses HTTPS and the headers of the service's HTTP check, if that does.
 *
 * @param service empty for the trial's {@linkplain Trial#service chosen service}, or else the first one with an HTTP check
 * @param method such as {@code POST}
 * @param path with its query, such as {@code /orders?limit=1}
 * @param body empty for none. It is sent as JSON if it begins with a brace or a bracket, else as a form
 */
public record ServiceRequest(Optional<String> service, String method, String path, String body) {
    private static final String METHODS = "GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS";
    private static final Pattern FORM =
            Pattern.compile("(?s)\\s*(?:([^\\s:/]+):?\\s+)??(" + METHODS + ")\\s+(/\\S*)(?:\\s+(.*))?");

    /** @throws JobFileException if method or path are wrong, or the method takes no body */
    public ServiceRequest {
        requireNonNull(service, "service");
        if (!method.matches(METHODS) || !path.matches("/\\S*")) {
            throw wrong(method + " " + path);
        }
        if (!body.isEmpty() && method.matches("GET|HEAD")) {
            throw new JobFileException("--request: expected nothing after " + method + " " + path
                    + ", since that method has no body. Write a space in a path as %20.");
        }
    }

    /**
     * Parses {@code [SERVICE] METHOD /PATH [BODY]}, such as {@code GET /} or {@code shop POST /orders item=7}.
     *
     * @throws JobFileException if the text has another form
     */
    public static ServiceRequest parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            // What follows the path may be secret.
            throw wrong(text.replaceFirst("(?s)(/\\S*)\\s.*", "$1 …"));
        }
        return new ServiceRequest(
                Optional.ofNullable(parts.group(1)),
                parts.group(2),
                parts.group(3),
                requireNonNullElse(parts.group(4), "").strip());
    }

    private static JobFileException wrong(String found) {
        return new JobFileException("--request: expected [SERVICE] METHOD /PATH [BODY], such as 'GET /health' or"
                + " 'shop POST /orders item=7', found '" + found + "'");
    }

    /** As {@link #parse} reads it, but with an ellipsis for the body, which may be secret. */
    @Override
    public String toString() {
        return service.map(name -> name + " ").orElse("") + method + " " + path + (body.isEmpty() ? "" : " …");
    }
}
