package io.nonet.scenarios.trial;

import io.nonet.scenarios.workload.JobFileException;
import io.nonet.topology.Agent;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What a {@link Trial} does to jobs, in this order. Disturbances of clients come before the loss of Nomad's leader: a new leader waits
 * minutes for clients that have not contacted it yet. "The client" is the one that runs most of the jobs.
 */
public enum Disturbance {
    /** A task of each group gets SIGKILL. */
    KILLED_TASK(Kind.CRASH, KilledTask::run),
    /** An operator drains the client. */
    DRAINED_CLIENT(Kind.GRACEFUL, DrainedClient::run),
    /** The client loses power until the jobs run elsewhere. */
    LOST_CLIENT(Kind.CRASH, ClientFaults::powerOff),
    /** Nomad rolls out a new version of each job, which differs in its {@code meta} only. */
    ROLLING_UPDATE(Kind.GRACEFUL, RollingUpdate::run),
    /** The client's agents are cut off from all other nodes until the jobs run elsewhere. */
    ISOLATED_CLIENT(Kind.GRACEFUL, ClientFaults::isolate),
    /** The client's Nomad agent is frozen until the jobs run elsewhere. */
    FROZEN_AGENT(Kind.GRACEFUL, ClientFaults::freezeAgent),
    /** The client and its tasks are cut off from everything until the jobs run elsewhere. */
    CUT_OFF_CLIENT(Kind.CRASH, ClientFaults::cutOff),
    /** The client loses power, and starts again at once. */
    REBOOTED_CLIENT(Kind.CRASH, PowerLoss::ofClient),
    /** All clients of its datacenter lose power until the jobs run elsewhere. Left out if the clients have only one. */
    LOST_DATACENTER(Kind.CRASH, PowerLoss::ofDatacenter),
    /** Each service that a group calls answers it late, one after the other. Left out if no group calls or looks up another. */
    SLOW_DEPENDENCY(Kind.OUTAGE, BrokenDependency::slow),
    /** The same, but it does not answer at all. */
    LOST_DEPENDENCY(Kind.OUTAGE, BrokenDependency::cut),
    /** The client's Docker engine restarts. Left out if no task uses the driver {@code docker}. */
    RESTARTED_DOCKER(Kind.CRASH, ClientFaults::restartDocker),
    /** The client's Consul agent dies, and is started again. */
    LOST_CONSUL_AGENT(Kind.INDIRECT, ClientFaults::killConsulAgent),
    /** 30 % of the UDP datagrams between the client and all other nodes are lost. */
    LOST_DATAGRAMS(Kind.INDIRECT, ClientFaults::loseDatagrams),
    LOST_CONSUL_LEADER(Kind.INDIRECT, stage -> LeaderFaults.kill(stage, stage.cluster.consulSystem())),
    ISOLATED_CONSUL_LEADER(Kind.INDIRECT, stage -> LeaderFaults.isolate(stage, stage.cluster.consulSystem())),
    /** The disk under the database of Consul's leader is full. */
    FULL_DISK(Kind.INDIRECT, LeaderFaults::fillConsulsDisk),
    ISOLATED_NOMAD_LEADER(Kind.INDIRECT, stage -> LeaderFaults.isolate(stage, stage.cluster.nomadSystem())),
    LOST_NOMAD_LEADER(Kind.INDIRECT, stage -> LeaderFaults.kill(stage, stage.cluster.nomadSystem())),
    /** All machines lose power, and start again. */
    POWER_OUTAGE(Kind.OUTAGE, PowerLoss::ofAll),
    /** A Consul key or Nomad variable of each template changes. Left out if no template reads one. */
    CHANGED_KEY(Kind.INDIRECT, ChangedValues::ofKeys),
    /** Vault is sealed while Nomad rolls out a new version. Like all of Vault, it is left out if no task uses Vault. */
    SEALED_VAULT_UPDATE(Kind.GRACEFUL, SealedVault::update),
    /** Vault is sealed while an operator drains the client. */
    SEALED_VAULT_DRAIN(Kind.GRACEFUL, SealedVault::drain),
    /** Consul is down for longer than templates retry. From here on the clients have shorter timers. */
    LOST_CONSUL(Kind.OUTAGE, LongOutage::ofConsul),
    /** Vault is down for longer than templates try to read their secrets again. */
    LOST_VAULT(Kind.INDIRECT, LongOutage::ofVault),
    /** A value changes in each secret that templates read.  */
    CHANGED_SECRET(Kind.INDIRECT, ChangedValues::ofSecrets);

    private static final String ALL = "all";
    private static final String NONE = "none";

    /** Those that every job must expect. */
    private static final List<Disturbance> USUAL = List.of(
            KILLED_TASK,
            DRAINED_CLIENT,
            LOST_CLIENT,
            ROLLING_UPDATE,
            LOST_CONSUL_AGENT,
            LOST_CONSUL_LEADER,
            LOST_NOMAD_LEADER);

    final Kind kind;
    /** Disturbs the jobs, and undoes the disturbance. Has no state. */
    @SuppressWarnings("ImmutableEnumChecker")
    final Consumer<Stage> action;

    Disturbance(Kind kind, Consumer<Stage> action) {
        this.kind = kind;
        this.action = action;
    }

    /** For example {@code killed-task}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What it needs and a topology lacks, such as {@code 2 nomad-clients}: a client to move to, or servers that elect another leader. */
    public Optional<String> lackIn(Topology topology) {
        return switch (this) {
            case DRAINED_CLIENT, LOST_CLIENT, ISOLATED_CLIENT, FROZEN_AGENT, CUT_OFF_CLIENT ->
                lack(topology, Role.NOMAD_CLIENT, 2).or(() -> quorumLost(topology));
            case LOST_CONSUL_AGENT, LOST_DATAGRAMS ->
                topology.hasConsul() ? quorumLost(topology) : Optional.of("Consul");
            case LOST_CONSUL_LEADER, ISOLATED_CONSUL_LEADER, FULL_DISK ->
                topology.hasConsul() ? lack(topology, Role.CONSUL_SERVER, 3) : Optional.of("Consul");
            case LOST_NOMAD_LEADER, ISOLATED_NOMAD_LEADER -> lack(topology, Role.NOMAD_SERVER, 3);
            case SEALED_VAULT_DRAIN -> lack(topology, Role.NOMAD_CLIENT, 2);
            case REBOOTED_CLIENT -> quorumLost(topology);
            case LOST_CONSUL -> topology.hasConsul() ? Optional.empty() : Optional.of("Consul");
            case KILLED_TASK,
                    ROLLING_UPDATE,
                    LOST_DATACENTER,
                    SLOW_DEPENDENCY,
                    LOST_DEPENDENCY,
                    POWER_OUTAGE,
                    CHANGED_KEY,
                    RESTARTED_DOCKER,
                    SEALED_VAULT_UPDATE,
                    LOST_VAULT,
                    CHANGED_SECRET -> Optional.empty();
        };
    }

    private static Optional<String> lack(Topology topology, Role role, int least) {
        return topology.nodes(role).size() < least ? Optional.of(least + " " + role.label() + "s") : Optional.empty();
    }

    /** A fault of a client must not hit the only server. */
    private Optional<String> quorumLost(Topology topology) {
        return topology.agents().stream()
                .map(Agent::servers)
                .filter(role -> this != DRAINED_CLIENT
                        && topology.nomadClients().stream().anyMatch(client -> client.is(role)))
                .flatMap(role -> lack(topology, role, 3).stream())
                .findFirst();
    }

    /** Whether Nomad would run the client's instances elsewhere. */
    boolean takesAClientAway() {
        return Set.of(DRAINED_CLIENT, LOST_CLIENT, ISOLATED_CLIENT, FROZEN_AGENT, CUT_OFF_CLIENT)
                .contains(withoutSeal());
    }

    /** The same with Vault unsealed. */
    Disturbance withoutSeal() {
        return this == SEALED_VAULT_UPDATE ? ROLLING_UPDATE : this == SEALED_VAULT_DRAIN ? DRAINED_CLIENT : this;
    }

    boolean needsShortTimers() {
        return compareTo(LOST_CONSUL) >= 0;
    }

    boolean needsDependencies() {
        return this == SLOW_DEPENDENCY || this == LOST_DEPENDENCY;
    }

    boolean makesValuesUp() {
        return this == CHANGED_KEY || this == CHANGED_SECRET;
    }

    /** Whether a sound job can show that a failure is not the version's. It has no dependency and no key, and templates give up by design. */
    boolean hasControl() {
        return !needsDependencies()
                && !Set.of(CHANGED_KEY, LOST_CONSUL, LOST_VAULT).contains(this);
    }

    /** Whether a cluster has anything that it affects. */
    boolean appliesTo(Topology topology) {
        return this != LOST_DATACENTER
                || topology.nomadClients().stream()
                                .map(topology::datacenter)
                                .distinct()
                                .count()
                        > 1;
    }

    /** Whether these groups have anything that it affects. */
    boolean appliesTo(List<Group> groups) {
        return groups.stream().anyMatch(group -> switch (this) {
            case RESTARTED_DOCKER -> group.uses("docker");
            case SEALED_VAULT_UPDATE, LOST_VAULT -> group.usesVault();
            case SEALED_VAULT_DRAIN -> group.usesVault() && !group.isSystem;
            case CHANGED_SECRET -> ChangedValues.readsSecrets(group);
            case CHANGED_KEY -> ChangedValues.readsKeys(group);
            case SLOW_DEPENDENCY, LOST_DEPENDENCY ->
                Dependency.candidates(group, groups).findAny().isPresent();
            default -> true;
        });
    }

    /**
     * Parses the option {@code --against}.
     *
     * @param list labels separated by commas, {@code all} or {@code none}; blank for those that every job must expect
     * @throws JobFileException if a label is unknown; lists the known ones
     */
    public static List<Disturbance> chosen(String list) {
        if (list.isBlank()) {
            return USUAL;
        }
        if (list.strip().equals(NONE)) {
            return List.of();
        }
        Set<String> wanted =
                Arrays.stream(list.split(",", -1)).map(String::strip).collect(Collectors.toSet());
        List<String> known = Arrays.stream(values()).map(Disturbance::label).toList();
        wanted.stream()
                .filter(word -> !word.equals(ALL) && !known.contains(word))
                .findFirst()
                .ifPresent(word -> {
                    throw new JobFileException("--against: expected " + NONE + ", " + ALL + " or some of "
                            + String.join(", ", known) + ", found '" + word + "'");
                });
        return Arrays.stream(values())
                .filter(one -> wanted.contains(ALL) || wanted.contains(one.label()))
                .toList();
    }
}
