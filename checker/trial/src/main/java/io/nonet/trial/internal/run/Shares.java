package io.nonet.trial.internal.run;

import io.nonet.docker.internal.EngineCapacity;
import io.nonet.jobs.internal.model.JobModel;
import io.nonet.jobs.internal.model.ResourcesBlock;
import io.nonet.jobs.internal.model.Strategy;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.disturb.AgentLoss;
import io.nonet.trial.internal.disturb.DisturbanceActions;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Divides the disturbances of a trial among several clusters, so that all end at about the same time. Its times are estimates, on which no
 * verdict depends.
 */
public final class Shares {
    public static final int MOST_CLUSTERS = 8;

    /** Processor seconds to launch and remove a client with its share of the servers, and to start a task. */
    private static final double PER_CLIENT = 2;

    private static final double PER_TASK = 1;

    /** Seconds until a task has started and its check has noticed; and for which the jobs must then stay healthy. */
    private static final long TO_START = 5;

    private static final long CALM = Requests.LATELY.toSeconds();

    private static final long NODE_MEGABYTES = 100;

    private final Topology topology;
    private final List<Group> groups;
    private final TrialPlan plan;
    private final List<Disturbance> together;

    /**
     * @param jobs those that run
     * @param sharesRounds whether agents may be lost together
     */
    public Shares(Selection selection, Topology topology, List<JobModel> jobs, boolean sharesRounds) {
        this.topology = topology;
        this.groups = Group.allOf(jobs, topology);
        this.plan = TrialPlan.of(selection, topology, groups);
        // A single instance is sure to notice the loss of its agent. An agent that is a server would take the quorum
        // with it.
        boolean sparesAnAgent =
                !hasSingle() && topology.nomadClients().stream().noneMatch(client -> client.is(Role.CONSUL_SERVER));
        this.together = plan.runs().stream()
                .filter(one -> sharesRounds
                        && groups.stream().noneMatch(Group::isBatch)
                        && DisturbanceActions.of(one) instanceof AgentLoss loss
                        && (sparesAnAgent || !loss.impact().has(DisturbanceEffect.HITS_CLIENT)))
                .toList();
    }

    private boolean hasSingle() {
        return groups.stream().anyMatch(group -> group.count() == 1);
    }

    /** Returns the disturbances that share a round. */
    public List<Disturbance> together() {
        return together;
    }

    /** The number of clusters with which the trial ends soonest, of those that a host bears. */
    public int clustersFor(EngineCapacity host) {
        int clients = topology.nomadClients().size();
        long megabytes = NODE_MEGABYTES * topology.nodes().size()
                + ofAllTasks(task -> task.resources().megabytes().orElse(ResourcesBlock.DEFAULT_MEGABYTES));
        double toStart = (clients * PER_CLIENT + ofAllTasks(task -> 1) * PER_TASK) / host.processors();
        // A cluster under requests keeps half a processor busy. A quarter of the processors and of the memory stays
        // free.
        IntPredicate isBorne =
                count -> count * 0.5 <= host.processors() * 0.75 && count * megabytes <= host.megabytes() * 3 / 4;
        return IntStream.rangeClosed(1, MOST_CLUSTERS)
                .filter(isBorne)
                .boxed()
                .min(Comparator.comparingDouble(count -> count * toStart
                        + divide(count).stream().mapToLong(this::seconds).max().orElse(0)))
                .orElse(1);
    }

    private int ofAllTasks(ToIntFunction<TaskBlock> value) {
        return groups.stream()
                .mapToInt(group -> group.count()
                        * group.block().tasks().stream().mapToInt(value).sum())
                .sum();
    }

    /** The disturbances of each cluster in their usual order, for at most so many. The first also gets those that will be skipped. */
    public List<List<Disturbance>> among(int clusters) {
        List<List<Disturbance>> shares = divide(clusters);
        plan.skips().forEach(skip -> shares.get(0).add(skip.disturbance()));
        return shares.stream().map(share -> share.stream().sorted().toList()).toList();
    }

    /** Gives each round, the longest first, to the cluster that has least to do. */
    private List<List<Disturbance>> divide(int clusters) {
        List<List<Disturbance>> rounds = rounds(plan.runs())
                .sorted(Comparator.comparingLong(this::seconds).reversed())
                .toList();
        List<List<Disturbance>> shares = Stream.<List<Disturbance>>generate(ArrayList::new)
                .limit(Math.max(1, Math.min(clusters, rounds.size())))
                .toList();
        rounds.forEach(round ->
                Collections.min(shares, Comparator.comparingLong(this::seconds)).addAll(round));
        return shares.stream()
                .sorted(Comparator.comparing(share -> Collections.min(share)))
                .toList();
    }

    private Stream<List<Disturbance>> rounds(List<Disturbance> disturbances) {
        return disturbances.stream()
                .map(one -> Stream.of(together, Selection.OF_RELEASE)
                        .filter(some -> some.contains(one))
                        .findFirst()
                        .orElse(List.of(one)))
                .distinct();
    }

    /** How long these disturbances take on one cluster. */
    public long seconds(List<Disturbance> disturbances) {
        return rounds(disturbances)
                .mapToLong(round -> round.equals(Selection.OF_RELEASE)
                        // The jobs start once more, and are rolled out twice.
                        ? 3
                                * secondsOf(DisturbanceActions.of(Disturbance.RELEASE)
                                        .impact())
                        : secondsOf(DisturbanceActions.of(round).impact()))
                .sum();
    }

    /** Estimates the time with the default timers of Consul and Nomad. */
    private long secondsOf(Impact impact) {
        // Callers find a single instance again only at its next check.
        long toSettle = groups.stream()
                .filter(group -> group.count() == 1)
                .flatMap(group -> group.checks().stream())
                .mapToLong(check -> check.interval().toSeconds() * 2 / 3)
                .reduce(hasSingle() ? CALM : 0, Math::max);
        if (impact.has(DisturbanceEffect.FREEZES_TASK)
                && groups.stream()
                        .flatMap(group -> group.checks().stream())
                        .allMatch(check -> check.timeToRestart().isEmpty())) {
            return 10 + CALM;
        }
        long update =
                Math.max(1, groups.stream().mapToLong(Shares::secondsOfUpdate).sum());
        if (impact.has(DisturbanceEffect.BREAKS_RELEASE)) {
            // A version that dies late is usually rolled out, and then the old one.
            return 30L * groups.size() + (impact.kind() == Kind.CRASH ? 2 * update : 0);
        }
        if (impact.has(DisturbanceEffect.UPDATES)) {
            return update;
        }
        if (impact.has(DisturbanceEffect.DRAINS)) {
            return stop() + TO_START + CALM + toSettle;
        }
        if (impact.has(DisturbanceEffect.KILLS_TASK)) {
            return (15 + TO_START + CALM + toSettle)
                    * groups.stream()
                            .mapToInt(group -> group.lastingTasks().size())
                            .reduce(1, Math::max);
        }
        if (impact.kind() == Kind.INDIRECT) {
            return 15 + CALM + (impact.has(DisturbanceEffect.HITS_CLIENT) ? toSettle : 0);
        }
        return 25 + TO_START + CALM + toSettle;
    }

    private long stop() {
        return 3
                + groups.stream()
                        .mapToLong(group -> group.shutdownDelay().toSeconds())
                        .max()
                        .orElse(0);
    }

    private static long secondsOfUpdate(Group group) {
        Strategy update = group.block().update();
        int atOnce = update.maxParallel().orElse(1);
        long waves = atOnce < 1 ? 1 : (group.count() + atOnce - 1) / atOnce;
        return waves
                * (TO_START
                        + 3
                        + group.shutdownDelay().toSeconds()
                        + update.minHealthyTime().map(Duration::toSeconds).orElse(10L));
    }
}
