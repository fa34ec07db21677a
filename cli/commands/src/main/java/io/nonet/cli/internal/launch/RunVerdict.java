package io.nonet.cli.internal.launch;

import io.nonet.cli.internal.command.Terminal;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.observe.Verdict;
import io.nonet.observe.files.internal.RunFileException;

/** Ends the record of a run for a command. */
public final class RunVerdict {
    private RunVerdict() {}

    /** Records the verdict. If the run file cannot be written, prints a message: the result is good without it. */
    public static void finish(RunRecord record, Verdict verdict, String reason, Terminal terminal) {
        try {
            record.finish(verdict, reason);
        } catch (RunFileException e) {
            terminal.say("nonet: " + e.getMessage());
        }
    }
}
