package io.nonet.trial.internal.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.support.internal.Resources;
import io.nonet.trial.internal.facts.DataLoss;
import io.nonet.trial.internal.facts.FileFate;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.Disk.Sign;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.TestingGroups;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the real script, on a folder of this computer. */
class DiskReaderTest {
    private static final Allocation ALLOCATION = TestingJob.allocation(TestingJob.FIRST, "g", "running", "running");

    @TempDir
    private Path folder;

    @Test
    void looksOnlyAtTheClientsPathsThatATaskNames() {
        Group group = TestingGroups.group("""
                'Tasks':[{'Driver':'raw_exec','Config':{'command':'/usr/bin/db','args':['--dir=/srv/db','/var/log/db','http://a/b']},
                'Env':{'A':'${NOMAD_ALLOC_DIR}/data','B':'/var/lib/nomad/x','C':'/var/tmp/q/$NAME'}},
                {'Driver':'exec','Env':{'A':'/data'}}]""");

        assertThat(DiskReader.hostPaths(group)).containsExactly("/srv/db", "/var/tmp/q");
    }

    @Test
    void readsWhatWasWrittenSinceTheStart() throws Exception {
        Files.writeString(folder.resolve("tab\there"), "abc");
        Files.setLastModifiedTime(Files.writeString(folder.resolve("old"), "x"), FileTime.fromMillis(0));

        Disk disk = look();

        assertThat(disk.files().values())
                .extracting(Disk.File::path, Disk.File::size)
                .containsExactly(tuple(folder + "/tab?here", 3L));
        assertThat(disk.cuts()).isEmpty();
    }

    @Test
    void filesThatNewOnesPushOutOfSightAreNotLostAndThoseInSightAre() throws Exception {
        Files.createDirectory(folder.resolve("deep"));
        Disk empty = look();
        for (int i = 0; i < 2100; i++) {
            Files.writeString(folder.resolve((i < 1000 ? "m" : "deep/m") + i), "x");
        }
        Disk before = look();
        for (int i = 0; i < 1100; i++) {
            Files.writeString(folder.resolve("a" + i), "x");
        }

        DataLoss pushedOut = lossAfterRestart(empty, before);
        Files.delete(folder.resolve("m0"));

        assertThat(pushedOut.files(FileFate.SHRUNK, FileFate.NOT_USED)).isEmpty();
        assertThat(pushedOut.unseen()).containsOnlyKeys(folder.toString());
        assertThat(pushedOut.withData()).isEmpty();
        assertThat(lossAfterRestart(empty, before).outcomes())
                .extracting(outcome -> outcome.file().path())
                .contains(folder + "/m0")
                .doesNotContain(folder + "/deep/m1000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.1 - - [01/Feb/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 | LOG
            2026-02-01 10:00:00.123 [info] <0.1.0> started                | LOG
            {"level":"warn","msg":"slow"}                                 | LOG
            {"at":"2026-02-01T10:00:00Z","order":7}                       | DATED
            {"order":7,"state":"error"}                                   |
            order\1\2 10:00:00 INFO                                       | BINARY
            """)
    void tellsALogByItsLines(String line, Sign sign) throws Exception {
        Files.writeString(folder.resolve("file"), (line + "\n\tat a stack trace\n").repeat(3));

        assertThat(look().files().get(folder + "/file").signs())
                .containsExactlyElementsOf(Stream.ofNullable(sign).toList());
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the script of the nodes reads /proc")
    void seesWhatATaskDoesWithItsFilesAndReadsThemUnnoticed() throws Exception {
        for (String name : List.of("untouched", "held")) {
            Files.writeString(folder.resolve(name), "x");
        }
        Object accessed = Files.getAttribute(folder.resolve("untouched"), "lastAccessTime");
        String program =
                "use Fcntl; open H, '<', 'held'; open A, '>>', 'appended'; sysopen S, 'synced', O_CREAT | O_WRONLY | O_SYNC;"
                        + " syswrite STDOUT, 'r'; <STDIN>";
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", "perl -e \"$0\"; true", program).directory(folder.toFile());
        builder.environment().putAll(Map.of("NOMAD_ALLOC_ID", ALLOCATION.id(), "NOMAD_TASK_NAME", "db"));
        Process task = builder.start();
        Disk disk;
        try {
            assertThat(task.getInputStream().read()).isEqualTo('r');
            disk = look();
        } finally {
            task.getOutputStream().close();
            task.waitFor();
        }

        assertThat(disk.shells()).containsExactly("db");
        assertThat(disk.files().values())
                .extracting(
                        Disk.File::task,
                        file -> file.has(Sign.HELD),
                        file -> file.has(Sign.OPEN),
                        file -> file.has(Sign.SYNCED))
                .as("appended, held, synced, untouched")
                .containsExactly(
                        tuple("db", true, true, false),
                        tuple("db", true, false, false),
                        tuple("db", true, true, true),
                        tuple("main", false, false, false));
        assertThat(Files.getAttribute(folder.resolve("untouched"), "lastAccessTime"))
                .isEqualTo(accessed);
    }

    private DataLoss lossAfterRestart(Disk first, Disk before) throws Exception {
        Disk now = look();
        Disk after = new Disk(
                TestingJob.allocation(TestingJob.SECOND, "g", "running", "running"),
                now.storages(),
                now.files(),
                now.cuts(),
                Map.of(),
                Set.of(),
                Set.of(),
                List.of(),
                List.of(),
                List.of());
        return DataLoss.of(new DiskRecord(
                Map.of(ALLOCATION.id(), first),
                List.of(new DiskRecord.Change(List.of(before), List.of(after))),
                true,
                Set.of(),
                Optional.empty()));
    }

    private Disk look() throws Exception {
        String script = Resources.text(DiskReader.class, "allocations.pl");
        Process perl = new ProcessBuilder(
                        "perl", "-e", script, "--", "files", ALLOCATION.id(), "1", "0", "0", folder.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(perl.getInputStream().readAllBytes(), UTF_8);
        assertThat(perl.waitFor()).as(output).isZero();
        return DiskReader.parse(ALLOCATION, output.lines(), Set.of(), "main");
    }
}
