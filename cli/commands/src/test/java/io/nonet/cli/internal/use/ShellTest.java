package io.nonet.cli.internal.use;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.use.EnvCommand.Change;
import io.nonet.cli.internal.use.EnvCommand.EnvFormat;
import io.nonet.support.internal.ShellWord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShellTest {
    private static final String NASTY = "/tmp/a b/it's $HOME `id` \"q\" \\ * ; # \n!";
    private static final Change TAKEN_AWAY = new Change(Map.of(), List.of("A"), Optional.empty());

    @Test
    void posixShellKeepsSpecialCharacters() throws Exception {
        String script = EnvFormat.sh.render(change(Map.of("CONSUL_CACERT", NASTY), Optional.empty()), "");

        assertThat(evaluated(script, "printf %s \"$CONSUL_CACERT\"")).isEqualTo(NASTY);
    }

    @Test
    void posixShellAddsAFolderToPathOnce() throws Exception {
        String script = EnvFormat.sh.render(change(Map.of(), Optional.of(Path.of("/a b/it's*"))), "");

        assertThat(evaluated(script, "PATH=/bin; eval \"$1\"; eval \"$1\"; printf %s \"$PATH\""))
                .isEqualTo("/a b/it's*:/bin");
        assertThat(evaluated(script, "PATH=/bin:\"/a b/it's*\"; eval \"$1\"; printf %s \"$PATH\""))
                .isEqualTo("/a b/it's*:/bin:/a b/it's*");
    }

    @Test
    void posixShellUnsetsVariables() throws Exception {
        Change change = EnvCommand.undo(Path.of("/cache/bin"), "/cache/bin/x:/bin");

        assertThat(evaluated(
                        "",
                        "NOMAD_ADDR=x; eval \"$2\"; printf %s \"${NOMAD_ADDR-gone} $PATH\"",
                        EnvFormat.sh.render(change, "")))
                .isEqualTo("gone /bin");
    }

    @Test
    void unsetsVariablesOfAnEarlierChange() throws Exception {
        Change change = new Change(Map.of("CONSUL_HTTP_ADDR", "new"), ClientVariables.NAMES, Optional.empty());

        assertThat(evaluated(
                        "",
                        "CONSUL_HTTP_ADDR=old; NOMAD_ADDR=old; eval \"$2\";"
                                + " printf %s \"$CONSUL_HTTP_ADDR ${NOMAD_ADDR-gone}\"",
                        EnvFormat.sh.render(change, "")))
                .isEqualTo("new gone");
    }

    @Test
    void fishQuotesBackslashesAndQuotes() {
        assertThat(EnvFormat.fish.render(change(Map.of("A", "it's \\ $x"), Optional.of(Path.of("/it's"))), ""))
                .isEqualTo("set -gx A 'it\\'s \\\\ $x';\n"
                        + "test \"$PATH[1]\" = '/it\\'s'; or set -gx PATH '/it\\'s' $PATH; true;");
        assertThat(EnvFormat.fish.render(TAKEN_AWAY, "")).isEqualTo("set -eg A; not set -qU A; or set -gx A ''; true;");
    }

    @Test
    void powerShellDoublesEveryKindOfQuote() {
        assertThat(EnvFormat.powershell.render(
                        change(Map.of("A", "it's \u2019 $x"), Optional.of(Path.of("/it's"))), ""))
                .isEqualTo("$env:A = 'it''s \u2019\u2019 $x'\n"
                        + "if (-not $env:PATH.StartsWith('/it''s:')) { $env:PATH = '/it''s:' + $env:PATH }");
        assertThat(EnvFormat.powershell.render(TAKEN_AWAY, ""))
                .isEqualTo("Remove-Item -ErrorAction SilentlyContinue Env:A");
    }

    @Test
    void jsonHasTheWholePath() throws IOException {
        Change change = change(Map.of("A", NASTY), Optional.of(Path.of("/first")));

        JsonNode fresh = new ObjectMapper().readTree(EnvFormat.json.render(change, "/bin"));
        JsonNode again = new ObjectMapper().readTree(EnvFormat.json.render(change, "/first:/bin"));

        assertThat(fresh.path("A").asText()).isEqualTo(NASTY);
        assertThat(fresh.path("PATH").asText()).isEqualTo("/first:/bin");
        assertThat(again.path("PATH").asText()).isEqualTo("/first:/bin");
    }

    @Test
    void jsonHasNullForUnsetVariables() throws IOException {
        assertThat(EnvFormat.json.render(TAKEN_AWAY, "/bin")).isEqualToIgnoringWhitespace("{\"A\": null}");
    }

    @Test
    void quotesACommandLineOnlyWhereNeeded() {
        assertThat(ShellWord.line(List.of("./nonet", "up", "--config", "my file.yaml", "--name=x")))
                .isEqualTo("./nonet up --config 'my file.yaml' --name=x");
    }

    private static Change change(Map<String, String> set, Optional<Path> first) {
        return new Change(set, List.of(), first);
    }

    /** Evaluates a script in a shell, then runs {@code then}, where {@code $1} is the script. Returns the output. */
    private static String evaluated(String script, String then, String... more) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "eval \"$1\"; " + then, "sh", script));
        command.addAll(List.of(more));
        Process shell = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).isZero();
        return printed;
    }
}
