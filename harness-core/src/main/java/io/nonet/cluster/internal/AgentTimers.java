package io.nonet.cluster.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.client.internal.GoDuration;
import io.nonet.client.internal.Json;
import io.nonet.client.nomad.SchedulerConfiguration;
import io.nonet.topology.Agent;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The timers that some agents of Consul or Nomad run with, by their own reports. Where the agents differ, the longest counts. A timer that
 * is reported as zero, or not at all, has the vendor's default. Immutable.
 *
 * <p>Example: {@code cluster.nomadSystem().timers().heartbeatGrace()}.
 */
public final class AgentTimers {
    /** An agent that really leaves has ended by then: {@code gracefulTimeout} of Consul's agent, which is longer than Nomad's. */
    public static final Duration LONGEST_LEAVE = Duration.ofSeconds(15);

    /** How often gossip calls a member that has failed: {@code ReconnectInterval} of {@code hashicorp/serf}. No setting changes it. */
    public static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(30);

    /** How often a leader compares Raft's peers with gossip's members: {@code ReconcileInterval} in both. No setting changes it. */
    public static final Duration RECONCILE_INTERVAL = Duration.ofSeconds(60);

    /**
     * The longest time between two full syncs, in which a Consul agent registers what the catalog lacks: {@code AEInterval} of a minute,
     * and a random delay of up to as much. That holds for up to 128 nodes.
     */
    public static final Duration FULL_SYNC = Duration.ofMinutes(2);

    /** The most rounds of one election. */
    public static final int ELECTION_ROUNDS = 5;

    private final boolean isConsul;
    private final List<JsonNode> reports;
    private final JsonNode autopilot;

    /**
     * @param reports of each agent's {@code /v1/agent/self}, Consul's {@code DebugConfig} or Nomad's {@code config}; at least one, which
     *     may be a missing node
     * @param autopilot the answer of {@code /v1/operator/autopilot/configuration}, or a missing node
     */
    public AgentTimers(Agent agent, List<JsonNode> reports, JsonNode autopilot) {
        this.isConsul = agent == Agent.CONSUL;
        this.reports = List.copyOf(reports);
        this.autopilot = autopilot;
    }

    /** The factor of Raft's time-outs. Consul reports only its product with one second. */
    public int raftMultiplier() {
        return isConsul
                ? (int) longest("/ConsulRaftElectionTimeout", 5).toSeconds()
                : largest("/Server/RaftMultiplier", 1);
    }

    /** From a leader's death to the next leader: 3 heartbeat time-outs, and 2 election time-outs for each round. */
    public Duration election() {
        return Duration.ofSeconds((3 + 2L * ELECTION_ROUNDS) * raftMultiplier());
    }

    /** Returns {@code heartbeat_grace} of Nomad's servers. */
    public Duration heartbeatGrace() {
        return longest("/Server/HeartbeatGrace", 10);
    }

    /** Returns {@code min_heartbeat_ttl} of Nomad's servers. */
    public Duration minHeartbeatTtl() {
        return longest("/Server/MinHeartbeatTTL", 10);
    }

    /** How long a new leader of Nomad waits for each client's first heartbeat. */
    public Duration failoverHeartbeatTtl() {
        return longest("/Server/FailoverHeartbeatTTL", 300);
    }

    /** The longest time between two heartbeats of a client ({@code resetHeartbeatTimer} in {@code nomad/heartbeat.go}). */
    public Duration heartbeatInterval() {
        return minHeartbeatTtl().multipliedBy(2);
    }

    /** The longest time from a client's last heartbeat until the leader that got it takes the client as down. */
    public Duration clientGivenUp() {
        return heartbeatInterval().plus(heartbeatGrace());
    }

    /** The pause between an agent's attempts to join after its start; zero if it has no addresses to retry. */
    public Duration retryInterval() {
        return isConsul
                ? retryInterval("/RetryJoinLAN", "/RetryJoinIntervalLAN")
                : longestOf(Stream.of("/Server", "/Server/ServerJoin", "/Client/ServerJoin")
                        .map(block -> retryInterval(block + "/RetryJoin", block + "/RetryInterval")));
    }

    private Duration retryInterval(String addresses, String interval) {
        return longestOf(reports.stream()
                .filter(report -> report.at(addresses).size() > 0)
                .map(report -> duration(report.at(interval), 30)));
    }

    /** How often each member of gossip probes another. Nomad always has that of memberlist's {@code DefaultWANConfig}. */
    public Duration probeInterval() {
        return longest("/GossipLANProbeInterval", isConsul ? 1 : 5);
    }

    /** Returns for how many of these intervals a suspected member can prove that it is alive. */
    public int suspicionMultiplier() {
        return largest("/GossipLANSuspicionMult", isConsul ? 4 : 6);
    }

    /** How long a server must be healthy before autopilot gives it a vote. */
    public Duration stabilization() {
        return duration(autopilot.path("ServerStabilizationTime"), 10);
    }

    /** The longest {@code kill_timeout} that a Nomad client grants. */
    public Duration maxKillTimeout() {
        return longest("/Client/MaxKillTimeout", 30);
    }

    /** How long a Nomad client lets a template's data settle before it renders them. */
    public Duration templateWait() {
        return longestOf(
                Stream.of("Wait", "WaitBounds").map(block -> longest("/Client/TemplateConfig/" + block + "/Min", 0)));
    }

    /** The deadline of a Nomad client's {@code drain_on_shutdown}; empty if none has that block. */
    public Optional<Duration> drainDeadline() {
        return reports.stream()
                .map(report -> report.at("/Client/Drain"))
                .filter(JsonNode::isObject)
                .map(drain -> duration(drain.path("Deadline"), 3600))
                .max(Comparator.naturalOrder());
    }

    /** The settings with which Nomad's scheduler begins: {@code default_scheduler_config}, which replaces all defaults. */
    public JsonNode initialScheduler() {
        if (!(reports.get(0).at("/Server/DefaultSchedulerConfig") instanceof ObjectNode own)) {
            return Json.MAPPER
                    .<ObjectNode>valueToTree(SchedulerConfiguration.DEFAULT)
                    .put("NodeLimitForFeasibilityChecks", 0);
        }
        String algorithm = own.path("SchedulerAlgorithm").asText();
        return own.deepCopy().put("SchedulerAlgorithm", algorithm.isEmpty() ? "binpack" : algorithm);
    }

    /**
     * How much longer these agents may need to get ready than those of the default cluster, for which it is zero. A server that returns
     * may be missed by gossip, join, cause a second election, and wait for its vote; a client's old registration must expire.
     */
    public Duration slack() {
        return Stream.of(
                        election().minus(election().dividedBy(raftMultiplier())).multipliedBy(2),
                        retryInterval().minusSeconds(1),
                        stabilization().minusSeconds(10),
                        isConsul
                                // Without confirmations a suspicion lasts six times as long.
                                ? probeInterval()
                                        .multipliedBy(suspicionMultiplier())
                                        .minusSeconds(4)
                                        .multipliedBy(6)
                                : clientGivenUp().minusSeconds(30))
                .filter(more -> !more.isNegative())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** A timer for the formula of a bound, such as {@code 10} or {@code 0.5}. */
    public static String seconds(Duration timer) {
        return BigDecimal.valueOf(timer.toMillis(), 3).stripTrailingZeros().toPlainString();
    }

    private int largest(String pointer, int byDefault) {
        return reports.stream()
                .mapToInt(report -> report.at(pointer).asInt())
                .map(value -> value > 0 ? value : byDefault)
                .max()
                .orElse(byDefault);
    }

    private Duration longest(String pointer, int defaultSeconds) {
        return longestOf(reports.stream().map(report -> duration(report.at(pointer), defaultSeconds)));
    }

    private static Duration longestOf(Stream<Duration> durations) {
        return durations.max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    /** The agents write a duration as Go's text, or as nanoseconds. */
    private static Duration duration(JsonNode value, int defaultSeconds) {
        Duration found = value.isTextual() ? GoDuration.parse(value.asText()) : Duration.ofNanos(value.asLong());
        return found.isZero() ? Duration.ofSeconds(defaultSeconds) : found;
    }
}
