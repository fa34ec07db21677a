package io.nonet.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.command.ExitCode;
import io.nonet.jobs.internal.settings.InputKeys;
import io.nonet.jobs.internal.settings.Key;
import io.nonet.jobs.internal.settings.Key.Shape;
import io.nonet.jobs.internal.settings.Setting;
import io.nonet.jobs.internal.settings.Settings;
import io.nonet.pipeline.internal.host.InputFile.WrongFileException;
import io.nonet.pipeline.internal.init.FirstFile;
import io.nonet.pipeline.internal.repository.JobEntry;
import io.nonet.pipeline.internal.repository.JobsFile;
import io.nonet.pipeline.internal.repository.JobsSchema;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.trial.internal.run.TrialRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code nonet.yaml} becomes the options of its jobs. */
class JobsFileTest {
    private static final String WHOLE = """
            acl: true
            defaults:
              stand-ins: true
              max-outage: 60s
              var: {a: 1, b: 2}
              var-file: all.vars
              request: GET /all
            jobs:
              web:
                files: web.nomad
                stand-ins: false
                against: [rolling-update, killed-task]
                var: {b: 3, c: {env: C}}
                var-file:
                request: [GET /web]
                accept:
                  - {finding: outage, against: killed-task, reason: It is so.}
              rest:
                each: "**/*.nomad"
            """;

    private TestingRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) {
        repository = new TestingRepository(folder);
        repository.jobs("web.nomad", "db.nomad", "tools/deep/clean.nomad");
    }

    @Test
    void aJobAddsToTheDefaultsAndTheCommandLineToBoth() {
        repository.write("nonet.yaml", WHOLE);

        repository.environment.put("C", "x=y z");

        TrialRequest request = TestingRepository.first(repository.open("--var", "a=9", "--max-outage=5s"))
                .request();

        assertThat(request.selection().all()).containsExactly(Disturbance.KILLED_TASK, Disturbance.ROLLING_UPDATE);
        assertThat(request.limits().maxOutage()).contains(Duration.ofSeconds(5));
        assertThat(request.requests()).map(ServiceRequest::path).containsExactly("/all", "/web");
        JobFile file = request.files().get(0);
        assertThat(file.variables()).isEqualTo(Map.of("a", "9", "b", "3", "c", "x=y z"));
        assertThat(file.variableFiles()).isEmpty();
        assertThat(file.needs().standIns()).isFalse();
    }

    @Test
    void aPatternTakesEachFileThatNoOtherEntryHas() {
        repository.write("nonet.yaml", WHOLE);

        List<JobEntry> jobs = repository.chosen();

        assertThat(jobs).extracting(JobEntry::name).containsExactly("web", "db", "tools/deep/clean");
        assertThat(jobs.get(1).settings().isOn(InputKeys.STAND_INS)).isTrue();
        assertThat(jobs.get(1).settings().paths(InputKeys.VAR_FILE))
                .containsExactly(repository.folder.resolve("all.vars"));
    }

    @Test
    void aPatternKeepsAJobWithATypingErrorInItsFirstWord() {
        repository.write("typo.hcl", "jbo \"a\" {\n  task \"a\" {\n  }\n}");
        repository.write("values.hcl", "count = 2");
        repository.write("nonet.yaml", "jobs: {all: {each: '{tools/**/*.nomad,*.hcl}'}}");

        assertThat(repository.chosenNames()).containsExactly("tools/deep/clean", "typo");
    }

    @Test
    void aFileOnTheCommandLineDoesNotDependOnTheJobs() {
        repository.write("nonet.yaml", "jobs: {all: {each: gone/*.nomad}}");

        assertThat(repository.run("try", "web.nomad")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(repository.run("try")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void anOptionAndItsKeyGiveTheSameValues() {
        assertThat(TrialKeys.IN_FILE)
                .hasSizeGreaterThan(40)
                .extracting(Key::name)
                .doesNotContain("json", "cluster", "fix");
        for (Key key : TrialKeys.IN_FILE) {
            String one = key.isPath()
                    ? "/a"
                    : key.choices().isEmpty() ? "2" : key.choices().get(0);
            String value =
                    switch (key.shape()) {
                        case FLAG -> "true";
                        case NAMED -> "{a/b: " + (key.isSecret() ? "{env: S}" : one) + "}";
                        default -> one;
                    };
            repository.write("nonet.yaml", "jobs: {web: {files: web.nomad, " + key.name() + ": " + value + "}}");
            Settings inFile = JobsFile.read(repository.folder.resolve("nonet.yaml"), "nonet.yaml", TrialKeys.IN_FILE)
                    .jobs()
                    .get(0)
                    .resolved(Map.of("S", one));

            Settings given = repository.given(key.option()
                    + (key.shape() == Shape.FLAG ? "" : key.shape() == Shape.NAMED ? "=a/b=" + one : "=" + one));

            assertThat(given.all()).extracting(Setting::key).containsExactly(key);
            assertThat(given.named(key)).as(key.name()).isNotEmpty().isEqualTo(inFile.named(key));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            max-outag: 5s                                  | did you mean max-outage?
            max-outage: soon                               | soon
            hold: 2h                                       | hold
            parallel: 0                                    | parallel
            request: /health                               | request
            against: [rolling-updat]                       | did you mean rolling-update?
            against: [release]                             | from
            stand-ins: yes please                          | true or false
            layout: four                                   | three
            volume-on: {data: some}                        | shared
            var: {a: {env: A, file: a}}                    | both
            each: db.nomad                                 | both
            reads: "[a"                                    | pattern
            accept: [{finding: outage}]                    | no reason
            accept: [{finding: outages, reason: So.}]      | did you mean outage?
            accept: [{finding: inconclusive, reason: So.}] | found inconclusive
            """)
    void refusesAWrongSettingWithItsLine(String setting, String words) {
        repository.write("nonet.yaml", "jobs:\n  db: {files: db.nomad}\n  web: {files: web.nomad, " + setting + "}\n");

        assertThat(repository.run("try")).isEqualTo(ExitCode.USAGE);
        assertThat(repository.terminal.said()).contains("nonet.yaml:3:", words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{kv/a/b: hunter2}", "kv/a/b=hunter2", "[kv/a/b=hunter2]"})
    void refusesASecretInTheFileWithoutRepeatingIt(String value) {
        repository.write("nonet.yaml", "jobs:\n  web: {files: web.nomad, secret: " + value + "}\n");

        assertThat(repository.run("try")).isEqualTo(ExitCode.USAGE);
        assertThat(repository.terminal.said()).contains("nonet.yaml:2:").doesNotContain("hunter2");
    }

    @Test
    void readsAFileAsWindowsSavesIt() throws IOException {
        repository.write("nonet.yaml", WHOLE);
        List<JobEntry> usual = repository.chosen();
        Files.writeString(
                repository.folder.resolve("nonet.yaml"),
                "\ufeff" + WHOLE.replace("\n", "\r\n"),
                StandardCharsets.UTF_16LE);

        assertThat(repository.chosen()).isEqualTo(usual);
    }

    @Test
    void suggestsTheKeyJobsForATypingError() {
        repository.write("nonet.yaml", "job: {web: {files: web.nomad}}");

        assertThat(repository.run("try")).isEqualTo(ExitCode.USAGE);
        assertThat(repository.terminal.said()).contains("nonet.yaml:1:", "did you mean jobs?");
    }

    @Test
    void aDamagedFileIsReadOrRefusedWithALine() {
        Random random = new Random(63);
        List<Key> keys = TrialKeys.IN_FILE;
        int refused = 0;
        for (int i = 0; i < 400; i++) {
            int at = random.nextInt(WHOLE.length());
            String signs = " \n:-[]{}*&!'\"#,x";
            repository.write(
                    "nonet.yaml",
                    WHOLE.substring(0, at)
                            + signs.charAt(random.nextInt(signs.length()))
                            + WHOLE.substring(Math.min(WHOLE.length(), at + random.nextInt(8))));
            try {
                JobsFile.read(repository.folder.resolve("nonet.yaml"), "nonet.yaml", keys);
            } catch (WrongFileException e) {
                assertThat(e).hasMessageMatching("(?s)nonet.yaml:\\d+:.*");
                refused++;
            }
        }
        assertThat(refused).isBetween(100, 399);
    }

    @Test
    void theSchemaHasTheKeysThatTheFileTakes() throws IOException {
        JsonNode schema = new ObjectMapper().readTree(JobsSchema.of(TrialKeys.IN_FILE));

        assertThat(schema.at("/properties").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrderElementsOf(knownKeys("?"));
        assertThat(schema.at("/properties/groups/additionalProperties/properties")
                        .fieldNames())
                .toIterable()
                .containsExactlyInAnyOrderElementsOf(knownKeys("groups: {a: {?}}"));
        assertThat(schema.at("/properties/jobs/additionalProperties/properties").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrderElementsOf(knownKeys("jobs: {a: {?}}"));
    }

    /** Those that the error for an unknown key in place of the question mark lists. */
    private List<String> knownKeys(String text) {
        repository.write("nonet.yaml", text.replace("?", "zzzz: 1"));
        repository.run("try");
        return List.of(repository
                .terminal
                .said()
                .replaceFirst("(?s).*one of the keys (.*?), found.*", "$1")
                .split(", ", -1));
    }

    @Test
    void theManualHasTheSchema() throws IOException {
        assertThat(repository.run("init", "--schema")).isEqualTo(ExitCode.OK);
        assertThat(Files.readString(Path.of("../docs/reference/nonet.schema.json")))
                .as("renew it with ./nonet init --schema > docs/reference/nonet.schema.json")
                .isEqualTo(repository.terminal.printed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonet.yaml", "nonet.yml"})
    void initReplacesNoFile(String name) {
        repository.write(name, "acl: true");

        assertThat(repository.run("init")).isEqualTo(ExitCode.USAGE);
        assertThat(repository.folder.resolve(name)).hasContent("acl: true");
        assertThat(repository.folder.resolve(FirstFile.SCHEMA)).doesNotExist();
    }
}
