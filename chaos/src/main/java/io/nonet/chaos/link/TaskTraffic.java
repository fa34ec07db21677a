package io.nonet.chaos.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.Json;
import io.nonet.client.nomad.NomadAcl;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.cluster.Parallel;
import io.nonet.topology.Role;
import io.nonet.topology.Subnet;
import io.nonet.topology.config.MachineFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives orders to the scripts in {@code task-traffic}, which change the traffic of tasks on each client. They follow the instances by
 * themselves, since the process that injected a fault may have ended. For this module and for trials only.
 */
public record TaskTraffic(Cluster cluster) {
    /** The beginning of the names of their proxies. */
    static final String PROXIES = "tasks.";

    private static final String FOLDER = "/var/lib/nonet-task-traffic/";
    private static final String TOKEN = "nonet-task-traffic";
    private static final String WATCH = "watch";
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /**
     * A call that a task has made to a port of a node.
     *
     * @param allocation the beginning of the id of the task's allocation
     * @param target {@code ADDRESS:PORT}
     */
    public record Call(String allocation, String target) {}

    /** The clients whose machines are up. */
    public List<Machine> clients() {
        List<Machine> all = cluster.machines().stream()
                .filter(machine -> machine.node().is(Role.NOMAD_CLIENT))
                .toList();
        return Parallel.byItem(all, Machine::isUp).entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Gives machines the scripts, and with ACLs a token by which these read Nomad's services. */
    void install(List<Machine> machines) {
        List<MachineFile> files = new ArrayList<>();
        for (String name : List.of("main.pl", "call.pl", "Rules.pm", "Tasks.pm")) {
            try (InputStream script = TaskTraffic.class.getResourceAsStream("task-traffic/" + name)) {
                files.add(new MachineFile(
                        FOLDER + name, new String(requireNonNull(script, name).readAllBytes(), UTF_8), 0600));
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot read the script " + name, e);
            }
        }
        if (cluster.topology().acl()) {
            NomadAcl acl = cluster.nomad().acl();
            String token = acl.token(TOKEN)
                    .orElseGet(() -> acl.createToken(TOKEN, "namespace \"*\" { capabilities = [\"read-job\"] }"))
                    .secretId();
            files.add(new MachineFile(FOLDER + "token", "X-Nomad-Token: " + token + "\n", 0600));
        }
        Parallel.forEach(machines, machine -> machine.write(files));
    }

    /** The part that all orders to a machine have. */
    ObjectNode order(Machine machine, String action) {
        ObjectNode order = Json.object()
                .put("action", action)
                .put("self", machine.address())
                .put("subnet", subnet());
        order.putArray("calls");
        cluster.machines().stream().map(Machine::address).forEach(order.putArray("nodes")::add);
        cluster.machines().stream()
                .filter(other -> other.node().is(Role.NOMAD_CLIENT))
                .map(Machine::address)
                .forEach(order.putArray("clients")::add);
        return order;
    }

    String subnet() {
        return cluster.topology()
                .subnet()
                .map(Subnet::toString)
                .orElseGet(() -> cluster.machines().get(0).address().replaceFirst("\\d+$", "0/24"));
    }

    /** The lines that the scripts print; none if the machine never got them. */
    static List<String> run(Machine machine, List<String> words) {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "[ ! -e $0 ] || exec perl $0 \"$@\"", FOLDER + "main.pl"));
        command.addAll(words);
        return machine.run(LIMIT, "cannot " + words.get(0) + " the rules for its tasks", command)
                .lines()
                .toList();
    }

    /** Ends an order. Returns the number of packets of callers that it has met. */
    public long remove(String id) {
        return Parallel.map(clients(), client -> run(client, List.of("remove", id))).stream()
                .flatMap(List::stream)
                .mapToLong(Long::parseLong)
                .sum();
    }

    /** Ends all orders on a machine but these. Returns whether there were others. */
    public static boolean keepOnly(Machine machine, List<String> ids) {
        return machine.node().is(Role.NOMAD_CLIENT)
                && !run(machine, Stream.concat(Stream.of("keep"), ids.stream()).toList())
                        .isEmpty();
    }

    /** The first client that is up, and does not have the rules of an order. */
    public Optional<String> lacking(String id) {
        return Parallel.byItem(clients(), client -> client.exec(
                                LIMIT, List.of("nft", "list", "counter", "ip", "nonet_tasks", id))
                        .succeeded())
                .entrySet()
                .stream()
                .filter(has -> !has.getValue())
                .map(has -> has.getKey().node().name())
                .findFirst();
    }

    /** The calls that tasks make while an action runs, on new and on open connections. */
    public List<Call> watch(Runnable meanwhile) {
        List<Machine> clients = clients();
        install(clients);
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
            remove(WATCH);
        }
    }
}
