package io.nonet.trial.internal.disturb;

import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Snapshots;
import io.nonet.cluster.internal.TemporaryFolder;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.prepare.AdaptedJob;
import io.nonet.junit.Story;
import io.nonet.operator.Operator;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.change.AgentErrors;
import io.nonet.trial.internal.change.FailingTime;
import io.nonet.trial.internal.change.Lookups;
import io.nonet.trial.internal.change.PlannedChange;
import io.nonet.trial.internal.change.StoredState;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.rollout.AgentDifference;
import io.nonet.trial.internal.rollout.AgentRollout;
import io.nonet.trial.internal.rollout.VerbatimFiles;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.ServiceProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state that the three rounds of {@code nonet rehearse} share: the restarts without the change, the rollout of the change, and its
 * rollback. Not thread-safe.
 */
public final class Rehearsal implements AutoCloseable {
    final PlannedChange change;
    final VerbatimFiles today;
    final VerbatimFiles next;
    final AgentRollout agents;
    final AgentErrors errors;
    final StoredState state;
    final SchedulingProbe work;
    /** The agents that have got the change, in that order. */
    final List<Changed> changed = new ArrayList<>();

    /** The findings that each job has without any change, by its id. */
    Map<String, List<String>> failedBefore = Map.of();

    /** Whether the jobs work again after the restarts without the change, before they are started anew. */
    boolean recoversByItself;

    /** The requests that have failed in the round without the change. */
    Map<ServiceProbe, FailingTime> usualFailures = Map.of();

    /** The lookups of the jobs' services that work without the change. */
    Lookups lookups = new Lookups(List.of());

    /** The step of the change that has failed. */
    Optional<JobObservation.StepFailed> failure = Optional.empty();

    Optional<JobObservation.StepFailed> failureOfWayBack = Optional.empty();

    private final List<AgentDifference> made;
    private final Story story;
    private Optional<TemporaryFolder> backup = Optional.empty();

    /** @param nanos when, on the timeline */
    record Changed(NodeSpec node, Agent agent, long nanos) {}

    /**
     * Gives a new cluster the state to begin with.
     *
     * @param jobs all of the trial, also batch jobs
     */
    public Rehearsal(RunningCluster cluster, PlannedChange change, List<AdaptedJob> jobs) {
        this.change = change;
        this.made = change.agents().differences().stream()
                .filter(AgentDifference::isRehearsed)
                .toList();
        List<VerbatimFiles> files = change.agents().filesOn(cluster.topology());
        this.today = files.get(0);
        this.next = files.get(1);
        this.agents = new AgentRollout(cluster);
        this.errors = new AgentErrors(cluster, cluster.machines(), cluster.systems());
        this.story = new Story(cluster.timeline());
        this.work = new SchedulingProbe(cluster, next.topology(), jobs);
        this.state = new StoredState(
                cluster,
                cluster.machines(),
                jobs.stream().map(job -> job.spec().id()).collect(Collectors.toSet()));
        try {
            agents.begin(today);
        } catch (NotReadyException e) {
            throw new InconclusiveException(
                    "The cluster does not work with today's files, so the change was not rehearsed: "
                            + String.join("\n", e.problems()));
        }
        change.snapshot()
                .ifPresent(folder -> story.step(
                        "restore the snapshot",
                        () -> Operator.on(cluster).restoreSnapshot(Snapshots.ForeignJobs.STOPPED, folder)));
    }

    /** Call it before the jobs start. */
    public void rememberState() {
        story.step("read what the cluster has stored", state::remember);
    }

    /** Notes for each job what does not count against the change. */
    void noteWhatFailsAnyway(RoundContext context) {
        context.jobs.all.forEach(job ->
                context.notes.saw(job, new JobObservation.FailsAnyway(failedBefore.getOrDefault(job.id(), List.of()))));
    }

    /** Why the change is not safe, if a step has shown that. It stands even if the cluster then cannot be asked about the jobs. */
    public Optional<String> failure() {
        return failure.map(JobObservation.StepFailed::words);
    }

    /** Returns why the rollback is not safe, if a step has shown that. */
    public Optional<String> failureOfWayBack() {
        return failureOfWayBack.map(JobObservation.StepFailed::words);
    }

    /** The differences that the cluster gets. */
    List<AgentDifference> made() {
        return made;
    }

    /** The differences that these agents have got, in their order. */
    List<AgentDifference> madeOn(List<Changed> some) {
        return some.stream()
                .flatMap(one -> change.agents().differences(today.topology(), one.node(), one.agent()).stream())
                .filter(AgentDifference::isRehearsed)
                .distinct()
                .toList();
    }

    /**
     * Whether Nomad gets its first token together with a change of Consul's ACLs. Consul syncs a service with the token that has registered it, or
     * else with the default one, which may only read even where all else is allowed.
     */
    boolean needsNomadFirst() {
        return !today.givesNomadAToken()
                && next.givesNomadAToken()
                && made.stream()
                        .anyMatch(
                                one -> one.agent() == Agent.CONSUL && one.key().startsWith("acl"));
    }

    /** Whether Nomad's servers may not pass calls on to each other while only some have the change. */
    boolean changesAccess() {
        return made.stream()
                .anyMatch(one -> one.agent() == Agent.NOMAD && one.key().matches("(tls|ports)\\..*|acl\\.enabled"));
    }

    boolean isUpgrade() {
        return today.topology().agents().stream().anyMatch(change.agents()::changesVersion);
    }

    /** Where the snapshot from before the change is. */
    Path backup() {
        try {
            backup = Optional.of(backup.isPresent() ? backup.get() : new TemporaryFolder("nonet-rehearsal"));
        } catch (IOException e) {
            throw new UncheckedIOException("making a folder for a snapshot", e);
        }
        return backup.get().path;
    }

    @Override
    public void close() {
        backup.ifPresent(TemporaryFolder::close);
    }
}
