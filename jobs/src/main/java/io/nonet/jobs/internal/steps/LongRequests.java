package io.nonet.jobs.internal.steps;

import io.nonet.client.consul.ServiceInstance;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.discovery.Instance;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.jobs.internal.running.ServiceClient;
import io.nonet.jobs.internal.running.ServiceClient.Target;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.Polling;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Slow requests, one to each instance of a service. They show whether a task that Nomad stops finishes its answers first. */
public final class LongRequests implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Relay relay;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CompletableFuture<Ended>> requests = new ArrayList<>();

    /**
     * A request that has ended.
     *
     * @param allocation the id of the allocation that was asked
     * @param at the time when the answer was complete, or broken off
     */
    public record Ended(String allocation, Answered answer, Instant at) {}

    private LongRequests(Relay relay) {
        this.relay = relay;
    }

    /**
     * Sends the requests; returns at once.
     *
     * @param passing instances that Nomad has registered
     * @param path the path to request from each
     */
    public static LongRequests begin(Cluster cluster, Machines machines, List<ServiceInstance> passing, String path) {
        LongRequests requests = new LongRequests(Relay.start(cluster, machines));
        try {
            passing.forEach(instance -> requests.send(cluster.timeline(), instance, path));
            return requests;
        } catch (RuntimeException e) {
            requests.close();
            throw e;
        }
    }

    private void send(Timeline timeline, ServiceInstance instance, String path) {
        Target target = Target.of(Instance.of(instance), path);
        ServiceClient client = new ServiceClient(() -> Optional.of(target), Optional.of(relay), TIMEOUT);
        String allocation = ServiceBlock.allocationId(instance.service().id()).orElseThrow();
        requests.add(CompletableFuture.supplyAsync(
                () -> {
                    Answered answer = client.request(timeline.nanos(), timeline::nanos);
                    return new Ended(allocation, answer, timeline.instant());
                },
                threads));
    }

    /** Waits until all requests have ended, and returns them. Each takes at most 30 s. */
    public List<Ended> await() {
        Polling.await("the end of " + requests.size() + " long requests", TIMEOUT.plus(Polling.SOON))
                .until(() -> requests.stream().allMatch(CompletableFuture::isDone));
        return requests.stream().map(CompletableFuture::join).toList();
    }

    /** Cancels requests that are still under way. */
    @Override
    public void close() {
        threads.shutdownNow();
        relay.close();
    }
}
