package io.nonet.digitalocean.internal.ssh;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.FileArchive;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.cluster.internal.Waiting;
import io.nonet.digitalocean.internal.api.ApiAccess;
import io.nonet.stream.internal.Streams;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.LinkTable;
import io.nonet.topology.internal.ListenedLink;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A machine that is controlled over SSH.
 *
 * <p>Its agents are reached through SSH tunnels, which last as long as this process. They end at the listeners that the node's Toxiproxy
 * has for the host, so faults hit the host's connections as on Docker. Logs are read
 * over SSH, too, so those of a machine without power cannot be read.
 *
 * @param address the private address, for the other nodes
 * @param link the session with its SSH server
 * @param installer installs other versions of the agents; empty if the machine cannot get any
 */
public record SshMachine(
        Topology topology, NodeSpec node, String address, SshLink link, Power power, Optional<Installer> installer)
        implements Machine {

    private static final Logger LOG = LoggerFactory.getLogger(SshMachine.class);
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);
    private static final Duration POWER_ON_LIMIT = Duration.ofMinutes(2);
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final Duration CHECK_LIMIT = Duration.ofSeconds(5);
    /** The time limit of the longest check during the first boot, in multiples of {@link #CHECK_LIMIT}. */
    private static final int LONGEST_CHECK = 12;

    private static final Duration FILES_LIMIT = Duration.ofSeconds(60);
    /** Enough for an image of 20 GB at 0.5 MB/s. */
    private static final Duration ARCHIVE_LIMIT = Duration.ofHours(12);
    /** The port in the addresses of agents on a machine that is down; no program listens there. */
    private static final int CLOSED_PORT = 1;

    @Override
    public URI consul() {
        return agent(Port.CONSUL_HTTPS);
    }

    @Override
    public Optional<URI> nomad() {
        return node.role().runsNomad() ? Optional.of(agent(Port.NOMAD_HTTPS)) : Optional.empty();
    }

    @Override
    public URI vault() {
        return agent(Port.VAULT_HTTPS);
    }

    @Override
    public Supplier<Optional<Streams>> network() {
        connect("a relay");
        return link::current;
    }

    /** An agent's address, through the listener that the node's Toxiproxy has for the host. */
    private URI agent(Port port) {
        int listener = LinkTable.of(topology).at(node).stream()
                .filter(listened -> listened.link().equals(new Link(Link.HOST, node, port)))
                .mapToInt(ListenedLink::listenPort)
                .findFirst()
                .orElseThrow();
        return URI.create("https://127.0.0.1:" + forward(address, listener));
    }

    private int forward(String host, int port) {
        try {
            connect("a tunnel");
            return link.forward(host, port);
        } catch (IOException | MachineException e) {
            LOG.debug("{}: no way to its port {}: {}", node.name(), port, e.getMessage());
            return CLOSED_PORT;
        }
    }

    @Override
    public ExecResult exec(Duration limit, List<String> command) {
        return run(limit, command, String.join(" ", command), InputStream.nullInputStream());
    }

    /**
     * Runs a shell script as root.
     *
     * @param arguments {@code $1} and the following ones
     * @param input the script's standard input
     * @throws MachineException if the machine is down, or the script does not end in time
     */
    public ExecResult script(Duration limit, String script, List<String> arguments, InputStream input) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        words.addAll(arguments);
        String shown = script.lines().findFirst().orElse("");
        return run(limit, words, shown, input);
    }

    private ExecResult run(Duration limit, List<String> command, String words, InputStream input) {
        try {
            return link.run(connect(words), limit, command, input);
        } catch (SocketTimeoutException e) {
            throw new MachineException(
                    node.name(),
                    "'" + words + "' did not end within " + hostSpeed().words(limit),
                    e);
        } catch (IOException e) {
            throw cannotRun(words, e);
        }
    }

    /** Opens the session, if there is none. Unlike a command, that is safe to repeat. */
    private Streams connect(String purpose) {
        return patiently(CHECK_LIMIT, limit -> {
            try {
                return link.connect(limit);
            } catch (IOException e) {
                throw cannotRun(purpose, e);
            }
        });
    }

    private MachineException cannotRun(String words, IOException failure) {
        // SSHD reports an interrupt as the cause of a failure, and clears the thread's flag.
        if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(InterruptedException.class::isInstance)) {
            Thread.currentThread().interrupt();
        }
        return new MachineException(node.name(), "cannot run '" + words + "': " + failure.getMessage(), failure);
    }

    @Override
    public void write(List<MachineFile> files) {
        try (InputStream archive = FileArchive.of(files)) {
            ExecResult result = run(FILES_LIMIT, FileArchive.UNPACK, "tar", archive);
            if (!result.succeeded()) {
                throw new MachineException(node.name(), "cannot write files: the command " + result.ending());
            }
        } catch (IOException e) {
            throw new MachineException(node.name(), "cannot write files: " + e.getMessage(), e);
        }
    }

    @Override
    public void install(Agent agent, String version) {
        String program = "/opt/" + agent.label() + "/" + version + "/" + agent.label();
        if (!exec(FILES_LIMIT, List.of("test", "-x", program)).succeeded()) {
            installer.ifPresentOrElse(
                    known -> known.install(this, agent, version), () -> Machine.super.install(agent, version));
        }
    }

    @Override
    public void unpack(InputStream archive, String folder) {
        String script = "mkdir -p \"$1\" && exec tar --extract --preserve-permissions --directory=\"$1\"";
        ExecResult result = script(ARCHIVE_LIMIT, script, List.of(folder), archive);
        if (!result.succeeded()) {
            throw new MachineException(
                    node.name(), "cannot unpack files in " + folder + ": the command " + result.ending());
        }
    }

    @Override
    public String log(Service service, int lines) {
        String folder = "/var/log/nonet/" + service.label();
        String script = "cat %1$s/@* %1$s/current 2>/dev/null | tail --lines=%2$d".formatted(folder, lines);
        return run(FILES_LIMIT, "cannot read " + folder, List.of("sh", "-c", script))
                .stripTrailing();
    }

    /** A machine that refuses the connection, or that Nonet has switched off, is down. One that is silent gets more time. */
    @Override
    public boolean isUp() {
        boolean hadSession = link.current().isPresent();
        try {
            return patiently(CHECK_LIMIT, this::answers);
        } catch (MachineException e) {
            if (Thread.currentThread().isInterrupted()) {
                return false;
            }
            // A lost session may look open for a while, and says nothing about the machine.
            link.drop();
            return hadSession && !TimeoutRetry.isTimeout(e) && isUp();
        }
    }

    @Override
    public Optional<String> silence() {
        return link.isSilent() && !power.isOff()
                ? Optional.of("SSH to " + link + " was silent for over " + TimeoutRetry.LIMIT.toSeconds()
                        + " s. Its firewall admits only one address. If yours has changed, set " + ApiAccess.TOKEN
                        + ", and NONET_OPERATOR if you chose the address yourself")
                : Optional.empty();
    }

    /** A machine that has just used up its whole time limit gets no more, or each further call would take as long. */
    private <T> T patiently(Duration first, Function<Duration, T> call) {
        try {
            return TimeoutRetry.call(first, call, () -> link.isGivenUp() || power.isOff());
        } catch (MachineException e) {
            if (!Thread.currentThread().isInterrupted()) {
                link.setSilent(TimeoutRetry.isTimeout(e) && !power.isOff());
            }
            throw e;
        }
    }

    private boolean answers(Duration limit) {
        try {
            link.ping(limit);
            return true;
        } catch (IOException e) {
            throw cannotRun("true", e);
        }
    }

    /**
     * The arguments with which OpenSSH's {@code ssh} runs a command as this class does: with the same SSH key, and only if the machine has
     * the known host key.
     */
    public static List<String> openSshArguments(Path key, Path knownHosts, String host, List<String> command) {
        List<String> arguments = new ArrayList<>(List.of("-F", "none", "-i", escaped(key)));
        for (String option : List.of(
                // Prints only why it fails.
                "LogLevel=ERROR",
                "BatchMode=yes",
                "IdentitiesOnly=yes",
                "StrictHostKeyChecking=yes",
                "UserKnownHostsFile=\"" + escaped(knownHosts) + "\"",
                "ConnectTimeout=" + CONNECT_LIMIT.toSeconds(),
                // The same heartbeats as in the other sessions.
                "ServerAliveInterval=" + SshAccess.HEARTBEAT.toSeconds(),
                "ServerAliveCountMax=" + SshAccess.HEARTBEATS_MISSED)) {
            arguments.addAll(List.of("-o", option));
        }
        arguments.add(SshAccess.USER + "@" + host);
        arguments.add(SshTransport.shellLine(command));
        return List.copyOf(arguments);
    }

    /** Escapes percent signs, which ssh would expand. */
    private static String escaped(Path path) {
        return path.toString().replace("%", "%%");
    }

    /**
     * Waits until the machine answers over SSH, for example after its first boot.
     *
     * @throws MachineException if it does not within the limit; includes the last failure
     */
    public void awaitAnswer(Duration limit) {
        AtomicReference<String> last = new AtomicReference<>("not tried yet");
        AtomicInteger attempts = new AtomicInteger();
        try {
            Waiting.await(node.name() + " answers over SSH")
                    .pollInterval(RETRY)
                    .atMost(limit)
                    .until(() -> {
                        // During its first boot, a busy machine may need a long time to open a session.
                        Duration timeout =
                                CHECK_LIMIT.multipliedBy(Math.min(attempts.incrementAndGet(), LONGEST_CHECK));
                        try {
                            return answers(timeout);
                        } catch (MachineException e) {
                            last.set(String.valueOf(e.getMessage()));
                            link.drop();
                            return false;
                        }
                    });
        } catch (ConditionTimeoutException e) {
            throw new MachineException(
                    node.name(), "no answer over SSH within " + limit.toSeconds() + " s: " + last.get(), e);
        }
    }

    @Override
    public void powerOff() {
        link.latency.expectSilence(true);
        try {
            power.turn(false);
            link.drop();
        } finally {
            link.latency.expectSilence(false);
        }
    }

    @Override
    public HostSpeed hostSpeed() {
        return link.speed();
    }

    @Override
    public Duration roundTrip() {
        return link.latency.roundTrip();
    }

    @Override
    public Duration timeStalled() {
        return link.latency.timeStalled();
    }

    @Override
    public void powerOn() {
        power.turn(true);
        awaitAnswer(POWER_ON_LIMIT);
    }

    @Override
    public String toString() {
        return node.name() + " (" + link + ", " + address + ")";
    }

    @FunctionalInterface
    public interface Installer {
        /** Puts an agent's program into {@code /opt/AGENT/VERSION}, where it appears only once it is whole. */
        void install(SshMachine machine, Agent agent, String version);
    }

    @FunctionalInterface
    public interface Power {
        /** Switches the machine on, or off as a power cut does. Returns once that is done; SSH may not answer yet. */
        void turn(boolean on);

        /** Whether the machine was last switched off, by any process. A droplet that is off refuses nothing, but is silent. */
        default boolean isOff() {
            return false;
        }
    }
}
