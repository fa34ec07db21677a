package io.nonet.pipeline.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.jobs.internal.render.Program;
import io.nonet.jobs.internal.render.Recipe;
import io.nonet.pipeline.internal.request.TrialKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ChangedInputsTest {
    static Stream<Recipe> recipes() {
        ObjectNode gaps = JsonNodeFactory.instance.objectNode().put("image", "placeholder");
        List<String> files = List.of("dev.yml");
        return Stream.of(
                Recipe.pack("", gaps, Recipe.packCheck("", List.of("shop"), "")),
                Recipe.levant("", gaps, files, Recipe.levantCheck("", files, "")),
                Recipe.terraform(Program.terraform(Map.of()), gaps),
                Recipe.terraformCall(Program.terraform(Map.of()), gaps),
                Recipe.ansible(gaps, files),
                Recipe.jinja(gaps, files),
                Recipe.envsubst("", gaps, files));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("recipes")
    void noWordOfAGeneratedCommandIsTakenForAFolder(Recipe recipe, @TempDir Path folder) throws IOException {
        Path yaml = Files.writeString(folder.resolve("nonet.yaml"), "jobs: {web: {files: web.tpl}}");
        JobsFile file = JobsFile.read(yaml, "nonet.yaml", TrialKeys.IN_FILE);
        JobEntry job = file.jobs().get(0).variant("rendered", Optional.of(recipe.command()), List.of());

        assertThat(Stream.of(recipe.command().split("[^\\w-]+", -1)).distinct())
                .filteredOn(word -> word.matches("[a-z].*"))
                .isNotEmpty()
                .noneMatch(word -> new ChangedInputs(file, Set.of(file.folder().resolve(word + "/README"))).feed(job));
        assertThat(Recipe.isOne("# A remark.\n" + recipe.command())).isTrue();
    }
}
