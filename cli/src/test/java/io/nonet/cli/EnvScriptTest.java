package io.nonet.cli;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.CliContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** However {@code nonet env} fails, the script {@code nonet} disconnects the shell that evaluates its output. */
class EnvScriptTest {
    private static final String NOWHERE = "https://127.0.0.1:0";
    private static final List<String> ADDRESSES =
            List.of("CONSUL_GRPC_ADDR", "CONSUL_HTTP_ADDR", "NOMAD_ADDR", "VAULT_ADDR");
    private static final Map<String, String> PRODUCTION = Map.of(
            "NOMAD_ADDR", "production",
            "NOMAD_TOKEN", "production",
            "CONSUL_HTTP_TOKEN_FILE", "production",
            "VAULT_AGENT_ADDR", "production",
            "BAO_ADDR", "production",
            "NOMAD_VAR_count", "3");

    @TempDir
    private Path folder;

    private ScriptFolder scripts;

    @BeforeEach
    void installARelease() throws IOException {
        scripts = ScriptFolder.ofUser(folder);
        scripts.copy("nonet");
        scripts.copy("images/host.sh");
        scripts.script("program/nonet.jar", "");
        scripts.script("program/lib/one.jar", "");
        for (String program : List.of("ls", "cksum", "env")) {
            scripts.real(program);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            env --name wrong | exit 3
            --name shop env  | exit 64
            env              | echo export NOMAD_TOKEN=half; exit 70
            env              | kill -KILL $$
            env              | kill -TERM $PPID
            """)
    void aProgramThatFailsDisconnects(String arguments, String failure) throws Exception {
        java(failure);

        assertDisconnects(arguments);
    }

    @Test
    void aMissingJavaDisconnects() throws Exception {
        assertDisconnects("env");
    }

    @Test
    void aFailedBuildDisconnects() throws Exception {
        java("");
        scripts.script("pom.xml", "");
        scripts.standIn("javac", "echo javac 25.0.3\n");
        scripts.standIn("mvn", "echo 'COMPILATION ERROR (see above'; exit 1\n");

        assertDisconnects("env");
    }

    @Test
    void aDamagedInstallationDisconnects() throws Exception {
        Files.delete(folder.resolve("images/host.sh"));

        assertDisconnects("env");
    }

    @Test
    void aProgramThatSucceedsHasTheLastWord() throws Exception {
        java("echo export NOMAD_ADDR=cluster");

        assertThat(evaluate("env")).isZero();
        assertThat(variables()).containsEntry("NOMAD_ADDR", "cluster");
    }

    @Test
    void anotherCommandThatFailsPrintsNoScript() throws Exception {
        java("exit 3");

        assertThat(printed("exec node-0 env", 3)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh", "fish", "powershell", "json"})
    void theScriptUnsetsWhatTheProgramUnsets(String shell) throws Exception {
        java("exit 3");
        TestingTerminal terminal = TestingTerminal.plain();
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
            throw new AssertionError("This needs no engine.");
        });
        assertThat(new Main(context, false).run("env", "--unset", "--shell", shell))
                .isZero();

        assertThat(withoutAddresses(printed("env --shell " + shell, 3)))
                .containsAll(withoutAddresses(terminal.printed()))
                .hasSizeGreaterThan(50);
    }

    @Test
    void aFailureIsJsonToo() throws Exception {
        java("exit 70");

        JsonNode json = new ObjectMapper().readTree(printed("env --shell=JSON", 70));

        assertThat(ADDRESSES).allMatch(name -> json.path(name).asText().equals(NOWHERE));
        assertThat(json.path("NOMAD_TOKEN").isNull()).isTrue();
    }

    private static List<String> withoutAddresses(String script) {
        return script.lines()
                .filter(line -> ADDRESSES.stream().noneMatch(line::contains))
                .map(line -> line.replaceFirst(",$", ""))
                .toList();
    }

    private void java(String onCommand) throws IOException {
        scripts.standIn("java", """
                [ "$1" != -version ] || { echo 'openjdk version "25"' >&2; exit; }
                [[ $* != *warm-up ]] || exit 0
                """ + onCommand + "\n");
    }

    private void assertDisconnects(String arguments) throws Exception {
        assertThat(evaluate(arguments)).as(scripts.said()).isNotZero();
        assertThat(variables())
                .containsAllEntriesOf(ADDRESSES.stream().collect(toMap(name -> name, name -> NOWHERE)))
                .containsEntry("NOMAD_VAR_count", "3")
                .doesNotContainValue("production")
                .doesNotContainKey("NOMAD_TOKEN");
    }

    /** Returns the exit code of {@code eval}. */
    private int evaluate(String arguments) throws Exception {
        scripts.script("user", """
                #!/bin/sh
                eval "$("$HOME/nonet" %s)"
                status=$?
                env >"$CALLS"
                exit $status
                """.formatted(arguments));
        return scripts.run(PRODUCTION, "user");
    }

    private Map<String, String> variables() throws IOException {
        return scripts.calls().stream()
                .map(line -> line.split("=", 2))
                .collect(toMap(parts -> parts[0], parts -> parts[1]));
    }

    private String printed(String arguments, int exitCode) throws Exception {
        scripts.script("user", "#!/bin/sh\nexec \"$HOME/nonet\" " + arguments + " 2>/dev/null\n");
        assertThat(scripts.run(Map.of(), "user")).isEqualTo(exitCode);
        return scripts.said();
    }
}
