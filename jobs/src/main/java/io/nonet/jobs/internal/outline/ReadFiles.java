package io.nonet.jobs.internal.outline;

import java.util.List;
import java.util.regex.Pattern;

/** Finds the calls in a job file that read other files. Those in comments and texts count, too. */
public final class ReadFiles {
    /** A call of {@code file}, {@code fileexists}, {@code fileset}, {@code filebase64} or {@code templatefile}, and a plain path in it. */
    private static final Pattern CALL = Pattern.compile(
            "file(?:exists|set|base64)?\\s*\\((?:\\s*(?:abspath\\(\\s*)?\"([^\"\\\\$%\\p{Cc}]*)\"\\s*[,)])?");

    private ReadFiles() {}

    /** The files and folders that a text may read, as it names them. A path that is computed is a dot. */
    public static List<String> of(String hcl) {
        return CALL.matcher(hcl)
                .results()
                .map(call -> call.group(1) == null ? "." : call.group(1))
                .distinct()
                .toList();
    }
}
