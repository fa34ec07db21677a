package io.nonet.digitalocean.internal.setup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.digitalocean.internal.ssh.SshMachine;
import io.nonet.digitalocean.internal.ssh.SshTransport;
import io.nonet.support.internal.Resources;
import io.nonet.topology.Agent;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Turns a bare Debian machine into a node's machine: installs the packages, services, folders and programs of the machine image, then
 * the node's own files.
 *
 * <p>These files include keys and certificates, which are sent only over SSH. Safe to repeat after an interruption.
 */
public record MachineSetUp(Programs programs) {
    /** The packages of the machine image, as in its {@code ImageRecipe}; without its init, since a droplet has its own. */
    static final List<String> PACKAGES = List.of(
            "runit",
            "nftables",
            "iproute2",
            "ca-certificates",
            "curl",
            "procps",
            "psmisc",
            "strace",
            "perl",
            "haproxy",
            "nginx-light");

    /** More packages, only for machines that run tasks. */
    static final List<String> ENGINE_PACKAGES =
            List.of("iptables", "docker.io", "containernetworking-plugins", "dnsmasq-base", "e2fsprogs");

    /** A new droplet may install upgrades for some minutes. */
    private static final Duration FIRST_BOOT_LIMIT = Duration.ofMinutes(10);

    /** Ten minutes to wait for apt's locks, as in {@code packages.sh}, and six for the packages. */
    private static final Duration PACKAGES_LIMIT = Duration.ofMinutes(16);

    private static final Duration SHORT_LIMIT = Duration.ofMinutes(3);
    private static final int EXECUTABLE = 0755;
    private static final int PLAIN = 0644;

    /**
     * Sets up a machine and starts its services. They may still be starting when this returns.
     *
     * @param files returns the node's files; also called before each long step, since it throws if the launch was cancelled
     * @throws io.nonet.cluster.EnvironmentUnusableException if a step fails; names the step and the machine, with the step's output
     */
    public void run(SshMachine machine, Topology topology, Supplier<List<MachineFile>> files) {
        var unused = files.get();
        Role role = machine.node().role();
        step(machine, "finish the first boot", FIRST_BOOT_LIMIT, text("first-boot.sh"), List.of());
        List<String> packages = new ArrayList<>(PACKAGES);
        packages.addAll(role == Role.NOMAD_CLIENT ? ENGINE_PACKAGES : List.of());
        step(machine, "install Debian's packages", PACKAGES_LIMIT, text("packages.sh"), packages);
        InputStream rootfs = new ByteArrayInputStream(Resources.bytes(MachineSetUp.class, "rootfs.tar"));
        step(machine, "install the machine's files", SHORT_LIMIT, text("layout.sh"), List.of(), rootfs);
        unused = files.get();
        programs.install(machine, topology);
        List<MachineFile> all = new ArrayList<>(files.get());
        all.addAll(dropletFiles(role, machine.address()));
        machine.write(all);
        step(machine, "start the services", SHORT_LIMIT, text("start.sh"), List.of());
    }

    /** The files that only droplets have, not the machine image's containers. */
    static List<MachineFile> dropletFiles(Role role, String address) {
        List<MachineFile> files = new ArrayList<>();
        files.add(new MachineFile("/etc/nonet/environment", SshTransport.ENVIRONMENT + "\n", PLAIN));
        files.add(new MachineFile("/usr/local/lib/nonet/droplet", text("droplet"), EXECUTABLE));
        files.add(new MachineFile("/etc/systemd/system/nonet.service", text("nonet.service"), PLAIN));
        if (role == Role.NOMAD_CLIENT) {
            files.add(new MachineFile("/etc/nomad.d/network.json", network(address), PLAIN));
        }
        return files;
    }

    /**
     * The part of Nomad's configuration with the network device that has the private address, so that tasks listen there and Consul
     * announces it. By default Nomad uses the device of the default route, which has the public address. Nomad looks up the device at each
     * start.
     */
    private static String network(String address) {
        String device = "{{ GetAllInterfaces | include \"address\" \"^" + address.replace(".", "[.]")
                + "(/|$)\" | attr \"name\" }}";
        ObjectNode config = Json.object();
        config.putObject("client").put("network_interface", device);
        return config + "\n";
    }

    /**
     * Runs a shell script as one step of a machine's set-up.
     *
     * @param what describes the step in messages, such as {@code install Debian packages}
     * @param input the script's standard input
     * @throws EnvironmentUnusableException if it fails or takes too long
     */
    static void step(
            SshMachine machine, String what, Duration limit, String script, List<String> arguments, InputStream input) {
        step(
                machine,
                what,
                limit,
                script,
                arguments,
                input,
                "Launch again; if it fails again, keep the machines (--keep always) and check one over SSH.");
    }

    /** Works like the overload above, but with another remedy for a failure. */
    static void step(
            SshMachine machine,
            String what,
            Duration limit,
            String script,
            List<String> arguments,
            InputStream input,
            String remedy) {
        String failure;
        try {
            ExecResult result = machine.script(limit, script, arguments, input);
            if (result.succeeded()) {
                return;
            }
            failure = "the command " + result.ending();
        } catch (MachineException e) {
            failure = String.valueOf(e.getMessage());
        }
        throw new EnvironmentUnusableException(
                "Cannot " + what + " on the machine of " + machine.node().name() + " within " + limit.toSeconds()
                        + " s: " + failure,
                remedy);
    }

    static void step(SshMachine machine, String what, Duration limit, String script, List<String> arguments) {
        step(machine, what, limit, script, arguments, InputStream.nullInputStream());
    }

    /** The text of a file for machines, from this artifact. */
    static String text(String file) {
        return Resources.text(MachineSetUp.class, file);
    }

    /** Installs the agents and Toxiproxy on machines. */
    @FunctionalInterface
    public interface Programs {
        /**
         * Prepares the programs once for all machines. Called while the machines are being created.
         *
         * @throws io.nonet.cluster.EnvironmentUnusableException if that fails
         */
        default void prepare(Topology topology) {}

        /**
         * Installs the programs that a machine's node runs.
         *
         * @throws io.nonet.cluster.EnvironmentUnusableException if that fails; names the machine
         */
        void install(SshMachine machine, Topology topology);

        /** Builds what {@link #add} needs on this computer for the versions of a topology, unless it exists. */
        default void build(Topology topology, Consumer<String> progress) {}

        /**
         * Installs another version of an agent on a machine that is set up. The program appears only once it is whole.
         *
         * @throws io.nonet.cluster.EnvironmentUnusableException if that fails, or the version is not available
         */
        default void add(SshMachine machine, Agent agent, String version) {
            throw new EnvironmentUnusableException(
                    machine.node().name() + " cannot install another version of " + agent.title() + ".",
                    "Launch a new cluster of that version instead.");
        }
    }
}
