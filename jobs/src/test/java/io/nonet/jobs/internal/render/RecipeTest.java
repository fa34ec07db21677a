package io.nonet.jobs.internal.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.jobs.internal.model.TemplateLanguage;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecipeTest {
    @ParameterizedTest
    @CsvSource({"'image = \"${IMAGE}\"', true", "count = 1, false"})
    void aCommandShowsWhetherItHasPlaceholders(String template, boolean has) {
        ObjectNode gaps = MissingVariables.of(TemplateLanguage.ENVSUBST, template);

        assertThat(List.of(
                        Recipe.envsubst(template, gaps, List.of()),
                        Recipe.jinja(gaps, List.of()),
                        Recipe.pack("", gaps, List.of())))
                .map(recipe -> Recipe.hasPlaceholders(recipe.command()))
                .containsOnly(has);
    }
}
