package io.nonet.scenarios.workload.internal;

import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.HclLexer.Dialect;

/** Refuses files on which a parser would spend minutes, or all its memory. */
public final class ParserLimits {
    public static final int LARGEST = 8 << 20;
    private static final int DEEPEST = 100;

    private ParserLimits() {}

    public static void requireSize(String file, long bytes) {
        if (bytes > LARGEST) {
            throw new JobFileException(
                    file + ": expected at most 8 MB, found more. Put large data in a host volume or an artifact.");
        }
    }

    /** Refuses a text in HCL or JSON that is nested too deeply. */
    public static void requireDepth(String file, String text) {
        if (HclLexer.tokens(text, Dialect.HCL2).anyMatch(token -> token.depth() > DEEPEST)) {
            throw new JobFileException(
                    file + ": expected blocks and lists that are nested at most " + DEEPEST + " deep, found more");
        }
    }
}
