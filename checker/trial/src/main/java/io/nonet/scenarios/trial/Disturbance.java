package io.nonet.scenarios.trial;

import io.nonet.scenarios.workload.JobFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a {@link Trial} does to jobs, in this order. Disturbances of clients come before the loss of Nomad's leader: a new leader waits
 * minutes for clients that have not contacted it yet. "The client" is the one that runs most of the jobs.
 */
public enum Disturbance {
    /** Nomad rolls the jobs out over their old versions. Skipped without these, which only {@code nonet try --from} has. */
    RELEASE,
    /** Then it rolls out the old versions again. */
    ROLLBACK,
    /** A task of each group gets SIGKILL. */
    KILLED_TASK,
    /** The tasks behind a service hang in one instance, until Nomad restarts them. Skipped if no group has a service. */
    HUNG_TASK,
    /** An operator drains the client. */
    DRAINED_CLIENT,
    /** The client loses power until the jobs run elsewhere. */
    LOST_CLIENT,
    /** Nomad rolls out a new version of each job, which differs in its {@code meta} only. */
    ROLLING_UPDATE,
    /** Nomad gets a version of each group that never starts. */
    UNSTARTABLE_RELEASE,
    /** Nomad gets a version of each group that starts, and never passes its checks. Skipped if no group has a service. */
    UNHEALTHY_RELEASE,
    /** Nomad gets a version of each group that dies 20 s after it has passed its checks. */
    DYING_RELEASE,
    /** The client's agents are cut off from all other nodes until the jobs run elsewhere. */
    ISOLATED_CLIENT,
    /** All clients lose Nomad's servers until these give them up, and then reconnect. Their tasks still answer. */
    DISCONNECTED_CLIENTS,
    /** The client's Nomad agent is frozen until the jobs run elsewhere. */
    FROZEN_AGENT,
    /** The client and its tasks are cut off from everything until the jobs run elsewhere. */
    CUT_OFF_CLIENT,
    /** The client is cut off from the other clients with members of a replicated store, while callers reach all. Skipped without such. */
    ISOLATED_MEMBER,
    /** The client loses power, and starts again at once. */
    REBOOTED_CLIENT,
    /** The client's Nomad agent restarts, as in an upgrade. */
    RESTARTED_AGENT,
    /** All clients of its datacenter lose power until the jobs run elsewhere. Skipped if the clients have only one. */
    LOST_DATACENTER,
    /**
     * Each service that a group calls answers it late, one after the other. Skipped if no group calls or looks up another.
     *
     * <p>A response takes a third longer than the request time-out, but at most 8 s. So with a time-out of 8 s or more, go by {@link
     * #LOST_DEPENDENCY}. Both last for 10 s, for three request time-outs, or until a {@code check_restart} could act, whichever is longest.
     */
    SLOW_DEPENDENCY,
    /** Each service that a group calls does not answer it at all, one after the other. */
    LOST_DEPENDENCY,
    /** The client's Docker engine restarts. Skipped if no task uses the driver {@code docker}. */
    RESTARTED_DOCKER,
    /** The client's Consul agent dies, and is started again. */
    LOST_CONSUL_AGENT,
    /** 30 % of the UDP datagrams between the client and all other nodes are lost. */
    LOST_DATAGRAMS,
    LOST_CONSUL_LEADER,
    ISOLATED_CONSUL_LEADER,
    /** The disk under the database of Consul's leader is full. */
    FULL_DISK,
    ISOLATED_NOMAD_LEADER,
    LOST_NOMAD_LEADER,
    /** All machines lose power, and start again. */
    POWER_OUTAGE,
    /** The servers of artifacts are away while an instance is replaced. Skipped if no task has an artifact. */
    LOST_ARTIFACTS,
    /** A task of each group gets SIGKILL at each start, until its attempts are used up. */
    CRASHING_TASK,
    /** A Consul key or Nomad variable of each template changes. Skipped if no template reads one. */
    CHANGED_KEY,
    /** Vault is sealed while Nomad rolls out a new version. Like all of Vault, it is skipped if no task uses Vault. */
    SEALED_VAULT_UPDATE,
    /** Vault is sealed while an operator drains the client. */
    SEALED_VAULT_DRAIN,
    /** Consul is down for longer than templates retry. From here on the clients have shorter timers. */
    LOST_CONSUL,
    /** All Nomad servers are down for longer than templates retry. Skipped if nothing in a running task depends on them. */
    LOST_NOMAD,
    /** Vault is down for longer than templates try to read their secrets again. */
    LOST_VAULT,
    /** A value changes in each secret that templates read.  */
    CHANGED_SECRET,
    /** The agents get other files or versions. Only {@link Trial#rehearse} has it, so it cannot be chosen. */
    CHANGE,
    /** Then they get the old ones again. */
    WAY_BACK;

    private static final String ALL = "all";
    private static final String NONE = "none";
    private static final String BASIC = "basic";

    /** The disturbances that every job must expect. */
    private static final List<Disturbance> USUAL = List.of(
            KILLED_TASK,
            DRAINED_CLIENT,
            LOST_CLIENT,
            ROLLING_UPDATE,
            LOST_CONSUL_AGENT,
            LOST_CONSUL_LEADER,
            LOST_NOMAD_LEADER);

    /** Returns its name, such as {@code killed-task}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private boolean canBeChosen() {
        return this != CHANGE && this != WAY_BACK;
    }

    /**
     * Parses the option {@code --against}.
     *
     * @param list labels separated by commas, {@code all} or {@code none}; blank or {@code basic} for the seven that every job must expect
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
        List<String> known = Arrays.stream(values())
                .filter(Disturbance::canBeChosen)
                .map(Disturbance::label)
                .toList();
        wanted.stream()
                .filter(word -> !word.equals(ALL) && !word.equals(BASIC) && !known.contains(word))
                .findFirst()
                .ifPresent(word -> {
                    throw new JobFileException("--against: expected " + NONE + ", " + ALL + " or some of " + BASIC
                            + ", " + String.join(", ", known) + ", found '" + word + "'");
                });
        return Arrays.stream(values())
                .filter(Disturbance::canBeChosen)
                .filter(one -> wanted.contains(ALL)
                        || (wanted.contains(BASIC) && USUAL.contains(one))
                        || wanted.contains(one.label()))
                .toList();
    }
}
