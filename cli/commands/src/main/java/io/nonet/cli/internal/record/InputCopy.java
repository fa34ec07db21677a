package io.nonet.cli.internal.record;

import io.nonet.observe.files.internal.OwnerOnly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Copies a file or a folder that a command reads into the record, without what may be secret. */
final class InputCopy {
    private static final int MOST_FILES = 100;
    private static final int MOST_BYTES = 1 << 20;

    private InputCopy() {}

    /** Returns false if it is large, cannot be read, or is not all text: nobody can find the secrets in a snapshot. */
    static boolean write(Path original, Path copy, UnaryOperator<String> mask) {
        try (Stream<Path> all = Files.walk(original, FileVisitOption.FOLLOW_LINKS)) {
            List<Path> files = all.filter(file -> !Files.isDirectory(file))
                    .limit(MOST_FILES + 1)
                    .toList();
            if (files.isEmpty()
                    || files.size() > MOST_FILES
                    || !files.stream().allMatch(Files::isRegularFile)
                    || files.stream().mapToLong(file -> file.toFile().length()).sum() > MOST_BYTES) {
                return false;
            }
            Map<Path, String> texts = new HashMap<>();
            for (Path file : files) {
                texts.put(file, Files.readString(file));
            }
            if (texts.values().stream().anyMatch(text -> text.indexOf('\0') >= 0)) {
                return false;
            }
            for (Map.Entry<Path, String> text : texts.entrySet()) {
                Path target = copy.resolve(original.relativize(text.getKey()));
                OwnerOnly.createFolders(Objects.requireNonNull(target.getParent()));
                OwnerOnly.write(target, mask.apply(text.getValue()).getBytes(StandardCharsets.UTF_8));
                target.toFile().setExecutable(Files.isExecutable(text.getKey()));
            }
            return true;
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }
}
