package io.nonet.operator.internal;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.CpuStarvationFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.Injection;
import io.nonet.chaos.Injections;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.ServiceControl;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.core.TerminalFailureException;

/** Injects faults for the {@code Operator}, verifies their effect, and keeps them in place for the requested time. */
record Faults(Session session) {
    private static final Duration POLL = Duration.ofMillis(500);

    Injections inject(List<? extends Fault> faults) {
        // Before the first, so that a wrong one leaves none behind.
        faults.forEach(fault -> fault.check(cluster().topology()));
        if (session.faultTime().isPresent()) {
            return injectFor(session.faultTime().get(), faults);
        }
        Injections injected = putInPlace(faults);
        if (session.waits()) {
            confirm(injected);
        }
        return injected;
    }

    private Injections injectFor(Duration time, List<? extends Fault> faults) {
        Map<Agent, String> leaders = leaders();
        Injections injected = putInPlace(faults);
        try {
            confirm(injected);
            hold(leaders, time);
        } catch (RuntimeException | Error e) {
            try {
                end(injected);
            } catch (RuntimeException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
        end(injected);
        session.awaitReady(injected.each().getLast().id() + "  ");
        injected.each().forEach(Injection::requireMetTraffic);
        return injected;
    }

    private Injections putInPlace(List<? extends Fault> faults) {
        return session.caller().indivisibly(() -> {
            Injections injected = session.injector().injectAll(faults);
            session.caller().injected(injected);
            return injected;
        });
    }

    private void confirm(Injections injected) {
        injected.each().forEach(one -> result(one.id() + "  " + one.fault().description() + ": injected"));
        injected.awaitEffect().forEach((one, proof) -> result(one.id() + "  confirmed: " + proof));
    }

    /** Another process may have stopped or removed the cluster meanwhile. Then no machine is up, and not only because of faults. */
    private void end(Injections injected) {
        int all = cluster().machines().all().size();
        long powerCuts = session.injector().active().stream()
                .filter(active -> active.fault() instanceof MachineFault)
                .count();
        if (powerCuts < all && cluster().machines().allOff().size() == all) {
            throw new EnvironmentUnusableException(
                    "Cluster " + cluster().name() + " was stopped or removed during fault "
                            + injected.each().get(0).id() + ".",
                    "If it was stopped, nonet start" + session.nameOption() + " heals all faults.");
        }
        new Healing(session).heal(injected.each());
    }

    void hold(Duration time) {
        hold(leaders(), time);
    }

    private void hold(Map<Agent, String> known, Duration time) {
        long start = cluster().timeline().nanos();
        while (cluster().timeline().since(start).compareTo(time) < 0) {
            leaders().forEach((agent, leader) -> {
                if (!leader.equals(known.put(agent, leader))) {
                    session.listener()
                            .note("  " + leader + " leads " + agent.title() + " after "
                                    + MessageText.seconds(cluster().timeline().since(start)));
                }
            });
            Duration left = time.minus(cluster().timeline().since(start));
            LockSupport.parkNanos(this, Math.min(POLL.toNanos(), left.toNanos()));
            if (Thread.currentThread().isInterrupted()) {
                throw new TerminalFailureException("interrupted while holding for " + MessageText.duration(time));
            }
        }
    }

    /** The leaders that most servers follow, by name. Consul or Nomad is missing if this host does not find its leader. */
    private Map<Agent, String> leaders() {
        Map<Agent, String> leaders = new LinkedHashMap<>();
        for (AgentSystem system : cluster().systems().all()) {
            try {
                leaders.put(system.agent(), system.majorityLeader().name());
            } catch (NoAgreedLeaderException e) {
                // There may still be a leader: a fault can cut off this host, too.
            }
        }
        return leaders;
    }

    void restart(List<String> words) {
        Topology topology = cluster().topology();
        List<Fault> restarts = AgentFaults.of(
                cluster(),
                cluster().directory(),
                cluster().systems(),
                cluster().procedure(),
                words,
                AgentFaults::restart);
        restarts.forEach(restart -> restart.check(topology));
        long servers = restarts.stream()
                .filter(restart -> !AgentFaults.isOnlyClient(nodeOf(restart)))
                .count();
        // Whoever names only a datacenter has not asked for the loss of a quorum.
        if (servers > 1
                && String.join(",", NodeWords.of(words, topology).nodes()).matches("datacenter:[^,]*")) {
            restarts.forEach(restart -> restartTogether(List.of(restart)));
        } else {
            restartTogether(restarts);
        }
    }

    private NodeSpec nodeOf(Fault restart) {
        return cluster()
                .topology()
                .node(restart instanceof ProcessFault process ? process.node() : ((MachineFault) restart).node());
    }

    private void restartTogether(List<Fault> restarts) {
        Map<NodeSpec, List<Service>> services = new LinkedHashMap<>();
        for (Fault restart : restarts) {
            services.computeIfAbsent(nodeOf(restart), node -> new ArrayList<>())
                    .addAll(
                            restart instanceof ProcessFault process
                                    ? List.of(process.service())
                                    : List.of(Service.values()));
        }
        session.perhapsForced(() -> cluster().operations().restarting(services, () -> {
            try (Injections injected = putInPlace(restarts)) {
                Map<Injection, String> proofs = injected.awaitEffect();
                session.indivisibly(() -> {
                    proofs.forEach(this::tell);
                    injected.heal();
                });
                injected.awaitHealed().forEach((one, proof) -> {
                    if (!proofs.getOrDefault(one, "").endsWith(proof)) {
                        tell(one, proof);
                    }
                });
            }
        }));
    }

    private void tell(Injection injection, String proof) {
        result(String.join(", ", injection.fault().targets()) + ": " + proof);
    }

    void resume(List<String> words) {
        List<ProcessFault> pauses = AgentFaults.of(
                cluster(),
                cluster().directory(),
                cluster().systems(),
                cluster().procedure(),
                words,
                AgentFaults::pause);
        pauses.forEach(this::requireService);
        List<ActiveFault> active = session.injector().active();
        new Healing(session)
                .healIds(active.stream()
                        .filter(fault -> pauses.contains(fault.fault()))
                        .map(ActiveFault::id)
                        .toList());
        Parallel.forEach(
                pauses.stream()
                        .filter(pause ->
                                active.stream().noneMatch(fault -> fault.fault().equals(pause)))
                        .toList(),
                this::resumeWithoutFault);
        for (ActiveFault left : session.injector().active()) {
            if (left.fault() instanceof ProcessFault other && other.action() == ProcessFault.Action.PAUSE) {
                session.listener()
                        .note("Still paused: " + other.targets().get(0) + ". Resume it by its name, or heal "
                                + left.id() + ".");
            }
        }
    }

    private void requireService(ProcessFault pause) {
        Topology topology = cluster().topology();
        List<String> own = Service.of(topology, topology.node(pause.node())).stream()
                .filter(one -> one != Service.LINK)
                .map(Service::label)
                .toList();
        if (!own.contains(pause.service().label())) {
            throw new TopologyException(
                    "service of " + pause.node(),
                    String.join(", ", own),
                    pause.service().label());
        }
    }

    private void resumeWithoutFault(ProcessFault pause) {
        String target = pause.targets().get(0);
        Optional<ActiveFault> starvation = session.injector().active().stream()
                .filter(fault -> fault.fault() instanceof CpuStarvationFault starved
                        && starved.targets().equals(pause.targets()))
                .findFirst();
        ServiceControl services = cluster().machines().of(pause.node()).services();
        if (starvation.isPresent()) {
            session.listener()
                    .note(target + " is not paused, but starved; heal "
                            + starvation.get().id() + ".");
        } else if (services.isPaused(pause.service())) {
            // Somebody paused it by hand, or a test did whose record of faults is gone.
            services.resume(pause.service());
            result(target + ": resumed; it was paused, but not by a known fault");
        } else {
            session.listener().note(target + " is not paused; nothing to resume.");
        }
    }

    private RunningCluster cluster() {
        return session.cluster();
    }

    private void result(String line) {
        session.listener().result(line);
    }
}
