package io.nonet.trial.internal.disturb;

import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.BadRelease.Defect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Carries out one {@link Disturbance}, which is something that {@code nonet try} does to running jobs, such as a drain or a killed task. It
 * also says what the disturbance needs, and what may fail during it. Implementations have no state.
 */
public interface DisturbanceAction {
    /** The class of a disturbance. */
    static DisturbanceAction of(Disturbance disturbance) {
        return switch (disturbance) {
            case RELEASE -> new VersionSwitch(true, Kind.GRACEFUL);
            case ROLLBACK -> new VersionSwitch(false, Kind.GRACEFUL);
            case KILLED_TASK -> new KilledTask();
            case HUNG_TASK -> new HungTask();
            case DRAINED_CLIENT -> new DrainedClient();
            case LOST_CLIENT -> new LostClient();
            case ROLLING_UPDATE -> new RollingUpdate();
            case UNSTARTABLE_RELEASE -> new BrokenRelease(Defect.NEVER_STARTS);
            case UNHEALTHY_RELEASE -> new BrokenRelease(Defect.NEVER_PASSES);
            case DYING_RELEASE -> new BrokenRelease(Defect.DIES);
            case ISOLATED_CLIENT -> new IsolatedClient();
            case DISCONNECTED_CLIENTS -> new DisconnectedClients();
            case FROZEN_AGENT -> new FrozenAgent();
            case CUT_OFF_CLIENT -> new CutOffClient();
            case ISOLATED_MEMBER -> new IsolatedMember();
            case REBOOTED_CLIENT -> new RebootedClient();
            case RESTARTED_AGENT -> new RestartedAgent();
            case LOST_DATACENTER -> new LostDatacenter();
            case SLOW_DEPENDENCY -> new BrokenDependencies(BrokenDependency::slow);
            case LOST_DEPENDENCY -> new BrokenDependencies(BrokenDependency::cut);
            case RESTARTED_DOCKER -> new RestartedDocker();
            case LOST_CONSUL_AGENT -> new LostConsulAgent();
            case LOST_DATAGRAMS -> new LostDatagrams();
            case LOST_CONSUL_LEADER -> new LostLeader(Agent.CONSUL);
            case ISOLATED_CONSUL_LEADER -> new IsolatedLeader(Agent.CONSUL);
            case FULL_DISK -> new FullDisk();
            case ISOLATED_NOMAD_LEADER -> new IsolatedLeader(Agent.NOMAD);
            case LOST_NOMAD_LEADER -> new LostLeader(Agent.NOMAD);
            case POWER_OUTAGE -> new PowerOutage();
            case LOST_ARTIFACTS -> new LostArtifacts();
            case CRASHING_TASK -> new CrashingTask();
            case CHANGED_KEY -> new ChangedKey();
            case SEALED_VAULT_UPDATE -> new SealedVaultUpdate();
            case SEALED_VAULT_DRAIN -> new SealedVaultDrain();
            case LOST_CONSUL -> new LostConsul();
            case LOST_NOMAD -> new LostNomad();
            case LOST_VAULT -> new LostVault();
            case CHANGED_SECRET -> new ChangedSecret();
            case CHANGE, WAY_BACK -> new Rehearsal.Unplanned();
        };
    }

    /** Returns the action of a round. Only those that are an {@link AgentLoss} can share one. */
    static DisturbanceAction of(List<Disturbance> round) {
        return round.size() == 1
                ? of(round.get(0))
                : new LostAgents(round.stream().map(one -> (AgentLoss) of(one)).toList());
    }

    /** What it amounts to with the settings of these agents. */
    default DisturbanceAction on(Setup setup) {
        return this;
    }

    /** What it does to jobs, and so what may fail. */
    Impact impact();

    /**
     * Disturbs the jobs, shows that it took effect, and undoes it. It is called again for as long as it hits more of what it
     * {@linkplain TargetPicker aims at}.
     *
     * @throws RuntimeException if the cluster or Nonet fails; what a job does wrong is a finding
     */
    void run(RoundContext context);

    /** Whether it would show something else with fewer servers, or with those of Consul and Nomad on the same machines. */
    default boolean needsAllServers() {
        return false;
    }

    /** Why it would affect nothing, in words that follow "because"; empty if it would. */
    default Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return Optional.empty();
    }

    /** Why the block of one of these groups calls for it; empty if it does not, or every job gets it. */
    default Optional<SelectionReason> selectionReason(Group group, Members all) {
        return Optional.empty();
    }

    /** Whether it can interrupt the work of a batch job. */
    default boolean suitsBatchJobs() {
        return false;
    }

    /** Whether it needs {@link ShortTimers}. They stay for the rest of the trial, so it comes late in the order. */
    default boolean needsShortTimers() {
        return false;
    }

    /** Whether Nonet must have watched who calls whom. */
    default boolean needsDependencies() {
        return false;
    }

    /** Whether a known-good job survives it, and so can show that a failure is not the version's. Such a job has no dependency and no key. */
    default boolean hasControl() {
        return true;
    }

    /** Returns a reason for {@link #whyPointless} of a disturbance of Consul, unless a group uses Consul. */
    static Optional<String> unlessConsulIsUsed(List<Group> groups) {
        return unlessAny(groups, Group::usesConsul, "nothing in the file depends on Consul");
    }

    /** Returns the reason for {@link #whyPointless}, unless one of the groups is as needed. */
    static Optional<String> unlessAny(List<Group> groups, Predicate<Group> isAsNeeded, String reason) {
        return groups.stream().anyMatch(isAsNeeded) ? Optional.empty() : Optional.of(reason);
    }
}
