package io.nonet.pipeline.internal.init;

import io.nonet.jobs.internal.model.TemplateLanguage;
import io.nonet.jobs.internal.render.Recipe;
import java.util.List;

/**
 * The values of the keys {@code render} and {@code reads} that {@code nonet init} writes for some job templates.
 *
 * @param reads patterns of the files that feed them
 */
record Rendering(TemplateLanguage language, Recipe recipe, List<String> reads) {
    Rendering {
        reads = reads.stream().distinct().toList();
    }

    boolean hasPlaceholders() {
        return !recipe.placeholders().isEmpty();
    }
}
