package io.nonet.trial.internal.traffic;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import java.util.Collection;
import java.util.concurrent.ConcurrentHashMap;
import io.nonet.jobs.internal.relay.Dialer;
import java.time.Duration;
import java.util.function.Function;
import io.nonet.trial.internal.round.Group;
import java.util.HashMap;
import java.io.IOException;
import java.net.InetSocketAddress;
import io.nonet.trial.internal.store.Ledger;
import java.util.LinkedHashMap;
import io.nonet.cluster.MachineException;
import java.util.Map;
import java.util.Optional;
import io.nonet.trial.internal.store.RunningTask;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.Set;
import java.util.stream.Stream;
import java.util.function.Supplier;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import static java.util.Objects.requireNonNull;

import io.nonet.trial.internal.store.Store;
import io.nonet.trial.internal.store.Database;
import io.nonet.jobs.internal.discovery.Instance;
import java.util.List;

/**
 * Finds the databases and brokers among the services, and logs in to them. It writes only where a server of the trial's own jobs owns the
 * port, or to a proxy that has shown a record of such a server.
 */
final class Stores implements AutoCloseable {
    /** A server may take connections long before it takes logins. */
    private static final Duration TO_LOG_IN = Duration.ofSeconds(60);

    private static final Duration TO_REPLICATE = Duration.ofSeconds(15);

    private final Cluster cluster;
    private final TrialJobs jobs;
    private final Targets targets;
    private final Function<ServiceProbe, Dialer> dialers;
    private final Map<List<?>, Forwarder> ways = new ConcurrentHashMap<>();
    /** The task behind each probe that was answered in a protocol. */
    private final Map<ServiceProbe, String> servers = new HashMap<>();
    /** The protocol of each service that takes no writes, and may be a replica. */
    private final Map<ServiceProbe, String> readOnly = new LinkedHashMap<>();
    /** By the ids of allocations. */
    private final Map<String, Boolean> isOwn = new ConcurrentHashMap<>();

    /** The services that have records, by the probes that have led to them. Replicas come last. */
    final Map<ServiceProbe, StoreService> found = new LinkedHashMap<>();
    /** Why the other servers that Nonet knows have none. */
    final Map<ServiceProbe, String> refused = new LinkedHashMap<>();

    Stores(Cluster cluster, TrialJobs jobs, Targets targets, Function<ServiceProbe, Dialer> dialers) {
        this.cluster = cluster;
        this.jobs = jobs;
        this.targets = targets;
        this.dialers = dialers;
    }

    /** Looks behind the own port of each service that these probes ask. */
    void find(Collection<ServiceProbe> probes, Duration timeout) {
        Map<String, ServiceProbe> byService = new LinkedHashMap<>();
        probes.stream()
                .filter(probe -> groups(probe).noneMatch(group -> jobs.of(group).substitutes.standIns()))
                .forEach(probe -> byService.putIfAbsent(probe.service(), probe));
        settle("Nonet knows which services are databases or brokers", TO_LOG_IN, byService.values(), probe -> tryToLogIn(probe, timeout))
                .forEach((probe, why) -> refused.put(
                        probe, "its group runs a server that Nonet knows, but its port does not answer like one (" + why + ")"));
        settle("the replicas have a first record", TO_REPLICATE, readOnly.keySet(), this::findPrimary)
                .keySet()
                .forEach(probe -> refused.put(
                        probe, "it speaks " + readOnly.get(probe) + ", but is read-only, and copies no server of these jobs"));
    }

    /** Makes attempts until each probe is settled. Returns the last reason of each that is not. */
    private Map<ServiceProbe, String> settle(
            String what, Duration limit, Collection<ServiceProbe> probes, Function<ServiceProbe, Optional<String>> attempt) {
        Map<ServiceProbe, String> open = new LinkedHashMap<>();
        probes.forEach(probe -> open.put(probe, "Nonet could not look at it"));
        if (!open.isEmpty()) {
            new Waits(cluster.timeline()).until(what, limit, () -> {
                for (ServiceProbe probe : List.copyOf(open.keySet())) {
                    attempt.apply(probe).ifPresentOrElse(why -> open.put(probe, why), () -> open.remove(probe));
                }
                return open.entrySet().stream()
                        .findFirst()
                        .map(one -> "service " + one.getKey().service() + ": " + one.getValue());
            });
        }
        return open;
    }

    private Stream<Group> groups(ServiceProbe probe) {
        return jobs.groups().stream().filter(probe::reaches);
    }

    private Listeners listeners(ServiceProbe probe, Group group) {
        ServiceBlock service = ServiceProbe.asked(group, List.of(probe)).get(0);
        return new Listeners(cluster, jobs.of(group).running, group, service);
    }

    /** Returns why it cannot be told yet what a service is. */
    private Optional<String> tryToLogIn(ServiceProbe probe, Duration timeout) {
        Map<Listeners, List<RunningTask>> tasks = new LinkedHashMap<>();
        try {
            groups(probe).map(group -> listeners(probe, group)).forEach(own -> tasks.put(own, own.candidates()));
        } catch (MachineException e) {
            return Optional.of("cannot read its tasks on their client");
        }
        if (tasks.entrySet().stream().allMatch(own -> serversOf(probe, own.getKey(), own.getValue()).isEmpty())) {
            return Optional.empty();
        }
        int served = 0;
        for (Map.Entry<Listeners, List<RunningTask>> own : tasks.entrySet()) {
            List<RunningTask> owners = own.getKey().owners(own.getValue());
            if (owners.isEmpty()) {
                return Optional.of("no program listens on it");
            }
            served += serversOf(probe, own.getKey(), owners).size() == owners.size() ? 1 : 0;
        }
        Listeners first = tasks.keySet().iterator().next();
        try {
            if (served == tasks.size()) {
                open(probe, tasks, timeout);
            } else if (tasks.size() == 1) {
                openPastProxy(probe, first, serversOf(probe, first, requireNonNull(tasks.get(first))).get(0), timeout);
            } else if (served > 0) {
                refused.put(probe, "in some of its groups another program than the server has its port");
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    /** Those of the tasks whose servers a probe may reach. The other ports of a server, such as that of its metrics, never answer. */
    private List<RunningTask> serversOf(ServiceProbe probe, Listeners listeners, List<RunningTask> tasks) {
        return tasks.stream()
                .filter(task -> Database.isIn(task, probe.isRequest() && probe.call().port().isEmpty()))
                .filter(task -> servers.entrySet().stream()
                        .noneMatch(known -> !known.getKey().equals(probe)
                                && known.getKey().reaches(listeners.group())
                                && known.getValue().equals(task.name())))
                .toList();
    }

    /** Opens the database at the first instance that takes writes. */
    private void open(ServiceProbe probe, Map<Listeners, List<RunningTask>> tasks, Duration timeout) throws IOException {
        List<Allocation> running = jobs.running();
        List<Instance> listed = instances(probe);
        if (listed.isEmpty()) {
            throw new IOException("no instance is listed");
        }
        for (Instance instance : listed) {
            Listeners own = tasks.keySet().stream()
                    .filter(one -> running.stream()
                            .anyMatch(allocation -> allocation.id().equals(instance.allocation())
                                    && one.group().has(allocation)))
                    .findFirst()
                    .orElseThrow(() -> new IOException("an instance that is listed does not run"));
            String task = own.owners(requireNonNull(tasks.get(own))).get(0).name();
            Target target = new Target(instance.node(), instance.address(), instance.port());
            try {
                Optional<Database> database = Database.open(
                                () -> own.owners(own.candidates()),
                                way(probe).apply(target),
                                jobs.instances(probe.service()),
                                timeout);
                readOnly.remove(probe);
                if (database.isPresent()) {
take(probe, database.get());
} else {
servers.put(probe, task);
}
                return;
            } catch (Database.Refused e) {
                servers.put(probe, task);
                if (!e.isReadOnly()) {
                    readOnly.remove(probe);
                    refused.put(probe, "it speaks " + e.protocol() + ", but " + e.getMessage());
                    return;
                }
                readOnly.put(probe, e.protocol());
            }
        }
    }

    /** A proxy may lead to anybody's database. So the first record goes to a port of the server itself, and the proxy must show it. */
    private void openPastProxy(ServiceProbe probe, Listeners listeners, RunningTask server, Duration timeout) {
        for (Map.Entry<Integer, Target> port : listeners.ownPorts(server).entrySet()) {
            try {
                Optional<Database> database = Database.open(
                        () -> listeners.candidates().stream()
                                .filter(task -> task.name().equals(server.name()))
                                .map(task -> task.behind(Set.of(port.getKey())))
                                .toList(),
                        way(probe.direct()).apply(port.getValue()),
                        jobs.instances(probe.service()),
                        timeout);
                if (database.isPresent() && isAtAll(database.get(), probe)) {
                    take(probe, database.get());
                    return;
                }
            } catch (IOException e) {
                // Then the service is not that server's, and is asked as before.
            }
        }
    }

    private boolean isAtAll(Store store, ServiceProbe probe) throws IOException {
        List<Target> listed = listed(probe).get();
        for (Target target : listed) {
            if (!store.isAt(way(probe).apply(target))) {
                return false;
            }
        }
        return !listed.isEmpty();
    }

    private void take(ServiceProbe probe, Database database) throws IOException {
        Ledger ledger = new Ledger(database);
        WriteClient client = new WriteClient(ledger, way(probe), listed(probe), cluster.timeline()::nanos);
        client.findWriters(jobs.instances(probe.service()));
        servers.put(probe, database.task());
        found.put(
                probe,
                new StoreService(
                        probe.writing(database.protocol()),
                        database.task(),
                        ledger,
                        Optional.of(client),
                        way(probe),
                        listed(probe)));
    }

    /** Returns why a service that takes no writes is not known to copy one that does. */
    private Optional<String> findPrimary(ServiceProbe probe) {
        for (StoreService primary : List.copyOf(found.values())) {
            Store store = primary.ledger.store();
            try {
                if (store.protocol().equals(readOnly.get(probe)) && isAtAll(store, probe)) {
                    found.put(
                            probe,
                            new StoreService(
                                    probe.loggingIn(store.protocol()),
                                    requireNonNull(servers.get(probe)),
                                    primary.ledger,
                                    Optional.empty(),
                                    way(probe),
                                    listed(probe)));
                    return Optional.empty();
                }
            } catch (IOException e) {
                // It has other logins than that server, or is still starting.
            }
        }
        return Optional.of("it has no record of another service");
    }

    /** The allocation of a group that takes the writes of its peers, with its server's task. */
    Optional<Leader> leaderIn(Group group) {
        for (StoreService store : found.values()) {
            if (store.probe.reaches(group)) {
                Optional<Leader> leader = store.writer.flatMap(WriteClient::leader).flatMap(target -> instances(store.probe).stream()
                        .filter(one -> one.address().equals(target.address()) && one.port() == target.port())
                        .findFirst()
                        .map(one -> new Leader(one.allocation(), store.task())));
                if (leader.isPresent()) {
                    return leader;
                }
            }
        }
        return Optional.empty();
    }

    /** The port on this computer that leads to an instance. */
    private Function<Target, InetSocketAddress> way(ServiceProbe probe) {
        return target -> ways.computeIfAbsent(
                        List.of(target, probe.isDirect()),
                        any -> new Forwarder(dialers.apply(probe), () -> Optional.of(target)))
                .address();
    }

    /** At the service's own port. */
    Supplier<List<Target>> listed(ServiceProbe probe) {
        return targets.listed(probe, () -> instances(probe), "");
    }

    /** Without those of another job whose service has the same name. */
    private List<Instance> instances(ServiceProbe probe) {
        List<Instance> listed = targets.instances(probe).get();
        try {
            if (listed.stream().anyMatch(one -> !isOwn.containsKey(one.allocation()))) {
                jobs.all.forEach(job -> job.running.allocations().forEach(one -> isOwn.put(one.id(), true)));
                listed.forEach(one -> isOwn.putIfAbsent(one.allocation(), false));
            }
        } catch (ClientException e) {
            // The next write asks again.
        }
        return listed.stream()
                .filter(one -> isOwn.getOrDefault(one.allocation(), false))
                .toList();
    }

    @Override
    public void close() {
        ways.values().forEach(Forwarder::close);
    }
}
