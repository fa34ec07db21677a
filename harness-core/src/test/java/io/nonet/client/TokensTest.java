package io.nonet.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.consul.ConsulClient;
import io.nonet.client.nomad.NomadClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TokensTest {
    @RegisterExtension
    static final TestingAgent AGENT = new TestingAgent();

    @Test
    void aTokenThatIsNoHeaderIsRefusedWithoutItsText() {
        assertThatThrownBy(() -> ConsulClient.at(AGENT.base(), AGENT.tls()).withToken("hidden\n"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("hidden");
    }

    @Test
    void aCreatedTokenShowsNoSecret() {
        AGENT.answers("").answers("{\"AccessorID\":\"a\",\"SecretID\":\"hidden\"}");

        AclToken token = NomadClient.at(AGENT.base(), AGENT.tls()).acl().createToken("ci", "");

        assertThat(token.secretId()).isEqualTo("hidden");
        assertThat(token.toString()).doesNotContain("hidden");
    }
}
