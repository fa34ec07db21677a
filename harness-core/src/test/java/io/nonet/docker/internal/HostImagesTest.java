package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.transport.DockerHttpClient;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class HostImagesTest {
    private static final List<RegistryLogin> LOGINS =
            List.of(RegistryLogin.of("old", "a"), RegistryLogin.of("new", "b"));
    private static final ImageName SHOP = ImageName.parse("shop").orElseThrow();
    private static final String PULLED = """
            {"status": "Pulling fs layer", "id": "a"}
            {"status": "Pulling fs layer", "id": "b"}
            {"status": "Downloading", "id": "a", "progressDetail": {"current": 1000000, "total": 5000000}}
            {"status": "Downloading", "id": "b", "progressDetail": {"current": 2000000, "total": 9000000}}
            {"status": "Download complete", "id": "a"}
            {"status": "Pull complete", "id": "a"}
            """;

    private final List<String> logins = new ArrayList<>();
    private final List<String> progress = new ArrayList<>();

    @Test
    void triesTheNextLoginIfOneIsRefused() {
        assertThat(pull(login -> login.contains("new") ? PULLED : error("unauthorized")))
                .isEmpty();

        assertThat(logins).hasSize(2);
        assertThat(progress).last().asString().contains("7 MB", "1 of 2");
    }

    @Test
    void pullsAPublicImageDespiteLoginsThatHaveExpired() {
        assertThat(pull(login -> login.equals("{}") ? PULLED : error("unauthorized")))
                .isEmpty();
    }

    @Test
    void doesNotAskAgainAfterARateLimitInTheMiddleOfAPull() {
        assertThat(pull(login -> PULLED + error("toomanyrequests"))).contains("toomanyrequests");

        assertThat(logins).hasSize(1);
    }

    @Test
    void savesAnImageOfAnotherArchitectureByItsName() {
        HostImages host = containerd(() -> "sha256:aa");
        List<String> read = new ArrayList<>();

        host.save(
                host.find(SHOP).orElseThrow(),
                progress::add,
                archive -> read.add(new String(archive.readAllBytes(), UTF_8)));

        assertThat(read).containsExactly("the archive");
    }

    @Test
    void doesNotTakeAnImageThatWasRebuiltMeanwhileForTheOldOne() {
        HostImages host = containerd(List.of("sha256:aa", "sha256:bb").iterator()::next);
        HostImages.Image image = host.find(SHOP).orElseThrow();

        assertThatThrownBy(() -> host.save(image, progress::add, InputStream::readAllBytes))
                .isInstanceOf(ExportException.class);
    }

    @Test
    void onlyAnImageThatIsNamedByItsDigestMayBePulledAgain() {
        String digest = "shop@sha256:" + "a".repeat(64);
        HostImages host = forArm(request -> new Answer("{\"RepoDigests\": [\"" + digest + "\"]}"));

        assertThat(host.find(SHOP).orElseThrow().mayBePulledAgain()).isFalse();
        assertThat(host.find(ImageName.parse(digest).orElseThrow())
                        .orElseThrow()
                        .mayBePulledAgain())
                .isTrue();
    }

    @Test
    void aTagThatHasOnlyAnotherArchitectureIsNotMissing() {
        HostImages host = forArm(request ->
                request.path().contains("arm64") ? new Answer(404, "") : new Answer("{\"Architecture\": \"amd64\"}"));

        assertThat(host.find(SHOP).map(HostImages.Image::architecture)).contains("amd64");
    }

    /** An engine that knows an image only by its name, as containerd's store does if a platform is asked for. */
    private static HostImages containerd(Supplier<String> ids) {
        return forArm(request -> {
            assertThat(request.path()).startsWith("/images/shop:latest/").contains("arm64");
            return new Answer(request.path().contains("/get") ? "the archive" : "{\"Id\": \"" + ids.get() + "\"}");
        });
    }

    private static HostImages forArm(Function<DockerHttpClient.Request, Answer> answers) {
        DockerHttpClient engine = new DockerHttpClient() {
            @Override
            public Response execute(Request request) {
                return answers.apply(request);
            }

            @Override
            public void close() {}
        };
        return new HostImages(engine, Optional.of("arm64"));
    }

    private static String error(String message) {
        return "{\"errorDetail\": {\"message\": \"" + message + "\"}}";
    }

    private Optional<String> pull(UnaryOperator<String> answerToLogin) {
        DockerHttpClient engine = new DockerHttpClient() {
            @Override
            public Response execute(Request request) {
                String login = new String(
                        Base64.getUrlDecoder().decode(request.headers().get("X-Registry-Auth")), UTF_8);
                logins.add(login);
                return new Answer(answerToLogin.apply(login));
            }

            @Override
            public void close() {}
        };
        return new HostImages(engine, Optional.empty()).pull(SHOP, LOGINS, progress::add);
    }

    private record Answer(int status, String text) implements DockerHttpClient.Response {
        Answer(String text) {
            this(200, text);
        }

        @Override
        public int getStatusCode() {
            return status;
        }

        @Override
        public Map<String, List<String>> getHeaders() {
            return Map.of();
        }

        @Override
        public InputStream getBody() {
            return new ByteArrayInputStream(text.getBytes(UTF_8));
        }

        @Override
        public void close() {}
    }
}
