package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.digitalocean.internal.api.Exchange;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import io.nonet.digitalocean.internal.api.Pauses;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import okhttp3.Headers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reapers, and the commands that catch up for them. Here a reaper runs in the test's thread, on a clock on which waiting takes no time. */
class ReaperTest {
    private static final Owner ENDED = new Owner(Owner.current().host(), Integer.MAX_VALUE, 1);

    private final Map<String, String> environment = new HashMap<>();
    private final List<RunId> started = new ArrayList<>();
    private final List<String> said = new ArrayList<>();

    @TempDir
    private Path folder;

    private Path project;
    private TestingAccount account;
    private Reapers reapers;

    @BeforeEach
    void open() {
        project = folder.resolve("shop");
        account = new TestingAccount(FakeBehavior.calm(), project.resolve(".nonet/.digitalocean"));
        environment.put("NONET_CACHE", folder.resolve("cache").toString());
        environment.put(ApiAccess.URL, account.fake.uri().toString());
        environment.put(ApiAccess.TOKEN, FakeDigitalOcean.TOKEN);
        reapers = new Reapers(environment, account.time, (reaper, access) -> {
            started.add(reaper.run());
            RunEnd end = reaper.read().orElseThrow();
            if (end.due(now()).isPresent()) {
                reap(end, account.here(), account.time);
            }
        });
    }

    @AfterEach
    void close() {
        account.close();
    }

    @Test
    void removesARunAtItsExpiryAndNotBefore() {
        RunEnd end = recorded(launch(Optional.empty()));

        reap(end, account.here(), account.time);

        assertThat(firstDeletion()).isBetween(end.expires(), end.expires().plusSeconds(5));
        assertAllGone();
    }

    @Test
    void findsAReaperWhoseClassLiesInAnyPackage() throws IOException {
        ReaperFolder reaper = reapers.folder(launch(Optional.empty()).run());

        for (String mainClass :
                List.of("io.nonet.digitalocean.internal.Reaper", "io.nonet.moved.Reaper", Reaper.class.getName())) {
            Process process = new ProcessBuilder(
                            "/bin/sh",
                            "-c",
                            "read line",
                            mainClass,
                            reaper.run().toString())
                    .start();
            try {
                reaper.writeProcess(process.pid());

                assertThat(reaper.process()).as(mainClass).isPresent();
            } finally {
                process.destroy();
            }
        }
    }

    @Test
    void goesByTheWallClockAfterTheComputerHasSlept() {
        RunEnd end = recorded(launch(Optional.empty()));
        List<Duration> waited = new ArrayList<>();

        reap(end, account.here(), length -> {
            waited.add(length);
            account.time.pause(Duration.ofHours(9));
        });

        assertThat(waited).singleElement().matches(length -> length.toSeconds() <= 1);
        assertAllGone();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void removesARunOnceItsOwnerHasEndedEvenIfTheHostWasRenamed(boolean renamed) {
        Owner owner = renamed ? new Owner("former-name", ENDED.process(), 1) : ENDED;
        RunEnd end = recorded(launch(Optional.of(owner)));
        Instant death = now();

        reap(end, account.here(), account.time);

        assertThat(firstDeletion()).isBefore(death.plusSeconds(10));
        assertAllGone();
    }

    @Test
    void followsARunThatIsKeptAfterItsLaunch() {
        RunEnd end = recorded(launch(Optional.of(ENDED)));
        reapers.detach(end.run());

        reap(end, account.here(), account.time);

        assertThat(firstDeletion()).isAfterOrEqualTo(end.expires());
    }

    /** Nine droplets cost $0.11 an hour. */
    @Test
    void removesARunAtTheBudgetWhileItsOwnerHangsAndStopsCountingIt() {
        Budget budget = new Budget(new BigDecimal("0.25"), folder.resolve("budgets/build"), account.time);
        budget.admit(account.here().check(account.plan()));
        RunEnd launched = launch(Optional.of(Owner.current()));
        RunEnd end = recorded(
                new RunEnd(launched.run(), project, launched.expires(), launched.owner(), Optional.of(budget), ""));

        reap(end, account.here(), length -> account.time.pause(length.multipliedBy(30)));

        account.time.pause(Duration.ofDays(1));
        assertThat(budget.spent()).isBetween(new BigDecimal("0.24"), budget.limit());
        assertAllGone();
    }

    @Test
    void goesOnWhileTheApiCannotBeReached() {
        RunEnd end = recorded(launch(Optional.of(ENDED)));

        reap(end, account.through(unreachableUntil(now().plus(Duration.ofHours(30)))), account.time);

        assertAllGone();
    }

    @Test
    void leavesARunToTheNextCommandIfItsTokenWasRevoked() {
        RunEnd end = recorded(launch(Optional.of(ENDED)));

        reap(end, account.through(call -> new Reply(401, Headers.of(), "{}")), account.time);
        assertThat(account.ourDroplets()).isEqualTo(9);

        environment.put(ApiAccess.TOKEN, "dop_v1_renewed");
        catchUp(folder.resolve("other"), account.here());
        assertAllGone();
    }

    @Test
    void endsSoonAfterTheDropletsWereRemovedFromElsewhere() {
        RunEnd end = recorded(launch(Optional.empty()));
        account.elsewhere().down(end.run());
        Instant removal = now();

        reap(end, account.here(), account.time);

        assertThat(now()).isBefore(removal.plus(Duration.ofMinutes(2)));
        assertAllGone();
    }

    @Test
    void oneEmptyListEndsNoCluster() {
        RunEnd end = recorded(launch(Optional.empty()));
        AtomicBoolean first = new AtomicBoolean(true);

        reap(
                end,
                account.through(call -> first.getAndSet(false)
                        ? new Reply(404, Headers.of(), "{}")
                        : account.fake.directly().send(call)),
                account.time);

        assertThat(firstDeletion()).isAfterOrEqualTo(end.expires());
    }

    @Test
    void leavesTheFilesOfALaterClusterWithTheSameName() throws IOException {
        RunEnd end = recorded(launch(Optional.of(ENDED)));
        Path state = project.resolve(".nonet/nonet/droplets.json");
        Files.writeString(state, Files.readString(state).replace("-1f0c", "-2222"));

        reap(end, account.here(), account.time);

        assertThat(project.resolve(".nonet/nonet/ssh-key")).exists();
    }

    @Test
    void aCommandInAnyFolderRemovesTheUsersRunThatExpiredWhileTheComputerWasOff() {
        RunEnd end = recorded(launch(Optional.empty()));
        account.time.pause(Duration.ofDays(3));

        catchUp(folder.resolve("other"), account.here());

        assertThat(said).isNotEmpty().allMatch(line -> line.contains(end.run().toString()));
        assertAllGone();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRunThatOnlyItsProjectKnowsIsRemovedFromThereAlone(boolean expired) {
        launch(expired ? Optional.empty() : Optional.of(ENDED));
        account.time.pause(Duration.ofHours(expired ? 4 : 0));

        catchUp(folder.resolve("other"), account.here());
        assertThat(account.ourDroplets()).isEqualTo(9);

        catchUp(project, account.here());
        assertAllGone();
    }

    @Test
    void aCommandStartsTheReaperAgainAfterARebootWithoutACallOrAWord() {
        RunEnd end = recorded(launch(Optional.empty()));
        int calls = account.fake.served().size();

        catchUp(project, account.here());

        assertThat(started).containsExactly(end.run());
        assertThat(account.fake.served()).hasSize(calls);
        assertThat(said).isEmpty();
    }

    @Test
    void aTestInAnotherContainerWithThisHostsNameKeepsItsDroplets() throws IOException {
        launch(Optional.of(ENDED));
        Path state = project.resolve(".nonet/nonet/droplets.json");
        Files.writeString(state, Files.readString(state).replace("\"mark\" : \"", "\"mark\" : \"0123456789ab_7_1"));

        catchUp(project, account.here());

        assertThat(account.ourDroplets()).isEqualTo(9);
    }

    @Test
    void aCommandStartsTheRemovalOfAllOverdueRunsBeforeItWaitsForOne() {
        account.fake.limitDroplets(30);
        List<RunId> runs = new ArrayList<>();
        for (String name : List.of("one", "other")) {
            LaunchPlan plan = account.plan(name, "sgp1", Optional.empty());
            TestingAccount.up(account.here(), plan);
            runs.add(plan.run());
            recorded(new RunEnd(plan.run(), project, now(), Optional.empty(), Optional.empty(), reapers.fingerprint()));
        }
        List<Process> slowReapers = new ArrayList<>();
        List<Instant> starts = new ArrayList<>();
        reapers = new Reapers(environment, account.time, (reaper, access) -> {
            try {
                slowReapers.add(new ProcessBuilder(
                                "/bin/sh",
                                "-c",
                                "read line",
                                Reaper.class.getName(),
                                reaper.run().toString())
                        .start());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            reaper.writeProcess(slowReapers.getLast().pid());
            starts.add(now());
        });
        try {
            catchUp(project, account.here());
        } finally {
            slowReapers.forEach(Process::destroy);
        }

        assertThat(starts).hasSameSizeAs(runs);
        assertThat(starts.getLast()).isBefore(starts.getFirst().plusSeconds(5));
        assertThat(now()).isBefore(starts.getFirst().plus(Duration.ofMinutes(3)));
    }

    @Test
    void aCommandWithoutATokenNamesTheRun() {
        RunEnd end = recorded(launch(Optional.of(ENDED)));
        environment.remove(ApiAccess.TOKEN);

        catchUp(project, account.here());

        assertThat(said).singleElement().asString().contains("--run " + end.run());
        assertThat(started).isEmpty();
    }

    @Test
    void theTokenOfAnotherAccountDoesNotMakeNonetForgetARun() {
        RunEnd end = recorded(launch(Optional.of(ENDED)));
        environment.put(ApiAccess.TOKEN, "dop_v1_of_another_team");

        try (TestingAccount other = new TestingAccount(FakeBehavior.calm(), folder.resolve("journals"))) {
            catchUp(project, other.here());
        }

        assertThat(said).singleElement().asString().contains("--run " + end.run());
        assertThat(reapers.all()).containsExactly(end);
        assertThat(project.resolve(".nonet/nonet/ssh-key")).exists();
    }

    @Test
    void aCommandDoesNotWaitForAnApiThatCannotBeReached() {
        RunEnd end = launch(Optional.of(ENDED));
        DigitalOcean offline = account.through(unreachableUntil(Instant.MAX));
        Instant start = now();

        catchUp(project, offline);

        assertThat(now()).isEqualTo(start);
        assertThat(said).singleElement().asString().contains(end.run().toString());
    }

    /** Creates droplets and their project's files, as a release without reapers does. */
    private RunEnd launch(Optional<Owner> owner) {
        DigitalOcean ocean = account.here();
        LaunchPlan plan = account.plan();
        try (DropletProvisioner droplets = DropletProvisioner.launching(
                ocean,
                project,
                ocean.check(plan),
                OperatorAddress.parse("203.0.113.7"),
                new MachineSetUp((machine, topology) -> {}))) {
            droplets.reserve(
                    plan.topology(), new Lease("run", owner.orElse(ENDED), owner.isEmpty(), plan.expires(), project));
        }
        return new RunEnd(plan.run(), project, plan.expires(), owner, Optional.empty(), reapers.fingerprint());
    }

    private RunEnd recorded(RunEnd end) {
        reapers.folder(end.run()).write(end);
        return end;
    }

    private void reap(RunEnd end, DigitalOcean ocean, Pauses pauses) {
        new Reaper(reapers.folder(end.run()), end, ocean, pauses).run();
    }

    private void catchUp(Path from, DigitalOcean ocean) {
        new OverdueRunRemoval(reapers, from, () -> ocean, account.time, said::add).run();
    }

    private Exchange unreachableUntil(Instant back) {
        return call -> {
            if (now().isBefore(back)) {
                throw new ConnectException("Network is unreachable");
            }
            return account.fake.directly().send(call);
        };
    }

    private Instant now() {
        return account.time.instant();
    }

    private Instant firstDeletion() {
        return account.fake.served().stream()
                .filter(call -> call.method().equals("DELETE"))
                .findFirst()
                .orElseThrow()
                .at();
    }

    private void assertAllGone() {
        assertThat(account.fake.everything()).isEqualTo(account.foreign);
        assertThat(project).isEmptyDirectory();
        assertThat(folder.resolve("cache/reapers")).isEmptyDirectory();
    }
}
