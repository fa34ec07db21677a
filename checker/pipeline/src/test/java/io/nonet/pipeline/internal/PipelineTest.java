package io.nonet.pipeline.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.testing.TestingRepository;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PipelineTest {
    /** {@code RepositoryIT} shows that a run hides the secrets of its request. */
    @Test
    void theTrialsOfAFixHideTheSecretsOfOtherJobsFromItsCheck(@TempDir Path folder) {
        TestingRepository repository = new TestingRepository(folder);
        repository.jobs("web.nomad");
        repository.environment.put("PASSWORD", "hunter2-of-another-job");
        repository.write("nonet.yaml", """
                jobs:
                  web: {files: web.nomad, check: env}
                  other: {files: web.nomad, secret: {kv/a/b: {env: PASSWORD}}}
                """);
        Repository jobs = repository.all();

        try (Pipeline pipeline = new Pipeline(jobs, jobs.frontend())) {
            TrialRequest first = pipeline.mendOne().request();

            assertThat(List.of(first, first.with(first.files(), Selection.parse("drained-client"))))
                    .allSatisfy(request -> assertThat(request.secrets().get()).contains("hunter2-of-another-job"));
        }
    }
}
