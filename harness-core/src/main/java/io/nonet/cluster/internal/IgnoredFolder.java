package io.nonet.cluster.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.observe.files.internal.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Creates a folder for keys, which only its owner can read and which Git ignores. */
public final class IgnoredFolder {
    private static final String FILE = ".gitignore";

    private IgnoredFolder() {}

    /** Creates it and its parents. Safe to repeat. */
    public static void create(Path folder) throws IOException {
        OwnerOnly.createFolders(folder);
        if (!Files.exists(folder.resolve(FILE))) {
            OwnerOnly.write(folder.resolve(FILE), "*\n".getBytes(UTF_8));
        }
    }

    /** Removes it unless something was put into it. */
    public static void deleteIfEmpty(Path folder) throws IOException {
        String[] entries = folder.toFile().list();
        if (entries != null && Stream.of(entries).allMatch(FILE::equals)) {
            Files.deleteIfExists(folder.resolve(FILE));
            Files.deleteIfExists(folder);
        }
    }
}
