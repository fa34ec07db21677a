package io.nonet.cluster.internal;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;

/**
 * A temporary file that gets its final name when it is complete. It is deleted when this is closed or the process ends, unless
 * {@link #become} was called. Several processes may write the same target at the same time.
 */
public final class UnfinishedFile implements AutoCloseable {
    private static final String PREFIX = ".part-";

    /** A temporary file that was not changed for so long belongs to a process that was killed. */
    private static final Duration ABANDONED = Duration.ofHours(1);

    private final Path path;

    private UnfinishedFile(Path path) {
        this.path = path;
    }

    /** Creates a file that only its owner can read, and its folder if missing. Deletes old temporary files of killed processes. */
    public static UnfinishedFile in(Path folder) throws IOException {
        Files.createDirectories(requireNonNull(folder, "folder"));
        Path path = Files.createTempFile(folder, PREFIX, "");
        path.toFile().deleteOnExit();
        removeAbandoned(folder, Files.getLastModifiedTime(path).toInstant().minus(ABANDONED));
        return new UnfinishedFile(path);
    }

    private static void removeAbandoned(Path folder, Instant before) throws IOException {
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(folder, PREFIX + "*")) {
            for (Path part : parts) {
                try {
                    if (Files.getLastModifiedTime(part).toInstant().isBefore(before)) {
                        Files.delete(part);
                    }
                } catch (NoSuchFileException e) {
                    // Another process has finished or deleted its file meanwhile.
                }
            }
        }
    }

    public Path path() {
        return path;
    }

    /** Moves the file to its final name, atomically; replaces an existing file. */
    public void become(Path target) throws IOException {
        Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(path);
    }
}
