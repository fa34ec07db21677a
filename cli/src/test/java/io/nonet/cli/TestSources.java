package io.nonet.cli;

import io.nonet.architecture.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of this project's tests, for tests of the lists that name them. */
final class TestSources {
    static final Path ROOT = Checkout.root();

    private TestSources() {}

    /** The files of all modules whose path from the root matches, as such paths. */
    static List<String> matching(String pattern) throws IOException {
        try (Stream<Path> modules = Files.walk(ROOT, 2)) {
            return modules.filter(folder -> !folder.startsWith(ROOT.resolve("examples")))
                    .filter(folder -> Files.exists(folder.resolve("pom.xml")))
                    .map(module -> module.resolve("src"))
                    .filter(Files::isDirectory)
                    .flatMap(TestSources::filesIn)
                    .map(file -> ROOT.relativize(file).toString())
                    .filter(Pattern.compile(pattern).asMatchPredicate())
                    .toList();
        }
    }

    /** Those of the classes that {@code ./nonet verify --all} runs on containers. */
    static List<String> onContainers() throws IOException {
        return matching(".*/src/main/.*\\wScenario\\.java|.*/src/test/.*(?<!/LiveDroplets)IT\\.java");
    }

    static String className(String file) {
        return file.replaceAll(".*/java/|\\.java$", "").replace('/', '.');
    }

    private static Stream<Path> filesIn(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
