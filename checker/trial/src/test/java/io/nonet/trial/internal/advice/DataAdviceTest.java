package io.nonet.trial.internal.advice;

import static io.nonet.trial.internal.round.TestingDisks.container;
import static io.nonet.trial.internal.round.TestingDisks.disk;
import static io.nonet.trial.internal.round.TestingDisks.replaced;
import static io.nonet.trial.internal.round.TestingDisks.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Advice;
import io.nonet.trial.internal.facts.DataLoss;
import io.nonet.trial.internal.round.Disk.Place;
import io.nonet.trial.internal.round.DiskRecord;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.TestingGroups;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataAdviceTest {
    private static final String TASK = "'Tasks':[{'Name':'db','Driver':'docker'}]";
    private static final Group PLAIN = TestingGroups.group(TASK);
    private static final Group MIGRATES = TestingGroups.group("'EphemeralDisk':{'Sticky':true,'Migrate':true}," + TASK);
    private static final DiskRecord IN_CONTAINER = replaced(container("old", "/db/wal/1 a SYNCED"), container("new"));

    @Test
    void dataInAContainerGetsAVolumeAtItsFolder() {
        assertThat(lines(PLAIN, IN_CONTAINER, true)).contains("volume_mount", "task \"db\"", "destination = \"/db\"");
    }

    @Test
    void instancesShareAVolumeOnlyIfNoneWorksOnItsFiles() {
        DiskRecord uploads = replaced(container("old", "/db/1 a"), container("old", "/db/1 ab"), container("new"));

        assertThat(lines(PLAIN, IN_CONTAINER, true)).contains("per_alloc");
        assertThat(lines(PLAIN, uploads, true)).contains("volume_mount").doesNotContain("per_alloc");
    }

    @Test
    void aDiskThatMovesTakesTheDataOnlyIfNomadStoppedTheInstance() {
        assertThat(lines(MIGRATES, IN_CONTAINER, true)).contains("\"../alloc/data:/db\"");
        assertThat(lines(MIGRATES, IN_CONTAINER, false)).contains("volume_mount");
    }

    @Test
    void aFixedHostNameGoesWhereDockerTakesIt() {
        DiskRecord disks =
                replaced(volume("old", "/mq/old/wal a SYNCED"), volume("new", "/mq/old/wal a", "/mq/new/wal b SYNCED"));

        assertThat(lines(PLAIN, disks, true)).contains("config {", "hostname = \"g-${NOMAD_ALLOC_INDEX}\"");
        assertThat(lines(TestingGroups.group("'Networks':[{'Mode':'bridge'}]," + TASK), disks, true))
                .contains("network {", "hostname = ");
    }

    @Test
    void noLinesKeepAVolumeOfAnotherClient() {
        DiskRecord disks = replaced(volume("old", "/db/wal a"), disk("new", Place.VOLUME, "another"));

        DataAdvice advice = DataAdvice.of(PLAIN, disks, DataLoss.of(disks), true);

        assertThat(advice.advice).isEmpty();
        assertThat(advice.obstacles).hasSize(1);
    }

    @Test
    void whatMayBeDataCountsForATaskThatIsKnownToHaveLostSome() {
        DiskRecord disks = replaced(container("old"), container("old", "/db/dump a"), container("new"));

        assertThat(DataAdvice.of(PLAIN, disks, DataLoss.of(disks), true).advice).isEmpty();
        assertThat(DataAdvice.forTask(PLAIN, disks, "other", true).advice).isEmpty();
        assertThat(DataAdvice.forTask(PLAIN, disks, "db", true).advice)
                .extracting(Advice::stanza)
                .containsExactly("volume");
    }

    /** The volumes of the group and the mounts of its task, and what the advice has. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            VOLUME | 'VolumeMounts':[{'Volume':'state','Destination':'/srv/state'}]                   | volume = "state" destination = "/db"
            VOLUME | 'A':1},{'Name':'backup','VolumeMounts':[{'Volume':'state','Destination':'/in'}]  | task "db" { volume_mount { volume = "state"
            VOLUME | 'A':1                                                                            | volume = "state" destination = "/db"
            'A':1  | 'Config':{'volumes':['/srv/shop:/srv/state']}                                    | volumes = ["/srv/shop:/db"]
            'A':1  | 'Config':{'mount':[{'type':'bind','source':'/srv/shop','target':'/srv/state'}]}  | source = "/srv/shop" target = "/db"
            """)
    void aVolumeThatTheFileHasIsMovedToTheData(String ofGroup, String ofTask, String lines) {
        Group group = withTask(ofGroup, ofTask);

        assertThat(lines(group, IN_CONTAINER, true))
                .containsIgnoringWhitespaces(lines)
                .doesNotContain("type   = \"host\"");
        assertThat(DataAdvice.of(group, IN_CONTAINER, DataLoss.of(IN_CONTAINER), true).wrongMounts)
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Destination':'/etc/shop'",
                "'Destination':'/srv/state','ReadOnly':true",
                "'Destination':'/var/log/shop'"
            })
    void aVolumeForSomethingElseStaysWhereItIs(String mount) {
        assertThat(lines(withTask("VOLUME", "'VolumeMounts':[{'Volume':'state'," + mount + "}]"), IN_CONTAINER, true))
                .contains("volume \"g-data\"");
    }

    @Test
    void aMountIsIdleIfAVolumeOfTheImageTakesAllThatIsWrittenBelowIt() {
        Group group = withTask("VOLUME", "'VolumeMounts':[{'Volume':'state','Destination':'/db'}]");

        assertThat(Stream.of(Place.UNNAMED_VOLUME, Place.VOLUME))
                .map(place -> disk("old", place, "any", "/db/data/wal a"))
                .map(disk -> IdleVolume.in(group, replaced(disk, disk)).size())
                .containsExactly(1, 0);
    }

    private static Group withTask(String ofGroup, String ofTask) {
        return TestingGroups.group(
                ofGroup.replace("VOLUME", "'Volumes':{'state':{'Name':'state','Type':'host','Source':'state'}}")
                        + ",'Tasks':[{'Name':'db','Driver':'docker'," + ofTask + "}]");
    }

    private static String lines(Group group, DiskRecord disks, boolean wasStopped) {
        List<Advice> advice = DataAdvice.of(group, disks, DataLoss.of(disks), wasStopped).advice;
        assertThat(advice).hasSize(1);
        return advice.get(0).lines();
    }
}
