package io.nonet.observe.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.observe.internal.OutputFile.ForeignFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutputFileTest {
    private static final String TEXT = "{\n  \"schema\" : \"nonet-summary/1\",\n  \"name\" : \"first\"\n}\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void replacesItsOwnFileAlsoWithTheLineEndsOfWindows(OutputFormat format) throws IOException {
        Path file = folder.resolve("out");
        named(file, format).write(TEXT);
        Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));

        named(file, format).write(TEXT.replace("first", "second"));

        assertThat(file).content().contains("second").doesNotContain("first");
    }

    @ParameterizedTest
    @EnumSource
    void noticesEachEditOutsideTheLineOfTheChecksum(OutputFormat format) {
        String written = format.withChecksum(TEXT);
        int end = written.indexOf('\n', written.indexOf("Checksum"));
        int start = written.lastIndexOf('\n', end - 1);
        new Random(1)
                .ints(200, 0, written.length() + 1)
                .filter(at -> at <= start || at > end)
                .forEach(at -> {
                    String edited = written.substring(0, at) + "x" + written.substring(at);
                    assertThat(format.isOwn(edited)).as(edited).isFalse();
                });
    }

    @Test
    void knowsItsFileThatQuotesAnother() {
        String quoting = TEXT + OutputFormat.SHELL.withChecksum("echo");

        assertThat(OutputFormat.JSON.isOwn(OutputFormat.JSON.withChecksum(quoting)))
                .isTrue();
        assertThat(OutputFormat.HTML.isOwn(OutputFormat.HTML.withChecksum(quoting)))
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "SARIF", "SCHEDULE"})
    void jsonStaysJson(OutputFormat format) throws IOException {
        assertThat(new ObjectMapper()
                        .readTree(format.withChecksum(TEXT))
                        .path("name")
                        .asText())
                .isEqualTo("first");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "## nonet: what we have learnt\n\nMuch.\n",
                "## Using Nonet: a guide\n",
                "## ✅ done – the upgrade\n\nIt went well.\n",
                "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<title>nonet report</title>",
                "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites><testsuite name=\"pytest\" errors=\"0\" failures=\"0\" skipped=\"0\" tests=\"1\" time=\"1\"><testcase",
                "<?xml version=\"1.0\" ?>\n<e:events xmlns=\"https://schemas.opentest4j.org/reporting/core/0.2.0\">\n<infrastructure>",
                "{\n  \"$schema\": \"sarif\",\n  \"runs\": [{\"tool\": {\"driver\": {\"name\": \"Nonet\"}}}]}",
                "{\"schema\": \"nonet-schedule/1\", \"seed\": 1, \"entries\": []}",
                "\n"
            })
    void keepsAFileThatOnlyLooksSimilar(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("mine"), text);

        for (OutputFormat format : OutputFormat.values()) {
            OutputFile output = named(file, format);
            assertThatThrownBy(output::requireWritable).isInstanceOf(ForeignFileException.class);
            assertThatThrownBy(() -> output.write(TEXT)).isInstanceOf(ForeignFileException.class);
            assertThatThrownBy(() -> output.writePrivately(TEXT)).isInstanceOf(ForeignFileException.class);
            output.emptyEarlier();
            OutputFile.writeDefault(file, format, TEXT);
            OutputFile.deleteDefault(file, format);
        }

        assertThat(Files.readString(file)).isEqualTo(text);
    }

    @Test
    void followsANamedLinkAndKeepsIt() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("target"));
        OutputFile output = named(link, OutputFormat.JSON);

        output.writePrivately(TEXT);
        output.writePrivately(TEXT);
        assertThat(link).isSymbolicLink().content().contains("first");

        Files.writeString(folder.resolve("target"), "mine");
        assertThatThrownBy(() -> output.write(TEXT)).isInstanceOf(ForeignFileException.class);
    }

    @Test
    void aLinkWithADefaultNameIsTheUsers() throws IOException {
        Path page = OutputFile.writeDefault(folder.resolve("report.html"), OutputFormat.HTML, "a page");
        Path link = Files.createSymbolicLink(folder.resolve("index.html"), page);

        OutputFile.deleteDefault(link, OutputFormat.HTML);

        assertThat(OutputFile.writeDefault(link, OutputFormat.HTML, "an index")).hasFileName("nonet-index.html");
        assertThat(link).isSymbolicLink().content().startsWith("a page");
    }

    @Test
    void appendsToTheSummaryOfAStep() throws IOException {
        Path file = Files.writeString(folder.resolve("step"), "of another command\n");
        OutputFile output =
                OutputFile.named(file, OutputFormat.MARKDOWN, Map.of("GITHUB_STEP_SUMMARY", file.toString()));

        output.emptyEarlier();
        output.write("ours");

        assertThat(file).content().startsWith("of another command\nours\n");
    }

    @Test
    void fillsAnEmptyFileUnlessGitTracksIt() throws Exception {
        Path tracked = Files.createFile(folder.resolve(".gitkeep"));
        Path spare = Files.createFile(folder.resolve("tmp.1"));
        assertThat(new ProcessBuilder("sh", "-c", "git init -q && git add .gitkeep")
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();

        named(spare, OutputFormat.JSON).write(TEXT);

        assertThat(spare).isNotEmptyFile();
        assertThatThrownBy(() -> named(tracked, OutputFormat.JSON).write(TEXT))
                .isInstanceOf(ForeignFileException.class);
    }

    @Test
    void refusesAFolderAndAPlaceBelowAFile() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "mine");

        assertThatThrownBy(named(folder, OutputFormat.JSON)::requireWritable).isInstanceOf(IOException.class);
        assertThatThrownBy(named(file.resolve("below"), OutputFormat.JSON)::requireWritable)
                .isInstanceOf(IOException.class);
    }

    private static OutputFile named(Path file, OutputFormat format) {
        return OutputFile.named(file, format, Map.of());
    }
}
