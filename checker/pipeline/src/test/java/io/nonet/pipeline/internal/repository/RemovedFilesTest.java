package io.nonet.pipeline.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.pipeline.testing.TestingRepository;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemovedFilesTest {
    private static final String JOBS =
            "jobs:\n  a: {files: a.nomad}\n  b: {files: [b.nomad, c.nomad]}\n  more: {each: '*.hcl'}\n";

    private TestingRepository repository;

    @BeforeEach
    void commit(@TempDir Path folder) {
        repository = new TestingRepository(folder);
        repository.jobs("a.nomad", "b.nomad", "c.nomad", "d.hcl");
        repository.write("nonet.yaml", JOBS);
        repository.commit();
    }

    @Test
    void aDeletedJobIsLeftOutOfItsChangeAndOfAllLaterRuns(@TempDir Path clone) {
        repository.git("rm", "a.nomad", "d.hcl");
        assertThat(repository.namesChangedSince("HEAD")).isEmpty();

        repository.commit();
        repository.git("clone", "--depth=1", repository.folder.toUri().toString(), clone.toString());
        assertThat(List.of(repository, new TestingRepository(clone))).allSatisfy(one -> {
            assertThat(one.namesChangedSince("HEAD")).isEmpty();
            assertThat(one.all().jobs()).map(JobEntry::name).containsExactly("b");
            assertThat(one.all().notes())
                    .satisfiesExactlyInAnyOrder(
                            note -> assertThat(note).contains("a.nomad", "nonet.yaml:2"),
                            note -> assertThat(note).contains("*.hcl", "nonet.yaml:4"));
        });
    }

    @Test
    void theLastJobOfARepositoryMayBeDeleted() {
        repository.git("rm", "a.nomad", "b.nomad", "c.nomad");
        repository.write("nonet.yaml", "jobs:\n  more: {each: '*.hcl'}\n");
        repository.commit();
        repository.git("rm", "d.hcl");
        repository.commit();

        assertThat(repository.namesChangedSince("HEAD~1")).isEmpty();
        assertThat(repository.all().notes()).singleElement().asString().contains("*.hcl", "nonet.yaml:2");
    }

    @Test
    void theRestOfAnEntryIsTried() {
        repository.git("rm", "c.nomad");

        assertThat(repository.changedSince("HEAD").jobs())
                .flatMap(JobEntry::files)
                .containsExactly(repository.folder.resolve("b.nomad"));
    }

    @Test
    void aMistypedPatternIsRefusedEvenWithoutTheHistory(@TempDir Path clone) {
        repository.write("nonet.yaml", JOBS.replace("*.hcl", "*.hlc"));
        repository.commit();
        repository.git("clone", "--depth=2", repository.folder.toUri().toString(), clone.toString());
        TestingRepository shallow = new TestingRepository(clone);
        assertThat(new RemovedFiles(clone).mayBeIncomplete()).isTrue();

        assertThat(List.of(repository, shallow))
                .allSatisfy(one -> assertThatThrownBy(() -> one.changedSince("HEAD~1"))
                        .hasMessageContainingAll("nonet.yaml:4", "*.hlc"));
    }

    @Test
    void aMistypedPathStays() {
        repository.write("nonet.yaml", JOBS.replace("a.nomad", "aa.nomad"));
        assertThat(repository.namesChangedSince("HEAD")).containsExactly("a", "./a.nomad");

        repository.commit();
        assertThat(repository.all().jobs()).map(JobEntry::name).contains("a");
    }
}
