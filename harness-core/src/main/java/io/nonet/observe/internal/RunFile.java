package io.nonet.observe.internal;

import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.ObservationListener;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Writes the observations of a run to its file {@code run.json}, one JSON object per line. {@code docs/internals/run-file.md} describes the format;
 * {@link RunFileReader} reads it. Thread-safe.
 *
 * <p>When {@link #seen} returns, the line has been passed to the operating system. So if the harness is killed, only the last line can
 * be incomplete. A power cut may lose more, because lines are not synced to disk.
 */
public final class RunFile implements ObservationListener, AutoCloseable {
    private final Path path;
    // Not a channel: it would be closed if the recording thread is interrupted, for example by a test's time limit.
    private final RandomAccessFile file;
    private long length;
    private boolean ended;

    /** Writes to an existing empty file. */
    RunFile(Path path, RandomAccessFile file) {
        this.path = path;
        this.file = file;
    }

    /**
     * Creates the file in an existing folder. Only its owner can read it.
     *
     * @throws RunFileException if it exists already or cannot be created
     */
    public static RunFile create(Path path) {
        try {
            OwnerOnly.createFile(path);
            return new RunFile(path, new RandomAccessFile(path.toFile(), "rw"));
        } catch (IOException e) {
            throw new RunFileException(path, "can't create the run file: " + FileErrors.reason(e), e);
        }
    }

    /**
     * Appends a line. Does nothing after {@link #close}, or after {@link RunFinished}, which ends a run.
     *
     * @throws IllegalStateException if the first observation is not {@link RunStarted}
     * @throws RunFileException if writing fails; earlier lines stay intact, and later ones can still be written
     */
    @Override
    public synchronized void seen(TimedObservation<?> seen) {
        if (ended) {
            return;
        }
        if (length == 0 && !(seen.observation() instanceof RunStarted)) {
            throw new IllegalStateException("%s: expected run-started first, but was [%s]"
                    .formatted(path, seen.observation().getClass().getSimpleName()));
        }
        append((ObservationJson.toLine(seen) + "\n").getBytes(StandardCharsets.UTF_8));
        ended = seen.observation() instanceof RunFinished;
    }

    /** Closes the file; later observations are ignored. Safe to repeat. */
    @Override
    public synchronized void close() {
        ended = true;
        try {
            file.close();
        } catch (IOException e) {
            throw new RunFileException(path, "can't close the run file: " + FileErrors.reason(e), e);
        }
    }

    private void append(byte[] line) {
        try {
            file.write(line);
            length += line.length;
        } catch (IOException e) {
            removePartialLine(e);
            throw new RunFileException(
                    path, "can't write to the run file, is the disk full? " + FileErrors.reason(e), e);
        }
    }

    private void removePartialLine(IOException failure) {
        try {
            file.setLength(length);
            file.seek(length);
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }
}
