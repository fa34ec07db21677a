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
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.facts.StoreFacts;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.facts.WorkFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import java.util.List;
import java.util.stream.Stream;

/** Lists each {@link Rule} by which a job is judged after a disturbance, in the order of their findings. {@link #ALL} puts the parts together. */
public final class Rules {
    private static final Rule<ObservationFacts> OBSERVATION = all(
            new DisturbanceNote(),
            new NoReplacement(),
            new StuckDrain(),
            new StuckUpdate(),
            new CanaryTraffic(),
            new StoppedWithoutDelay(),
            new ChangedPort(),
            new RemovedService(),
            new TemplateGaveUp(),
            new NeedsConsul(),
            new NoToken(),
            new Hang(),
            new RestartLoop(),
            new MissingArtifact(),
            new NomadGivesUp(),
            new RestartPolicy(),
            new MissedLaunch(),
            new DependencyFailure());

    /** A round of an earlier release has findings in place of observations. */
    private static final Rule<JobFacts> OBSERVATIONS = all(
            (job, report) -> job.record.findings().forEach(report::add),
            each(ObservationFacts::observations, OBSERVATION));

    private static final Rule<ServiceFacts> SERVICE = all(
            new NoWrites(),
            new KeptConnections(),
            new Retry(),
            new NotBack(),
            new FailedRequests(),
            new Outage(),
            new UnreadyInstance(),
            new TooFewRequests());

    private static final Rule<GroupFacts> BATCH_GROUP =
            all(new NotHit(), each(WorkFacts::of, all(new WorkLost(), new WorkRepeated(), new WorkFinished())));

    private static final Rule<GroupFacts> SERVICE_GROUP = all(
            new NoHealthyInstance(),
            new CannotRestart(),
            new InterruptedStart(),
            new FileNotes(),
            new NotHit(),
            new LostWrites(),
            new LostFiles(),
            new UnusedVolume(),
            new WritesAtStop(),
            new UnmountedVolume(),
            new IgnoredStopSignal(),
            new TwoAtOnce());

    static final Rule<JobFacts> FAILURES = all(
            OBSERVATIONS,
            new ChangeOutcome(),
            new Unhealthy(),
            each(job -> job.releases, all(new HarmfulRelease(), new ReleaseOutcome())),
            each(job -> job.services, SERVICE),
            new FailedPhases(),
            when((job, report) -> job.record.isBatch(), eachGroup(BATCH_GROUP)),
            when((job, report) -> !job.record.isBatch(), eachGroup(SERVICE_GROUP)),
            new FailedCheck(),
            new NeedlessReplacement(Rules::wasSeenToFail),
            new DuplicateName(Rules::hasFailedMidway),
            new SlowPowerOn(),
            new LeftOver());

    static final Rule<TaskFacts> TASK_CAUSES = all(
            new TemplateRestart(),
            new CheckRestart(),
            new VaultLogin(),
            new StaleLease(),
            new ChangeScript(),
            new EndedBySignal(),
            new PortTaken(),
            new OutOfMemory(),
            new TaskEnded(),
            new NotRestarted());

    private static final Rule<GroupFacts> CAUSES = all(
            each(group -> List.of(group.tasks), TASK_CAUSES),
            // After TaskEnded.
            new KilledInShutdown(),
            new StoppedOnReconnect(),
            new StaleRegistration(),
            new NotPreparedAgain(),
            new UncheckedLookup(),
            new GroupsOnOneClient(),
            new SystemUpdate(),
            new StaleTemplate(),
            new EarlyCheck(),
            new GroupsUpdatedTogether(),
            new BrokenByPrestart(),
            new NoWayBack(),
            each(
                    StoreFacts::of,
                    all(
                            new StaleReplica(),
                            new VolumeUsedTwice(),
                            new SplitBrain(),
                            new UnsharedData(),
                            new OneWriter(),
                            new NoQuorum())),
            // After StaleReplica.
            new OldPrimaryAddress(),
            new StoppedFirst(),
            new CutOff(),
            new MovedMount(),
            new NoLastingStorage(),
            // These two hold only if no rule above has found a cause.
            new UnsavedWrites(),
            new WeakCheck(),
            new NothingMounted());

    static final Rule<Symptoms> SETTINGS = all(
            new NoShutdownDelay(),
            new OneDatacenter(),
            new ShortKillTimeout(),
            new NoCanary(),
            new ParallelUpdate(),
            new LimitedReschedule(),
            new OneClient(),
            new SecondInstance(),
            new NoCheck(),
            new ShortStagger());

    /** Not for a batch job: only its owner knows whether its work may be repeated. */
    private static final Rule<GroupFacts> ADVICE = all(
            new ReleaseSettings(),
            ifFailed(all(new LimitedRestarts(), each(group -> List.of(Symptoms.of(group)), SETTINGS))),
            unlessFailed(all(new LuckyStop(), new LuckyRestart())));

    private static final Rule<JobFacts> ALL = all(
            FAILURES,
            eachGroup(all(
                    ifFailed(CAUSES),
                    unlessFailed(
                            all(new UnprovenData(), new YoungAllocation(), new PollingBalancer(), new SpareClient())),
                    when((group, report) -> !group.job.isBatch(), ADVICE),
                    each(Downtime::of, all(new DowntimeParts(), new LongTimers())))),
            when((job, report) -> !report.isExplained(), eachGroup(all(new OnlyInstance(), new LastEvent()))),
            eachGroup(all(new Pinned(), new OtherVersion(), unlessFailed(new VersionNotNamed()))),
            new OldFile(),
            new MadeUpValue(),
            ifFailed(new ImagePull()),
            ifFailed(new ClusterTrouble(FAILURES)),
            ifFailed(all(new SingleDowntime(FAILURES), eachGroup(new NoSecondInstance()))),
            ifPassing(new MissingService()),
            ifPassing(all(new WorkNotChecked(), new NotChecked())),
            ifPassing(eachGroup(new UnansweredService())),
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
        List<Advice> advice = check(job).adviceOf(SecondInstance.class);
        return job.groups.stream().map(one -> one.group).filter(group -> advice.contains(SecondInstance.advice(group)));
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
