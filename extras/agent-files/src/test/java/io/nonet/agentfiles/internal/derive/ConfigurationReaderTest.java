package io.nonet.agentfiles.internal.derive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.topology.TopologyException;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSetting.Form;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationReaderTest {
    private static final List<String> PIECES = List.of(
            "a", "\"", "\\", "${", "{", "}", "[", "]", "\n", " ", "=", "#", "/*", "<<E\n", "E\n", "é", "1", ",", "true",
            ":");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plugin \"docker\" { config { pids_limit = 5, allow_caps = [\"a\", \"b\",] } }",
                "\uFEFFplugin = { docker = { config = {\r\n pids_limit = 5\r\n allow_caps = [\"a\", /* c */ \"b\"] } } }",
                "{\"plugin\": [{\"docker\": [{\"config\": {\"pids_limit\": 5, \"x\": null, \"allow_caps\": [\"\\u0061\", \"b\"]}}]}]}"
            })
    void readsTheSameFromEachWayToWriteIt(String text) {
        assertThat(values(text))
                .isEqualTo(Map.of(
                        "plugin.docker.config.pids_limit",
                        List.of("5"),
                        "plugin.docker.config.allow_caps",
                        List.of("a", "b")));
    }

    @ParameterizedTest
    @CsvSource({
        "'// ours', 'expected JSON, found a comment'",
        "'\"a\" = 1', 'expected JSON, found the syntax of HCL'",
        "'a: 1', 'expected a key in quotation marks, found something else'"
    })
    void refusesWhatNeitherAgentTakesInJson(String line, String problem) {
        assertThatThrownBy(() -> values("{\n" + line + "\n}")).hasMessage("x:2: " + problem);
    }

    @Test
    void readsAnyTextThatWasWritten() {
        Random random = new Random(11);
        for (int i = 0; i < 2000; i++) {
            String one = text(random);
            String other = text(random);
            String hcl = ConfigurationWriter.write(List.of(
                    AgentSetting.of("a.b", Form.TEXT, one), AgentSetting.of("plugin.p.c", Form.LIST, other, one)));

            assertThat(values(hcl)).as(hcl).isEqualTo(Map.of("a.b", List.of(one), "plugin.p.c", List.of(other, one)));
        }
    }

    @Test
    void readsAnyFolderOrNamesItsProblem() {
        Random random = new Random(12);
        for (int i = 0; i < 1000; i++) {
            String text = "client { enabled = true\n meta { a = " + text(random) + "\n} }";
            try {
                assertThat(AgentFilesReader.ofTexts("ours", Map.of("nomad.hcl", text), List.of())
                                .nomadClients())
                        .hasSize(3);
            } catch (TopologyException e) {
                assertThat(e).as(text).hasMessageContaining("nomad.hcl:");
            }
        }
    }

    private static String text(Random random) {
        return random.ints(random.nextInt(8), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    private static Map<String, List<String>> values(String text) {
        return new AgentSettings(ConfigurationReader.read("x", text))
                .values()
                .collect(Collectors.toMap(AgentSetting::key, AgentSetting::values));
    }
}
