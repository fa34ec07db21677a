package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean.Served;
import io.nonet.digitalocean.internal.api.Exchange;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import io.nonet.topology.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import okhttp3.Headers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever else fails, a removal asks for the deletion of each droplet within seconds. */
class DropletsFirstTest {
    @TempDir
    private Path journals;

    private TestingAccount account;
    private LaunchPlan plan;

    @BeforeEach
    void start() {
        start(FakeBehavior.calm());
    }

    private void start(FakeBehavior behavior) {
        account = new TestingAccount(behavior, journals);
        plan = account.plan();
    }

    @AfterEach
    void stop() {
        account.close();
    }

    @ParameterizedTest
    @CsvSource({
        "GET /v2/firewalls, 503, firewall",
        "GET /v2/account/keys, 429, key",
        "GET /v2/account/keys, 403, key",
        "GET /v2/vpcs, 200, vpc",
        "GET /v2/tags, 500, tag",
        "GET /v2/droplets?type=gpus, 500, tag",
        "DELETE /v2/vpcs, 403, vpc",
        "DELETE /v2/firewalls, 422, firewall",
        "DELETE /v2/tags, 502, tag"
    })
    void aFreeResourceThatFailsKeepsNothingElse(String call, int status, String kind) {
        TestingAccount.up(account.here(), plan);
        Instant start = account.time.instant();

        assertThatThrownBy(() ->
                        account.through(failing(Pattern.quote(call), status)).down(plan.run()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContainingAll("no droplets any more", call);

        assertThat(deletions()).hasSize(9).allMatch(at -> at.isBefore(start.plusSeconds(6)));
        assertThat(account.time.instant()).isBefore(start.plus(Duration.ofMinutes(7)));
        assertThat(account.fake.everything())
                .filteredOn(left -> !account.foreign.contains(left))
                .allMatch(left -> left.startsWith(kind) || left.startsWith("tag"));
        account.here().down(plan.run());
        account.assertNothingLeft("a second removal");
    }

    @Test
    void deletesADropletThatAppearsWhileAFreeResourceIsTriedAgain() {
        TestingAccount.up(account.here(), plan);
        AtomicReference<Instant> appeared = new AtomicReference<>();
        Exchange failing = failing("GET /v2/firewalls", 429);
        DigitalOcean ocean = account.through(call -> {
            if (call.path().startsWith("/v2/firewalls") && appeared.compareAndSet(null, account.time.instant())) {
                account.fake.addForeignDroplet("late", ownTags());
            }
            return failing.send(call);
        });

        assertThatThrownBy(() -> ocean.down(plan.run())).isInstanceOf(EnvironmentUnusableException.class);

        assertThat(deletions())
                .hasSize(10)
                .last()
                .matches(at -> at.isBefore(appeared.get().plusSeconds(6)));
    }

    @Test
    void aDropletForWhichTheApiAsksToWaitKeepsNoOther() {
        long first = TestingAccount.up(account.here(), plan).getFirst().id();
        Instant start = account.time.instant();

        assertThatThrownBy(() -> account.through(failing("DELETE /v2/droplets/" + first, 503))
                        .down(plan.run()))
                .hasMessageContaining("(" + first + ")");

        assertThat(deletions()).hasSize(8).allMatch(at -> at.isBefore(start.plusSeconds(6)));
    }

    @Test
    void deletesTheDropletsOfTheFirstPageIfTheSecondFails() {
        stop();
        start(FakeBehavior.sluggish());
        TestingAccount.up(account.here(), plan);

        account.through(failing("GET /v2/droplets.*[?&]page=2", 500)).down(plan.run());

        account.assertNothingLeft("a list that failed in part");
    }

    @Test
    void removesItsOwnDropletWithAGpuAndNoOther() {
        TestingAccount.up(account.here(), plan);
        account.fake.addGpuDroplet("ours", plan.run().resourceName(plan.expires()), ownTags());
        account.fake.addGpuDroplet("theirs", "default-nyc3", List.of("production"));
        assertThat(account.elsewhere().runsWithDroplets())
                .singleElement()
                .satisfies(found -> assertThat(found.droplets()).hasSize(10));

        account.elsewhere().down(plan.run());

        assertThat(account.fake.everything())
                .filteredOn(left -> !account.foreign.contains(left))
                .singleElement()
                .asString()
                .startsWith("droplet theirs");
    }

    @Test
    void doesNotWaitForTheCountsOfTags() {
        TestingAccount.up(account.here(), plan);
        Instant start = account.time.instant();

        account.here().down(plan.run());

        assertThat(account.time.instant()).isBefore(start.plus(Duration.ofMinutes(2)));
        account.assertNothingLeft("tags that count droplets which are gone");
    }

    @Test
    void keepsASharedTagThatADropletOfOthersHas() {
        TestingAccount.up(account.here(), plan);
        account.fake.addGpuDroplet("theirs", "default-nyc3", List.of(RunId.COMMON_TAG));

        account.here().down(plan.run());

        assertThat(account.fake.everything()).contains("tag " + RunId.COMMON_TAG);
    }

    @Test
    void aCancelledLaunchDoesNotWaitForItsFirewall() {
        AtomicReference<DigitalOcean> ocean = new AtomicReference<>();
        AtomicReference<Instant> cancelled = new AtomicReference<>();
        Exchange failing = failing("GET /v2/firewalls/", 503);
        ocean.set(account.through(call -> {
            if (call.path().startsWith("/v2/firewalls/") && cancelled.compareAndSet(null, account.time.instant())) {
                ocean.get().cancelLaunches();
            }
            return failing.send(call);
        }));

        assertThatThrownBy(() -> TestingAccount.up(ocean.get(), plan)).hasMessageContaining("cancelled");

        assertThat(deletions())
                .hasSize(9)
                .allMatch(at -> at.isBefore(cancelled.get().plusSeconds(6)));
    }

    private List<String> ownTags() {
        return plan.run().tags(Role.NOMAD_CLIENT, plan.expires());
    }

    /** Answers the calls that begin with a pattern with a status, and asks for a pause of 50 s. */
    private Exchange failing(String pattern, int status) {
        return call -> call.toString().matches(pattern + ".*")
                ? new Reply(status, Headers.of("Retry-After", "50"), "{\"message\":\"arranged\"}")
                : account.fake.directly().send(call);
    }

    private List<Instant> deletions() {
        return account.fake.served().stream()
                .filter(call -> call.method().equals("DELETE") && call.target().startsWith("/v2/droplets/"))
                .map(Served::at)
                .toList();
    }
}
