package io.nonet.digitalocean.internal;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.digitalocean.internal.setup.MachineSetUp;
import io.nonet.digitalocean.internal.setup.UploadedPrograms;
import io.nonet.digitalocean.internal.setup.UploadedPrograms.ProgramSource;
import io.nonet.digitalocean.internal.ssh.OperatorKey;
import io.nonet.digitalocean.internal.ssh.SshAccess;
import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import io.nonet.digitalocean.internal.ssh.SshLink;
import io.nonet.digitalocean.internal.ssh.SshMachine;
import io.nonet.digitalocean.internal.ssh.SshTransport;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.config.internal.MachineFiles;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.pki.internal.ClusterSecrets;
import io.nonet.topology.pki.internal.SecretsIssuer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Sets up the machine that {@code dev/hosts/droplet} has booted, and checks what only works on a real Debian. The machine is a Nomad client.
 * Its agents are also servers, since it is the only node.
 */
final class RealDroplet {
    private static final String ADDRESS = "10.80.1.4";
    private static final Topology TOPOLOGY = Topology.builder()
            .name("droplet")
            .consulServers(1)
            .nomadServers(1)
            .nomadClients(1)
            .build();
    private static final NodeSpec NODE = TOPOLOGY.node("nomad-client-0");

    /** An emulated machine is 10 to 15 times slower. */
    private static final Duration SLOW = Duration.ofMinutes(30);

    private static final String ALONE_CONSUL = """
            {"server": true, "bootstrap_expect": 1, "tls": {"defaults":
              {"cert_file": "/etc/nonet/tls/consul-0.pem", "key_file": "/etc/nonet/tls/consul-0-key.pem"}}}
            """;
    private static final String ALONE_NOMAD = """
            {"server": {"enabled": true, "bootstrap_expect": 1},
             "client": {"chroot_env": {"/etc/passwd": "/etc/passwd", "/etc/group": "/etc/group", "/usr/bin/sleep": "/bin/sleep",
               "/usr/lib/x86_64-linux-gnu/libc.so.6": "/lib/x86_64-linux-gnu/libc.so.6",
               "/usr/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2": "/lib64/ld-linux-x86-64.so.2"}},
             "tls": {"cert_file": "/etc/nonet/tls/nomad-server-0.pem", "key_file": "/etc/nonet/tls/nomad-server-0-key.pem"}}
            """;
    private static final String GROUP = """
              group "%1$s" {
                network {
                  port "web" {}
                }
                service {
                  name = "%3$s"
                  port = "web"
                }
                task "sleep" {
                  driver = "%1$s"
                  config {
                    command = "/bin/sleep"
                    args    = ["1000000"]
                    %2$s
                  }
                  resources {
                    cpu    = 50
                    memory = 64
                  }
                }
              }
            """;
    private static final List<String> DRIVERS = List.of("docker", "exec", "raw_exec");

    private static final String SLEEP_IMAGE = """
            folder=$(mktemp -d) && cp --dereference --parents /bin/sleep $(ldd /bin/sleep | grep -o '/lib[^ ]*') "$folder" &&
                tar --create --directory "$folder" . | docker import - sleep:1""";
    private static final String CATALOG =
            "curl -fsS --cacert $CONSUL_CACERT --cert $CONSUL_CLIENT_CERT --key $CONSUL_CLIENT_KEY"
                    + " $CONSUL_HTTP_ADDR/v1/catalog/service/";

    private final SshMachine machine;
    private final long started = System.nanoTime();

    private RealDroplet(SshMachine machine) {
        this.machine = machine;
    }

    /**
     * Runs all checks; fails with an exception.
     *
     * @param arguments the port of 127.0.0.1 that leads to the machine's SSH server, the key, and a folder with the programs
     */
    public static void main(String[] arguments) throws IOException {
        Path programs = Path.of(arguments[2]);
        Path folder = Files.createTempDirectory(programs.toAbsolutePath().getParent(), "own");
        OperatorKey key = OperatorKey.read(Path.of(arguments[1]));
        SshAddress ssh = new SshAddress("127.0.0.1", Integer.parseInt(arguments[0]));
        try (SshAccess access = new SshAccess(key, folder.resolve("known_hosts"), true)) {
            RealDroplet droplet = new RealDroplet(new SshMachine(
                    TOPOLOGY,
                    NODE,
                    ADDRESS,
                    new SshLink(access, ssh),
                    on -> {
                        throw new IllegalStateException("nobody switches its power");
                    },
                    Optional.empty()));
            try {
                droplet.isSetUp(new MachineSetUp(new UploadedPrograms(new Folder(programs), folder)));
                droplet.runsATaskOfEachDriver();
                droplet.survivesAReboot();
            } catch (RuntimeException e) {
                droplet.showLogs();
                throw e;
            }
            droplet.step("all of it held");
        }
    }

    private record Folder(Path path) implements ProgramSource {
        @Override
        public String id(Versions versions) {
            return "of-the-image";
        }

        @Override
        public void copy(Versions versions, String file, Path target) {
            try {
                Files.copy(path.resolve(file.substring(1)), target, StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void step(String what) {
        System.out.printf(
                "%5d s  %s%n", Duration.ofNanos(System.nanoTime() - started).toSeconds(), what);
    }

    private void showLogs() {
        for (Service service : Service.values()) {
            try {
                System.out.println(service.label() + ":\n" + machine.log(service, 15));
            } catch (MachineException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    private void isSetUp(MachineSetUp setUp) {
        machine.awaitAnswer(SLOW);
        step("it answers: " + run("uname -r; systemctl --version | head -n 1; stat -f -c %T /sys/fs/cgroup"));
        setUp.run(machine, TOPOLOGY, RealDroplet::files);
        step("it is set up");
        agentsAnswer();
        eventually(
                "no timer of apt is left",
                "systemctl is-enabled apt-daily.timer apt-daily-upgrade.timer || true",
                "masked masked");
    }

    private static List<MachineFile> files() {
        Addresses addresses = new Addresses(
                Subnet.parse("10.80.1.0/24"),
                Map.of("consul-0", "10.80.1.2", "nomad-server-0", "10.80.1.3", NODE.name(), ADDRESS));
        ClusterSecrets secrets =
                new SecretsIssuer(TOPOLOGY, ClusterSecrets.DEFAULT_LIFETIME, Clock.systemUTC()).issue(addresses);
        List<MachineFile> files = new ArrayList<>(MachineFiles.render(TOPOLOGY, NODE, addresses, secrets));
        for (String server : List.of("consul-0", "nomad-server-0")) {
            var identity = secrets.of(TOPOLOGY.node(server));
            files.add(new MachineFile("/etc/nonet/tls/" + server + ".pem", identity.certificatePem(), 0644));
            files.add(new MachineFile("/etc/nonet/tls/" + server + "-key.pem", identity.privateKeyPem(), 0600));
        }
        files.add(new MachineFile("/etc/consul.d/own.json", ALONE_CONSUL, 0600));
        files.add(new MachineFile("/etc/nomad.d/own.json", ALONE_NOMAD, 0600));
        return files;
    }

    private void agentsAnswer() {
        eventually("Consul has a leader", "consul operator raft list-peers | grep -wo leader", "leader");
        eventually("the Nomad client is ready", "nomad node status | grep -wo ready", "ready");
        eventually("Docker answers", "docker version --format '{{.Server.Os}}' 2>/dev/null", "linux");
        step("its agents and Docker answer");
    }

    private void runsATaskOfEachDriver() {
        run(SLEEP_IMAGE);
        StringBuilder job = new StringBuilder("job \"drivers\" {\n  datacenters = [\"dc1\"]\n");
        DRIVERS.forEach(driver -> job.append(GROUP.formatted(
                driver,
                driver.equals("docker") ? "image = \"sleep:1\"\n        ports = [\"web\"]" : "",
                service(driver))));
        machine.write(
                List.of(new MachineFile("/root/drivers.nomad", job.append("}\n").toString(), 0644)));
        run("nomad job run -detach /root/drivers.nomad");
        tasksRun();
        String listening =
                run("ss -Hltn | grep -Eo '[0-9.*]+:[23][0-9]{4}' | grep -v 127.0.0.1 | cut -d: -f1 | sort -u");
        require(listening.equals(ADDRESS), "tasks listen on " + ADDRESS + " only, found " + listening);
    }

    /** The name of a task's service, without underscores, since Nomad does not allow them. */
    private static String service(String driver) {
        return "by-" + driver.replace('_', '-');
    }

    private void tasksRun() {
        for (String driver : DRIVERS) {
            eventually(
                    "a task of " + driver + " runs",
                    "nomad job allocs -t '{{range .}}{{.TaskGroup}} {{.ClientStatus}}{{\"\\n\"}}{{end}}' drivers"
                            + " | grep -x '" + driver + " running'",
                    driver + " running");
            eventually(
                    "Consul announces its private address",
                    CATALOG + service(driver) + " | grep -o '\"ServiceAddress\":\"[^\"]*\"' | sort -u",
                    "\"ServiceAddress\":\"" + ADDRESS + "\"");
            step("a task of " + driver + " runs, at the private address");
        }
    }

    private void survivesAReboot() {
        String boot = run("cat /proc/sys/kernel/random/boot_id");
        try {
            machine.exec(SLOW, List.of("systemctl", "reboot"));
        } catch (MachineException e) {
            step("it reboots, and hung up at once");
        }
        String now;
        do {
            machine.link().drop();
            machine.awaitAnswer(SLOW);
            now = run("cat /proc/sys/kernel/random/boot_id");
        } while (now.equals(boot));
        step("it has rebooted");
        agentsAnswer();
        eventually("its services are supervised once", "systemctl is-active nonet; pgrep -xc runsvdir", "active 1");
        tasksRun();
    }

    /** Runs a shell script, and returns its output in one line. */
    private String run(String script) {
        ExecResult result = machine.script(
                SLOW, SshTransport.ENVIRONMENT + "\n" + script, List.of(), InputStream.nullInputStream());
        require(result.succeeded(), "'" + script + "' " + result.ending());
        return String.join(" ", result.stdout().lines().toList());
    }

    private void eventually(String what, String script, String expected) {
        String[] last = {""};
        try {
            Awaitility.await(what)
                    .atMost(SLOW)
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> {
                        ExecResult result = machine.script(
                                SLOW,
                                SshTransport.ENVIRONMENT + "\n" + script,
                                List.of(),
                                InputStream.nullInputStream());
                        last[0] = String.join(" ", result.stdout().lines().toList());
                        return last[0].equals(expected);
                    });
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException(what + ": expected '" + expected + "', found '" + last[0] + "'", e);
        }
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalStateException(what);
        }
    }
}
