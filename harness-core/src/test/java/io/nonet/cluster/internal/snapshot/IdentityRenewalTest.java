package io.nonet.cluster.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.ApiException;
import io.nonet.client.TestingAgent;
import io.nonet.client.nomad.NomadClient;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The answers are those of {@code command/agent/node_identity_endpoint.go} of Nomad 1.11.0. */
class IdentityRenewalTest {
    private static final String OLD = "{\"Claims\": {\"jti\": \"old\"}}";
    private static final String NEW = "{\"Claims\": {\"jti\": \"new\"}}";
    private static final Topology NEWER = Topology.nineNodes().withVersion(Agent.NOMAD, "1.11.3");

    @RegisterExtension
    static final TestingAgent AGENT = new TestingAgent();

    private final IdentityRenewal renewal = new IdentityRenewal(
            NEWER.nomadClients().subList(0, 1),
            any -> NomadClient.at(AGENT.base(), AGENT.tls()).agent());

    @Test
    void asksOnceAndWaitsForAnotherIdentity() {
        AGENT.answers(OLD).answers("{}").answers(OLD).answers(NEW);

        assertThat(renewal.advance()).get().asString().contains("nomad-client-0");
        assertThat(renewal.advance()).isEmpty();
        assertThat(Stream.generate(AGENT::asked).limit(AGENT.unread()))
                .containsOnlyOnce("POST /v1/client/identity/renew");
    }

    @Test
    void asksAgainAfterARefusal() {
        AGENT.answers(OLD).answers(500, "no servers").answers(OLD).answers("{}").answers(NEW);

        assertThatThrownBy(renewal::advance).isInstanceOf(ApiException.class);
        assertThat(renewal.advance()).isEmpty();
    }

    @Test
    void aClientHasAnIdentityOnlyIfItAndAllServersAreNewEnough() {
        assertThat(IdentityRenewal.withIdentities(NEWER.withVersion(Agent.NOMAD, "nomad-client-1=1.10.5")))
                .extracting(NodeSpec::name)
                .containsExactly("nomad-client-0", "nomad-client-2");
        assertThat(IdentityRenewal.withIdentities(NEWER.withVersion(Agent.NOMAD, "nomad-server-1=1.10.5")))
                .isEmpty();
    }
}
