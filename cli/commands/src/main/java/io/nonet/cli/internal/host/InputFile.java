package io.nonet.cli.internal.host;

import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Utf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads files that are named on the command line. */
public final class InputFile {
    private static final int LARGEST = 8 << 20;

    private InputFile() {}

    /** Reads a file for a search, and ignores errors. Whoever needs the file says why it cannot be read. */
    public static String textOrNothing(Path file) {
        try {
            return Files.isRegularFile(file) ? text(file) : "";
        } catch (WrongFileException e) {
            return "";
        }
    }

    /** The text of a file. Throws a {@link WrongFileException} if it cannot be read as UTF-8. */
    public static String text(Path file) {
        return Utf8.withoutMark(asSaved(file));
    }

    /** The text with its byte order mark, for a file that an agent gets. */
    public static String asSaved(Path file) {
        try {
            if (Files.size(file) > LARGEST) {
                throw new WrongFileException(file + ": expected at most 8 MB, found more");
            }
            return Utf8.decode(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            throw new WrongFileException("There is no file " + file + ".", e);
        } catch (IOException e) {
            throw new WrongFileException("Cannot read " + file + ": " + FileErrors.reason(e), e);
        }
    }

    /** A file that is named on the command line cannot be read or written. */
    public static final class WrongFileException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public WrongFileException(String problem) {
            super(problem);
        }

        public WrongFileException(String problem, Throwable cause) {
            super(problem, cause);
        }
    }
}
