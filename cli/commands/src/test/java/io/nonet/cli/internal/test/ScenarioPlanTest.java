package io.nonet.cli.internal.test;

import static io.nonet.topology.Agent.CONSUL;
import static io.nonet.topology.Agent.NOMAD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.launch.TopologyOptions;
import io.nonet.cli.internal.settings.TopologyChoice;
import io.nonet.cli.internal.settings.WrongSettingException;
import io.nonet.cli.internal.test.ScenarioCommand.ShippedScenarios;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Driver;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.internal.EffectiveSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

class ScenarioPlanTest {
    private static final ShippedScenarios SHIPPED = ShippedScenarios.find();
    private static final String PINNED = "versions: {consul: 1.21.4, nomad: 1.10.5}\n";

    private final TestingTerminal terminal = TestingTerminal.plain();

    @TempDir
    private Path folder;

    @Command
    static final class Options {
        @Mixin
        final TopologyOptions topology = new TopologyOptions();

        @Mixin
        final UpgradeOptions upgrade = new UpgradeOptions();
    }

    @Test
    void aScenarioKeepsItsNodesAndGetsVersionsAndConfiguration() throws IOException {
        Files.writeString(folder.resolve("limits.hcl"), "log_level = \"debug\"\n");
        write(PINNED + "datacenter: ams\nnomad-clients: 7\nconfiguration: {consul: limits.hcl}\n");

        Topology topology = plan("ring", "--consul 1.22.1").topology();

        assertThat(topology.nodes())
                .isEqualTo(SHIPPED.named("ring").orElseThrow().topology().nodes());
        assertThat(topology.datacenter()).isEqualTo("dc1");
        assertThat(topology.allVersions()).containsExactly(new Versions("1.22.1", "1.10.5"));
        assertThat(topology.configuration()).extracting(ConfigurationFile::name).containsExactly("limits.hcl");
        assertThat(terminal.said()).contains("ring");
    }

    @Test
    void theVersionOfANodeGoesToTheNodeOfTheSameRoleAndNumber() throws IOException {
        write("""
                nomad-clients: 5
                node-names: {nomad-client: worker}
                versions: {nomad: [1.11.3, worker-1=1.10.5, worker-4=1.10.4]}
                """);

        assertThat(plan("node-drain", "").topology().versionsOf(NOMAD)).isEqualTo("1.11.3, nomad-client-1=1.10.5");
    }

    @ParameterizedTest
    @CsvSource({"leader-election, consul-servers: 5, 11, ams", "leader-election, nomad-servers: 1, 9, dc1"})
    void aScenarioRunsOnTheNodesOfTheFileIfItCan(String scenario, String line, int nodes, String datacenter)
            throws IOException {
        write("name: team\nsubnet: 10.83.7.0/24\ndatacenter: ams\n" + line);

        Topology topology = plan(scenario, "").topology();

        assertThat(topology.nodes()).hasSize(nodes);
        assertThat(topology.datacenter()).isEqualTo(datacenter);
        assertThat(topology.name()).isNotEqualTo("team");
        assertThat(topology.subnet()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {consul: 1.21.4, nomad: 1.10.5} | --system nomad --to 1.11.3                | 1.21.4 | 1.10.5 |        | 1.11.3
            {consul: 1.21.4, nomad: 1.10.5} | --to consul=1.22.1                        | 1.21.4 | 1.10.5 | 1.22.1 |
            {consul: 1.21.4, nomad: 1.10.5} | --to consul=1.22.1 --to nomad=1.11.3      | 1.21.4 | 1.10.5 | 1.22.1 | 1.11.3
            {consul: 1.21.4, nomad: 1.10.5} | --system nomad --from 1.9.7               | 1.21.4 | 1.9.7  |        | 1.10.5
            {consul: 1.21.4, nomad: 1.10.5} | --from nomad=1.11.3 --to nomad=2.0.0      | 1.21.4 | 1.11.3 |        | 2.0.0
            {consul: 1.21.4, nomad: 1.10.5} | --nomad 1.11.1 --to nomad=1.11.3          | 1.21.4 | 1.11.1 |        | 1.11.3
            {consul: 1.21.4, nomad: 1.10.5} | --no-config                               | 1.13.9 | 1.4.3  | 1.14.3 | 1.6.3
            {nomad: 1.10.5}                 | --system nomad --to 1.11.3                | 1.14.3 | 1.10.5 |        | 1.11.3
            {nomad: 1.6.3}                  | --system nomad --to 1.7.7                 | 1.14.3 | 1.6.3  |        | 1.7.7
            {}                              | ''                                        | 1.13.9 | 1.4.3  | 1.14.3 | 1.6.3
            {}                              | --system nomad --from 1.5.6               | 1.13.9 | 1.5.6  |        | 1.6.3
            {}                              | --consul 1.21.4 --nomad 1.10.5 --to nomad=1.11.3 | 1.21.4 | 1.10.5 | | 1.11.3
            """)
    void anUpgradeHasTheChosenVersions(
            String versions, String options, String consul, String nomad, String newConsul, String newNomad)
            throws IOException {
        write("versions: " + versions);
        for (String scenario : UpgradeOptions.SCENARIOS) {
            ScenarioPlan plan = plan(scenario, options);
            Map<?, String> targets = plan.upgrades().orElseThrow().targets();

            assertThat(plan.topology().allVersions()).containsExactly(new Versions(consul, nomad));
            assertThat(targets.get(CONSUL)).isEqualTo(newConsul);
            assertThat(targets.get(NOMAD)).isEqualTo(newNomad);
        }
    }

    @Test
    void anUpgradeNeedsTheImagesOfBothVersionsAndRunsOnlyItsTest() throws IOException {
        write(PINNED);

        ScenarioPlan plan = plan("half-upgraded", "--system nomad --to 1.11.3");

        assertThat(plan.images().map(Topology::versions))
                .containsExactly(new Versions("1.21.4", "1.10.5"), new Versions("1.21.4", "1.11.3"));
        assertThat(plan.upgrades().orElseThrow().tag()).contains("nomad");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--system nomad",
                "--system nomad --to 1.10.5",
                "--to 1.11.3",
                "--to vault=1.11.3",
                "--system consul --to nomad=1.11.3",
                "--to nomad=1.11.2 --to nomad=1.11.3",
                "--nomad nomad-client=1.9.7 --to nomad=1.11.3",
                "--binaries . --to nomad=1.11.3"
            })
    void refusesOptionsThatNameNoPairOfVersions(String options) throws IOException {
        write(PINNED);

        assertThatThrownBy(() -> plan("half-upgraded", options))
                .isInstanceOfAny(ParameterException.class, WrongSettingException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "--to nomad=1.9.7, downgrades",
        "--from nomad=1.11.3, downgrades",
        "--from consul=1.18.2, two minor versions",
        "--from nomad=1.9.2, 1.9.2"
    })
    void refusesAnUnsupportedUpgrade(String options, String reason) throws IOException {
        write(PINNED);

        assertThatThrownBy(() -> plan("half-upgraded", options))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "node-drain, --nomad nomad-client=1.9.7",
        "rolling-upgrade, --to nomad=1.11.3",
        "half-upgraded, --to consul=1.22.1 --from nomad=1.9.7"
    })
    void theWordsOfAPlanRepeatItAfterTheFileHasChanged(String scenario, String options) throws IOException {
        write(PINNED);
        ScenarioPlan first = plan(scenario, options);
        write("versions: {consul: 1.22.3, nomad: 2.0.0}");

        ScenarioPlan again = plan(scenario, first.words());

        assertThat(again.topology()).isEqualTo(first.topology());
        assertThat(again.upgrades()).isEqualTo(first.upgrades());
    }

    @ParameterizedTest
    @CsvSource({
        "partition, --layout single --acl",
        "node-drain, --layout three --no-consul",
        "rolling-upgrade, --layout three --plain-api"
    })
    void aScenarioRunsOnALayoutThatHasWhatItNeeds(String scenario, String options) {
        ScenarioPlan plan = plan(scenario, options);

        assertThat(plan.topology().nomadClients()).isEqualTo(plan.topology().nodes());
        assertThat(plan.topology().acl()).isEqualTo(options.contains("--acl"));
        assertThat(plan.topology().plainApi()).isEqualTo(options.contains("--plain-api"));
        assertThat(plan.topology().hasConsul()).isEqualTo(!options.contains("--no-consul"));
        assertThat(plan(scenario, plan.words()).topology()).isEqualTo(plan.topology());
    }

    @ParameterizedTest
    @CsvSource({
        "node-drain, --layout single, 3 Nomad clients",
        "batch, --no-consul, Consul",
        "gossip, --layout three, 3 consul-server",
        "publishing, --acl, tokens"
    })
    void aScenarioThatDoesNotFitSaysWhatItNeeds(String scenario, String options, String need) {
        assertThatThrownBy(() -> plan(scenario, options))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining(need);
    }

    @Test
    void theLayoutOfAFileIsUsedWhereItFits() throws IOException {
        write("layout: three\nacl: true");

        assertThat(plan("partition", "").topology().nodes()).hasSize(3);
        assertThat(plan("gossip", "").topology())
                .isEqualTo(Topology.builder().acl(true).build());
        assertThat(terminal.said()).contains("gossip").doesNotContain("partition");
    }

    @ParameterizedTest
    @CsvSource({"leader-election, 1", "partition, 1", "node-drain, 3", "rolling-update, 3", "batch, 3"})
    void aScenarioGetsEnoughClientsLikeTheUsers(String scenario, int clients) throws IOException {
        writeOneMachine();

        Topology topology = plan(scenario, "--like agents").topology();

        assertThat(topology.nomadServers()).hasSize(1);
        assertThat(topology.nomadClients()).hasSize(clients).allSatisfy(client -> {
            assertThat(topology.datacenter(client)).isEqualTo("attic");
            assertThat(client.client().pool()).hasValue("small");
            assertThat(topology.drivers(client)).doesNotContain(Driver.RAW_EXEC);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"drivers", "revoked-token"})
    void aScenarioThatNeedsItsOwnClientsGetsTheUsersBehaviour(String scenario) throws IOException {
        writeOneMachine();

        Topology topology = plan(scenario, "--like agents").topology();

        assertThat(topology.nomadClients(Driver.RAW_EXEC)).hasSize(3).allSatisfy(client -> {
            assertThat(topology.datacenter(client)).isEqualTo("dc1");
            assertThat(client.client().pool()).isEmpty();
            assertThat(EffectiveSettings.of(topology, client, NOMAD).text("client.max_kill_timeout"))
                    .hasValue("45s");
        });
        assertThat(terminal.said()).contains("scenario " + scenario);
    }

    @ParameterizedTest
    @CsvSource({"--no-consul, Consul", "--layout single, 3 Nomad clients"})
    void theUsersClusterGetsNeitherConsulNorAnotherLayout(String option, String need) throws IOException {
        writeOneMachine();

        assertThatThrownBy(() -> plan("batch", "--like agents " + option))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining(need);
    }

    private void writeOneMachine() throws IOException {
        Path agents = Files.createDirectory(folder.resolve("agents"));
        Files.writeString(agents.resolve("consul.hcl"), "server = true\nbootstrap_expect = 1\n");
        Files.writeString(agents.resolve("nomad.hcl"), """
                datacenter = "attic"
                server {
                  enabled          = true
                  bootstrap_expect = 1
                }
                client {
                  enabled          = true
                  node_pool        = "small"
                  max_kill_timeout = "45s"
                }
                """);
    }

    private void write(String yaml) throws IOException {
        Files.writeString(folder.resolve("nonet.yaml"), yaml);
    }

    private ScenarioPlan plan(String scenario, String words) {
        return plan(scenario, words.isEmpty() ? List.of() : List.of(words.split(" ")));
    }

    private ScenarioPlan plan(String scenario, List<String> words) {
        Options options = new Options();
        new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(words.toArray(String[]::new));
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
            throw new EnvironmentUnusableException("No engine.", "A plan needs none.");
        });
        return ScenarioPlan.of(
                SHIPPED.named(scenario).orElseThrow(),
                new TopologyChoice(context.host(), options.topology.settings()),
                options.upgrade,
                context);
    }
}
