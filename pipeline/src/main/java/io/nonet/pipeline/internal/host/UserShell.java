package io.nonet.pipeline.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Ends a shell command of the user, and reads what it has printed. */
public final class UserShell {
    private UserShell() {}

    /** Ends a shell and its child processes. */
    public static void stop(Process process) {
        // The shell first, which would otherwise go on with its next command.
        List<ProcessHandle> children = process.descendants().toList();
        process.destroy();
        children.forEach(ProcessHandle::destroy);
    }

    /** The whole lines within the last bytes of a file. Part of a line could be part of a secret, which nobody would recognize. */
    public static List<String> lastLines(Path file, int bytes) throws IOException {
        try (InputStream text = Files.newInputStream(file)) {
            long skipped = Math.max(0, Files.size(file) - bytes);
            text.skipNBytes(skipped);
            return new String(text.readNBytes(bytes), UTF_8)
                    .lines()
                    .skip(skipped > 0 ? 1 : 0)
                    .toList();
        }
    }
}
