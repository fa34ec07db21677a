package io.nonet.observe.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.nonet.observe.files.internal.OwnerOnly;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * A file that Nonet writes among the user's own. It replaces or deletes only what Nonet has written and nobody has edited since, and it
 * may fill an empty file that Git does not track, such as one of {@code mktemp}.
 *
 * <p>A text has its checksum in a line, as its {@link OutputFormat} says. A copy from a node cannot get such a line, so it has the
 * checksum in the microseconds of its modification time.
 */
public final class OutputFile {
    /** The size limit in bytes, which is more than a full record gives. */
    private static final long LARGEST_TEXT = 128L << 20;

    private final Path path;
    private final OutputFormat format;
    private final boolean isShared;

    private OutputFile(Path path, OutputFormat format, boolean isShared) {
        this.path = path;
        this.format = format;
        this.isShared = isShared;
    }

    /**
     * A file that the user has named. A symbolic link is followed, and stays. A pipe, a device, a stream of this process and GitHub's
     * summary of the step get the text appended, since others write to them, too.
     */
    public static OutputFile named(Path path, OutputFormat format, Map<String, String> environment) {
        boolean isShared = path.toString().matches("/dev/(std(out|err)|fd/\\d+)|/proc/self/fd/\\d+")
                || path.toString().equals(environment.get("GITHUB_STEP_SUMMARY"))
                || (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path));
        return new OutputFile(path, format, isShared);
    }

    /** Refuses before any work what {@link #write} would refuse, and a place that cannot be written. Its folder may be missing. */
    public void requireWritable() throws IOException {
        requireOwn();
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isWritable(existing) || Files.isDirectory(existing) == Files.exists(path)) {
            throw new FileSystemException(path.toString(), null, "expected a file that can be written, found " + path);
        }
    }

    private void requireOwn() throws ForeignFileException {
        if (!isShared && Files.isRegularFile(path) && !isOwn(path, format) && !isSpare(path)) {
            throw new ForeignFileException(path);
        }
    }

    /**
     * Writes the text with its checksum. An existing file keeps its mode.
     *
     * @throws ForeignFileException if the file is the user's
     */
    public void write(String text) throws IOException {
        requireOwn();
        overwrite(text);
    }

    /** Writes the text with its checksum, so that only its owner can read a new file, and creates missing folders. */
    public void writePrivately(String text) throws IOException {
        if (!Files.exists(path, NOFOLLOW_LINKS)) {
            Files.createDirectories(path.resolveSibling(""));
            OwnerOnly.write(path, bytes(format, text));
        } else {
            write(text);
        }
    }

    /** Writes also over the user's file, which only {@code --force} may ask for. */
    public void overwrite(String text) throws IOException {
        Files.write(
                path,
                bytes(format, text),
                StandardOpenOption.CREATE,
                isShared ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING);
    }

    /** Empties an earlier result, which would pass for that of a command that is stopped. */
    public void emptyEarlier() throws IOException {
        if (!isShared && isOwn(path, format)) {
            Files.write(path, new byte[0]);
        }
    }

    /**
     * Writes a file whose name Nonet has chosen, such as {@code runs/summary.md}, in one step. Only its owner can read it. If the user has
     * something of that name, it becomes {@code nonet-summary.md}.
     *
     * @return the file that was written
     * @throws ForeignFileException if the user has both
     */
    public static Path writeDefault(Path usual, OutputFormat format, String text) throws IOException {
        for (Path file : List.of(usual, otherName(usual))) {
            if (isFreeForDefault(file, format)) {
                OwnerOnly.replace(file, "." + UUID.randomUUID(), bytes(format, text));
                return file;
            }
        }
        throw new ForeignFileException(usual);
    }

    /** Deletes what {@link #writeDefault} has written. */
    public static void deleteDefault(Path usual, OutputFormat format) throws IOException {
        for (Path file : List.of(usual, otherName(usual))) {
            if (!Files.isSymbolicLink(file) && isOwn(file, format)) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** The name that {@link #writeDefault} takes if the usual one is not free. */
    public static Path otherName(Path usual) {
        return usual.resolveSibling("nonet-" + usual.getFileName());
    }

    /** Whether {@link #writeDefault} may take this place. A symbolic link is the user's. */
    public static boolean isFreeForDefault(Path file, OutputFormat format) {
        // Another command may delete its own file meanwhile, so the question whether it exists comes last.
        return (!Files.isSymbolicLink(file) && (isOwn(file, format) || isSpare(file)))
                || !Files.exists(file, NOFOLLOW_LINKS);
    }

    /** Marks a file that has come from a node as Nonet's. The mark outlasts a rename, and no edit. */
    public static void markCopy(Path file) throws IOException {
        Instant second = Files.getLastModifiedTime(file).toInstant().truncatedTo(ChronoUnit.SECONDS);
        // The second before, so that the time is never in the future.
        Files.setLastModifiedTime(file, FileTime.from(second.minusSeconds(1).plus(mark(file), ChronoUnit.MICROS)));
    }

    /** Whether a copy from a node may take this place: nothing is there, or an unedited copy. */
    public static boolean isFreeForCopy(Path file) throws IOException {
        if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            return !Files.exists(file, NOFOLLOW_LINKS);
        }
        return Files.getLastModifiedTime(file).toInstant().get(ChronoField.MICRO_OF_SECOND) == mark(file)
                || isSpare(file);
    }

    /** Never 0, which all files have on a file system that keeps whole seconds. */
    private static long mark(Path file) throws IOException {
        try (InputStream content = Files.newInputStream(file);
                CheckedInputStream checked = new CheckedInputStream(content, new CRC32())) {
            checked.transferTo(OutputStream.nullOutputStream());
            return 1 + checked.getChecksum().getValue() % 999_999;
        }
    }

    /** Unlike {@code Files.writeString}, this accepts half of a surrogate pair, which a log may contain. */
    private static byte[] bytes(OutputFormat format, String text) {
        return format.withChecksum(text).getBytes(UTF_8);
    }

    private static boolean isOwn(Path file, OutputFormat format) {
        try {
            return Files.isRegularFile(file)
                    && Files.size(file) <= LARGEST_TEXT
                    && format.isOwn(new String(Files.readAllBytes(file), UTF_8));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Whether it is empty, and Git does not track it. */
    private static boolean isSpare(Path file) {
        if (!Files.isRegularFile(file) || file.toFile().length() > 0) {
            return false;
        }
        try {
            Path real = file.toRealPath();
            return new ProcessBuilder(
                                    "git",
                                    "--literal-pathspecs",
                                    "ls-files",
                                    "--error-unmatch",
                                    "--",
                                    String.valueOf(real.getFileName()))
                            .directory(real.resolveSibling("").toFile())
                            .redirectOutput(Redirect.DISCARD)
                            .redirectError(Redirect.DISCARD)
                            .start()
                            .waitFor()
                    != 0;
        } catch (IOException noGit) {
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The user's file is in the way. The message names it, and says what to do. */
    public static final class ForeignFileException extends IOException {
        private static final long serialVersionUID = 1L;

        public ForeignFileException(Path file) {
            super(words(file));
        }

        /** Returns its message. */
        public static String words(Path file) {
            return file
                    + " was not written by Nonet, or was edited since, so it stays as it is. Choose another path, or remove it";
        }
    }
}
