package io.nonet.scenarios.drills;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.KnownDifference;
import io.nonet.cluster.internal.TimingError;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.running.JobWaits;
import io.nonet.jobs.internal.running.TrafficSender;
import io.nonet.jobs.internal.steps.WorkloadSteps;
import io.nonet.junit.Story;
import io.nonet.observe.internal.Notes;
import io.nonet.observe.internal.Repair;
import io.nonet.scenarios.internal.WriteTraffic;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/**
 * The background load under which a scenario runs a maintenance procedure: a web job that gets requests, and a client that writes to each
 * of Consul and Nomad. {@link #finish} reports the failures and outages that they saw.
 */
final class Drill implements ClusterStory, AutoCloseable {
    private static final int INSTANCES = 3;
    /** Each write to Nomad is a job that stays, and a drill takes minutes. */
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(100);

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);
    private static final int ENOUGH_WRITES = 10;
    /** How long something must not work, after the reason for that was seen. It works within seconds without the mistake. */
    private static final Duration IN_VAIN = Duration.ofSeconds(15);

    final RunningJob web;

    private final RunningCluster cluster;
    private final Story story;
    private final Map<Agent, WriteTraffic> writes = new EnumMap<>(Agent.class);
    private final ServiceTraffic requests;
    private final long start;
    private final Duration limit;

    /** What a procedure may cost. */
    enum Loss {
        /** No acknowledged write, and no request. */
        NOTHING,
        /** Requests, but no write. */
        REQUESTS,
        /** The last writes before a disaster, and requests. */
        WRITES
    }

    /** Starts the load, and waits until it runs. */
    Drill(RunningCluster cluster, Story story) {
        this.cluster = cluster;
        this.story = story;
        this.limit = cluster.systems().withSlack(Polling.READY_AGAIN);
        this.start = cluster.timeline().nanos();
        this.web = run(shipped("web"));
        premise(
                "its instances are healthy",
                await("healthy instances", JobWaits.GET_HEALTHY),
                () -> assertThat(web.healthy()).hasSize(INSTANCES));
        // Through an agent that stays, as applications write.
        NodeSpec client = clients().get(0);
        JobSpec job = shipped("parameterized");
        for (Agent agent : Agent.values()) {
            // A new writer each time, since a drill may give the operator a token.
            WriteTraffic.Writer writer =
                    (key, value) -> WriteTraffic.writer(cluster, agent, client, CALL_TIMEOUT, () -> job)
                            .write(key, value);
            writes.put(
                    agent,
                    new WriteTraffic(
                            Map.of(agent.label() + "-on-" + client.name(), writer),
                            1,
                            BETWEEN_WRITES,
                            cluster.timeline()));
        }
        this.requests = TrafficSender.discovering(cluster, cluster.machines(), web.id());
        try {
            premise("clients write, and their requests are answered", () -> awaitLoad(0));
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public Story story() {
        return story;
    }

    WriteTraffic writes(Agent agent) {
        return requireNonNull(writes.get(agent));
    }

    private void awaitLoad(long since) {
        await("writes and answers", limit).untilAsserted(() -> {
            writes.forEach((agent, own) -> assertThat(own.acknowledgedSince(since))
                    .as("writes that %s has acknowledged", agent.title())
                    .isGreaterThanOrEqualTo(ENOUGH_WRITES));
            assertThat(requests.answersSince(since)).as("answers").isGreaterThanOrEqualTo(WorkloadSteps.ENOUGH_ANSWERS);
        });
    }

    /** Checks that the procedure has reached its goal. */
    void reached(String goal, ThrowingRunnable assertion) {
        check(goal, await(goal, limit), assertion);
    }

    /**
     * Checks that a mistake keeps the procedure from the same goal, and says how.
     *
     * @param sign what the log of this service says then, as a regular expression
     */
    void missed(String goal, ThrowingRunnable assertion, NodeSpec node, Service service, String sign) {
        Pattern pattern = Pattern.compile(sign);
        String line = story.step(
                "wait until the log of " + service.label() + " on " + node.name() + " shows the mistake",
                () -> await("a line with " + sign, Polling.READY_AGAIN)
                        .pollInterval(Duration.ofMillis(500))
                        .until(
                                () -> cluster.machines()
                                        .of(node)
                                        .log(service, 500)
                                        .lines()
                                        .filter(pattern.asPredicate())
                                        .findFirst(),
                                Optional::isPresent)
                        .orElseThrow());
        check(
                "with the mistake it is not so that " + goal,
                () -> assertThatThrownBy(() -> await(goal, IN_VAIN)
                                .pollInterval(Duration.ofMillis(250))
                                .untilAsserted(assertion))
                        .isInstanceOf(ConditionTimeoutException.class));
        Notes.incident(
                cluster.timeline(),
                "The mistake was made on purpose. It shows in the log of " + service.label() + " on " + node.name()
                        + ": " + line.strip());
    }

    /** Waits until the cluster is ready and the load runs again. Then stops that, and measures what was lost and for how long nobody could write. */
    void finish(Loss allowed) {
        awaitReady();
        reached("the job is healthy", () -> assertThat(web.healthy()).hasSize(INSTANCES));
        long since = now();
        check("clients write again, and their requests are answered", () -> awaitLoad(since));
        step("stop the clients", this::close);
        boolean isUnaided = !Repair.wasPerformedSince(cluster.timeline(), start);
        if (!isUnaided) {
            Notes.notCovered(
                    cluster.timeline(), "The outage is not measured, since Nonet's help may have shortened it.");
        }
        writes.forEach((agent, own) -> {
            Map<String, String> lost = new HashMap<>(own.acknowledged());
            lost.entrySet()
                    .removeAll(await("a read", SOON)
                            .until(() -> WriteTraffic.readAll(cluster, agent), any -> true)
                            .entrySet());
            measure(agent.label() + "-acknowledged-writes", own.acknowledged().size(), "writes");
            measure(agent.label() + "-lost-writes", lost.size(), "writes");
            if (isUnaided) {
                measure(agent.label() + "-write-outage", own.longestGapAfter(0).toNanos() / 1e9, "s");
            }
            // No election is shorter than Raft's time-out.
            if (isUnaided && agent == Agent.CONSUL && own.longestGapAfter(0).toSeconds() >= 1) {
                KnownDifference.CONSUL_MULTIPLIER.noteOn(cluster.timeline());
            }
            if (allowed != Loss.WRITES) {
                check(
                        agent.title() + " has every write that it acknowledged",
                        () -> assertThat(lost).isEmpty());
            }
        });
        measure("requests", requests.requests().size(), "requests");
        if (isUnaided) {
            measure("failed-requests", requests.failures().size(), "requests");
        }
        if (allowed == Loss.NOTHING) {
            check(
                    "no request failed",
                    TimingError.unless(() -> assertThat(requests.failures()).isEmpty()));
        }
    }

    /** Runs a second web job, on one client. It gets healthy only if Nomad there can register it in Consul. */
    RunningJob runOn(NodeSpec client) {
        return run(web.spec().withCount(1).with(job -> {
            job.put("ID", "new").put("Name", "new");
            job.withObject("/TaskGroups/0/Services/0").put("Name", "new");
            job.putArray("Constraints")
                    .addObject()
                    .put("LTarget", "${node.unique.name}")
                    .put("Operand", "=")
                    .put("RTarget", client.name());
        }));
    }

    /** Stops the load. Safe to repeat. */
    @Override
    public void close() {
        try (requests) {
            writes.values().forEach(WriteTraffic::close);
        }
    }
}
