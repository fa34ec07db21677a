package io.nonet.trial.internal.disturb;

import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Agent;
import io.nonet.trial.internal.round.BadRelease.Defect;
import io.nonet.trial.internal.round.Kind;
import java.util.List;

/** Says which action carries out each disturbance. */
public final class DisturbanceActions {
    private DisturbanceActions() {}

    /** The class of a disturbance. */
    public static DisturbanceAction of(Disturbance disturbance) {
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
            case CHANGE, WAY_BACK -> new UnplannedChange();
        };
    }

    /** Returns the action of a round. Only those that are an {@link AgentLoss} can share one. */
    public static DisturbanceAction of(List<Disturbance> round) {
        return round.size() == 1
                ? of(round.get(0))
                : new LostAgents(round.stream().map(one -> (AgentLoss) of(one)).toList());
    }
}
