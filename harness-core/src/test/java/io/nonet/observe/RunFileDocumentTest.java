package io.nonet.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.observe.Observation.Unknown;
import io.nonet.observe.internal.RecordedRun;
import io.nonet.observe.internal.RunFile;
import io.nonet.observe.internal.RunFileReader;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that {@code docs/internals/run-file.md} describes the format that the code reads and writes. */
class RunFileDocumentTest {
    static String document = "";

    @BeforeAll
    static void readDocument() throws IOException {
        document = Files.readString(Path.of("..", "docs", "internals", "run-file.md"));
    }

    static List<Class<?>> types() {
        return Arrays.stream(Observation.class.getPermittedSubclasses())
                .filter(type -> type != Unknown.class)
                .collect(Collectors.toList());
    }

    @ParameterizedTest
    @MethodSource("types")
    void describesEveryTypeItsFieldsAndItsValues(Class<?> type) {
        String name = type.getAnnotation(JsonTypeName.class).value();
        String row = document.lines()
                .filter(line -> line.startsWith("| `" + name + "` |"))
                .findFirst()
                .orElse("");
        for (RecordComponent component : type.getRecordComponents()) {
            boolean optional = component.getType() == Optional.class;
            assertThat(row).contains("`" + fieldName(component) + "`" + (optional ? "?" : ""));
            if (component.getType().isEnum() && component.getType() != ClusterSystem.class) {
                for (Object constant : component.getType().getEnumConstants()) {
                    assertThat(row)
                            .contains("`" + constant.toString().toLowerCase().replace('_', '-') + "`");
                }
            }
        }
    }

    @Test
    void hasAValidExampleOfEveryType(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("run.json"), example());

        RecordedRun run = RunFileReader.read(file);

        Set<Class<?>> shown = run.observations().values(Observation.class).stream()
                .map(Object::getClass)
                .collect(Collectors.toSet());
        assertThat(shown).containsExactlyInAnyOrderElementsOf(types());
        try (RunFile copy = RunFile.create(folder.resolve("copy.json"))) {
            run.observations().all().forEach(copy::seen);
        }
        assertThat(folder.resolve("copy.json")).hasContent(example());
        assertThat(run.cutOffAtLine()).isEmpty();
        assertThat(run.observations().finished()).isPresent();
    }

    @Test
    void theExampleOpensAfterAnEditorSavedIt(@TempDir Path folder) throws IOException {
        String saved = "\uFEFF" + example().replace("\n", "\r\n") + "\r\n";

        RecordedRun run = RunFileReader.read(Files.writeString(folder.resolve("run.json"), saved));

        assertThat(run.cutOffAtLine()).isEmpty();
        assertThat(run.observations().finished()).isPresent();
    }

    @Test
    void aWrongValueInTheExampleIsNamed(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("run.json"), example().replace("\"outcome\":\"info\"", "\"outcome\":\"x\""));

        assertThatThrownBy(() -> RunFileReader.read(file)).hasMessageEndingWith("the field outcome cannot be \"x\"");
    }

    private static String example() {
        int begin = document.indexOf("```json\n") + "```json\n".length();
        return document.substring(begin, document.indexOf("```", begin));
    }

    private static String fieldName(RecordComponent component) {
        JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
        return renamed == null ? component.getName() : renamed.value();
    }
}
