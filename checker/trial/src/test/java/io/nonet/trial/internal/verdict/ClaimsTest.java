package io.nonet.trial.internal.verdict;

import static io.nonet.trial.internal.round.TestingRound.tenSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.testing.TestingJob;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.TestingDisks;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.TestingRound;
import io.nonet.trial.internal.round.Writes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What makes a yes, in rounds that are made up. */
class ClaimsTest {
    private static final String SERVICE = "'Services':[{'Name':'web','PortLabel':'http','Checks':[{'Type':'http'}]}]";
    private static final Group GROUP =
            TestingGroups.group(SERVICE + ",'ShutdownDelay':1000000000,'Tasks':[{'Name':'db','Driver':'docker'}]");
    private static final Group WITH_PEERS = TestingGroups.group(
            SERVICE + ",'Tasks':[{'Name':'db','Driver':'docker','Env':{'JOIN':'web.service.consul'}}]");
    private static final ServiceProbe HTTP = TestingGroups.probe("{'Type':'http'}");
    private static final ServiceProbe TCP = TestingGroups.probe("{'Type':'tcp'}");
    private static final Impact UPDATE = Impact.of(Kind.GRACEFUL, DisturbanceEffect.UPDATES);
    private static final DiskRecord LOST_FILES =
            TestingDisks.replaced(TestingDisks.container("old", "/db/wal a SYNCED"), TestingDisks.container("new"));

    @Test
    void onlyAnAnswerShowsThatAJobAnswers() {
        assertThat(claims(update(GROUP).requests(tenSeconds(HTTP, "")))).containsExactly("answers shown");
        assertThat(claims(update(GROUP).requests(tenSeconds(TCP, "")))).containsExactly("connects shown");
        assertThat(claims(update(GROUP).requests(tenSeconds(HTTP, "503", 3)))).containsExactly("answers failed");
    }

    @Test
    void aStoreThatGotNoWritesDoesNotPassOnConnections() {
        TestingRound round = update(GROUP).traffic(tenSeconds(TCP, ""), Optional.empty(), Optional.of("login refused"));

        assertThat(round.verdict().verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(claims(round)).containsExactly("connects shown", "keeps-data not-shown");
    }

    @ParameterizedTest
    @CsvSource({"0, 0, PASSED, shown", "3, 0, FAILED, failed", "0, 50, FAILED, failed"})
    void recordsOutrankFiles(int lost, int notEverywhere, Verdict verdict, String state) {
        TestingRound round = new TestingRound(UPDATE)
                .group(GROUP, LOST_FILES)
                .traffic(
                        tenSeconds(HTTP.writingOverHttp(), ""),
                        writes("", lost, notEverywhere, false),
                        Optional.empty());

        assertThat(round.verdict().verdict()).isEqualTo(verdict);
        assertThat(claims(round)).containsExactly("answers shown", "keeps-data " + state);
        assertThat(round.verdict().findings().stream()
                        .anyMatch(finding -> finding.id().equals("records-split")))
                .isEqualTo(notEverywhere > 0);
        assertThat(round.verdict().advice().stream()
                        .anyMatch(advice -> advice.stanza().equals("volume")))
                .as("a volume helps only against a loss")
                .isEqualTo(lost > 0);
    }

    @Test
    void filesAloneMakeNoNoForAMemberThatPeersMayRefill() {
        Function<Group, JobTried> verdict = group -> new TestingRound(UPDATE)
                .group(group, LOST_FILES)
                .requests(tenSeconds(HTTP, ""))
                .verdict();

        assertThat(verdict.apply(GROUP).verdict()).isEqualTo(Verdict.FAILED);
        assertThat(verdict.apply(WITH_PEERS).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void aVolumeOfTheImageIsNeverPassedOverInSilence() {
        Disk plain = TestingDisks.container("old");
        Disk disk = new Disk(
                plain.allocation(),
                plain.storages(),
                Map.of(),
                List.of(),
                Map.of(),
                Set.of(),
                Set.of("/uploads"),
                List.of(),
                List.of(),
                List.of());
        TestingRound round = new TestingRound(UPDATE)
                .restarted(GROUP, TestingDisks.replaced(disk, TestingDisks.container("new")))
                .requests(tenSeconds(HTTP, ""));

        assertThat(round.verdict().findings()).map(Finding::id).containsExactly("unmounted-volume");
        assertThat(claims(round)).containsExactly("answers shown", "keeps-data not-shown");
    }

    /** The error of the writes in these seconds of an update, and whether only one instance takes writes. */
    @ParameterizedTest
    @CsvSource({
        "timeout, 3, false, PASSED",
        "timeout, 1 2 3 4 5 6, false, PASSED",
        "connection refused or closed, 3, false, FAILED",
        "timeout, 3, true, FAILED"
    })
    void anElectionMayFailWritesForAShortTime(String error, String seconds, boolean hasOneWriter, Verdict verdict) {
        Integer[] failing =
                Stream.of(seconds.split(" ", -1)).map(Integer::valueOf).toArray(Integer[]::new);

        assertThat(update(GROUP)
                        .traffic(
                                tenSeconds(TCP.writing("etcd"), error, failing),
                                writes("db", 0, 0, hasOneWriter),
                                Optional.empty())
                        .verdict()
                        .verdict())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"KILLS_TASK, one-writer", "CUTS_PEERS, split-brain"})
    void aStoreWithOneWriterIsToldWhyItsReplicasDidNotKeepItsWrites(DisturbanceEffect effect, String cause) {
        JobTried result = new TestingRound(Impact.of(Kind.CRASH, effect))
                .group(WITH_PEERS)
                .traffic(tenSeconds(TCP.writing("Redis"), ""), writes("db", 5, 0, true), Optional.empty())
                .verdict();

        assertThat(result.findings())
                .filteredOn(finding -> finding.kind().equals(Finding.CAUSE))
                .map(Finding::id)
                .containsExactly(cause);
    }

    @ParameterizedTest
    @CsvSource({"/tmp/state, answers failed;keeps-data not-shown, false", "'', answers failed, true"})
    void aProgramThatWritesWhenItStopsGetsNoSecondInstance(String path, String claims, boolean isAdvised) {
        Group single = TestingGroups.of(TestingJob.job("{'Name':'g','Count':1," + SERVICE + "}"), 1, "1.6.3");
        DiskRecord disks =
                new DiskRecord(Map.of(), List.of(), false, path.isEmpty() ? Set.of() : Set.of(path), Optional.empty());
        TestingRound round = new TestingRound(Impact.of(Kind.CRASH, DisturbanceEffect.KILLS_TASK))
                .restarted(single, disks)
                .requests(tenSeconds(HTTP, "timeout", 1, 2, 3, 4, 5, 6, 7));

        assertThat(claims(round)).containsExactly(claims.split(";", -1));
        assertThat(Recovery.advisedASecond(round.record())).hasSize(isAdvised ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "5, false"})
    void aReplicaIsStaleOnlyIfItsPrimaryHasTheRecords(int lostByPrimary, boolean isStale) {
        JobTried result = update(GROUP)
                .traffic(tenSeconds(TCP.writing("MySQL"), ""), writes("db", lostByPrimary, 0, false), Optional.empty())
                .traffic(tenSeconds(TCP.loggingIn("MySQL"), ""), writes("db", 5, 0, false), Optional.empty())
                .verdict();

        assertThat(result.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(TestingRound.has(result, "stale-replica")).isEqualTo(isStale);
    }

    @ParameterizedTest
    @CsvSource({"5, true, true", "5, false, false", "0, true, false"})
    void recordsThatAreLostWithoutAFileWereNeverSaved(int lost, boolean sawFiles, boolean isCause) {
        List<DiskRecord.Change> changes = sawFiles ? List.of(new DiskRecord.Change(List.of(), List.of())) : List.of();
        JobTried result = new TestingRound(Impact.of(Kind.CRASH, DisturbanceEffect.KILLS_TASK))
                .group(GROUP, new DiskRecord(Map.of(), changes, false, Set.of(), Optional.empty()))
                .traffic(tenSeconds(TCP.writingOverHttp(), ""), writes("", lost, 0, false), Optional.empty())
                .verdict();

        assertThat(TestingRound.has(result, "unsaved-writes")).isEqualTo(isCause);
    }

    @Test
    void twoMembersThatTakeNoWritesAloneLackAQuorum() {
        Integer[] failing = {1, 2, 3, 4, 5, 6, 7};
        TestingRound round = new TestingRound(Impact.of(Kind.CRASH, DisturbanceEffect.KILLS_TASK))
                .limits(new Limits(
                        Duration.ofSeconds(3),
                        Duration.ZERO,
                        Optional.of(Duration.ofSeconds(5)),
                        Set.of(),
                        false,
                        false))
                .group(WITH_PEERS)
                .traffic(
                        tenSeconds(TCP.writing("etcd"), "timeout", failing),
                        writes("db", 0, 0, false),
                        Optional.empty());

        assertThat(TestingRound.has(round.verdict(), "no-quorum")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fewerAtOnceIsAdvisedOnlyIfNobodyAnswered(boolean isAdvised) {
        Group hasty = TestingGroups.group(SERVICE + ",'ShutdownDelay':1000000000,'Update':{'MaxParallel':2}");
        List<Answered> all = new ArrayList<>(tenSeconds(HTTP, "").all());
        all.add(isAdvised ? Requests.withoutInstance(1) : new Answered("a", 1, Duration.ZERO, "", Optional.of("503")));

        JobTried result = update(hasty)
                .requests(Requests.of(
                        HTTP, all.stream(), 0, Duration.ofSeconds(10).toNanos()))
                .verdict();

        assertThat(result.advice()).hasSize(isAdvised ? 1 : 0);
    }

    private static TestingRound update(Group group) {
        return new TestingRound(UPDATE).group(group);
    }

    private static Optional<Writes> writes(String task, int lost, int notEverywhere, boolean hasOneWriter) {
        return Optional.of(
                new Writes(task, 100, lost, notEverywhere, Optional.empty(), Optional.empty(), false, hasOneWriter));
    }

    private static List<String> claims(TestingRound round) {
        return round.verdict().details().orElseThrow().claims().stream()
                .map(claim -> claim.id() + " " + claim.state())
                .toList();
    }
}
