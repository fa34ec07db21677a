package io.nonet.chaos.internal.schedule;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Fault;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.Injection;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.chaos.VacuousFaultException;
import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.chaos.internal.schedule.Schedule.Entry;
import io.nonet.chaos.internal.schedule.Schedule.Step;
import io.nonet.chaos.internal.schedule.ScheduleEvent.What;
import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.awaitility.core.TerminalFailureException;

/**
 * Runs schedules of faults on a cluster, like Jepsen's nemesis. It injects each fault at its time, verifies its effect, heals it at its
 * end and verifies that, too. Finally it waits until the cluster is ready again.
 *
 * <p>The steps run one after the other, and each takes a second or two. So the times of a schedule are the earliest times; the order
 * is kept. A fault that {@link Overlaps} excludes, or that the cluster does not support, is skipped and reported.
 *
 * <p>All faults are healed before {@link #run} returns, even after an exception, an interrupt or {@link #stop}.
 */
public final class Nemesis {
    private final Cluster cluster;
    private final Function<Fault, Injection> inject;
    private final Runnable healAll;
    private final Function<Duration, List<String>> awaitReady;
    private final CountDownLatch stopped = new CountDownLatch(1);
    /** The last injected fault is first. */
    private final Deque<Injection> active = new ArrayDeque<>();

    /** @param awaitReady waits up to this long until the cluster is ready; returns why it is not */
    Nemesis(
            Cluster cluster,
            Function<Fault, Injection> inject,
            Runnable healAll,
            Function<Duration, List<String>> awaitReady) {
        this.cluster = cluster;
        this.inject = inject;
        this.healAll = healAll;
        this.awaitReady = awaitReady;
    }

    /** A nemesis for this cluster, which may have been launched by another process. */
    public static Nemesis on(RunningCluster cluster) {
        Chaos chaos = new FaultInjector(cluster);
        return new Nemesis(cluster, chaos::inject, chaos::healAll, limit -> {
            try {
                cluster.readiness().check().heal(limit);
                return List.of();
            } catch (NotReadyException e) {
                return e.problems();
            }
        });
    }

    /**
     * Runs a schedule. Do not inject other faults meanwhile, because all faults are healed at the end.
     *
     * @param readyLimit how long the cluster may take to become ready again after all faults are healed
     */
    public ScheduleResult run(Schedule schedule, Duration readyLimit, Consumer<ScheduleEvent> listener) {
        return new Run(schedule, listener).run(readyLimit);
    }

    /**
     * Stops the current run and heals all faults; this nemesis cannot inject any more after that. Called from another thread, such as a
     * shutdown hook.
     *
     * @return what could not be healed or verified; empty if there is no problem
     */
    public List<String> stop() {
        stopped.countDown();
        return healEverything();
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Heals the active faults, the last one first, then everything else; returns what failed. */
    private List<String> healEverything() {
        List<String> problems = new ArrayList<>();
        synchronized (active) {
            for (Injection fault : active) {
                attempt(fault.id(), problems, () -> {
                    fault.heal();
                    fault.awaitHealed();
                });
            }
            active.clear();
            attempt("all faults", problems, healAll);
        }
        return problems;
    }

    /** Notes a failure, so that the other faults are healed too. */
    private static void attempt(String what, List<String> problems, Runnable healing) {
        try {
            healing.run();
        } catch (RuntimeException e) {
            problems.add(what + ": " + e.getMessage());
        }
    }

    /** One run of a schedule, on one thread. */
    private final class Run {
        private final Schedule schedule;
        private final Consumer<ScheduleEvent> listener;
        private final Overlaps overlaps = new Overlaps(cluster.topology());
        private final long start = cluster.timeline().nanos();
        private final List<ScheduleEvent> events = new ArrayList<>();
        private final Map<Entry, Injection> injected = new LinkedHashMap<>();
        private boolean interrupted;

        Run(Schedule schedule, Consumer<ScheduleEvent> listener) {
            this.schedule = schedule;
            this.listener = listener;
        }

        ScheduleResult run(Duration readyLimit) {
            try {
                runSteps();
            } catch (InterruptedException | TerminalFailureException e) {
                // The second is that of an interrupted wait.
                interrupted = true;
            } catch (Throwable e) {
                heal().forEach(problem -> e.addSuppressed(new IllegalStateException(problem)));
                throw e;
            }
            List<String> leftovers = heal();
            long healed = cluster.timeline().nanos();
            boolean ended = interrupted || isStopped();
            List<String> unready =
                    ended ? List.of("not checked, because the run was interrupted") : awaitReady.apply(readyLimit);
            Duration recovery = cluster.timeline().since(healed);
            return new ScheduleResult(schedule, events, leftovers, unready, recovery, ended);
        }

        /** Clears the interrupt of this thread until everything is healed, because an interrupted thread cannot heal. */
        private List<String> heal() {
            interrupted |= Thread.interrupted();
            try {
                return healEverything();
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        private void runSteps() throws InterruptedException {
            for (Step step : schedule.steps()) {
                if (stopped.await(step.at().toNanos() - elapsed().toNanos(), TimeUnit.NANOSECONDS)) {
                    return;
                }
                if (step.begins()) {
                    begin(step.entry());
                } else {
                    end(step.entry());
                }
            }
        }

        private void begin(Entry entry) {
            Optional<String> problem = overlaps.problem(List.copyOf(injected.keySet()), entry);
            if (problem.isPresent()) {
                report(entry, Optional.empty(), What.NOT_INJECTED, problem.get());
                return;
            }
            try {
                Injection fault;
                synchronized (active) {
                    if (isStopped()) {
                        return;
                    }
                    fault = inject.apply(entry.fault());
                    active.push(fault);
                }
                injected.put(entry, fault);
                report(entry, Optional.of(fault.id()), What.INJECTED, "injected");
                prove(entry, fault, What.PROVED, What.VACUOUS, fault::awaitEffect);
            } catch (FaultException | UnsupportedFaultException | TopologyException | MachineException e) {
                report(entry, Optional.empty(), What.NOT_INJECTED, String.valueOf(e.getMessage()));
            }
        }

        private void end(Entry entry) {
            Injection fault = injected.remove(entry);
            if (fault != null) {
                prove(entry, fault, What.HEALED, What.NOT_HEALED, () -> {
                    fault.heal();
                    synchronized (active) {
                        active.remove(fault);
                    }
                    return fault.awaitHealed();
                });
                try {
                    fault.requireMetTraffic();
                } catch (VacuousFaultException e) {
                    report(entry, Optional.of(fault.id()), What.VACUOUS, String.valueOf(e.getMessage()));
                }
            }
        }

        /** Reports the proof as a success, or its exception as a failure. */
        private void prove(Entry entry, Injection fault, What success, What failure, Supplier<String> proof) {
            Optional<String> id = Optional.of(fault.id());
            try {
                report(entry, id, success, proof.get());
            } catch (FaultException | MachineException | ClientException e) {
                report(entry, id, failure, String.valueOf(e.getMessage()));
            }
        }

        private void report(Entry entry, Optional<String> id, What what, String words) {
            ScheduleEvent event = new ScheduleEvent(elapsed(), entry, id, what, words);
            events.add(event);
            listener.accept(event);
        }

        private Duration elapsed() {
            return cluster.timeline().since(start);
        }
    }
}
