package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.digitalocean.fake.ContainerDroplets;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import io.nonet.digitalocean.fake.NeedsContainerDroplets;
import io.nonet.digitalocean.internal.api.ApiValue.Droplet;
import io.nonet.digitalocean.internal.api.ApiValue.Vpc;
import io.nonet.digitalocean.internal.api.DigitalOceanApi;
import io.nonet.digitalocean.internal.api.DigitalOceanApi.DropletOrder;
import io.nonet.digitalocean.internal.api.DigitalOceanException;
import io.nonet.digitalocean.internal.api.Pauses;
import io.nonet.docker.internal.EngineChoice;
import io.nonet.docker.internal.Labels;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.InspectContainerResponse;
import nonet.internal.com.github.dockerjava.api.model.Container;
import nonet.internal.com.github.dockerjava.api.model.Network;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests the fake's droplets that are containers: creates them, logs in, switches them off and on, and removes them. */
@ExtendWith(NeedsContainerDroplets.class)
class ContainerDropletsIT {
    private static final Clock CLOCK = Clock.systemUTC();
    private static final String TAG = "nonet:run-it";
    private static final String USER_DATA = "#!/bin/sh\nid -u >>/root/first-boot\n";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private static Path folder;

    private static ContainerDroplets machines;
    private static FakeDigitalOcean fake;
    private static DigitalOceanApi api;
    private static TestingSsh operator;
    private static long key;
    private static Vpc vpc;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        machines = ContainerDroplets.start("it-" + UUID.randomUUID().toString().substring(0, 8), CLOCK);
        fake = FakeDigitalOcean.start(CLOCK, FakeBehavior.brisk(), machines, 0);
        fake.addForeignResources();
        api = new DigitalOceanApi(fake.directly(), Pauses.real());
        operator = TestingSsh.withNewKey(folder);
        key = api.createKey("operator", operator.publicKey()).id();
        vpc = api.createVpc("it", "sgp1", "10.127.251.0/24");
    }

    @AfterAll
    static void stop() {
        fake.close();
        machines.close();
        assertThat(networks()).noneMatch(name -> name.startsWith(machines.name()));
    }

    @Tag("smoke")
    @Test
    void dropletMatchesTheApisDescription() {
        Droplet droplet = create("consul-0");
        String address = droplet.publicAddress().orElseThrow();
        String inside = droplet.privateAddress().orElseThrow();

        assertThat(Subnet.parse(vpc.ipRange()).contains(inside)).isTrue();
        assertThat(operator.runUntilSuccess(address, "hostname")).isEqualTo("consul-0");
        assertThat(operator.runUntilSuccess(address, "ip -4 -o address show eth0"))
                .contains(" " + address + "/");
        assertThat(operator.runUntilSuccess(address, "ip -4 -o address show eth1"))
                .contains(" " + inside + "/");
        assertThat(operator.runUntilSuccess(address, "echo $SSH_CLIENT")).startsWith(machines.operatorAddress() + " ");
        assertThat(operator.runUntilSuccess(address, "command -v consul nomad runsvdir toxiproxy-server || true"))
                .isEqualTo("/usr/bin/runsvdir");
        assertThat(metadata(address, "id")).isEqualTo(Long.toString(droplet.id()));
        assertThat(metadata(address, "hostname")).isEqualTo("consul-0");
        assertThat(metadata(address, "interfaces/public/0/ipv4/address")).isEqualTo(address);
        assertThat(metadata(address, "interfaces/private/0/ipv4/address")).isEqualTo(inside);
        assertThat(metadata(address, "user-data")).isEqualTo(USER_DATA.strip());
        assertThat(metadata(address, "public-keys")).startsWith("ssh-ed25519 ");
    }

    @Test
    void runsUserDataOnceAndRcLocalAtEachBoot() throws Exception {
        Droplet droplet = create("nomad-server-0");
        String address = droplet.publicAddress().orElseThrow();
        assertThat(operator.runUntilSuccess(address, awaitingBoot("cat /root/first-boot")))
                .isEqualTo("0");
        operator.runUntilSuccess(
                address,
                "printf '#!/bin/sh\\necho $$ >>/root/each-boot\\n' >/etc/rc.local; chmod 755 /etc/rc.local; sync");

        act(droplet, "power_cycle");
        operator.runUntilSuccess(address, awaitingBoot("true"));
        act(droplet, "reboot");

        assertThat(operator.runUntilSuccess(address, awaitingBoot("cat /root/first-boot")))
                .isEqualTo("0");
        assertThat(operator.runUntilSuccess(address, "wc -l </root/each-boot")).isEqualTo("2");
    }

    @Test
    void keepsAddressesAndFilesWhileOff() throws Exception {
        Droplet droplet = create("nomad-client-0");
        String address = droplet.publicAddress().orElseThrow();
        operator.runUntilSuccess(address, "echo kept >/root/kept; echo lost >/run/lost");

        for (String off : List.of("power_off", "shutdown")) {
            act(droplet, off);
            assertThat(find(droplet.id()).status()).isEqualTo("off");
            assertThat(operator.run(address, "true").exitCode()).isEqualTo(255);
            act(droplet, "power_on");
            assertThat(find(droplet.id())).isEqualTo(droplet);
            assertThat(operator.runUntilSuccess(address, "cat /root/kept; ls /run"))
                    .startsWith("kept")
                    .doesNotContain("lost");
        }
    }

    @Test
    void refusesOtherSshKeys() throws Exception {
        String address = create("consul-1").publicAddress().orElseThrow();
        TestingSsh.Result result = TestingSsh.withNewKey(folder).run(address, "true");
        assertThat(result.exitCode()).isEqualTo(255);
        assertThat(result.output()).contains("Permission denied (publickey)");
    }

    @Test
    void deletionRemovesContainerAndVolume() {
        Droplet one = create("consul-2");
        Droplet other = create("consul-2");
        InspectContainerResponse container = container(one);
        String volume = String.valueOf(container.getMounts().get(0).getName());
        assertThat(volumes()).contains(volume);

        delete(one);

        Awaitility.await("no droplet " + one.id())
                .atMost(LIMIT)
                .until(() -> api.droplets(TAG), left -> !left.contains(one) && left.contains(other));
        assertThat(volumes()).doesNotContain(volume);
        assertThat(operator.runUntilSuccess(other.publicAddress().orElseThrow(), "hostname"))
                .isEqualTo("consul-2");
    }

    @Test
    void refusesARangeInUseByDocker() {
        Subnet taken = Subnet.parse("10.127.250.0/24");
        String network = network(machines.name() + "-other", taken, Map.of(Labels.CLUSTER, machines.name()));
        try {
            assertThatThrownBy(() -> api.createVpc("it-too", "sgp1", taken.toString()))
                    .isInstanceOf(DigitalOceanException.class)
                    .hasMessageContaining("overlaps");
        } finally {
            docker().removeNetworkCmd(network).exec();
        }
    }

    @Test
    void removesTheLeftoversOfAKilledProcess() throws Exception {
        Process dead = new ProcessBuilder("true").start();
        dead.waitFor();
        String name = "nonet-droplet-dead-" + UUID.randomUUID().toString().substring(0, 8);
        Owner owner = new Owner(Owner.current().host(), dead.pid(), 1);
        Instant expires = CLOCK.instant().plus(Duration.ofDays(1));
        network(
                name,
                Subnet.parse("10.127.249.0/24"),
                Labels.of(name, new Lease("dead", owner, false, expires, folder.resolve("dead"))));

        ContainerDroplets.start("next-" + UUID.randomUUID().toString().substring(0, 8), CLOCK)
                .close();

        assertThat(networks()).doesNotContain(name).contains(machines.name());
    }

    @Test
    void launchesAndRemovesNineDroplets() {
        Set<String> before = fake.everything();
        Set<String> containersBefore = containers();
        DigitalOcean account = new DigitalOcean(fake.directly(), Pauses.real(), CLOCK, folder.resolve("journals"));
        Instant now = CLOCK.instant().truncatedTo(ChronoUnit.SECONDS);
        RunId run = new RunId("nonet-it", now, "1f0c");
        LaunchPlan plan = new LaunchPlan(
                run, now.plus(Duration.ofHours(1)), Topology.nineNodes(), "sgp1", Map.of(), Optional.empty());
        TestingSsh own = newOperator();

        List<NodeDroplet> droplets =
                account.up(account.check(plan), OperatorAddress.parse(machines.operatorAddress()), publicKey(own));

        assertThat(droplets)
                .extracting(droplet -> own.runUntilSuccess(droplet.publicAddress(), "hostname"))
                .containsExactlyElementsOf(Topology.nineNodes().nodes().stream()
                        .map(NodeSpec::name)
                        .toList());
        String last = droplets.get(8).publicAddress();
        for (NodeDroplet droplet : droplets) {
            assertThat(own.runUntilSuccess(
                            last, "exec 3<>/dev/tcp/" + droplet.privateAddress() + "/22 && head -c 8 <&3"))
                    .isEqualTo("SSH-2.0-");
        }

        account.down(run);

        assertThat(fake.everything()).isEqualTo(before);
        assertThat(containers()).isEqualTo(containersBefore);
    }

    private static TestingSsh newOperator() {
        try {
            return TestingSsh.withNewKey(folder);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("no key", e);
        }
    }

    private static String publicKey(TestingSsh ssh) {
        try {
            return ssh.publicKey();
        } catch (IOException e) {
            throw new AssertionError("no key", e);
        }
    }

    /** Creates a droplet, and returns it once it is ready. */
    private static Droplet create(String name) {
        long id = api.createDroplets(new DropletOrder(
                        List.of(name), "sgp1", "s-1vcpu-1gb", "debian-12-x64", key, vpc.id(), List.of(TAG), USER_DATA))
                .get(0)
                .id();
        return Awaitility.await(name).atMost(LIMIT).until(() -> find(id), Droplet::isReady);
    }

    /** Deletes a droplet; repeats the call, since an event may still be pending. */
    private static void delete(Droplet droplet) {
        Awaitility.await("deletion").atMost(LIMIT).ignoreExceptions().until(() -> {
            api.deleteDropletOnce(droplet.id());
            return true;
        });
    }

    private static Droplet find(long id) {
        return api.droplets(TAG).stream()
                .filter(droplet -> droplet.id() == id)
                .findFirst()
                .orElseThrow();
    }

    /** Runs an action on a droplet's power, and waits for its end. */
    private static void act(Droplet droplet, String type) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(fake.uri().resolve("/v2/droplets/" + droplet.id() + "/actions"))
                .header("Authorization", "Bearer " + FakeDigitalOcean.TOKEN)
                .POST(BodyPublishers.ofString("{\"type\":\"" + type + "\"}"))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(201);
        Awaitility.await(type)
                .atMost(LIMIT)
                .until(() -> api.actions(droplet.id()).get(0).status(), status -> status.equals("completed"));
    }

    private static String awaitingBoot(String command) {
        return "test -e /var/lib/cloud/instance/boot-finished && " + command;
    }

    private static String metadata(String address, String path) {
        return operator.runUntilSuccess(address, "curl --silent --fail http://169.254.169.254/metadata/v1/" + path);
    }

    private static DockerClient docker() {
        return EngineChoice.open();
    }

    private static InspectContainerResponse container(Droplet droplet) {
        return docker().inspectContainerCmd(machines.name() + "-" + droplet.id() + "-" + droplet.name())
                .exec();
    }

    private static Set<String> containers() {
        return docker()
                .listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(Map.of(Labels.CLUSTER, machines.name()))
                .exec()
                .stream()
                .map(Container::getId)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> volumes() {
        return docker().listVolumesCmd().exec().getVolumes().stream()
                .map(volume -> volume.getName())
                .toList();
    }

    private static List<String> networks() {
        return docker().listNetworksCmd().exec().stream().map(Network::getName).toList();
    }

    private static String network(String name, Subnet range, Map<String, String> labels) {
        return docker().createNetworkCmd()
                .withName(name)
                .withIpam(new Network.Ipam().withConfig(new Network.Ipam.Config().withSubnet(range.toString())))
                .withLabels(labels)
                .exec()
                .getId();
    }
}
