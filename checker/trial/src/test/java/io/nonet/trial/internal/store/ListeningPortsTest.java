package io.nonet.trial.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.jobs.internal.health.TaskProcesses;
import io.nonet.jobs.internal.model.JobReader;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.testing.TestingJob;
import io.nonet.support.internal.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** With the real script, on processes of this computer. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the script of the nodes reads /proc")
class ListeningPortsTest {
    private static final List<TaskBlock> BLOCKS = JobReader.read(
                    TestingJob.job("{'Name':'g','Tasks':[{'Name':'db','Driver':'raw_exec'}]}"))
            .groups()
            .get(0)
            .tasks();
    /** Listens and connects to itself, prints its port or 0, and ends with its input. A child that it forks keeps the sockets. */
    private static final String LISTENER = """
            use IO::Socket::IP;
            my ($name, $host, $port, $child) = @ARGV;
            my $server = IO::Socket::IP->new(LocalHost => $host, LocalPort => $port, Listen => 1) or print("0\\n"), exit;
            my $client = IO::Socket::IP->new(PeerHost => $host, PeerPort => $server->sockport);
            $| = 1;
            # Setting $0 would overwrite the variables, by which the script finds the process.
            sub rename_to { open my $file, '>', '/proc/self/comm' or die; print $file $_[0]; close $file }
            rename_to($name);
            my $is_parent = $child && fork;
            rename_to($child) if $child && !$is_parent;
            print $server->sockport, "\\n" if !$is_parent;
            <STDIN>;
            wait;
            """;

    private final String allocation = UUID.randomUUID().toString();
    private final List<Process> processes = new ArrayList<>();
    private final PostgreSql postgres = new PostgreSql();

    @AfterEach
    void stop() throws Exception {
        for (Process process : processes) {
            process.getOutputStream().close();
            process.waitFor();
        }
    }

    @Test
    void aProxysPortDoesNotLeadToTheServerBesideIt() throws IOException {
        int server = listen("postgres", "127.0.0.1", 0, "");
        int proxy = listen("pgbouncer", "127.0.0.1", 0, "");

        RunningTask task = look();

        assertThat(task.ports()).containsExactlyInAnyOrder(server, proxy);
        assertThat(postgres.isServedBy(task.behind(Set.of(server, 1)))).isTrue();
        assertThat(postgres.isServedBy(task.behind(Set.of(proxy)))).isFalse();
        assertThat(task.behind(Set.of()).programs()).isEmpty();
        assertThat(task.behind(Set.of(server)).arguments()).isEqualTo(task.arguments());
        assertThat(task.behind(Set.of(server)).variable("NOMAD_TASK_NAME")).contains("db");
    }

    @Test
    void findsAPortOfIpv6() throws IOException {
        int port = listen("postgres", "::1", 0, "");
        assumeTrue(port != 0, "no IPv6");

        assertThat(look().ports()).containsExactly(port);
    }

    @Test
    void aSocketThatAChildHasInheritedCountsForItsParent() throws IOException {
        int port = listen("socat", "127.0.0.1", 0, "postgres");

        RunningTask task = look();

        assertThat(postgres.isServedBy(task)).isTrue();
        assertThat(task.behind(Set.of(port)).programs())
                .extracting(RunningTask.Program::name)
                .containsExactly("socat");
    }

    @Test
    void aLoopbackPortDoesNotCountIfAProxyHasItOnTheOutside() throws IOException {
        int port = listen("pgbouncer", "0.0.0.0", 0, "");
        assumeTrue(listen("postgres", "::1", port, "") == port, "no IPv6");

        assertThat(postgres.isServedBy(look().behind(Set.of(port)))).isFalse();
    }

    private int listen(String name, String host, int port, String child) throws IOException {
        ProcessBuilder perl = new ProcessBuilder("perl", "-e", LISTENER, name, host, Integer.toString(port), child);
        perl.environment().putAll(Map.of("NOMAD_ALLOC_ID", allocation, "NOMAD_TASK_NAME", "db"));
        Process process = perl.start();
        processes.add(process);
        return Integer.parseInt(process.inputReader(UTF_8).readLine());
    }

    private RunningTask look() {
        return RunningTask.of(BLOCKS, allocation, ListeningPortsTest::script).get(0);
    }

    private static JsonNode script(List<String> arguments) {
        List<String> command =
                new ArrayList<>(List.of("perl", "-e", Resources.text(TaskProcesses.class, "tasks.pl"), "--"));
        command.addAll(arguments);
        ProcessBuilder perl = new ProcessBuilder(command).redirectErrorStream(true);
        // So that the script finds no Docker to ask.
        perl.environment().put("PATH", "/nonexistent");
        try {
            return new JsonMapper().readTree(perl.start().getInputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
