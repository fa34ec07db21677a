package io.nonet.scenarios.internal;

import io.nonet.cluster.internal.AgentTimers;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.observe.Bound;
import java.time.Duration;
import java.util.Locale;

/**
 * How fast gossip detects a failed member, by {@code hashicorp/memberlist} v0.5.0, which Consul 1.14.3 and Nomad 1.4.3 use.
 *
 * @param probeInterval how often each member probes another one
 * @param suspicionMultiplier for how many of these intervals a suspected member can prove that it is alive
 */
public record GossipSettings(Duration probeInterval, int suspicionMultiplier) {
    /** The longest time until gossip among a system's agents reports an unreachable member as failed. */
    public static Bound failureSeen(AgentSystem system) {
        AgentTimers timers = system.timers(system.gossiping());
        GossipSettings settings = new GossipSettings(timers.probeInterval(), timers.suspicionMultiplier());
        return settings.failureSeen(system.gossiping().size());
    }

    /**
     * The longest time until gossip reports an unreachable member as failed.
     *
     * <p>Within a round of probes every other member notices the failure itself ({@code probe} in {@code state.go}). From the first
     * suspicion it takes {@code suspicionTimeout}: the multiplier times the interval, for up to ten members, once enough others have
     * confirmed the suspicion, which they do in that round. With three members no confirmation is needed ({@code suspectNode}).
     */
    public Bound failureSeen(int members) {
        double scale = Math.max(1, Math.log10(members));
        double interval = probeInterval.toMillis() / 1e3;
        return new Bound(
                (members - 1) * interval + suspicionMultiplier * scale * interval,
                "s",
                String.format(
                        Locale.ROOT,
                        "a round of probes of %d others + suspicion multiplier %d × scale %.2f, × probe interval %s s",
                        members - 1,
                        suspicionMultiplier,
                        scale,
                        AgentTimers.seconds(probeInterval)));
    }
}
