package io.nonet.cli.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Gives a shell command of the user its locale, ends it, and reads what it has printed. */
public final class UserShell {
    /** The script {@code nonet} sets {@code LC_ALL} for Java, and keeps the user's value in this variable; empty if there was none. */
    public static final String USER_LOCALE = "NONET_USER_LC_ALL";

    private UserShell() {}

    /** Undoes what the script {@code nonet} has done to the locale, in the environment of a program that is the user's. */
    public static void restoreLocale(Map<String, String> environment) {
        String own = environment.remove(USER_LOCALE);
        if (own != null) {
            environment.compute("LC_ALL", (_, _) -> own.isEmpty() ? null : own);
        }
    }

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
