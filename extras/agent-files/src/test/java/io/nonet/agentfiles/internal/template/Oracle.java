package io.nonet.agentfiles.internal.template;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.profiles.internal.AgentText.Line;
import io.nonet.topology.settings.internal.MissingValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs the real tools, and collects where our results differ from theirs. The script {@code topology/oracles} provides them. */
final class Oracle {
    static final String REFUSED = "(refused)";

    private static final long SEED = Long.getLong("nonet.seed", 1);
    private static final int MOST_SHOWN = Integer.getInteger("nonet.shown", 30);

    final Random random = new Random(SEED);
    /** The first case of each difference. */
    private final Map<String, String> differences = new HashMap<>();

    private int known;

    static String resource(String name) {
        try (InputStream stream = Objects.requireNonNull(Oracle.class.getResourceAsStream(name), name)) {
            return new String(stream.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void write(Path folder, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    /** Runs {@code site.yml} on this computer, for each host of an inventory. */
    static void ansible(Path folder, String inventory) throws IOException, InterruptedException {
        for (String module : List.of("copy", "file", "lineinfile", "blockinfile", "replace")) {
            write(folder, Map.of(".actions/" + module + ".py", resource("in_process.py")));
        }
        run(folder, "ansible-playbook", "--connection=local", "--forks=2", "--inventory=" + inventory, "site.yml");
    }

    /** Fails unless the tool is there and succeeds. It gets none of the user's settings. */
    static void run(Path folder, String... command) throws IOException, InterruptedException {
        Path log = folder.resolve(".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "HOME", folder.toString(),
                        "LC_ALL", "C.UTF-8",
                        "ANSIBLE_ACTION_PLUGINS", folder.resolve(".actions").toString(),
                        "ANSIBLE_GATHERING", "explicit",
                        "ANSIBLE_DISPLAY_OK_HOSTS", "false",
                        "ANSIBLE_DISPLAY_SKIPPED_HOSTS", "false"));
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            assertThat(process.waitFor(5, TimeUnit.MINUTES))
                    .as("%s ends", command[0])
                    .isTrue();
            assertThat(process.exitValue())
                    .as("%s with the seed %d:%n%s", command[0], SEED, Files.readString(log))
                    .isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Empty unless all of it is known. */
    static Optional<String> known(List<Line> lines) {
        boolean isKnown =
                lines.stream().allMatch(line -> line.conditions().isEmpty() && !MissingValue.isIn(line.text()));
        return isKnown ? Optional.of(Line.join(lines)) : Optional.empty();
    }

    void compare(String source, String ours, String theirs) {
        known++;
        if (!plain(ours).equals(plain(theirs))) {
            differences.putIfAbsent(
                    "%n    ours:   %s%n    theirs: %s".formatted(plain(ours), plain(theirs)),
                    source.replace('\n', '⏎'));
        }
    }

    /** Blanks before a line and blank lines mean nothing to an agent. */
    private static String plain(String text) {
        return text.lines()
                .filter(line -> !line.isBlank())
                .map(String::stripLeading)
                .collect(Collectors.joining("⏎"));
    }

    /** Fails also if too few of all cases were known. It shows the shortest differences. */
    @SuppressWarnings("SystemOut")
    void assertAgreement(String kind, int cases, int leastPercent) {
        String summary = "%s with the seed %d: %d of %d cases are known, and %d differ"
                .formatted(kind, SEED, known, cases, differences.size());
        System.out.println(summary);
        String shown = differences.entrySet().stream()
                .map(difference -> difference.getValue() + difference.getKey())
                .sorted(Comparator.comparing(String::length))
                .limit(MOST_SHOWN)
                .collect(Collectors.joining("\n"));
        assertThat(differences.size()).as("%s%n%s%n", summary, shown).isZero();
        assertThat(known * 100 / cases).as(summary).isGreaterThanOrEqualTo(leastPercent);
    }
}
