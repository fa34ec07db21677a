package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.round.ExampleRound.WEB;
import static io.nonet.trial.internal.round.TestingDisks.container;
import static io.nonet.trial.internal.round.TestingDisks.replaced;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.nonet.jobs.internal.mistakes.LostBehaviour;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.RoundFacts;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.BadRelease.Outcome;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.ExampleRound;
import io.nonet.trial.internal.round.ExampleRound.Flag;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobObservation.CanaryRequests;
import io.nonet.trial.internal.round.JobObservation.Crashed;
import io.nonet.trial.internal.round.JobObservation.Hung;
import io.nonet.trial.internal.round.JobObservation.Launches;
import io.nonet.trial.internal.round.JobObservation.MissedCalls;
import io.nonet.trial.internal.round.JobObservation.NoArtifact;
import io.nonet.trial.internal.round.JobObservation.PromotedByHand;
import io.nonet.trial.internal.round.JobObservation.Replaced;
import io.nonet.trial.internal.round.JobObservation.Retries;
import io.nonet.trial.internal.round.JobObservation.Sealed;
import io.nonet.trial.internal.round.JobObservation.StillLacking;
import io.nonet.trial.internal.round.JobObservation.StillThere;
import io.nonet.trial.internal.round.JobObservation.UnfinishedUpdate;
import io.nonet.trial.internal.round.JobObservation.Unmoved;
import io.nonet.trial.internal.round.JobObservation.WithoutConsul;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.TestingDisks;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.TestingRound;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each rule has two rounds that differ in one fact. Among all other rules, it fires in one and stays silent in the other. */
class RulesTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Optional<String> NONE = Optional.empty();
    private static final String DELAY = "'ShutdownDelay':5000000000";
    private static final String STICKY = "'EphemeralDisk':{'Sticky':true,'Migrate':true}";
    private static final String PORT = "'Networks':[{'ReservedPorts':[{'Label':'http','Value':80}]}]";
    private static final String PRESTART = "'Tasks':[{'Name':'t'},{'Name':'p','Lifecycle':{'Hook':'prestart'}}]";
    private static final String KILL = "t Signaling=SIGKILL, t Terminated=137";
    private static final String RENDERED = "t Restart Signaled=Template re-rendered";
    private static final String RUN = "t Started, t Terminated=0";
    private static final JobObservation CRASHED = new Crashed("g", "t", 3, true, false);

    /** The rule fires if the argument is true. */
    private static final Map<Class<?>, Function<Boolean, ExampleRound>> EXAMPLES = new HashMap<>();

    static {
        EXAMPLES.put(
                RoundNotes.DisturbanceNote.class,
                on -> calm().saw(on ? new JobObservation.Missed("why") : new Launches(0, 0, false)));
        EXAMPLES.put(
                RecoveryRules.NoReplacement.class,
                on -> crash().saw(on ? new StillLacking("client", SECOND, "one") : new JobObservation.Missed("why")));
        EXAMPLES.put(
                RecoveryRules.StuckDrain.class,
                on -> drain().saw(
                                on
                                        ? new StillThere("g", "client", SECOND, NONE, NONE)
                                        : new Unmoved("g", 1, "client", NONE)));
        EXAMPLES.put(
                RolloutRules.StuckUpdate.class,
                on -> update().saw(on ? new UnfinishedUpdate("why", false) : new PromotedByHand()));
        EXAMPLES.put(
                RolloutRules.CanaryTraffic.class,
                on -> update().saw(on ? new CanaryRequests("g", 1, 0, Optional.empty()) : new PromotedByHand()));
        EXAMPLES.put(
                RolloutRules.StoppedWithoutDelay.class,
                on -> update().group(DELAY)
                        .saw(replaces(on ? WEB : WEB + "," + DELAY))
                        .failing(3, 4));
        EXAMPLES.put(
                RolloutRules.ChangedPort.class,
                on -> update().saw(replaces(PORT)).group(on ? PORT.replace("80", "81") : PORT));
        EXAMPLES.put(
                RolloutRules.RemovedService.class, on -> update().saw(replaces(on ? WEB.replace("web", "old") : WEB)));
        EXAMPLES.put(
                DependencyRules.TemplateGaveUp.class,
                on -> outage().saw(new Retries("Vault", on ? List.of("t") : List.of(), false)));
        EXAMPLES.put(
                DependencyRules.NeedsConsul.class,
                on -> outage().saw(new WithoutConsul(0, SECOND.toNanos())).failing(on ? 0 : 2, 3));
        EXAMPLES.put(
                VersionRules.VersionNotNamed.class,
                on -> (on ? drain() : crash()).mayMeet(LostBehaviour.DRAINED_WORK_IS_REDONE));
        EXAMPLES.put(
                DependencyRules.NoToken.class,
                on -> drain().saw(on ? new Sealed(true, false) : new JobObservation.Missed("why")));
        EXAMPLES.put(
                RestartRules.Hang.class,
                on -> crash().saw(on ? new Hung("g", "t", SECOND, true, false, Optional.empty()) : CRASHED));
        EXAMPLES.put(
                DependencyRules.MissingArtifact.class,
                on -> outage().saw(on ? new NoArtifact("g", "t", 0, 1) : CRASHED));
        EXAMPLES.put(RestartRules.NomadGivesUp.class, on -> crash().saw(new Crashed("g", "t", 3, true, on)));
        EXAMPLES.put(RestartRules.RestartPolicy.class, on -> crash().saw(new Crashed("g", "t", 3, true, !on)));
        EXAMPLES.put(BatchRules.MissedLaunch.class, on -> outage().saw(new Launches(on ? 3 : 0, 0, true)));
        EXAMPLES.put(
                DependencyRules.DependencyFailure.class,
                on -> outage().saw(on ? new MissedCalls("g", "db", "why") : new JobObservation.Missed("why")));
        EXAMPLES.put(
                VersionRules.FixedBug.class,
                on -> crash().events("t Killing=Template failed" + (on ? " to send signals" : "")));
        EXAMPLES.put(VersionRules.OtherVersion.class, on -> (on ? drain() : crash()).job("batch", 1));
        EXAMPLES.put(
                CheckRules.StaleRegistration.class,
                on -> new ExampleRound(Kind.CRASH, DisturbanceEffect.TAKES_CLIENT_AWAY)
                        .group(on ? "'Services':[{'Name':'web','PortLabel':'http'}]" : WEB)
                        .failing(9, 10)
                        .with(Flag.STILL_FAILING, Flag.REPLACED));
        EXAMPLES.put(RecoveryRules.Unhealthy.class, on -> crash().with(Flag.UNHEALTHY, on));
        EXAMPLES.put(RolloutRules.HarmfulRelease.class, on -> badRelease().release(Outcome.STOPPED, on ? 2 : 1));
        EXAMPLES.put(
                RolloutRules.ReleaseOutcome.class, on -> on ? badRelease().release(Outcome.REVERTED, 0) : badRelease());
        EXAMPLES.put(RequestRules.NoWrites.class, on -> crash().with(Flag.LOGIN_REFUSED, on));
        EXAMPLES.put(RequestRules.KeptConnections.class, on -> crash().with(Flag.CONNECTION_ENDED, on));
        EXAMPLES.put(RequestRules.Retry.class, on -> drain().failing(3, on ? 3.05 : 4));
        EXAMPLES.put(RequestRules.NotBack.class, on -> crash().failing(9, 10).with(Flag.STILL_FAILING, on));
        EXAMPLES.put(RequestRules.FailedRequests.class, on -> (on ? drain() : crash()).failing(3, 4));
        EXAMPLES.put(RequestRules.Outage.class, on -> crash().failing(1, on ? 7 : 5));
        EXAMPLES.put(RequestRules.UnreadyInstance.class, on -> crash().unreadyFor(on ? 5.3 : 4));
        EXAMPLES.put(RequestRules.TooFewRequests.class, on -> drain().slow(on ? 8 : 2));
        EXAMPLES.put(
                RolloutRules.FailedPhases.class,
                on -> update().with(Flag.ROLLOUT).failing(3, on ? 4 : 3));
        EXAMPLES.put(RoundNotes.NotHit.class, on -> crash().with(Flag.SPARED, on));
        EXAMPLES.put(
                BatchRules.WorkLost.class,
                on -> batch().events("t Started, " + (on ? "t Killing, " : "") + "t Terminated=0"));
        EXAMPLES.put(BatchRules.WorkRepeated.class, on -> batch().events(on ? RUN : "t Started", RUN));
        EXAMPLES.put(BatchRules.WorkFinished.class, on -> batch().events(on ? "t Started" : RUN, RUN));
        EXAMPLES.put(
                RecoveryRules.NoHealthyInstance.class,
                on -> (on ? drain() : crash()).with(Flag.NO_REQUESTS, Flag.DOWN));
        EXAMPLES.put(
                RestartRules.CannotRestart.class,
                on -> crash().events(KILL + (on ? ", t Started, t Terminated=1" : "") + ", t Not Restarting"));
        EXAMPLES.put(
                CheckRules.InterruptedStart.class,
                on -> young(300).job("service", 1).failing(1, 9).maxOutage(on ? 10 : 20));
        EXAMPLES.put(RoundNotes.FileNotes.class, on -> (on ? update() : drain()).group("'Scaling':{'Max':9}"));
        EXAMPLES.put(DataRules.LostWrites.class, on -> on ? crash().lostWrites(5) : crash());
        EXAMPLES.put(
                DataRules.LostFiles.class,
                on -> drain().disks(replaced(
                        container("old", "/db/" + (on ? "wal a SYNCED" : "db.pid a")), container("new"))));
        EXAMPLES.put(
                DataRules.WritesAtStop.class,
                on -> drain().events("t Started")
                        .disks(new DiskRecord(Map.of(), List.of(), false, on ? Set.of("/tmp/state") : Set.of(), NONE)));
        EXAMPLES.put(
                DataRules.UnmountedVolume.class,
                on -> drain().events("t Started").disks(declaring(on ? Set.of("/data") : Set.of())));
        EXAMPLES.put(
                StopRules.IgnoredStopSignal.class,
                on -> drain().group(task("'KillTimeout':1")).events("t Killing, t Terminated=" + (on ? 137 : 0)));
        EXAMPLES.put(RecoveryRules.TwoAtOnce.class, on -> crash().with(Flag.THIRD_COPY, on));
        EXAMPLES.put(CheckRules.FailedCheck.class, on -> crash().check("..", on ? "x" : "."));
        EXAMPLES.put(RecoveryRules.NeedlessReplacement.class, on -> (on ? calm() : drain()).with(Flag.REPLACED));
        EXAMPLES.put(
                RecoveryRules.DuplicateName.class,
                on -> drain().with(Flag.SAME_NAME).job(on ? "service" : "system", 2));
        EXAMPLES.put(
                RecoveryRules.SlowPowerOn.class,
                on -> new ExampleRound(Kind.OUTAGE, DisturbanceEffect.CUTS_ALL_POWER).maxOutage(on ? 7 : 9));
        EXAMPLES.put(RecoveryRules.LeftOver.class, on -> drain().with(Flag.LEFTOVER, on));
        EXAMPLES.put(
                TaskEndCauses.TemplateRestart.class,
                on -> failed("t Restart Signaled=" + (on ? "Template re-rendered" : "User requested it")));
        EXAMPLES.put(
                TaskEndCauses.CheckRestart.class,
                on -> (on ? crash() : new ExampleRound(Kind.CRASH, DisturbanceEffect.FREEZES_TASK))
                        .failing(1, 9)
                        .events("t Restart Signaled=healthcheck"));
        EXAMPLES.put(
                TaskEndCauses.VaultLogin.class,
                on -> failed("t Killing=" + (on ? "Vault: failed to derive vault token" : "Sent interrupt")));
        EXAMPLES.put(
                TaskEndCauses.StaleLease.class,
                on -> failed("t Setup Failure=" + (on ? "duplicate allocation is not allowed" : "no plugin")));
        EXAMPLES.put(
                TaskEndCauses.ChangeScript.class,
                on -> failed("t Task hook failed=Template failed" + (on ? " to run script" : "")));
        EXAMPLES.put(
                TaskEndCauses.EndedBySignal.class,
                on -> failed("t Signaling=" + (on ? "SIGHUP" : "SIGKILL") + ", t Terminated=129"));
        EXAMPLES.put(
                TaskEndCauses.PortTaken.class,
                on -> failed("t Terminated=1").output(on ? "Address already in use" : "No such file"));
        EXAMPLES.put(TaskEndCauses.OutOfMemory.class, on -> failed(on ? "t Terminated=OOM Killed" : "t Terminated=1"));
        EXAMPLES.put(TaskEndCauses.TaskEnded.class, on -> failed(on ? "t Terminated=1" : "t Terminated=OOM Killed"));
        EXAMPLES.put(TaskEndCauses.NotRestarted.class, on -> failed(on ? "t Not Restarting" : "t Restarting"));
        EXAMPLES.put(
                RestartRules.NotPreparedAgain.class,
                on -> failed((on ? "" : "p Started, ") + "t Started, t Terminated=1")
                        .group(PRESTART));
        EXAMPLES.put(
                CheckRules.UncheckedLookup.class,
                on -> failed("t Started")
                        .group(template(on ? "nomadService" : "service", "noop"))
                        .beside(WEB.replace("'web'", "'api','Provider':'nomad'")));
        EXAMPLES.put(
                ClientRules.GroupsOnOneClient.class, on -> drain().failing(3, 4).beside(on ? WEB : DELAY));
        EXAMPLES.put(
                UpdateCauses.SystemUpdate.class,
                on -> update().failing(3, 4).with(Flag.DOWN).job(on ? "system" : "service", 2));
        EXAMPLES.put(
                TemplateRules.StaleTemplate.class,
                on -> drain().with(Flag.STILL_FAILING).group(template("service", on ? "noop" : "restart")));
        EXAMPLES.put(CheckRules.EarlyCheck.class, on -> on ? drain().unreadyFor(2) : drain().failing(5, 7));
        EXAMPLES.put(
                UpdateCauses.GroupsUpdatedTogether.class,
                on -> update().failing(3, 4).beside(WEB).with(Flag.DOWN, on));
        EXAMPLES.put(
                UpdateCauses.BrokenByPrestart.class,
                on -> update().group(PRESTART)
                        .events(on ? "t Started" : "t Killing", "p Task Setup")
                        .failing(3, 4));
        EXAMPLES.put(
                UpdateCauses.NoWayBack.class,
                on -> rollback().with(Flag.STILL_FAILING).failing(5, 10, on ? "500" : "timeout"));
        EXAMPLES.put(StoreCauses.StaleReplica.class, on -> crash().lostWrites(5).with(Flag.REPLICA, on));
        EXAMPLES.put(
                StoreCauses.VolumeUsedTwice.class,
                on -> update().group("'Volumes':{'data':{'Type':'host'}}")
                        .lostWrites(5)
                        .with(Flag.THIRD_COPY, on));
        EXAMPLES.put(
                StoreCauses.SplitBrain.class,
                on -> new ExampleRound(Kind.CRASH, DisturbanceEffect.CUTS_PEERS)
                        .with(Flag.ONE_WRITER)
                        .lostWrites(5)
                        .events(on ? "t Started" : KILL));
        EXAMPLES.put(StoreCauses.OneWriter.class, on -> crash().lostWrites(5).with(Flag.ONE_WRITER, on));
        EXAMPLES.put(
                StoreCauses.NoQuorum.class,
                on -> crash().job("service", on ? 2 : 3)
                        .group(task("'Env':{'JOIN':'web.service.consul'}"))
                        .lostWrites(0)
                        .failing(1, 8)
                        .maxOutage(5));
        EXAMPLES.put(
                StoreCauses.OldPrimaryAddress.class,
                on -> crash().group(template("service", "noop")).lostWrites(5).with(Flag.REPLICA, on));
        EXAMPLES.put(
                StopRules.StoppedFirst.class,
                on -> drain().group("'Services':[],'Tasks':[{'Name':'p'},{'Name':'t'," + WEB + "," + DELAY + "}]")
                        .events("p Killing, t Killing")
                        .failing(on ? 3 : 7, 8));
        EXAMPLES.put(StopRules.CutOff.class, on -> drain().slow(2).failing(3, 4, on ? Requests.CLOSED : "timeout"));
        EXAMPLES.put(
                DataLossCauses.NoLastingStorage.class,
                on -> crash().group(task("'Driver':'docker'"))
                        .with(Flag.UNHEALTHY)
                        .lostWrites(on ? 5 : 0));
        EXAMPLES.put(StoreCauses.UnsharedData.class, on -> drain().lostWrites(5).with(Flag.RECORDS_SPLIT, on));
        EXAMPLES.put(
                DataLossCauses.UnsavedWrites.class,
                on -> crash().lostWrites(5).disks(on ? declaring(Set.of()) : TestingRound.NO_FILES));
        EXAMPLES.put(
                DataLossCauses.NothingMounted.class,
                on -> crash().lostWrites(5)
                        .events(KILL + ", t Started")
                        .disks(declaring(on ? Set.of("/data") : Set.of())));
        EXAMPLES.put(
                DataLossCauses.MovedMount.class,
                on -> new ExampleRound(Kind.GRACEFUL, DisturbanceEffect.UPDATES, DisturbanceEffect.CHANGES_FILE)
                        .lostWrites(5)
                        .disks(replaced(
                                TestingDisks.volume("old", "/db/wal a"),
                                TestingDisks.volume("new", (on ? "/data" : "/db") + "/wal a"))));
        EXAMPLES.put(
                DowntimeRules.NoSecondInstance.class,
                on -> crash().job("service", 1).failing(1, 9).group(on ? STICKY : WEB));
        EXAMPLES.put(
                CheckRules.WeakCheck.class,
                on -> update().check(".x", ".").events("t Killing", "t Started", on ? "t Started" : "t Terminated=1"));
        EXAMPLES.put(CheckRules.YoungAllocation.class, on -> young(on ? 300 : 1));
        EXAMPLES.put(
                ClientRules.SpareClient.class,
                on -> drain().group(on ? PORT : DELAY).events("t Killing", "t Started", "t Started"));
        EXAMPLES.put(
                SettingsRules.ReleaseSettings.class,
                on -> badRelease().release(Outcome.STOPPED, 2).job(on ? "service" : "system", 2));
        EXAMPLES.put(
                RestartRules.LimitedRestarts.class,
                on -> new ExampleRound(Kind.CRASH, DisturbanceEffect.USES_UP_ATTEMPTS)
                        .with(Flag.UNHEALTHY)
                        .saw(CRASHED)
                        .job(on ? "system" : "service", 2));
        EXAMPLES.put(
                SettingsRules.NoShutdownDelay.class, on -> drain().failing(3, 4).group(on ? WEB : DELAY));
        EXAMPLES.put(
                SettingsRules.OneDatacenter.class,
                on -> new ExampleRound(Kind.CRASH, DisturbanceEffect.HITS_DATACENTER)
                        .failing(1, 9)
                        .job("service", on ? 2 : 1));
        EXAMPLES.put(
                SettingsRules.ShortKillTimeout.class,
                on -> drain().group(DELAY).failing(3, 4).events("t Killing, t Terminated=" + (on ? 137 : 0)));
        EXAMPLES.put(
                SettingsRules.NoCanary.class,
                on -> update().job("service", 1).failing(3, 4).group(on ? WEB : STICKY));
        EXAMPLES.put(
                SettingsRules.ParallelUpdate.class,
                on -> update().group(STICKY + ",'Update':{'MaxParallel':2}")
                        .failing(3, 3.2)
                        .with(Flag.DOWN, on));
        EXAMPLES.put(
                SettingsRules.LimitedReschedule.class,
                on -> crash().with(Flag.UNHEALTHY).group("'ReschedulePolicy':{'Unlimited':" + !on + "}"));
        EXAMPLES.put(SettingsRules.OneClient.class, on -> drain().failing(1, 9).with(Flag.PINNED, !on));
        EXAMPLES.put(
                SettingsRules.SecondInstance.class,
                on -> crash().job("service", 1).failing(1, 9).group(on ? WEB : STICKY));
        EXAMPLES.put(
                SettingsRules.NoCheck.class,
                on -> drain().failing(3, 4).group(on ? "'Services':[{'Name':'web','PortLabel':'http'}]" : WEB));
        EXAMPLES.put(
                SettingsRules.ShortStagger.class, on -> update().failing(3, 6).job(on ? "system" : "service", 2));
        EXAMPLES.put(StopRules.LuckyStop.class, on -> drain().with(Flag.PACED).group(on ? WEB : DELAY));
        EXAMPLES.put(
                TemplateRules.LuckyRestart.class,
                on -> calm().group(template("key", "restart")).events(RENDERED, on ? RENDERED : "t Started"));
        EXAMPLES.put(
                DowntimeRules.DowntimeParts.class,
                on -> crash().job("service", on ? 1 : 2)
                        .events(KILL + ", t Started")
                        .failing(0, 9));
        EXAMPLES.put(
                DowntimeRules.LongTimers.class,
                on -> crash().job("service", 1)
                        .group(WEB.replace("'Type'", "'Interval':10000000000,'Type'"))
                        .events(KILL + ", t Started")
                        .failing(0, 9)
                        .maxOutage(on ? 5 : 60));
        EXAMPLES.put(
                DowntimeRules.OnlyInstance.class,
                on -> crash().job("service", 1)
                        .group(on ? STICKY : WEB)
                        .events("t Started")
                        .failing(0, 9));
        EXAMPLES.put(DowntimeRules.LastEvent.class, on -> failed(on ? "t Started" : "t Terminated=1"));
        EXAMPLES.put(ClientRules.Pinned.class, on -> (on ? drain() : crash()).with(Flag.PINNED));
        EXAMPLES.put(
                Excuses.MadeUpValue.class,
                on -> new ExampleRound(Kind.INDIRECT, DisturbanceEffect.MAKES_UP_VALUES)
                        .failing(3, 4)
                        .with(Flag.UNHEALTHY, on));
        EXAMPLES.put(
                Excuses.ImagePull.class,
                on -> drain().events("t Driver=Downloading image").with(Flag.UNHEALTHY, on));
        EXAMPLES.put(
                Excuses.ClusterTrouble.class,
                on -> drain().with(Flag.TROUBLE).failing(3, 4, Requests.CLOSED).lostWrites(on ? 0 : 5));
        EXAMPLES.put(
                GapRules.MissingService.class, on -> (on ? calm() : calm().check(".", ".")).with(Flag.MISSING_SERVICE));
        EXAMPLES.put(GapRules.WorkNotChecked.class, on -> crash().events(KILL).beside(on ? DELAY : WEB));
        EXAMPLES.put(
                DowntimeRules.SingleDowntime.class,
                on -> crash().job("service", on ? 1 : 2).failing(1, 9));
        EXAMPLES.put(
                DataRules.UnusedVolume.class,
                on -> (on ? crash() : crash().check(".", "."))
                        .events("t Started")
                        .disks(TestingDisks.withEmptyVolume("/srv/db")));
        EXAMPLES.put(
                DataRules.UnprovenData.class,
                on -> (on ? crash() : crash().check(".", "."))
                        .events("t Started")
                        .disks(replaced(container("old"), container("old", "/app/upload a"), container("new"))));
        EXAMPLES.put(GapRules.UnansweredService.class, on -> crash().beside(WEB.replace("web", on ? "admin" : "web")));
        EXAMPLES.put(
                StopRules.PollingBalancer.class,
                on -> drain().group(WEB.replace("'Checks'", "'Tags':['traefik.enable=true'],'Checks'"))
                        .group("'ShutdownDelay':" + (on ? 5 : 20) + "000000000"));
        EXAMPLES.put(
                RestartRules.RestartLoop.class, on -> crash().saw(on ? new JobObservation.Looping("g", "t") : CRASHED));
        EXAMPLES.put(
                TaskEndCauses.KilledInShutdown.class,
                on -> drain().group(task("'KillTimeout':1"))
                        .with(Flag.UNHEALTHY)
                        .events("t Killing, t Terminated=" + (on ? 137 : 0), "t Started, t Terminated=1"));
        EXAMPLES.put(
                StopRules.StoppedOnReconnect.class,
                on -> new ExampleRound(Kind.GRACEFUL, DisturbanceEffect.DISCONNECTS_CLIENTS)
                        .failing(1, 9)
                        .group(on ? WEB : "'MaxClientDisconnect':60000000000"));
        EXAMPLES.put(
                ChangeOutcome.class,
                on -> outage().saw(
                                on ? new JobObservation.StepFailed(1, "step", "why") : new JobObservation.Restored()));
        EXAMPLES.put(GapRules.NotChecked.class, on -> crash().with(Flag.NO_REQUESTS, on));
    }

    /** All classes that are rules, also one that {@link Rules} does not list. {@link Excuses.OldFile} adds nothing, and has a test of its own. */
    static Stream<Class<?>> rules() {
        return new ClassFileImporter()
                .importPackagesOf(Rule.class).stream()
                        .<Class<?>>map(JavaClass::reflect)
                        .filter(type -> Rule.class.isAssignableFrom(type)
                                && !type.isInterface()
                                && !type.equals(Excuses.OldFile.class));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void fires(Class<?> rule) {
        Report report = check(rule, true);

        assertThat(report.has(rule))
                .as("%s among %s", rule.getSimpleName(), report.findings())
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("rules")
    void staysSilent(Class<?> rule) {
        Report report = check(rule, false);

        assertThat(report.has(rule))
                .as("%s among %s", rule.getSimpleName(), report.findings())
                .isFalse();
    }

    @Test
    void theGapOfAnUnnamedVersionHidesNoKnownBug() {
        JobTried result = drain().events("t Killing=Template failed to send signals")
                .mayMeet(LostBehaviour.DRAINED_WORK_IS_REDONE)
                .verdict();

        assertThat(result.findings())
                .anyMatch(FindingType.VERSION_NOT_NAMED::matches)
                .anyMatch(FindingType.OTHER_VERSION::matches);
    }

    @Test
    void onlyTheOldFileGetsNoAdvice() {
        assertThat(rollback().failing(3, 4).verdict().advice()).isEmpty();
        assertThat(update().failing(3, 4).verdict().advice()).isNotEmpty();
    }

    @Test
    void twoInstancesThatAreUpdatedTogetherGetOneLine() {
        JobTried result = update().group(DELAY + ",'Update':{'MaxParallel':2}")
                .failing(3, 6)
                .with(Flag.DOWN)
                .verdict();

        assertThat(result.advice()).map(ProblemWords::lines).containsExactly("update {\n  max_parallel = 1\n}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ""                          | ""                          | unwatched-task      | 1
            ""                          | 'CheckRestart':{'Limit':0}, | unwatched-task      | 1
            ""                          | 'CheckRestart':{'Limit':3}, | blind-check-restart | 0
            'CheckRestart':{'Limit':3}, | ""                          | blind-check-restart | 0
            'CheckRestart':{'Limit':3}, | 'CheckRestart':{'Limit':0}, | blind-check-restart | 0
            """)
    void aHangGetsACheckRestartOnlyIfNoneIsOn(String ofService, String ofCheck, String cause, int changes) {
        String service = WEB.replace("'Checks'", ofService + "'Checks'")
                .replace(
                        "{'Type':'http'}",
                        "{" + ofCheck + "'Type':'http','Interval':1000000000},{'Type':'http','Interval':1000000000}");
        JobTried result = crash().group(service)
                .saw(new Hung("g", "t", SECOND, true, false, Optional.empty()))
                .verdict();

        assertThat(result.findings()).map(Finding::id).contains(cause);
        assertThat(result.advice())
                .filteredOn(AdviceKind.CHECK_RESTART::matches)
                .hasSize(changes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ""                   | 3 | true  | signal
            'Envvars':true,      | 3 | true  | noop
            'Splay':60000000000, | 6 | true  | signal
            ""                   | 8 | true  |
            'Splay':0,           | 0 | true  | signal
            ""                   | 3 | false |
            """)
    void aSurvivorIsAdvisedIfItsInstancesMayRestartTogether(
            String setting, int secondsApart, boolean getsRequests, String mode) {
        JobTried result = calm().group(task("'Templates':[{" + setting + "'EmbeddedTmpl':'{{ key `a` }}'}]"))
                .events(RENDERED, "t Started, ".repeat(secondsApart) + RENDERED)
                .with(Flag.NO_REQUESTS, !getsRequests)
                .verdict();

        assertThat(result.verdict()).isNotEqualTo(Verdict.FAILED);
        assertThat(result.advice())
                .map(advice -> advice.lines().replaceAll("(?s).*change_mode *= \"(\\w+).*", "$1"))
                .isEqualTo(Stream.ofNullable(mode).toList());
    }

    @Test
    void aHelperThatRestartsEverywhereAtOnceWithoutAFailedRequestIsNoGap() {
        JobTried result = calm().group(
                        "'Tasks':[{'Name':'web'},{'Name':'t','Templates':[{'Splay':0,'EmbeddedTmpl':'{{ key `a` }}'}]}]")
                .events(RENDERED, RENDERED)
                .verdict();

        assertThat(result.findings()).map(Finding::id).doesNotContain("lucky-restart");
    }

    @Test
    void aRuleSupersedesAnotherOnlyForItsOwnPart() {
        JobTried result = crash().saw(CRASHED)
                .beside(task(DELAY))
                .saw(new Crashed("h", "t", 3, true, true))
                .verdict();

        assertThat(result.findings()).map(Finding::id).containsExactly("restarts", "given-up", "not-restarted");
    }

    @Test
    void onlyTheRoundThatRestsOnLostBehaviourHasAGap() {
        LostBehaviour[] all = LostBehaviour.values();
        Function<ExampleRound, Long> gaps = round -> round.verdict().findings().stream()
                .filter(FindingType.VERSION_NOT_NAMED::matches)
                .count();
        Supplier<ExampleRound> cutOff = () -> new ExampleRound(Kind.GRACEFUL, DisturbanceEffect.DISCONNECTS_CLIENTS);
        Function<String, ExampleRound> without =
                system -> outage().group(template("service", "noop")).saw(new Retries(system, List.of(), false));

        assertThat(gaps.apply(crash().mayMeet(all))).isZero();
        assertThat(gaps.apply(cutOff.get().mayMeet(all))).isOne();
        assertThat(gaps.apply(cutOff.get())).isZero();
        assertThat(gaps.apply(drain().mayMeet(LostBehaviour.OLD_DISCONNECT_SETTINGS_WORK)))
                .isZero();
        assertThat(gaps.apply(without.apply("Consul").mayMeet(all))).isOne();
        assertThat(gaps.apply(without.apply("Vault").mayMeet(all))).isZero();
    }

    private static Report check(Class<?> rule, boolean fires) {
        assertThat(EXAMPLES.get(rule)).as("an example for %s", rule).isNotNull();
        return Rules.check(
                JobFacts.jobs(new RoundFacts(EXAMPLES.get(rule).apply(fires).record()))
                        .get(0));
    }

    private static ExampleRound calm() {
        return new ExampleRound(Kind.INDIRECT);
    }

    private static ExampleRound outage() {
        return new ExampleRound(Kind.OUTAGE);
    }

    private static ExampleRound crash() {
        return new ExampleRound(Kind.CRASH, DisturbanceEffect.KILLS_TASK);
    }

    private static ExampleRound drain() {
        return new ExampleRound(
                Kind.GRACEFUL,
                DisturbanceEffect.DRAINS,
                DisturbanceEffect.HITS_CLIENT,
                DisturbanceEffect.TAKES_CLIENT_AWAY);
    }

    private static ExampleRound update() {
        return new ExampleRound(Kind.GRACEFUL, DisturbanceEffect.UPDATES);
    }

    private static ExampleRound rollback() {
        return new ExampleRound(Kind.GRACEFUL, DisturbanceEffect.UPDATES, DisturbanceEffect.GOES_BACK);
    }

    private static ExampleRound badRelease() {
        return new ExampleRound(Kind.GRACEFUL, DisturbanceEffect.UPDATES, DisturbanceEffect.BREAKS_RELEASE);
    }

    private static ExampleRound batch() {
        return crash().job("batch", 1).group("'Services':[]");
    }

    private static ExampleRound failed(String events) {
        return calm().failing(3, 4).events(events);
    }

    /** A task that has restarted two seconds after its allocation was made. */
    private static ExampleRound young(int graceSeconds) {
        String restart = "'Interval':1000000000,'Timeout':1000000000,'CheckRestart':{'Limit':5,'Grace':" + graceSeconds
                + "000000000},";
        return crash().group(WEB.replace("'Type'", restart + "'Type'"))
                .group(task("'RestartPolicy':{'Delay':2000000000}"))
                .events(KILL + ", t Restarting");
    }

    private static String task(String fields) {
        return "'Tasks':[{'Name':'t'," + fields + "}]";
    }

    private static String template(String function, String mode) {
        return task("'Templates':[{'EmbeddedTmpl':'{{ " + function + " `api` }}','ChangeMode':'" + mode + "'}]");
    }

    private static JobObservation replaces(String group) {
        return new Replaced(List.of(TestingGroups.group(group)), NONE);
    }

    /** No files, in an image that declares these volumes. */
    private static DiskRecord declaring(Set<String> volumes) {
        Disk disk = new Disk(
                container("old").allocation(),
                Set.of(),
                Map.of(),
                List.of(),
                Map.of(),
                Set.of(),
                volumes,
                List.of(),
                List.of(),
                List.of());
        return replaced(disk, container("new"));
    }
}
