package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean.Served;
import io.nonet.digitalocean.fake.TestingTime;
import io.nonet.digitalocean.fake.Trouble;
import io.nonet.digitalocean.internal.api.Exchange;
import io.nonet.digitalocean.internal.api.Exchange.Call;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import io.nonet.digitalocean.internal.api.Pauses;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import okhttp3.Headers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UpAndDownTest {
    @TempDir
    private Path journals;

    private TestingAccount account;

    @BeforeEach
    void start() {
        account = new TestingAccount(FakeBehavior.calm(), journals);
    }

    @AfterEach
    void stop() {
        account.close();
    }

    private void restart(FakeBehavior behavior) {
        account.close();
        account = new TestingAccount(behavior, journals);
    }

    @Test
    void createsNineDropletsWithDocumentedNamesAndSizes() {
        DigitalOcean ocean = account.through(account.overHttp());
        List<NodeDroplet> droplets = TestingAccount.up(ocean, account.plan());
        assertThat(droplets)
                .extracting(droplet -> droplet.node().name())
                .containsExactly(
                        "consul-0",
                        "consul-1",
                        "consul-2",
                        "nomad-server-0",
                        "nomad-server-1",
                        "nomad-server-2",
                        "nomad-client-0",
                        "nomad-client-1",
                        "nomad-client-2");
        assertThat(bodies("/v2/droplets"))
                .hasSize(3)
                .allSatisfy(body -> assertThat(body)
                        .contains("\"nonet:run-nonet-20300102-030405-1f0c\"", "\"nonet\"", "\"nonet:expires-"))
                .anyMatch(body -> body.contains("s-1vcpu-1gb") && body.contains("consul-2"))
                .anyMatch(body -> body.contains("s-1vcpu-2gb") && body.contains("nomad-client-2"));
    }

    @Test
    void needsFewCallsIfNothingFails() {
        DigitalOcean ocean = account.through(account.overHttp());
        LaunchPlan plan = account.plan();
        TestingAccount.up(ocean, plan);
        int up = account.fake.served().size();
        ocean.down(plan.run());
        int down = account.fake.served().size() - up;
        assertThat(up).as("calls of an up").isBetween(10, 50);
        assertThat(down).as("calls of a down").isBetween(10, 50);
        assertThat(account.fake.mostPerSecond()).isBetween(2, 4);
        assertThat(account.fake.everything()).isEqualTo(account.foreign);
    }

    @Test
    void listsAllDropletsByOneCall() {
        DigitalOcean ocean = account.here();
        TestingAccount.up(ocean, account.plan());
        List<Served> looks = account.fake.served().stream()
                .filter(call -> call.method().equals("GET"))
                .filter(call -> call.target().startsWith("/v2/droplets"))
                .toList();
        assertThat(looks).allSatisfy(call -> assertThat(call.target()).doesNotMatch("/v2/droplets/[0-9].*"));
        // One during the check, then one every four seconds until the droplets are ready after half a minute.
        assertThat(looks).hasSizeBetween(7, 10);
    }

    @Test
    void firewallAllowsOnlyTheOperatorAndTheNodes() {
        DigitalOcean ocean = account.here();
        TestingAccount.up(ocean, account.plan());
        assertThat(bodies("/v2/firewalls"))
                .singleElement()
                .asString()
                .contains(
                        "{\"protocol\":\"tcp\",\"ports\":\"22\",\"sources\":{\"addresses\":[\"203.0.113.7/32\"]}}",
                        "\"sources\":{\"tags\":[\"nonet:run-nonet-20300102-030405-1f0c\"]}",
                        "\"tags\":[\"nonet:run-nonet-20300102-030405-1f0c\"]")
                .satisfies(body -> assertThat(body.substring(0, body.indexOf("outbound_rules")))
                        .doesNotContain("0.0.0.0/0"));
    }

    @Test
    void writesToTheJournalBeforeEachCreation() {
        LaunchPlan plan = account.plan();
        Path journal = journals.resolve(plan.run() + ".jsonl");
        Exchange target = account.fake.directly();
        DigitalOcean ocean = account.through(call -> {
            if (call.method().equals("POST")) {
                String kind = call.path().replaceFirst(".*/([a-z]+)s$", "$1");
                assertThat(Files.readAllLines(journal))
                        .last()
                        .asString()
                        .contains("\"event\":\"intend\",\"kind\":\"" + kind + "\"");
            }
            return target.send(call);
        });
        TestingAccount.up(ocean, plan);
        assertThat(journal).content().contains("consul-0", "nomad-client-2");
        ocean.down(plan.run());
        assertThat(journal).doesNotExist();
    }

    @Test
    void supportsTwoRunsAtTheSameTime() {
        account.fake.limitDroplets(30);
        DigitalOcean ocean = account.here();
        LaunchPlan one = account.plan("one", "sgp1", Optional.empty());
        LaunchPlan other = account.plan("other", "nyc3", Optional.empty());
        TestingAccount.up(ocean, one);
        TestingAccount.up(ocean, other);
        assertThat(ocean.runs()).extracting(found -> found.droplets().size()).containsExactly(9, 9);
        ocean.down(one.run());
        assertThat(account.ourDroplets()).isEqualTo(9);
        assertThat(ocean.runs()).extracting(RunResources::run).containsExactly(other.run());
        ocean.down(other.run());
        account.assertNothingLeft("both are removed");
    }

    @Test
    void keepsSharedTagsForAnotherRunWhoseDropletsAreNotCountedYet() {
        account.fake.limitDroplets(30);
        DigitalOcean ocean = account.through(withTagCountsOfZero(account.fake.directly()));
        LaunchPlan one = account.plan("one", "sgp1", Optional.empty());
        LaunchPlan other = account.plan("other", "nyc3", Optional.empty());
        TestingAccount.up(ocean, one);
        TestingAccount.up(ocean, other);
        ocean.down(one.run());
        assertThat(ocean.runs())
                .singleElement()
                .satisfies(left -> assertThat(left.droplets()).hasSize(9));
        ocean.down(other.run());
        account.assertNothingLeft("both are removed");
    }

    /** An exchange whose answers always say that tags have no resources. */
    private static Exchange withTagCountsOfZero(Exchange target) {
        return call -> {
            Reply reply = target.send(call);
            return call.path().startsWith("/v2/tags")
                    ? new Reply(
                            reply.status(), reply.headers(), reply.body().replaceAll("\"count\":\\d+", "\"count\":0"))
                    : reply;
        };
    }

    @Test
    void removingTwoRunsAtTheSameTimeLeavesNoSharedTag() {
        account.fake.limitDroplets(30);
        LaunchPlan one = account.plan("one", "sgp1", Optional.empty());
        LaunchPlan other = account.plan("other", "nyc3", Optional.empty());
        TestingAccount.up(account.here(), one);
        TestingAccount.up(account.here(), other);
        AtomicBoolean alone = new AtomicBoolean(true);
        Exchange target = account.fake.directly();
        DigitalOcean ocean = account.through(call -> {
            if (call.method().equals("DELETE") && call.path().startsWith("/v2/tags/") && alone.getAndSet(false)) {
                account.here().down(other.run());
            }
            return target.send(call);
        });
        ocean.down(one.run());
        // No check of the call rate here: two processes make calls at the same time.
        assertThat(account.fake.everything()).isEqualTo(account.foreign);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void removesDropletsWithoutTheCommonTag(boolean swept) {
        LaunchPlan plan = account.plan();
        TestingAccount.up(account.here(), plan);
        account.fake.removeTag(RunId.COMMON_TAG);
        DigitalOcean ocean = account.elsewhere();
        if (swept) {
            assertThat(ocean.runs())
                    .singleElement()
                    .satisfies(
                            found -> assertThat(found.droplets()).hasSize(9),
                            found -> assertThat(ocean.down(found.run())).isEqualTo(13));
        } else {
            assertThat(ocean.down(plan.run())).isEqualTo(13);
        }
        account.assertNothingLeft("droplets without the shared tag");
    }

    @Test
    void listsTagsAgainBeforeItRetriesToDeleteASharedOne() {
        account.fake.limitDroplets(30);
        LaunchPlan one = account.plan("one", "sgp1", Optional.empty());
        LaunchPlan other = account.plan("other", "nyc3", Optional.empty());
        TestingAccount.up(account.here(), one);
        AtomicBoolean first = new AtomicBoolean(true);
        Exchange target = account.fake.directly();
        DigitalOcean ocean = account.through(call -> {
            if (call.method().equals("DELETE") && call.path().startsWith("/v2/tags/") && first.getAndSet(false)) {
                TestingAccount.up(account.here(), other);
                account.fake.failCall(account.fake.served().size() + 1, Trouble.BURST);
            }
            return target.send(call);
        });
        ocean.down(one.run());
        assertThat(account.here().runs())
                .singleElement()
                .satisfies(left -> assertThat(left.droplets())
                        .hasSize(9)
                        .allSatisfy(droplet -> assertThat(droplet.tags())
                                .hasSize(4)
                                .contains(RunId.COMMON_TAG, other.run().tag())));
    }

    @Test
    void removalIsSafeToRepeat() {
        DigitalOcean ocean = account.here();
        LaunchPlan plan = account.plan();
        TestingAccount.up(ocean, plan);
        // Nine droplets, VPC, firewall, SSH key and tag.
        assertThat(ocean.down(plan.run())).isEqualTo(13);
        assertThat(ocean.down(plan.run())).isZero();
    }

    @Test
    void findsResourcesOfLostAnswersOnceTheyAreListed() {
        restart(FakeBehavior.sluggish());
        account.fake.failRandomCalls(7, 0.4, Trouble.LOST, Trouble.PAGE_AFTER, Trouble.LATE);
        DigitalOcean ocean = account.here();
        LaunchPlan plan = account.plan();
        List<NodeDroplet> droplets = TestingAccount.up(ocean, plan);
        assertThat(droplets).hasSize(9);
        assertThat(account.ourDroplets()).isEqualTo(9);
    }

    @Test
    void waitsForDropletsAfterALostAnswer() {
        restart(FakeBehavior.calm().withListedAfter(Duration.ofSeconds(60)));
        DigitalOcean ocean = account.through(losingTheFirstAnswerWithDroplets(account.fake.directly()));
        assertThat(TestingAccount.up(ocean, account.plan())).hasSize(9);
        assertThat(account.fake.dropletsCreated()).isEqualTo(9);
    }

    @Test
    void removesALaunchWhoseDropletsAreNeverListed() {
        restart(FakeBehavior.calm().withListedAfter(Duration.ofMinutes(5)));
        DigitalOcean ocean = account.through(losingTheFirstAnswerWithDroplets(account.fake.directly()));
        assertThatThrownBy(() -> TestingAccount.up(ocean, account.plan()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining(
                        "unclear whether DigitalOcean has created the droplet consul-0, consul-1, consul-2 of run"
                                + " nonet-20300102-030405-1f0c (DigitalOcean: POST /v2/droplets got no answer: lost)");
        assertThat(account.fake.dropletsCreated()).isEqualTo(3);
        account.assertNothingLeft("a launch that was undone");
    }

    private static Exchange losingTheFirstAnswerWithDroplets(Exchange target) {
        AtomicBoolean lost = new AtomicBoolean();
        return call -> {
            Reply reply = target.send(call);
            if (isDroplets(call) && lost.compareAndSet(false, true)) {
                throw new EOFException("lost");
            }
            return reply;
        };
    }

    @Test
    void removesDuplicateDropletsOfAProxyThatRepeatsCalls() {
        Exchange target = account.fake.directly();
        DigitalOcean ocean = account.through(call -> {
            if (isDroplets(call)) {
                target.send(call);
            }
            return target.send(call);
        });
        account.fake.limitDroplets(30);
        assertThat(TestingAccount.up(ocean, account.plan())).hasSize(9);
        assertThat(account.fake.dropletsCreated()).isEqualTo(18);
        assertThat(account.ourDroplets()).isEqualTo(9);
    }

    @Test
    void ignoresADropletOfOthersWithANodesNameAndTheRunsTag() {
        LaunchPlan plan = account.plan();
        account.fake.addForeignDroplet("consul-0", List.of(plan.run().tag()));
        Set<String> others = account.fake.everything();
        DigitalOcean ocean = account.through(losingTheFirstAnswerWithDroplets(account.fake.directly()));
        List<NodeDroplet> droplets = TestingAccount.up(ocean, plan);
        assertThat(droplets)
                .hasSize(9)
                .allSatisfy(droplet -> assertThat(others)
                        .doesNotContain("droplet " + droplet.node().name() + " " + droplet.id()));
        assertThat(account.fake.dropletsCreated()).isEqualTo(9);
        assertThat(account.fake.everything()).containsAll(others);
    }

    @Test
    void deletesNoDropletThatIsListedTwice() {
        Exchange target = account.fake.directly();
        DigitalOcean ocean = account.through(call -> {
            Reply reply = target.send(call);
            return call.path().startsWith("/v2/droplets?tag_name=") ? withFirstDropletTwice(reply) : reply;
        });
        assertThat(TestingAccount.up(ocean, account.plan())).hasSize(9);
        assertThat(account.ourDroplets()).isEqualTo(9);
        assertThat(account.fake.served()).noneMatch(call -> call.method().equals("DELETE"));
        assertThat(ocean.runs())
                .singleElement()
                .satisfies(found -> assertThat(found.droplets()).hasSize(9));
    }

    private static Reply withFirstDropletTwice(Reply reply) throws IOException {
        JsonNode body = new JsonMapper().readTree(reply.body());
        ArrayNode list = (ArrayNode) body.path("droplets");
        if (!list.isEmpty()) {
            list.add(list.get(0));
        }
        return new Reply(reply.status(), reply.headers(), body.toString());
    }

    @Test
    void namesTheMissingAddressOfADroplet() {
        restart(FakeBehavior.calm().withPublicAddressAfter(Duration.ofMinutes(10)));
        assertThatThrownBy(() -> TestingAccount.up(account.here(), account.plan()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("consul-0 is active without a public address, consul-1 is");
        account.assertNothingLeft("a launch without public addresses");
    }

    @Test
    void waitsForAFirewallThatIsNotFoundYet() {
        Exchange target = account.fake.directly();
        AtomicBoolean absent = new AtomicBoolean();
        DigitalOcean ocean = account.through(call -> {
            boolean look = call.method().equals("GET") && call.path().startsWith("/v2/firewalls/");
            Reply reply = target.send(call);
            return look && absent.compareAndSet(false, true)
                    ? new Reply(404, Headers.of(), "{\"id\":\"not_found\",\"message\":\"not found\"}")
                    : reply;
        });
        assertThat(TestingAccount.up(ocean, account.plan())).hasSize(9);
        assertThat(absent).isTrue();
    }

    @Test
    void removesEverythingAfterAnError() {
        Exchange target = account.fake.directly();
        AtomicInteger posts = new AtomicInteger();
        DigitalOcean ocean = account.through(call -> {
            Reply reply = target.send(call);
            if (isDroplets(call) && posts.incrementAndGet() == 2) {
                throw new StackOverflowError("arranged");
            }
            return reply;
        });
        assertThatThrownBy(() -> TestingAccount.up(ocean, account.plan())).isInstanceOf(StackOverflowError.class);
        account.assertNothingLeft("a launch that ended in an error");
    }

    private static boolean isDroplets(Call call) {
        return call.method().equals("POST") && call.path().equals("/v2/droplets");
    }

    @Test
    void removesEverythingIfADropletCannotBeCreated() {
        restart(FakeBehavior.calm().withFailing("nomad-client-1"));
        DigitalOcean ocean = account.here();
        LaunchPlan plan = account.plan();
        assertThatThrownBy(() -> TestingAccount.up(ocean, plan))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("nomad-client-1")
                .hasMessageContaining("the action failed");
        account.assertNothingLeft("a launch that failed");
    }

    @Test
    void removesEverythingIfTheThreadIsInterrupted() {
        Exchange target = account.fake.directly();
        DigitalOcean ocean = new DigitalOcean(
                call -> {
                    if (isDroplets(call)) {
                        Thread.currentThread().interrupt();
                    }
                    return target.send(call);
                },
                interruptible(account.time),
                account.time,
                journals);
        LaunchPlan plan = account.plan();
        assertThatThrownBy(() -> TestingAccount.up(ocean, plan))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("ClosedByInterruptException");
        assertThat(Thread.interrupted()).as("still interrupted").isTrue();
        account.assertNothingLeft("an interrupted launch");
    }

    private static Pauses interruptible(TestingTime time) {
        return new Pauses() {
            @Override
            public long nanos() {
                return time.nanos();
            }

            @Override
            public void pause(Duration length) {
                if (Thread.currentThread().isInterrupted()) {
                    Pauses.real().pause(length);
                }
                time.pause(length);
            }
        };
    }

    @Test
    void namesLeftResourcesAndTheirPrice() {
        DigitalOcean ocean = account.here();
        LaunchPlan plan = account.plan();
        TestingAccount.up(ocean, plan);
        account.fake.ignoreDropletDeletions();
        assertThatThrownBy(() -> ocean.down(plan.run()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("consul-0 (")
                .hasMessageContaining("$0.10716 an hour");
    }

    @ParameterizedTest
    @CsvSource({"401, create a new one", "403, droplet:create", "503, after 15 min"})
    void namesLeftResourcesAndTheirPriceIfTheApiFails(int status, String remedy) {
        LaunchPlan plan = account.plan();
        TestingAccount.up(account.here(), plan);
        DigitalOcean ocean = account.through(refusingDeletions(account.fake.directly(), status));
        List<RunResources> seen = new ArrayList<>();
        assertThatThrownBy(() -> ocean.down(plan.run(), seen::add))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("At the last check, this was left of it: droplets consul-0 (")
                .hasMessageContaining("$0.10716 an hour. Reason: ")
                .hasMessageContaining("DigitalOcean: DELETE /v2/droplets/")
                .hasMessageContaining("was answered " + status)
                .hasMessageContaining(remedy)
                .hasMessageContaining(
                        "Remove it as soon as the API works again: nonet down --on digitalocean --run " + plan.run());
        assertThat(seen).last().satisfies(left -> assertThat(left.droplets()).hasSize(9));
        assertThat(ocean.mayHaveResources(plan.run())).isTrue();
    }

    @Test
    void namesThePriceOfAFailedLaunchThatCannotBeRemoved() {
        restart(FakeBehavior.calm().withFailing("nomad-client-1"));
        DigitalOcean ocean = account.through(refusingDeletions(account.fake.directly(), 401));
        assertThatThrownBy(() -> TestingAccount.up(ocean, account.plan()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("nomad-client-1")
                .hasMessageContaining("this was left of it: droplets consul-0 (")
                .hasMessageContaining("until then it costs up to $0.10716 an hour");
    }

    private static Exchange refusingDeletions(Exchange target, int status) {
        return call -> call.method().equals("DELETE")
                ? new Reply(status, Headers.of(), "{\"id\":\"refused\",\"message\":\"arranged\"}")
                : target.send(call);
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 409})
    void waitsUntilTheVpcHasNoMembers(int status) {
        restart(FakeBehavior.calm().withInUseStatus(status));
        LaunchPlan plan = account.plan();
        TestingAccount.up(account.here(), plan);
        account.here().down(plan.run());
        assertThat(account.fake.served())
                .anyMatch(call -> call.method().equals("DELETE")
                        && call.target().startsWith("/v2/vpcs/")
                        && call.status() == status);
        account.assertNothingLeft("a VPC that was held");
    }

    @Test
    void keepsAVpcWithDropletsOfOthers() {
        DigitalOcean ocean = account.here();
        LaunchPlan plan = account.plan();
        TestingAccount.up(ocean, plan);
        account.fake.addForeignDroplet("somebodys", plan.run().resourceName(plan.expires()));
        assertThatThrownBy(() -> ocean.down(plan.run()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("still has members: do:droplet:");
        assertThat(account.fake.everything()).anyMatch(thing -> thing.startsWith("droplet somebodys"));
    }

    @Test
    void keepsADropletOfOthersWithTheRunsTag() {
        DigitalOcean ocean = account.here();
        LaunchPlan plan = account.plan();
        TestingAccount.up(ocean, plan);
        account.fake.addForeignDroplet("somebodys", List.of(plan.run().tag()));
        assertThatThrownBy(() -> ocean.down(plan.run()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining(
                        "is removed, except for its tag nonet:run-nonet-20300102-030405-1f0c: somebodys (")
                .hasMessageContaining("Remove the tag from them");
        assertThat(account.ourDroplets()).as("the one of somebody else").isEqualTo(1);
        assertThat(ocean.mayHaveResources(plan.run())).isTrue();
    }

    @Test
    void keepsTagsOfOthersWithTheSamePrefix() {
        DigitalOcean ocean = account.here();
        LaunchPlan plan = account.plan();
        TestingAccount.up(ocean, plan);
        account.fake.addTag("nonet:role-database");
        ocean.down(plan.run());
        assertThat(account.fake.everything()).contains("tag nonet:role-database");
    }

    @Test
    void sweepsRunsThatHaveExpiredOrAreOldEnough() {
        DigitalOcean ocean = account.here();
        LaunchPlan plan = account.plan();
        TestingAccount.up(ocean, plan);
        account.time.pause(Duration.ofHours(3));
        RunResources found = ocean.runs().get(0);
        assertThat(found.hasExpired(account.time.instant())).isFalse();
        assertThat(found.isOlderThan(Duration.ofHours(4), account.time.instant()))
                .isFalse();
        assertThat(found.isOlderThan(Duration.ofHours(2), account.time.instant()))
                .isTrue();
        assertThat(found.hasExpired(plan.expires())).isTrue();
    }

    @Test
    void sweepsARunFromAComputerWhoseClockIsAhead() {
        Instant ahead = account.time.instant().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.SECONDS);
        RunId run = new RunId("nonet", ahead, "1f0c");
        account.fake.addTag(run.tag());
        DigitalOcean ocean = account.elsewhere();
        RunResources found = ocean.runs().get(0);
        assertThat(found.isOlderThan(Duration.ofSeconds(1), account.time.instant()))
                .isFalse();
        assertThat(found.isOlderThan(Duration.ZERO, account.time.instant())).isTrue();
    }

    @Test
    void sweepsARunThatHasOnlyItsTag() {
        DigitalOcean ocean = account.elsewhere();
        RunId run = account.plan().run();
        account.fake.addTag(run.tag());
        account.time.pause(Duration.ofMinutes(59));
        assertThat(ocean.runs()).noneMatch(found -> found.hasExpired(account.time.instant()));
        account.time.pause(Duration.ofMinutes(1));
        assertThat(ocean.runs()).singleElement().matches(found -> found.hasExpired(account.time.instant()));
        ocean.down(run);
        account.assertNothingLeft("a sweep");
    }

    private List<String> bodies(String path) {
        return account.fake.served().stream()
                .filter(call -> call.method().equals("POST") && call.target().equals(path))
                .map(Served::body)
                .toList();
    }
}
