package io.nonet.cli.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cli.TestingNonet;
import io.nonet.cli.TestingTerminal;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.use.TestingExec;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import io.nonet.digitalocean.fake.TestingTime;
import io.nonet.digitalocean.internal.Binaries;
import io.nonet.digitalocean.internal.DigitalOcean;
import io.nonet.digitalocean.internal.DropletProvisioner;
import io.nonet.digitalocean.internal.LaunchPlan;
import io.nonet.digitalocean.internal.OperatorAddress;
import io.nonet.digitalocean.internal.Quote;
import io.nonet.digitalocean.internal.RunId;
import io.nonet.digitalocean.internal.api.Exchange;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloudCommandsTest {
    private static final String TOKEN = FakeDigitalOcean.TOKEN;
    private static final Instant START = Instant.parse("2030-01-02T03:04:05Z");

    private final TestingTerminal terminal = TestingTerminal.plain();
    private final TestingTime time = new TestingTime();
    private final Map<String, String> environment = new HashMap<>(Map.of("HOME", "/home/someone"));

    @TempDir
    private Path folder;

    private FakeDigitalOcean fake;
    private Set<String> foreign;

    @BeforeEach
    void start() {
        fake = FakeDigitalOcean.start(time, FakeBehavior.calm());
        fake.addForeignResources();
        foreign = fake.everything();
        environment.put("DIGITALOCEAN_TOKEN", TOKEN);
        environment.put("DIGITALOCEAN_API_URL", fake.uri().toString());
    }

    /** No command may change the resources of others, or print the token. */
    @AfterEach
    void stop() {
        assertThat(fake.everything()).containsAll(foreign);
        assertThat(terminal.said() + terminal.printed()).doesNotContain(TOKEN);
        fake.close();
    }

    private int run(String... arguments) {
        return TestingNonet.run(context(), arguments);
    }

    private CliContext context() {
        return new CliContext(terminal.terminal(), Clock.fixed(START, ZoneOffset.UTC), folder, environment, () -> {
            throw new EnvironmentUnusableException("No engine.", "Start one.");
        });
    }

    @Test
    void showsThePriceOfALaunch() {
        assertThat(run("up", "--on", "digitalocean", "--region", "sgp1", "--dry-run"))
                .isEqualTo(ExitCode.OK);
        assertThat(terminal.printed())
                .contains(
                        "9 droplets in sgp1 (6 × s-1vcpu-1gb, 3 × s-1vcpu-2gb): $0.10716 an hour, $0.43 for 4 h",
                        "$77.16 a month");
        assertThat(fake.everything()).isEqualTo(foreign);
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "batch partition --dry-run, 0",
        "batch, 64",
        "batch --yes --cluster mine, 64",
        "batch --yes --keep always, 64",
        "batch --yes --max-cost 0.01, 3",
        "rolling-upgrade --yes, 3"
    })
    void scenariosCostNothingUnlessTheyCanRunAndThePriceIsAccepted(String arguments, int exit) {
        Properties before = (Properties) System.getProperties().clone();
        try {
            assertThat(run(("scenario run " + arguments + " --on digitalocean --region sgp1").split(" ")))
                    .as(terminal.said())
                    .isEqualTo(exit);
        } finally {
            System.setProperties(before);
        }
        assertThat(fake.served()).noneMatch(call -> call.method().equals("POST"));
    }

    @Test
    void showsThePriceAsJson() {
        assertThat(run("up", "--on", "digitalocean", "--region", "sgp1", "--json", "--dry-run"))
                .isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).contains("\"dollarsAnHour\" : 0.10716");
    }

    @Test
    void launchesNothingBeforeThePriceIsAccepted() {
        assertThat(run("up", "--on", "digitalocean", "--region", "sgp1")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("$0.10716 an hour", "--yes: expected", "nothing was created");
        assertThat(fake.everything()).isEqualTo(foreign);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void checksAgainAfterThePriceIsAccepted() {
        Quote asked = account().check(plan("nonet", "1f0c"));
        assertThat(CloudLaunch.checkAgain(account(), asked)).isEqualTo(asked);
        fake.addForeignVpc(asked.range().toString());
        assertThat(CloudLaunch.checkAgain(account(), asked).range()).isNotEqualTo(asked.range());
        fake.limitDroplets(5);
        assertThatThrownBy(() -> CloudLaunch.checkAgain(account(), asked))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("5 droplets and has 3; 9 more are needed");
    }

    @Test
    void launchesNothingIfThePriceHasChanged() {
        Quote now = account().check(plan("nonet", "1f0c"));
        Quote asked = new Quote(
                now.plan(),
                now.image(),
                now.range(),
                List.of(new Quote.Line(9, "s-1vcpu-1gb", new BigDecimal("0.01"))));
        assertThatThrownBy(() -> CloudLaunch.checkAgain(account(), asked))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("costs $0.10716 an hour now, not $0.09")
                .hasMessageContaining("nothing was created");
    }

    @Test
    void refusesAnOperatorThatIsNotOneAddress() {
        assertThat(run("up --on digitalocean --region sgp1 --yes --operator 0.0.0.0".split(" ")))
                .isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--operator: expected one IPv4 address");
        assertThat(fake.everything()).isEqualTo(foreign);
    }

    @Test
    void refusesAnInvalidMirror() {
        environment.put("NONET_HASHICORP_URL", "releases");
        assertThat(run("up --on digitalocean --region sgp1 --yes --operator 203.0.113.7".split(" ")))
                .isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).contains("NONET_HASHICORP_URL: expected an address such as https://releases.");
        assertThat(fake.everything()).isEqualTo(foreign);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --region mars1                    | 64 | one of ams3, nyc3, sgp1, found 'mars1'
                    --region sgp1 --size m-99         | 64 | one of s-1vcpu-1gb, s-1vcpu-2gb, s-2vcpu-4gb, found 'm-99'
                    --region nyc3 --size gpu-h100x1-80gb | 64 | size without a GPU in nyc3
                    --region sgp1 --max-cost 0.1      | 3  | $0.10716 an hour, more than
                    --region sgp1 --size boss=x       | 64 | one of the roles consul-server, nomad-server, nomad-client
                    --region sgp1 --max-cost 0        | 64 | --max-cost: expected dollars an hour above 0
                    --region sgp1 --max-cost much     | 64 | 'much'
                    --region sgp1 --max-cost 1e-999999999 | 64 | --max-cost: expected dollars an hour above 0
                    --region sgp1 --max-cost 1e999999999  | 64 | --max-cost: expected dollars an hour above 0
                    --region sgp1 --ttl 9m            | 64 | --ttl: expected at least 10m on DigitalOcean
                    --dry-run                         | 64 | --region: expected with --on digitalocean
                    """)
    void refusesALaunch(String options, int code, String why) {
        assertThat(run(("up --on digitalocean " + options).split(" "))).isEqualTo(code);
        assertThat(terminal.said()).contains(why);
        assertThat(fake.everything()).isEqualTo(foreign);
    }

    @Test
    void uploadsOnlyProgramsForAmd64() {
        Binaries.requireAmd64("amd64");
        assertThatThrownBy(() -> Binaries.requireAmd64("arm64"))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("droplets are amd64, but the machine image on this host is for arm64");
    }

    @Test
    void refusesAnExpiredCluster() {
        reserve(START);
        environment.remove("DIGITALOCEAN_TOKEN");
        assertThat(run("status")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said())
                .contains("Cluster nonet ", "nonet-20300102-030405-1f0c", "0 min ago")
                .contains("$0.10716 an hour until they are removed", "nonet down --name nonet");
    }

    @Test
    void refusesTheNameOfALocalClusterBeforeItAsksToAcceptThePrice() throws IOException {
        Path certificate = ClusterDirectory.of(folder, "nonet").certificate();
        Files.createDirectories(certificate.getParent());
        Files.createFile(certificate);

        assertThat(run("up", "--on", "digitalocean", "--region", "sgp1")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).contains("The name nonet is in use").doesNotContain("an hour");
        assertThat(run("up", "--on", "digitalocean", "--region", "sgp1", "--dry-run"))
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void sshDoesNotGetTheToken() {
        reserve(START.plus(Duration.ofHours(4)));
        ProcessBuilder ssh = TestingExec.process(context(), "nonet", "consul-0", List.of("env"));
        assertThat(ssh.command()).startsWith("ssh").noneMatch(argument -> argument.contains(TOKEN));
        assertThat(ssh.environment())
                .containsEntry("HOME", "/home/someone")
                .allSatisfy((name, value) -> assertThat(value).doesNotContain(TOKEN));
    }

    @Test
    void tellsThePriceOfACluster() {
        reserve(START.plus(Duration.ofHours(4)));
        assertThat(context().droplets().price("nonet")).contains("$0.10716 an hour");
        assertThat(context().droplets().price("other")).isEmpty();
    }

    /** Creates the droplets of a cluster that is launched from this folder. */
    private RunId reserve(Instant expires) {
        DigitalOcean account = account();
        LaunchPlan plan = plan("nonet", "1f0c");
        try (DropletProvisioner launching = DropletProvisioner.launching(
                account,
                folder,
                account.check(plan),
                OperatorAddress.parse("203.0.113.7"),
                new MachineSetUp((machine, topology) -> {}))) {
            launching.reserve(
                    Topology.nineNodes(),
                    new Lease("run", Owner.current(), true, expires, folder.resolve(".nonet/nonet")));
        }
        return plan.run();
    }

    @Test
    void refusesALaunchAboveTheDropletLimit() {
        fake.limitDroplets(5);
        assertThat(run("up", "--on", "digitalocean", "--region", "sgp1")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).contains("5 droplets and has 3; 9 more are needed");
    }

    @ParameterizedTest
    @CsvSource({"up --on digitalocean --region sgp1", "down --on digitalocean", "sweep --on digitalocean"})
    void needsAToken(String command) {
        environment.remove("DIGITALOCEAN_TOKEN");
        assertThat(run(command.split(" "))).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said()).contains("DIGITALOCEAN_TOKEN is not set", "What to do");
        assertThat(fake.served()).isEmpty();
    }

    @Test
    void needsTheRightToken() {
        environment.put("DIGITALOCEAN_TOKEN", "dop_v1_revoked");
        assertThat(run("up", "--on", "digitalocean", "--region", "sgp1")).isEqualTo(ExitCode.UNUSABLE);
        assertThat(terminal.said())
                .contains("401", "Unable to authenticate you", "What to do")
                .doesNotContain("dop_v1_revoked");
    }

    @Test
    void removesNothingIfThereIsNoCluster() {
        assertThat(run("down", "--on", "digitalocean")).isEqualTo(ExitCode.OK);
        assertThat(terminal.printed()).contains("There is no cluster nonet on DigitalOcean");
        assertThat(run("down", "--on", "digitalocean", "--run", "consul-0")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--run: expected an ID such as");
    }

    @ParameterizedTest
    @CsvSource({
        "up --region sgp1, --region",
        "down --run nonet-20300102-030405-1f0c, --run",
        "sweep --older-than 4h, --older-than"
    })
    void refusesOptionsOfDigitalOceanForDocker(String command, String option) {
        assertThat(run(command.split(" "))).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains(option + ": expected with --on digitalocean");
    }

    @Test
    void twoProjectsHaveADefaultClusterAndDownRemovesOnlyThisOnes() {
        fake.limitDroplets(30);
        RunId colleagues = launch("nonet", "0001");
        Set<String> others = fake.everything();
        RunId own = reserve(START.plus(Duration.ofHours(4)));

        removal().down("nonet");
        assertThat(terminal.printed()).contains("Removed run " + own);
        removal().down("nonet");

        assertThat(terminal.printed()).contains("--run " + colleagues);
        assertThat(fake.everything()).containsAll(others).noneMatch(resource -> resource.contains(own.toString()));
        removal().down(colleagues);
        assertThat(account().runs()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "2, true", "0, false"})
    void sweepRemovesAnotherProjectsRunOnlyOnceItHasExpired(int hours, boolean isAgeGiven) {
        Optional<Duration> age = isAgeGiven ? Optional.of(Duration.ofHours(hours)) : Optional.empty();
        launch("nonet", "0001");
        Set<String> others = fake.everything();

        time.pause(Duration.ofHours(3));
        removal().sweep(age, Optional.empty(), false);
        assertThat(fake.everything()).isEqualTo(others);

        time.pause(Duration.ofHours(1));
        removal().sweep(age, Optional.empty(), false);
        assertThat(fake.everything()).isEqualTo(foreign);
    }

    @ParameterizedTest
    @CsvSource({
        "versions --help, false",
        "completion, false",
        "up --on digitalocean --region sgp1 --dry-run, true",
        "sweep --dry-run, true"
    })
    void helpAndDryRunsRemoveNoExpiredRun(String command, boolean isNamed) {
        fake.limitDroplets(30);
        RunId run = reserve(START);

        run(command.split(" "));

        assertThat(terminal.said().contains(run.toString())).as(terminal.said()).isEqualTo(isNamed);
        assertThat(fake.served())
                .noneMatch(
                        call -> call.method().equals("DELETE") || call.target().contains("per_page=1&"));
    }

    @Test
    void refusesARunOfAnotherCluster() {
        String run = "one-20300102-030405-1f0c";
        assertThat(run("down", "--on", "digitalocean", "--run", run, "--name", "other"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(terminal.said()).contains("--run, --name: run " + run + " belongs to cluster one, not to other");
        assertThat(fake.served()).isEmpty();
        assertThat(run("down", "--on", "digitalocean", "--run", run, "--name", "one"))
                .isEqualTo(ExitCode.OK);
        assertThat(run("down", "--on", "digitalocean", "--run", run)).isEqualTo(ExitCode.OK);
    }

    @Test
    void interruptedRemovalSaysWhatIsLeftAndWhatItCosts() {
        RunId run = launch("nonet", "1f0c");
        assertThat(CloudRemoval.interrupted(run, account().runs().stream().findFirst()))
                .contains("remaining resources of run " + run, "droplets consul-0 (", "; $0.10716 an hour.")
                .endsWith("Remove them: nonet down --on digitalocean --run " + run);
        assertThat(CloudRemoval.interrupted(run, Optional.empty()))
                .contains("remaining resources of run " + run + " cost money until they are removed");
    }

    @Test
    void sweepsOnlyOldRuns() {
        RunId run = reserve(START.plus(Duration.ofHours(4)));
        time.pause(Duration.ofHours(3));
        removal().sweep(Optional.of(Duration.ofHours(4)), Optional.empty(), false);
        assertThat(terminal.said()).contains("nothing to sweep");
        removal().sweep(Optional.of(Duration.ofHours(2)), Optional.empty(), true);
        assertThat(terminal.printed())
                .contains("Would remove run " + run + ", launched 3 h 0 min ago, expires in", "$0.10716 an hour");
        removal().sweep(Optional.of(Duration.ofHours(2)), Optional.of("other"), false);
        assertThat(fake.everything()).hasSizeGreaterThan(foreign.size());
        removal().sweep(Optional.of(Duration.ofHours(2)), Optional.of("nonet"), false);
        assertThat(fake.everything()).isEqualTo(foreign);
    }

    @ParameterizedTest
    @CsvSource({"GET /v2/firewalls", "GET /v2/account/keys", "GET /v2/tags", "DELETE /v2/vpcs"})
    void sweepDeletesTheDropletsOfAllRunsBeforeItTouchesAnythingFree(String failing) {
        fake.limitDroplets(30);
        launch("one", "0001");
        launch("other", "0002");
        time.pause(Duration.ofHours(5));
        int before = fake.served().size();
        Instant start = time.instant();

        assertThatThrownBy(() -> removal(unansweredAt(failing)).sweep(Optional.empty(), Optional.empty(), false))
                .hasMessageContaining(failing);

        assertThat(fake.served().stream()
                        .skip(before)
                        .takeWhile(call -> call.target().startsWith("/v2/droplets")))
                .filteredOn(call -> call.method().equals("DELETE"))
                .hasSize(18)
                .allMatch(call -> call.at().isBefore(start.plusSeconds(10)));
        removal().sweep(Optional.empty(), Optional.empty(), false);
        assertThat(fake.everything()).isEqualTo(foreign);
    }

    @Test
    void aDropletThatCannotBeDeletedKeepsNoOtherRunOfASweep() {
        fake.limitDroplets(30);
        launch("one", "0001");
        RunId other = launch("other", "0002");
        long stubborn = account().runs().getFirst().droplets().getFirst().id();
        time.pause(Duration.ofHours(5));
        Instant start = time.instant();

        assertThatThrownBy(() -> removal(unansweredAt("DELETE /v2/droplets/" + stubborn))
                        .sweep(Optional.empty(), Optional.empty(), false))
                .hasMessageContaining("(" + stubborn + ")");

        assertThat(fake.served())
                .filteredOn(
                        call -> call.method().equals("DELETE") && call.target().startsWith("/v2/droplets/"))
                .hasSize(17)
                .allMatch(call -> call.at().isBefore(start.plusSeconds(10)));
        assertThat(fake.everything()).noneMatch(resource -> resource.contains(other.toString()));
    }

    @Test
    void sweepKeepsARunWhoseDropletsHaveLostTheTagWithTheirExpiry() {
        RunId run = launch("nonet", "0001");
        fake.removeTag(
                "nonet:expires-" + run.started().plus(Duration.ofHours(4)).getEpochSecond());
        Set<String> running = fake.everything();
        time.pause(Duration.ofHours(2));

        removal().sweep(Optional.empty(), Optional.empty(), false);

        assertThat(fake.everything()).isEqualTo(running);
    }

    private Exchange unansweredAt(String failing) {
        return call -> {
            if (call.toString().startsWith(failing)) {
                throw new IOException("arranged");
            }
            return fake.directly().send(call);
        };
    }

    private CloudRemoval removal() {
        return removal(fake.directly());
    }

    private CloudRemoval removal(Exchange exchange) {
        DropletProvisioner droplets =
                DropletProvisioner.of(() -> new DigitalOcean(exchange, time, time, folder), folder);
        return new CloudRemoval(new CliContext(
                terminal.terminal(), time, folder, environment, context().engine(), droplets, (found, cluster) -> {}));
    }

    private DigitalOcean account() {
        return new DigitalOcean(fake.directly(), time, time, folder);
    }

    private LaunchPlan plan(String cluster, String tail) {
        Instant now = time.instant().truncatedTo(ChronoUnit.SECONDS);
        Topology topology = Topology.builder().name(cluster).build();
        return new LaunchPlan(
                new RunId(cluster, now, tail),
                now.plus(Duration.ofHours(4)),
                topology,
                "sgp1",
                Map.of(),
                Optional.empty());
    }

    private RunId launch(String cluster, String tail) {
        LaunchPlan plan = plan(cluster, tail);
        OperatorAddress operator = OperatorAddress.parse("203.0.113.7");
        account().up(account().check(plan), operator, "ssh-ed25519 AAAA" + tail);
        return plan.run();
    }
}
