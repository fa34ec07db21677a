package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import io.nonet.digitalocean.fake.Trouble;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.digitalocean.internal.api.Exchange;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import okhttp3.Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lets each API call fail in each way. A launch must always end with nine droplets, or be undone, and never create a tenth. After the
 * removal, only the resources of others may be left.
 */
@Execution(ExecutionMode.CONCURRENT)
class FaultMatrixTest {
    /** After these, the client cannot know that the call was not carried out. */
    private static final Set<Trouble> NOT_CARRIED_OUT =
            EnumSet.of(Trouble.PAGE_INSTEAD, Trouble.PAGE_AS_SUCCESS, Trouble.CUT);

    @TempDir(factory = FolderInMemory.class)
    private Path journals;

    @ParameterizedTest
    @EnumSource
    void anySingleFailureCreatesNoTenthDropletAndLeavesNothing(Trouble trouble) {
        int calls = 0;
        for (int call = 1; call == 1 || call <= calls; call++) {
            try (TestingAccount account = new TestingAccount(FakeBehavior.calm(), journals)) {
                account.fake.failCall(call, trouble);
                DigitalOcean ocean = account.here();
                LaunchPlan plan = account.plan();
                try {
                    assertThat(TestingAccount.up(ocean, plan))
                            .as("%s at call %d", trouble, call)
                            .hasSize(9);
                    assertThat(account.ourDroplets())
                            .as("%s at call %d", trouble, call)
                            .isEqualTo(9);
                } catch (EnvironmentUnusableException e) {
                    // No list can prove that the droplets were not created, since they may appear later.
                    assertThat(e).hasMessageContaining("unclear whether DigitalOcean has created the droplet");
                    assertThat(NOT_CARRIED_OUT).contains(trouble);
                    assertThat(account.fake.served().get(call - 1).target()).isEqualTo("/v2/droplets");
                }
                assertThat(account.fake.dropletsCreated())
                        .as("made with %s at call %d", trouble, call)
                        .isLessThanOrEqualTo(9);
                ocean.down(plan.run());
                account.assertNothingLeft(trouble + " at call " + call);
                calls = account.fake.served().size();
            }
        }
        assertThat(calls).isGreaterThan(40);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void manyFailuresLeaveNothing(long seed) {
        for (FakeBehavior behavior : List.of(FakeBehavior.calm(), FakeBehavior.sluggish())) {
            try (TestingAccount account = new TestingAccount(behavior, journals)) {
                account.fake.failRandomCalls(seed, 0.25, Trouble.values());
                DigitalOcean ocean = account.here();
                LaunchPlan plan = account.plan();
                try {
                    TestingAccount.up(ocean, plan);
                    assertThat(account.ourDroplets()).as("seed %d", seed).isEqualTo(9);
                } catch (DigitalOceanException | EnvironmentUnusableException e) {
                    // The launch has removed its resources, or named those that are left. The removal below finds them.
                    assertThat(e.getMessage()).isNotBlank().doesNotContain(FakeDigitalOcean.TOKEN);
                }
                assertThat(account.fake.dropletsCreated()).as("seed %d", seed).isLessThanOrEqualTo(9);
                account.elsewhere().down(plan.run());
                account.assertNothingLeft("seed " + seed);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void killedAtAnyCallLeavesNothingAfterDown(boolean done) {
        killedAtAnyCall(
                done, FakeBehavior.calm(), (account, run) -> account.elsewhere().down(run));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void killedAtAnyCallLeavesNothingAfterDownOnTheSameComputer(boolean done) {
        killedAtAnyCall(
                done, FakeBehavior.sluggish(), (account, run) -> account.here().down(run));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void killedAtAnyCallLeavesNothingAfterSweep(boolean done) {
        killedAtAnyCall(done, FakeBehavior.calm(), (account, run) -> {
            DigitalOcean ocean = account.elsewhere();
            ocean.runs().forEach(found -> ocean.down(found.run()));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"consul-0", "nomad-client-2"})
    void removesADropletWhoseEventIsPendingForTenMinutes(String name) {
        try (TestingAccount account = new TestingAccount(FakeBehavior.calm(), journals)) {
            account.fake.addPendingEvent(name, Duration.ofMinutes(10));
            DigitalOcean ocean = account.here();
            LaunchPlan plan = account.plan();
            TestingAccount.up(ocean, plan);
            long started = account.time.nanos();
            List<RunResources> seen = new ArrayList<>();
            assertThat(ocean.down(plan.run(), seen::add)).isEqualTo(13);
            assertThat(Duration.ofNanos(account.time.nanos() - started)).isGreaterThan(Duration.ofMinutes(9));
            // The other droplets are deleted at once, since each costs money.
            assertThat(account.timeWhenOneWasLeft()).isLessThan(Duration.ofMinutes(2));
            account.assertNothingLeft("an event that was pending for ten minutes");
        }
    }

    @Test
    void removesAFailedLaunchDespiteAPendingEvent() {
        try (TestingAccount account = new TestingAccount(FakeBehavior.calm().withFailing("consul-1"), journals)) {
            account.fake.addPendingEvent("consul-2", Duration.ofMinutes(10));
            assertThatThrownBy(() -> TestingAccount.up(account.here(), account.plan()))
                    .isInstanceOf(EnvironmentUnusableException.class)
                    .hasMessageContaining("consul-1")
                    .hasMessageNotContaining("could not be removed");
            account.assertNothingLeft("a launch that was undone");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403, 404, 409, 422, 429, 500, 502})
    void deletesTheOtherDropletsIfOneCannotBeDeleted(int status) {
        try (TestingAccount account = new TestingAccount(FakeBehavior.calm(), journals)) {
            LaunchPlan plan = account.plan();
            List<NodeDroplet> droplets = TestingAccount.up(account.here(), plan);
            String stubborn = "/v2/droplets/" + droplets.get(0).id();
            Exchange target = account.fake.directly();
            DigitalOcean ocean = account.through(
                    call -> call.method().equals("DELETE") && call.path().equals(stubborn)
                            ? new Reply(status, Headers.of(), "{\"id\":\"x\",\"message\":\"arranged\"}")
                            : target.send(call));
            assertThatThrownBy(() -> ocean.down(plan.run()))
                    .isInstanceOf(EnvironmentUnusableException.class)
                    .hasMessageContaining("this was left of it: droplets consul-0 (")
                    .hasMessageContaining("$0.00893 an hour");
            assertThat(account.ourDroplets()).isEqualTo(1);
            assertThat(account.here().down(plan.run())).isPositive();
            account.assertNothingLeft("a droplet that answered " + status);
        }
    }

    @Test
    void launchFailsIfTheFirewallNeverProtectsADroplet() {
        try (TestingAccount account = new TestingAccount(FakeBehavior.calm(), journals)) {
            account.fake.keepUnprotected("nomad-server-1");
            assertThatThrownBy(() -> TestingAccount.up(account.here(), account.plan()))
                    .isInstanceOf(EnvironmentUnusableException.class)
                    .hasMessageContaining("is not on every droplet within 2 min")
                    .hasMessageContaining("missing on nomad-server-1.");
            account.assertNothingLeft("a droplet without its firewall");
        }
    }

    @Test
    void waitsUntilTheFirewallProtectsEveryDroplet() {
        try (TestingAccount account = new TestingAccount(FakeBehavior.sluggish(), journals)) {
            TestingAccount.up(account.here(), account.plan());
            assertThat(account.fake.served())
                    .last()
                    .satisfies(call -> assertThat(call.target()).startsWith("/v2/firewalls/"));
            assertThat(account.unprotected()).isZero();
        }
    }

    /** Runs the real script with a fake apt, which is locked for two minutes on a fake clock. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "E: Could not get lock /var/cache/apt/archives/lock. It is held by process 812 (apt-get)",
                "E: Unable to lock directory /var/lib/apt/lists/",
                "E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), is another process using it?",
                "dpkg: error: dpkg database lock was locked by another process with pid 812"
            })
    void waitsForAnAptLock(String words) throws IOException, InterruptedException {
        TestingApt apt = TestingApt.in(journals.resolve("bin"), Duration.ofMinutes(2), words);
        TestingApt.Result result = apt.install("runit", "nftables");
        assertThat(result.output()).doesNotContain(words);
        assertThat(result.exitCode()).isZero();
        assertThat(apt.installed()).contains("runit", "nftables");
        assertThat(apt.elapsed()).isBetween(Duration.ofSeconds(120), Duration.ofSeconds(130));
    }

    @Test
    void namesAnAptLockThatIsNeverReleased() throws IOException, InterruptedException {
        String words = "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 812 (apt-get)";
        TestingApt apt = TestingApt.in(journals.resolve("bin"), Duration.ofHours(2), words);
        TestingApt.Result result = apt.install("runit");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("held by process 812");
        assertThat(apt.elapsed()).isBetween(Duration.ofMinutes(10), Duration.ofMinutes(11));
    }

    private interface Removal {
        void remove(TestingAccount account, RunId run);
    }

    private void killedAtAnyCall(boolean done, FakeBehavior behavior, Removal removal) {
        boolean survived = false;
        int fatal;
        for (fatal = 1; !survived; fatal++) {
            try (TestingAccount account = new TestingAccount(behavior, journals)) {
                KillingExchange exchange = new KillingExchange(account.fake.directly(), fatal, done);
                LaunchPlan plan = account.plan();
                try {
                    DigitalOcean ocean = account.through(exchange);
                    TestingAccount.up(ocean, plan);
                    ocean.down(plan.run());
                    survived = true;
                } catch (KillingExchange.Killed e) {
                    assertThat(exchange.survived()).isFalse();
                }
                removal.remove(account, plan.run());
                account.assertNothingLeft("killed at call " + fatal);
            }
        }
        assertThat(fatal).isGreaterThan(40);
    }
}
