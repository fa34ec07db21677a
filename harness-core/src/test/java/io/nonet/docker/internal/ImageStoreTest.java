package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What needs no engine. Each layer has 100 bytes. {@code ImageStoreIT} fills a real store. */
class ImageStoreTest {
    @TempDir
    Path store;

    private long now;

    @ParameterizedTest
    @CsvSource({"400, old middle new, a b base c", "399, middle new, b base c", "299, new, base c", "0, '', ''"})
    void dropsWhatWasUnusedLongestAndKeepsTheLayersOfTheRest(String limit, String images, String layers)
            throws IOException {
        add("old", "base a");
        add("middle", "base b");
        add("new", "base c");

        script("trim", limit, "drop");

        assertThat(entries("images")).containsExactlyInAnyOrder(words(images));
        assertThat(entries("layers")).containsExactlyInAnyOrder(words(layers));
        assertThat(Files.exists(store.resolve("filled"))).isEqualTo(!images.isEmpty());
    }

    @Test
    void keepsAnImageUntilItsLastUserHasEnded() throws IOException {
        add("old", "base a", "one", "two");
        add("new", "base b");

        assertThat(script("trim", "0", "drop", "one").lines()).containsExactly("dropped 100 new", "used 200 old");
        assertThat(entries("layers")).containsExactlyInAnyOrder("base", "a");

        script("trim", "0", "drop", "two");
        assertThat(entries("layers")).isEmpty();
    }

    @Test
    void aDryRunRemovesNothing() throws IOException {
        add("old", "a", "one");

        assertThat(script("trim", "0", "pretend", "one")).contains("dropped 100 old");
        assertThat(script("users").lines()).containsExactly("one");
        assertThat(entries("layers")).containsExactly("a");
    }

    @Test
    void removesWhatAKilledCommandHasLeft() throws IOException {
        add("unfinished", "a", "killed");
        add("wanted", "b", "client");
        for (String image : List.of("unfinished", "wanted")) {
            Files.delete(store.resolve("images/" + image + "/image.tar"));
            write("images/" + image + "/work/archive/manifest.json", "");
        }
        write("layers/nobodys/bytes", "100");

        script("trim", "1000", "drop", "killed");

        assertThat(entries("images")).containsExactly("wanted");
        assertThat(entries("layers")).containsExactly("b");
        assertThat(store.resolve("images/wanted/work")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"client, a a.17", "'', a"})
    void aDamagedLayerStaysOnlyWhileTasksMayRunOnIt(String users, String layers) throws IOException {
        add("shop", "a", words(users));
        write("layers/a.17/bytes", "100");

        script("trim", "1000", "drop");

        assertThat(entries("layers")).containsExactlyInAnyOrder(words(layers));
    }

    @Test
    void anArchiveWithoutItsLayersIsTheEnginesFault() throws IOException {
        write("manifest.json", "[{\"Config\": \"blobs/c\", \"Layers\": [\"blobs/1\", \"blobs/2\"]}]");
        write("blobs/c", "{}");
        write("blobs/1", "");

        assertThatThrownBy(() -> ImageArchive.requireLayers(store.toString(), ImageStoreTest::exec))
                .isInstanceOf(ExportException.class)
                .hasMessageContaining("blobs/2");
        write("blobs/2", "");
        assertThatCode(() -> ImageArchive.requireLayers(store.toString(), ImageStoreTest::exec))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"'', 10000000000", "0, 0", "500MB, 500000000", "1.5 gb, 1500000000", "20G, 20000000000"})
    void readsItsLimit(String text, long bytes) {
        assertThat(ImageStore.limit(Map.of("NONET_IMAGE_STORE_LIMIT", text))).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"20", "-1GB", "GB", "lots", "99999999999999999999GB"})
    void refusesALimitThatIsNoSize(String text) {
        assertThatThrownBy(() -> ImageStore.limit(Map.of("NONET_IMAGE_STORE_LIMIT", text)))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContainingAll("NONET_IMAGE_STORE_LIMIT", text);
    }

    /** Writes the files as the fifth release does. Its stores outlive an upgrade, so this layout must stay readable. */
    private void add(String image, String layers, String... users) throws IOException {
        write("filled", "");
        write("images/" + image + "/image.tar", "tar");
        write("images/" + image + "/layers", layers);
        Files.setLastModifiedTime(write("images/" + image + "/name", image), FileTime.fromMillis(now += 1000));
        for (String user : users) {
            write("images/" + image + "/users/" + user, "");
        }
        for (String layer : words(layers)) {
            write("layers/" + layer + "/bytes", "100");
        }
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(store.resolve(path).getParent());
        return Files.writeString(store.resolve(path), text);
    }

    private static String[] words(String text) {
        return text.isEmpty() ? new String[0] : text.split(" ", -1);
    }

    private List<String> entries(String folder) {
        return Stream.of(store.resolve(folder).toFile().listFiles())
                .map(File::getName)
                .toList();
    }

    private String script(String... arguments) {
        List<String> command = new ArrayList<>(List.of("perl", "-e", StoreContainer.SCRIPT, "--", store.toString()));
        command.addAll(List.of(arguments));
        ExecResult result = exec(command);
        assertThat(result.stderr()).isEmpty();
        return result.stdout();
    }

    private static ExecResult exec(List<String> command) {
        try {
            Process process = new ProcessBuilder(command).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
            return new ExecResult(process.onExit().join().exitValue(), output, errors);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
