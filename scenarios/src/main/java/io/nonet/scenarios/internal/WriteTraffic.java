package io.nonet.scenarios.internal;

import static io.nonet.scenarios.workload.Polling.SOON;
import static io.nonet.scenarios.workload.Polling.await;
import static java.util.stream.Collectors.toUnmodifiableMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.ApiException;
import io.nonet.client.ClientException;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.KeyValue;
import io.nonet.client.nomad.JobSpec;
import io.nonet.client.nomad.JobStub;
import io.nonet.client.nomad.NomadClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.jobs.internal.parse.JobParser;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Outcome;
import io.nonet.observe.Timeline;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Clients that write one new key after another until they are stopped, to see whether acknowledged writes get lost.
 *
 * <p>In Consul they write keys, in Nomad parameterized jobs, which are registered without ever running. Each write is recorded on the
 * timeline: as failed only if it certainly did not happen, otherwise as unknown. Thread-safe.
 */
public final class WriteTraffic implements AutoCloseable {
    private static final String KEYS = "scenario/";
    private static final String JOBS = "scenario-";

    /** Between an answer and the next write. Some thirty writes a second show gaps as short as 30 ms. */
    private static final Duration PAUSE = Duration.ofMillis(25);

    /** Part of each key, so that writes of earlier traffic to the same cluster do not count for this one. */
    private final String name = UUID.randomUUID().toString().substring(0, 8);

    private final Timeline timeline;
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final AtomicInteger attempts = new AtomicInteger();
    private final ConcurrentLinkedQueue<Long> acknowledgedAt = new ConcurrentLinkedQueue<>();

    private final RepeatedWork writing;

    /** Writes a key; throws a {@link ClientException} if the write is not acknowledged. */
    public interface Writer {
        void write(String key, String value);
    }

    /** A writer that uses the agent on a node, and waits this long for each answer. */
    public static Writer writer(Cluster cluster, Agent agent, NodeSpec node, Duration callTimeout) {
        return writer(
                cluster,
                agent,
                node,
                callTimeout,
                () -> JobParser.of(ShippedJobFiles.read("parameterized")).parse(cluster.nomad(node)));
    }

    /** Returns a writer that writes copies of this job to Nomad. */
    public static Writer writer(
            Cluster cluster, Agent agent, NodeSpec node, Duration callTimeout, Supplier<JobSpec> original) {
        if (agent == Agent.CONSUL) {
            ConsulClient consul = cluster.consul(node).withCallTimeout(callTimeout);
            return (key, value) -> consul.kv().put(KEYS + key, value);
        }
        NomadClient nomad = cluster.nomad(node);
        JobSpec job = original.get();
        NomadClient withTimeout = nomad.withCallTimeout(callTimeout);
        return (key, value) -> withTimeout
                .jobs()
                .run(job.with(json -> json.put("ID", JOBS + key).put("Name", value)));
    }

    /**
     * Starts the clients.
     *
     * @param writers by the name of the node that they write to
     * @param clients number of clients for each writer
     */
    public WriteTraffic(Map<String, Writer> writers, int clients, Timeline timeline) {
        this(writers, clients, PAUSE, timeline);
    }

    /** Starts the clients with another pause between an answer and the next write. */
    public WriteTraffic(Map<String, Writer> writers, int clients, Duration pause, Timeline timeline) {
        this.timeline = timeline;
        List<Runnable> loops = new ArrayList<>();
        writers.forEach((target, writer) -> {
            AtomicInteger written = new AtomicInteger();
            Runnable loop = () -> write(target, writer, name + "-via-" + target + "-" + written.incrementAndGet());
            loops.addAll(Collections.nCopies(clients, loop));
        });
        this.writing = RepeatedWork.start(pause, loops);
    }

    private void write(String target, Writer writer, String key) {
        String value = "value of " + key;
        long start = timeline.nanos();
        Outcome outcome = Outcome.OK;
        Optional<String> error = Optional.empty();
        try {
            writer.write(key, value);
        } catch (ClientException e) {
            outcome = outcome(e);
            error = Optional.of(e.inOneWord());
        }
        long end = timeline.nanos();
        if (outcome == Outcome.OK) {
            acknowledged.put(key, value);
            acknowledgedAt.add(end);
        }
        attempts.incrementAndGet();
        timeline.record(new Request(
                "writer via " + target,
                "write",
                target,
                Optional.of(key),
                Optional.of('"' + value + '"'),
                outcome,
                start,
                Duration.ofNanos(end - start),
                error));
    }

    /** A write certainly did not happen if the agent refused the connection, or knew no leader to forward it to. */
    private static Outcome outcome(ClientException e) {
        boolean refused = e instanceof ApiException answer && answer.isNoLeader();
        return refused || e.getCause() instanceof ConnectException ? Outcome.FAIL : Outcome.INFO;
    }

    public Map<String, String> acknowledged() {
        return Map.copyOf(acknowledged);
    }

    /** The number of writes that have ended, acknowledged or not. */
    public int attempts() {
        return attempts.get();
    }

    public long acknowledgedSince(long nanos) {
        return acknowledgedAt.stream().filter(at -> at > nanos).count();
    }

    public void awaitAcknowledged(long since, int count) {
        await(count + " acknowledged writes", SOON)
                .untilAsserted(() -> assertThat(acknowledgedSince(since))
                        .as("acknowledged writes")
                        .isGreaterThanOrEqualTo(count));
    }

    public void awaitAttempts(int count) {
        await(count + " attempted writes", SOON)
                .untilAsserted(
                        () -> assertThat(attempts()).as("attempted writes").isGreaterThanOrEqualTo(count));
    }

    /** The longest time without an acknowledgement that ended after this moment of the timeline; zero if none did. */
    public Duration longestGapAfter(long nanos) {
        return Duration.ofNanos(gapsAfter(nanos).max().orElse(0));
    }

    /** The total time without acknowledgements, not counting gaps up to the usual length. */
    public Duration gapsAfter(long nanos, Duration usual) {
        return Duration.ofNanos(
                gapsAfter(nanos).filter(gap -> gap > usual.toNanos()).sum());
    }

    private LongStream gapsAfter(long nanos) {
        List<Long> times = acknowledgedAt.stream().sorted().toList();
        return IntStream.range(1, times.size())
                .filter(i -> times.get(i) > nanos)
                .mapToLong(i -> times.get(i) - times.get(i - 1));
    }

    /**
     * Stops the clients, and returns once no write is under way. Safe to repeat.
     *
     * @throws IllegalStateException if a client has stopped early, by an error other than a {@link ClientException}
     */
    @Override
    public void close() {
        writing.close();
    }

    /**
     * Everything that any traffic has written to the cluster, by key. A majority of Consul's servers confirms it; Nomad's leader answers
     * from its own state, without asking the others whether it still leads.
     */
    public static Map<String, String> readAll(Cluster cluster, Agent agent) {
        return agent == Agent.CONSUL ? keys(cluster.consul().with(Consistency.CONSISTENT)) : jobs(cluster.nomad());
    }

    /** Returns everything that was written, as one server has it in its own state. */
    public static Map<String, String> readAllFrom(Cluster cluster, Agent agent, NodeSpec server) {
        return agent == Agent.CONSUL
                ? keys(cluster.consul(server).with(Consistency.STALE))
                : jobs(cluster.nomad(server).stale());
    }

    private static Map<String, String> keys(ConsulClient consul) {
        return consul.kv().list(KEYS).stream()
                .collect(toUnmodifiableMap(entry -> entry.key().substring(KEYS.length()), KeyValue::text));
    }

    private static Map<String, String> jobs(NomadClient nomad) {
        return nomad.jobs().list(JOBS).stream()
                .collect(toUnmodifiableMap(job -> job.id().substring(JOBS.length()), JobStub::name));
    }
}
