package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.command.CliCommand.CommandOptions;
import picocli.CommandLine.Option;

/** The options with which {@code nonet try} fixes job files. */
final class FixOptions extends CommandOptions {
    @Option(
            names = "--fix",
            description = "Write the advice into a copy of each file, try again, and keep what helps. Prints only the"
                    + " diff on standard output, for git apply. The exit code is that of your files as they are"
                    + " when the command ends.")
    private boolean fix;

    @Option(names = "--write", description = "With --fix: write the changes that help into your files.")
    private boolean write;

    boolean isAsked() {
        return fix;
    }

    boolean writes() {
        return write;
    }

    /** Refuses what does not go with these options. */
    void requireUsable(boolean hasOnlyInput) {
        if (write && !fix) {
            throw wrong("--write: expected with --fix, which finds the changes to write");
        }
        if (fix && isGiven("--dry-run")) {
            throw wrong("--fix: expected without --dry-run, since it tries each change on a cluster");
        }

        if (fix && isGiven("--save-topology")) {
            throw wrong("--fix: expected without --save-topology, since a change may need another cluster;"
                    + " save it once the file is fixed");
        }
        if (write && hasOnlyInput) {
            throw wrong("--write: expected a job file, found only standard input; save the job to a file first");
        }
    }
}
