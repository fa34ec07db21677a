package io.nonet.pipeline.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.pipeline.testing.TestingRepository;
import io.nonet.scenarios.workload.JobFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenderedJobTest {
    private TestingRepository repository;

    @BeforeEach
    void open(@TempDir Path folder) {
        repository = new TestingRepository(folder);
        repository.write("a b.tpl", "job \"NAME\" {}");
    }

    @Test
    void theOutputOfTheCommandIsTheJob() {
        repository.write("nonet.yaml", "jobs: {web: {files: a b.tpl, render: 'sed s/NAME/web/ \"$NONET_FILE\"'}}");

        List<JobFile> files =
                TestingRepository.first(repository.all()).request().files();

        assertThat(files.get(0).hcl().strip()).isEqualTo("job \"web\" {}");
        assertThat(String.join("\n", repository.messages)).contains("sed s/NAME/web/");
    }

    @Test
    void theHeredocOfTerraformsConsoleIsNoPartOfTheJob() {
        String job = "job \"web\" {\n  data = <<EOT\nEOT\n}\n";
        repository.write("printed", "<<EOT_\n" + job + "EOT_\n");

        assertThat(Render.run("cat printed", repository.folder, "a b.tpl").hcl())
                .isEqualTo(job);
    }
}
