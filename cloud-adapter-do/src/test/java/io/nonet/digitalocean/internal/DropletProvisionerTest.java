package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import io.nonet.digitalocean.internal.api.Exchange;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import io.nonet.digitalocean.internal.setup.MachineSetUp.Programs;
import io.nonet.digitalocean.internal.ssh.OperatorKey;
import io.nonet.digitalocean.internal.ssh.SshAccess;
import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import io.nonet.digitalocean.internal.ssh.SshLink;
import io.nonet.digitalocean.internal.ssh.SshMachine;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DropletProvisionerTest {
    private static final OperatorAddress OPERATOR = OperatorAddress.parse("203.0.113.7");
    private static final Programs NONE = (machine, topology) -> {};

    @TempDir
    private Path folder;

    private TestingAccount account;
    private DropletProvisioner provisioner;

    @BeforeEach
    void start() {
        start(FakeBehavior.calm());
    }

    private void start(FakeBehavior behavior) {
        account = new TestingAccount(behavior, folder.resolve("journals"));
        provisioner = provisioner(account.here());
    }

    @AfterEach
    void stop() {
        provisioner.close();
        account.close();
    }

    private void restart(FakeBehavior behavior) {
        stop();
        start(behavior);
    }

    private DropletProvisioner provisioner(DigitalOcean ocean) {
        return DropletProvisioner.launching(
                ocean, folder, ocean.check(account.plan()), OPERATOR, new MachineSetUp(NONE));
    }

    private Lease lease() {
        Instant expires = account.time.instant().plus(Duration.ofHours(4));
        return new Lease("run", Owner.current(), true, expires, folder.resolve(".nonet/nonet"));
    }

    @Test
    void createsDropletsThatAnotherProcessFinds() {
        Lease lease = lease();
        Addresses addresses = provisioner.reserve(Topology.nineNodes(), lease);
        assertThat(addresses.byNode()).hasSize(9);
        assertThat(account.ourDroplets()).isEqualTo(9);
        provisioner.complete("nonet");

        try (DropletProvisioner other = DropletProvisioner.of(account::here, folder)) {
            ProvisionedCluster found = other.find("nonet").orElseThrow();
            assertThat(found.complete()).isTrue();
            assertThat(found.lease()).contains(lease);
            assertThat(found.machines())
                    .extracting(Machine::address)
                    .containsExactlyElementsOf(addresses.byNode().values());
            assertThat(found.topology().orElseThrow().nodes())
                    .isEqualTo(Topology.nineNodes().nodes());
            assertThat(other.list()).extracting(ProvisionedCluster::name).containsExactly("nonet");
            // The same objects, so that callers share the SSH sessions.
            assertThat(other.find("nonet").orElseThrow().machines()).isEqualTo(found.machines());
            assertThat(other.destroy("nonet")).isGreaterThan(9);
            assertThat(other.find("nonet")).isEmpty();
        }
        account.assertNothingLeft("destroy");
        assertThat(folder.resolve(".nonet")).doesNotExist();
    }

    @Test
    void writesPrivateFilesWithoutTheToken() throws IOException {
        provisioner.reserve(Topology.nineNodes(), lease());
        try (Stream<Path> files = Files.list(folder.resolve(".nonet/nonet"))) {
            assertThat(files.toList()).hasSizeGreaterThan(1).allSatisfy(file -> {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------");
                assertThat(Files.readString(file)).doesNotContain(FakeDigitalOcean.TOKEN);
            });
        }
    }

    @Test
    void failedLaunchLeavesNeitherDropletsNorFiles() {
        restart(FakeBehavior.calm().withFailing("consul-1"));
        assertThatThrownBy(() -> provisioner.reserve(Topology.nineNodes(), lease()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("consul-1");
        account.assertNothingLeft("a launch that failed");
        assertThat(folder.resolve(".nonet")).doesNotExist();
    }

    @Test
    void keepsTheRunInTheLocalStateWhileResourcesAreLeft() {
        restart(FakeBehavior.calm().withFailing("consul-1"));
        account.fake.ignoreDropletDeletions();
        assertThatThrownBy(() -> provisioner.reserve(Topology.nineNodes(), lease()))
                .hasMessageContaining("could not be removed");
        assertThat(provisioner.run("nonet").orElseThrow().started()).isEqualTo("2030-01-02T03:04:05Z");
    }

    @Test
    void launchesNothingIfTheKeyCannotBeWritten() throws IOException {
        Path inTheWay = Files.createDirectories(folder.resolve(".nonet/nonet/ssh-key/x"));
        assertThatThrownBy(() -> provisioner.reserve(Topology.nineNodes(), lease()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("Cannot write in " + folder.resolve(".nonet/nonet"));
        assertThat(provisioner.has("nonet")).isFalse();
        account.assertNothingLeft("a launch without a key");
        Files.delete(inTheWay);
        Files.delete(folder.resolve(".nonet/nonet/ssh-key"));
        assertThat(provisioner.reserve(Topology.nineNodes(), lease()).byNode()).hasSize(9);
    }

    @Test
    void namesTheAllowedAddressIfNoDropletAnswers() {
        try (SshAccess access = new SshAccess(OperatorKey.generate(), folder.resolve("known_hosts"), true)) {
            SshAddress closedPort = new SshAddress("127.0.0.1", 1);
            Topology nine = Topology.nineNodes();
            List<SshMachine> machines = nine.nodes().stream()
                    .map(node -> new SshMachine(
                            nine, node, "10.0.0.2", new SshLink(access, closedPort), on -> {}, Optional.empty()))
                    .toList();
            assertThatThrownBy(() -> provisioner.setUp(
                            machines,
                            nine,
                            Duration.ofSeconds(1),
                            CompletableFuture.completedFuture(null),
                            node -> List.of(),
                            node -> {}))
                    .isInstanceOf(EnvironmentUnusableException.class)
                    .hasMessageContaining("Cannot set up the droplet of consul-0: no answer over SSH within 1 s")
                    .hasMessageContaining("allows connections only from 203.0.113.7/32")
                    .hasMessageContaining("--operator ADDRESS");
        }
    }

    @Test
    void destroyDeletesTheTunnelFolder() throws IOException {
        provisioner.reserve(Topology.nineNodes(), lease());
        Path tunnels =
                Files.createDirectory(ClusterDirectory.of(folder, "nonet").tunnels());
        Files.writeString(tunnels.resolve("consul-0.json"), "{}");
        provisioner.destroy("nonet");
        assertThat(folder.resolve(".nonet")).doesNotExist();
    }

    @Test
    void refusesASecondLaunchWithTheSameName() {
        provisioner.reserve(Topology.nineNodes(), lease());
        LocalState state = LocalState.of(folder, "nonet");
        DropletCluster cluster = state.read().orElseThrow();
        assertThatThrownBy(() -> state.create(cluster, OperatorKey.generate()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("The name nonet is in use: another launch has just begun.");
        assertThat(state.read()).contains(cluster);
    }

    @Test
    void removesDropletsThatCannotBeSaved() throws IOException {
        // In the way of the file that is written after the droplets were created.
        Files.createDirectories(folder.resolve(".nonet/nonet/droplets.json.part/x"));
        assertThatThrownBy(() -> provisioner.reserve(Topology.nineNodes(), lease()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("were created but cannot be used: Cannot write in");
        account.assertNothingLeft("a launch that could not be written down");
    }

    /** A launch makes seven POST calls: for tag, key, VPC and firewall, and one for the droplets of each role. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void cancelledLaunchCreatesNothingMore(int last) {
        AtomicInteger posts = new AtomicInteger();
        Exchange direct = account.fake.directly();
        provisioner = provisioner(account.through(call -> {
            if (call.method().equals("POST") && posts.incrementAndGet() == last) {
                provisioner.giveUp();
            }
            return direct.send(call);
        }));
        assertThatThrownBy(() -> provisioner.reserve(Topology.nineNodes(), lease()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("The launch was cancelled.");
        assertThat(posts).hasValue(last);
        account.assertNothingLeft("a launch that was given up");
        assertThat(folder.resolve(".nonet")).doesNotExist();
    }

    @Test
    void forgetsUnreadableStateOnceTheRunIsRemoved() throws IOException {
        provisioner.reserve(Topology.nineNodes(), lease());
        Files.writeString(folder.resolve(".nonet/nonet/droplets.json"), "{");
        RunId run = account.here().runs().get(0).run();
        account.here().down(run);
        provisioner.forget(run);
        assertThat(folder.resolve(".nonet")).doesNotExist();
    }

    @Test
    void keepsUnreadableStateWhileItMayContainTheKeyOfARun() throws IOException {
        provisioner.reserve(Topology.nineNodes(), lease());
        Files.writeString(folder.resolve(".nonet/nonet/droplets.json"), "{");
        RunId mistyped = RunId.parse("nonet-20300102-030405-1f0d").orElseThrow();
        assertThat(account.here().down(mistyped)).isZero();
        provisioner.forget(mistyped);
        assertThat(folder.resolve(".nonet/nonet/ssh-key")).exists();
    }

    @Test
    void refusesTheNameOfAnExistingCluster() {
        provisioner.reserve(Topology.nineNodes(), lease());
        assertThatThrownBy(() -> provisioner.reserve(Topology.nineNodes(), lease()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("The name nonet is in use: run nonet-20300102-030405-1f0c");
        assertThat(account.ourDroplets()).isEqualTo(9);
    }

    @Test
    void refusesAnExpiredCluster() {
        Lease lease = lease();
        provisioner.reserve(Topology.nineNodes(), lease);
        provisioner.requireCurrent("nonet", lease.expires().minusSeconds(1));
        assertThatThrownBy(() ->
                        provisioner.requireCurrent("nonet", lease.expires().plusSeconds(120)))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("ended 2 min ago")
                .hasMessageContaining("$0.10716 an hour until they are removed")
                .hasMessageContaining("nonet down --name nonet");
    }

    @Test
    void powersDropletsOffAndOn() {
        DigitalOcean ocean = account.here();
        NodeDroplet droplet = TestingAccount.up(ocean, account.plan()).get(0);
        ocean.power(droplet, false);
        long asked = powerCalls();
        ocean.power(droplet, false);
        assertThat(powerCalls()).as("what is off is not powered off again").isEqualTo(asked);
        ocean.power(droplet, true);
        assertThat(powerCalls()).isEqualTo(asked + 1);
    }

    @Test
    void limitsTheRateOfCallsForAllDropletsTogether() {
        restart(FakeBehavior.brisk());
        provisioner.reserve(Topology.nineNodes(), lease());
        AtomicInteger accounts = new AtomicInteger();
        try (DropletProvisioner other = DropletProvisioner.of(
                () -> {
                    accounts.incrementAndGet();
                    return new DigitalOcean(
                            account.fake.directly(), account.time, account.time, folder.resolve("journals"));
                },
                folder)) {
            List<Machine> machines = other.find("nonet").orElseThrow().machines();
            account.time.pause(Duration.ofSeconds(1));
            machines.forEach(Machine::powerOff);
            assertThat(account.fake.mostPerSecond()).isLessThanOrEqualTo(4);
            Parallel.run(machines.stream()
                    .map(machine -> (Runnable) machine::powerOff)
                    .toList());
            assertThat(accounts).hasValue(1);
        }
    }

    @Test
    void waitsForTheStatusAfterAnAction() {
        NodeDroplet droplet = TestingAccount.up(account.here(), account.plan()).get(0);
        Exchange target = account.fake.directly();
        AtomicInteger looks = new AtomicInteger();
        DigitalOcean ocean = account.through(call -> {
            Reply reply = target.send(call);
            return call.path().equals("/v2/droplets/" + droplet.id()) && looks.incrementAndGet() < 6
                    ? new Reply(
                            reply.status(),
                            reply.headers(),
                            reply.body().replace("\"status\":\"off\"", "\"status\":\"active\""))
                    : reply;
        });
        ocean.power(droplet, false);
        assertThat(powerCalls()).isEqualTo(1);
        assertThat(looks).hasValue(6);
    }

    @Test
    void repeatsFailedPowerActionsUntilTheTimeLimit() {
        DigitalOcean ocean = account.here();
        NodeDroplet droplet = TestingAccount.up(ocean, account.plan()).get(0);
        account.fake.failActions(2);
        ocean.power(droplet, false);
        assertThat(powerCalls()).isEqualTo(3);
        account.fake.failActions(1000);
        assertThatThrownBy(() -> ocean.power(droplet, true))
                .isInstanceOf(MachineException.class)
                .hasMessageContaining("expected its droplet to be active within 3 min")
                .hasMessageContaining("the action power_on is ");
    }

    private long powerCalls() {
        return account.fake.served().stream()
                .filter(call -> call.method().equals("POST") && call.target().endsWith("/actions"))
                .count();
    }

    @Test
    void refusesTheNameOfAClusterOnThisComputer() throws IOException {
        Path certificate =
                Files.createDirectories(folder.resolve(".nonet/nonet")).resolve("operator.pem");
        Files.writeString(certificate, "of a cluster on this computer");
        assertThatThrownBy(() -> provisioner.reserve(Topology.nineNodes(), lease()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("The name nonet is in use: the certificates of another cluster are in");
        account.assertNothingLeft("a launch of a name that is in use");
        assertThat(certificate).hasContent("of a cluster on this computer");
    }

    @Test
    void listsAClusterWithUnreadableStateAsIncomplete() throws IOException {
        Path file = Files.createDirectories(folder.resolve(".nonet/broken")).resolve("droplets.json");
        Files.writeString(file, "{");
        provisioner.reserve(Topology.nineNodes(), lease());
        assertThat(provisioner.list())
                .extracting(ProvisionedCluster::name, known -> known.machines().size())
                .containsExactly(tuple("broken", 0), tuple("nonet", 9));
    }

    @Test
    void namesTheUnreadableFile() throws IOException {
        Path file = Files.createDirectories(folder.resolve(".nonet/nonet")).resolve("droplets.json");
        Files.writeString(file, "{\"run\": \"nobody\"}");
        try (DropletProvisioner offline = DropletProvisioner.of(
                () -> {
                    throw new IllegalStateException("the account must not be needed");
                },
                folder)) {
            assertThatThrownBy(() -> offline.find("nonet"))
                    .isInstanceOf(EnvironmentUnusableException.class)
                    .hasMessageContaining(file + ": not a record of a droplet cluster: run is missing");
            assertThat(List.of(offline.has("nonet"), offline.has("other"))).containsExactly(true, false);
        }
    }
}
