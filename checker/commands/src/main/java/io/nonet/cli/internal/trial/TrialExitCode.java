package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.findings.JobResults;
import io.nonet.trial.internal.run.TrialOutcome;

/** The exit codes of the checker's commands. */
final class TrialExitCode {
    private TrialExitCode() {}

    /** Returns the exit code of the jobs of a repository, whose accepted findings do not count. */
    public static int of(JobResults results) {
        Verdict verdict = results.report().verdict();
        return verdict != Verdict.FAILED && results.has(TrialOutcome.End.CRASHED)
                ? ExitCode.INTERNAL
                : ExitCode.of(verdict);
    }

    public static int of(TrialOutcome trial) {
        return switch (trial.end()) {
            case JUDGED -> ExitCode.of(trial.result().verdict());
            case REFUSED -> ExitCode.USAGE;
            case CRASHED -> ExitCode.INTERNAL;
        };
    }
}
