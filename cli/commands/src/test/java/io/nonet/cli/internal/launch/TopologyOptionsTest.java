package io.nonet.cli.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class TopologyOptionsTest {
    private static final String TEAM = "name: team\nnomad-clients: 2\nversions:\n  consul: 1.21.4\n  nomad: 1.10.5\n";
    private static final Versions PINNED = new Versions("1.21.4", "1.10.5");

    private final TestingTerminal terminal = TestingTerminal.plain();

    @TempDir
    private Path folder;

    @Command(name = "any")
    static final class AnyCommand extends ClusterCommand {
        @Mixin
        final TopologyOptions options = new TopologyOptions();

        Topology topology() {
            return options.choice().topology();
        }

        String cluster() {
            return name();
        }

        @Override
        public Integer call() {
            return 0;
        }
    }

    @Test
    void withoutAFileItChoosesNineNodesAndSaysNothing() {
        assertThat(command().topology()).isEqualTo(Topology.nineNodes());
        assertThat(command().cluster()).isEqualTo("nonet");
        assertThat(terminal.said()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonet.yaml", "nonet.yml"})
    void usesTheFileOfTheFolderAndSaysSoOnceOnStandardError(String name) throws IOException {
        write(name, TEAM);
        AnyCommand command = command();

        assertThat(command.topology().versions()).isEqualTo(PINNED);
        assertThat(command.topology().nomadClients()).hasSize(2);
        assertThat(command.cluster()).isEqualTo("team");
        assertThat(terminal.said()).containsOnlyOnce(name);
        assertThat(terminal.printed()).isEmpty();
    }

    @Test
    void namesTheFileThatItIgnoresIfBothAreThere() throws IOException {
        write("nonet.yaml", TEAM);
        write("nonet.yml", "name: other");

        assertThat(command().topology().name()).isEqualTo("team");
        assertThat(terminal.said()).contains("nonet.yml");
    }

    @Test
    void readsFilesAsWindowsSavesThem() throws IOException {
        String text = TEAM.replace("\n", "\r\n");
        write("nonet.yaml", "\uFEFF" + text);
        assertThat(command().topology().versions()).isEqualTo(PINNED);
        assertThat(command().cluster()).isEqualTo("team");
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, it is in UTF-16", "UTF-16LE, it is in UTF-16", "ISO-8859-1, line 1 is not in UTF-8"})
    void refusesAnotherEncodingAndStillKnowsTheClustersName(Charset charset, String cause) throws IOException {
        Files.writeString(folder.resolve("nonet.yaml"), "# Köln\n" + TEAM, charset);

        assertThatThrownBy(() -> command().topology()).hasMessageContainingAll("nonet.yaml: " + cause, "as UTF-8");
        assertThat(command().cluster()).isEqualTo("team");
    }

    @Test
    void refusesAByteOrderMarkInAnAgentsFile() throws IOException {
        write("nonet.yaml", "configuration: {nomad: more.hcl}");
        write("more.hcl", "\uFEFFlog_level = \"debug\"\r\n");

        assertThatThrownBy(() -> command().topology())
                .hasMessageContaining("more.hcl: it begins with a byte order mark, which Nomad refuses");
    }

    @Test
    void optionsOverrideTheFile() throws IOException {
        write("nonet.yaml", TEAM);

        assertThat(command("--nomad", "1.11.3").topology().versions()).isEqualTo(new Versions("1.21.4", "1.11.3"));
        assertThat(command("--name", "mine").cluster()).isEqualTo("mine");
    }

    @Test
    void anotherFileOrNoneReplacesItEvenIfItIsBroken() throws IOException {
        write("nonet.yaml", "name: team\n[");
        write("other.yaml", "name: other");

        assertThat(command("--config", "other.yaml").topology())
                .isEqualTo(Topology.nineNodes().withName("other"));
        assertThat(command("--no-config").topology()).isEqualTo(Topology.nineNodes());
        assertThat(command("--no-config").cluster()).isEqualTo("nonet");
        assertThat(terminal.said()).isEmpty();
        assertThatThrownBy(command("--no-config", "--config", "other.yaml")::topology)
                .isInstanceOf(WrongSettingException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nomad-clinets: 2\nname: team # ours\n",
                "versions: {nomad: [\r\nname: \"team\"\r\n",
                "{name: team, configuration: {consul: gone.hcl}}"
            })
    void theNameCountsEvenIfTheRestOfTheFileIsWrong(String yaml) throws IOException {
        write("nonet.yaml", yaml);

        assertThat(command().cluster()).isEqualTo("team");
    }

    @Test
    void aFileWithoutAValidNameLeavesTheDefaultName() throws IOException {
        write("nonet.yaml", "name: ../other");
        assertThat(command().cluster()).isEqualTo("nonet");

        Files.delete(folder.resolve("nonet.yaml"));
        Files.createDirectory(folder.resolve("nonet.yaml"));
        assertThat(command().cluster()).isEqualTo("nonet");
    }

    @Test
    void theTypedCommandWithTheUntypedWordsLaunchesTheSameAfterTheFileHasChanged() throws IOException {
        write("nonet.yaml", TEAM);
        List<String> words = new ArrayList<>(List.of("--nomad", "nomad-client=1.9.7"));
        AnyCommand first = command(words.toArray(String[]::new));
        Topology launched = first.topology();
        words.addAll(first.options.choice().untypedWords(launched));
        write("nonet.yaml", TEAM.replace("1.10.5", "1.11.3").replace("1.21.4", "1.22.1"));

        assertThat(command(words.toArray(String[]::new)).topology()).isEqualTo(launched);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    private AnyCommand command(String... words) {
        AnyCommand command = new AnyCommand();
        command.toCommandLine(new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
                    throw new AssertionError("no engine is needed");
                }))
                .parseArgs(words);
        return command;
    }
}
