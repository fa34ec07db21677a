package io.nonet.bench;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Place;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.Provisioner;
import io.nonet.cluster.internal.Waiting;
import io.nonet.observe.Observation;
import io.nonet.observe.Observations;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Boots a cluster of nine nodes once without containers, and prints the milliseconds from the first started process to readiness.
 *
 * <p>Each node is a network namespace on one bridge, without Toxiproxy or a Docker engine of its own. So this is the time that the agents
 * themselves need. Nomad's docker driver uses the host's engine. Needs root; only one such cluster can run at a time.
 *
 * <p>Argument: the folder with the programs {@code consul} and {@code nomad}.
 */
final class BareBoot implements Provisioner {
    private static final Subnet SUBNET = Subnet.parse("10.63.255.0/24");
    private static final String BRIDGE = "nonet-bare";
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Path root;
    private final Path programs;
    private final List<BareMachine> machines = new ArrayList<>();
    /** The last started one first, so that Nomad's agents end before Consul's. */
    private final Deque<Process> processes = new ConcurrentLinkedDeque<>();

    private BareBoot(Path root, Path programs) {
        this.root = root;
        this.programs = programs;
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("nonet-bare");
        try (Cluster cluster = BenchCluster.launch(new BareBoot(folder, Path.of(arguments[0])), folder, "nonet-bare")) {
            long ready = cluster.timeline().nanos();
            Observations seen = cluster.timeline().snapshot();
            long first = seen.ofType(Observation.NodeState.class).get(0).nanos();
            System.out.println((ready - first) / 1_000_000);
        }
    }

    @Override
    public Place place() {
        return new Place("bare", Set.of());
    }

    @Override
    public Addresses reserve(Topology topology, Lease lease) {
        Addresses addresses = Addresses.assign(topology, SUBNET);
        run("ip", "link", "add", BRIDGE, "type", "bridge");
        run("ip", "address", "add", SUBNET.gateway() + "/" + SUBNET.prefixLength(), "dev", BRIDGE);
        run("ip", "link", "set", BRIDGE, "up");
        forwarding("-I");
        for (int i = 0; i < topology.nodes().size(); i++) {
            String namespace = BRIDGE + i;
            String address = addresses.of(topology.nodes().get(i)) + "/" + SUBNET.prefixLength();
            run("ip", "netns", "add", namespace);
            run("ip", "link", "add", "nonet-b" + i, "type", "veth", "peer", "name", "eth0", "netns", namespace);
            run("ip", "link", "set", "nonet-b" + i, "master", BRIDGE, "up");
            run("ip", "-n", namespace, "address", "add", address, "dev", "eth0");
            run("ip", "-n", namespace, "link", "set", "eth0", "up");
            run("ip", "-n", namespace, "link", "set", "lo", "up");
            run("ip", "-n", namespace, "route", "add", "default", "via", SUBNET.gateway());
        }
        return addresses;
    }

    @Override
    public List<Machine> launch(
            Topology topology,
            Addresses addresses,
            Lease lease,
            Function<NodeSpec, List<MachineFile>> files,
            Consumer<NodeSpec> started) {
        for (int i = 0; i < topology.nodes().size(); i++) {
            NodeSpec node = topology.nodes().get(i);
            BareMachine machine = new BareMachine(node, addresses.of(node), BRIDGE + i, root.resolve(node.name()));
            machine.write(files.apply(node));
            if (node.role() == Role.NOMAD_CLIENT) {
                // Without containers all clients share the host's control groups, so each gets a parent, which is
                // removed at the end.
                String group = "/nonet/" + topology.name() + "/" + node.name();
                String configuration = "{\"client\": {\"cgroup_parent\": \"" + group + "\"}}\n";
                machine.write(List.of(new MachineFile("/etc/nomad.d/groups.json", configuration, 0644)));
            }
            machines.add(machine);
        }
        for (BareMachine machine : machines) {
            started.accept(machine.node());
            start(machine, Service.CONSUL);
            if (machine.node().role() == Role.NOMAD_SERVER) {
                start(machine, Service.NOMAD);
            }
        }
        new Thread(this::startClients, "nonet-bare-clients").start();
        return List.copyOf(machines);
    }

    /** Starts Nomad on clients once the servers answer, as the machine image does. Otherwise clients would wait before they retry. */
    private void startClients() {
        // The servers come first in the topology.
        for (BareMachine machine : machines) {
            if (machine.node().role() == Role.NOMAD_SERVER) {
                awaitPort(machine, Port.NOMAD_HTTPS);
            } else if (machine.node().role() == Role.NOMAD_CLIENT) {
                awaitPort(machine, Port.CONSUL_HTTPS);
                start(machine, Service.NOMAD);
            }
        }
    }

    private static void awaitPort(BareMachine machine, Port port) {
        Waiting.await(machine.node().name() + " listens at " + port.number())
                .pollInterval(POLL)
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    try (Socket socket = new Socket()) {
                        socket.connect(new InetSocketAddress(machine.address(), port.number()), (int) POLL.toMillis());
                        return true;
                    }
                });
    }

    private void start(BareMachine machine, Service service) {
        String network = "--net=/var/run/netns/" + machine.namespace();
        String program = programs.resolve(service.label()).toString();
        String option = service == Service.CONSUL ? "-config-dir=" : "-config=";
        Path configuration = machine.folder().resolve("etc/" + service.label() + ".d");
        Path log = machine.folder().resolve(service.label() + ".log");
        try {
            // "ip netns exec" would mount another /sys, without the control groups that the exec driver needs.
            processes.addFirst(new ProcessBuilder("nsenter", network, program, "agent", option + configuration)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start());
        } catch (IOException e) {
            throw new MachineException(machine.node().name(), "cannot start " + service.label() + ": " + e, e);
        }
    }

    @Override
    public void complete(String cluster) {
        // Not needed: nonet sweep does not see these processes.
    }

    @Override
    public Optional<ProvisionedCluster> find(String cluster) {
        return Optional.empty();
    }

    @Override
    public List<ProvisionedCluster> list() {
        return List.of();
    }

    @Override
    public int destroy(String cluster) {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        for (int i = 0; Files.exists(Path.of("/var/run/netns/" + BRIDGE + i)); i++) {
            // Otherwise the interface would disappear only some time after its namespace.
            run("ip", "link", "delete", "nonet-b" + i);
            run("ip", "netns", "delete", BRIDGE + i);
        }
        run("ip", "link", "delete", BRIDGE);
        forwarding("-D");
        String groups = "/sys/fs/cgroup/*/nonet/" + cluster;
        run("sh", "-c", "find " + groups + " -depth -type d -exec rmdir {} + 2>/dev/null; rm -rf " + root);
        return machines.size();
    }

    /** Allows forwarding on the bridge. Docker's firewall rules drop it, even within a bridge if the kernel filters bridged packets. */
    private static void forwarding(String change) {
        run("iptables", change, "FORWARD", "-i", BRIDGE, "-o", BRIDGE, "-j", "ACCEPT");
    }

    private static void run(String... command) {
        try {
            Process process = new ProcessBuilder(command).inheritIO().start();
            if (process.onExit().join().exitValue() != 0 && !command[0].equals("sh")) {
                throw new EnvironmentUnusableException(
                        "'" + String.join(" ", command) + "' ended with " + process.exitValue() + ".",
                        "Run the benchmark as root, and once at a time.");
            }
        } catch (IOException e) {
            throw new EnvironmentUnusableException("Cannot run " + command[0] + ": " + e, "Install iproute2.", e);
        }
    }

    /**
     * A node whose agents are processes of this host.
     *
     * @param namespace the node's network namespace
     * @param folder contains the node's files
     */
    private record BareMachine(NodeSpec node, String address, String namespace, Path folder) implements Machine {
        @Override
        public URI consul() {
            return URI.create("https://" + address + ":8501");
        }

        @Override
        public Optional<URI> nomad() {
            return node.role().runsNomad() ? Optional.of(URI.create("https://" + address + ":4646")) : Optional.empty();
        }

        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            throw new MachineException(node.name(), "the benchmark runs no commands on bare nodes");
        }

        /** Writes the files below the node's folder, and changes the paths in them accordingly. */
        @Override
        public void write(List<MachineFile> files) {
            try {
                for (MachineFile file : files) {
                    Path target = folder.resolve(file.path().substring(1));
                    Files.createDirectories(target.getParent());
                    Files.writeString(
                            target,
                            file.content()
                                    .replace("\"/etc/nonet/", "\"" + folder + "/etc/nonet/")
                                    .replace("\"/var/lib/", "\"" + folder + "/var/lib/"));
                }
            } catch (IOException e) {
                throw new MachineException(node.name(), "cannot write files: " + e, e);
            }
        }

        @Override
        public String log(Service service, int lines) {
            throw new UnsupportedOperationException("the benchmark reads no logs of bare nodes");
        }

        @Override
        public boolean isUp() {
            return true;
        }

        @Override
        public void powerOff() {
            throw new UnsupportedOperationException("the benchmark powers nothing off");
        }

        @Override
        public void powerOn() {
            throw new UnsupportedOperationException("the benchmark powers nothing off");
        }
    }
}
