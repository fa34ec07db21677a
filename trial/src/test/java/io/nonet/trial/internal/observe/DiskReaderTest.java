package io.nonet.trial.internal.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.Resources;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.TestingGroups;
import io.nonet.trial.internal.verdict.DataLoss;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

        assertThat(pushedOut.smaller()).isEmpty();
        assertThat(pushedOut.unseen()).containsOnlyKeys(folder.toString());
        assertThat(pushedOut.withData()).isEmpty();
        assertThat(lossAfterRestart(empty, before).smaller()).containsExactly(folder + "/m0");
    }

    private DataLoss lossAfterRestart(Disk first, Disk before) throws Exception {
        Disk now = look();
        Disk after = new Disk(
                TestingJob.allocation(TestingJob.SECOND, "g", "running", "running"),
                now.storages(),
                now.files(),
                now.cuts());
        return DataLoss.of(Map.of(ALLOCATION.id(), first), List.of(before), List.of(after));
    }

    private Disk look() throws Exception {
        String script = Resources.text(DiskReader.class, "allocations.pl");
        Process perl = new ProcessBuilder(
                        "perl", "-e", script, "--", "files", ALLOCATION.id(), "1", "0", folder.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(perl.getInputStream().readAllBytes(), UTF_8);
        assertThat(perl.waitFor()).as(output).isZero();
        return DiskReader.parse(ALLOCATION, output.lines(), Set.of());
    }
}
