package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.MISSED_LAUNCH;
import static io.nonet.trial.internal.finding.FindingType.RUNS;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.facts.CalmRound;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.facts.WorkFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.Launches;
import io.nonet.trial.internal.round.RoundRecord;
import java.util.Optional;

/** The rules about the work of batch jobs. */
final class BatchRules {
    private BatchRules() {}

    /** Nomad has ended a batch job whose work is not finished. */
    static final class WorkLost implements Rule<WorkFacts> {
        @Override
        public void check(WorkFacts work, Report report) {
            if (work.finished() < work.count() && work.owner().job.unhealthy().isEmpty()) {
                report.add(FindingType.WORK_LOST, work.summary() + " Nomad does not run the rest.");
                report.add(FindingType.RUN_POLICY, why(work));
            }
        }

        private static String why(WorkFacts work) {
            if (work.events().have(EventType.NOT_RESTARTING)) {
                return "The block restart allowed no further attempt, and the block reschedule no further replacement.";
            }
            if (work.events().of(EventType.CLEAN_EXIT).anyMatch(TaskEvent::wasAsked)) {
                return "The task exited with 0 when Nomad told it to stop, so Nomad took its work for done. Let it exit with another code then.";
            }
            return "Nomad " + work.owner().group.nomad() + " did not replace the run that it had stopped or lost.";
        }
    }

    /** Work was finished twice, or begun again although nothing called for that or the file forbids it. */
    static final class WorkRepeated implements Rule<WorkFacts> {
        @Override
        public void check(WorkFacts work, Report report) {
            Group group = work.owner().group;
            boolean isForbidden = group.replacements().equals(Optional.of(0))
                    && group.mainTasks().map(TaskBlock::restart).allMatch(one -> one.attempts() == 0 && one.fails());
            boolean isRepeated = work.begun() > work.count() && work.finished() >= work.count();
            if (!isRepeated || (work.finished() == work.count() && !work.isIndirect() && !isForbidden)) {
                return;
            }
            report.supersedes(WorkFinished.class);
            if (work.owner().round.checkPassed()) {
                report.add(FindingType.WORK_REPEATED.excused(work.summary() + " Your check passed.", Optional.empty()));
            } else if (work.finished() == work.count() && !isForbidden && hadTrouble(work.owner().round.record)) {
                // Then something may have crashed after all, and the file allows another attempt.
                report.add(
                        FindingType.NOT_SHOWN,
                        work.summary() + " Trouble of the host or the cluster may have interrupted it.");
            } else {
                report.add(FindingType.WORK_REPEATED, work.summary());
                report.add(FindingType.RUN_POLICY, why(work));
            }
        }

        private static boolean hadTrouble(RoundRecord round) {
            return round.troubles()
                    .filter(troubles -> new CalmRound(round, troubles).explainsTheOutcome())
                    .isPresent();
        }

        private static String why(WorkFacts work) {
            if (work.finished() > work.count()) {
                return "A client that has lost its servers goes on working, and Nomad starts the same work elsewhere.";
            }
            return work.isIndirect()
                    ? "Nomad restarted a task whose work was under way, although nothing had crashed."
                    : "The file allows no restart and no rescheduling, but these count only for tasks that fail. Nomad replaces a run that it has stopped or lost anyway.";
        }
    }

    /** Tells how a batch job has finished its work. */
    static final class WorkFinished implements Rule<WorkFacts> {
        @Override
        public void check(WorkFacts work, Report report) {
            if (work.finished() < work.count()) {
                return;
            }
            if (work.begun() > work.count() && !work.owner().round.checkPassed()) {
                report.add(
                        FindingType.BEGUN_AGAIN, work.summary() + " What the interrupted run had done was done again.");
            } else if (work.begun() > work.count()
                    || work.isIndirect()
                    || work.owner().seen.wasSpared()) {
                report.add(FindingType.RUNS, work.summary());
            } else {
                String text =
                        "The work of " + work.owner().group + " was over before the disturbance had interrupted it.";
                report.add(FindingType.NOT_SHOWN, text);
            }
        }
    }

    /** Compares the launches of a periodic job with its schedule. */
    static final class MissedLaunch implements Rule<ObservationFacts> {
        @Override
        public void check(ObservationFacts facts, Report report) {
            if (facts.observation() instanceof Launches seen && seen.due() > 0) {
                String text =
                        "The job's schedule had " + seen.due() + " launches meanwhile, and Nomad made " + seen.made();
                String why = seen.prohibitsOverlap()
                        ? "With prohibit_overlap it skips each launch until the interrupted run is over."
                        : "It makes up for one launch at most after a time without a leader.";
                report.add(
                        seen.made() < seen.due() ? MISSED_LAUNCH.finding(text + ". " + why) : RUNS.finding(text + "."));
            }
        }
    }
}
