package io.nonet.jobs.internal.discovery;

import io.nonet.client.ClientException;
import io.nonet.client.consul.Answer;
import io.nonet.client.consul.BlockingQuery;
import io.nonet.client.consul.Consistency;
import io.nonet.client.consul.ConsulClient;
import io.nonet.client.consul.ServiceInstance;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.LongestGap;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Polling;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/**
 * Follows the healthy instances of a service by blocking queries to Consul.
 *
 * <p>While Consul does not answer, the last answer counts. Safe for use by several threads.
 *
 * <p>A server that has just restarted knows no instance until it has caught up. So queries use the mode {@code consistent}. But Consul's
 * streaming backend serves those that wait for a change from any server, whatever their mode. So an answer with a lower index than the last
 * one does not count; the next query does not wait, and goes to the leader.
 */
public final class ConsulDiscovery implements Discovery {
    /** A server that no longer answers is noticed after this, and the call's own time limit. */
    private static final Duration LONGEST_QUERY = Duration.ofSeconds(1);
    /** Pause between two queries, so that a burst of changes needs only a few. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    /** Each query to an agent that is down costs a TLS handshake. */
    private static final Duration AFTER_FAILURE = Duration.ofMillis(100);

    private final ConsulClient consul;
    private final String service;
    private final Predicate<ServiceInstance> passes;
    private final Timeline timeline;
    /** The healthy instances by the time of each answer. */
    private final ConcurrentSkipListMap<Long, List<ServiceInstance>> answers = new ConcurrentSkipListMap<>();

    private final RepeatedWork polling;
    private BlockingQuery query = BlockingQuery.starting(LONGEST_QUERY);

    private long nextQuery;

    private ConsulDiscovery(ConsulClient consul, String service, Predicate<ServiceInstance> passes, Timeline timeline) {
        this.consul = consul.with(Consistency.CONSISTENT);
        this.service = service;
        this.passes = passes;
        this.timeline = timeline;
        this.polling = RepeatedWork.start(PAUSE, List.of(this::poll));
        try {
            Polling.await("Consul's answer on service " + service, Polling.SOON).until(() -> !answers.isEmpty());
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Follows the instances that Consul's servers report as healthy. Returns after the first answer. */
    public static ConsulDiscovery follow(ConsulClient consul, String service, Timeline timeline) {
        return new ConsulDiscovery(consul, service, ServiceInstance::isPassing, timeline);
    }

    /** Follows the instances that pass a test of your own. Returns after the first answer. */
    public static ConsulDiscovery follow(
            ConsulClient consul, String service, Predicate<ServiceInstance> passes, Timeline timeline) {
        return new ConsulDiscovery(consul, service, passes, timeline);
    }

    /** Follows the healthy instances, and also those that pass a test of your own. It sees each instance of each answer. */
    public static ConsulDiscovery followAtAgents(
            Cluster cluster, String service, Predicate<ServiceInstance> alsoCounts) {
        return new ConsulDiscovery(
                cluster.consul(), service, alsoCounts.or(new AgentsView(cluster)::passes), cluster.timeline());
    }

    private void poll() {
        if (timeline.nanos() < nextQuery) {
            return;
        }
        try {
            Answer<List<ServiceInstance>> answer = consul.health().service(service, query);
            boolean outdated = answer.metadata().index() < query.index();
            query = query.after(answer.metadata());
            if (!outdated) {
                answers.put(
                        timeline.nanos(), answer.value().stream().filter(passes).toList());
            }
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            // Agent or servers are down: clients go on with the last answer.
            nextQuery = timeline.nanos() + AFTER_FAILURE.toNanos();
            query = BlockingQuery.starting(LONGEST_QUERY);
        }
    }

    @Override
    public List<Instance> now() {
        return listed().stream().map(Instance::of).toList();
    }

    /** The same instances, with all that Consul says of them. */
    public List<ServiceInstance> listed() {
        var latest = answers.lastEntry();
        return latest == null ? List.of() : latest.getValue();
    }

    /** Whether such an instance was healthy in any answer so far. */
    public boolean everHad(Predicate<ServiceInstance> wanted) {
        return answers.descendingMap().values().stream().flatMap(List::stream).anyMatch(wanted);
    }

    /** The lowest number of healthy instances since this moment of the timeline. */
    public int fewestSince(long nanos) {
        var before = answers.floorEntry(nanos);
        int fewest = before == null ? 0 : before.getValue().size();
        return answers.tailMap(nanos).values().stream().mapToInt(List::size).reduce(fewest, Math::min);
    }

    /** The longest time without an answer from Consul since this moment of the timeline. */
    public Duration longestUnansweredSince(long nanos) {
        LongestGap gap = new LongestGap(nanos);
        answers.tailMap(nanos).keySet().forEach(gap::add);
        gap.add(timeline.nanos());
        return gap.longest();
    }

    /** Stops the queries. Results stay available. */
    @Override
    public void close() {
        polling.interrupt();
    }
}
