package io.nonet.client.nomad;

import io.nonet.client.AutopilotHealth;
import io.nonet.client.HttpApi;
import io.nonet.client.RaftConfiguration;

/** Raft, autopilot and the scheduler. While there is no leader, only a {@linkplain NomadClient#stale stale} client gets answers. */
public final class NomadOperator {

    private static final String SCHEDULER = "/v1/operator/scheduler/configuration";

    private final HttpApi api;

    NomadOperator(HttpApi api) {
        this.api = api;
    }

    public RaftConfiguration raftConfiguration() {
        return api.get("/v1/operator/raft/configuration").send().as(RaftConfiguration.class);
    }

    /** The health of the servers; an unhealthy state is an answer, too, not an exception. */
    public AutopilotHealth autopilotHealth() {
        // 429 is Nomad's way to say unhealthy.
        return api.get("/v1/operator/autopilot/health")
                .acceptingJson(429)
                .send()
                .as(AutopilotHealth.class);
    }

    public AutopilotConfiguration autopilotConfiguration() {
        return api.get("/v1/operator/autopilot/configuration").send().as(AutopilotConfiguration.class);
    }

    public SchedulerConfiguration schedulerConfiguration() {
        return api.get(SCHEDULER).send().as(Scheduler.class).schedulerConfig();
    }

    /** Changes the settings of the scheduler. Evaluations that are already blocked are not tried again because of it. */
    public void setSchedulerConfiguration(SchedulerConfiguration configuration) {
        api.put(SCHEDULER).json(configuration).send();
    }

    private record Scheduler(SchedulerConfiguration schedulerConfig) {}
}
