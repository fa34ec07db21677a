package io.nonet.digitalocean.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.testing.FakePublisher;
import io.nonet.digitalocean.fake.ContainerDroplets;
import io.nonet.digitalocean.fake.FakeBehavior;
import io.nonet.digitalocean.fake.FakeDigitalOcean;
import io.nonet.digitalocean.fake.NeedsContainerDroplets;
import io.nonet.digitalocean.internal.api.Pauses;
import io.nonet.digitalocean.internal.setup.DownloadedPrograms;
import io.nonet.digitalocean.internal.ssh.OperatorKey;
import io.nonet.digitalocean.internal.ssh.SshAccess;
import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import io.nonet.digitalocean.internal.ssh.SshLink;
import io.nonet.digitalocean.internal.ssh.SshMachine;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Lets a droplet download programs from a local copy of the publishers' sites, and check them. */
@ExtendWith(NeedsContainerDroplets.class)
class DownloadedProgramsIT {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Topology SMALL = Topology.builder()
            .name("download-it")
            .consulServers(1)
            .nomadServers(1)
            .nomadClients(1)
            .build();

    private static final byte[] TOXIPROXY = "#!/bin/sh\necho I am toxiproxy\n".getBytes(UTF_8);

    private static final String CNI = "v1.6.2/cni-plugins-linux-amd64-v1.6.2.tgz";

    private final FakePublisher publisher = new FakePublisher();
    private final Clock clock = Clock.systemUTC();
    private final Map<String, byte[]> releases = new HashMap<>();

    @TempDir
    private Path folder;

    @Test
    void installsOnlyProgramsWithTheRightSignatureAndChecksum() throws Exception {
        publish();
        try (ContainerDroplets hardware = ContainerDroplets.start(
                        "download-" + ProcessHandle.current().pid(), clock);
                FakeDigitalOcean fake = FakeDigitalOcean.start(clock, FakeBehavior.brisk(), hardware, 0)) {
            fake.addForeignResources();
            DigitalOcean account = new DigitalOcean(fake.directly(), Pauses.real(), clock, folder.resolve("journals"));
            OperatorKey key = OperatorKey.generate();
            LaunchPlan plan = plan();
            NodeDroplet droplet = account.up(
                            account.check(plan), OperatorAddress.parse(hardware.operatorAddress()), key.publicLine())
                    .get(2);
            HttpServer server = serve(hardware.operatorAddress());
            try (SshAccess access = new SshAccess(key, folder.resolve("known_hosts"), true)) {
                SshMachine machine = new SshMachine(
                        SMALL,
                        droplet.node(),
                        droplet.privateAddress(),
                        new SshLink(access, new SshAddress(droplet.publicAddress(), SshAddress.STANDARD_PORT)),
                        on -> account.power(droplet, on),
                        Optional.empty());
                machine.awaitAnswer(Duration.ofMinutes(1));
                downloads(
                        machine,
                        URI.create("http://" + hardware.operatorAddress() + ":"
                                + server.getAddress().getPort()));
                survivesAPowerCut(machine);
            } finally {
                server.stop(0);
            }
            account.down(plan.run());
        }
    }

    private void downloads(SshMachine machine, URI mirror) {
        DownloadedPrograms programs = new DownloadedPrograms(
                mirror,
                mirror,
                mirror,
                publisher.key(),
                hash(TOXIPROXY) + "  v2.12.0/toxiproxy-server-linux-amd64\n" + hash(releases.get("/" + CNI)) + "  "
                        + CNI + "\n");
        programs.install(machine, SMALL);
        assertThat(machine.exec(LIMIT, List.of("/opt/consul/1.14.3/consul")).stdout())
                .isEqualTo("I am consul\n");
        assertThat(machine.exec(LIMIT, List.of("/opt/nomad/1.6.3/nomad")).stdout())
                .isEqualTo("I am nomad\n");
        assertThat(machine.exec(LIMIT, List.of("toxiproxy-server")).stdout()).isEqualTo("I am toxiproxy\n");

        assertThat(machine.exec(LIMIT, List.of("/usr/lib/cni/bridge")).stdout()).isEqualTo("I am bridge\n");

        addsAVersionOnce(new SshMachine(
                SMALL, machine.node(), machine.address(), machine.link(), machine.power(), Optional.of(programs::add)));

        machine.exec(LIMIT, List.of("rm", "-r", "/opt/consul"));
        String archive = "/consul/1.14.3/consul_1.14.3_linux_amd64.zip";
        byte[] good = releases.put(archive, zip("consul", "echo I am somebody else"));
        assertThatThrownBy(() -> programs.install(machine, SMALL))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("nomad-client-0")
                .hasMessageContaining("the checksum of consul_1.14.3_linux_amd64.zip is wrong: expected " + hash(good));
        assertThat(machine.exec(LIMIT, List.of("ls", "/opt/consul")).succeeded())
                .isFalse();

        releases.remove(archive);
        assertThatThrownBy(() -> programs.install(machine, SMALL))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining(archive + " cannot be downloaded");

        releases.put("/consul/1.14.3/consul_1.14.3_SHA256SUMS", new byte[] {1});
        assertThatThrownBy(() -> programs.install(machine, SMALL))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("consul_1.14.3_SHA256SUMS is not signed with HashiCorp's key");
    }

    private void addsAVersionOnce(SshMachine machine) {
        assertThatThrownBy(() -> machine.install(Agent.NOMAD, "1.5.6"))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("Cannot download Nomad 1.5.6");

        put(
                "/nomad/1.5.6/",
                "nomad_1.5.6_linux_amd64.zip",
                zip("nomad", "echo I am another"),
                "nomad_1.5.6_SHA256SUMS");
        machine.install(Agent.NOMAD, "1.5.6");
        releases.remove("/nomad/1.5.6/nomad_1.5.6_linux_amd64.zip");
        machine.install(Agent.NOMAD, "1.5.6");

        assertThat(machine.exec(LIMIT, List.of("/opt/nomad/1.5.6/nomad")).stdout())
                .isEqualTo("I am another\n");
    }

    private static void survivesAPowerCut(SshMachine machine) {
        machine.powerOff();
        assertThat(machine.isUp()).isFalse();
        machine.powerOn();
        assertThat(machine.exec(LIMIT, List.of("/opt/nomad/1.6.3/nomad")).stdout())
                .isEqualTo("I am nomad\n");
    }

    private void publish() throws IOException {
        String pack =
                "mkdir cni && cd cni && for p in bridge firewall host-local loopback portmap; do printf '#!/bin/sh\\necho I am %s\\n' $p >$p; done && tar -czf - .";
        releases.put(
                "/" + CNI,
                new ProcessBuilder("sh", "-c", pack)
                        .directory(folder.toFile())
                        .start()
                        .getInputStream()
                        .readAllBytes());
        byte[] consul = zip("consul", "echo I am consul");
        byte[] nomad = zip("nomad", "echo I am nomad");
        put("/consul/1.14.3/", "consul_1.14.3_linux_amd64.zip", consul, "consul_1.14.3_SHA256SUMS");
        put("/nomad/1.6.3/", "nomad_1.6.3_linux_amd64.zip", nomad, "nomad_1.6.3_SHA256SUMS");
        releases.put("/v2.12.0/toxiproxy-server-linux-amd64", TOXIPROXY);
    }

    private void put(String path, String file, byte[] content, String sums) {
        releases.put(path + file, content);
        releases.put(path + sums, (hash(content) + "  " + file + "\n").getBytes(UTF_8));
        releases.put(path + sums + ".sig", publisher.sign(releases.get(path + sums)));
    }

    private static byte[] zip(String name, String script) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("LICENSE.txt"));
            zip.write("some licence".getBytes(UTF_8));
            zip.putNextEntry(new ZipEntry(name));
            zip.write(("#!/bin/sh\n" + script + "\n").getBytes(UTF_8));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return bytes.toByteArray();
    }

    private static String hash(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private HttpServer serve(String address) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(address, 0), 0);
        server.createContext("/", exchange -> {
            byte[] content = releases.get(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(content == null ? 404 : 200, content == null ? -1 : content.length);
            if (content != null) {
                exchange.getResponseBody().write(content);
            }
            exchange.close();
        });
        server.start();
        return server;
    }

    private LaunchPlan plan() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return new LaunchPlan(
                new RunId(SMALL.name(), now, "1f0c"),
                now.plus(Duration.ofHours(1)),
                SMALL,
                "sgp1",
                Map.of(),
                Optional.empty());
    }
}
