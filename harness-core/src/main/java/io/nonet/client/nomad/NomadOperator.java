package io.nonet.client.nomad;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.AutopilotHealth;
import io.nonet.client.HttpApi;
import io.nonet.client.RaftConfiguration;
import io.nonet.client.internal.Json;
import io.nonet.client.internal.JsonNodes;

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

    /**
     * Changes these settings of the scheduler, and keeps the others that a newer Nomad has. Evaluations that are already blocked are not tried
     * again because of it.
     */
    public void setSchedulerConfiguration(SchedulerConfiguration configuration) {
        ObjectNode all = api.get(SCHEDULER).send().as(WholeScheduler.class).schedulerConfig();
        overwrite(all, Json.MAPPER.valueToTree(configuration));
        api.put(SCHEDULER).json(all).send();
    }

    private static void overwrite(ObjectNode all, ObjectNode some) {
        JsonNodes.forEachField(some, (name, value) -> {
            if (all.get(name) instanceof ObjectNode nested && value instanceof ObjectNode part) {
                overwrite(nested, part);
            } else {
                all.set(name, value);
            }
        });
    }

    private record WholeScheduler(ObjectNode schedulerConfig) {}

    private record Scheduler(SchedulerConfiguration schedulerConfig) {}
}
