package io.nonet.operator.internal;

import io.nonet.chaos.Fault;
import io.nonet.chaos.Injections;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.Way;
import io.nonet.chaos.link.internal.TaskOrder;
import io.nonet.operator.Operator.Network;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds a network fault from the two sides that the user names. It is a fault between nodes, or a fault of the calls to a service. */
record NetworkFaults(
        Session session,
        Effect effect,
        Optional<Scope> scope,
        boolean isOneWay,
        boolean hitsTasks,
        boolean sparesChecks)
        implements Network {
    NetworkFaults(Session session) {
        this(session, new Effect.Drop(), Optional.empty(), false, false, false);
    }

    @Override
    public Network with(Effect other) {
        return new NetworkFaults(session, other, scope, isOneWay, hitsTasks, sparesChecks);
    }

    @Override
    public Network only(Scope traffic) {
        return new NetworkFaults(session, effect, Optional.of(traffic), isOneWay, hitsTasks, sparesChecks);
    }

    @Override
    public Network oneWay() {
        return new NetworkFaults(session, effect, scope, true, hitsTasks, sparesChecks);
    }

    @Override
    public Network withTasks() {
        return new NetworkFaults(session, effect, scope, isOneWay, true, sparesChecks);
    }

    @Override
    public Network sparingChecks() {
        return new NetworkFaults(session, effect, scope, isOneWay, hitsTasks, true);
    }

    @Override
    public Injections isolate(String nodes) {
        requireBothWays();
        if (isService(nodes)) {
            return ofCalls(List.of(ServiceFault.ANYONE), List.of(nodes));
        }
        List<String> inside = nodeNames(nodes);
        List<String> outside =
                among().stream().filter(node -> !inside.contains(node)).toList();
        if (outside.isEmpty()) {
            throw new TopologyException("--isolate", "fewer nodes", nodes)
                    .saying(nodes + " leaves no other node to be cut off from; name fewer nodes");
        }
        LinkFault links = linkFault(Partition.split(List.of(inside, outside)));
        List<NodeSpec> machines = session.cluster().topology().nodes().stream()
                .filter(node -> inside.contains(node.name()))
                .toList();
        return new Faults(session)
                .inject(List.of(hitsTasks ? new TaskPartition(links) : TaskPartition.isolating(machines, links)));
    }

    @Override
    public Injections partition(String... sides) {
        List<List<String>> words = Stream.of(sides).map(NetworkFaults::split).toList();
        boolean hasService = words.stream().flatMap(List::stream).anyMatch(NetworkFaults::isService);
        if (sides.length != 2 && (hasService || isOneWay)) {
            throw new TopologyException(
                    hasService ? "sides" : "--one-way", "two sides", Integer.toString(sides.length));
        }
        if (hasService) {
            return ofCalls(words.get(0), words.get(1));
        }
        List<List<String>> nodes = Stream.of(sides).map(this::nodeNames).toList();
        return between(isOneWay ? Partition.oneWay(nodes.get(0), nodes.get(1)) : Partition.split(nodes));
    }

    @Override
    public Injections halves(String... among) {
        return between(Partition.halves(among(among)));
    }

    @Override
    public Injections majority(String... among) {
        return between(Partition.majority(among(among)));
    }

    @Override
    public Injections bridge(String node, String... among) {
        String name =
                node.equals(Link.HOST) ? node : session.cluster().node(node).name();
        return between(Partition.bridge(among(among), name));
    }

    @Override
    public Injections ring(String... among) {
        return between(Partition.ring(among(among)));
    }

    @Override
    public Injections links(String... links) {
        requireBothWays();
        return between(Partition.links(withNodeNames(List.of(links), this::nodeNames)));
    }

    /** Replaces words such as {@code leader:consul} in links by the names of nodes. */
    static List<String> withNodeNames(List<String> links, Function<String, List<String>> nodeNames) {
        Map<String, List<String>> meant = new HashMap<>();
        List<String> named = new ArrayList<>();
        for (String link : links) {
            Way way = Way.parse(link);
            List<String> senders = meant.computeIfAbsent(way.from(), nodeNames);
            List<String> receivers = meant.computeIfAbsent(way.to(), nodeNames);
            // A role may include the node at the other end. If that is all, Way refuses it.
            boolean isSingle = senders.size() == 1 && receivers.size() == 1;
            for (String from : senders) {
                receivers.stream()
                        .filter(to -> isSingle || !to.equals(from))
                        .forEach(to -> named.add(new Way(from, to).toString()));
            }
        }
        return named;
    }

    private Injections between(Partition partition) {
        LinkFault links = linkFault(partition);
        return new Faults(session).inject(List.of(hitsTasks ? new TaskPartition(links) : new NetworkFault(links)));
    }

    private LinkFault linkFault(Partition partition) {
        if (sparesChecks) {
            throw new TopologyException("--spare-checks", "a side service:NAME", "only nodes");
        }
        Scope.Protocols usual = effect.cuts()
                ? Scope.Protocols.BOTH
                : effect instanceof Effect.Loss ? Scope.Protocols.UDP : Scope.Protocols.TCP;
        return new LinkFault(partition, scope.orElse(new Scope(usual, Scope.Services.ALL)), effect);
    }

    private Injections ofCalls(List<String> one, List<String> other) {
        if (scope.isPresent() || hitsTasks) {
            throw new TopologyException(
                    hitsTasks ? "--tasks" : "--protocol and --service", "a fault between nodes", "a service:NAME");
        }
        List<Fault> faults = new ArrayList<>();
        for (String first : one) {
            for (String second : other) {
                boolean isInOrder = isOneWay || isService(second);
                callers(isInOrder ? first : second)
                        .forEach(from -> faults.add(
                                new ServiceFault(from, isInOrder ? second : first, effect, isOneWay, sparesChecks)));
            }
        }
        return new Faults(session).inject(faults);
    }

    private List<String> callers(String word) {
        return isService(word) || word.startsWith(TaskOrder.GROUP) || word.equals(ServiceFault.ANYONE)
                ? List.of(word)
                : nodeNames(word);
    }

    private static boolean isService(String word) {
        return word.startsWith(ServiceFault.SERVICE);
    }

    private void requireBothWays() {
        if (isOneWay) {
            throw new TopologyException("--one-way", "two sides", "none");
        }
    }

    private List<String> among(String... words) {
        requireBothWays();
        return words.length > 0
                ? nodeNames(String.join(",", words))
                : session.cluster().topology().nodes().stream()
                        .map(NodeSpec::name)
                        .toList();
    }

    private static List<String> split(String side) {
        return side.isEmpty() ? List.of() : List.of(side.split(",", -1));
    }

    /** Among them {@code host} for clients on this computer. */
    private List<String> nodeNames(String side) {
        List<String> words = new ArrayList<>(split(side));
        int host = words.indexOf(Link.HOST);
        words.removeIf(Link.HOST::equals);
        List<String> names = new ArrayList<>();
        session.cluster().nodes(words.toArray(String[]::new)).forEach(node -> names.add(node.name()));
        if (host >= 0) {
            names.add(Math.min(host, names.size()), Link.HOST);
        }
        return names;
    }
}
