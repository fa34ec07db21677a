package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the script {@code integrations/github-action} with a fake {@code nonet}, and the variables that {@code action.yml} sets. */
class GithubActionTest {
    @TempDir
    private Path folder;

    private TestingRelease release;
    private ScriptFolder scripts;

    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void makeARunner() throws Exception {
        release = new TestingRelease(folder);
        scripts = release.scripts();
        scripts.copy("integrations/github-action");
        Files.createDirectory(folder.resolve("work"));
        for (String empty : List.of("INPUT_SHARD", "INPUT_ARGUMENTS", "INPUT_VERSION", "INPUT_REPOSITORY")) {
            environment.put(empty, "");
        }
        for (String file : List.of("GITHUB_OUTPUT", "GITHUB_PATH", "GITHUB_STEP_SUMMARY")) {
            environment.put(file, Files.createFile(folder.resolve(file)).toString());
        }
        environment.putAll(Map.of(
                "INPUT_DEPTH", "",
                "INPUT_JOBS", "changed",
                "INPUT_WORKING_DIRECTORY", "work",
                "ACTION_REPOSITORY", "acme/nonet",
                "ACTION_REF", "v1.2.3",
                "GITHUB_SERVER_URL", release.site().address().toString(),
                "GITHUB_EVENT_NAME", "push",
                "RUNNER_TEMP", folder.toString()));
    }

    @AfterEach
    void closeTheSite() {
        release.close();
    }

    @Test
    void theActionSetsEachVariableThatTheScriptReads() throws IOException {
        List<String> read = Pattern.compile("\\$\\{?((INPUT|ACTION|PULL_REQUEST)_\\w+)")
                .matcher(Files.readString(folder.resolve("integrations/github-action")))
                .results()
                .map(variable -> " " + variable.group(1) + ": ${{")
                .toList();

        assertThat(read).hasSizeGreaterThan(10);
        assertThat(Files.readString(Checkout.path("action.yml"))).contains(read);
    }

    @Test
    void passesTheInputsWithoutExpandingThem() throws Exception {
        environment.putAll(Map.of(
                "INPUT_DEPTH", "start", "INPUT_SHARD", "2/4", "INPUT_ARGUMENTS", "--var 'a=b c'\n--var $HOME * `id`"));

        assertThat(action()).isZero();
        assertThat(options()).isEqualTo("|--against|none|--shard|2/4|--var|a=b c|--var|$HOME|*|`id`");
    }

    @ParameterizedTest
    @CsvSource({
        "INPUT_DEPTH, deep, depth: expected",
        "INPUT_JOBS, some, jobs: expected",
        "INPUT_WORKING_DIRECTORY, nowhere, there is no folder",
        "INPUT_ARGUMENTS, a\"b, arguments: expected",
        "ACTION_REPOSITORY, '', Set the inputs"
    })
    void refusesAWrongInput(String variable, String value, String message) throws Exception {
        environment.put(variable, value);

        assertThat(action()).isEqualTo(64);
        assertThat(scripts.said()).contains(message);
        assertThat(scripts.calls()).isEmpty();
    }

    @Test
    void handsOverTheReportsAndThenFailsAsNonetDoes() throws Exception {
        environment.put("THEN", "echo sarif >$3; echo junit >$5; echo markdown >$7; mkdir runs; exit 2");

        assertThat(action()).isEqualTo(2);
        assertThat(folder.resolve("GITHUB_STEP_SUMMARY")).hasContent("markdown");
        assertThat(release.shell("while IFS== read -r name value; do [ ! -f $value ] || value=$(cat $value);"
                                + " echo $name ${value##*/}; done <GITHUB_OUTPUT")
                        .lines())
                .containsExactly("sarif sarif", "junit junit", "markdown markdown", "runs runs", "exit-code 2");
    }

    @Test
    void namesNoReportThatWasNotWritten() throws Exception {
        environment.put("THEN", "exit 64");

        assertThat(action()).isEqualTo(64);
        assertThat(folder.resolve("GITHUB_OUTPUT")).hasContent("exit-code=64");
    }

    @Test
    void stopsWorkflowCommandsWhileNonetPrints() throws Exception {
        environment.put("THEN", "printf ::error::text >&2; exit 1");

        action();

        assertThat(scripts.said()).containsPattern("(?m)^::stop-commands::(\\p{XDigit}{32})\n::error::text\n::\\1::$");
    }

    @Test
    @Timeout(60)
    void letsNonetCleanUpWhenTheRunIsCancelled() throws Exception {
        environment.put(
                "THEN",
                "exec perl -e '$SIG{TERM} = sub { print qq(cleaned up); exit 143 }; kill INT => getppid; sleep 30'");

        assertThat(action()).isEqualTo(130);
        assertThat(scripts.said()).contains("cleaned up");
    }

    @Test
    void comparesAShallowMergeWithItsFirstParent() throws Exception {
        openPullRequest("--depth=1 --branch merged");

        assertThat(action()).isZero();
        assertThat(options()).isEqualTo("|--changed|" + release.shell("git -C origin rev-parse main"));
    }

    @Test
    void comparesTheHeadOfAPullRequestWithTheBaseOfTheEvent() throws Exception {
        openPullRequest("--depth=1 --branch change");

        assertThat(action()).isZero();
        assertThat(options()).isEqualTo("|--changed|" + environment.get("PULL_REQUEST_BASE"));
    }

    @Test
    void needsTheOriginOnlyIfTheCloneLacksTheBase() throws Exception {
        openPullRequest("--depth=2 --branch merged");
        release.shell("git clone -q --depth=1 --branch merged file://$HOME/origin shallow; rm -rf origin");
        assertThat(action()).isZero();

        environment.put("INPUT_WORKING_DIRECTORY", "shallow");
        assertThat(action()).isEqualTo(3);
        assertThat(scripts.said()).contains("fetch-depth: 0");
    }

    /** The branch main has moved on since the event. The fake fails unless the clone has the commit to compare with. */
    private void openPullRequest(String cloneOptions) throws IOException, InterruptedException {
        release.shell("""
                git init -q origin; cd origin; git commit -qm first --allow-empty
                git checkout -qb change; git commit -qm change --allow-empty
                git checkout -q main; git commit -qm later --allow-empty
                git checkout -qb merged; git merge -q --no-ff --no-edit change
                git clone -q file://$PWD ../work\s""" + cloneOptions);
        environment.putAll(Map.of(
                "GITHUB_EVENT_NAME",
                "pull_request",
                "PULL_REQUEST_BASE",
                release.shell("git -C origin rev-parse main~"),
                "PULL_REQUEST_HEAD",
                release.shell("git -C origin rev-parse change"),
                "THEN",
                "git cat-file -e $9"));
    }

    private int action() throws IOException, InterruptedException {
        return release.shell(environment, "exec integrations/github-action");
    }

    /** The options of the only call, after those for the reports. */
    private String options() throws IOException {
        assertThat(scripts.calls()).hasSize(1);
        return scripts.calls().get(0).replaceFirst("^try\\|--sarif.*summary\\.md", "");
    }
}
