package io.nonet.jobs.internal.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.JobSpec;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.TimingError;
import io.nonet.jobs.internal.discovery.ConsulDiscovery;
import io.nonet.jobs.internal.health.StartBlocker;
import io.nonet.jobs.internal.health.Uptime;
import io.nonet.jobs.internal.parse.ShippedJobFiles;
import io.nonet.jobs.internal.running.JobState;
import io.nonet.jobs.internal.running.JobWait;
import io.nonet.jobs.internal.running.JobWaits;
import io.nonet.jobs.internal.running.SubmittedJob;
import io.nonet.jobs.internal.running.TrafficSender;
import io.nonet.junit.Story;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.ClusterStory;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.scenarios.workload.ServiceTraffic;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The steps and checks that the scenarios about jobs share. A scenario is one of Nonet's own JUnit tests on a cluster.
 *
 * <p>From {@link #begin} on Nomad and Consul are {@linkplain NomadConsulComparison compared}; {@link #close} checks that they agreed.
 */
public record WorkloadSteps(Cluster cluster, Machines machines, Story story, NomadConsulComparison comparison)
        implements ClusterStory, AutoCloseable {
    /** About two seconds of traffic. */
    public static final int ENOUGH_ANSWERS = 100;
    /** Failed requests in a message. */
    private static final int SHOWN = 5;

    public static WorkloadSteps begin(Cluster cluster, Machines machines, Story story) {
        return new WorkloadSteps(cluster, machines, story, NomadConsulComparison.watch(cluster));
    }

    /** Runs one of the jobs in this artifact, and waits until this number of allocations is healthy. */
    public RunningJob run(String job, int healthy) {
        return run(job, spec -> spec, healthy);
    }

    /** Runs one of the jobs in this artifact with another count, and waits until it is healthy. */
    public RunningJob runWithCount(String job, int count) {
        return run(job, spec -> spec.withCount(count), count);
    }

    /** Runs one of the jobs in this artifact with a change, and waits until this number of allocations is healthy. */
    public RunningJob run(String job, UnaryOperator<JobSpec> change, int healthy) {
        JobSpec spec = change.apply(shipped(job));
        long start = now();
        RunningJob running = step("run " + ShippedJobFiles.read(job).name(), () -> RunningJob.run(cluster, spec));
        step(
                "wait until " + healthy + " allocations of " + running.id() + " are healthy",
                () -> awaitCount(running, healthy, JobWaits.GET_HEALTHY, state -> state.lackOfHealth(healthy)));
        measure("time-to-healthy", since(start), JobWaits.HEALTHY);
        return running;
    }

    /**
     * Waits until exactly this number of allocations runs, all of the version that was last submitted, and they have been healthy for their
     * {@code min_healthy_time}.
     */
    public void awaitHealthy(RunningJob job, int count) {
        Duration limit = JobWaits.GET_HEALTHY.plus(
                Uptime.forScenario(SubmittedJob.of(job).model(), cluster.timeline())
                        .limit());
        awaitCount(
                job,
                count,
                limit,
                JobWaits.staying(
                        model -> Uptime.forScenario(model, cluster.timeline()), state -> state.lackOfHealth(count)));
    }

    private static void awaitCount(
            RunningJob job, int count, Duration limit, Function<JobState, Optional<String>> lack) {
        // A scenario ends tasks and takes their room on purpose.
        new JobWait(SubmittedJob.of(job), StartBlocker.Limit.USUAL, warning -> {})
                .withChecks()
                .until("job " + job.id() + " has " + count + " healthy allocations", limit, lack);
    }

    /** Starts clients that request {@code /} from a service in Consul, and waits for enough answers. */
    public ServiceTraffic askFor(String service) {
        return startClients(service, () -> TrafficSender.discovering(cluster, machines, service));
    }

    private ServiceTraffic startClients(String what, Supplier<ServiceTraffic> start) {
        ServiceTraffic traffic = step("start clients that ask service " + what, start);
        try {
            enoughAnswers("at the start", traffic, 0);
        } catch (RuntimeException | Error e) {
            traffic.close();
            throw e;
        }
        return traffic;
    }

    /** Waits for enough answers to requests that start after this moment of the timeline; see {@link Story#enoughSince}. */
    public void enoughAnswers(String when, ServiceTraffic traffic, long since) {
        story.enoughSince(
                since,
                "at least " + ENOUGH_ANSWERS + " requests were answered " + when,
                () -> await(ENOUGH_ANSWERS + " answers", SOON)
                        .untilAsserted(() -> assertThat(traffic.answersSince(since))
                                .as("answered requests")
                                .isGreaterThanOrEqualTo(ENOUGH_ANSWERS)));
    }

    /**
     * Checks that at most one instance of a service was missing at any time since this moment of the timeline.
     *
     * @param count the job's number of instances
     */
    public void noMoreThanOneMissed(ConsulDiscovery instances, int count, long since) {
        premise(
                "Consul reported the instances all the time",
                () -> assertThat(instances.longestUnansweredSince(since))
                        .as("the longest time without an answer")
                        .isLessThanOrEqualTo(NomadConsulComparison.gapLimit()));
        check(
                "at most one instance was missing at any time",
                () -> assertThat(instances.fewestSince(since))
                        .as("fewest healthy instances at any time, of %d", count)
                        .isGreaterThanOrEqualTo(count - 1));
    }

    /** Stops the clients, records measurements, and checks that no request failed. */
    public void noneFailed(ServiceTraffic traffic) {
        noneFailed("", traffic);
    }

    /**
     * Does the same for one of several groups of clients in a test.
     *
     * @param prefix for the names of the measurements, such as {@code drain-}
     */
    public void noneFailed(String prefix, ServiceTraffic traffic) {
        noneFailed(prefix, traffic, "");
    }

    /** Does the same, and adds advice to the message if a request failed. */
    public void noneFailed(String prefix, ServiceTraffic traffic, String advice) {
        stop("stop the clients", prefix, traffic);
        check("no request failed", TimingError.unless(() -> {
            List<Answered> failures = traffic.failures();
            if (!failures.isEmpty()) {
                throw new AssertionError(failures.size() + " of "
                        + traffic.requests().size() + " requests to " + traffic.service() + " failed:"
                        + failures.stream()
                                .limit(SHOWN)
                                .map(failure -> "\n  - " + failure)
                                .collect(Collectors.joining())
                        + (failures.size() > SHOWN ? "\n  …" : "")
                        + advice);
            }
        }));
    }

    /**
     * Stops the clients and records measurements, where failed requests are allowed.
     *
     * @param reason why requests may fail, such as {@code there is one instance}
     */
    public void someMayHaveFailed(String reason, ServiceTraffic traffic) {
        someMayHaveFailed("", reason, traffic);
    }

    /** Does the same for one of several groups of clients; the names of the measurements start with the prefix. */
    public void someMayHaveFailed(String prefix, String reason, ServiceTraffic traffic) {
        stop("stop the clients; requests may have failed: " + reason, prefix, traffic);
    }

    private void stop(String description, String prefix, ServiceTraffic traffic) {
        step(description, traffic::close);
        measure(prefix + "requests", traffic.requests().size(), "requests");
        measure(prefix + "failed-requests", traffic.failures().size(), "requests");
        measure(prefix + "requests-per-second", traffic.perSecond(), "requests/s");
        List<Answered> all = traffic.requests();
        measure(prefix + "latency-p50", TrafficSender.latency(all, 0.5).toNanos() / 1e6, "ms");
        measure(prefix + "latency-p99", TrafficSender.latency(all, 0.99).toNanos() / 1e6, "ms");
        measure(prefix + "latency-max", TrafficSender.latency(all, 1).toNanos() / 1e6, "ms");
    }

    /** The ids of a node's services in Consul, without those of the agents. */
    public List<String> servicesOn(NodeSpec node) {
        return NomadConsulComparison.tasksServices(cluster).stream()
                .filter(instance -> instance.node().name().equals(node.name()))
                .map(instance -> instance.service().id())
                .toList();
    }

    /** Ends the comparison, and checks that Nomad and Consul agreed, but for the time that updates take. */
    @Override
    public void close() {
        comparison.close();
        premise(
                "Nomad and Consul were compared",
                () -> assertThat(comparison.compared()).isPositive());
        premise(
                "Nomad and Consul were compared all the time",
                () -> assertThat(comparison.longestGap())
                        .as("the longest time without a comparison")
                        .isLessThanOrEqualTo(NomadConsulComparison.gapLimit()));
        check(
                "Nomad and Consul agreed on which services run where",
                TimingError.unless(() -> assertThat(comparison.mismatches())
                        .as("disagreements, and how long each lasted")
                        .isEmpty()));
        measure(
                "longest-disagreement-of-nomad-and-consul",
                comparison.longestMismatch(),
                NomadConsulComparison.bound());
    }
}
