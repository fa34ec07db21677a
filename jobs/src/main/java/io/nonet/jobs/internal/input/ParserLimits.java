package io.nonet.jobs.internal.input;

import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.HclLexer.Dialect;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Refuses files on which a parser would spend minutes, or all its memory. */
public final class ParserLimits {
    public static final int LARGEST = 8 << 20;
    private static final int DEEPEST = 100;

    private final BiFunction<String, @Nullable Throwable, RuntimeException> refusal;

    /** @param refusal makes the exception for a wrong file, of a message and perhaps a cause */
    public ParserLimits(BiFunction<String, @Nullable Throwable, RuntimeException> refusal) {
        this.refusal = refusal;
    }

    public void requireSize(String file, long bytes) {
        if (bytes > LARGEST) {
            throw refusal.apply(
                    file + ": expected at most 8 MB, found more. Put large data in a host volume or an artifact.",
                    null);
        }
    }

    /** Refuses a text in HCL or JSON that is nested too deeply. */
    public void requireDepth(String file, String text) {
        if (HclLexer.tokens(text, Dialect.HCL2).anyMatch(token -> token.depth() > DEEPEST)) {
            throw refusal.apply(
                    file + ": expected blocks and lists that are nested at most " + DEEPEST + " deep, found more",
                    null);
        }
    }
}
