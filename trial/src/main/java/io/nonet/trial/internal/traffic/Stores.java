package io.nonet.trial.internal.traffic;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.discovery.Instance;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.relay.Dialer;
import io.nonet.trial.internal.jobs.TrialJobs;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.store.Ledger;
import io.nonet.trial.internal.store.RunningTask;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the databases and brokers among the services, and logs in to them. Only an allocation of the trial's own jobs can be one. */
final class Stores implements AutoCloseable {
    /** A server may take connections long before it takes logins. */
    private static final Duration TO_LOG_IN = Duration.ofSeconds(60);

    private final Cluster cluster;
    private final TrialJobs jobs;
    private final Targets targets;
    private final Function<ServiceProbe, Dialer> dialers;
    private final Map<Target, Forwarder> ways = new ConcurrentHashMap<>();
    /** The task behind each probe that was answered in a protocol. */
    private final Map<ServiceProbe, String> servers = new ConcurrentHashMap<>();
    /** By the ids of allocations. */
    private final Map<String, Boolean> isOwn = new ConcurrentHashMap<>();

    /** The clients of the services that take records. */
    final Map<ServiceProbe, WriteClient> found = new LinkedHashMap<>();
    /** Why the other servers that Nonet knows take none. */
    final Map<ServiceProbe, String> refused = new LinkedHashMap<>();

    Stores(Cluster cluster, TrialJobs jobs, Targets targets, Function<ServiceProbe, Dialer> dialers) {
        this.cluster = cluster;
        this.jobs = jobs;
        this.targets = targets;
        this.dialers = dialers;
    }

    /** Looks behind the ports of these probes, unless they are known to speak HTTP. */
    void find(Collection<ServiceProbe> probes, Duration timeout) {
        Map<ServiceProbe, String> silent = new LinkedHashMap<>();
        probes.stream()
                .filter(probe -> !probe.isRequest() || !probe.call().port().isEmpty())
                .filter(probe -> groups(probe)
                        .noneMatch(group -> jobs.of(group).substitutes.standIns()))
                .forEach(probe -> silent.put(probe, "no instance is listed"));
        if (silent.isEmpty()) {
            return;
        }
        new Waits(cluster.timeline()).until("Nonet knows which services are databases or brokers", TO_LOG_IN, () -> {
            for (ServiceProbe probe : List.copyOf(silent.keySet())) {
                tryToLogIn(probe, timeout).ifPresentOrElse(why -> silent.put(probe, why), () -> silent.remove(probe));
            }

            return silent.entrySet().stream()
                    .findFirst()
                    .map(one -> "service " + one.getKey().service() + ": " + one.getValue());
        });
        silent.forEach((probe, why) -> refused.put(
                probe,
                "its group runs a server that Nonet knows, but its port does not answer like one (" + why + ")"));
    }

    /** Whether a server in this task may be behind the port of a probe. */
    private boolean mayServe(Group group, String task, ServiceProbe probe) {
        List<String> publishers = group.block().tasks().stream()
                .filter(own -> own.publishedPorts()
                        .contains(probe.registrations().get(0).port()))
                .map(TaskBlock::name)
                .toList();
        // The other ports of a server, such as that of its metrics, will never answer.
        boolean isElsewhere = servers.entrySet().stream()
                .anyMatch(known -> known.getKey().reaches(group)
                        && known.getValue().equals(task)
                        && !known.getKey().equals(probe));
        return !isElsewhere && (publishers.isEmpty() || publishers.contains(task));
    }

    private Stream<Group> groups(ServiceProbe probe) {
        return jobs.groups().stream().filter(probe::reaches);
    }

    /** Returns why it cannot be told yet what a service is. */
    private Optional<String> tryToLogIn(ServiceProbe probe, Duration timeout) {
        Supplier<List<Target>> own = targets.listed(probe, () -> instances(probe), "");
        List<Target> listed = own.get();
        if (listed.isEmpty()) {
            return Optional.of("no instance is listed");
        }
        Function<Target, InetSocketAddress> way = target -> ways.computeIfAbsent(
                        target, any -> new Forwarder(dialers.apply(probe), () -> Optional.of(target)))
                .address();
        try {
            Ledger.open(() -> tasks(probe), way.apply(listed.get(0)), jobs.instances(probe.service()), timeout)
                    .ifPresent(ledger ->
                            take(probe, new WriteClient(ledger, way, own, cluster.timeline()::nanos), listed));
        } catch (Ledger.Refused e) {
            servers.put(probe, e.task());
            refused.put(probe, "it speaks " + e.protocol() + ", but " + e.getMessage());
        } catch (IOException e) {
            return Optional.ofNullable(e.getMessage());
        }
        return Optional.empty();
    }

    /** Clients ask each instance in turn, so a replica that takes no writes would fail them. */
    private void take(ServiceProbe probe, WriteClient client, List<Target> listed) {
        servers.put(probe, client.ledger.task());
        listed.stream()
                .skip(1)
                .flatMap(target -> client.write(target).stream())
                .findFirst()
                .ifPresentOrElse(
                        why -> refused.put(
                                probe,
                                "it speaks " + client.ledger.protocol() + ", but not every instance takes writes ("
                                        + why + ")"),
                        () -> found.put(probe, client));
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

    /** Those of the first instance that is listed. */
    private List<RunningTask> tasks(ServiceProbe probe) {
        Optional<String> id = instances(probe).stream().findFirst().map(Instance::allocation);
        return jobs.running().stream()
                .filter(allocation -> id.equals(Optional.of(allocation.id())))
                .flatMap(allocation -> groups(probe)
                        .filter(group -> group.has(allocation))
                        .flatMap(group -> RunningTask.of(cluster, group.block(), allocation).stream()
                                .filter(task -> mayServe(group, task.name(), probe))))
                .toList();
    }

    @Override
    public void close() {
        ways.values().forEach(Forwarder::close);
    }
}
