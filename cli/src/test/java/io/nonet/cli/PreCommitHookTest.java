package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the script {@code integrations/pre-commit} as a hook of the real Git, with a fake {@code nonet}. */
class PreCommitHookTest {
    @TempDir
    private Path folder;

    private TestingRelease release;
    private ScriptFolder scripts;

    /** Like pre-commit, this clones the hook's repository without its tags. */
    @BeforeEach
    void installTheHook() throws Exception {
        release = new TestingRelease(folder);
        scripts = release.scripts();
        scripts.copy("integrations/pre-commit");
        release.shell("""
                git init -q origin; mv integrations origin; cd origin; git add .; git commit -qm one; git tag v1.2.3; cd ..
                git clone -q --no-tags origin hook
                git init -q work
                """);
        scripts.script("work/.git/hooks/pre-commit", "#!/bin/bash\nexec ~/hook/integrations/pre-commit\n");
    }

    @AfterEach
    void closeTheSite() {
        release.close();
    }

    @Test
    void readsAllJobsInTheFirstCommitAndThenTheChangedOnes() throws Exception {
        assertThat(inWork("git commit -qm one --allow-empty; git commit -qm two --allow-empty"))
                .isZero();
        assertThat(scripts.calls()).containsExactly("try|--dry-run", "try|--dry-run|--changed|HEAD");
    }

    @Test
    void readsAllJobsWhenRunByHandUnlessARevisionIsGiven() throws Exception {
        assertThat(inWork("""
                git commit -nqm one --allow-empty
                .git/hooks/pre-commit
                PRE_COMMIT_FROM_REF=main .git/hooks/pre-commit
                """)).isZero();
        assertThat(scripts.calls()).containsExactly("try|--dry-run", "try|--dry-run|--changed|main");
    }

    @Test
    void worksInALinkedWorktreeWhereGitSetsItsVariables() throws Exception {
        assertThat(inWork("""
                git commit -nqm one --allow-empty; git worktree add -q ../linked; cd ../linked
                THEN='[ -z "$GIT_DIR$GIT_INDEX_FILE" ]' git commit -qm two --allow-empty
                """)).isZero();
        assertThat(scripts.calls()).containsExactly("try|--dry-run|--changed|HEAD");
    }

    @Test
    void runsInTheGivenFolderAndFailsAsNonetDoes() throws Exception {
        assertThat(inWork("mkdir jobs; THEN='pwd; exit 2' ~/hook/integrations/pre-commit --directory=jobs --render"))
                .isEqualTo(2);
        assertThat(scripts.calls()).containsExactly("try|--dry-run|--render");
        assertThat(scripts.said()).endsWith("/work/jobs\n");
    }

    private int inWork(String commands) throws IOException, InterruptedException {
        return release.shell(
                Map.of("NONET_RELEASES_URL", release.repository() + "/releases/download"), "cd work\n" + commands);
    }
}
