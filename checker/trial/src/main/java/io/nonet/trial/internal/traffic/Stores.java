package io.nonet.trial.internal.traffic;

import static java.util.Objects.requireNonNull;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.discovery.Instance;
import io.nonet.jobs.internal.relay.Dialer;
import io.nonet.jobs.internal.relay.Forwarder;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.store.Database;
import io.nonet.trial.internal.store.Ledger;
import io.nonet.trial.internal.store.RunningTask;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the databases and brokers among the jobs' services, and logs in to them, so that Nonet can write test records and detect lost data.
 * It writes only to a port that a server of the trial's own jobs listens on itself.
 *
 * <p>If a pooler beside the server has the service's port, the writes go to the server directly, which needs a port of the group for that.
 * The credentials come from the running task, also under the names of Bitnami's images and those that end in {@code _FILE}.
 */
final class Stores implements AutoCloseable {
    /** A server may take connections long before it takes logins. */
    private static final Duration TO_LOG_IN = Duration.ofSeconds(60);

    private static final Duration TO_REPLICATE = Duration.ofSeconds(15);

    private final Cluster cluster;
    private final Machines machines;
    private final TrialJobs jobs;
    private final Targets targets;
    private final Function<ServiceProbe, Dialer> dialers;
    private final Map<List<?>, Forwarder> ways = new ConcurrentHashMap<>();
    /** The task behind each probe that was answered in a protocol. */
    private final Map<ServiceProbe, String> servers = new HashMap<>();
    /** The label of the port that gets the writes; empty for the service's own. */
    private final Map<StoreService, String> writePorts = new HashMap<>();
    /** The protocol of each service that takes no writes, and may be a replica. */
    private final Map<ServiceProbe, String> readOnly = new LinkedHashMap<>();
    /** The probes whose program has a server beside it, which Nonet cannot reach that way. */
    private final Set<ServiceProbe> besideAServer = new LinkedHashSet<>();
    /** By the ids of allocations. */
    private final Map<String, Boolean> isOwn = new ConcurrentHashMap<>();
    /** Whether a server has the port, by service and allocation. */
    private final Map<List<String>, Boolean> isServed = new ConcurrentHashMap<>();

    /** The services that have records, by the probes that have led to them. Replicas come last. */
    final Map<ServiceProbe, StoreService> found = new LinkedHashMap<>();
    /** Why the other servers that Nonet knows have none. */
    final Map<ServiceProbe, String> refused = new LinkedHashMap<>();

    Stores(
            Cluster cluster,
            Machines machines,
            TrialJobs jobs,
            Targets targets,
            Function<ServiceProbe, Dialer> dialers) {
        this.cluster = cluster;
        this.machines = machines;
        this.jobs = jobs;
        this.targets = targets;
        this.dialers = dialers;
    }

    /** Looks behind the own port of each service that these probes ask. */
    void find(Collection<ServiceProbe> probes, Duration timeout) {
        Map<String, ServiceProbe> byService = new LinkedHashMap<>();
        probes.stream()
                .filter(probe -> groups(probe)
                        .noneMatch(group -> jobs.of(group).substitutes.standIns()))
                .forEach(probe -> byService.putIfAbsent(probe.service(), probe));
        settle(
                        "Nonet knows which services are databases or brokers",
                        TO_LOG_IN,
                        byService.values(),
                        probe -> tryToLogIn(probe, timeout))
                .forEach((probe, why) -> refused.put(
                        probe,
                        "its group runs a server that Nonet knows, but its port does not answer like one (" + why
                                + ")"));
        List<ServiceProbe> reached = Stream.concat(servers.keySet().stream(), refused.keySet().stream())
                .toList();
        besideAServer.stream()
                .filter(probe ->
                        groups(probe).noneMatch(group -> reached.stream().anyMatch(other -> other.reaches(group))))
                .forEach(probe -> refused.put(
                        probe, "its group runs a database or a broker, but no service has the port of that"));
        List.copyOf(found.keySet()).forEach(this::demoteIfItCopies);
        settle("the replicas have a first record", TO_REPLICATE, readOnly.keySet(), this::findPrimary)
                .keySet()
                .forEach(probe -> refused.put(
                        probe,
                        "it speaks " + readOnly.get(probe) + ", but is read-only, and copies no server of these jobs"));
    }

    /** Makes attempts until each probe is settled. Returns the last reason of each that is not. */
    private Map<ServiceProbe, String> settle(
            String what,
            Duration limit,
            Collection<ServiceProbe> probes,
            Function<ServiceProbe, Optional<String>> attempt) {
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

    /** One running instance of each group that a probe reaches, since all are alike, for each block of the service. */
    private List<Listeners> listeners(ServiceProbe probe, String port) {
        List<Allocation> running = jobs.running();
        return groups(probe)
                .flatMap(group -> running.stream()
                        .filter(group::has)
                        .limit(1)
                        .flatMap(allocation -> listeners(probe, port, group, allocation)))
                .toList();
    }

    /** @param port a label; empty for the service's own */
    private Stream<Listeners> listeners(ServiceProbe probe, String port, Group group, Allocation allocation) {
        return ServiceProbe.asked(group, List.of(probe)).stream()
                .map(service -> port.isEmpty()
                        ? Stream.concat(
                                        Stream.of(service.port()),
                                        service.proxy().stream().flatMap(proxy -> proxy.forwardsTo().stream()))
                                .toList()
                        : List.of(port))
                .distinct()
                .map(labels -> new Listeners(machines, jobs.of(group).running, group, allocation, labels));
    }

    /** A service without a port has that of its check. */
    private static String portOf(ServiceProbe probe) {
        return probe.registrations().get(0).port().isEmpty() ? probe.call().port() : "";
    }

    /** Returns why it cannot be told yet what a service is. */
    private Optional<String> tryToLogIn(ServiceProbe probe, Duration timeout) {
        try {
            Map<Listeners, List<RunningTask>> tasks = new LinkedHashMap<>();
            listeners(probe, portOf(probe)).forEach(own -> tasks.put(own, own.candidates()));
            Map<Listeners, List<RunningTask>> known = new LinkedHashMap<>();
            tasks.forEach((own, all) -> known.put(own, serversOf(probe, own.group(), all)));
            if (known.values().stream().allMatch(List::isEmpty)) {
                if (tasks.keySet().stream()
                        .flatMap(own -> own.tasks().stream())
                        .anyMatch(task -> Database.isIn(task, false))) {
                    besideAServer.add(probe);
                }
                return Optional.empty();
            }
            List<RunningTask> owners = new ArrayList<>();
            for (Map.Entry<Listeners, List<RunningTask>> own : tasks.entrySet()) {
                List<RunningTask> listening = own.getKey().owners(own.getValue());
                if (listening.isEmpty()) {
                    return Optional.of("no program listens on it");
                }
                owners.addAll(listening);
            }
            Listeners first = tasks.keySet().iterator().next();
            if (owners.stream().allMatch(task -> Database.isIn(task, false))) {
                open(probe, portOf(probe), owners.get(0).name(), timeout).ifPresent(store -> found.put(probe, store));
            } else if (tasks.size() == 1) {
                openPastProxy(probe, first, requireNonNull(known.get(first)).get(0), timeout);
            } else {
                refused.put(probe, "not every group has a server that listens on its port itself");
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.ofNullable(e.getMessage());
        } catch (MachineException e) {
            return Optional.of("cannot read its tasks on their client");
        }
    }

    /** Returns those of the tasks whose servers a probe may reach. The other ports of a server, such as that of its metrics, never answer. */
    private List<RunningTask> serversOf(ServiceProbe probe, Group group, List<RunningTask> tasks) {
        String port = probe.registrations().get(0).port();
        return tasks.stream()
                .filter(task -> Database.isIn(
                        task, probe.isRequest() && probe.call().port().isEmpty()))
                .filter(task -> servers.entrySet().stream()
                        .noneMatch(known ->
                                !known.getKey().registrations().get(0).port().equals(port)
                                        && known.getKey().reaches(group)
                                        && known.getValue().equals(task.name())))
                .toList();
    }

    /**
     * Opens the database at the first instance that takes writes. Empty if it keeps nothing, is read-only, or refuses them.
     *
     * @param port a label on which the server itself listens; empty for the service's own
     */
    private Optional<StoreService> open(ServiceProbe probe, String port, String task, Duration timeout)
            throws IOException {
        Supplier<List<Target>> listed = targets.listed(probe, () -> served(probe, port), port);
        Function<Target, InetSocketAddress> way = way(port.isEmpty() ? probe : probe.direct());
        Supplier<List<RunningTask>> tasks = () -> listeners(probe, port).stream()
                .flatMap(own -> own.owners(own.candidates()).stream())
                .toList();
        List<Target> instances = listed.get();
        if (instances.isEmpty()) {
            throw new IOException("no instance is listed");
        }
        Optional<StoreService> store = Optional.empty();
        for (Target target : instances) {
            readOnly.remove(probe);
            try {
                Optional<Database> database =
                        Database.open(tasks, way.apply(target), jobs.instances(probe.service()), timeout);
                if (database.isPresent()) {
                    Ledger ledger = new Ledger(database.get());
                    WriteClient client = new WriteClient(ledger, way, listed, cluster.timeline()::nanos);
                    client.findWriters(jobs.instances(probe.service()));
                    ServiceProbe writing = probe.writing(database.get().protocol());
                    store = Optional.of(
                            new StoreService(writing, database.get().task(), ledger, Optional.of(client), way, listed));
                    writePorts.put(store.get(), port);
                }
                break;
            } catch (Database.Refused e) {
                if (!e.isReadOnly()) {
                    refused.put(probe, "it speaks " + e.protocol() + ", but " + e.getMessage());
                    break;
                }
                readOnly.put(probe, e.protocol());
            }
        }
        servers.put(probe, task);
        return store;
    }

    /**
     * A proxy may lead to anybody's database. So the records go to a port of the server itself, and the proxy counts as a replica if it
     * shows them. If it does not, the service is not that server's.
     */
    private void openPastProxy(ServiceProbe probe, Listeners listeners, RunningTask server, Duration timeout)
            throws IOException {
        List<String> labels = listeners.labelsOf(server);
        if (labels.isEmpty()) {
            besideAServer.add(probe);
            return;
        }
        Optional<StoreService> store = open(probe, labels.get(0), server.name(), timeout);
        if (store.isPresent() && copies(probe, store.get())) {
            found.put(store.get().probe, store.get());
            found.put(probe, replica(probe, store.get()));
        } else if (store.isPresent()) {
            servers.remove(probe);
        }
    }

    /**
     * The instances that may get writes. In a release, the other version may have another program at the port, so each instance is looked
     * at once.
     */
    private List<Instance> served(ServiceProbe probe, String port) {
        boolean hasOneVersion =
                jobs.all.stream().allMatch(job -> jobs.otherVersion(job).isEmpty());
        return instances(probe).stream()
                .filter(one -> hasOneVersion || isServed(probe, port, one.allocation()))
                .toList();
    }

    private boolean isServed(ServiceProbe probe, String port, String id) {
        List<String> key = List.of(probe.service(), id);
        try {
            if (!isServed.containsKey(key)) {
                List<RunningTask> owners = jobs.running().stream()
                        .filter(allocation -> allocation.id().equals(id))
                        .flatMap(allocation -> groups(probe)
                                .filter(group -> group.has(allocation))
                                .flatMap(group -> listeners(probe, port, group, allocation)))
                        .flatMap(own -> own.owners(own.candidates()).stream())
                        .toList();
                if (!owners.isEmpty()) {
                    isServed.put(key, owners.stream().allMatch(task -> Database.isIn(task, false)));
                }
            }
        } catch (ClientException | MachineException e) {
            // The next write asks again.
        }
        return isServed.getOrDefault(key, false);
    }

    /** Whether each instance of a service shows the first record of a store. */
    private boolean copies(ServiceProbe probe, StoreService primary) {
        List<Target> listed = listed(probe).get();
        try {
            for (Target target : listed) {
                if (!primary.ledger.store().isAt(way(probe).apply(target))) {
                    return false;
                }
            }
            return !listed.isEmpty();
        } catch (IOException e) {
            // It has other logins than that server, speaks something else, or is still starting.
            return false;
        }
    }

    private StoreService replica(ServiceProbe probe, StoreService primary) {
        return new StoreService(
                probe.loggingIn(primary.ledger.store().protocol()),
                requireNonNull(servers.get(probe)),
                primary.ledger,
                Optional.empty(),
                way(probe),
                listed(probe));
    }

    /** A replica may take writes, too. It has the first record of its primary, which lacks the replica's. */
    private void demoteIfItCopies(ServiceProbe probe) {
        StoreService own = requireNonNull(found.get(probe));
        String protocol = own.ledger.store().protocol();
        boolean isReplica = own.writer.isPresent()
                && servers.containsKey(probe)
                && found.entrySet().stream()
                        .filter(other -> other.getValue().writer.isPresent()
                                && !other.getKey().service().equals(probe.service()))
                        .filter(other ->
                                other.getValue().ledger.store().protocol().equals(protocol))
                        .anyMatch(other -> copies(probe, other.getValue()) && !copies(other.getKey(), own));
        if (isReplica) {
            found.remove(probe);
            readOnly.put(probe, protocol);
        }
    }

    /** Returns why a service that takes no writes is not known to copy one that does. */
    private Optional<String> findPrimary(ServiceProbe probe) {
        Optional<StoreService> primary = found.values().stream()
                .filter(store -> store.ledger.store().protocol().equals(readOnly.get(probe)) && copies(probe, store))
                .findFirst();
        primary.ifPresent(store -> found.put(probe, replica(probe, store)));
        return primary.isPresent() ? Optional.empty() : Optional.of("it has no record of another service");
    }

    /** The allocation of a group that takes the writes of its peers, with its server's task. */
    Optional<Leader> leaderIn(Group group) {
        return found.values().stream()
                .filter(store -> store.probe.reaches(group))
                .flatMap(store -> store.leader(instances(store.probe), one -> targetsOf(store, one)).stream())
                .findFirst();
    }

    private List<Target> targetsOf(StoreService store, Instance instance) {
        return targets.listed(store.probe, () -> List.of(instance), requireNonNull(writePorts.get(store)))
                .get();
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
        return targets.listed(probe, () -> instances(probe), portOf(probe));
    }

    /** Returns the instances, without those of another job whose service has the same name. */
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
