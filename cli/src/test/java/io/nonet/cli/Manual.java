package io.nonet.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The pages of the manual, the code in them, and the files of the examples. */
final class Manual {
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static final Pattern CODE = Pattern.compile("(?ms)^ *```(\\w*)\\n(.*?)^ *```|`([^`\\n]+)`");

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

    /** The blocks of all pages, and their text between backquotes. */
    static List<Code> code() throws IOException {
        List<Code> code = new ArrayList<>();
        for (Path page : pages()) {
            CODE.matcher(Files.readString(page))
                    .results()
                    .map(found -> found.group(1) == null
                            ? new Code(ROOT.relativize(page), Code.INLINE, found.group(3))
                            : new Code(ROOT.relativize(page), found.group(1), found.group(2)))
                    .forEach(code::add);
        }
        return code;
    }

    /** The files below a folder of this project that have this ending, without those that a build has made. */
    static List<Path> files(String folder, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .filter(file -> !ROOT.relativize(file).toString().matches(".*/(target|build)/.*"))
                    .sorted()
                    .toList();
        }
    }
}
