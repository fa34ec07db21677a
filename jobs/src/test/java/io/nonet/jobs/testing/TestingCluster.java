package io.nonet.jobs.testing;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.jobs.internal.running.ClusterJob;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.topology.Topology;
import io.nonet.topology.pki.Identity;
import io.nonet.topology.pki.internal.ClusterSecrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.tls.Certificates;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;

/** A cluster of nine nodes whose agents are all one HTTPS server. It answers each path as told, and all others with 500. */
public final class TestingCluster implements AutoCloseable {
    private final Map<String, Function<RecordedRequest, MockResponse>> answers = new ConcurrentHashMap<>();
    private final MockWebServer server = new MockWebServer();
    private final RunningCluster cluster;

    /** @param folder gets the operator's certificate */
    public TestingCluster(Path folder) {
        this(folder, System::nanoTime);
    }

    /** The same with a clock for the timeline. */
    public TestingCluster(Path folder, LongSupplier nanos) {
        ClusterSecrets secrets = StandingCluster.secrets();
        start(secrets.of(Topology.nineNodes().nodes().get(0)), secrets.caCertificatePem());
        cluster = StandingCluster.of(folder, node -> new TestingMachine(node, server.getPort()), nanos);
    }

    private void start(Identity identity, String authority) {
        server.useHttps(new HandshakeCertificates.Builder()
                .heldCertificate(HeldCertificate.decode(identity.certificatePem() + identity.privateKeyPem()))
                .addTrustedCertificate(Certificates.decodeCertificatePem(authority))
                .build()
                .sslSocketFactory());
        server.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                return answers.getOrDefault(request.getUrl().encodedPath(), any -> response(500, "No cluster leader"))
                        .apply(request);
            }
        });
        try {
            server.start(InetAddress.getByName("127.0.0.1"), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets the answer for this path; {@link UsualFields} completes it. */
    public TestingCluster answers(String path, String json) {
        String complete = UsualFields.added(path, json);
        return answers(path, any -> response(200, complete));
    }

    /** Lets Nomad have this job as its version 0, without a deployment, and with nothing left to place. */
    public RunningJob runs(JobSpec job) {
        String path = "/v1/job/" + job.id();
        answers(path, job.json().put("Version", 0).toString())
                .answers(path + "/deployments", "[]")
                .answers(path + "/evaluations", "[]")
                .answers(path + "/plan", "{\"FailedTGAllocs\": null, \"Annotations\": null}");
        return new ClusterJob(cluster, job);
    }

    /** Sets what answers each request for this path. */
    public TestingCluster answers(String path, Function<RecordedRequest, MockResponse> answer) {
        answers.put(path, answer);
        return this;
    }

    /** Sets the message that this path returns with status 500. */
    public TestingCluster refuses(String path, String message) {
        return answers(path, any -> response(500, message));
    }

    private static MockResponse response(int status, String body) {
        return new MockResponse.Builder().code(status).body(body).build();
    }

    public RunningCluster cluster() {
        return cluster;
    }

    @Override
    public void close() {
        server.close();
    }
}
