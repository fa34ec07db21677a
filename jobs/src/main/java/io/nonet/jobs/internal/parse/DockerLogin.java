package io.nonet.jobs.internal.parse;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.docker.internal.RegistryLogin;
import io.nonet.docker.internal.RegistryLogins;
import io.nonet.jobs.internal.input.ValuesFile;
import io.nonet.scenarios.workload.JobFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The registry credentials in the user's Docker {@code config.json}. All else in it, such as contexts, credential helpers and plugins,
 * names things that only the user's computer has.
 */
public final class DockerLogin {
    private final Path file;
    private final JsonNode configuration;
    private final ObjectNode auths = Json.object();
    private final List<String> passwords = new ArrayList<>();

    private DockerLogin(Path file, JsonNode configuration) {
        this.file = file;
        this.configuration = configuration;
        configuration.path("auths").properties().forEach(entry -> add(entry.getKey(), entry.getValue()));
    }

    /**
     * Reads a Docker {@code config.json}.
     *
     * @throws JobFileException without the file's content, if it is no JSON object
     */
    public static DockerLogin read(Path file) {
        String text = new ValuesFile(JobFileException::new).text(file);
        JsonNode configuration =
                text.isBlank() ? Json.object() : new ValuesFile(JobFileException::new).json(file, text);
        if (!configuration.isObject()) {
            throw new JobFileException(
                    file + ": expected a JSON object, as docker login writes to ~/.docker/config.json");
        }
        return new DockerLogin(file, configuration);
    }

    private void add(String registry, JsonNode entry) {
        RegistryLogin given = RegistryLogins.inEntry(entry);
        ObjectNode login = Json.object();
        // Docker refuses the whole file if one login has no user.
        if (!given.user().isEmpty()) {
            login.put(
                    "auth",
                    Base64.getEncoder().encodeToString((given.user() + ":" + given.password()).getBytes(UTF_8)));
            passwords.add(given.password());
        }
        if (!given.identityToken().isEmpty()) {
            login.put("identitytoken", given.identityToken());
        }
        if (!given.registryToken().isEmpty()) {
            login.put("registrytoken", given.registryToken());
        }
        login.forEach(value -> passwords.add(value.asText()));
        if (!login.isEmpty()) {
            auths.set(registry, login);
        }
    }

    /** The whole file, for a pull on the user's computer. */
    public JsonNode configuration() {
        return configuration;
    }

    /** A configuration with nothing but the logins. */
    public String forClients() {
        return Json.object().set("auths", auths).toString();
    }

    List<String> passwords() {
        return List.copyOf(passwords);
    }

    /** Words if the file has no login, and names no credential store or helper. */
    public Optional<String> warning() {
        boolean usesStore = !configuration.path("credsStore").asText("").isEmpty()
                || !configuration.path("credHelpers").isEmpty();
        return auths.isEmpty() && !usesStore
                ? Optional.of(file + " has no credentials. Run docker login first.")
                : Optional.empty();
    }
}
