package io.nonet.cli;

import io.nonet.architecture.Checkout;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The pages of the manual, the code in them, and the files of the examples. */
final class Manual {
    static final Path ROOT = Checkout.root();

    /** A block, text between backquotes, or a comment, which hides both from the reader. */
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```(\\w*)\\n(.*?)^ *```|`([^`\\n]+)`|<!--.*?-->");

    /** Folders that builds and runs write, also while a test walks the project. */
    private static final Pattern OUTPUT_FOLDER = Pattern.compile("target|build|runs|\\..+");

    /** @param language that of a block, which may be empty, or {@link #INLINE} */
    record Code(Path page, String language, String text) {
        static final String INLINE = "inline";
    }

    private Manual() {}

    static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
                Stream<Path> top = Files.list(ROOT)) {
            return Stream.concat(docs, top)
                    .filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    /** The blocks of all pages, and their text between backquotes, without what is in HTML comments. */
    static List<Code> code() throws IOException {
        List<Code> code = new ArrayList<>();
        for (Path page : pages()) {
            CODE.matcher(Files.readString(page))
                    .results()
                    .filter(found -> !found.group().startsWith("<!--"))
                    .map(found -> found.group(1) == null
                            ? new Code(ROOT.relativize(page), Code.INLINE, found.group(3))
                            : new Code(ROOT.relativize(page), found.group(1), found.group(2)))
                    .forEach(code::add);
        }
        return code;
    }

    /** The files at or below a path of this project that have this ending. It does not enter the folders that builds and runs write. */
    static List<Path> files(String path, String ending) throws IOException {
        Path start = ROOT.resolve(path);
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(start, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return !folder.equals(start) && isOutput(folder)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && file.toString().endsWith(ending)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files.stream().sorted().toList();
    }

    private static boolean isOutput(Path folder) {
        return OUTPUT_FOLDER.matcher(folder.getFileName().toString()).matches()
                && !ROOT.relativize(folder).toString().contains("/src/");
    }
}
