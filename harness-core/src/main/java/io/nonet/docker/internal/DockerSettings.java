package io.nonet.docker.internal;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.client.internal.Json;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of the {@code docker} command.
 *
 * @param folder {@code ~/.docker}, or the one in DOCKER_CONFIG
 */
record DockerSettings(Map<String, String> environment, Path folder) {
    static DockerSettings of(Map<String, String> environment) {
        String chosen = environment.getOrDefault("DOCKER_CONFIG", "");
        return new DockerSettings(
                environment,
                chosen.isEmpty()
                        ? Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")), ".docker")
                        : Path.of(chosen));
    }

    /**
     * The engine that the command is set to use: DOCKER_HOST, else a {@linkplain #context context}. Empty if neither is set.
     *
     * @throws EnvironmentUnusableException if the context does not exist, or Nonet cannot connect to such an address
     */
    Optional<EngineConnection> engine() {
        String host = environment.getOrDefault("DOCKER_HOST", "");
        if (host.isEmpty()) {
            return context();
        }
        boolean isPlain = environment.getOrDefault("DOCKER_TLS_VERIFY", "").isEmpty();
        Path certificates = certificates(environment.getOrDefault("DOCKER_CERT_PATH", ""));
        return Optional.of(EngineConnection.parse(host, isPlain ? null : certificates, "DOCKER_HOST"));
    }

    /** The folder with the certificates for an engine, given the one that the user has chosen or an empty text. */
    Path certificates(String chosen) {
        return chosen.isEmpty() ? folder : Path.of(chosen);
    }

    /**
     * The engine of DOCKER_CONTEXT or of the current context, such as those of Docker Desktop, Colima and OrbStack. Empty for the default
     * context, which means the default socket and has no file.
     *
     * <p>docker-java can read contexts too, but uses the default socket if the context does not exist.
     */
    Optional<EngineConnection> context() {
        String chosen = environment.getOrDefault("DOCKER_CONTEXT", "");
        String name = chosen.isEmpty() ? configuration().path("currentContext").asText() : chosen;
        if (name.isEmpty() || name.equals("default")) {
            return Optional.empty();
        }
        // As in docker/cli's contextdirOf.
        String id = Sha256.of(name);
        Path file = folder.resolve("contexts/meta/" + id + "/meta.json");
        if (!Files.exists(file)) {
            throw new EnvironmentUnusableException(
                    "There is no Docker context " + name + ": " + file + " is missing.",
                    "List the contexts with docker context ls, and choose one with docker context use NAME or DOCKER_CONTEXT.");
        }
        Path certificates = folder.resolve("contexts/tls/" + id + "/docker");
        String host = read(file).at("/Endpoints/docker/Host").asText();
        return Optional.of(EngineConnection.parse(
                host, Files.exists(certificates) ? certificates : null, "Docker context " + name));
    }

    Path configurationFile() {
        return folder.resolve("config.json");
    }

    /** The content of {@code config.json}; an empty object without that file. */
    JsonNode configuration() {
        return Files.exists(configurationFile()) ? read(configurationFile()) : Json.object();
    }

    private static JsonNode read(Path file) {
        try {
            return new ObjectMapper().readTree(file.toFile());
        } catch (JacksonException e) {
            // Not the parser's words, which may quote a login.
            throw new EnvironmentUnusableException(file + ", a setting of Docker, is not JSON.", "Correct the file.");
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + file + ", a setting of Docker: " + FileErrors.reason(e),
                    "Correct its permissions, or name another folder in DOCKER_CONFIG.",
                    e);
        }
    }

    /** Leaves out the environment, which may have secrets. */
    @Override
    public String toString() {
        return folder.toString();
    }
}
