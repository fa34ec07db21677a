package io.nonet.chaos;

import io.nonet.cluster.internal.Parallel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Several injected faults whose effects are verified together, and which are healed together. Each method does for all what that of
 * {@link Injection} does for one. If it fails for one, it still handles the others, and then throws. Thread-safe.
 *
 * @param each injections into one cluster
 */
public record Injections(List<Injection> each) implements AutoCloseable {
    public Injections {
        each = List.copyOf(each);
    }

    /** Returns the proofs, in the order of the faults. */
    public Map<Injection, String> awaitEffect() {
        return prove(Injection::awaitEffect);
    }

    public void heal() {
        List<Injection> left =
                each.stream().filter(injection -> !injection.isHealed()).toList();
        if (!left.isEmpty()) {
            left.get(0)
                    .injector
                    .journal
                    .lockedFor(left.stream().map(Injection::fault).toList(), () -> {
                        forEach(Injection::healUnderLock);
                        return this;
                    });
        }
    }

    /** Returns the proofs, in the order of the faults. */
    public Map<Injection, String> awaitHealed() {
        return prove(Injection::awaitHealed);
    }

    @Override
    public void close() {
        heal();
        if (!each.isEmpty()
                && each.get(0).injector.active().isEmpty()
                && !Thread.currentThread().isInterrupted()) {
            forEach(Injection::awaitUsable);
        }
    }

    private Map<Injection, String> prove(Function<Injection, String> proof) {
        Map<Injection, String> proofs = new ConcurrentHashMap<>();
        forEach(injection -> proofs.put(injection, proof.apply(injection)));
        Map<Injection, String> inOrder = new LinkedHashMap<>();
        each.forEach(injection -> inOrder.put(injection, proofs.get(injection)));
        return inOrder;
    }

    /** Works on all agents and machines at the same time. Faults of traffic follow one by one, since they share rules and probes. */
    void forEach(Consumer<Injection> step) {
        List<RuntimeException> failures = new CopyOnWriteArrayList<>();
        Consumer<Injection> attempt = injection -> {
            try {
                step.accept(injection);
            } catch (RuntimeException e) {
                failures.add(e);
            }
        };
        Map<List<String>, List<Injection>> byTarget = new LinkedHashMap<>();
        List<Injection> ofTraffic = new ArrayList<>();
        for (Injection injection : each) {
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
}
