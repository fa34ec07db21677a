package io.nonet.cluster.internal.egress;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Egress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The destinations outside a cluster that the packet filters of its Nomad clients have refused. A client forgets them when it reboots.
 *
 * @param destinations such as {@code api.example.com:443} or {@code 192.0.2.7:25}; that of a ping has no port
 * @param replaced what the clients' Docker engines have left out of containers, such as {@code the log driver syslog at 192.0.2.7}. No call
 *     has failed for these
 */
public record RefusedCalls(List<String> destinations, List<String> replaced) {
    public static final RefusedCalls NONE = new RefusedCalls(List.of());

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final int MOST_NAMED = 8;

    private static final String REPLACED = "replaced: ";

    /** Prints what was replaced. Then the address, the port or 0, and the last name for which the resolver has returned that address, if any. */
    private static final String READ = """
            if (open my $changes, '<', $ARGV[1]) { print "replaced: $_" while <$changes> }
            my @refused = qx(nft -nn list table $ARGV[0]) =~ /set refused\\w* \\{[^}]*elements = \\{([^}]*)/g or exit;
            my (%asked, %names);
            open my $log, '-|', 'cat /var/log/nonet/dns/@* /var/log/nonet/dns/current';
            while (<$log>) {
                $asked{$1} = $2 if /: (\\d+) \\S+ query\\[A\\] ([\\w.-]+) from /;
                $names{$2} = $asked{$1} if /: (\\d+) \\S+ reply \\S+ is ([\\d.]+)$/;
            }
            /([\\d.]+)(?: \\. (\\d+))?/ and print $1, ' ', $2 // 0, ' ', $names{$1} // $1, "\\n" for map { split /,/ } @refused;
            """;

    /** On these, agents go on calling a node that has left the cluster. */
    private static final List<Port> OF_AGENTS =
            List.of(Port.CONSUL_RPC, Port.CONSUL_SERF, Port.NOMAD_RPC, Port.NOMAD_SERF);

    /** The resolver of a droplet's system asks its neighbours there. */
    private static final String LLMNR = "224.0.0.252";

    public RefusedCalls {
        destinations = List.copyOf(new TreeSet<>(destinations));
        replaced = List.copyOf(new TreeSet<>(replaced));
    }

    public RefusedCalls(List<String> destinations) {
        this(destinations, List.of());
    }

    /** Asks the clients that answer. */
    public static RefusedCalls read(Cluster cluster, Machines clusterMachines) {
        return read(cluster.topology(), clusterMachines.all());
    }

    /** Asks those of these machines that are clients, and answer. */
    public static RefusedCalls read(Topology topology, List<Machine> machines) {
        return parse(
                topology,
                onClients(topology, machines, List.of("perl", "-e", READ, Egress.TABLE, Egress.ENGINE_CHANGES)));
    }

    /** Makes the clients forget them. */
    public static void forget(Cluster cluster, Machines clusterMachines) {
        String flush = "flush set %1$s refused; flush set %1$s refused_pings".formatted(Egress.TABLE);
        List<String> command = List.of("sh", "-c", "nft \"$0\"; rm -f \"$1\"", flush, Egress.ENGINE_CHANGES);
        var _ = onClients(cluster.topology(), clusterMachines.all(), command);
    }

    private static String onClients(Topology topology, List<Machine> machines, List<String> command) {
        List<Machine> clients = machines.stream()
                .filter(machine -> Egress.isFiltered(topology) && machine.node().is(Role.NOMAD_CLIENT))
                .toList();
        return String.join("", Parallel.map(clients, client -> {
            try {
                return client.exec(LIMIT, command).stdout();
            } catch (MachineException e) {
                return "";
            }
        }));
    }

    static RefusedCalls parse(Topology topology, String output) {
        List<String> destinations = output.lines()
                .filter(line -> !line.startsWith(REPLACED))
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length == 3 && !isOfNoTask(topology, words[0], words[1]))
                .map(words -> words[1].equals("0") ? words[2] : words[2] + ":" + words[1])
                .toList();
        List<String> replaced = output.lines()
                .filter(line -> line.startsWith(REPLACED))
                .map(line -> line.substring(REPLACED.length()))
                .toList();
        return new RefusedCalls(destinations, replaced);
    }

    private static boolean isOfNoTask(Topology topology, String address, String port) {
        return address.equals(LLMNR)
                || (topology.subnet().filter(subnet -> subnet.contains(address)).isPresent()
                        && OF_AGENTS.stream().anyMatch(own -> port.equals(Integer.toString(own.number()))));
    }

    public RefusedCalls and(RefusedCalls more) {
        return new RefusedCalls(
                Stream.of(destinations, more.destinations).flatMap(List::stream).toList(),
                Stream.of(replaced, more.replaced).flatMap(List::stream).toList());
    }

    /** Whether no call was refused. */
    public boolean isEmpty() {
        return destinations.isEmpty();
    }

    /** Splits the destinations by their host. */
    public List<RefusedCalls> byHost() {
        return hosts().stream()
                .map(host -> new RefusedCalls(destinations.stream()
                        .filter(destination -> host(destination).equals(host))
                        .toList()))
                .toList();
    }

    private List<String> hosts() {
        return destinations.stream().map(RefusedCalls::host).distinct().toList();
    }

    private static String host(String destination) {
        return destination.replaceFirst(":\\d+$", "");
    }

    /** A text for the refused calls and one for what was replaced, if there is any. */
    public List<String> allWords(Topology topology) {
        List<String> texts = new ArrayList<>();
        if (!isEmpty()) {
            texts.add(words(topology));
        }
        if (!replaced.isEmpty()) {
            texts.add("Nonet keeps the logs and volumes of Docker tasks on their clients, in place of "
                    + String.join(", ", replaced) + ".");
        }
        return List.copyOf(texts);
    }

    /** Names the destinations, and tells how to allow them on the command line, in a topology file and in a test. */
    public String words(Topology topology) {
        int more = destinations.size() - MOST_NAMED;
        String refused = "Nonet refused calls from the cluster to "
                + destinations.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more. " : ". ");
        if (topology.offline()) {
            return refused + "The cluster is offline.";
        }
        return refused + "If your jobs may call "
                + (hosts().size() == 1 ? "that host" : "those hosts") + ", launch the cluster with "
                + hosts().stream().limit(MOST_NAMED).map("--allow "::concat).collect(Collectors.joining(" "))
                + ", or with allow in nonet.yaml or @NonetTest.";
    }
}
