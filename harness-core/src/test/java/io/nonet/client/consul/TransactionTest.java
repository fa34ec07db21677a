package io.nonet.client.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.ApiException;
import io.nonet.client.TestingAgent;
import io.nonet.client.internal.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TransactionTest {
    @RegisterExtension
    static final TestingAgent AGENT = new TestingAgent();

    private static final KeyValues KV =
            ConsulClient.at(AGENT.base(), AGENT.tls()).kv();

    @Test
    void sendsAllOperationsInOneCallAndReturnsTheEntries() {
        AGENT.answers("""
                {"Results":[{"KV":{"Key":"b","Value":"Mg==","LockIndex":0,"CreateIndex":3,"ModifyIndex":4}}],"Errors":null}""");

        assertThat(KV.transaction().compareAndSet("a", "1", 7).get("b").commit())
                .extracting(KeyValue::text)
                .containsExactly("2");
        assertThat(AGENT.askedJson().findValues("KV"))
                .containsExactly(
                        Json.object()
                                .put("Verb", "cas")
                                .put("Key", "a")
                                .put("Value", "MQ==")
                                .put("Index", 7),
                        Json.object().put("Verb", "get").put("Key", "b"));
    }

    @Test
    void aRollbackHasItsReason() {
        AGENT.answers(409, "{\"Results\":null,\"Errors\":[{\"OpIndex\":0,\"What\":\"key exists\"}]}");

        assertThatThrownBy(() -> KV.transaction().checkNotExists("a").commit())
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("key exists");
    }
}
