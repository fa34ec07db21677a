package io.nonet.support.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;
import java.util.regex.Pattern;

/** Says in plain words why a file cannot be used. For the most common causes, Java's message is only the path. */
public final class FileErrors {
    /** The parts of Jackson's messages that name its own settings. */
    private static final Pattern JACKSON_SETTINGS = Pattern.compile(
            " \\([^()]*\\[Source: .*|, from `[^`]*`|: enable `.*| \\(not recognized as one since .*", Pattern.DOTALL);

    private FileErrors() {}

    /** Returns the reason, such as {@code no such file or folder}, for a message that names the file itself. */
    public static String reason(Exception error) {
        if (error instanceof UncheckedIOException && error.getCause() instanceof IOException cause) {
            return reason(cause);
        }
        if (error instanceof JsonProcessingException json) {
            return JACKSON_SETTINGS.matcher(json.getOriginalMessage()).replaceFirst("");
        }
        if (error instanceof NoSuchFileException) {
            return "no such file or folder";
        }
        if (error instanceof AccessDeniedException denied) {
            // It may be a folder above the named file, or a file in the named folder.
            return "no permission for " + denied.getFile();
        }
        if (error instanceof FileAlreadyExistsException exists) {
            return exists.getFile() + " already exists";
        }
        if (error instanceof NotDirectoryException) {
            return "not a folder";
        }
        if (error instanceof DirectoryNotEmptyException) {
            return "the folder is not empty";
        }
        if (error instanceof CharacterCodingException) {
            return "not text in UTF-8";
        }
        String message = error instanceof FileSystemException ofFile ? ofFile.getReason() : error.getMessage();
        return Objects.requireNonNullElse(message, error.toString());
    }

    /** The reason with the file that it is about, if that is known; for a message that names only a folder, or no file. */
    public static String fileAndReason(IOException error) {
        String reason = reason(error);
        String file = error instanceof FileSystemException ofFile ? ofFile.getFile() : null;
        return file == null || reason.contains(file) ? reason : file + ": " + reason;
    }

    /** The reason for a line of a file that must have one JSON object in each line. */
    public static String reasonInLine(JsonProcessingException error) {
        return error.getOriginalMessage().startsWith("Unexpected end-of-input")
                ? "the line ends too early. Put each object on one line, as jq --compact-output does"
                : reason(error);
    }
}
