package io.nonet.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.internal.Json;
import io.nonet.topology.pki.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.QueueDispatcher;
import mockwebserver3.RecordedRequest;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A fake agent: an HTTPS server that requires a client certificate, gives prepared answers and records the requests.
 *
 * <p>As a JUnit extension it is reset before each test, and closed after the last one.
 */
public final class TestingAgent implements AutoCloseable, BeforeEachCallback, AfterAllCallback {

    static final HeldCertificate AUTHORITY = authority("agents' authority");

    private static final MutualTls TLS = MutualTls.client(identity(AUTHORITY), AUTHORITY.certificatePem());
    private static final HandshakeCertificates SERVER = server("127.0.0.1");

    private final MockWebServer server = new MockWebServer();
    private final HttpApi api;
    private int read;

    public TestingAgent() {
        this(SERVER);
    }

    TestingAgent(HandshakeCertificates certificates) {
        server.setServerSocketFactory(new PromptServerSockets());
        server.useHttps(certificates.sslSocketFactory());
        server.requireClientAuth();
        try {
            server.start(InetAddress.getByName("127.0.0.1"), 0);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        api = HttpApi.at(base(), TLS);
    }

    /** The address of its API. */
    public URI base() {
        return URI.create("https://127.0.0.1:" + server.getPort());
    }

    /** A client certificate that this agent accepts, and the CA of its own. */
    public MutualTls tls() {
        return TLS;
    }

    HttpApi api() {
        return api;
    }

    /** Deletes all prepared answers and recorded requests. */
    @Override
    public void beforeEach(ExtensionContext context) {
        server.setDispatcher(new QueueDispatcher());
        while (unread() > 0) {
            request();
        }
    }

    /** Prepares the next answer: status 200 with this JSON. */
    public TestingAgent answers(String json) {
        return answers(200, json);
    }

    /** Prepares the next answer: status 200 with this JSON, and the headers of a query that Consul's leader answers. */
    public TestingAgent answersQuery(String json) {
        return answers(new MockResponse.Builder()
                .addHeader("X-Consul-Index", "10")
                .addHeader("X-Consul-KnownLeader", "true")
                .addHeader("X-Consul-LastContact", "0")
                .body(json)
                .build());
    }

    /** Prepares the next answer. */
    public TestingAgent answers(int status, String body) {
        return answers(new MockResponse.Builder()
                .code(status)
                .addHeader("Content-Type", body.startsWith("{") ? "application/json" : "text/plain")
                .body(body)
                .build());
    }

    /** Prepares the next answer. */
    public TestingAgent answers(MockResponse response) {
        server.enqueue(response);
        return this;
    }

    /** The next request, as {@code GET /path?query}. */
    public String asked() {
        RecordedRequest request = request();
        return request.getMethod() + " " + request.getTarget();
    }

    /** The next request, as {@code PUT /path?query body}. */
    public String askedWithBody() {
        RecordedRequest request = request();
        return request.getMethod() + " " + request.getTarget() + " "
                + (request.getBody() == null ? "" : request.getBody().utf8());
    }

    /** The body of the next request, as JSON. */
    public JsonNode askedJson() {
        try {
            return Objects.requireNonNull(Json.parse(request().getBody().utf8(), JsonNode.class));
        } catch (JsonProcessingException failure) {
            throw new AssertionError(failure);
        }
    }

    /** The next request that was not read yet; waits up to 5 s for it. */
    public RecordedRequest request() {
        try {
            RecordedRequest request = server.takeRequest(5, TimeUnit.SECONDS);
            if (request == null) {
                throw new AssertionError("No call arrived");
            }
            read++;
            return request;
        } catch (InterruptedException interruption) {
            throw new AssertionError(interruption);
        }
    }

    /** The number of requests that were not read yet. */
    public int unread() {
        return server.getRequestCount() - read;
    }

    @Override
    public void afterAll(ExtensionContext context) {
        close();
    }

    @Override
    public void close() {
        server.close();
    }

    static HeldCertificate authority(String name) {
        return new HeldCertificate.Builder()
                .commonName(name)
                .certificateAuthority(0)
                .build();
    }

    static Identity identity(HeldCertificate authority) {
        HeldCertificate held = new HeldCertificate.Builder()
                .commonName("operator")
                .signedBy(authority)
                .build();
        return new Identity(held.certificatePem(), held.privateKeyPkcs8Pem());
    }

    static HandshakeCertificates server(String host) {
        HeldCertificate held = new HeldCertificate.Builder()
                .commonName("agent")
                .addSubjectAlternativeName(host)
                .signedBy(AUTHORITY)
                .build();
        return new HandshakeCertificates.Builder()
                .heldCertificate(held)
                .addTrustedCertificate(AUTHORITY.certificate())
                .build();
    }
}
