package io.nonet.chaos.link.internal;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.topology.Link;

/** Tells what another active fault means for a probe, so that one fault's proof does not rest on another's effect. */
final class ProbeOverlap {
    private ProbeOverlap() {}

    /** Whether this fault may change the result of a probe. */
    static boolean hits(LinkFault fault, Probe probe) {
        // A connection needs both directions. The answers to datagrams are never affected by a fault.
        Link link = probe.link();
        boolean hit = fault.partition().hitsRequests(link)
                || (probe.tcp() && fault.partition().hitsAnswers(link));
        return hit
                && (probe.tcp() ? fault.hitsTcp() : fault.hitsUdp())
                && fault.scope().includes(link.port());
    }

    /**
     * Whether a probe cannot show another effect because of this fault. A latency or a loss cannot be measured where this fault cuts the
     * link or drops datagrams. A cut can always be seen.
     */
    static boolean hides(LinkFault fault, Effect other, Probe probe) {
        return hits(fault, probe) && !other.cuts() && (fault.effect().cuts() || fault.effect() instanceof Effect.Loss);
    }

    /**
     * Whether this fault changes a probe's result in the same way as another effect, so that the probe does not prove the other one. A cut
     * looks like another cut or like lost datagrams, and a delay like another delay.
     */
    static boolean explains(LinkFault fault, Effect other, Probe probe) {
        return hits(fault, probe)
                && (other.cuts()
                        ? fault.effect().cuts() || fault.effect() instanceof Effect.Loss
                        : fault.effect().getClass() == other.getClass() || (delays(fault.effect()) && delays(other)));
    }

    private static boolean delays(Effect effect) {
        return !effect.cuts() && !(effect instanceof Effect.LimitData) && !(effect instanceof Effect.Loss);
    }
}
