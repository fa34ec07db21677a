package io.nonet.chaos.link.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Effect.Latency;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Way;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.internal.LinkTable;
import io.nonet.topology.internal.ListenedLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Applies network faults to the links of a cluster. It computes the state of all links from all faults, and changes only what differs
 * from the current state. {@link io.nonet.chaos.Chaos} is the usual way to inject faults.
 *
 * <p>Faults combine: a link refuses connections if any fault says so, and has the toxics of all faults.
 */
public final class LinkControl {
    private static final Duration TOXIPROXY_START = Duration.ofSeconds(15);

    private final Cluster cluster;
    private final Machines machines;

    /** Set once netem was found: a kernel does not lose it, so there is no need to check again. */
    private volatile boolean hasNetem;

    public LinkControl(Cluster cluster, Machines machines) {
        this.cluster = requireNonNull(cluster, "cluster");
        this.machines = machines;
    }

    /**
     * The fault as this cluster supports it: if the machines' kernel cannot delay datagrams, a latency for TCP and UDP becomes one for
     * TCP only.
     */
    public LinkFault asHere(LinkFault fault) {
        return fault.delaysUdp() && fault.hitsTcp() && whyNoUdpLatency().isPresent() ? fault.tcpOnly() : fault;
    }

    /** Why this cluster does not support a fault; empty if it does. */
    public Optional<String> unsupported(LinkFault fault) {
        return fault.unsupported()
                .or(() -> fault.delaysUdp() ? whyNoUdpLatency() : Optional.empty())
                .or(() -> LinkProof.unseen(cluster.topology(), fault));
    }

    /** Why this cluster does not support UDP latency; empty if it does. Asks one machine, because all have the same kind of kernel. */
    private Optional<String> whyNoUdpLatency() {
        if (hasNetem) {
            return Optional.empty();
        }
        Optional<String> missing = machines.all().stream()
                .filter(Machine::isUp)
                .findFirst()
                .map(LinkControl::whyNoNetem)
                .orElse(Optional.of("no machine is up"));
        hasNetem = missing.isEmpty();
        return missing.map(error -> "UDP latency is not supported here, because the machines' kernel has no netem ("
                + error + "). Use loss, or drop all datagrams.");
    }

    /**
     * The error of {@code tc} if this machine's kernel has no netem; empty if it has it. Adds a netem without delay to the loopback device,
     * and removes it again.
     */
    private static Optional<String> whyNoNetem(Machine machine) {
        ExecResult added =
                machine.exec(LinkRules.COMMAND, List.of("tc", "qdisc", "replace", "dev", "lo", "root", "netem"));
        if (!added.succeeded()) {
            return Optional.of(added.stderr().strip().lines().findFirst().orElse("tc " + added.ending()));
        }
        machine.exec(LinkRules.COMMAND, List.of("tc", "qdisc", "delete", "dev", "lo", "root"));
        return Optional.empty();
    }

    /**
     * Changes the links from the current faults, by id, to other ones, on the nodes where they differ. Skips machines that are down; see
     * {@link #restore}.
     *
     * @throws LinkException if a node's links cannot be changed
     */
    public void change(Map<String, LinkFault> before, Map<String, LinkFault> after) {
        Map<NodeSpec, NodeLinks> old = desired(before);
        List<Runnable> changes = new ArrayList<>();
        desired(after).forEach((node, state) -> {
            NodeLinks was = requireNonNull(old.get(node));
            if (!state.equals(was)) {
                changes.add(apply(node, Optional.of(was), state));
            }
        });
        Parallel.run(changes);
    }

    /**
     * Applies faults to the links of a machine that was just started. It starts with those that it has saved, but a droplet misses
     * the changes while it is off.
     *
     * @throws LinkException if they cannot be changed
     */
    public void restore(NodeSpec node, Map<String, LinkFault> faults) {
        NodeLinks state = requireNonNull(desired(faults).get(node));
        // A command first: its duration shows the machine's speed, which sets the time limit for its Toxiproxy.
        save(node, state).run();
        awaitToxiproxy(machines.of(node), "after the start of its machine");
        apply(node, Optional.empty(), state).run();
    }

    /**
     * Sets all links to the state for these faults, whatever their current state is.
     *
     * @throws LinkException if a node's links cannot be changed
     */
    public void force(Map<String, LinkFault> faults) {
        List<Runnable> changes = new ArrayList<>();
        desired(faults).forEach((node, state) -> changes.add(apply(node, Optional.empty(), state)));
        Parallel.run(changes);
    }

    /**
     * Takes all faults off the links, also those that nobody has recorded. Only a node that has one gets a change.
     *
     * @param found gets the name of each node whose links had a fault, in node order
     * @throws LinkException if a node's links cannot be changed
     */
    public void clear(Consumer<String> found) {
        Map<NodeSpec, NodeLinks> clean = desired(Map.of());
        List<String> adrift = adrift(Map.of());
        adrift.forEach(found);
        Parallel.forEach(List.copyOf(clean.entrySet()), node -> {
            if (adrift.contains(node.getKey().name())) {
                apply(node.getKey(), Optional.empty(), node.getValue()).run();
            } else if (!SavedFaults.areClean(machines.of(node.getKey()), node.getValue())) {
                save(node.getKey(), node.getValue()).run();
            }
        });
    }

    /**
     * The nodes whose links do not match these faults, in node order, for example because Toxiproxy was reset or does not answer. Skips
     * machines that are down.
     */
    public List<String> adrift(Map<String, LinkFault> faults) {
        return Parallel.map(
                        List.copyOf(desired(faults).entrySet()),
                        node -> hasState(machines.of(node.getKey()), node.getValue())
                                ? Optional.<String>empty()
                                : Optional.of(node.getKey().name()))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Whether a node that enforces a fault no longer does, as after a reset by hand. Unlike {@link #adrift} it asks only those. Skips one
     * that does not answer.
     *
     * @param with all faults, by id
     * @param without the same, without the fault in question
     */
    public boolean hasLost(Map<String, LinkFault> with, Map<String, LinkFault> without) {
        Map<NodeSpec, NodeLinks> others = desired(without);
        List<Map.Entry<NodeSpec, NodeLinks>> enforcing = desired(with).entrySet().stream()
                .filter(node -> !node.getValue().equals(others.get(node.getKey())))
                .toList();
        return Parallel.map(enforcing, node -> {
                    Machine machine = machines.of(node.getKey());
                    List<ToxicProxy> proxies = node.getValue().proxies();
                    try {
                        return proxies.equals(requireNonNull(others.get(node.getKey()))
                                        .proxies())
                                ? !node.getValue().hasRules()
                                        || machine.exec(
                                                        LinkRules.COMMAND,
                                                        List.of("nft", "list chain inet nonet_faults cut"))
                                                .succeeded()
                                : new Toxiproxy(machine).isConverged(proxies);
                    } catch (LinkException | MachineException e) {
                        return true;
                    }
                })
                .contains(false);
    }

    /** Whether a machine has this state. It is also true if the machine is down. Does not compare the contents of rules and delays. */
    private static boolean hasState(Machine machine, NodeLinks state) {
        try {
            if (!new Toxiproxy(machine).isConverged(state.proxies())) {
                return false;
            }
            ExecResult kernel = machine.exec(
                    LinkRules.COMMAND,
                    List.of("sh", "-c", "tc qdisc show; nft list table inet nonet_faults >/dev/null"));
            long delays = kernel.stdout()
                    .lines()
                    .filter(line -> line.startsWith("qdisc netem "))
                    .count();
            return kernel.succeeded() == state.hasRules()
                    && delays == state.delays().size();
        } catch (LinkException | MachineException e) {
            return !machine.isUp();
        }
    }

    /**
     * Gives a node its state with a single command, since commands take most of a fault's time. If that fails, or Toxiproxy was not as
     * assumed, it goes step by step.
     *
     * @param was empty if it is unknown
     */
    private Runnable apply(NodeSpec node, Optional<NodeLinks> was, NodeLinks state) {
        return ifUp(node, machine -> {
            List<List<String>> commands = new ArrayList<>();
            if (was.isEmpty() || !LinkRules.table(was.get()).equals(LinkRules.table(state))) {
                commands.add(List.of("nft", LinkRules.table(state)));
            }
            if (was.isEmpty() || !was.get().delays().equals(state.delays())) {
                commands.add(LinkRules.delayCommand(machine, state));
            }
            commands.add(SavedFaults.command(machine, state));
            List<ToxicProxy> assumed = was.orElse(state).proxies();
            // Healing asks Toxiproxy in any case, since it may have begun to hang meanwhile.
            if (was.filter(state::onlyAddsRulesTo).isPresent()
                    ? allSucceed(machine, commands)
                    : new Toxiproxy(machine).changeAtOnce(assumed, state.proxies(), commands)) {
                return;
            }
            List<Runnable> steps = new ArrayList<>(List.of(save(node, state)));
            if (machine.isUp()) {
                steps.addAll(List.of(setProxies(node, state), setRules(node, state), setDelays(node, state)));
            }
            Parallel.run(steps);
        });
    }

    private static boolean allSucceed(Machine machine, List<List<String>> commands) {
        return machine.exec(LinkRules.COMMAND, Toxiproxy.inShell(Toxiproxy.oneAfterAnother(commands)))
                .succeeded();
    }

    /** If Toxiproxy fails or hangs, restarts it, and tries once more. */
    private Runnable setProxies(NodeSpec node, NodeLinks state) {
        return ifUp(node, machine -> {
            Toxiproxy toxiproxy = new Toxiproxy(machine);
            try {
                toxiproxy.converge(state.proxies());
            } catch (LinkException failure) {
                machine.services().kill(Service.LINK);
                machine.services().start(Service.LINK);
                awaitToxiproxy(machine, "again after " + failure.getMessage());
                toxiproxy.converge(state.proxies());
            }
        });
    }

    private static void awaitToxiproxy(Machine machine, String when) {
        String what = "the Toxiproxy of " + machine.node().name() + " answers " + when;
        try {
            Waiting.await(what)
                    .atMost(machine.hostSpeed().stretch(TOXIPROXY_START))
                    .ignoreExceptionsInstanceOf(LinkException.class)
                    .until(() -> !new Toxiproxy(machine).proxies().isEmpty());
        } catch (ConditionTimeoutException e) {
            String limit = machine.hostSpeed().words(TOXIPROXY_START);
            throw new LinkException(machine.node().name(), "expected within " + limit + ": " + what, e);
        }
    }

    private Runnable save(NodeSpec node, NodeLinks state) {
        return ifUp(node, machine -> SavedFaults.save(machine, state));
    }

    private Runnable setRules(NodeSpec node, NodeLinks state) {
        return ifUp(
                node,
                machine -> LinkRules.run(
                        machine, List.of("nft", LinkRules.table(state)), "loads its packet filter rules"));
    }

    /** Netem delays the datagrams that the rules assign to its classes. It does not delay TCP, because Toxiproxy does. */
    private Runnable setDelays(NodeSpec node, NodeLinks state) {
        return ifUp(
                node,
                machine -> LinkRules.run(machine, LinkRules.delayCommand(machine, state), "delays its datagrams"));
    }

    /** A change that does nothing if the machine is down. Checks this only after a failure, because the check takes as long as a change. */
    private Runnable ifUp(NodeSpec node, Consumer<Machine> change) {
        return () -> {
            Machine machine = machines.of(node);
            try {
                change.accept(machine);
            } catch (LinkException | MachineException e) {
                if (machine.isUp()) {
                    throw e;
                }
            }
        };
    }

    /** The state that each node should have while these faults are active, in node order. Changes nothing. */
    Map<NodeSpec, NodeLinks> desired(Map<String, LinkFault> faults) {
        Map<NodeSpec, NodeLinks> states = new LinkedHashMap<>();
        LinkTable table = LinkTable.of(cluster.topology());
        for (NodeSpec node : cluster.topology().nodes()) {
            List<ToxicProxy> proxies = table.at(node).stream()
                    .map(listened -> proxy(node, listened, faults))
                    .toList();
            states.put(node, new NodeLinks(proxies, new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
        }
        states.forEach((node, state) -> table.at(node).forEach(listened -> addCut(state, listened, faults.values())));
        faults.values().stream().filter(LinkFault::dropsUdp).forEach(fault -> addDrops(states, fault));
        addDelays(states, faults.values());
        return states;
    }

    private String address(NodeSpec node) {
        return machines.of(node).address();
    }

    /**
     * A node sends to another one on connections that either of them has opened. So a fault in one direction hits the
     * upstream half of the sender's links, and the downstream half of the receiver's.
     */
    private ToxicProxy proxy(NodeSpec node, ListenedLink listened, Map<String, LinkFault> faults) {
        Link link = listened.link();
        Set<Toxic> toxics = new LinkedHashSet<>();
        boolean enabled = true;
        for (Map.Entry<String, LinkFault> entry : faults.entrySet()) {
            LinkFault fault = entry.getValue();
            boolean hits = fault.hitsTcp() && fault.scope().includes(link.port());
            if (hits && fault.partition().hitsRequests(link)) {
                enabled &= !(fault.effect() instanceof Effect.Refuse);
                Effects.toxic(fault.effect(), entry.getKey(), "upstream").ifPresent(toxics::add);
            }
            if (hits && fault.partition().hitsAnswers(link)) {
                Effects.toxic(fault.effect(), entry.getKey(), "downstream").ifPresent(toxics::add);
            }
        }
        String upstream = address(link.to()) + ":" + link.port().number();
        return new ToxicProxy(link.name(), listened.listen(address(node)), upstream, enabled, toxics);
    }

    /** The packet filter drops the data of a link at its listener, so TCP repeats it. Toxiproxy would have to close the connection. */
    private static void addCut(NodeLinks state, ListenedLink listened, Collection<LinkFault> faults) {
        Link link = listened.link();
        List<LinkFault> hitting = faults.stream()
                .filter(fault -> fault.hitsTcp() && fault.scope().includes(link.port()))
                .toList();
        if (hitting.stream()
                .anyMatch(fault -> fault.effect() instanceof Effect.Refuse
                        && fault.partition().hitsRequests(link))) {
            return;
        }
        List<Partition> cuts = hitting.stream()
                .filter(fault -> fault.effect() instanceof Effect.Drop)
                .map(LinkFault::partition)
                .toList();
        if (cuts.stream().anyMatch(cut -> cut.hitsRequests(link))) {
            state.incoming().add("tcp dport " + listened.listenPort() + " jump cut");
        }
        if (cuts.stream().anyMatch(cut -> cut.hitsAnswers(link))) {
            state.outgoing().add("tcp sport " + listened.listenPort() + " jump cut");
        }
    }

    private void addDrops(Map<NodeSpec, NodeLinks> states, LinkFault fault) {
        droppingNodes(fault.partition().waysBetweenNodes()).forEach((way, node) -> {
            NodeLinks state = requireNonNull(states.get(cluster.topology().node(node)));
            if (node.equals(way.from())) {
                state.outgoing().add(dropRule(fault, "daddr", way.to()));
            } else {
                state.incoming().add(dropRule(fault, "saddr", way.from()));
            }
        });
    }

    /**
     * The node whose packet filter drops the datagrams of each direction: the sender or the receiver. Chooses few nodes, because commands
     * on nodes take most of an injection's time. The same directions always give the same nodes.
     */
    static Map<Way, String> droppingNodes(Set<Way> ways) {
        Map<Way, String> droppingNodes = new LinkedHashMap<>();
        while (droppingNodes.size() < ways.size()) {
            List<Way> open =
                    ways.stream().filter(way -> !droppingNodes.containsKey(way)).toList();
            Map<String, Integer> count = new TreeMap<>();
            for (Way way : open) {
                count.merge(way.from(), 1, Integer::sum);
                count.merge(way.to(), 1, Integer::sum);
            }
            // Of several nodes with the most directions, this returns the first by name.
            String busiest = Collections.max(count.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            open.stream()
                    .filter(way -> way.from().equals(busiest) || way.to().equals(busiest))
                    .forEach(way -> droppingNodes.put(way, busiest));
        }
        return droppingNodes;
    }

    private String dropRule(LinkFault fault, String side, String peer) {
        String ports = switch (fault.scope().services()) {
            case ALL -> "meta l4proto udp";
            case CONSUL -> "udp dport " + Port.CONSUL_SERF.number();
            case NOMAD -> "udp dport " + Port.NOMAD_SERF.number();
        };
        // The kernel accepts no share of 100 %.
        String share = fault.effect() instanceof Effect.Loss loss && loss.percent() < 100
                ? " numgen random mod 100 < " + loss.percent()
                : "";
        return "ip " + side + " " + address(cluster.topology().node(peer)) + " " + ports + share + " drop";
    }

    private void addDelays(Map<NodeSpec, NodeLinks> states, Collection<LinkFault> faults) {
        // The order of the links determines the numbers of the delays, which must be the same in all processes.
        Map<Link, List<Latency>> latencies = new TreeMap<>(Comparator.comparing(Link::from)
                .thenComparing(link -> link.to().name())
                .thenComparing(Link::port));
        for (LinkFault fault : faults) {
            if (fault.hitsUdp() && fault.effect() instanceof Latency latency) {
                fault.gossipLinks(cluster.topology())
                        .forEach(link -> latencies
                                .computeIfAbsent(link, unknown -> new ArrayList<>())
                                .add(latency));
            }
        }
        latencies.forEach((link, all) -> {
            NodeLinks state = requireNonNull(states.get(cluster.topology().node(link.from())));
            // The latencies of several faults add up, as the toxics of a connection do.
            Duration latency = all.stream().map(Latency::latency).reduce(Duration.ZERO, Duration::plus);
            Duration jitter = all.stream().map(Latency::jitter).reduce(Duration.ZERO, Duration::plus);
            state.delays().add(latency.toMillis() + ":" + jitter.toMillis());
            String rule = "ip daddr %s udp dport %s meta priority set 1:%x";
            int number = state.delays().size();
            state.outgoing().add(rule.formatted(address(link.to()), link.port().number(), number));
        });
    }
}
