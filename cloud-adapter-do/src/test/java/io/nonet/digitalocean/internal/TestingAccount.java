package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import io.nonet.digitalocean.fake.TestingTime;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.digitalocean.internal.api.DigitalOceanApi;
import io.nonet.digitalocean.internal.api.Exchange;
import io.nonet.digitalocean.internal.api.HttpExchange;
import io.nonet.topology.Topology;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** An account on a fake DigitalOcean, where others have resources, too, with what tests do on it. */
final class TestingAccount implements AutoCloseable {
    private static final Duration PROCESS_START = Duration.ofSeconds(1);

    final TestingTime time = new TestingTime();
    final FakeDigitalOcean fake;
    final Set<String> foreign;
    private final Path journals;

    TestingAccount(FakeBehavior behavior, Path journals) {
        this.fake = FakeDigitalOcean.start(time, behavior);
        this.journals = journals;
        fake.addForeignResources();
        foreign = fake.everything();
    }

    /** The account in a new process on the computer that launches runs. */
    DigitalOcean here() {
        return through(fake.directly());
    }

    /** The same, with calls that go through the given exchange. */
    DigitalOcean through(Exchange exchange) {
        startProcess();
        return new DigitalOcean(exchange, time, time, journals);
    }

    /** The account in a new process on another computer, which has only the token. */
    DigitalOcean elsewhere() {
        startProcess();
        return new DigitalOcean(fake.directly(), time, time, journals.resolve("of-another-computer"));
    }

    /** A new process makes its first call some time after the previous one has ended. */
    private void startProcess() {
        if (!fake.served().isEmpty()) {
            time.pause(PROCESS_START);
        }
    }

    Exchange overHttp() {
        ApiAccess access = new ApiAccess(fake.uri(), FakeDigitalOcean.TOKEN);
        return new HttpExchange(access, Duration.ofSeconds(10));
    }

    LaunchPlan plan() {
        return plan("nonet", "sgp1", Optional.empty());
    }

    LaunchPlan plan(String cluster, String region, Optional<BigDecimal> maxCost) {
        Instant now = time.instant().truncatedTo(ChronoUnit.SECONDS);
        return new LaunchPlan(
                new RunId(cluster, now, "1f0c"),
                now.plus(Duration.ofHours(4)),
                Topology.builder().name(cluster).build(),
                region,
                Map.of(),
                maxCost);
    }

    /** Checks and launches a plan, with an SSH key for this run only. */
    static List<NodeDroplet> up(DigitalOcean ocean, LaunchPlan plan) {
        return ocean.up(
                ocean.check(plan), OperatorAddress.parse("203.0.113.7"), "ssh-ed25519 AAAA" + plan.run() + " nonet");
    }

    /** The number of droplets except those of others; includes those that a delayed call will still create. */
    long ourDroplets() {
        return fake.everything().stream()
                .filter(resource -> resource.startsWith("droplet") && !foreign.contains(resource))
                .count();
    }

    /** The time from the first call that deletes a droplet until only one droplet still had to be deleted. */
    Duration timeWhenOneWasLeft() {
        List<FakeDigitalOcean.Served> deletions = fake.served().stream()
                .filter(call -> call.method().equals("DELETE") && call.target().startsWith("/v2/droplets/"))
                .toList();
        Map<String, Instant> lastOfEach = new TreeMap<>();
        deletions.forEach(call -> lastOfEach.put(call.target(), call.at()));
        List<Instant> ends = lastOfEach.values().stream().sorted().toList();
        return Duration.between(deletions.get(0).at(), ends.get(ends.size() - 2));
    }

    /** The number of droplets without the rules of their firewall. */
    int unprotected() {
        return new DigitalOceanApi(fake.directly(), time)
                .firewalls().stream()
                        .mapToInt(firewall -> firewall.pendingChanges().size())
                        .sum();
    }

    void assertNothingLeft(String after) {
        assertThat(fake.everything()).as("left after %s", after).isEqualTo(foreign);
        assertThat(fake.mostPerSecond()).as("calls within a second").isLessThanOrEqualTo(4);
    }

    @Override
    public void close() {
        fake.close();
    }
}
