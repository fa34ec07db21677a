package io.nonet.pipeline.internal.fix;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Git itself applies the diffs. */
class GitDiffTest {
    private static final List<String> LINES =
            List.of("a\n", "b\r\n", "\n", "@@ c\n", "--- d\n", "\\ e\n", "caf\u00e9\n", "f\rg\n");

    @TempDir
    private Path top;

    @Test
    void turnsRandomFilesIntoTheirChangedCopies() throws Exception {
        Random random = new Random(1);
        Map<Path, byte[]> wanted = new LinkedHashMap<>();
        GitDiff diff = new GitDiff(top, List.of());
        for (int i = 0; i < 100; i++) {
            List<String> lines = new ArrayList<>(random.ints(random.nextInt(1, 30), 0, LINES.size())
                    .mapToObj(LINES::get)
                    .toList());
            String end = random.nextBoolean() ? "}" : "";
            byte[] before = (String.join("", lines) + end).getBytes(ISO_8859_1);
            lines.set(random.nextInt(lines.size()), "changed\n");
            lines.add(random.nextInt(lines.size() + 1), "added\r\n");
            Path file = Files.write(top.resolve(i + ".nomad"), before);
            wanted.put(file, (String.join("", lines) + end).getBytes(ISO_8859_1));
            diff.add(file, before, wanted.get(file));
        }

        git(top, diff.bytes(), "apply");

        wanted.forEach((file, bytes) -> assertThat(file).hasBinaryContent(bytes));
    }

    @ParameterizedTest
    @CsvSource({
        "'', web.nomad, ''",
        "'', jobs/my web.nomad, ''",
        "'', say \"web\".nomad, ''",
        "jobs, jobs/web.nomad, jobs",
        "jobs, jobs/jobs/web.nomad, jobs",
        "a, a/web.nomad, a",
        "scripts, jobs/web.nomad, jobs"
    })
    void appliesInAnyFolderOfARepository(String here, String name, String applyIn) throws Exception {
        git(top, new byte[0], "init", "-q");
        Path file = top.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "old\n");
        GitDiff diff = new GitDiff(Files.createDirectories(top.resolve(here)), List.of(file));
        diff.add(file, "old\n".getBytes(UTF_8), "new\n".getBytes(UTF_8));

        git(diff.folder(), diff.bytes(), "apply");

        assertThat(diff.folder()).isEqualTo(top.resolve(applyIn));
        assertThat(file).hasContent("new");
    }

    private static void git(Path folder, byte[] input, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        // A hook of Git that runs the tests has variables that lead to its own repository.
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        Process git = builder.start();
        try (OutputStream stream = git.getOutputStream()) {
            stream.write(input);
        }
        String said = new String(git.getInputStream().readAllBytes(), UTF_8);
        assertThat(git.waitFor()).as(said).isZero();
    }
}
