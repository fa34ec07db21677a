package io.nonet.trial.internal.facts;

import static io.nonet.trial.internal.round.TestingDisks.container;
import static io.nonet.trial.internal.round.TestingDisks.disk;
import static io.nonet.trial.internal.round.TestingDisks.replaced;
import static io.nonet.trial.internal.round.TestingDisks.volume;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nonet.observe.Finding;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.Disk.File;
import io.nonet.trial.internal.round.Disk.Place;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.ExampleRound;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataLossTest {

    /** The content of a file at the instance's start, before the disturbance, and in the replacement; empty if it is not there. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            DATA,      alloc/data/orders,       '',              ,  ab, a,  LEFT_BEHIND
            DATA,      alloc/data/journal.log,  '',             a,  ab,  ,  LEFT_BEHIND
            DATA,      alloc/data/counter,      '',             1,  2,   ,  LEFT_BEHIND
            DATA,      alloc/data/orders,       DATED,          a,  ab,  ,  LEFT_BEHIND
            VOLUME,    /srv/db/base,            '',             a,  a,  b,  LEFT_BEHIND
            LOCAL,     local/orders,            OPEN,           a,  ab,  ,  LEFT_BEHIND
            LOCAL,     local/shop.sqlite,       SYNCED,         1,  2,  3,  LEFT_BEHIND
            HOST_PATH, /var/tmp/shop/orders,    '',             a,  ab,  ,  LEFT_BEHIND
            OTHER,     /db/pg_wal/0001,         OPEN BINARY,    a,  a,  b,  LEFT_BEHIND
            OTHER,     /tmp/logs/t-0/00.log,    OPEN BINARY,    a,  ab,  ,  LEFT_BEHIND
            OTHER,     /tmp/cache/state.log,    SYNCED,         1,  2,  3,  LEFT_BEHIND
            UNNAMED_VOLUME, /data/heap,         MAPPED BINARY,  a,  a,  b,  LEFT_BEHIND
            DATA,      alloc/data/settings,     '',             a,  a,  b,  MAYBE_LEFT_BEHIND
            DATA,      alloc/data/1767.profile, AT_STOP,         ,  a,   ,  MAYBE_LEFT_BEHIND
            OTHER,     /tmp/state,              AT_STOP,         ,  a,   ,  MAYBE_LEFT_BEHIND
            LOCAL,     local/heartbeat,         '',             1,  2,  3,  MAYBE_LEFT_BEHIND
            OTHER,     /app/uploads/7,          BINARY,          ,  a,   ,  MAYBE_LEFT_BEHIND
            OTHER,     /proxy/counters,         MAPPED BINARY,  1,  2,  3,  MAYBE_LEFT_BEHIND
            OTHER,     /app/unused-database,    OPEN BINARY,    a,  a,  a,  MAYBE_LEFT_BEHIND
            VOLUME,    /srv/events,             OPEN DATED,     a,  ab,  ,  MAYBE_LEFT_BEHIND
            VOLUME,    /srv/requests,           OPEN LOG,       a,  ab,  ,  NO_DATA
            VOLUME,    /srv/broker.log,         OPEN SYNCED LOG, a, ab,  ,  NO_DATA
            VOLUME,    /srv/server.log,         OPEN DATED,     a,  ab,  ,  NO_DATA
            VOLUME,    /srv/access.log,         OPEN,           a,  ab,  ,  NO_DATA
            DATA,      alloc/data/cache/7.png,  BINARY,          ,  a,   ,  NO_DATA
            OTHER,     /app/__pycache__/a.pyc,  BINARY,          ,  a,   ,  NO_DATA
            LOCAL,     local/app.log,           '',             a,  ab, a,  NO_DATA
            HOST_PATH, /var/tmp/shop/shop.log,  '',             a,  ab,  ,  NO_DATA
            DATA,      alloc/data/orders,       '',              ,  ab, ab,
            OTHER,     /app/compiled,           READ BINARY,     ,  ab, ab,
            LOCAL,     local/settings,          '',             a,  a,  b,
            DATA,      alloc/data/server.pid,   OPEN,            ,  1,   ,
            OTHER,     /tmp/hsperfdata_app/1,   MAPPED BINARY,  1,  2,  3,
            """)
    void tellsDataFromOtherFiles(
            Place place, String path, String signs, String atStart, String before, String after, FileFate fate) {
        DataLoss loss = DataLoss.of(replaced(
                with("old", place, path, atStart, ""),
                with("old", place, path, before, signs),
                with("new", place, path, after, "")));

        assertThat(loss.outcomes().stream().map(FileOutcome::fate))
                .isEqualTo(Stream.ofNullable(fate).toList());
    }

    @Test
    void theRestOfADataFolderBelongsToItsLiveFile() {
        DataLoss loss = DataLoss.of(replaced(
                container("old", "/db/wal/1 a OPEN BINARY", "/db/control b", "/db/trace c LOG", "/app/settings d"),
                container("new")));

        assertThat(loss.data()).extracting(File::path).containsExactly("/db/wal/1", "/db/control");
    }

    @Test
    void aFileThatIsMadeAgainUnderAnotherNameIsNotMissed() {
        DataLoss loss = DataLoss.of(
                replaced(container("old"), container("old", "/app/x1 code"), container("new", "/app/x2 code")));

        assertThat(loss.outcomes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            /tmp/uploads,    30, true,  LEFT_BEHIND
            /app/uploads,    30, true,  LEFT_BEHIND
            /var/cache/app,  30, true,  MAYBE_LEFT_BEHIND
            /tmp/sessions,   30, false, MAYBE_LEFT_BEHIND
            /app/__pycache__, 30, false, NO_DATA
            /tmp/uploads,    3,  true,  NO_DATA
            """)
    void filesThatRequestsLeaveCountWhereverTheyLie(String folder, int files, boolean getsWrites, FileFate fate) {
        String[] pile = IntStream.range(0, files)
                .mapToObj(i -> folder + "/" + i + " a" + i)
                .toArray(String[]::new);
        DiskRecord disks = replaced(container("old"), container("old", pile), container("new"));

        assertThat(DataLoss.of(disks, file -> false, getsWrites).outcomes())
                .hasSize(files)
                .map(FileOutcome::fate)
                .containsOnly(fate);
    }

    @Test
    void aLostLogIsOnlyNoted() {
        DiskRecord loss =
                replaced(container("old"), container("old", "/app/requests.log ab OPEN LOG"), container("new"));

        assertThat(round(loss).verdict().findings())
                .extracting(Finding::kind, Finding::id)
                .containsExactly(tuple(Finding.NOTE, "other-files"));
    }

    @Test
    void losingWhatMayBeDataIsAGapAndNoFailure() {
        DiskRecord loss = replaced(container("old"), container("old", "/app/upload a"), container("new"));

        assertThat(restarted(loss)).singleElement().satisfies(gap -> {
            assertThat(gap.id()).isEqualTo("data-not-checked");
            assertThat(gap.text()).contains("/app/upload");
        });
        assertThat(DataLoss.of(loss).withData()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            ab INHERITED HELD,     true
            ab INHERITED READ,     true
            abc INHERITED WRITTEN, true
            abc INHERITED,         false
            xy INHERITED WRITTEN,  false
            xyz HELD READ WRITTEN, false
            """)
    void aReplacementHasItsDataOnlyIfItTookUpTheOldFile(String after, boolean hasIt) {
        DiskRecord loss = replaced(volume("old", "/db/orders ab"), volume("new", "/db/orders " + after));

        assertThat(DataLoss.of(loss).withData().stream()).isEqualTo(hasIt ? List.of(true) : List.of());
        assertThat(restarted(loss)).map(Finding::id).isEqualTo(hasIt ? List.of() : List.of("data-not-checked"));
    }

    private static List<Finding> restarted(DiskRecord disks) {
        return round(disks).events("t Started").verdict().findings().stream()
                .filter(Findings::isGapOfData)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"/mq/node@old/wal, /mq/node@new/wal, NAMED_AFTER_HOST", "/mq/17/wal, /mq/42/wal, NOT_USED"})
    void aNewDatabaseBesideTheOldOneFailsThoughTheSettingsWereRead(String old, String fresh, FileFate fate) {
        DiskRecord loss = replaced(
                volume("old", old + " ab OPEN BINARY", "/mq/cookie c"),
                volume("new", old + " ab INHERITED", fresh + " x OPEN BINARY", "/mq/cookie c INHERITED READ"));

        assertThat(DataLoss.of(loss).files(fate)).extracting(File::path).containsExactly(old);
        assertThat(failures(loss)).containsExactly("data-not-used");
        assertThat(DataLoss.of(loss).withData()).contains(false);
    }

    @Test
    void theNextSegmentOfAJournalIsNoNewDatabase() {
        DiskRecord loss = replaced(
                volume("old", "/db/wal/1 ab OPEN BINARY"),
                volume("new", "/db/wal/1 ab INHERITED", "/db/wal/2 x OPEN BINARY"));

        assertThat(failures(loss)).isEmpty();
    }

    @Test
    void aFileThatIsGoneIsAFailureUnlessOtherDataTookItsPlace() {
        Disk before = volume("old", "/db/wal ab OPEN BINARY", "/db/table a BINARY");
        DiskRecord wiped = replaced(before, volume("new", "/db/table a", "/db/trace a LOG"));
        DiskRecord compacted = replaced(before, volume("new", "/db/snapshot abc BINARY"));
        DataLoss checkpointed = DataLoss.of(replaced(before, volume("new", "/db/table abc INHERITED HELD")));

        assertThat(failures(wiped)).containsExactly("data-shrunk");
        assertThat(failures(compacted)).isEmpty();
        assertThat(DataLoss.of(compacted).withData()).isEmpty();
        assertThat(checkpointed.withData()).contains(true);
    }

    @Test
    void aProcessThatWentOnHasItsData() {
        Disk disk = volume("old", "/db/orders ab");

        assertThat(DataLoss.of(replaced(disk, disk)).withData()).contains(true);
    }

    @Test
    void anIgnoredFileMakesNoDataOfItsNeighbours() {
        DiskRecord disks = replaced(container("old", "/db/wal a SYNCED", "/db/control b"), container("new"));

        assertThat(DataLoss.of(disks, file -> file.path().equals("/db/wal"), false)
                        .data())
                .isEmpty();
    }

    @Test
    void onlyTheUsersCheckMakesLostDataANote() {
        DiskRecord loss = replaced(container("old", "/db/wal a SYNCED"), container("new"));

        assertThat(failures(loss)).containsExactly("data-left-behind");
        assertThat(round(loss).check(".", ".").verdict().findings())
                .extracting(Finding::kind)
                .containsExactly(Finding.NOTE);
    }

    private static ExampleRound round(DiskRecord disks) {
        return new ExampleRound(Kind.CRASH).disks(disks);
    }

    private static List<String> failures(DiskRecord loss) {
        return round(loss).verdict().findings().stream()
                .filter(finding -> finding.kind().equals(Finding.FAILURE))
                .map(Finding::id)
                .toList();
    }

    private static Disk with(String id, Place place, String path, @Nullable String content, String signs) {
        return content == null ? disk(id, place, id) : disk(id, place, id, path + " " + content + " " + signs);
    }
}
