package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.rules.Rule.all;
import static io.nonet.trial.internal.rules.Rule.each;
import static io.nonet.trial.internal.rules.Rule.when;

import io.nonet.observe.Advice;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.facts.Downtime;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.facts.RoundFacts;
import io.nonet.trial.internal.facts.StoreFacts;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.facts.WorkFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import java.util.List;
import java.util.stream.Stream;

/** Lists each {@link Rule} by which a job is judged after a disturbance, in the order of their findings. {@link #ALL} puts the parts together. */
public final class Rules {
    private static final Rule<ObservationFacts> OBSERVATION = all(
            new RoundNotes.DisturbanceNote(),
            new RecoveryRules.NoReplacement(),
            new RecoveryRules.StuckDrain(),
            new RolloutRules.StuckUpdate(),
            new RolloutRules.CanaryTraffic(),
            new RolloutRules.StoppedWithoutDelay(),
            new RolloutRules.ChangedPort(),
            new RolloutRules.RemovedService(),
            new DependencyRules.TemplateGaveUp(),
            new DependencyRules.NeedsConsul(),
            new DependencyRules.NoToken(),
            new RestartRules.Hang(),
            new RestartRules.RestartLoop(),
            new DependencyRules.MissingArtifact(),
            new RestartRules.NomadGivesUp(),
            new RestartRules.RestartPolicy(),
            new BatchRules.MissedLaunch(),
            new DependencyRules.DependencyFailure());

    /** A round of an earlier release has findings in place of observations. */
    private static final Rule<JobFacts> OBSERVATIONS = all(
            (job, report) -> job.record.findings().forEach(report::add),
            each(ObservationFacts::observations, OBSERVATION));

    private static final Rule<GroupFacts> BATCH_GROUP = all(
            new RoundNotes.NotHit(),
            each(
                    WorkFacts::of,
                    all(new BatchRules.WorkLost(), new BatchRules.WorkRepeated(), new BatchRules.WorkFinished())));

    private static final Rule<GroupFacts> SERVICE_GROUP = all(
            new RecoveryRules.NoHealthyInstance(),
            new RestartRules.CannotRestart(),
            new CheckRules.InterruptedStart(),
            new RoundNotes.FileNotes(),
            new RoundNotes.NotHit(),
            new DataRules.LostWrites(),
            new DataRules.LostFiles(),
            new DataRules.UnusedVolume(),
            new DataRules.WritesAtStop(),
            new DataRules.UnmountedVolume(),
            new StopRules.IgnoredStopSignal(),
            new RecoveryRules.TwoAtOnce());

    static final Rule<JobFacts> FAILURES = all(
            OBSERVATIONS,
            new ChangeOutcome(),
            new RecoveryRules.Unhealthy(),
            each(job -> job.releases, all(new RolloutRules.HarmfulRelease(), new RolloutRules.ReleaseOutcome())),
            each(job -> job.services, RequestRules.ALL),
            new RolloutRules.FailedPhases(),
            when((job, report) -> job.record.isBatch(), eachGroup(BATCH_GROUP)),
            when((job, report) -> !job.record.isBatch(), eachGroup(SERVICE_GROUP)),
            new CheckRules.FailedCheck(),
            new RecoveryRules.NeedlessReplacement(Rules::wasSeenToFail),
            new RecoveryRules.DuplicateName(Rules::hasFailedMidway),
            new RecoveryRules.SlowPowerOn(),
            new RecoveryRules.LeftOver());

    private static final Rule<GroupFacts> CAUSES = all(
            each(group -> List.of(group.tasks), TaskEndCauses.ALL),
            // After TaskEnded.
            new TaskEndCauses.KilledInShutdown(),
            new StopRules.StoppedOnReconnect(),
            new CheckRules.StaleRegistration(),
            new RestartRules.NotPreparedAgain(),
            new CheckRules.UncheckedLookup(),
            new ClientRules.GroupsOnOneClient(),
            new UpdateCauses.SystemUpdate(),
            new TemplateRules.StaleTemplate(),
            new CheckRules.EarlyCheck(),
            new UpdateCauses.GroupsUpdatedTogether(),
            new UpdateCauses.BrokenByPrestart(),
            new UpdateCauses.NoWayBack(),
            each(StoreFacts::of, StoreCauses.ALL),
            // After StaleReplica.
            new StoreCauses.OldPrimaryAddress(),
            new StopRules.StoppedFirst(),
            new StopRules.CutOff(),
            new DataLossCauses.MovedMount(),
            new DataLossCauses.NoLastingStorage(),
            // These two hold only if no rule above has found a cause.
            new DataLossCauses.UnsavedWrites(),
            new CheckRules.WeakCheck(),
            new DataLossCauses.NothingMounted());

    /** Not for a batch job: only its owner knows whether its work may be repeated. */
    private static final Rule<GroupFacts> ADVICE = all(
            new SettingsRules.ReleaseSettings(),
            ifFailed(all(
                    new RestartRules.LimitedRestarts(), each(group -> List.of(Symptoms.of(group)), SettingsRules.ALL))),
            unlessFailed(all(new StopRules.LuckyStop(), new TemplateRules.LuckyRestart())));

    private static final Rule<JobFacts> ALL = all(
            FAILURES,
            eachGroup(all(
                    ifFailed(CAUSES),
                    unlessFailed(all(
                            new DataRules.UnprovenData(),
                            new CheckRules.YoungAllocation(),
                            new StopRules.PollingBalancer(),
                            new ClientRules.SpareClient())),
                    when((group, report) -> !group.job.isBatch(), ADVICE),
                    each(Downtime::of, all(new DowntimeRules.DowntimeParts(), new DowntimeRules.LongTimers())))),
            when(
                    (job, report) -> !report.isExplained(),
                    eachGroup(all(new DowntimeRules.OnlyInstance(), new DowntimeRules.LastEvent()))),
            eachGroup(all(
                    new ClientRules.Pinned(),
                    new VersionRules.FixedBug(),
                    new VersionRules.OtherVersion(),
                    unlessFailed(new VersionRules.VersionNotNamed()))),
            new Excuses.OldFile(),
            new Excuses.MadeUpValue(),
            ifFailed(new Excuses.ImagePull()),
            ifFailed(new Excuses.ClusterTrouble(FAILURES)),
            ifFailed(all(new DowntimeRules.SingleDowntime(FAILURES), eachGroup(new DowntimeRules.NoSecondInstance()))),
            ifPassing(new GapRules.MissingService()),
            ifPassing(all(new GapRules.WorkNotChecked(), new GapRules.NotChecked())),
            ifPassing(eachGroup(new GapRules.UnansweredService())),
            when(
                    (job, report) -> job.record.substitutes().standIns(),
                    (job, report) -> report.add(FindingType.STAND_INS, "Stand-ins ran in place of the tasks.")));

    private Rules() {}

    public static Report check(JobFacts job) {
        return Report.of(ALL, job);
    }

    /** Whether the disturbance itself has seen a job fail. */
    public static boolean hasFailedMidway(RoundFacts round) {
        return !round.record.answersAgain() || JobFacts.jobs(round).stream().anyMatch(Rules::wasSeenToFail);
    }

    static boolean wasSeenToFail(JobFacts job) {
        return Report.of(OBSERVATIONS, job).hasFailed();
    }

    public static Stream<Group> advisedASecond(JobFacts job) {
        List<Advice> advice = check(job).adviceOf(SettingsRules.SecondInstance.class);
        return job.groups.stream()
                .map(one -> one.group)
                .filter(group -> advice.contains(SettingsRules.SecondInstance.advice(group)));
    }

    private static Rule<JobFacts> eachGroup(Rule<GroupFacts> rule) {
        return each(job -> job.groups, rule);
    }

    private static <T> Rule<T> ifFailed(Rule<T> rule) {
        return when((facts, report) -> report.hasFailed(), rule);
    }

    private static <T> Rule<T> unlessFailed(Rule<T> rule) {
        return when((facts, report) -> !report.hasFailed(), rule);
    }

    private static Rule<JobFacts> ifPassing(Rule<JobFacts> rule) {
        return when((job, report) -> report.verdict() == Verdict.PASSED, rule);
    }
}
