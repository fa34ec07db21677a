package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds the credentials for one Docker registry as the {@code docker} command does, since the engine itself stores none. Testcontainers can
 * look for them, too, but only in one file, and it does not say why it has found none.
 */
public final class RegistryLogins {
    /** A helper may ask the user to unlock a keychain. */
    private static final int HELPER_SECONDS = 120;

    private final String registry;
    private final List<RegistryLogin> found = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** None yet, for the registry of this image. */
    public RegistryLogins(ImageName image) {
        this.registry = image.registry();
    }

    /** The name under which {@code docker login} keeps a registry's login. */
    static String server(String registry) {
        return registry.equals(ImageName.HUB) ? "https://index.docker.io/v1/" : registry;
    }

    /** Adds those of the user: in {@code DOCKER_AUTH_CONFIG}, and in the configuration of the {@code docker} command. */
    public RegistryLogins addUsers(Map<String, String> environment) {
        String inline = environment.getOrDefault("DOCKER_AUTH_CONFIG", "");
        if (!inline.isBlank()) {
            parse(inline, "DOCKER_AUTH_CONFIG is no JSON").ifPresent(this::add);
        }
        Path file = DockerSettings.of(environment).configurationFile();
        if (Files.exists(file)) {
            try {
                parse(Files.readString(file), file + " is no JSON").ifPresent(this::add);
            } catch (IOException e) {
                problems.add("cannot read " + file + ": " + FileErrors.reason(e));
            }
        }
        return this;
    }

    /** Adds those of a configuration of the {@code docker} command. Asks its credential helper, if it names one. */
    public RegistryLogins add(JsonNode configuration) {
        entry(configuration.path("credHelpers"))
                .or(() -> Optional.of(configuration.path("credsStore")))
                .map(helper -> helper.asText(""))
                .filter(helper -> !helper.isEmpty())
                .flatMap(helper -> ask("docker-credential-" + helper))
                .ifPresent(this::add);
        entry(configuration.path("auths")).map(RegistryLogins::inEntry).ifPresent(this::add);
        return this;
    }

    /** Adds one, unless it is empty or known. */
    public RegistryLogins add(RegistryLogin login) {
        if (!login.equals(RegistryLogin.NONE) && !found.contains(login)) {
            found.add(login);
        }
        return this;
    }

    /** Returns the credentials in the order in which they were added. */
    public List<RegistryLogin> found() {
        return List.copyOf(found);
    }

    /** Why some may be missing, such as a helper that is not installed. */
    public List<String> problems() {
        return problems.stream().distinct().toList();
    }

    /** The login in an entry of a configuration's {@code auths}. One without a user has no password. */
    public static RegistryLogin inEntry(JsonNode entry) {
        String pair = decoded(entry.path("auth").asText(""));
        String password = entry.path("password").asText("");
        if (pair.isEmpty() && !password.isEmpty()) {
            pair = entry.path("username").asText("") + ":" + password;
        }
        int colon = pair.indexOf(':');
        return new RegistryLogin(
                colon > 0 ? pair.substring(0, colon) : "",
                colon > 0 ? pair.substring(colon + 1) : "",
                entry.path("identitytoken").asText(""),
                entry.path("registrytoken").asText(""));
    }

    private static String decoded(String auth) {
        try {
            return new String(Base64.getDecoder().decode(auth.strip()), UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    private Optional<JsonNode> entry(JsonNode byRegistry) {
        return Optional.ofNullable(byRegistry.get(server(registry)))
                .or(() -> byRegistry.properties().stream()
                        .filter(entry -> ImageName.hostOf(entry.getKey()).equals(registry))
                        .map(Map.Entry::getValue)
                        .findFirst());
    }

    /** By the protocol of {@code github.com/docker/docker-credential-helpers}. */
    private Optional<RegistryLogin> ask(String helper) {
        Process process;
        try {
            process = new ProcessBuilder(helper, "get").start();
        } catch (IOException e) {
            problems.add("the credential helper " + helper + " cannot be run; is it in PATH?");
            return Optional.empty();
        }
        try {
            tell(process, server(registry));
            if (!process.waitFor(HELPER_SECONDS, TimeUnit.SECONDS)) {
                problems.add(helper + " did not answer within " + HELPER_SECONDS + " s");
                return Optional.empty();
            }
            String answer = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.exitValue() == 0) {
                return parse(answer, helper + " did not answer with JSON").map(RegistryLogins::inAnswer);
            }
            if (!answer.contains("credentials not found")) {
                // Not its words, which may have a secret.
                problems.add(helper + " ended with " + process.exitValue() + "; see why: echo " + server(registry)
                        + " | " + helper + " get");
            }
        } catch (IOException e) {
            problems.add("cannot read the answer of " + helper + ": " + FileErrors.reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroy();
        }
        return Optional.empty();
    }

    private static void tell(Process helper, String server) {
        try (OutputStream input = helper.getOutputStream()) {
            input.write(server.getBytes(UTF_8));
        } catch (IOException expected) {
            // A helper with only one login may end without reading.
        }
    }

    private static RegistryLogin inAnswer(JsonNode answer) {
        String user = answer.path("Username").asText("");
        String secret = answer.path("Secret").asText("");
        return user.equals("<token>") ? new RegistryLogin("", "", secret, "") : RegistryLogin.of(user, secret);
    }

    /** @param problem takes the place of the parser's message, which quotes the text */
    private Optional<JsonNode> parse(String text, String problem) {
        try {
            return Optional.of(new ObjectMapper().readTree(text.getBytes(UTF_8)));
        } catch (IOException e) {
            problems.add(problem);
            return Optional.empty();
        }
    }
}
