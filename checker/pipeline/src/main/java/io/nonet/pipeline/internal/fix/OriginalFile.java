package io.nonet.pipeline.internal.fix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Utf8;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Arrays;
import java.util.Optional;

/** A user's job file as it was on the disk when the trial began. */
final class OriginalFile {
    private final JobFile job;
    private final Path path;
    private final byte[] bytes;
    private final String byteOrderMark;

    private OriginalFile(JobFile job, Path path, byte[] bytes, String byteOrderMark) {
        this.job = job;
        this.path = path;
        this.bytes = bytes;
        this.byteOrderMark = byteOrderMark;
    }

    /**
     * Reads the file of a job again.
     *
     * @throws NotEditableException if the job has none that Nonet can change
     */
    static OriginalFile of(JobFile job) {
        Optional<Path> given = job.path().filter(Files::isRegularFile);
        if (given.isEmpty()) {
            throw new NotEditableException(
                    "The job comes from standard input or a render command. Change the file that it is made from.");
        }
        try {
            Path path = given.get().toRealPath();
            byte[] bytes = Files.readAllBytes(path);
            String text = Utf8.decode(bytes);
            if (!Utf8.withoutMark(text).equals(job.hcl())) {
                throw new NotEditableException("The file has changed since Nonet read it. Try again.");
            }
            return new OriginalFile(
                    job, path, bytes, text.startsWith(Utf8.BYTE_ORDER_MARK) ? Utf8.BYTE_ORDER_MARK : "");
        } catch (IOException e) {
            throw new WrongFileException("Cannot read " + job.name() + ": " + FileErrors.reason(e), e);
        }
    }

    /** Where it is, without symbolic links. */
    Path path() {
        return path;
    }

    /** The bytes that it would have with this text. */
    byte[] encode(String text) {
        return (byteOrderMark + text).getBytes(UTF_8);
    }

    /** @throws JobFileException if {@link #replace} would not be allowed */
    void requireWritable() {
        if (!Files.isWritable(path) || !Files.isWritable(folder())) {
            throw new JobFileException("--write: " + job.name()
                    + " or its folder is read-only; allow writing, or leave out --write to get only the diff");
        }
    }

    /** @throws JobFileException if somebody has changed, moved or removed it */
    void requireUnchanged() {
        try {
            if (job.path().orElseThrow().toRealPath().equals(path) && Arrays.equals(bytes, Files.readAllBytes(path))) {
                return;
            }
        } catch (IOException e) {
            throw new WrongFileException("--write: cannot read " + job.name() + " again: " + FileErrors.reason(e), e);
        }
        throw new JobFileException("--write: " + job.name()
                + " has changed since the trial began, so it was not written; apply the diff yourself, or try again");
    }

    /** Gives it a new text in one step. It keeps its mode, its owner where that is allowed, and the symbolic links to it. */
    void replace(String text) {
        try {
            Path copy = Files.createTempFile(folder(), ".nonet-", ".tmp");
            try {
                try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
                    for (ByteBuffer rest = ByteBuffer.wrap(encode(text)); rest.hasRemaining(); ) {
                        channel.write(rest);
                    }
                    channel.force(true);
                }
                requireUnchanged();
                copyAttributesTo(copy);
                Files.move(copy, path, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(copy);
            }
        } catch (IOException e) {
            throw new WrongFileException(
                    "--write: cannot write " + job.name() + ": " + FileErrors.reason(e) + "; apply the diff yourself",
                    e);
        }
    }

    private void copyAttributesTo(Path copy) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(copy, PosixFileAttributeView.class);
        if (view == null) {
            return;
        }
        PosixFileAttributes own = Files.readAttributes(path, PosixFileAttributes.class);
        view.setPermissions(own.permissions());
        try {
            view.setGroup(own.group());
            view.setOwner(own.owner());
        } catch (FileSystemException e) {
            // Only root may give a file away. It is then this user's, as after any editor that saves in one step.
        }
    }

    private Path folder() {
        return requireNonNull(path.getParent());
    }
}
