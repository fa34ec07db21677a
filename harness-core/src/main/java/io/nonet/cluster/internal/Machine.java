package io.nonet.cluster.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.stream.internal.Streams;
import io.nonet.topology.Agent;
import io.nonet.topology.config.internal.MachineFile;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The machine of one node: a container or a droplet that runs supervised services.
 *
 * <p>Thread-safe. Every call has a time limit, which is longer on slow hosts; see {@link HostSpeed}. A call that fails throws a
 * {@link MachineException}.
 */
public interface Machine extends CommandRunner {

    /** The address by which other nodes reach it. */
    String address();

    /** The HTTPS address by which the host reaches the node's Consul agent, with a client certificate. It stays through restarts, and if the machine is replaced. Only for a node that runs Consul. */
    URI consul();

    /** The HTTPS address by which the host reaches the node's Nomad agent; empty if it runs none. */
    Optional<URI> nomad();

    /** The HTTPS address by which the host reaches Vault. Only for the node that runs it. */
    default URI vault() {
        throw new MachineException(node().name(), "its provider does not support Vault");
    }

    /** Whether the agents' addresses stay when this process has ended, as ports do that an engine on this computer publishes. */
    default boolean hasLastingPorts() {
        return false;
    }

    /**
     * Connects to whatever opens connections on the cluster's network for this process: the machine itself, or a container beside it. The
     * result gives the streams, which are empty while they are lost.
     */
    default Supplier<Optional<Streams>> network() {
        throw new MachineException(node().name(), "has no way to the cluster's network");
    }

    /** Writes files that belong to root. Creates missing folders and replaces existing files. */
    void write(List<MachineFile> files);

    /**
     * Installs an agent's program of this version, in addition to the existing ones; does nothing if it is installed.
     *
     * @throws EnvironmentUnusableException if it is not available, or the provider does not support {@link Capability#UPGRADES}
     */
    default void install(Agent agent, String version) {
        throw new EnvironmentUnusableException(
                node().name() + " cannot install another version of " + agent.title() + ".",
                "Launch a new cluster of that version instead.");
    }

    /**
     * Installs a Java runtime, so that the command {@code java} works. By default it is Debian's package.
     *
     * @param progress gets the lines of a build, if the runtime needs one
     */
    default void installJava(Consumer<String> progress) {
        run(Duration.ofMinutes(10), "cannot install Java", List.of("sh", "-c", """
                        . /etc/nonet/machine.env
                        # As its own user, apt would lose the group that the packet filter lets out.
                        apt="${FETCH:-} apt-get -q -o APT::Sandbox::User=root"
                        mkdir -p /usr/share/man/man1 && $apt update && DEBIAN_FRONTEND=noninteractive $apt -y install --no-install-recommends default-jre-headless
                        """));
    }

    /**
     * Unpacks a tar archive into a folder, which is created. For files that are too large for {@link #write}, or not text.
     *
     * @param archive read to its end, but not closed
     */
    default void unpack(InputStream archive, String folder) {
        throw new MachineException(node().name(), "cannot unpack archives");
    }

    /** The last lines of a service's log, oldest first; empty if it never ran. Some providers can read it while the machine is off. */
    String log(Service service, int lines);

    /** Whether the machine is up, whatever its services do. Also updates its addresses, in case another process has restarted it. */
    boolean isUp();

    /**
     * What went unanswered, if {@link #isUp} has just said no only because the machine stayed silent: it may still run. Empty if it is up,
     * or known to be down.
     */
    default Optional<String> silence() {
        return Optional.empty();
    }

    /** Switches the machine off, and returns once it is down. Does nothing if it is down. It keeps its files, address and name. */
    void powerOff();

    /**
     * Switches the machine off as a power cut does: its open connections go silent, and do not end.
     *
     * @param lastLook a command that runs at the last moment
     * @return what that has printed; empty if it has failed
     */
    default Optional<String> cutPower(List<String> lastLook) {
        try {
            return Optional.of(run(Duration.ofSeconds(10), "cannot take a last look", lastLook));
        } catch (MachineException e) {
            return Optional.empty();
        } finally {
            powerOff();
        }
    }

    /** Starts the machine and returns once it is up; its services may still be starting. Does nothing if it is up. */
    void powerOn();

    /** How long a message takes from this computer to the machine and back; zero if its ports are published here, or it was not reached yet. */
    default Duration roundTrip() {
        return Duration.ZERO;
    }

    /**
     * For how long this process could not reach the machine so far, although it had not switched it off. Calls were delayed by that time.
     * Always zero if its ports are published here.
     */
    default Duration timeStalled() {
        return Duration.ZERO;
    }

    default ServiceControl services() {
        return new RunitServices(this);
    }

    /** The address of an agent's API, as this host reaches it. */
    default URI url(Agent agent) {
        return agent == Agent.CONSUL ? consul() : nomad().orElseThrow();
    }

    /** A sentence with the last lines of a log. Without duplicates: an agent that crashes logs the same at each start. */
    default String endOfLog(Service service) {
        return log(service, 10)
                .lines()
                .filter(line -> !line.isBlank())
                .distinct()
                .collect(Collectors.joining("\n    ", "Its log ends with:\n    ", ""));
    }
}
