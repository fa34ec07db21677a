package io.nonet.cluster.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.client.ClientException;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Waiting;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.internal.Repair;
import io.nonet.observe.internal.WaitNotice;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;

/**
 * Runs the steps and waits of a maintenance procedure on a running cluster, such as the replacement of a node. It records each on the
 * timeline, so that the report shows the procedure.
 */
public record Procedure(Cluster cluster, Machines machines, AgentSystems systems, Quorums quorums) {
    /** The time limit for steps that wait for no timer but those of gossip and elections. */
    public static final Duration LIMIT = Duration.ofMinutes(1);

    private static final int MOST_ATTEMPTS = 4;

    /** The errors of hashicorp/raft ({@code api.go}), and those of Consul and Nomad while they have no leader that is ready. */
    private static final Pattern LOST_LEADER =
            Pattern.compile("leadership lost|not the leader|leadership transfer in progress"
                    + "|No cluster leader|Not ready to serve consistent reads");

    public <T> T step(String description, Supplier<T> action) {
        return cluster.timeline().run(Step.started(description), action, e -> String.valueOf(e.getMessage()));
    }

    public void step(String description, Runnable action) {
        step(description, () -> {
            action.run();
            return true;
        });
    }

    /** A step that is a {@link Repair}, and so may be left out. */
    public void repair(String what, Runnable repair) {
        Repair.perform(cluster.timeline(), what, repair);
    }

    /** {@link #retry} for calls that are a {@link Repair}. */
    public void retryAsRepair(String what, Runnable calls) {
        repair(what, () -> repeat(what, calls));
    }

    public void warn(String text) {
        cluster.timeline().record(Step.warning(text));
    }

    /** Waits for a condition that needs no words besides those of the wait. */
    public void await(String what, BooleanSupplier holds) {
        step("wait until " + what, () -> require(what, holds));
    }

    /** Waits until there is no problem; see {@link #requireNone}. */
    public void awaitNone(String what, Supplier<Optional<String>> problem) {
        step("wait until " + what, () -> requireNone(what, problem));
    }

    /** Repeats calls until the agents accept them. */
    public void retry(String description, Runnable calls) {
        step(description, () -> repeat(description, calls));
    }

    private void repeat(String description, Runnable calls) {
        require("it is possible to " + description, () -> {
            calls.run();
            return true;
        });
    }

    /**
     * Runs a command of an agent that needs the leader and is safe to repeat, and runs it again if an election has cut it short. A leader
     * steps down when it has not heard from a majority for half a second, and a server that has just restarted may depose it.
     */
    public void despiteElections(AgentSystem system, Runnable command) {
        for (int attempt = 1; ; attempt++) {
            try {
                command.run();
                return;
            } catch (MachineException e) {
                if (attempt == MOST_ATTEMPTS
                        || !LOST_LEADER.matcher(String.valueOf(e.getMessage())).find()) {
                    throw e;
                }
            }
            warn(system.agent().title() + " lost its leader during that command, so it is run again.");
            step("wait until " + system.agent().title() + " has a leader", () -> leader(system));
        }
    }

    /**
     * Waits without a step.
     *
     * @throws NotReadyException at the {@link #LIMIT}, which is later with slower timers
     */
    public void require(String what, BooleanSupplier holds) {
        requireNone(what, () -> holds.getAsBoolean() ? Optional.empty() : Optional.of("it is not so"));
    }

    /** Waits for a condition that can tell what it sees instead, such as {@code 2 jobs run}. */
    public void requireNone(String what, Supplier<Optional<String>> instead) {
        Supplier<Optional<String>> problem = () -> look(instead).map(found -> "expected that " + what + ": " + found);
        if (problem.get().isEmpty()) {
            return;
        }
        Duration limit = usualLimit();
        lastProblem(limit, problem, () -> false).ifPresent(last -> {
            throw new NotReadyException(cluster.name(), limit, List.of(last));
        });
    }

    /** The {@link #LIMIT} for this host, and for the cluster's timers. */
    public Duration usualLimit() {
        return systems.withSlack(machines.all().get(0).hostSpeed().stretch(LIMIT));
    }

    /** Waits until there is no problem. Returns the last one at the limit, or once it is hopeless. A call that fails is a problem, too. */
    public Optional<String> lastProblem(
            Duration limit, Supplier<Optional<String>> problem, BooleanSupplier isHopeless) {
        AtomicReference<Optional<String>> last = new AtomicReference<>(Optional.of("the first look did not end"));
        WaitNotice notice = new WaitNotice(cluster.timeline(), limit);
        try {
            Waiting.await("cluster " + cluster.name()).atMost(limit).until(() -> {
                Optional<String> now = look(problem);
                // The limit interrupts a look that is under way, which then says nothing about the cluster.
                if (!Thread.currentThread().isInterrupted()) {
                    last.set(now);
                    now.ifPresent(notice::update);
                }
                return now.isEmpty() || isHopeless.getAsBoolean();
            });
        } catch (ConditionTimeoutException e) {
            // The last problem says more.
        } catch (TerminalFailureException e) {
            throw new TerminalFailureException(e.getMessage()
                    + requireNonNull(last.get()).map(seen -> ": " + seen).orElse(""));
        }
        return requireNonNull(last.get());
    }

    private Optional<String> look(Supplier<Optional<String>> problem) {
        try {
            return problem.get();
        } catch (ClientException | NoAgreedLeaderException e) {
            if (e instanceof ClientException call) {
                call.throwIfIncompleteAnswer();
            }
            return Optional.of(cluster.timeline().redaction().apply(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Waits for the server that leads.
     *
     * @throws EnvironmentUnusableException if no server leads within an election's time
     */
    public NodeSpec leader(AgentSystem system) {
        return findLeader(system)
                .orElseThrow(() -> new EnvironmentUnusableException(
                        system.agent().title() + " has no leader in cluster " + cluster.name() + ".",
                        "Heal the cluster, or recover its quorum: docs/operations.md says how."));
    }

    /** Empty if no server leads within an election's time; at once if the active faults leave no quorum. */
    public Optional<NodeSpec> findLeader(AgentSystem system) {
        if (quorums.lossByFaults(system).isPresent()) {
            return Optional.empty();
        }
        AtomicReference<Optional<NodeSpec>> leader = new AtomicReference<>(Optional.empty());
        lastProblem(
                system.timers().election().plusSeconds(2),
                () -> leader.updateAndGet(any -> system.selfDeclaredLeader()).isPresent()
                        ? Optional.empty()
                        : Optional.of(system.agent().title() + " has no leader"),
                () -> false);
        return requireNonNull(leader.get());
    }
}
