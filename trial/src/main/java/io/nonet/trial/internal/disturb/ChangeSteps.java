package io.nonet.trial.internal.disturb;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.NodeStub;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.NotReadyException;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Sighting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Takes an operator's steps until one fails, and keeps them as a runbook. It gives the cluster no help. Not thread-safe. */
final class ChangeSteps {
    /** For agents to register again, after which the state is whole. */
    private static final Duration TO_SETTLE = Duration.ofSeconds(15);

    final List<String> taken = new ArrayList<>();
    private final Stage stage;
    private final Rehearsal rehearsal;
    private Optional<Sighting.StepFailed> failure = Optional.empty();

    ChangeSteps(Stage stage, Rehearsal rehearsal) {
        this.stage = stage;
        this.rehearsal = rehearsal;
        stage.jobs.groups().forEach(stage.victims::hits);
    }

    /** Does nothing after a failure. */
    void take(String what, Supplier<Optional<String>> step) {
        if (failure.isEmpty()) {
            taken.add(what);
            failure = stage.story
                    .step(what, step)
                    .map(problem -> new Sighting.StepFailed(
                            taken.size(),
                            what,
                            stage.cluster.timeline().redaction().apply(problem)));
        }
    }

    Optional<Sighting.StepFailed> failure() {
        return failure;
    }

    /** Restarts an agent, and waits until the cluster has it back. */
    Optional<String> restart(NodeSpec node, Agent agent) {
        AgentSystem system = LeaderFaults.system(stage, agent);
        // With one server, each agent notices its restart.
        stage.cluster.topology().nodes().forEach(stage.victims::disturbs);
        try {
            stage.cluster.operations().forced(() -> system.restart(node));
        } catch (NotReadyException e) {
            return Optional.of(agent.title() + " does not come back. " + String.join("\n", e.problems()));
        }
        return awaitCluster().map(problem -> "The cluster does not get ready again: " + problem);
    }

    /** A driver that the change turns off is missed by no one but the jobs. */
    Optional<String> awaitCluster() {
        return stage.waits.until(
                "the cluster is ready",
                stage.cluster.readiness().withSlack(Waits.RECOVERY),
                () -> stage.cluster.readiness().despiteDrains().problems().stream()
                        .filter(problem -> !isOfRemovedDriver(problem))
                        .findFirst());
    }

    private boolean isOfRemovedDriver(String problem) {
        return rehearsal.today.nomadClients().stream().anyMatch(client -> rehearsal.today.drivers(client).stream()
                .anyMatch(driver -> !rehearsal
                                .next
                                .drivers(rehearsal.next.node(client.name()))
                                .contains(driver)
                        && problem.startsWith(client.name() + ": driver " + driver.label() + " ")));
    }

    List<NodeStub> ineligible() {
        return stage.cluster.nomad().nodes().current().stream()
                .filter(node -> !node.isDown() && !node.isEligible())
                .toList();
    }

    /** The steps that show what running tasks hide. */
    void checkAfterwards() {
        boolean hasBatchJobs =
                rehearsal.work.all().stream().anyMatch(job -> job.model().isBatch());
        take(
                "start every group anew" + (hasBatchJobs ? ", and run the batch jobs" : ""),
                () -> rehearsal.work.startAnew(stage));
        take(
                "compare " + Phrases.count(rehearsal.state.size(), "stored item") + " with those from before",
                this::compareState);
    }

    private Optional<String> compareState() {
        return stage.waits.until("the state is as it was", TO_SETTLE, () -> {
            try {
                List<String> found = rehearsal.state.differences();
                return found.stream()
                        .findFirst()
                        .map(first -> first
                                + (found.size() == 1
                                        ? "."
                                        : ". " + (found.size() - 1) + " more differ" + others(found) + "."));
            } catch (ClientException e) {
                return Optional.of("The state cannot be read: " + e.getMessage());
            }
        });
    }

    /** Without the further requests of the first one's policy. */
    private static String others(List<String> found) {
        List<String> things = found.stream()
                .map(one ->
                        one.replaceFirst("(: GET|, for | is gone| has another| cannot | is refused| allowed ).*", ""))
                .distinct()
                .skip(1)
                .toList();
        return Stream.of(things)
                .filter(some -> !some.isEmpty())
                .map(some -> ", among them " + Phrases.some(some))
                .findFirst()
                .orElse("");
    }
}
