package io.nonet.chaos.internal.fault;

import io.nonet.chaos.Injection;
import io.nonet.chaos.Injections;
import io.nonet.chaos.NodeFault;
import io.nonet.cluster.internal.Parallel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/** Works on several injections into one cluster. Thread-safe. */
public record InjectionGroup(List<FaultInjection> all) implements Injections {
    public InjectionGroup {
        all = List.copyOf(all);
    }

    @Override
    public Map<Injection, String> awaitEffect() {
        return prove(FaultInjection::awaitEffect);
    }

    @Override
    public void heal() {
        List<FaultInjection> left =
                all.stream().filter(injection -> !injection.isHealed()).toList();
        if (!left.isEmpty()) {
            left.get(0)
                    .journal
                    .lockedFor(left.stream().map(FaultInjection::fault).toList(), () -> {
                        forEach(FaultInjection::healUnderLock);
                        return this;
                    });
        }
    }

    @Override
    public Map<Injection, String> awaitHealed() {
        return prove(FaultInjection::awaitHealed);
    }

    @Override
    public void close() {
        heal();
        if (!all.isEmpty()
                && all.get(0).journal.read().isEmpty()
                && !Thread.currentThread().isInterrupted()) {
            forEach(FaultInjection::awaitUsable);
        }
    }

    private Map<Injection, String> prove(Function<FaultInjection, String> proof) {
        Map<Injection, String> proofs = new ConcurrentHashMap<>();
        forEach(injection -> proofs.put(injection, proof.apply(injection)));
        Map<Injection, String> inOrder = new LinkedHashMap<>();
        all.forEach(injection -> inOrder.put(injection, proofs.get(injection)));
        return inOrder;
    }

    /** Works on all agents and machines at the same time. Faults of traffic follow one by one, since they share rules and probes. */
    void forEach(Consumer<FaultInjection> step) {
        List<RuntimeException> failures = new CopyOnWriteArrayList<>();
        Consumer<FaultInjection> attempt = injection -> {
            try {
                step.accept(injection);
            } catch (RuntimeException e) {
                failures.add(e);
            }
        };
        Map<List<String>, List<FaultInjection>> byTarget = new LinkedHashMap<>();
        List<FaultInjection> ofTraffic = new ArrayList<>();
        for (FaultInjection injection : all) {
            if (injection.fault() instanceof NodeFault fault) {
                byTarget.computeIfAbsent(fault.targets(), target -> new ArrayList<>())
                        .add(injection);
            } else {
                ofTraffic.add(injection);
            }
        }
        Parallel.forEach(List.copyOf(byTarget.values()), ofTarget -> ofTarget.forEach(attempt));
        ofTraffic.forEach(attempt);
        if (!failures.isEmpty()) {
            failures.stream().skip(1).forEach(failures.get(0)::addSuppressed);
            throw failures.get(0);
        }
    }

    @Override
    public List<Injection> each() {
        return List.copyOf(all);
    }

    /**
     * Treats several injections as one.
     *
     * @param injections into one cluster
     */
    public static Injections of(List<Injection> injections) {
        return new InjectionGroup(
                injections.stream().map(FaultInjection.class::cast).toList());
    }
}
