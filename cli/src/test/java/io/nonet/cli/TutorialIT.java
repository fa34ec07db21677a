package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Does what {@code docs/tutorial.md} says, block by block.
 *
 * <ul>
 *   <li>A block {@code sh} is run. It must exit with 0, unless it has a comment such as {@code # exits with 1}.
 *   <li>A block {@code text} has lines of the last command's output. Its times and its numbers of requests may differ.
 *   <li>A block {@code diff} is an edit of the file that its first line names.
 * </ul>
 */
@Tag("alone")
class TutorialIT {
    private static final Path ROOT = Checkout.root();
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```");
    private static final Pattern EXIT_CODE = Pattern.compile("# exits with (\\d+)");

    @TempDir
    private Path folder;

    /** The reader's working folder. */
    private Path here = ROOT;

    private String output = "";

    @Test
    void goesAsThePageSays() throws Exception {
        install();
        List<MatchResult> blocks = BLOCK.matcher(Files.readString(ROOT.resolve("docs/tutorial.md")))
                .results()
                .toList();
        assertThat(blocks).extracting(block -> block.group(1)).contains("sh", "text", "diff");

        for (MatchResult block : blocks) {
            switch (block.group(1)) {
                case "sh" -> run(block.group(2));
                case "text" -> compare(block.group(2));
                case "diff" -> edit(block.group(2));
                default -> throw new AssertionError("This test cannot follow the block " + block.group());
            }
        }
    }

    /** Makes a folder like an unpacked archive, whose command builds nothing. */
    private void install() throws IOException {
        here = Files.createDirectory(folder.resolve("nonet"));
        Files.createSymbolicLink(here.resolve("examples"), ROOT.resolve("examples"));
        Path command = Files.createDirectory(here.resolve("bin")).resolve("nonet");
        Files.writeString(
                command,
                "#!/bin/sh\nexec '%s' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dnonet.command=nonet -jar '%s' \"$@\"\n"
                        .formatted(
                                Path.of(System.getProperty("java.home"), "bin", "java"),
                                System.getProperty("nonet.jar")));
        Files.setPosixFilePermissions(command, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(folder.resolve("gitconfig"), "[user]\nname = Reader\nemail = reader@example.com\n");
    }

    private void run(String commands) throws IOException, InterruptedException {
        Path log = folder.resolve("output");
        Path lastFolder = folder.resolve("last-folder");
        ProcessBuilder builder = new ProcessBuilder(
                        "bash", "-ec", "trap 'pwd >\"$0\"' EXIT\n" + commands, lastFolder.toString())
                .directory(here.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Map<String, String> environment = builder.environment();
        environment.merge("PATH", folder.resolve("nonet/bin").toString(), (old, own) -> own + ":" + old);
        environment.put("GIT_CONFIG_GLOBAL", folder.resolve("gitconfig").toString());
        Process shell = builder.start();
        boolean hasEnded = false;
        try {
            hasEnded = shell.waitFor(10, TimeUnit.MINUTES);
        } finally {
            if (!hasEnded) {
                // On SIGTERM, Nonet removes its clusters.
                shell.children().forEach(ProcessHandle::destroy);
                shell.destroy();
            }
        }
        output = Files.readString(log);
        System.out.print(commands + output);

        assertThat(hasEnded).as("this has ended: %s", commands).isTrue();
        int expected = EXIT_CODE
                .matcher(commands)
                .results()
                .map(code -> Integer.parseInt(code.group(1)))
                .findFirst()
                .orElse(0);
        assertThat(shell.exitValue())
                .as("the exit code of %s%s", commands, output)
                .isEqualTo(expected);
        here = Path.of(Files.readString(lastFolder).strip());
    }

    private void compare(String shown) {
        assertThat(comparable(output))
                .containsSubsequence(shown.lines()
                        .filter(line -> !line.isBlank())
                        .map(TutorialIT::comparable)
                        .toList());
    }

    /** Times and numbers of requests vary, and with them the widths of columns and the ends of lines. */
    private static String comparable(String text) {
        return text.replaceAll("\\s+", " ")
                .replaceAll("\\d+ of \\d{2,}", "N of N")
                .replaceAll("\\d[\\d.]* s\\b", "N s")
                .strip();
    }

    private Path fileOf(String block) {
        return here.resolve(block.lines().findFirst().orElseThrow().replaceFirst("^# ", ""));
    }

    private void edit(String diff) throws IOException {
        Path file = fileOf(diff);
        String text = Files.readString(file);
        String before = side(diff, '-');

        assertThat(text).as("the lines to change in %s", file).containsOnlyOnce(before);
        Files.writeString(file, text.replace(before, side(diff, '+')));
    }

    /** The lines of a diff that stay, and those with this sign. */
    private static String side(String diff, char sign) {
        return diff.lines()
                .filter(line -> line.startsWith(" ") || line.indexOf(sign) == 0)
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }
}
