package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.ReadinessCheck;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.trial.internal.change.KeptOnDisk;
import io.nonet.trial.internal.change.Suspects;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.rollout.AgentRollout;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs the steps of a rehearsed change as an operator would, until one fails, and records them as a runbook. It makes no repairs of its
 * own. Not thread-safe.
 */
final class ChangeSteps {
    static final String LOOK_UP = "look up the jobs' services on each client";

    /** The time allowed for agents to register again, after which the state is whole. */
    private static final Duration TO_SETTLE = Duration.ofSeconds(15);

    /** The time allowed for the jobs to work again by themselves. It covers the default delay of a restart. */
    private static final Duration TO_RECOVER = Duration.ofSeconds(30);

    final List<String> taken = new ArrayList<>();
    private final RoundContext context;
    private final Rehearsal rehearsal;
    private Optional<JobObservation.StepFailed> failure = Optional.empty();

    ChangeSteps(RoundContext context, Rehearsal rehearsal) {
        this.context = context;
        this.rehearsal = rehearsal;
        context.jobs.groups().forEach(context.victims::hits);
    }

    /** Does nothing after a failure. */
    void take(String what, Supplier<Optional<String>> step) {
        if (failure.isEmpty()) {
            taken.add(what);
            failure = context.story
                    .step(what, step)
                    .map(problem -> new JobObservation.StepFailed(
                            taken.size(),
                            what,
                            context.cluster.timeline().redaction().apply(problem)));
        }
    }

    /** Runs a step that fails only by an exception. */
    void run(String what, Runnable step) {
        take(what, () -> {
            step.run();
            return Optional.empty();
        });
    }

    /** Makes it part of the result that the operator must do more than restart the agents. Safe to repeat. */
    void needs(String instruction) {
        context.notes.saw(context.jobs.all.getFirst(), new JobObservation.FurtherStep(instruction));
    }

    Optional<JobObservation.StepFailed> failure() {
        return failure;
    }

    /**
     * Restarts an agent, and waits until the cluster has it back. What the change cannot have caused gets a second restart.
     *
     * @param areServersMixed whether another of its servers is restarted next, so that only the servers must work
     * @throws InconclusiveException if that does not help
     */
    Optional<String> restart(NodeSpec node, Agent agent, boolean areServersMixed) {
        Optional<String> problem = restartOnce(node, agent, areServersMixed);
        if (problem.filter(this::isUnrelated).isPresent()) {
            needs("restart an agent a second time if the others lose it, as they did with " + agent.title() + " on "
                    + node.name());
            problem = context.story.step(
                    "restart it once more, since the change does not explain this: " + problem.get(),
                    () -> restartOnce(node, agent, areServersMixed));
        }
        if (problem.isPresent() && node.is(agent.servers())) {
            context.cluster.clients().askServersOtherThan(node);
        }
        if (problem.filter(this::isUnrelated).isPresent()) {
            throw new InconclusiveException(problem.get() + ". The change does not explain that.");
        }
        return problem;
    }

    /**
     * Restarts an agent on the way back, before others. The cluster gets some time, but need not work until all are back.
     *
     * @param isBroken whether the change has failed, so that the agent's checks may not pass either
     */
    Optional<String> restartBeforeOthers(NodeSpec node, Agent agent, boolean isBroken) {
        AgentSystem system = LeaderFaults.system(context, agent);
        Optional<String> problem = comesBack(agent, () -> {
            if (isBroken) {
                rehearsal.agents.restart(node, agent);
            } else {
                context.cluster.restarts().restart(system, node);
            }
        });
        if (problem.isEmpty() && node.is(agent.servers())) {
            var unusedIfMixed = context.waits.until(
                    "the servers have their votes",
                    TO_SETTLE,
                    () -> context.cluster.readiness().check().problemsOfServers(system).stream()
                            .findFirst());
        }
        return problem;
    }

    private Optional<String> comesBack(Agent agent, Runnable restart) {
        // With one server, each agent notices its restart.
        context.cluster.topology().nodes().forEach(context.victims::disturbs);
        try {
            context.cluster.operations().forced(restart);
            return Optional.empty();
        } catch (NotReadyException e) {
            return Optional.of(agent.title() + " does not come back. " + String.join("\n", e.problems()));
        }
    }

    private boolean isUnrelated(String problem) {
        return Suspects.isUnrelated(problem, rehearsal.made());
    }

    private Optional<String> restartOnce(NodeSpec node, Agent agent, boolean areServersMixed) {
        AgentSystem system = LeaderFaults.system(context, agent);
        Optional<String> id = clientId(node, agent);
        Optional<String> notBack =
                comesBack(agent, () -> context.cluster.restarts().restart(system, node));
        if (notBack.isPresent()) {
            return notBack;
        }
        ReadinessCheck readiness = context.cluster.readiness().check().despiteDrains();
        Supplier<Optional<String>> lostState = () -> areServersMixed ? Optional.empty() : lostState(node, agent, id);
        Optional<String> problem = context.waits.until("the cluster is ready", toComeBack(system), () -> {
            if (node.is(agent.servers())) {
                rehearsal.agents.createTokens(system);
            }
            return (areServersMixed ? readiness.problemsOfServers(system) : readiness.problems())
                    .stream()
                            .filter(one -> !isOfRemovedDriver(one))
                            .findFirst()
                            .filter(any -> lostState.get().isEmpty());
        });
        if (node.is(agent.servers())) {
            rehearsal.agents.createTokens(system);
        }
        return lostState
                .get()
                .or(() -> problem.map(words -> "The cluster does not get ready again: "
                        + words.replaceFirst("\\. (If this lasts,|Wait until|Run) .*", "")));
    }

    /** Gossip calls a lost member again, there may be an election, and a server waits for its vote. */
    private Duration toComeBack(AgentSystem system) {
        AgentTimers timers = system.timers();
        return context.cluster
                .machines()
                .of(system.servers().get(0))
                .hostSpeed()
                .stretch(AgentTimers.RECONNECT_INTERVAL.plus(timers.election()).plus(timers.stabilization()));
    }

    private Optional<String> clientId(NodeSpec node, Agent agent) {
        return Optional.of(node)
                .filter(any -> agent == Agent.NOMAD && node.is(Role.NOMAD_CLIENT))
                .flatMap(rehearsal.state::clientId);
    }

    /** @param id that of a Nomad client before its restart */
    private Optional<String> lostState(NodeSpec node, Agent agent, Optional<String> id) {
        String unlessMoved = " If you move the data with the setting, that was not rehearsed.";
        if (node.is(agent.servers()) && rehearsal.state.isEmptied(agent)) {
            return Optional.of(agent.title() + "'s servers start without their state: all that they had stored is gone."
                    + unlessMoved);
        }
        return clientId(node, agent)
                .filter(now -> id.isPresent() && !now.equals(id.get()))
                .map(any -> node.name()
                        + " starts without its state. It registers as a new client, and nobody stops the tasks of the old one."
                        + unlessMoved);
    }

    /** A driver that the change turns off is missed by no one but the jobs. */
    private boolean isOfRemovedDriver(String problem) {
        return rehearsal.today.topology().nomadClients().stream()
                .anyMatch(client -> rehearsal.today.topology().drivers(client).stream()
                        .anyMatch(driver -> !rehearsal
                                        .next
                                        .topology()
                                        .drivers(rehearsal.next.topology().node(client.name()))
                                        .contains(driver)
                                && problem.startsWith(client.name() + ": driver " + driver.label() + " ")));
    }

    List<NodeStub> ineligible() {
        return context.cluster.nomad().nodes().current().stream()
                .filter(node -> !node.isDown() && !node.isEligible())
                .toList();
    }

    /** It is a step of the runbook, and not a hidden repair. An agent that does not come back may leave nobody to ask. */
    void makeEligible() {
        if (failure.isPresent()
                || !context.cluster
                        .readiness()
                        .check()
                        .despiteDrains()
                        .problems()
                        .isEmpty()) {
            return;
        }
        for (NodeStub client : ineligible()) {
            needs("make each client eligible after its restart, with nomad node eligibility -enable");
            run(
                    "make " + client.name() + " eligible",
                    () -> context.cluster.nomad().nodes().stopDrain(client.id(), true));
        }
    }

    /** Deletes the keyrings of an agent that is to lose its gossip key. It would go on with the key in them. */
    void deleteKeyrings(NodeSpec node, Agent agent) {
        if (context.cluster
                .shell(node)
                .attempt("rm " + AgentRollout.keyrings(agent))
                .succeeded()) {
            needs("delete " + KeptOnDisk.keyrings(agent) + " before its restart");
        }
    }

    /** Waits until the instances that run are healthy, which new ones would hide. Returns what they lack. */
    Optional<String> whyUnhealthy(Duration limit) {
        return context.waits.until(
                "the jobs are healthy as they are",
                context.limits.extend(limit),
                () -> context.jobs.all.stream()
                        .flatMap(
                                job -> job
                                        .shortcomings()
                                        .map(("Job " + job.id() + " does not get healthy again: ")::concat)
                                        .stream())
                        .findFirst());
    }

    /** Whether the jobs soon work again without being started anew. */
    boolean recovers() {
        return whyUnhealthy(TO_RECOVER).isEmpty() && failingRequests().isEmpty();
    }

    /** Waits until requests succeed, and returns the probes whose requests do not. */
    Map<ServiceProbe, String> failingRequests() {
        return context.setup.awaitRequests("requests succeed again", context.limits.extend(TO_RECOVER), context.begin);
    }

    /** Each lookup that has worked without the change must work again. */
    void lookUp() {
        if (!rehearsal.lookups.isEmpty()) {
            take(
                    LOOK_UP,
                    () -> context.waits.until("the lookups work as before", TO_RECOVER, rehearsal.lookups::failure));
        }
    }

    /** It shows what running tasks hide. */
    void startAnew() {
        boolean hasBatchJobs =
                rehearsal.work.all().stream().anyMatch(job -> job.model().isBatch());
        take(
                "start every group anew" + (hasBatchJobs ? ", and run the batch jobs" : ""),
                () -> rehearsal.work.startAnew(context));
    }

    void compareState() {
        take(
                "compare " + MessageText.count(rehearsal.state.size(), "stored item") + " with those from before",
                () -> context.waits
                        .until("the state is as it was", TO_SETTLE, this::differences)
                        .flatMap(found -> found.startsWith("Consul's service ")
                                ? context.waits.until(
                                        "the agents have registered their services",
                                        AgentTimers.FULL_SYNC,
                                        this::differences)
                                : Optional.of(found)));
    }

    private Optional<String> differences() {
        List<String> found = rehearsal.state.differences();
        return found.stream()
                .findFirst()
                .map(first -> first
                        + (found.size() == 1 ? "." : ". " + (found.size() - 1) + " more differ" + others(found) + "."));
    }

    /** Without the further requests of the first one's policy. */
    private static String others(List<String> found) {
        List<String> things = found.stream()
                .map(one -> one.replaceFirst(
                        "(: (GET|P)|, for |, written again|, read by| is gone| has another| cannot | is refused| allowed ).*",
                        ""))
                .distinct()
                .skip(1)
                .toList();
        return things.isEmpty() ? "" : ", among them " + Phrases.some(things);
    }
}
