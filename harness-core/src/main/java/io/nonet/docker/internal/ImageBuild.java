package io.nonet.docker.internal;

import static io.nonet.docker.internal.HostImages.encoded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Has the engine make one image from a tar archive. It uses the builder that every engine has in its API, as Testcontainers does, and so
 * needs no {@code docker} command. Its methods throw an {@link EnvironmentUnusableException} if the engine fails.
 *
 * @param name what the image is to be called
 */
record ImageBuild(DockerHttpClient engine, String name) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int LAST_LINES = 15;

    /**
     * Builds it from a Dockerfile. The engine keeps each finished step for the next attempt.
     *
     * @param context the archive with the Dockerfile and its files
     * @param steps is told each step that begins
     */
    void build(Path context, Map<String, String> arguments, Map<String, String> labels, Consumer<String> steps)
            throws IOException {
        post(
                "/build?forcerm=1&t=" + encoded(name) + "&buildargs=" + encoded(JSON.writeValueAsString(arguments))
                        + "&labels=" + encoded(JSON.writeValueAsString(labels)),
                context,
                steps);
    }

    /** Makes it of the files in an archive. */
    void importFiles(Path archive) throws IOException {
        post("/images/create?fromSrc=-&repo=" + encoded(name), archive, _ -> {});
    }

    private void post(String path, Path archive, Consumer<String> steps) throws IOException {
        StringBuilder output = new StringBuilder();
        try (InputStream content = Files.newInputStream(archive);
                Response response = engine.execute(Request.builder()
                        .method(Request.Method.POST)
                        .path(path)
                        .putHeader("Content-Type", "application/x-tar")
                        .body(content)
                        .build())) {
            try {
                if (response.getStatusCode() != 200) {
                    throw failed(HostImages.message(response), "");
                }
                MappingIterator<JsonNode> events =
                        JSON.readerFor(JsonNode.class).readValues(response.getBody());
                while (events.hasNextValue()) {
                    JsonNode event = events.nextValue();
                    HostImages.errorIn(event).ifPresent(error -> {
                        throw failed(error, output.toString());
                    });
                    String text = event.path("stream").asText();
                    output.append(text);
                    if (text.startsWith("Step ")) {
                        steps.accept(text.replaceFirst("(?s)Step (\\d+)/(\\d+).*", "step $1 of $2"));
                    }
                }
            } catch (IOException e) {
                throw failed("the connection to the engine broke: " + e.getMessage(), "");
            }
        }
    }

    private EnvironmentUnusableException failed(String error, String output) {
        List<String> lines = output.replaceAll("\\e\\[\\d*m", "")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith(" --->"))
                .toList();
        String last = lines.stream()
                .skip(Math.max(0, lines.size() - LAST_LINES))
                .map("\n    "::concat)
                .collect(Collectors.joining());
        return new EnvironmentUnusableException(
                "The engine cannot build " + name + ": "
                        + error.replaceFirst("(?s)The command '.*' returned", "a step has returned") + last,
                remedy(error + last));
    }

    private static String remedy(String words) {
        if (words.toLowerCase(Locale.ROOT).contains("no space left")) {
            return "Free disk space on the engine's host: docker system df shows what Docker uses.";
        }
        return words.contains("Failed to fetch")
                ? "The engine's containers must reach Debian's packages. Set http_proxy, or dns in Docker's daemon.json. Or let a host that"
                        + " reaches them build the image, and name its repository in " + Labels.REPOSITORY + "."
                : "Try again; the build goes on where it stopped. If a program does not start, delete it from the folder programs of"
                        + " Nonet's cache, ~/.cache/nonet.";
    }
}
