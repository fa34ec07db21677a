package io.nonet.digitalocean.internal.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.digitalocean.fake.TestingTime;
import io.nonet.digitalocean.internal.api.ApiValue.Droplet;
import io.nonet.digitalocean.internal.api.ApiValue.Tag;
import io.nonet.digitalocean.internal.api.DigitalOceanApi.DropletOrder;
import io.nonet.digitalocean.internal.api.Exchange.Call;
import io.nonet.digitalocean.internal.api.Exchange.Reply;
import io.nonet.digitalocean.internal.api.Pauses.Retries;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import okhttp3.Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DigitalOceanApiTest {
    private static final String PAGE = "<html><head><title>502 Bad Gateway</title></head><body>nginx</body></html>";

    private final TestingTime time = new TestingTime();
    private final Deque<Object> answers = new ArrayDeque<>();
    private final List<String> calls = new ArrayList<>();
    private final List<String> bodies = new ArrayList<>();
    private final DigitalOceanApi api = new DigitalOceanApi(this::answer, time);

    private Reply answer(Call call) throws IOException {
        calls.add(call.toString());
        call.body().ifPresent(body -> bodies.add(body.toString()));
        Object next = answers.remove();
        if (next instanceof IOException failure) {
            throw failure;
        }
        return (Reply) next;
    }

    private void replies(int status, String body) {
        answers.add(new Reply(status, Headers.of(), body));
    }

    @Test
    void followsLinksToTheNextPage() {
        replies(200, """
                {"tags":[{"name":"a"}],"links":{"pages":{"next":"https://elsewhere.example/v2/tags?cursor=x%2By"}},"meta":{"total":9}}""");
        replies(
                200,
                "{\"tags\":[{\"name\":\"b\"}],\"links\":{\"pages\":{\"last\":\"https://elsewhere.example/v2/tags?page=9\"}}}");
        assertThat(api.tags()).extracting(Tag::name).containsExactly("a", "b");
        assertThat(calls).containsExactly("GET /v2/tags?per_page=200", "GET /v2/tags?cursor=x%2By");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1/steal?x=1", "@elsewhere.example/x", "http://x y/v2/tags page", "mailto:x", "/v1/tags"})
    void followsNoLinkToAnotherServer(String link) {
        // The call is repeated, as after a proxy's error page.
        for (int i = 0; i < 100; i++) {
            replies(200, "{\"tags\":[],\"links\":{\"pages\":{\"next\":\"" + link + "\"}}}");
        }
        assertThatThrownBy(() -> api.tags())
                .isInstanceOf(DigitalOceanException.class)
                .hasMessageContaining("a next page below /v2/");
        assertThat(calls).containsOnly("GET /v2/tags?per_page=200");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"droplets\":null}",
                "{\"droplets\":null,\"links\":null,\"meta\":{\"total\":0}}",
                "{\"links\":{},\"meta\":{\"total\":0}}",
                "{\"meta\":{}}",
                "{\"droplets\":[null]}"
            })
    void takesANullOrAbsentListForAnEmptyOne(String body) {
        replies(200, body);
        assertThat(api.droplets("t")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "", "{\"status\":\"ok\"}", "{\"droplets\":null,\"meta\":{\"total\":3}}"})
    void takesNoOtherAnswerForAnAccountWithoutDroplets(String body) {
        replies(200, body);
        assertThatThrownBy(() -> api.hasDropletsOnce("t")).isInstanceOf(DigitalOceanException.class);
    }

    @Test
    void endsIfPagesLinkToEachOther() {
        replies(200, "{\"tags\":[],\"links\":{\"pages\":{\"next\":\"https://x.example/v2/tags?page=2\"}}}");
        replies(200, "{\"tags\":[],\"links\":{\"pages\":{\"next\":\"https://x.example/v2/tags?page=2\"}}}");
        assertThat(api.tags()).isEmpty();
    }

    @Test
    void repeatsOnlyThePageThatFailed() {
        replies(
                200,
                "{\"tags\":[{\"name\":\"a\"}],\"links\":{\"pages\":{\"next\":\"https://x.example/v2/tags?page=2\"}}}");
        replies(502, PAGE);
        replies(200, "{\"tags\":[{\"name\":\"b\"}]}");
        assertThat(api.tags()).extracting(Tag::name).containsExactly("a", "b");
    }

    @Test
    void pausesBetweenCalls() {
        for (int i = 0; i < 9; i++) {
            replies(200, "{\"tags\":[]}");
            api.tags();
        }
        assertThat(time.nanos()).isEqualTo(Duration.ofMillis(8 * 300).toNanos());
    }

    @Test
    void fourCallsASecondArriveAtMostIfOneIsDelayed() {
        List<Long> arrivals = new ArrayList<>();
        DigitalOceanApi delayed = new DigitalOceanApi(
                call -> {
                    time.pause(Duration.ofMillis(arrivals.isEmpty() ? 280 : 0));
                    arrivals.add(Duration.ofNanos(time.nanos()).toMillis());
                    return new Reply(200, Headers.of(), "{\"tags\":[]}");
                },
                time);
        for (int i = 0; i < 6; i++) {
            delayed.tags();
        }
        assertThat(arrivals).containsExactly(280L, 300L, 600L, 900L, 1280L, 1580L);
    }

    @Test
    void waitsAsLongAsTheApiAsks() {
        answers.add(
                new Reply(429, Headers.of("Retry-After", "17"), "{\"id\":\"too_many_requests\",\"message\":\"slow\"}"));
        replies(200, "{\"tags\":[]}");
        api.tags();
        assertThat(time.nanos()).isEqualTo(Duration.ofSeconds(17).toNanos());
    }

    @Test
    void failsAtOnceIfTheApiAsksForTooLongAPause() {
        answers.add(new Reply(503, Headers.of("Retry-After", "999999999"), PAGE));
        assertThatThrownBy(api::tags).isInstanceOf(DigitalOceanException.class);
        assertThat(time.nanos()).isZero();
    }

    @Test
    void failsAfterTheTimeLimitIfNoCallsAreLeft() {
        for (int i = 0; i < 40; i++) {
            replies(429, "{\"id\":\"too_many_requests\",\"message\":\"API Rate limit exceeded.\"}");
        }
        assertThatThrownBy(api::tags)
                .isInstanceOf(DigitalOceanException.class)
                .hasMessageContaining("429")
                .hasMessageContaining("5000 calls an hour");
        assertThat(time.nanos())
                .isLessThan(Retries.LIMIT.toNanos() + Duration.ofSeconds(30).toNanos());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Something failed, please try again.", "Droplet already has a pending event."})
    void repeatsCallsAfterTemporaryErrors(String message) {
        replies(422, "{\"id\":\"unprocessable_entity\",\"message\":\"" + message + "\"}");
        replies(204, "");
        assertThat(api.deleteKey(7)).isTrue();
        assertThat(calls).hasSize(2);
    }

    @Test
    void repeatsNoCallAfterAPermanentError() {
        replies(
                422,
                "{\"id\":\"unprocessable_entity\",\"message\":\"Size is not available in this region.\",\"request_id\":\"r-1\"}");
        assertThatThrownBy(() -> api.deleteKey(7))
                .hasMessage("DigitalOcean: DELETE /v2/account/keys/7 was answered 422: Size is not available in this"
                        + " region. (request r-1)");
        assertThat(calls).hasSize(1);
    }

    @Test
    void parsesErrorsOfTagCalls() {
        replies(400, "{\"error\":\"name is invalid\",\"messages\":[\"only letters\"],\"root_causes\":[]}");
        assertThatThrownBy(() -> api.createTag("?")).hasMessageContaining("400: name is invalid; only letters");
    }

    @Test
    void parsesErrorPagesOfProxies() {
        replies(502, PAGE);
        assertThatThrownBy(() -> api.createTag("x"))
                .isInstanceOfSatisfying(
                        DigitalOceanException.class,
                        e -> assertThat(e.mayHaveHappened()).isTrue())
                .hasMessageContaining("502: a web page: 502 Bad Gateway");
    }

    @Test
    void refusesAProxysPageWithStatus200() {
        replies(200, PAGE);
        replies(204, "");
        assertThat(api.deleteTag("x")).isTrue();
        replies(200, PAGE);
        assertThatThrownBy(() -> api.createTag("x"))
                .isInstanceOf(DigitalOceanException.class)
                .hasMessageContaining("expected an object with tag, found a web page");
    }

    @Test
    void repeatsNoCallThatCreatesSomething() {
        answers.add(new SocketTimeoutException("timeout"));
        assertThatThrownBy(() -> api.createTag("x"))
                .isInstanceOfSatisfying(
                        DigitalOceanException.class,
                        e -> assertThat(e.mayHaveHappened()).isTrue());
        assertThat(calls).hasSize(1);
    }

    @Test
    void knowsThatARefusedConnectionSentNothing() {
        answers.add(new ConnectException("refused"));
        assertThatThrownBy(() -> api.createTag("x"))
                .isInstanceOfSatisfying(
                        DigitalOceanException.class,
                        e -> assertThat(e.mayHaveHappened()).isFalse());
    }

    @Test
    void repeatsADeletionWithoutAnswer() {
        answers.add(new EOFException("unexpected end of stream"));
        replies(404, "{\"id\":\"not_found\",\"message\":\"gone\"}");
        assertThat(api.deleteVpc("v")).isFalse();
        assertThat(calls).hasSize(2);
    }

    @Test
    void refusesToSendAPrivateKey() {
        String secret = "-----BEGIN OPENSSH PRIVATE KEY-----\nb3BlbnNzaC1rZXktdjE";
        assertThatThrownBy(() -> api.createKey("x", secret))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("b3BlbnNzaC1rZXktdjE");
        assertThat(calls).isEmpty();
    }

    @Test
    void disablesUnwantedFeaturesOfDroplets() {
        replies(202, "{\"droplets\":[{\"id\":1,\"name\":\"a\",\"status\":\"new\"}],\"links\":{}}");
        api.createDroplets(
                new DropletOrder(List.of("a"), "sgp1", "s-1vcpu-1gb", "debian-12-x64", 1, "v", List.of(), ""));
        assertThat(bodies)
                .singleElement()
                .asString()
                .contains(
                        "\"with_droplet_agent\":false", "\"monitoring\":false", "\"backups\":false", "\"ipv6\":false");
    }

    @Test
    void parsesDropletsWithoutAddresses() {
        replies(200, """
                {"droplets":[
                {"id":1,"name":"a","status":"new","networks":{},"tags":["t"]},
                {"id":2,"name":"b","status":"active","networks":{"v4":[{"ip_address":"10.0.0.2","type":"private"},
                {"ip_address":"203.0.113.2","type":"public"}],"v6":[]},"size":{"price_hourly":0.00893},"new_field":1}]}""");
        List<Droplet> droplets = api.droplets("t");
        assertThat(droplets).extracting(Droplet::isReady).containsExactly(false, true);
        assertThat(droplets.get(1).priceHourly()).isEqualByComparingTo("0.00893");
        assertThat(droplets.get(0).priceHourly()).isZero();
    }
}
