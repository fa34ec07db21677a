package io.nonet.cluster.internal.reset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.TestingAgent;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.internal.AgentTimers;
import io.nonet.topology.Agent;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SchedulerResetTest {
    @RegisterExtension
    static final TestingAgent AGENT = new TestingAgent();

    @Test
    void restoresAllOfTheUsersOwnSettings() throws IOException {
        SchedulerReset reset =
                reset("{'SchedulerAlgorithm':'','NodeLimitForFeasibilityChecks':20,'Newer':'a','CreateIndex':0}");
        stored("{'SchedulerAlgorithm':'spread','NodeLimitForFeasibilityChecks':0,'Newer':'b','CreateIndex':5}");
        AGENT.answers("{}");

        reset.run();

        AGENT.asked();
        assertThat(AGENT.askedJson())
                .isEqualTo(json("{'SchedulerAlgorithm':'binpack','NodeLimitForFeasibilityChecks':20,'Newer':'a'}"));
    }

    @Test
    void keepsASettingWhoseDefaultIsUnknown() throws IOException {
        stored("{'PauseEvalBroker':true,'Newer':7,'PreemptionConfig':{'ServiceSchedulerEnabled':true,'Newer':true}}");
        AGENT.answers("{}");

        reset("null").run();

        AGENT.asked();
        assertThat(AGENT.askedJson())
                .isEqualTo(
                        json(
                                "{'PauseEvalBroker':false,'Newer':7,'PreemptionConfig':{'ServiceSchedulerEnabled':false,'Newer':true}}"));
    }

    @Test
    void noticesAChangeOfTheNodeLimitAloneAndNoneInAnOlderNomad() throws IOException {
        stored("{'SchedulerAlgorithm':'binpack','NodeLimitForFeasibilityChecks':20}");
        stored("{'SchedulerAlgorithm':'binpack','ModifyIndex':9}");

        assertThat(reset("null").isNeeded()).isTrue();
        assertThat(reset("null").isNeeded()).isFalse();
    }

    private static void stored(String settings) throws IOException {
        AGENT.answers(json("{'SchedulerConfig':" + settings + "}").toString());
    }

    private static SchedulerReset reset(String own) throws IOException {
        JsonNode report = json("{'Server':{'DefaultSchedulerConfig':" + own + "}}");
        return new SchedulerReset(
                NomadClient.at(AGENT.base(), AGENT.tls()),
                new AgentTimers(Agent.NOMAD, List.of(report), Json.object()).initialScheduler());
    }

    private static JsonNode json(String text) throws IOException {
        return Json.MAPPER.readTree(text.replace('\'', '"'));
    }
}
