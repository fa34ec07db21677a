package io.nonet.cli.internal.trial;

import static io.nonet.trial.testing.TestingTrials.DRAIN;
import static io.nonet.trial.testing.TestingTrials.JOB;
import static io.nonet.trial.testing.TestingTrials.KILL;
import static io.nonet.trial.testing.TestingTrials.SURVIVES;
import static io.nonet.trial.testing.TestingTrials.drainNeeds;
import static io.nonet.trial.testing.TestingTrials.fails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.Pipeline;
import io.nonet.pipeline.internal.Pipeline.Mending;
import io.nonet.pipeline.internal.fix.FixedFiles;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.trial.internal.fix.Fix;
import io.nonet.trial.internal.git.Git;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialRequest;
import io.nonet.trial.testing.TestingTrials;
import io.nonet.trial.testing.TestingTrials.Fared;
import io.nonet.trial.testing.TestingTrials.World;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code --fix} prints and writes. */
class FixRunnerTest {
    private final TestingTerminal terminal = TestingTerminal.plain();
    private final TestingTrials trials = new TestingTrials();

    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void writeTheJob() throws IOException {
        folder = folder.toRealPath();
        file = Files.writeString(folder.resolve("web.nomad"), JOB);
    }

    @Test
    void printsOnlyADiffAndLeavesTheFileAlone() throws Exception {
        assertThat(run(false, false, drainNeeds(List.of("delay"), "delay"), JobFile.read(file)))
                .isEqualTo(ExitCode.FAILED);

        assertThat(file).hasContent(JOB);
        assertThat(terminal.printed()).startsWith("--- a/web.nomad\n");
        apply(terminal.printed());
        assertThat(file).hasContent(JOB.replace("count = 1\n", "count = 1\n    delay = 1\n"));
        assertThat(trials.done).containsExactly(KILL + " " + DRAIN, DRAIN, KILL + " " + DRAIN);
    }

    @Test
    void dropsAChangeThatIsNotMissed() {
        JsonNode fix = fix(drainNeeds(List.of("delay"), "idle", "delay"));

        assertThat(kept(fix)).containsExactly("delay");
        assertThat(fix.path("diff").asText()).doesNotContain("idle");
    }

    @Test
    void aSurvivorThatNeedsAutoRevertIsNotCalledLucky() {
        JsonNode fix = fix((text, any) -> !text.contains("max_parallel")
                ? fails("max_parallel", "auto_revert")
                : text.contains("auto_revert") ? SURVIVES : new Fared(Verdict.PASSED, "", 0, List.of("auto_revert")));

        assertThat(fix.at("/changes/1/reason").asText()).contains("without it: survived, but needs auto_revert.");
    }

    @Test
    void keepsNothingAndSaysSoIfNothingHelps() {
        JsonNode fix = fix(drainNeeds(List.of("magic"), "delay"));

        assertThat(kept(fix)).isEmpty();
        assertThat(fix.path("diff").asText()).isEmpty();
        assertThat(fix.path("after").isNull()).isTrue();
        assertThat(fix.at("/notMended/0").asText()).startsWith(DRAIN);
    }

    @Test
    void mendsWhatAChangeHasBroken() {
        JsonNode fix = fix((text, disturbance) -> disturbance.equals(DRAIN)
                ? (text.contains("twin") ? SURVIVES : fails("twin"))
                : (text.contains("twin") && !text.contains("delay") ? fails("delay") : SURVIVES));

        assertThat(kept(fix)).containsExactly("twin", "delay");
        assertThat(fix.at("/after/survived").asBoolean()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"outage, 14, 0", "outage, 4, 1", "writes-lost, 4, 0"})
    void keepsAChangeForAJobThatStillFailsOnlyIfItIsClearlyBetter(String failure, int seconds, int kept) {
        JsonNode fix = fix((text, any) ->
                text.contains("delay") ? new Fared(Verdict.FAILED, failure, seconds, List.of()) : fails("delay"));

        assertThat(kept(fix)).hasSize(kept);
        assertThat(fix.path("notMended")).hasSize(2);
    }

    @Test
    void isNoPassIfTheSameCopyHasFailedBefore() {
        World fickle = (text, disturbance) -> !text.contains("delay")
                ? (disturbance.equals(DRAIN) ? fails("delay") : SURVIVES)
                : trials.done.size() == 2 ? new Fared(Verdict.FAILED, "outage", 1, List.of()) : SURVIVES;

        assertThat(run(true, false, fickle, JobFile.read(file))).isEqualTo(ExitCode.INCONCLUSIVE);
    }

    @Test
    void givesOnlyAdviceForAVariableForJsonAndForStandardInput() throws IOException {
        Files.writeString(file, JOB.replace("count = 1", "delay = var.delay"));
        Path json = Files.writeString(folder.resolve("api.json"), "{\"ID\": \"api\"}");
        JobFile input = JobFile.read("standard input", new ByteArrayInputStream(JOB.getBytes(UTF_8)), folder);

        assertThat(run(true, false, (text, any) -> fails("delay"), JobFile.read(file), JobFile.read(json), input))
                .isEqualTo(ExitCode.FAILED);

        assertThat(trials.done).hasSize(1);
        assertThat(terminal.printed()).isEmpty();
        assertThat(terminal.said()).contains("line 3 comes from a variable", "is in JSON", "from standard input");
    }

    @Test
    void hasOneDiffForSeveralFiles() throws IOException {
        Path other =
                Files.writeString(Files.createDirectory(folder.resolve("b")).resolve("api.nomad"), JOB);

        run(false, false, drainNeeds(List.of("delay"), "delay"), JobFile.read(file), JobFile.read(other));

        assertThat(terminal.printed())
                .containsSubsequence("+++ b/web.nomad", "+    delay", "+++ b/b/api.nomad", "+    delay");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesThroughALinkAndKeepsModeAndByteOrderMark(boolean hasMark) throws IOException {
        String text = (hasMark ? "\uFEFF" : "") + "# caf\u00e9\n" + JOB;
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(folder.resolve("link.nomad"), file);

        assertThat(run(true, false, drainNeeds(List.of("delay"), "delay"), JobFile.read(link)))
                .isEqualTo(ExitCode.OK);

        assertThat(link).isSymbolicLink();
        assertThat(file)
                .hasBinaryContent(text.replace("= 1\n", "= 1\n    delay = 1\n").getBytes(UTF_8));
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("web.nomad", "link.nomad");
    }

    @Test
    void doesNotWriteAFileThatHasChangedMeanwhile() {
        World edits = (text, any) -> {
            try {
                Files.writeString(file, JOB + "# mine\n");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return text.contains("delay") ? SURVIVES : fails("delay");
        };

        assertThat(run(true, false, edits, JobFile.read(file))).isEqualTo(ExitCode.USAGE);

        assertThat(file).hasContent(JOB + "# mine\n");
        assertThat(terminal.said()).contains("has changed since the trial began");
        assertThat(terminal.printed()).contains("+    delay = 1");
    }

    @Test
    void mendsAJobOfAConfigurationInAnotherFolder() throws IOException {
        TestingCliRepository repository = new TestingCliRepository(folder);
        repository.write("sub/nonet.yaml", "jobs: {web: {files: web.nomad, against: drained-client}}");
        repository.write("sub/web.nomad", JOB);
        Repository jobs = repository.open("--config", "sub/nonet.yaml");
        World world = drainNeeds(List.of("delay"), "delay");

        try (Pipeline pipeline = new Pipeline(jobs, jobs.frontend())) {
            runner(jobs.host().folder(), false, false)
                    .run(new Mending(pipeline.mendOne().request(), copy -> trials.run(world, copy)));
        }

        apply(terminal.printed());
        assertThat(folder.resolve("sub/web.nomad")).content().contains("delay = 1");
        assertThat(file).hasContent(JOB);
        assertThat(terminal.said()).contains("sub/web.nomad");
    }

    /** The first, both changes, and then each is left out. */
    @ParameterizedTest
    @CsvSource({"1, ''", "2, delay idle", "3, delay idle"})
    void anInterruptPrintsTheBestDiffSoFarAndWritesNothing(int finishedTrials, String changes) {
        World world = drainNeeds(List.of("delay"), "delay", "idle");
        List<JobFile> files = List.of(JobFile.read(file));
        TrialRequest request = new TrialRequest.Builder(files)
                .selection(Selection.parse(DRAIN))
                .build();
        Fix fix = new Fix(
                request,
                Map.of(),
                copy -> {
                    if (trials.done.size() == finishedTrials) {
                        throw new CancellationException();
                    }
                    return trials.run(world, copy);
                },
                line -> {});
        assertThatThrownBy(fix::search).isInstanceOf(CancellationException.class);

        runner(folder, true, false).interrupted(fix, new FixedFiles(files, true));

        assertThat(terminal.printed()
                        .lines()
                        .filter(line -> line.startsWith("+ "))
                        .map(line -> line.replaceAll("[^a-z]", "")))
                .containsExactlyInAnyOrderElementsOf(changes.isEmpty() ? List.of() : List.of(changes.split(" ", -1)));
        assertThat(file).hasContent(JOB);
    }

    private static List<String> kept(JsonNode fix) {
        return fix.path("changes")
                .valueStream()
                .filter(change -> change.path("kept").asBoolean())
                .map(change -> change.path("stanza").asText())
                .toList();
    }

    private JsonNode fix(World world) {
        assertThat(run(false, true, world, JobFile.read(file))).isEqualTo(ExitCode.FAILED);
        try {
            JsonNode json = new ObjectMapper().readTree(terminal.printed());
            assertThat(json.path("result").asText()).isEqualTo("not survived");
            return json.path("fix");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int run(boolean writes, boolean json, World world, JobFile... files) {
        TrialRequest request = new TrialRequest.Builder(List.of(files))
                .selection(Selection.parse(KILL + "," + DRAIN))
                .build();
        return runner(folder, writes, json).run(new Mending(request, copy -> trials.run(world, copy)));
    }

    private FixRunner runner(Path ofJobs, boolean writes, boolean json) {
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
        return new FixRunner(
                context,
                ofJobs,
                writes,
                false,
                json ? Optional.of("web.nomad") : Optional.empty(),
                new TryLine(List.of("web.nomad"), Settings.NONE));
    }

    private void apply(String diff) throws IOException {
        Path patch = Files.writeString(folder.resolve("patch"), diff);
        Git.Answer answer = new Git(folder, Map.of("GIT_CONFIG_GLOBAL", "/dev/null")).run("apply", patch.toString());
        assertThat(answer.hasSucceeded()).as(answer.complaint()).isTrue();
    }
}
