package io.nonet.scenarios.nomad;

import io.nonet.scenarios.trial.Disturbance;
import java.util.List;
import java.util.stream.Stream;

/** @deprecated use {@link Disturbance}, which has these constants and more, and which a trial takes */
@Deprecated
public enum JobDisturbance {
    KILLED_TASK,
    DRAINED_CLIENT,
    LOST_CLIENT,
    ROLLING_UPDATE,
    ISOLATED_CLIENT,
    FROZEN_AGENT,
    RESTARTED_DOCKER,
    LOST_CONSUL_AGENT,
    LOST_DATAGRAMS,
    LOST_CONSUL_LEADER,
    ISOLATED_CONSUL_LEADER,
    FULL_DISK,
    ISOLATED_NOMAD_LEADER,
    LOST_NOMAD_LEADER;

    /** For example {@code killed-task}. */
    public String label() {
        return Disturbance.valueOf(name()).label();
    }

    /** See {@link Disturbance#chosen}. */
    public static List<JobDisturbance> chosen(String list) {
        List<Disturbance> chosen = Disturbance.chosen(list);
        return Stream.of(values())
                .filter(one -> chosen.contains(Disturbance.valueOf(one.name())))
                .toList();
    }
}
