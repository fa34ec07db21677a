package io.nonet.cli.internal.export;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.internal.KeptRun;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The recorded commands of a cluster that {@code nonet up} left running, written as one script or JUnit test that replays them.
 *
 * @param notes how the replay differs from what happened, in sentences; the text has them as comments
 */
public record Export(String text, List<String> notes) {
    private static final Pattern SLOT = Pattern.compile("@([A-Z]+)@");

    /**
     * A script for a POSIX shell.
     *
     * @throws WrongFileException if the run is not that of a kept cluster, or has no commands
     */
    public static Export script(Path runFile) {
        return ReplayScript.write(ReplayReader.read(KeptRun.of(runFile)));
    }

    /**
     * A class for JUnit 5.
     *
     * @param file where the test will be, which decides its class and its package
     * @throws WrongFileException as {@link #script}, and if no class can have this file
     */
    public static Export test(Path runFile, Path file) {
        return JunitReplay.write(ReplayReader.read(KeptRun.of(runFile)), file);
    }

    /** Fills the slots in one pass, so that a slot's name in the user's text stays text. */
    static String fill(String template, Map<String, String> slots) {
        return SLOT.matcher(template)
                .replaceAll(slot -> Matcher.quoteReplacement(requireNonNull(slots.get(slot.group(1)))));
    }
}
