package io.nonet.cli.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.ReleasedJson;
import io.nonet.cli.internal.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the fourth and fifth releases have read from a repository, and written about it. */
class ReleasedRepositoryTest {
    private static final Path SAMPLES = Path.of("src/test/resources/released/fourth");

    private TestingCliRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) {
        repository = new TestingCliRepository(folder);
        repository.jobs("web.nomad", "other.nomad");
    }

    /** A dry run does not show it, and would call an entry for {@code cannot-run} unused. */
    @Test
    void aMissingBodyOfARequestKeepsItsFinding() throws IOException {
        repository.write("nonet.yaml", "jobs: {web: {files: web.nomad, request: POST / @gone.json}}");

        assertThat(repository.run("try", "--json")).isEqualTo(ExitCode.FAILED);

        assertThat(new ObjectMapper().readTree(repository.terminal.printed()).findValuesAsText("id"))
                .containsExactly("not-started");
    }

    /** The shard has no job, so the command only checks the file. */
    @Test
    void everyKeyStillTakesItsValues() throws IOException {
        repository.write("nonet.yaml", Files.readString(SAMPLES.resolve("every-key.yaml")));

        assertThat(repository.run("try", "--shard", "9/9"))
                .as(repository.terminal::said)
                .isEqualTo(ExitCode.OK);
        assertThat(repository.chosenNames()).containsExactly("web", "other");
    }

    @Test
    void recipesAndExclusionsAreStillRead() throws IOException {
        repository.jobs("new.nomad");
        repository.write("nonet.yaml", Files.readString(SAMPLES.resolveSibling("fifth/new-keys.yaml")));
        assertThat(repository.run("try", "--shard", "9/9"))
                .as(repository.terminal::said)
                .isEqualTo(ExitCode.OK);
        assertThat(repository.chosenNames()).containsExactly("web", "new");
    }

    @Test
    void theResultOfJobsThatCannotBeReadKeepsItsFields() throws IOException {
        repository.write("nonet.yaml", Files.readString(SAMPLES.resolve("refused.yaml")));

        assertThat(repository.run("try", "--dry-run", "--render", "--json")).isEqualTo(ExitCode.FAILED);
        ReleasedJson.requireKept(Files.readString(SAMPLES.resolve("refused.json")), repository.terminal.printed());
    }
}
