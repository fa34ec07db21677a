package io.nonet.pipeline.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.Key;
import io.nonet.cli.internal.settings.Settings;
import io.nonet.cli.internal.settings.TopologyKeys;
import io.nonet.pipeline.internal.request.InputKeys;
import io.nonet.pipeline.internal.request.TrialKeys;
import io.nonet.pipeline.testing.TestingRepository;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.ServiceRequest;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.trial.internal.run.TrialRequest;
import java.io.IOException;
import java.nio.charset.Charset;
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
        Settings given = Settings.NONE.with(InputKeys.VAR, "a=9").with(TrialKeys.MAX_OUTAGE, "5s");

        TrialRequest request =
                TestingRepository.first(repository.allWith(given)).request();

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

        List<JobEntry> jobs = repository.all().jobs();

        assertThat(jobs).extracting(JobEntry::name).containsExactly("web", "db", "tools/deep/clean");
        assertThat(jobs.get(1).settings().isOn(TopologyKeys.STAND_INS)).isTrue();
        assertThat(jobs.get(1).settings().paths(InputKeys.VAR_FILE))
                .containsExactly(repository.folder.resolve("all.vars"));
    }

    @Test
    void aPatternKeepsAJobWithATypingErrorInItsFirstWord() {
        repository.write("typo.hcl", "jbo \"a\" {\n  task \"a\" {\n  }\n}");
        repository.write("values.hcl", "count = 2");
        repository.write("nonet.yaml", "jobs: {all: {each: '{tools/**/*.nomad,*.hcl}'}}");

        assertThat(repository.all().jobs()).map(JobEntry::name).containsExactly("tools/deep/clean", "typo");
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

        assertThatThrownBy(repository::all)
                .isInstanceOf(WrongFileException.class)
                .hasMessageContainingAll("nonet.yaml:3:", words);
    }

    @Test
    void readsAFileAsWindowsSavesIt() throws IOException {
        repository.write("nonet.yaml", WHOLE);
        List<JobEntry> usual = repository.all().jobs();
        Files.writeString(repository.folder.resolve("nonet.yaml"), "\ufeff" + WHOLE.replace("\n", "\r\n"));

        assertThat(repository.all().jobs()).isEqualTo(usual);
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, it is in UTF-16", "UTF-16LE, it is in UTF-16", "ISO-8859-1, line 1 is not in UTF-8"})
    void refusesAnotherEncoding(Charset charset, String cause) throws IOException {
        Files.writeString(repository.folder.resolve("nonet.yaml"), "# Köln\n" + WHOLE, charset);

        assertThatThrownBy(repository::all).hasMessageContaining("nonet.yaml: " + cause);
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
}
