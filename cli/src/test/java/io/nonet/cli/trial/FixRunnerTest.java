package io.nonet.cli.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.TestingTerminal;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.FindingType;
import io.nonet.pipeline.internal.Pipeline;
import io.nonet.pipeline.internal.Pipeline.Mending;
import io.nonet.pipeline.internal.fix.FixedFiles;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.AdaptedJob;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.fix.Fix;
import io.nonet.trial.internal.git.Git;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialOutcome.End;
import io.nonet.trial.internal.run.TrialRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --fix} with a function in place of the clusters: each test says how a job fares, by the lines that its file has. */
class FixRunnerTest {
    private static final String JOB = "job \"web\" {\n  group \"web\" {\n    count = 1\n  }\n}\n";
    private static final String DRAIN = "drained-client";
    private static final String KILL = "killed-task";

    private final TestingTerminal terminal = TestingTerminal.plain();
    /** The disturbances of each trial. */
    private final List<String> trials = new ArrayList<>();

    @TempDir
    private Path folder;

    private Path file;

    private interface World {
        Fared of(String text, String disturbance);
    }

    /** @param advice the names of attributes that should be 1 */
    private record Fared(Verdict verdict, String failure, int seconds, List<String> advice) {}

    private static final Fared SURVIVES = new Fared(Verdict.PASSED, "", 0, List.of());
    private static final Fared UNKNOWN = new Fared(Verdict.INCONCLUSIVE, "", 0, List.of());
    private static final Fared DOES_NOT_START = new Fared(Verdict.FAILED, "", 0, List.of());

    private static Fared fails(String... advice) {
        return new Fared(Verdict.FAILED, "outage", 20, List.of(advice));
    }

    /** The drain fails until the file has all that is needed. */
    private static World drainNeeds(List<String> needed, String... advice) {
        return (text, disturbance) ->
                disturbance.equals(KILL) || needed.stream().allMatch(text::contains) ? SURVIVES : fails(advice);
    }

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
        assertThat(trials).containsExactly(KILL + " " + DRAIN, DRAIN, KILL + " " + DRAIN);
    }

    @Test
    void dropsAChangeThatIsNotMissed() {
        JsonNode fix = fix(drainNeeds(List.of("delay"), "idle", "delay"));

        assertThat(kept(fix)).containsExactly("delay");
        assertThat(fix.path("diff").asText()).doesNotContain("idle");
    }

    @Test
    void keepsAChangeWithoutWhichTheJobSurvivesOnlyNowAndThen() {
        World fickle = (text, disturbance) ->
                disturbance.equals(KILL) || (text.contains("delay") && (text.contains("check") || trials.size() < 5))
                        ? SURVIVES
                        : fails("delay", "check");

        assertThat(kept(fix(fickle))).containsExactly("delay", "check");
    }

    @ParameterizedTest
    @CsvSource({"interval, 6", "auto_revert, 4"})
    void repeatsATrialWithoutAChangeOnlyIfChanceHasAPartInIt(String idle, int expected) {
        assertThat(kept(fix(drainNeeds(List.of("canary"), "canary", idle)))).containsExactly("canary");
        assertThat(trials).hasSize(expected);
    }

    /** The first, all four, one without each, and the last with all disturbances. */
    @Test
    void doesNotTryANeededChangeAgainAfterEachThatItDrops() {
        World world = drainNeeds(List.of("check"), "max_parallel", "auto_revert", "progress_deadline", "check");

        assertThat(kept(fix(world))).containsExactly("check");
        assertThat(trials).hasSize(7);
    }

    @Test
    void aSurvivorThatNeedsAutoRevertIsNotCalledLucky() {
        JsonNode fix = fix((text, any) -> !text.contains("max_parallel")
                ? fails("max_parallel", "auto_revert")
                : text.contains("auto_revert") ? SURVIVES : new Fared(Verdict.PASSED, "", 0, List.of("auto_revert")));

        assertThat(fix.at("/changes/1/reason").asText()).contains("without it: survived, but needs auto_revert.");
    }

    @Test
    void keepsChangesThatHelpOnlyTogether() {
        assertThat(kept(fix(drainNeeds(List.of("delay", "check"), "delay", "check"))))
                .containsExactly("delay", "check");
    }

    @Test
    void followsAdviceThatComesOnlyAfterAChange() {
        assertThat(kept(fix((text, any) ->
                        !text.contains("delay") ? fails("delay") : text.contains("grace") ? SURVIVES : fails("grace"))))
                .containsExactly("delay", "grace");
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
    void findsTheChangeWithWhichTheJobDoesNotStart() {
        JsonNode fix = fix((text, any) ->
                text.contains("check") ? DOES_NOT_START : text.contains("delay") ? SURVIVES : fails("check", "delay"));

        assertThat(kept(fix)).containsExactly("delay");
        assertThat(fix.at("/changes/0/reason").asText()).startsWith("The job does not run with it");
    }

    @Test
    void dropsAChangeThatBreaksWhatWorked() {
        JsonNode fix =
                fix((text, disturbance) -> text.contains("pin") == disturbance.equals(DRAIN) ? SURVIVES : fails("pin"));

        assertThat(kept(fix)).isEmpty();
        assertThat(fix.at("/changes/0/reason").asText()).contains("did worse", KILL);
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
    void keepsNothingOnTheWordOfInconclusiveTrials() {
        assertThat(kept(fix((text, any) -> text.contains("delay") ? UNKNOWN : fails("delay"))))
                .isEmpty();
        assertThat(trials).hasSize(3);
    }

    @Test
    void isNoPassIfTheSameCopyHasFailedBefore() {
        World fickle = (text, disturbance) -> !text.contains("delay")
                ? (disturbance.equals(DRAIN) ? fails("delay") : SURVIVES)
                : trials.size() == 2 ? new Fared(Verdict.FAILED, "outage", 1, List.of()) : SURVIVES;

        assertThat(run(true, false, fickle, JobFile.read(file))).isEqualTo(ExitCode.INCONCLUSIVE);
    }

    @Test
    void givesOnlyAdviceForAVariableForJsonAndForStandardInput() throws IOException {
        Files.writeString(file, JOB.replace("count = 1", "delay = var.delay"));
        Path json = Files.writeString(folder.resolve("api.json"), "{\"ID\": \"api\"}");
        JobFile input = JobFile.read("standard input", new ByteArrayInputStream(JOB.getBytes(UTF_8)), folder);

        assertThat(run(true, false, (text, any) -> fails("delay"), JobFile.read(file), JobFile.read(json), input))
                .isEqualTo(ExitCode.FAILED);

        assertThat(trials).hasSize(1);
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
    @CsvSource({"UTF-8, true", "windows-1252, false"})
    void writesThroughALinkAndKeepsModeAndEncoding(Charset charset, boolean hasMark) throws IOException {
        String text = (hasMark ? "\uFEFF" : "") + "# caf\u00e9\n" + JOB;
        Files.setPosixFilePermissions(
                Files.writeString(file, text, charset), PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(folder.resolve("link.nomad"), file);

        assertThat(run(true, false, drainNeeds(List.of("delay"), "delay"), JobFile.read(link)))
                .isEqualTo(ExitCode.OK);

        assertThat(link).isSymbolicLink();
        assertThat(file)
                .hasBinaryContent(text.replace("= 1\n", "= 1\n    delay = 1\n").getBytes(charset));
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
        TestingRepository repository = new TestingRepository(folder);
        repository.write("sub/nonet.yaml", "jobs: {web: {files: web.nomad, against: drained-client}}");
        repository.write("sub/web.nomad", JOB);
        Repository jobs = repository.open("--config", "sub/nonet.yaml");
        World world = drainNeeds(List.of("delay"), "delay");

        try (Pipeline pipeline = new Pipeline(jobs, jobs.frontend())) {
            runner(jobs.host().folder(), false, false)
                    .run(new Mending(
                            pipeline.mendOne().request(), copy -> trial(world, copy.files(), copy.selection())));
        }

        apply(terminal.printed());
        assertThat(folder.resolve("sub/web.nomad")).content().contains("delay = 1");
        assertThat(file).hasContent(JOB);
        assertThat(terminal.said()).contains("sub/web.nomad");
    }

    /** {@code RepositoryIT} shows that a run hides the secrets of its request. */
    @Test
    void theTrialsOfAFixHideTheSecretsOfOtherJobsFromItsCheck() {
        TestingRepository repository = new TestingRepository(folder);
        repository.environment.put("PASSWORD", "hunter2-of-another-job");
        repository.write("nonet.yaml", """
                jobs:
                  web: {files: web.nomad, check: env}
                  other: {files: web.nomad, secret: {kv/a/b: {env: PASSWORD}}}
                """);
        Repository jobs = repository.open();

        try (Pipeline pipeline = new Pipeline(jobs, jobs.frontend())) {
            TrialRequest first = pipeline.mendOne().request();

            assertThat(List.of(first, first.with(first.files(), Selection.parse(DRAIN))))
                    .allSatisfy(request -> assertThat(request.secrets().get()).contains("hunter2-of-another-job"));
        }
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
                    if (trials.size() == finishedTrials) {
                        throw new CancellationException();
                    }
                    return trial(world, copy.files(), copy.selection());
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
        return runner(folder, writes, json)
                .run(new Mending(request, copy -> trial(world, copy.files(), copy.selection())));
    }

    private FixRunner runner(Path ofJobs, boolean writes, boolean json) {
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
        return new FixRunner(context, ofJobs, writes, false, json ? Optional.of("web.nomad") : Optional.empty());
    }

    private void apply(String diff) throws IOException {
        Path patch = Files.writeString(folder.resolve("patch"), diff);
        Git.Answer answer = new Git(folder, Map.of("GIT_CONFIG_GLOBAL", "/dev/null")).run("apply", patch.toString());
        assertThat(answer.hasSucceeded()).as(answer.complaint()).isTrue();
    }

    private TrialOutcome trial(World world, List<JobFile> files, Selection some) {
        List<String> labels = some.all().stream().map(one -> one.label()).toList();
        trials.add(String.join(" ", labels));
        List<JobTried> results = new ArrayList<>();
        List<Verdict> verdicts = new ArrayList<>();
        for (String label : labels) {
            for (JobFile job : files) {
                Fared fared = world.of(job.hcl(), label);
                verdicts.add(fared.verdict());
                results.addAll(fared.equals(DOES_NOT_START) ? List.of() : List.of(result(job, label, fared)));
            }
        }
        Verdict verdict = Stream.of(Verdict.FAILED, Verdict.INCONCLUSIVE, Verdict.PASSED)
                .filter(verdicts::contains)
                .findFirst()
                .orElseThrow();
        return new TrialOutcome(
                new TrialResult(verdict, "as the test says", results, List.of()),
                End.JUDGED,
                false,
                files.stream().map(FixRunnerTest::parsed).toList(),
                List.of(),
                Optional.empty());
    }

    private static AdaptedJob parsed(JobFile file) {
        ObjectNode job = JsonNodeFactory.instance.objectNode().put("ID", file.name());
        job.putArray("TaskGroups").addObject().put("Name", "web");
        return new AdaptedJob(file, new JobSpec(job), Substitutes.NONE, List.of());
    }

    private static JobTried result(JobFile job, String label, Fared fared) {
        return new JobTried(
                label,
                fared.verdict(),
                "as the test says",
                Optional.of(100),
                Optional.of(fared.seconds()),
                Optional.of(Duration.ofSeconds(fared.seconds())),
                Optional.empty(),
                List.of(),
                fared.advice().stream()
                        .map(name -> new Advice(name, "Why.", "group \"web\" {\n  " + name + " = 1\n}"))
                        .toList(),
                Optional.of(new Details(
                        job.name(),
                        job.name(),
                        List.of(),
                        List.of(),
                        fared.failure().isEmpty()
                                ? List.of()
                                : List.of(FindingType.of(fared.failure())
                                        .orElseThrow()
                                        .finding("It failed.")),
                        List.of())));
    }
}
