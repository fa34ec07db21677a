package io.nonet.chaos.link.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.NomadAcl;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.support.internal.Resources;
import io.nonet.topology.Role;
import io.nonet.topology.Subnet;
import io.nonet.topology.config.internal.MachineFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Controls the scripts in {@code task-traffic}, which drop or delay the traffic of tasks on each Nomad client. A command to them is called
 * an order. The scripts follow moving instances by themselves, since the process that injected a fault may have ended.
 */
public record TaskTraffic(Cluster cluster, Machines clusterMachines) {
    /** The beginning of the names of their proxies. */
    public static final String PROXIES = "tasks.";

    private static final String FOLDER = "/var/lib/nonet-task-traffic/";
    private static final String TOKEN = "nonet-task-traffic";
    private static final String WATCH = "watch";
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** The files of the scripts, each after those that it loads: a command may start while they are written. */
    public static final List<String> SCRIPTS = List.of("Rules.pm", "Tasks.pm", "Orders.pm", "call.pl", "main.pl");

    /**
     * How long a client may fail to follow the tasks: twice the 5 s in which its supervisor finds a new service. A round takes about half
     * a second.
     */
    private static final Duration ORDER_TIMEOUT = Duration.ofSeconds(10);

    /** Prints why an order is not in place. */
    public static final String CHECK = """
            nft list counter ip nonet_tasks "$1" >/dev/null 2>&1 || exec echo its rules are gone
            perl "$0main.pl" check "$1" 2>&1 || echo its scripts fail""";

    /** A node that is no client gets only the orders that concern it. */
    public static final String IF_ORDERED = "grep -qs \"\\\"$1\\\":{\" \"$0state\" || exit 0\n";

    /**
     * A call that a task has made to a port of a node.
     *
     * @param allocation the beginning of the id of the task's allocation
     * @param target {@code ADDRESS:PORT}
     */
    public record Call(String allocation, String target) {}

    /** The clients whose machines are up. */
    public List<Machine> clients() {
        return thoseUp(clusterMachines.all().stream()
                .filter(machine -> machine.node().is(Role.NOMAD_CLIENT))
                .toList());
    }

    private static List<Machine> thoseUp(List<Machine> all) {
        return Parallel.byItem(all, Machine::isUp).entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Gives machines the scripts, and with ACLs a token if these read Nomad's services. */
    public void install(List<Machine> machines, boolean readsServices) {
        List<MachineFile> files = new ArrayList<>();
        for (String name : SCRIPTS) {
            files.add(new MachineFile(FOLDER + name, Resources.text(TaskTraffic.class, "task-traffic/" + name), 0600));
        }
        if (readsServices && cluster.topology().acl()) {
            NomadAcl acl = cluster.nomad().acl();
            String token = acl.token(TOKEN)
                    .orElseGet(() -> acl.createToken(TOKEN, "namespace \"*\" { capabilities = [\"read-job\"] }"))
                    .secretId();
            files.add(new MachineFile(FOLDER + "token", "X-Nomad-Token: " + token + "\n", 0600));
        }
        Parallel.forEach(machines, machine -> {
            machine.write(files);
            if (machine.hostSpeed().equals(HostSpeed.USUAL)) {
                // Orders carry time limits, and only a command measures the host.
                machine.exec(LIMIT, List.of("true"));
            }
        });
    }

    /** The part that all orders to a machine have. */
    public ObjectNode order(Machine machine, String action) {
        ObjectNode order = Json.object()
                .put("action", action)
                .put("self", machine.address())
                .put("subnet", subnet())
                .put("patience", machine.hostSpeed().stretch(ORDER_TIMEOUT).toSeconds());
        order.putArray("calls");
        clusterMachines.all().stream().map(Machine::address).forEach(order.putArray("nodes")::add);
        clusterMachines.all().stream()
                .filter(other -> other.node().is(Role.NOMAD_CLIENT))
                .map(Machine::address)
                .forEach(order.putArray("clients")::add);
        return order;
    }

    public String subnet() {
        return cluster.topology()
                .subnet()
                .map(Subnet::toString)
                .orElseGet(() -> clusterMachines.all().get(0).address().replaceFirst("\\d+$", "0/24"));
    }

    /** The lines that the scripts print; none if the machine never got them. */
    public static List<String> run(Machine machine, List<String> words) {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "[ ! -e $0 ] || exec perl $0 \"$@\"", FOLDER + "main.pl"));
        command.addAll(words);
        return machine.run(LIMIT, "cannot " + words.get(0) + " the rules for its tasks", command)
                .lines()
                .toList();
    }

    /** Ends an order. Returns the number of packets of callers that it has met. */
    public long remove(String id) {
        return remove(id, thoseUp(clusterMachines.all()));
    }

    private static long remove(String id, List<Machine> machines) {
        return Parallel.map(machines, machine -> run(machine, List.of("remove", id))).stream()
                .flatMap(List::stream)
                .mapToLong(Long::parseLong)
                .sum();
    }

    /** Ends all orders on a machine but these. Returns whether there were others. */
    public static boolean keepOnly(Machine machine, List<String> ids) {
        return !run(machine, Stream.concat(Stream.of("keep"), ids.stream()).toList())
                .isEmpty();
    }

    /**
     * The nodes that are up and do not carry out an order, by name, each with the reason. Such a node lacks the order's rules, has not
     * followed the tasks for the last 10 s (longer on a slow host), or was once that late with a change of its rules.
     */
    public Map<String, String> losses(String id) {
        Map<String, String> losses = new LinkedHashMap<>();
        Parallel.byItem(
                        thoseUp(clusterMachines.all()),
                        machine -> machine.run(
                                LIMIT,
                                "cannot check the rules for its tasks",
                                List.of(
                                        "sh",
                                        "-c",
                                        machine.node().is(Role.NOMAD_CLIENT) ? CHECK : IF_ORDERED + CHECK,
                                        FOLDER,
                                        id)))
                .forEach((machine, output) -> output.lines()
                        .findFirst()
                        .ifPresent(reason -> losses.put(machine.node().name(), reason)));
        return losses;
    }

    /** The calls that tasks make while an action runs, on new and on open connections. */
    public List<Call> watch(Runnable meanwhile) {
        List<Machine> clients = clients();
        install(clients, false);
        try {
            Parallel.forEach(
                    clients,
                    client -> run(
                            client, List.of("apply", WATCH, order(client, WATCH).toString())));
            meanwhile.run();
            return Parallel.map(clients, client -> run(client, List.of("calls"))).stream()
                    .flatMap(List::stream)
                    .map(line -> line.split(" ", 2))
                    .map(words -> new Call(words[0], words[1]))
                    .toList();
        } finally {
            remove(WATCH, clients());
        }
    }
}
