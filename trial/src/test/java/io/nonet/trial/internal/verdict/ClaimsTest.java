package io.nonet.trial.internal.verdict;

import static io.nonet.trial.internal.verdict.TestingRound.tenSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.round.Trait;
import io.nonet.trial.internal.round.Writes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What makes a yes, in rounds that are made up. */
class ClaimsTest {
    private static final String SERVICE = "'Services':[{'Name':'web','PortLabel':'http','Checks':[{'Type':'http'}]}]";
    private static final Group GROUP =
            TestingGroups.group(SERVICE + ",'ShutdownDelay':1,'Tasks':[{'Name':'db','Driver':'docker'}]");
    private static final Group WITH_PEERS = TestingGroups.group(
            SERVICE + ",'Tasks':[{'Name':'db','Driver':'docker','Env':{'JOIN':'web.service.consul'}}]");
    private static final ServiceProbe HTTP = TestingGroups.probe("{'Type':'http'}");
    private static final ServiceProbe TCP = TestingGroups.probe("{'Type':'tcp'}");
    private static final Impact UPDATE = Impact.of(Kind.GRACEFUL, Trait.UPDATES);
    private static final DiskRecord LOST_FILES =
            TestingDisks.replaced(TestingDisks.container("old", "/db/wal a SYNCED"), TestingDisks.container("new"));

    @Test
    void onlyAnAnswerShowsThatAJobAnswers() {
        assertThat(claims(update(GROUP).requests(tenSeconds(HTTP, "")))).containsExactly("answers shown");
        assertThat(claims(update(GROUP).requests(tenSeconds(TCP, "")))).containsExactly("answers not-shown");
        assertThat(claims(update(GROUP).requests(tenSeconds(HTTP, "503", 3)))).containsExactly("answers failed");
    }

    @Test
    void aStoreThatGotNoWritesDoesNotPassOnConnections() {
        TestingRound round = update(GROUP).traffic(tenSeconds(TCP, ""), Optional.empty(), Optional.of("login refused"));

        assertThat(round.verdict().verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(claims(round)).containsExactly("answers not-shown", "keeps-data not-shown");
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
                plain.allocation(), plain.storages(), Map.of(), List.of(), Map.of(), Set.of(), Set.of("/uploads"));
        TestingRound round = new TestingRound(UPDATE)
                .group(GROUP, TestingDisks.replaced(disk, TestingDisks.container("new")))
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
