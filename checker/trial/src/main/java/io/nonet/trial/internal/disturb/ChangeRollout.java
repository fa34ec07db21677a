package io.nonet.trial.internal.disturb;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.UpgradeRules;
import io.nonet.trial.internal.change.KeptOnDisk;
import io.nonet.trial.internal.change.StoredSetting;
import io.nonet.trial.internal.change.Suspects;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.rollout.AgentDifference;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The main step of {@code nonet rehearse}: it rolls out a change of the agents' configuration or versions, and looks for what that has broken.
 *
 * <p>Half-way through the clients, it runs a new task on an old and on a new one. After an upgrade it restarts the leader once more. If
 * Nomad gets its first token together with a change of Consul's ACLs, Nomad comes first, and every group starts anew before Consul is
 * restarted. Consul would otherwise refuse a service that was registered without a token.
 *
 * <p>After the restart of a server, all servers must have their votes. After that of the last server, and of each client, all agents must
 * see each other and reach the servers. If they lose each other and no changed setting explains that, the restart is repeated once, and
 * then the round is inconclusive.
 */
record ChangeRollout(Rehearsal rehearsal) implements DisturbanceAction {
    /** An agent's restart may fail requests, whatever it changes. So they are compared with those in the round without the change. */
    static final Impact IMPACT = Impact.of(Kind.OUTAGE, DisturbanceEffect.ENDS_TASKS);

    private static final String COMPARE_REQUESTS =
            "compare the requests with those in the same steps without the change";

    @Override
    public Impact impact() {
        return IMPACT;
    }

    @Override
    public void run(RoundContext context) {
        RunningCluster cluster = context.cluster;
        Instant begin = cluster.timeline().instant();
        ChangeOutage outage = new ChangeOutage(context, rehearsal.usualFailures);
        ChangeSteps steps = new ChangeSteps(context, rehearsal);
        List<String> notRehearsed = new ArrayList<>(rehearsal.change.differences(false));
        context.notes.tookEffect("the agents got " + Phrases.some(rehearsal.change.differences(true)));
        prepare(context, steps);
        notRehearsed.addAll(new Restarts(context, steps, rehearsal, true).run());
        if (rehearsal.recoversByItself) {
            // New instances would hide what the change has done to those that run.
            steps.take(COMPARE_REQUESTS, () -> whyOutage(context, steps, outage));
            steps.take("check that the jobs are healthy as they are", () -> steps.whyUnhealthy(Waits.RECOVERY));
        } else {
            steps.needs("start every group anew, which the jobs also need after the same restarts without the change");
        }
        steps.startAnew();
        steps.take(COMPARE_REQUESTS, () -> whyOutage(context, steps, outage));
        steps.lookUp();
        steps.compareState();
        rehearsal.made().stream()
                .flatMap(one -> StoredSetting.of(cluster, one).stream())
                .forEach(setting -> steps.take(
                        "check that the servers use " + setting.change().key(), setting::whyIdle));
        rehearsal.madeOn(rehearsal.changed).stream()
                .flatMap(one -> KeptOnDisk.of(rehearsal.today, rehearsal.next, one).stream())
                .forEach(setting -> steps.take(
                        "check that the agents use " + setting.change().key(),
                        () -> setting.whyIdle(cluster.machines())));
        if (steps.failure().filter(failure -> !isOutage(failure)).isPresent()) {
            // Whichever step has failed, the result must tell whether the requests recover.
            steps.failingRequests().forEach(context.notes::stillFails);
        }

        TrialJob first = context.jobs.all.get(0);
        List<String> remarks =
                new ArrayList<>(UpgradeRules.warnings(rehearsal.today.topology(), rehearsal.next.topology()));
        remarks.addAll(rehearsal.next.premises());
        remarks.add(outage.words());
        rehearsal.noteWhatFailsAnyway(context);
        context.notes.saw(
                first,
                new JobObservation.ChangeMade(rehearsal.change.differences(true), notRehearsed, remarks, steps.taken));
        rehearsal.failure = steps.failure().map(failure -> explained(failure, outage, begin));
        rehearsal.failure.ifPresent(failure -> {
            context.notes.waitedInVain(first, failure);
            if (Suspects.isEvident(failure.problem().replaceFirst("(?s)\nThe change: .*", ""), rehearsal.made())) {
                context.notes.saw(first, new JobObservation.Evident());
            }
            context.notes.givesUp();
        });
    }

    private static boolean isOutage(JobObservation.StepFailed failure) {
        return failure.step().equals(COMPARE_REQUESTS);
    }

    private static Optional<String> whyOutage(RoundContext context, ChangeSteps steps, ChangeOutage outage) {
        steps.failingRequests().forEach(context.notes::stillFails);
        return outage.whyTooLong();
    }

    /** Names what Nonet does besides the restarts. */
    private void noteFurtherSteps(ChangeSteps steps) {
        if (rehearsal.needsNomadFirst()) {
            steps.needs(
                    "keep to this order: restart Nomad with its token, start every group anew, and only then restart"
                            + " Consul, which may otherwise refuse the services that were registered without a token");
        }
        for (Agent agent : Agent.values()) {
            if (!rehearsal.today.hasAcls(agent) && rehearsal.next.hasAcls(agent)) {
                steps.needs("bootstrap " + agent.title() + "'s ACLs as soon as its servers have them"
                        + (agent == Agent.CONSUL
                                        && !rehearsal.next.consulTokens().isEmpty()
                                ? ", and create the tokens that the files name"
                                : ""));
            }
        }
    }

    private void prepare(RoundContext context, ChangeSteps steps) {
        RunningCluster cluster = context.cluster;
        rehearsal
                .change
                .movedVolumes(rehearsal.work.all())
                .ifPresent(words -> steps.take("compare the folders of the host volumes", () -> Optional.of(words)));
        noteFurtherSteps(steps);
        if (rehearsal.isUpgrade()) {
            cluster.provisioner().prepare(rehearsal.next.topology(), line -> context.story.step(line, () -> {}));
            steps.run("save a snapshot", () -> Operator.on(cluster).saveSnapshot(rehearsal.backup()));
        }
        if (rehearsal.next.topology().like().isPresent()) {
            steps.take("validate the files with the next versions", () -> validate(cluster, cluster.machines()));
        }
        rehearsal.agents.aimAt(rehearsal.next);
        if (rehearsal.today.hasAcls(Agent.CONSUL)) {
            rehearsal.agents.createTokens(cluster.systems().consul());
        }
    }

    private Optional<String> validate(Cluster cluster, Machines machines) {
        Topology next = rehearsal.next.topology();
        Machine machine = machines.of(cluster.topology().nomadServers().get(0));
        next.agents().stream()
                .filter(rehearsal.change.agents()::changesVersion)
                .forEach(agent -> machine.install(agent, next.versions().of(agent)));
        return rehearsal.change.refusal(machine);
    }

    /** Returns the failure with the agents' own errors and the guilty settings, unless its words name these already. */
    private JobObservation.StepFailed explained(JobObservation.StepFailed failure, ChangeOutage outage, Instant begin) {
        if (rehearsal.changed.isEmpty()
                || failure.problem().contains("drain_on_shutdown")
                || rehearsal.change.differences(true).stream().anyMatch(failure.problem()::contains)) {
            return failure;
        }
        List<String> lines = new ArrayList<>(List.of(failure.problem()));
        boolean isOutage = isOutage(failure);
        outage.whyTooLong().filter(any -> !isOutage).ifPresent(lines::add);
        // What agents have got only later cannot have caused an outage.
        long until = outage.begin().filter(any -> isOutage).orElse(Long.MAX_VALUE);
        List<Agent> agents = rehearsal.changed.stream()
                .filter(one -> one.nanos() <= until || one.equals(rehearsal.changed.get(0)))
                .map(Rehearsal.Changed::agent)
                .toList();
        List<Rehearsal.Changed> changed = rehearsal.changed.stream()
                .filter(one -> agents.contains(one.agent()))
                .toList();
        // Each agent has its own limit for a write.
        List<Rehearsal.Changed> refusing = changed.stream()
                .filter(one -> one.agent() == Agent.CONSUL && rehearsal.state.refusesWrite(one.node()))
                .toList();
        List<AgentDifference> made = rehearsal.madeOn(refusing.isEmpty() ? changed : refusing);
        lines.addAll(rehearsal.errors.since(begin, made));
        rehearsal
                .lookups
                .underLoad()
                .filter(any -> !failure.step().equals(ChangeSteps.LOOK_UP))
                .ifPresent(lines::add);
        lines.add(Suspects.of(String.join("\n", lines), made));
        rehearsal
                .next
                .missingTokens()
                .filter(any -> rehearsal.today.missingTokens().isEmpty())
                .ifPresent(lines::add);
        return new JobObservation.StepFailed(failure.number(), failure.step(), String.join("\n", lines));
    }
}
