package io.nonet.trial.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Disk;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.ExampleRound;
import io.nonet.trial.internal.round.ExampleRound.Flag;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.TestingDisks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One instance, a volume, and Traefik's tags. */
class TypicalJobTest {
    @ParameterizedTest
    @CsvSource({"1, true, PASSED", "1, false, FAILED", "2, true, FAILED"})
    void recoveryExcusesOnlyASingleInstance(int count, boolean recovery, Verdict expected) {
        assertThat(drain(count).with(Flag.RECOVERY, recovery).verdict().verdict())
                .isEqualTo(expected);
    }

    @Test
    void recoveryExcusesNothingButDowntime() {
        assertThat(List.of(
                        drain(1).lostWrites(5),
                        drain(1).with(Flag.UNHEALTHY),
                        drain(1).with(Flag.STILL_FAILING),
                        drain(1).maxOutage(3)))
                .map(round -> round.with(Flag.RECOVERY).verdict().verdict())
                .containsOnly(Verdict.FAILED);
    }

    @ParameterizedTest
    @CsvSource({
        "/var/lib/radicale/collections, FAILED",
        "/root/.local/share/app, FAILED",
        "/var/lib/nginx/body, INCONCLUSIVE",
        "/var/cache/app, INCONCLUSIVE",
        "/tmp/app, INCONCLUSIVE",
        "/app/logs, INCONCLUSIVE"
    })
    void anEmptyVolumeFailsOnlyBesideAFolderForData(String created, Verdict expected) {
        JobTried result = drain(1).disks(TestingDisks.withEmptyVolume(created))
                .with(Flag.RECOVERY)
                .verdict();

        assertThat(withGaps(result)).isEqualTo(expected);
        assertThat(result.advice()).as("a guess is no instruction").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"traefik.enable=true, 20s", "traefik.enable=false, 5s", "web, 5s"})
    void theDelayOutlastsTraefiksPolling(String tag, String delay) {
        JobTried result = drain(2).group(ExampleRound.WEB.replace("'Name'", "'Tags':['" + tag + "'],'Name'"))
                .verdict();

        assertThat(result.advice()).anyMatch(change -> change.lines().contains("shutdown_delay = \"" + delay));
    }

    @Test
    void anAddressInTheEnvironmentGetsNoNoop() {
        JobTried result = drain(2).group(
                        "'Tasks':[{'Name':'t','Templates':[{'EmbeddedTmpl':'{{ service `db` }}','Envvars':true}]}]")
                .events("t Restart Signaled=Template re-rendered")
                .verdict();

        assertThat(FindingType.ADDRESS_IN_ENV.isIn(result)).isTrue();
        assertThat(result.toString()).doesNotContain("noop");
    }

    @Test
    void aCrashGetsItsCauseAndNoRetry() {
        JobTried result = new ExampleRound(Kind.GRACEFUL, DisturbanceEffect.UPDATES)
                .failing(3, 3.05)
                .events("t Terminated=OOM Killed")
                .verdict();

        assertThat(FindingType.RETRY.isIn(result)).isFalse();
        assertThat(result.advice().get(0).lines()).contains("memory = 600");
    }

    @Test
    void aTaskInALoopHasNotComeBack() {
        JobTried result = drain(1).with(Flag.RECOVERY)
                .saw(new JobObservation.Looping("g", "t"))
                .verdict();

        assertThat(result.verdict()).isEqualTo(Verdict.FAILED);
        assertThat(result.details().orElseThrow().singles())
                .map(JobTried.Single::cameBack)
                .containsExactly(false);
    }

    @Test
    void whatOneTaskHasKeptDoesNotExcuseTheEmptyVolumeOfAnother() {
        Disk kept = TestingDisks.volume("old", "/db/data.db rows OPEN");
        Disk both = new Disk(
                kept.allocation(),
                Set.of("volume"),
                kept.files(),
                List.of(),
                Map.of(),
                Set.of(),
                Set.of(),
                List.of(new Disk.Folder("t", "/data")),
                List.of(),
                List.of());

        assertThat(List.of(kept, both))
                .map(disk -> withGaps(drain(1).disks(TestingDisks.replaced(disk, disk))
                        .with(Flag.RECOVERY)
                        .verdict()))
                .containsExactly(Verdict.PASSED, Verdict.INCONCLUSIVE);
    }

    @ParameterizedTest
    @CsvSource({
        "t, empty, PASSED",
        "t, unmounted, PASSED",
        "app, empty, INCONCLUSIVE",
        "app, unmounted, INCONCLUSIVE",
        "app, missed, FAILED"
    })
    void recordsSpeakOnlyForTheVolumesOfTheirOwnTask(String task, String volume, Verdict expected) {
        List<Disk.Folder> data = List.of(new Disk.Folder(task, "/data"));
        boolean isMounted = !volume.equals("unmounted");
        Disk disk = new Disk(
                TestingDisks.container("old").allocation(),
                Set.of(),
                Map.of(),
                List.of(),
                Map.of(),
                Set.of(),
                isMounted ? Set.of() : Set.of("/data"),
                isMounted ? data : List.of(),
                volume.equals("missed") ? List.of(new Disk.Folder(task, "/srv/db")) : List.of(),
                isMounted ? List.of() : data);

        JobTried result = drain(1).group("'Tasks':[{'Name':'t'},{'Name':'app'}]")
                .lostWrites(0)
                .disks(TestingDisks.replaced(disk, disk))
                .with(Flag.RECOVERY)
                .verdict();

        assertThat(withGaps(result)).isEqualTo(expected);
    }

    @Test
    void aCheckRestartOutlastsARestartWithTheIntervalThatIsAdvised() {
        JobTried result = drain(1).group(
                        "'Services':[{'Name':'web','Checks':[{'Type':'http','Interval':30000000000}]}]")
                .saw(new JobObservation.Hung("g", "t", Duration.ofSeconds(9), false, false, Optional.empty()))
                .verdict();

        assertThat(result.advice())
                .anySatisfy(change -> assertThat(change.lines()).contains("interval = \"2s\"", "limit = 18"));
    }

    @ParameterizedTest
    @CsvSource({"a mount /srv, b mount /srv, true", "mount /shared, mount /shared, false"})
    void anEmptyVolumeIsStrandedIfItsInstanceMovesWithoutIt(String before, String after, boolean isStranded) {
        Function<String, Disk> on = storage -> new Disk(
                TestingDisks.container("old").allocation(),
                Set.of(storage),
                Map.of(),
                List.of(),
                Map.of(),
                Set.of(),
                Set.of(),
                List.of(new Disk.Folder("t", "/data")),
                List.of(),
                List.of());

        assertThat(FindingType.STRANDED_VOLUME.isIn(
                        drain(1).disks(TestingDisks.replaced(on.apply(before), on.apply(after)))
                                .verdict()))
                .isEqualTo(isStranded);
    }

    @Test
    void aVolumeComesWithoutACanaryAndWithTheHostNameThatItsFilesNeed() {
        Function<String, Disk> named =
                host -> TestingDisks.container(host, "/var/db/" + host + "/data.db rows OPEN SYNCED");
        JobTried result = drain(1).group("'Update':{'Canary':1}")
                .disks(TestingDisks.replaced(named.apply("0123456789ab"), TestingDisks.container("ba9876543210")))
                .verdict();

        assertThat(result.advice().toString()).containsIgnoringWhitespaces("volume_mount", "canary = 0", "hostname =");
    }

    private static Verdict withGaps(JobTried result) {
        return FindingType.verdict(result.verdict(), result.findings());
    }

    private static ExampleRound drain(int count) {
        return new ExampleRound(Kind.GRACEFUL, DisturbanceEffect.DRAINS)
                .job("service", count)
                .events("t Started")
                .failing(1, 9);
    }
}
