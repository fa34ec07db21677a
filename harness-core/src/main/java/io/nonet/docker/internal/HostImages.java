package io.nonet.docker.internal;

import static io.nonet.client.internal.JsonNodes.valuesOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The images of this host's engine. It calls the engine's API itself, since docker-java's commands refuse names that Docker accepts.
 *
 * <p>No call has a time limit as a whole. One ends if the engine is silent for too long.
 */
public final class HostImages implements AutoCloseable {
    /** An engine says nothing while it unpacks a layer, or prepares an archive. This is enough for 100 GB at 60 MB/s. */
    private static final Duration SILENCE = Duration.ofMinutes(30);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final DockerHttpClient engine;
    /** Empty for the engine's own. */
    private final Optional<String> architecture;

    /**
     * An image that the engine has.
     *
     * @param architecture as Go names it, such as {@code arm64}
     * @param bytes its size as the engine counts it, packed or not
     * @param name by which it was found
     * @param digests its names with a digest, by which a registry may have it. In containerd's store a local build has one, too
     */
    public record Image(String id, String architecture, long bytes, String name, List<String> digests) {
        public Image {
            digests = List.copyOf(digests);
        }

        /** Only if its name is a digest. A pull would move a tag, which may be that of the user's own build. */
        public boolean mayBePulledAgain() {
            return name.contains("@");
        }

        /** Tells its content from that of all others. In containerd's store the id is that of all its architectures. */
        String key() {
            return (id.substring(id.indexOf(':') + 1) + "-" + architecture).replaceAll("[^\\w-]", "");
        }
    }

    HostImages(DockerHttpClient engine, Optional<String> architecture) {
        this.engine = engine;
        this.architecture = architecture;
    }

    /**
     * Connects to the engine, for images of its own architecture.
     *
     * @throws EnvironmentUnusableException if there is none; later calls throw it if it does not answer
     */
    public static HostImages open() {
        return open(SILENCE);
    }

    /** Connects to the engine with another limit for its silence. */
    public static HostImages open(Duration silence) {
        return new HostImages(EngineChoice.openHttp(silence), Optional.empty());
    }

    /** Connects to the engine, for images of this architecture. A laptop's may differ from that of droplets. */
    public static HostImages openFor(String wanted) {
        HostImages own = open();
        try {
            return own.read("/version")
                            .map(about -> about.path("Arch").asText())
                            .equals(Optional.of(wanted))
                    ? own
                    : new HostImages(own.engine, Optional.of(wanted));
        } catch (EnvironmentUnusableException e) {
            own.close();
            throw e;
        }
    }

    /** Empty if the engine has no such image for any architecture, also not from its {@linkplain ImageMirror mirror}. */
    public Optional<Image> find(ImageName name) {
        return find(name.exact()).or(() -> mirrored(name).flatMap(mirrored -> find(mirrored.exact())));
    }

    private static Optional<ImageName> mirrored(ImageName name) {
        return Optional.of(ImageMirror.of(name)).filter(mirrored -> !mirrored.equals(name));
    }

    private Optional<Image> find(String name) {
        String path = "/images/" + name + "/json";
        return read(path + platform())
                .or(() -> architecture.isPresent() ? read(path) : Optional.empty())
                .map(json -> image(name, json));
    }

    /** What an image declares; empty if the engine does not have it. */
    public Optional<ImageConfig> config(ImageName name) {
        return find(name)
                .flatMap(image -> read("/images/" + image.name() + "/json"))
                .map(json -> ImageConfig.of(json.path("Config")));
    }

    private static Image image(String name, JsonNode json) {
        return new Image(
                json.path("Id").asText(),
                json.path("Architecture").asText(""),
                json.path("Size").asLong(),
                name,
                valuesOf(json.path("RepoDigests")).map(JsonNode::asText).toList());
    }

    /** Only containerd's image store has several platforms under one name. Engines that cannot choose ignore this. */
    private String platform() {
        return architecture
                .map(name -> "?platform=" + encoded("{\"os\":\"linux\",\"architecture\":\"" + name + "\"}"))
                .orElse("");
    }

    /**
     * Has the engine pull an image, from its {@linkplain ImageMirror mirror} if it has one. If the registry refuses a login, it tries the next, and at last none.
     *
     * @param progress is told each advance in words; may end the pull by an exception
     * @return the engine's error, for the first login if all were refused; empty if it has the image now
     */
    public Optional<String> pull(ImageName wanted, List<RegistryLogin> logins, Consumer<String> progress) {
        ImageName name = ImageMirror.of(wanted);
        Optional<String> first = Optional.empty();
        for (RegistryLogin login : loginsToTry(wanted, name, logins)) {
            Optional<String> error = pullWith(name, login, progress);
            if (error.filter(words -> PullError.of(name.toString(), words).mayBeLogin())
                    .isEmpty()) {
                return error;
            }
            first = first.isPresent() ? first : error;
        }
        return first;
    }

    /** Whether the image's registry would give it to the engine, with one of these logins or without any. It pulls nothing. */
    public boolean canPull(ImageName wanted, List<RegistryLogin> logins) {
        ImageName name = ImageMirror.of(wanted);
        return loginsToTry(wanted, name, logins).stream().anyMatch(login -> {
            try (Response response = engine.execute(Request.builder()
                    .method(Request.Method.GET)
                    .path("/distribution/" + name.exact() + "/json")
                    .putHeader("X-Registry-Auth", login.header(RegistryLogins.server(name.registry())))
                    .build())) {
                return response.getStatusCode() == 200;
            }
        });
    }

    /** A mirror gets the user's logins for itself, and never those for the image's own registry. */
    private static List<RegistryLogin> loginsToTry(ImageName wanted, ImageName source, List<RegistryLogin> logins) {
        List<RegistryLogin> fitting = source.registry().equals(wanted.registry())
                ? logins
                : new RegistryLogins(source).addUsers(System.getenv()).found();
        return Stream.concat(fitting.stream(), Stream.of(RegistryLogin.NONE)).toList();
    }

    /** The error in an event of a pull or a build; empty for any other event. */
    static Optional<String> errorIn(JsonNode event) {
        return event.has("errorDetail") || event.has("error")
                ? Optional.of(event.at("/errorDetail/message")
                        .asText(event.path("error").asText()))
                : Optional.empty();
    }

    private Optional<String> pullWith(ImageName name, RegistryLogin login, Consumer<String> progress) {
        Request request = Request.builder()
                .method(Request.Method.POST)
                .path("/images/create?fromImage=" + encoded(name.exact())
                        + architecture.map("&platform=linux/"::concat).orElse(""))
                .putHeader("X-Registry-Auth", login.header(RegistryLogins.server(name.registry())))
                .build();
        try (Response response = engine.execute(request)) {
            if (response.getStatusCode() != 200) {
                return Optional.of(message(response));
            }
            Layers layers = new Layers();
            MappingIterator<JsonNode> events = JSON.readerFor(JsonNode.class).readValues(response.getBody());
            while (events.hasNextValue()) {
                JsonNode event = events.nextValue();
                Optional<String> error = errorIn(event);
                if (error.isPresent()) {
                    return error;
                }
                progress.accept(layers.after(event));
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the connection to your engine broke: " + e.getMessage());
        }
    }

    /**
     * Reads an image as the archive that {@code docker save} writes.
     *
     * @param progress is told each advance in words
     * @throws ExportException if the engine does not give it
     */
    void save(Image image, Consumer<String> progress, ImageArchive.ArchiveReader reader) {
        progress.accept("your engine prepares the archive");
        // For a platform, containerd's store gives the digest of its manifest as the id, and finds no image by that.
        boolean isByName = architecture.isPresent();
        try (Response response = get("/images/" + (isByName ? image.name() : image.id()) + "/get" + platform())) {
            if (response.getStatusCode() != 200) {
                throw new ExportException(message(response));
            }
            ImageArchive.read(response.getBody(), progress, reader);
        } catch (IOException e) {
            throw new ExportException(String.valueOf(e.getMessage()));
        }
        if (isByName && !find(image.name()).map(Image::id).equals(Optional.of(image.id()))) {
            throw new ExportException("its name was given to another image meanwhile");
        }
    }

    private Optional<JsonNode> read(String path) {
        try (Response response = get(path)) {
            // 400 is for a name that the engine refuses. A pull then says why.
            if (response.getStatusCode() == 404 || response.getStatusCode() == 400) {
                return Optional.empty();
            }
            if (response.getStatusCode() != 200) {
                throw new IOException(message(response));
            }
            return Optional.of(JSON.readTree(response.getBody()));
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Your Docker engine fails to answer GET " + path + ": " + e.getMessage(),
                    "See whether docker images works; the engine's log says more.",
                    e);
        }
    }

    private Response get(String path) {
        return engine.execute(
                Request.builder().method(Request.Method.GET).path(path).build());
    }

    static String message(Response response) throws IOException {
        String body = new String(response.getBody().readAllBytes(), UTF_8).strip();
        return body.startsWith("{") ? JSON.readTree(body).path("message").asText(body) : body;
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    @Override
    public void close() {
        try {
            engine.close();
        } catch (IOException expected) {
            // All calls have ended.
        }
    }

    /** Sums up the events of a pull. The engine tells a layer's size only once it downloads it. */
    private static final class Layers {
        private final Map<String, Long> sizes = new HashMap<>();
        private final Map<String, Long> downloaded = new HashMap<>();
        private final Map<String, Boolean> isUnpacked = new HashMap<>();

        String after(JsonNode event) {
            String layer = event.path("id").asText();
            switch (event.path("status").asText()) {
                case "Pulling fs layer" -> isUnpacked.put(layer, false);
                case "Downloading" -> {
                    sizes.put(layer, event.at("/progressDetail/total").asLong());
                    downloaded.put(layer, event.at("/progressDetail/current").asLong());
                }
                case "Download complete" -> downloaded.merge(layer, sizes.getOrDefault(layer, 0L), Math::max);
                case "Pull complete" -> isUnpacked.put(layer, true);
                default -> {}
            }
            long bytes = downloaded.values().stream().mapToLong(Long::longValue).sum();
            long unpacked = isUnpacked.values().stream().filter(is -> is).count();
            return ImageArchive.megabytes(bytes) + " downloaded, " + unpacked + " of " + isUnpacked.size()
                    + " layers unpacked";
        }
    }
}
