package io.nonet.jobs.internal.edit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Versions;
import io.nonet.topology.versions.internal.JobSetting;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class NewerSyntaxTest {
    /** The blocks around a text, the text with a semicolon for each line break, what is left of it, and its treatments. */
    private static final String CASES = """
            job              | ui {;description = var.a;link {;url = "}";};}                   |                                      | OMIT
            task             | action "a" {;command = "sh";args = ["-c", <<E;};E;];}           |                                      | OMIT
            task             | dynamic "action" {;for_each = var.a;content {;command = "a";};} |                                      | OMIT
            task             | consul {}                                                       |                                      | OMIT
            group            | consul {}                                                       | consul {}                            |
            task             | meta {;secret = "a";role = "b";}                                | meta { secret = "a" role = "b" }     |
            task             | vault { role = var.a }                                          | vault { policies = [var.a] }         | TRANSLATE
            vault            | role = "a";policies = []                                        | policies = []                        | OMIT
            task             | identity {;name = "vault_default";file = true;}                 |                                      | OMIT
            task             | identity {;name = "aws";file = true;}                           |                                      | NEED
            task             | identity {;env = true;change_mode = "restart";}                 | identity { env = true }              | OMIT
            group            | disconnect {;replace = true;lost_after = "1h";}                 | max_client_disconnect = "1h"         | OMIT TRANSLATE
            group            | disconnect { stop_on_client_after = var.a }                     | stop_after_client_disconnect = var.a | TRANSLATE
            group            | disconnect { replace = false }                                  |                                      | NEED
            template         | change_mode = "restart";once = true                             | change_mode = "noop"                 | TRANSLATE
            template         | once = false                                                    |                                      | OMIT
            volume           | type = "host";access_mode = "single-node-writer"                | type = "host"                        | OMIT
            volume           | type = "csi";access_mode = "a"                                  | type = "csi" access_mode = "a"       |
            task             | driver = "exec";config { work_dir = "/a" }                      | driver = "exec" config { }           | NEED
            task             | driver = "docker";config { work_dir = "/a" }                    | driver = "docker" config { work_dir = "/a" } |
            proxy            | transparent_proxy {}                                            |                                      | NEED
            listener service | max_connections = 1                                             |                                      | CAVEAT
            vault            | allow_token_expiration = true                                   |                                      | CAVEAT
            vault            | allow_token_expiration = false                                  |                                      | OMIT
            volume           | type = "host";attachment_mode = "block-device"                  | type = "host"                        | CAVEAT
            task             | identity {;name = "a";change_mode = "restart";}                 |                                      | CAVEAT
            service          | max_connections = 1                                             | max_connections = 1                  |
            """;

    static List<Object[]> cases() {
        return CASES.lines().<Object[]>map(line -> line.split(" *\\| *", -1)).toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void rewritesOnlyWhatIsNewer(String blocks, String text, String left, String treatments) {
        NewerSyntax syntax = new NewerSyntax(file(blocks, text));

        assertThat(syntax.mistakes).isEmpty();
        assertThat(syntax.rewritten()).isEqualToNormalizingWhitespace(file(blocks, left));
        assertThat(syntax.uses.stream().map(use -> use.treatment().name()).collect(Collectors.joining(" ")))
                .isEqualTo(treatments);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            job   | ui { descripton = "a" }                               | description?
            job   | ui {;link { ulr = "a" };}                             | ulr
            job   | ui { description = "a ${var.b}" }                     | var.b
            job   | ui "a" {}                                             | no name
            job   | ui {};ui {}                                           | twice
            job   | ui = "a"                                              | block
            task  | action "a" {}                                         | command
            task  | action { command = "a" }                              | name
            task  | action "a" {;command = "a";args = "-v";}              | args
            task  | identity {;name = "a";change_mode = "signal";}        | change_signal
            task  | identity { change_signal = "SIGHUP" }                 | change_mode
            task  | identity { filepath = "local/a" }                     | file = true
            volume | type = "host";access_mode = "single-node-reader-only" | read_only
            group | disconnect { lost_after = "1d" }                      | lost_after
            group | disconnect { reconcile = "keep_orignal" }             | reconcile
            group | disconnect { replace = flase }                        | replace
            proxy | transparent_proxy { exclude_inbound_port = ["http"] } | exclude_inbound_ports?
            """)
    void findsAMistakeInWhatItLeavesOut(String blocks, String text, String word) {
        assertThat(new NewerSyntax(file(blocks, text)).mistakes)
                .singleElement()
                .asString()
                .contains(word);
    }

    @Test
    void keepsTheLinesOfAnyTextAndHasNothingToDoASecondTime() {
        Random random = new Random(7);
        for (int i = 0; i < 3000; i++) {
            Object[] row = cases().get(random.nextInt(cases().size()));
            StringBuilder text = new StringBuilder(
                    file((String) row[0], (String) row[1]).replace("\n", random.nextBoolean() ? "\r\n" : "\n"));
            int at = random.nextInt(text.length());
            text.replace(
                    at,
                    at + random.nextInt(3),
                    List.of("", "\n", "}", "{", "\"", "/* \n */", " # }\n", "=").get(random.nextInt(8)));
            String rewritten = new NewerSyntax(text.toString()).rewritten();

            assertThat(rewritten.split("\n", -1))
                    .as("%s", text)
                    .hasSameSizeAs(text.toString().split("\n", -1));
            assertThat(new NewerSyntax(rewritten).rewritten()).as("%s", text).isEqualTo(rewritten);

            LeftOutValues values = new LeftOutValues(text.toString(), i % 2 == 0 ? List.of("a") : List.of());
            assertThat(values.withOriginalLines("a:" + values.text().split("\n", -1).length + ",1", "a"))
                    .as("%s", text)
                    .isEqualTo("a:" + rewritten.split("\n", -1).length + ",1");
        }
    }

    @Test
    void theTableHasAllThatTheDefaultVersionRefuses() {
        assertThat(NewerSetting.ALL)
                .map(NewerSetting::name)
                .hasSameElementsAs(JobSetting.ALL.stream()
                        .filter(one -> !one.versions().contains(Versions.DEFAULT.nomad()))
                        .map(JobSetting::name)
                        .toList());
    }

    @Test
    void knowsTheKeysOfEachBlock() {
        assertThat(NewerSetting.ALL)
                .filteredOn(row -> row.type().matches("blocks?|named"))
                .allSatisfy(row -> {
                    String[] path =
                            row.path().replace("route", "listener service").split("\\.", -1);
                    String text =
                            path[1] + (row.type().equals("named") ? " \"a\"" : "") + " {;name = \"a\";unheard = 1;}";
                    assertThat(new NewerSyntax(file(path[0], text)).mistakes).anyMatch(one -> one.contains("unheard"));
                });
    }

    private static String file(String blocks, String text) {
        String[] names = blocks.split(" ", -1);
        return "variable \"a\" {}\njob \"j\" {\n" + String.join(" {\n", names) + " {\n" + text.replace(';', '\n')
                + "\n}".repeat(names.length + 1) + "\n";
    }
}
