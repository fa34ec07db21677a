package io.nonet.digitalocean.internal.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Parallel;
import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import io.nonet.digitalocean.internal.ssh.SshMachine.Power;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SshMachineTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Topology NINE = Topology.nineNodes();
    private static final NodeSpec CONSUL = NINE.node("consul-0");
    private static final OperatorKey KEY = OperatorKey.generate();
    private static final Power NONE = on -> {};

    private static TestingSshServer server;

    @TempDir
    private Path folder;

    private SshAccess access;

    @BeforeAll
    static void startServer() throws IOException {
        server = TestingSshServer.start(KEY);
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    @BeforeEach
    void open() {
        access = new SshAccess(KEY, folder.resolve("known_hosts"), true);
    }

    @AfterEach
    void close() {
        access.close();
    }

    private SshMachine machine() {
        return machine(access);
    }

    private static SshMachine machine(SshAccess access) {
        return new SshMachine(NINE, CONSUL, "127.0.0.1", new SshLink(access, server.address()), NONE, Optional.empty());
    }

    @Test
    void returnsOutputAndExitCode() {
        ExecResult result = machine().exec(LIMIT, List.of("sh", "-c", "echo out; echo err >&2; exit 7"));
        assertThat(result).isEqualTo(new ExecResult(7, "out\n", "err\n"));
    }

    @Test
    void noShellExpandsArguments() {
        assertThat(machine()
                        .exec(LIMIT, List.of("printf", "%s|", "it's", "$HOME", "a  b", "*", ""))
                        .stdout())
                .isEqualTo("it's|$HOME|a  b|*||");
    }

    @Test
    void commandsHaveTheMachinesEnvironment() {
        assertThat(machine()
                        .exec(LIMIT, List.of("sh", "-c", "echo $CONSUL_HTTP_ADDR"))
                        .stdout())
                .isEqualTo("https://127.0.0.1:8501\n");
    }

    @Test
    void scriptReadsStandardInput() {
        byte[] input = "x".repeat(3_000_000).getBytes(UTF_8);
        assertThat(machine()
                        .script(
                                LIMIT,
                                "wc -c | tr -d ' '; echo \"$1\"",
                                List.of("one"),
                                new ByteArrayInputStream(input))
                        .stdout())
                .isEqualTo("3000000\none\n");
    }

    @Test
    void returnsLongOutputCompletely() {
        assertThat(machine()
                        .exec(LIMIT, List.of("sh", "-c", "head -c 5000000 /dev/zero | tr '\\0' x"))
                        .stdout())
                .hasSize(5_000_000);
    }

    @Test
    void twoProcessesKeepEachOthersHostKeys() throws IOException {
        Path known = folder.resolve("known_hosts");
        try (SshAccess other = new SshAccess(KEY, known, true)) {
            machine().exec(LIMIT, List.of("true"));
            Files.writeString(known, Files.readString(known) + "203.0.113.9 ssh-ed25519 AAAA\n");
            machine(other).exec(LIMIT, List.of("true"));
        }
        assertThat(known).content().contains("203.0.113.9 ssh-ed25519 AAAA", "127.0.0.1]:");
    }

    @Test
    void refusesUnknownMachinesOnceTheLaunchIsComplete() throws IOException {
        Path known = folder.resolve("known_hosts");
        machine().exec(LIMIT, List.of("true"));
        try (SshAccess strict = new SshAccess(KEY, known, false)) {
            machine(strict).exec(LIMIT, List.of("true"));
        }
        Files.delete(known);
        try (SshAccess strict = new SshAccess(KEY, known, false)) {
            assertThatThrownBy(() -> machine(strict).exec(LIMIT, List.of("true")))
                    .isInstanceOf(MachineException.class)
                    .hasMessageContaining("its known host key is missing in " + known);
        }
        assertThat(known).doesNotExist();
    }

    @Test
    void busyMachineIsUpAndKeepsItsSession() {
        SshMachine machine = machine();
        AtomicBoolean wasDown = new AtomicBoolean();
        // They end after isUp() was called.
        List<Integer> commands = List.of(1, 2, 3, 4, 5, 6, 7, 8);
        String script = "touch started-$1; until [ -e checked ]; do sleep 0.1; done";
        Parallel.run(List.of(
                () -> assertThat(Parallel.map(
                                commands,
                                number -> machine.script(
                                        LIMIT,
                                        "cd '" + folder + "'; " + script,
                                        List.of(number.toString()),
                                        InputStream.nullInputStream())))
                        .allMatch(ExecResult::succeeded),
                () -> {
                    Awaitility.await("all run")
                            .atMost(LIMIT)
                            .until(() -> commands.stream()
                                    .allMatch(number -> Files.exists(folder.resolve("started-" + number))));
                    wasDown.set(!machine.isUp());
                    touch(folder.resolve("checked"));
                }));
        assertThat(wasDown).isFalse();
    }

    @Test
    void commandRunsOnceAndGetsAllInputAlthoughSessionsAreLost() {
        String text = new Random(1).ints(600_000).mapToObj(Integer::toString).collect(Collectors.joining("\n"));
        AtomicInteger reads = new AtomicInteger();
        InputStream input = new ByteArrayInputStream(text.getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                if (reads.incrementAndGet() % 70 == 0) {
                    server.closeSessions();
                }
                return super.read(bytes, offset, length);
            }
        };

        ExecResult result = machine().script(LIMIT, "echo ran >>\"$1/runs\"; cat", List.of(folder.toString()), input);

        assertThat(reads).hasValueGreaterThan(140);
        assertThat(result.stdout().equals(text)).as("the output is the input").isTrue();
        assertThat(folder.resolve("runs")).hasContent("ran");
    }

    @Test
    void connectionLosesNoByteWithItsSession() throws IOException {
        SshMachine machine = machine();
        byte[] sent = new byte[500_000];
        try (ServerSocket agent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            InetSocketAddress way = tunnel(machine, agent);
            try (Socket client = new Socket(way.getAddress(), way.getPort());
                    Socket accepted = agent.accept()) {
                client.setSoTimeout((int) LIMIT.toMillis());
                for (int seed = 0; seed < 3; seed++) {
                    new Random(seed).nextBytes(sent);
                    accepted.getOutputStream().write(sent);
                    server.closeSessions();

                    assertThat(client.getInputStream().readNBytes(sent.length)).isEqualTo(sent);
                }
                accepted.shutdownOutput();
                assertThat(client.getInputStream().read()).isNegative();
            }
        }
    }

    @Test
    void connectionIsSilentAfterAPowerCutUntilTheMachineIsBack() throws IOException {
        SshMachine machine = machine();
        try (ServerSocket agent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            InetSocketAddress way = tunnel(machine, agent);
            try (Socket client = new Socket(way.getAddress(), way.getPort());
                    Socket accepted = agent.accept()) {
                accepted.getOutputStream().write('x');
                assertThat(client.getInputStream().read()).isEqualTo('x');

                machine.powerOff();
                client.setSoTimeout(700);
                assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);

                machine.powerOn();
                client.setSoTimeout((int) LIMIT.toMillis());
                assertThat(client.getInputStream().read()).isNegative();
            }
        }
    }

    @Test
    void commandEndsAlthoughItLeavesADaemonAndItsInput() {
        String script = "(while [ -d \"$1\" ]; do sleep 0.2; done) & echo started";

        assertThat(machine()
                        .script(
                                LIMIT,
                                script,
                                List.of(folder.toString()),
                                new ByteArrayInputStream(new byte[5_000_000])))
                .isEqualTo(new ExecResult(0, "started\n", ""));
    }

    @Test
    void commandIsNotRepeatedIfTheMachineHasForgottenIt() {
        SshMachine machine = machine();
        // Its grandparent is the server of streams.pl, which a reboot would end.
        String script = "echo ran >>\"$1/runs\"; kill $(ps -o ppid= -p $PPID)";

        assertThatThrownBy(
                        () -> machine.script(LIMIT, script, List.of(folder.toString()), InputStream.nullInputStream()))
                .isInstanceOf(MachineException.class);
        assertThat(machine.isUp()).isTrue();
        assertThat(folder.resolve("runs")).hasContent("ran");
    }

    private static InetSocketAddress tunnel(SshMachine machine, ServerSocket server) throws IOException {
        assertThat(machine.isUp()).isTrue();
        return new InetSocketAddress(
                InetAddress.ofLiteral("127.0.0.1"), machine.link().forward("127.0.0.1", server.getLocalPort()));
    }

    private static void touch(Path file) {
        try {
            Files.createFile(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void namesACommandThatTakesTooLong() {
        SshMachine machine = machine();
        // Opens the session, so that the command has all the time for itself.
        machine.exec(LIMIT, List.of("true"));
        assertThatThrownBy(() -> machine.exec(Duration.ofSeconds(2), List.of("sleep", "30")))
                .isInstanceOf(MachineException.class)
                .hasMessageContaining("consul-0: 'sleep 30' did not end within");
    }

    @Test
    void runsMoreCommandsAtOnceThanSshHasChannels() {
        SshMachine machine = machine();
        List<ExecResult> results =
                Parallel.map(Collections.nCopies(25, "true"), word -> machine.exec(LIMIT, List.of(word)));
        assertThat(results).allMatch(ExecResult::succeeded);
    }

    @Test
    void reconnectsWithTheSameTunnelPorts() throws IOException {
        SshMachine machine = machine();
        try (ServerSocket agent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            InetSocketAddress before = tunnel(machine, agent);
            server.closeSessions();
            assertThat(tunnel(machine, agent)).isEqualTo(before);
            try (Socket client = new Socket(before.getAddress(), before.getPort());
                    Socket accepted = agent.accept()) {
                accepted.getOutputStream().write('x');
                assertThat(client.getInputStream().read()).isEqualTo('x');
            }
        }
    }

    @Test
    void machineThatMissesTheFirstHandshakeIsUp() {
        server.ignoreNextLogin();
        assertThat(machine().isUp()).isTrue();
    }

    @Test
    void silentMachineThatWasSwitchedOffIsNotWaitedFor() {
        Power off = new Power() {
            @Override
            public void turn(boolean on) {}

            @Override
            public boolean isOff() {
                return true;
            }
        };
        server.ignoreNextLogin();
        SshMachine machine =
                new SshMachine(NINE, CONSUL, "127.0.0.1", new SshLink(access, server.address()), off, Optional.empty());
        assertThat(machine.isUp()).isFalse();
        assertThat(machine.silence()).isEmpty();
    }

    @Test
    void machineWhoseSessionWasLostIsUp() {
        SshMachine machine = machine();
        assertThat(machine.isUp()).isTrue();
        server.closeSessions();
        assertThat(machine.isUp()).isTrue();
    }

    @Test
    void refusesAChangedHostKey() throws IOException {
        assertThat(machine().isUp()).isTrue();
        server.changeHostKey();
        SshMachine later = machine();
        assertThat(later.isUp()).isFalse();
        assertThatThrownBy(() -> later.exec(LIMIT, List.of("true")))
                .isInstanceOf(MachineException.class)
                .hasMessageContaining("its host key has changed to SHA256:")
                .hasMessageContaining("known_hosts");
    }

    @Test
    void writesHostKeysToAPrivateFile() throws IOException {
        assertThat(machine().isUp()).isTrue();
        Path file = folder.resolve("known_hosts");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Files.readString(file))
                .startsWith("[127.0.0.1]:" + server.address().port() + " ssh-ed25519 AAAA");
    }

    @Test
    void escapesPathsForOpenSsh() {
        List<String> arguments = SshMachine.openSshArguments(
                Path.of("/a b/100%/key"), Path.of("/a b/100%/known_hosts"), "203.0.113.7", List.of("true"));
        assertThat(arguments)
                .containsSubsequence("-i", "/a b/100%%/key")
                .containsSubsequence("-o", "UserKnownHostsFile=\"/a b/100%%/known_hosts\"")
                .contains("BatchMode=yes", "ConnectTimeout=10", "StrictHostKeyChecking=yes", "root@203.0.113.7");
    }

    @Test
    void refusesAnotherSshKey() {
        try (SshAccess other = new SshAccess(OperatorKey.generate(), folder.resolve("known_hosts"), true)) {
            SshMachine machine = machine(other);
            assertThatThrownBy(() -> machine.exec(LIMIT, List.of("true")))
                    .isInstanceOf(MachineException.class)
                    .hasMessageContaining("consul-0: cannot run 'true': no SSH session with 127.0.0.1:");
        }
    }

    /** Linux drops the packets of further connections once a listener's queue is full, as a firewall does. */
    @Test
    void tellsOfAMachineThatNeitherAcceptsNorRefusesAConnection() throws IOException {
        AtomicInteger silences = new AtomicInteger();
        access.onSilence(silences::incrementAndGet);
        SshAddress address;
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket first = new Socket(full.getInetAddress(), full.getLocalPort());
                Socket second = new Socket(full.getInetAddress(), full.getLocalPort())) {
            assertThat(List.of(first, second)).allMatch(Socket::isConnected);
            address = new SshAddress("127.0.0.1", full.getLocalPort());
            assertThatThrownBy(() -> access.connect(address, Duration.ofMillis(300)))
                    .isInstanceOf(IOException.class);
        }
        assertThat(silences).hasValue(1);

        assertThatThrownBy(() -> access.connect(address, Duration.ofSeconds(10)))
                .isInstanceOf(IOException.class);
        assertThat(silences).as("after a refusal").hasValue(1);
    }

    @Test
    void machineWithoutSshServerIsDown() throws IOException {
        int free;
        try (ServerSocket socket = new ServerSocket(0)) {
            free = socket.getLocalPort();
        }
        SshMachine machine = new SshMachine(
                NINE,
                CONSUL,
                "127.0.0.1",
                new SshLink(access, new SshAddress("127.0.0.1", free)),
                NONE,
                Optional.empty());
        assertThat(machine.isUp()).isFalse();
        assertThat(machine.consul()).hasToString("https://127.0.0.1:1");
        assertThatThrownBy(() -> machine.awaitAnswer(Duration.ofSeconds(1)))
                .isInstanceOf(MachineException.class)
                .hasMessageContaining("no answer over SSH within 1 s");
    }
}
