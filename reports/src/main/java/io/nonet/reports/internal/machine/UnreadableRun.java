package io.nonet.reports.internal.machine;

import java.time.Instant;
import java.util.regex.Pattern;

/**
 * A run without a report, because its run file could not be read, or the report failed.
 *
 * @param name the run's name, from the name of its folder
 * @param file the run file, relative to the folder of all runs
 * @param problem why it has no report; untrusted text
 * @param written when the run file was last written
 */
public record UnreadableRun(String name, String file, String problem, Instant written) {
    /** Shown instead of a verdict. */
    static final String WORD = "unreadable";

    private static final Pattern TIME_PREFIX = Pattern.compile("^\\d{8}T\\d{6}\\.\\d{3}Z-(?=.)");

    /** One for a run's folder, whose name may begin with its time. */
    public static UnreadableRun of(String folder, String file, String problem, Instant written) {
        return new UnreadableRun(TIME_PREFIX.matcher(folder).replaceFirst(""), file, problem, written);
    }
}
