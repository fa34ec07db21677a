package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.use.HoldTunnelsCommand;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {
    private final TestingTerminal terminal = TestingTerminal.plain();

    @TempDir
    private Path folder;

    @Test
    void helpListsAllCommands() {
        assertThat(run("help")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed())
                .contains(
                        "up ", "status ", "list ", "env ", "ui ", "exec ", "logs ", "down ", "sweep ", "doctor ",
                        "help ")
                .doesNotContain("warm-up");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up",
                "status",
                "list",
                "env",
                "ui",
                "exec",
                "logs",
                "image",
                "forward",
                "load",
                "torture",
                "upgrade",
                "scenario",
                "versions",
                "report",
                "dashboard",
                "stop",
                "start",
                "completion",
                "down",
                "sweep",
                "doctor"
            })
    void everyCommandHasHelpWithExamples(String command) {
        assertThat(run(command, "--help")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed())
                .contains("Usage: nonet " + command, "--debug", "Examples:", "./nonet " + command);
        assertThat(terminal.printed().lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
    }

    @Test
    void theFirstHelpFitsAScreenAndLeadsToAllCommands() {
        assertThat(run("--help")).isEqualTo(ExitCode.OK);

        assertThat(terminal.printed())
                .contains("  try ", "  up ", "./nonet help")
                .doesNotContain("starve");
        assertThat(terminal.printed().lines()).hasSizeLessThanOrEqualTo(40);
    }

    @Test
    void selftestOffersNoOptionThatItRefuses() {
        assertThat(run("selftest", "--help")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).contains("--vault").doesNotContain("--layout", "--acl");

        assertThat(run("selftest", "--layout", "three")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("nine nodes");
    }

    @Test
    void helpHasAGroupForEachCommandAndEachOptionOfTry() {
        assertThat(run("help")).isEqualTo(ExitCode.OK);
        assertThat(run("try", "--help")).isEqualTo(ExitCode.OK);

        assertThat(terminal.printed().lines().filter(line -> line.matches("  [a-z]+ .*")))
                .first()
                .asString()
                .startsWith("  scenario ");
        assertThat(terminal.printed())
                .containsSubsequence("--stand-ins", "--acl")
                .doesNotContain("Others:");
    }

    @Test
    void completesCommandsInEachShell() throws Exception {
        assertThat(run("completion", "fish")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed())
                .contains(
                        "complete -c nonet -n '__fish_use_subcommand' -a up -d 'Launch a cluster",
                        "complete -c nonet -n '__fish_seen_subcommand_from up' -l consul -r -F")
                .doesNotContain("warm-up");

        TestingTerminal bash = TestingTerminal.plain();
        assertThat(run(bash, "completion", "bash")).isEqualTo(ExitCode.OK);
        Path script = Files.writeString(folder.resolve("completion"), bash.printed());
        Process words = new ProcessBuilder(
                        "bash",
                        "-c",
                        "source " + script
                                + "; COMP_WORDS=(nonet sta); COMP_CWORD=1; _complete_nonet; echo ${COMPREPLY[*]}")
                .start();
        assertThat(new String(words.getInputStream().readAllBytes(), UTF_8)).contains("status", "start");
    }

    @Test
    void namesTheFolderWithoutRuns() {
        assertThat(run("report", "all", "nowhere")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("expected a folder with runs, found none in", "nowhere");
    }

    @Test
    void showsHelpOfACommandWithHelpBeforeItsName() {
        assertThat(run("help", "down")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).contains("Usage: nonet down");
    }

    @Test
    void showsVersions() {
        assertThat(run("--version")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).contains("nonet ", "Consul 1.14.3", "Nomad 1.6.3");
    }

    @Test
    void suggestsTheNearestCommand() {
        assertThat(run("stauts")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("unknown command 'stauts'", "Did you mean status?", "See nonet --help");
        assertThat(terminal.printed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"99999", "65536", "-1"})
    void refusesInvalidPorts(String port) {
        assertThat(run("dashboard", "--port", port)).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--port: expected 0 to 65535, found " + port);
    }

    @Test
    void suggestsTheNearestOption() {
        assertThat(run("up", "--nmae", "x")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("unknown option '--nmae'", "Did you mean --name?", "See nonet up --help");
    }

    @Test
    void suggestsNothingIfNoWordIsSimilar() {
        assertThat(run("kubernetes")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("'kubernetes'").doesNotContain("Did you mean");
    }

    @Test
    void namesWhatAnOptionExpected() {
        assertThat(run("up", "--wait", "soon")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--wait", "90s", "'soon'");
        assertThat(run("up", "--keep", "sometimes")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--keep", "always, on-failure, never", "'sometimes'");
        assertThat(run("env", "--shell", "tcsh")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--shell", "fish", "'tcsh'");
    }

    @Test
    void refusesAReleaseWithTheReason() {
        assertThat(run("up", "--nomad", "1.9.2")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).contains("Nomad 1.9.2 can lose all", "Choose another version");
        assertThat(run("scenario", "run", "node-drain", "--nomad", "1.9.3")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void warnsOfAVersionThatWasNotTested() {
        assertThat(run("up", "--consul", "1.15.4")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).contains("nonet: warning: Consul 1.15.4 was never tested", "No engine.");
    }

    @Test
    void refusesInvalidVersions() {
        assertThat(run("up", "--consul", "latest")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--consul: expected a version such as 1.14.3, found \"latest\"");
        assertThat(run("up", "--binaries", "mine")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--binaries: expected a folder with consul, nomad or both, found mine");
        assertThat(run("up", "--nomad", "nomad-client-3=1.5.6")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said())
                .contains(
                        "--nomad: expected the role or the name of a node that runs nomad, found nomad-client-3=1.5.6");
    }

    @Test
    void refusesAnUpgradeWithoutAVersion() {
        assertThat(run("upgrade")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("expected --consul VERSION, --nomad VERSION or both");
        assertThat(run("upgrade", "--nomad", "newest")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--nomad: expected a version such as 1.14.3, found \"newest\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leader-election --system nomad                          | 64 | rolling-upgrade or half-upgraded only
            rolling-upgrade --to 1.6.3                              | 64 | --from, --to: expected with --system consul or
            rolling-upgrade --system vault                          | 64 | '--system'
            rolling-upgrade --system nomad --from old               | 64 | --from: expected a version such as 1.14.3
            rolling-upgrade --system nomad --from 1.6.3             | 64 | --to: expected another version than 1.6.3
            rolling-upgrade --system nomad --from 1.6.3 --to 1.4.3  | 3  | HashiCorp does not support downgrades
            rolling-upgrade --system nomad --from 1.5.6 --to 1.9.4  | 3  | refuse clients older than 1.6
            rolling-upgrade --system nomad --from 1.8.4 --to 1.9.2  | 3  | Nomad 1.9.2 can lose all
            rolling-upgrade --system nomad --from 1.4.3 --to 1.6.3  | 3  | skips a minor version
            """)
    void checksTheUpgradeOfAScenarioBeforeItRuns(String words, int code, String expected) {
        assertThat(run(("scenario run " + words).split(" +"))).isEqualTo(code);
        assertThat(terminal.said()).contains(expected);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void refusesALifetimeOutOfRange() {
        assertThat(run("up", "--ttl", "0s")).isEqualTo(ExitCode.USAGE);
        assertThat(run("up", "--ttl", "4000d")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--ttl");
    }

    @Test
    void refusesAnInvalidClusterName() {
        assertThat(run("down", "--name", "../other")).isEqualTo(ExitCode.USAGE);
        assertThat(run("up", "--name", "Not A Name")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("../other", "Not A Name");
    }

    @Test
    void refusesAMissingConfigurationFile() {
        assertThat(run("up", "--config", folder.resolve("none.yaml").toString()))
                .isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("none.yaml");
    }

    @Test
    void namesTheWrongLineOfAConfigurationFile() throws Exception {
        Path file = Files.writeString(folder.resolve("wrong.yaml"), "name: x\nnomad-clinets: 2\n");
        assertThat(run("up", "--config", file.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("wrong.yaml:2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --seed    | seven            | seven
                    --for     | 5s               | found 5.0 s
                    --for     | 2d               | at most 1 d
                    --overlap | 0                | from 1 to 10, found 0
                    --faults  | flood=1          | found flood
                    --faults  | kill=0,loss=0    | above 0
                    --faults  | kill             | kill=3,partition=5
                    """)
    void tortureChecksItsOptions(String option, String value, String expected) {
        assertThat(run("torture", option, value)).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains(expected);
    }

    @Test
    void tortureTakesEitherAScheduleOrASeed() {
        assertThat(run("torture", "--schedule", "x.json", "--seed", "7")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--schedule: expected without --seed, --for, --faults and --overlap");
    }

    @Test
    void tortureCreatesNoRunWithoutDocker() {
        assertThat(run("torture", "--seed", "7")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--latency 200ms", "--slice 100 --pause 5ms", "--bandwidth 10", "--slow-close 1s"})
    void slowNeedsOnlyOneOfItsOptions(String how) {
        assertThat(run(("slow consul-0 consul-1 " + how).split(" "))).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).contains("No engine.");
    }

    @Test
    void execNeedsTwoDashesBeforeTheOptionsOfACommand() {
        assertThat(run("exec", "consul-0", "ls", "-l")).isEqualTo(ExitCode.USAGE);
        assertThat(run("exec", "consul-0", "--", "ls", "-l")).isEqualTo(ExitCode.UNUSABLE);
    }

    @Test
    void exitsWithThreeWithoutDocker() {
        assertThat(run("status")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).isEqualTo("nonet: No engine.\n  What to do: Start one.\n");
    }

    @Test
    void createsNoRunWithoutDocker() {
        assertThat(run("up")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void envUnsetNeedsNoDocker() {
        assertThat(run("env", "--unset")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).contains("unset CONSUL_HTTP_ADDR", "unset NOMAD_TLS_SERVER_NAME");
    }

    @Test
    void envPrintsNothingOnStandardOutputIfItFails() {
        assertThat(run("env")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.printed()).isEmpty();
    }

    private int run(String... arguments) {
        return run(terminal, arguments);
    }

    private int run(TestingTerminal shown, String... arguments) {
        CliContext context = new CliContext(
                shown.terminal(),
                Clock.fixed(Instant.parse("2030-01-01T00:00:00Z"), ZoneOffset.UTC),
                folder,
                Map.of("PATH", "/usr/bin", "HOME", "/home/someone"),
                () -> {
                    throw new EnvironmentUnusableException("No engine.", "Start one.");
                });
        return new Main(context, false).run(arguments);
    }

    @Test
    void aDryRunOfUpChecksTheFileAndNamesTheNodesWithoutAnEngine() throws IOException {
        Files.writeString(folder.resolve("nonet.yaml"), "layout: three\n");
        assertThat(run("up", "--dry-run")).isEqualTo(ExitCode.OK);
        assertThat(terminal.said()).contains("node-0", "node-2");
        assertThat(folder.resolve("runs")).doesNotExist();

        Files.writeString(folder.resolve("nonet.yaml"), "layout: four\n");
        assertThat(run("up", "--dry-run")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void everySubcommandHasHelpWithExamples() {
        assertThat(run("scenario", "run", "--help")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).contains("Usage: nonet scenario run", "--cluster", "Examples:");
    }

    @Test
    void scriptsGetOneLineForEachScenario() {
        assertThat(run("scenario", "list")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed())
                .containsPattern("\nleader-election +\\d+ s +9 nodes +[A-Z]")
                .containsPattern("\nrolling-upgrade +\\d+ s +9 nodes Consul 1.13.9 Nomad 1.4.3 +[A-Z]");
        assertThat(terminal.printed().lines().skip(1))
                .allSatisfy(line -> assertThat(line).matches("[a-z].*"));
    }

    @Test
    void execDoesNotReplaceAnArgumentByTheWordsOfAFile() throws IOException {
        String argument = "@" + Files.writeString(folder.resolve("job.json"), "two words");
        CliContext context = new CliContext(terminal.terminal(), Clock.systemUTC(), folder, Map.of(), () -> {
            throw new AssertionError("parsing needs no engine");
        });

        List<String> command = new Main(context, false)
                .parserOf("exec")
                .parseArgs("consul-0", "--", "curl", "-d", argument)
                .matchedPositionalValue(1, List.of());

        assertThat(command).containsExactly("curl", "-d", argument);
    }

    @Test
    void unknownScenarioListsTheKnownOnes() {
        assertThat(run("scenario", "run", "nod-drain")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("'nod-drain'", "did you mean node-drain?", "leader-election");
        assertThat(run("scenario")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("expected list or run");
    }

    @Test
    void mainClassIsRight() {
        assertThat(HoldTunnelsCommand.MAIN_CLASS).isEqualTo(Main.class.getName());
    }
}
