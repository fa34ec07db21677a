package io.nonet.scenarios.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.Json;
import io.nonet.observe.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The logins in a user's configuration of Docker. All else in it, such as contexts, credential helpers and plugins, names things that only
 * the user's computer has.
 */
final class DockerLogin {
    private static final List<String> TOKENS = List.of("identitytoken", "registrytoken");

    private final Path file;
    private final ObjectNode auths = Json.object();
    private final List<String> passwords = new ArrayList<>();
    private final boolean usesStore;

    private DockerLogin(Path file, JsonNode configuration) {
        this.file = file;
        this.usesStore = !configuration.path("credsStore").asText("").isEmpty()
                || !configuration.path("credHelpers").isEmpty();
        configuration.path("auths").properties().forEach(entry -> add(entry.getKey(), entry.getValue()));
    }

    /** @throws JobFileException without the file's content, if it is no JSON object */
    static DockerLogin read(Path file) {
        String text = ValuesFile.text(file);
        JsonNode configuration = text.isBlank() ? Json.object() : ValuesFile.json(file, text);
        if (!configuration.isObject()) {
            throw new JobFileException(
                    file + ": expected a JSON object, as docker login writes to ~/.docker/config.json");
        }
        return new DockerLogin(file, configuration);
    }

    private void add(String registry, JsonNode entry) {
        ObjectNode login = Json.object();
        String password = entry.path("password").asText("");
        decoded(entry.path("auth").asText(""))
                .or(() -> Optional.of(entry.path("username").asText("") + ":" + password)
                        .filter(any -> !password.isEmpty()))
                // Docker refuses the whole file if one login has no user.
                .filter(pair -> pair.indexOf(':') > 0)
                .ifPresent(pair -> {
                    String auth = Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
                    login.put("auth", auth);
                    passwords.addAll(List.of(auth, pair.substring(pair.indexOf(':') + 1)));
                });
        for (String kind : TOKENS) {
            String token = entry.path(kind).asText("");
            if (!token.isEmpty()) {
                login.put(kind, token);
                passwords.add(token);
            }
        }
        if (!login.isEmpty()) {
            auths.set(registry, login);
        }
    }

    private static Optional<String> decoded(String auth) {
        try {
            return Optional.of(new String(Base64.getDecoder().decode(auth.strip()), UTF_8))
                    .filter(pair -> !pair.isEmpty());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A configuration with nothing but the logins. */
    String forClients() {
        return Json.object().set("auths", auths).toString();
    }

    List<String> passwords() {
        return List.copyOf(passwords);
    }

    /** Whether a credential store or helper has some of the logins. */
    boolean usesStore() {
        return usesStore;
    }

    /** Says which logins the clients do not get; empty if they get all. */
    Optional<String> warning() {
        if (usesStore) {
            return Optional.of(file + " keeps logins in a credential store or helper, which the clients cannot use."
                    + " Your own Docker pulls the job's images that they cannot, and they get a copy.");
        }
        return auths.isEmpty()
                ? Optional.of(file + " has no login, so the clients pull without one. Run docker login first.")
                : Optional.empty();
    }

    /** Runs {@code docker pull}: the engine's API knows no credential stores. Returns the error; empty if the image was pulled. */
    static Optional<String> pullOnHost(String image, Duration limit) {
        try {
            Process pull = new ProcessBuilder("docker", "pull", "--quiet", "--", image)
                    .redirectErrorStream(true)
                    .start();
            try {
                pull.getOutputStream().close();
                if (!pull.waitFor(limit.toMillis(), MILLISECONDS)) {
                    return Optional.of("not pulled within " + limit.toSeconds() + " s");
                }
                return pull.exitValue() == 0
                        ? Optional.empty()
                        : Optional.of(new String(pull.getInputStream().readAllBytes(), UTF_8).strip());
            } finally {
                pull.destroy();
            }
        } catch (IOException e) {
            return Optional.of(FileErrors.reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }
}
