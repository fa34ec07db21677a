package io.nonet.pipeline.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.pipeline.internal.Pipeline;
import io.nonet.pipeline.internal.read.Repository;
import io.nonet.pipeline.internal.report.JobFinding;
import io.nonet.pipeline.internal.report.JobReport;
import io.nonet.pipeline.testing.TestingFrontend;
import io.nonet.pipeline.testing.TestingRepository;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DroppedJobsTest {
    private static final String JOBS = "jobs:\n  db: {files: db.nomad}\n  all: {each: 'jobs/*.hcl'}\n";

    private TestingRepository repository;

    @TempDir
    private Path clone;

    @BeforeEach
    void commit(@TempDir Path folder) {
        repository = new TestingRepository(folder);
        repository.write("nonet.yaml", JOBS);
        repository.write("db.nomad", job("db"));
        repository.write("jobs/web.hcl", job("web"));
        repository.write("jobs/api.hcl", job("api"));
        repository.write("examples/web.hcl", job("web"));
        repository.commit();
    }

    @ParameterizedTest
    @CsvSource({
        "db.nomad, data/db.nomad, db",
        "db.nomad, store.nomad, store",
        "jobs/web.hcl, jobs/web.nomad, web",
        "jobs/web.hcl, jobs/web.hcl.txt, web",
        "jobs/web.hcl, jobs/web, web",
        "jobs/web.hcl, jobs/.web.hcl, web",
        "jobs/web.hcl, runs/web.hcl, web",
        "jobs/web.hcl, jobs/front/site.hcl, site"
    })
    void aMovedJobIsFoundInItsChangeAndInAllLaterRuns(String from, String to, String name) {
        repository.git("rm", from);
        repository.write(to, job(name));
        assertDropped(to);

        repository.commit();
        assertThat(dropped(shallow(2).changedSince("HEAD~1"))).containsExactly(to);
        repository.write("README.md", "");
        repository.commit();
        assertDropped(to);

        repository.write("nonet.yaml", JOBS + "exclude: {files: " + to + ", reason: Retired.}");
        assertDropped();
        repository.write("nonet.yaml", JOBS + "  moved: {files: " + to + "}");
        assertDropped();
    }

    @Test
    void followsAFolderThroughSeveralMoves() {
        repository.git("mv", "jobs", "deploy");
        repository.commit();
        repository.git("mv", "deploy", "prod");
        repository.commit();

        assertDropped("prod/api.hcl", "prod/web.hcl");
    }

    @Test
    void followsACopyWhoseOriginalIsDeletedLater() {
        repository.write("data/db.nomad", job("db"));
        repository.commit();
        assertDropped();

        repository.git("rm", "db.nomad");
        assertDropped("data/db.nomad");
    }

    @Test
    void findsWhatARemovedEntryAndANarrowerPatternLeaveBehind() {
        repository.write("nonet.yaml", "jobs: {all: {each: 'jobs/w*.hcl'}}");
        assertDropped("db.nomad", "jobs/api.hcl");

        repository.commit();
        repository.write("jobs/new.hcl", job("new"));
        assertDropped("db.nomad", "jobs/api.hcl");
    }

    @Test
    void findsAFileThatNoLongerLooksLikeAJob() {
        repository.write("jobs/api.hcl", "");
        repository.commit();

        assertDropped("jobs/api.hcl");
    }

    @Test
    void aDeletedJobIsNotTakenForAFileThatWasNeverListed() {
        repository.git("rm", "jobs/web.hcl", "db.nomad");
        assertDropped();

        repository.commit();
        repository.write("examples/other.hcl", job("other"));
        assertDropped();
        assertThat(dropped(shallow(1).all())).isEmpty();
        assertThat(repository.messages).anyMatch(note -> note.contains("examples/web.hcl"));
    }

    @Test
    void aJobMayMoveWithinAPatternOrToAnotherList() {
        repository.git("mv", "jobs/api.hcl", "jobs/backend.hcl");
        repository.write("examples/sample.hcl", job("sample"));
        repository.write("data/nonet.yaml", "jobs: {all: {each: .}}");
        repository.git("mv", "db.nomad", "data");

        assertDropped();
    }

    @Test
    void withoutTheHistoryAnEntryWithoutFilesIsTheSign() {
        repository.git("rm", "-r", "examples");
        repository.git("mv", "db.nomad", "store.nomad");
        repository.git("mv", "jobs/api.hcl", "jobs/api.nomad");
        repository.git("rm", "jobs/web.hcl");
        repository.commit();

        assertThat(dropped(shallow(1).all())).containsExactly("jobs/api.nomad", "store.nomad");
    }

    @Test
    void aSparseCheckoutHasNotDeletedItsJobs() {
        repository.git("sparse-checkout", "set", "--cone", "examples");

        assertThat(dropped(repository.all())).containsExactly("jobs/api.hcl", "jobs/web.hcl");
        assertThat(dropped(repository.changedSince("HEAD"))).isEmpty();
    }

    @Test
    void aDroppedJobIsAnOpenFinding() {
        repository.git("mv", "db.nomad", "store.nomad");

        try (Pipeline pipeline = new Pipeline(repository.changedSince("HEAD"), new TestingFrontend())) {
            assertThat(pipeline.examineAll().report().jobs())
                    .flatMap(JobReport::findings)
                    .filteredOn(JobFinding::isOpen)
                    .map(JobFinding::text)
                    .singleElement()
                    .asString()
                    .contains("store.nomad", "db.nomad");
        }
    }

    private TestingRepository shallow(int depth) {
        repository.git("clone", "--depth=" + depth, repository.folder.toUri().toString(), clone.toString());
        return new TestingRepository(clone);
    }

    private void assertDropped(String... files) {
        assertThat(dropped(repository.all())).containsExactly(files);
        assertThat(dropped(repository.changedSince("HEAD"))).containsExactly(files);
    }

    private static List<String> dropped(Repository chosen) {
        return chosen.jobs().stream()
                .filter(chosen.dropped()::containsKey)
                .map(job -> chosen.file().shown(job.files().get(0)))
                .toList();
    }

    private static String job(String name) {
        return "job \"" + name + "\" {\n  task \"main\" {\n    driver = \"exec\"\n  }\n}\n";
    }
}
