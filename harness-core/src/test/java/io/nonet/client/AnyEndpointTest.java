package io.nonet.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.internal.Json;
import io.nonet.client.nomad.NomadClient;
import java.time.Duration;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AnyEndpointTest {
    @RegisterExtension
    static final TestingAgent AGENT = new TestingAgent();

    private static final HttpApi API = NomadClient.at(AGENT.base(), AGENT.tls())
            .withToken("secret")
            .inNamespace("team")
            .api();

    @Test
    void aPathMayHaveItsQueryAndGetsTheClientsTokenAndNamespace() {
        AGENT.answers("{\"Versions\":[1]}");

        assertThat(API.get("/v1/job/{job}/versions?diffs=true&a b", "x/y")
                        .send()
                        .json()
                        .at("/Versions/0")
                        .asInt())
                .isOne();
        RecordedRequest request = AGENT.request();
        assertThat(request.getTarget()).isEqualTo("/v1/job/x%2Fy/versions?diffs=true&a%20b&namespace=team");
        assertThat(request.getHeaders().get("X-Nomad-Token")).isEqualTo("secret");
    }

    @Test
    void textThatIsJsonIsSentAsItIs() {
        AGENT.answers("");

        API.put("/v1/x").json("\n{\"A\": 1}").send();

        assertThat(AGENT.askedJson()).isEqualTo(Json.object().put("A", 1));
    }

    @Test
    void refusesAPathThatItWouldChange() {
        assertThatIllegalArgumentException().isThrownBy(() -> API.get("v1/jobs"));
        assertThatIllegalArgumentException().isThrownBy(() -> API.get("/v1/job/{job}"));
    }

    @Test
    void aWebSocketReturnsAllMessagesOrTheReasonOfItsEnd() {
        AGENT.answers(echo(1000)).answers(echo(1011)).answers(403, "Permission denied");

        assertThat(API.get("/v1/x").webSocket("hello")).containsExactly("hello");
        assertThatThrownBy(() -> API.get("/v1/x").webSocket("hello"))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("the reason");
        assertThatThrownBy(() -> API.get("/v1/x").webSocket("hello"))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("Permission denied");
    }

    @Test
    void aWebSocketHasTheCallTimeout() {
        AGENT.answers(new MockResponse.Builder()
                .webSocketUpgrade(new WebSocketListener() {})
                .build());

        assertThatThrownBy(() ->
                        API.withCallTimeout(Duration.ofMillis(300)).get("/v1/x").webSocket("hello"))
                .isInstanceOf(ApiUnreachableException.class);
    }

    private static MockResponse echo(int closeCode) {
        return new MockResponse.Builder()
                .webSocketUpgrade(new WebSocketListener() {
                    @Override
                    public void onMessage(WebSocket socket, String text) {
                        socket.send(text);
                        socket.close(closeCode, "the reason");
                    }
                })
                .build();
    }
}
