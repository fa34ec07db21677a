package io.nonet.chaos.link.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.internal.Probe.Result;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Waiting;
import io.nonet.observe.Observation;
import io.nonet.observe.Timeline;
import io.nonet.topology.Link;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.LinkTable;
import io.nonet.topology.internal.ListenedLink;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Verifies that a network fault has its effect, or that it is gone. Probes all affected links from the node that connects, with each
 * affected protocol.
 *
 * <p>Links that are also affected by another fault do not count for the end of a fault. For its effect they count only if the other
 * fault has a different effect: a partition next to a latency, but not next to another partition. Latency and loss are not probed on
 * links that another fault cuts.
 */
public final class LinkProof {
    /** The longest time that an answer takes on a usual host; on an idle link it takes a tenth of that. */
    private static final Duration USUAL_ANSWER = Duration.ofMillis(50);
    /** How long a cut link must be silent on a usual host: ten times the longest answer. */
    private static final Duration SILENCE = Duration.ofMillis(500);
    /**
     * The slowest answer that extends {@link #SILENCE}, to 4 s at most. Consul and Nomad close connections that are silent for 5 s
     * ({@code rpc_handshake_timeout}).
     */
    private static final Duration SLOW_ANSWER = Duration.ofMillis(400);
    /** Links with slower answers do not count as working, because a probe that should be silent waits for 4 s at most. */
    private static final Duration SLOWEST_ANSWER = Duration.ofSeconds(4);

    private static final Duration ANSWER = Duration.ofSeconds(3);
    /** The most that effects can delay an answer: the longest latency in both directions, or two bandwidth limits on one link. */
    private static final Duration MOST_DELAY = Duration.ofSeconds(10);

    /** The time limit until the effect is seen, without that for an answer. */
    private static final Duration EFFECT_LIMIT = Duration.ofSeconds(10);
    /** The time limit until links work. It is generous, because busy machines may answer late, and no measured figure depends on it. */
    private static final Duration WORKING_LIMIT = Duration.ofSeconds(20);

    private final Cluster cluster;
    private final Machines machines;
    private final LinkFault fault;
    private final Map<Probe, Predicate<Result>> evidence;
    /** The probes that can show the fault although others are active. */
    private final List<Probe> visible;
    /** The visible probes whose result no other fault explains. */
    private final List<Probe> conclusive;
    /** The probes whose result no other fault may change. */
    private final List<Probe> undisturbed;

    /** How many probes are left out, because they need a broken agent or machine. */
    private final int dead;

    /**
     * A proof that leaves out the links which cannot work anyway.
     *
     * @param others the other active network faults
     * @param broken the services that other faults break, such as {@code consul-0/consul}; {@code consul-0/link} stands for a whole machine
     */
    public LinkProof(
            Cluster cluster, Machines machines, LinkFault fault, Collection<LinkFault> others, Set<String> broken) {
        this.cluster = requireNonNull(cluster, "cluster");
        this.machines = machines;
        this.fault = requireNonNull(fault, "fault");
        this.evidence = evidence(cluster.topology(), fault);
        int all = evidence.size();
        evidence.keySet().removeIf(probe -> needsAny(probe, broken));
        this.dead = all - evidence.size();
        this.visible = evidence.keySet().stream()
                .filter(probe -> others.stream().noneMatch(other -> ProbeOverlap.hides(other, fault.effect(), probe)))
                .toList();
        this.conclusive = visible.stream()
                .filter(probe ->
                        others.stream().noneMatch(other -> ProbeOverlap.explains(other, fault.effect(), probe)))
                .toList();
        this.undisturbed = evidence.keySet().stream()
                .filter(probe -> others.stream().noneMatch(other -> ProbeOverlap.hits(other, probe)))
                .toList();
    }

    /** The other node's packet filter answers datagrams, even if its agents are down. */
    private static boolean needsAny(Probe probe, Set<String> broken) {
        Link link = probe.link();
        // The name of a port begins with that of its service, such as CONSUL_RPC.
        String service = link.port().name().replaceFirst("_.*", "").toLowerCase(Locale.ROOT);
        return broken.contains(link.from() + "/link")
                || broken.contains(link.to().name() + "/link")
                || (probe.tcp() && broken.contains(link.to().name() + "/" + service));
    }

    private String deadLinks() {
        return dead == 0 ? "" : "; " + dead + " not tried, because other faults break their agents or machines";
    }

    /** The probes that show a fault, each with the result that it must have while the fault is active. Empty if nothing shows it. */
    static Map<Probe, Predicate<Result>> evidence(Topology topology, LinkFault fault) {
        Map<Probe, Predicate<Result>> evidence = new LinkedHashMap<>();
        if (fault.hitsTcp()) {
            LinkTable.of(topology).all().stream()
                    .map(ListenedLink::link)
                    .filter(link -> fault.scope().includes(link.port()))
                    .forEach(link -> evidence.putAll(Effects.tcpProbe(fault.effect(), link, fault.partition())));
        }
        if (fault.hitsUdp()) {
            fault.gossipLinks(topology).forEach(link -> evidence.putAll(Effects.udpProbe(fault.effect(), link)));
        }
        return evidence;
    }

    /** Why no link can show the fault's effect; empty if one can. */
    public static Optional<String> unseen(Topology topology, LinkFault fault) {
        return evidence(topology, fault).isEmpty()
                ? Optional.of("This fault would have no effect: no agent opens a connection for "
                        + fault.scope() + " on " + fault.partition().description() + " that could show "
                        + fault.effect() + ".")
                : Optional.empty();
    }

    /**
     * Checks that the links work before the fault; otherwise failing probes would prove nothing later.
     *
     * @return the speed of this host by the slowest answer, for {@link #awaitEffect(HostSpeed)}
     * @throws LinkException if a link does not work, or other faults already affect all links that could show this one
     */
    public HostSpeed answersBefore() {
        requireVisible();
        Duration slowest = awaitWorking("before the fault, its links work", undisturbed);
        return new HostSpeed(slowest.compareTo(SLOW_ANSWER) < 0 ? slowest : SLOW_ANSWER, USUAL_ANSWER);
    }

    /**
     * Waits until probes show the fault's effect; returns the result in a sentence.
     *
     * @param answers the speed of answers before the fault: a cut link must be silent for longer than a slow answer takes
     * @throws LinkException if a probe still gets through at the end of the time limit; the message names it
     */
    public String awaitEffect(HostSpeed answers) {
        requireVisible();
        Duration answerLimit = answerLimit(fault.effect());
        Duration limit = EFFECT_LIMIT.plus(answerLimit);
        probeUntil(this::showsFault, "the fault has no effect", visible, answerLimit, limit, () -> answers);
        long tcp = conclusive.stream().filter(Probe::tcp).count();
        int shared = visible.size() - conclusive.size();
        int hidden = evidence.size() - visible.size();
        return (conclusive.isEmpty()
                        ? "no probe of its own"
                        : tcp + " TCP and " + (conclusive.size() - tcp) + " UDP probes")
                + ": " + fault.effect()
                + (shared == 0 ? "" : "; " + shared + " probes show it, and other faults that do the same")
                + (hidden == 0 ? "" : "; not verified on " + hidden + " links that other faults cut")
                + deadLinks();
    }

    private void requireVisible() {
        if (visible.isEmpty()) {
            throw new LinkException(
                    fault.partition().description(),
                    "the effect of " + fault.effect()
                            + " cannot be verified, because other faults "
                            + (evidence.isEmpty()
                                    ? "break the agents or machines of all its links"
                                    : "cut all its links or drop packets on them")
                            + ". Heal them first.",
                    null);
        }
    }

    /** How long a probe waits for an answer while this effect is active, on a usual host. */
    static Duration answerLimit(Effect effect) {
        if (effect.cuts()) {
            return SILENCE;
        }
        return ANSWER.plus(effect instanceof Effect.SlowClose slow ? slow.delay() : MOST_DELAY);
    }

    private boolean showsFault(Probe probe, Result result) {
        // A link that another fault refuses cannot show this one.
        boolean refusedByOther = probe.isRefusedBy(result) && !undisturbed.contains(probe);
        return refusedByOther || requireNonNull(evidence.get(probe)).test(result);
    }

    /**
     * Waits until probes show that the fault is gone; returns the result in a sentence.
     *
     * @throws LinkException if a probe still fails at the end of the time limit; the message names it
     */
    public String awaitHeal() {
        List<String> off =
                machines.allOff().stream().map(machine -> machine.node().name()).toList();
        List<Probe> possible = undisturbed.stream()
                .filter(probe -> !off.contains(probe.link().from())
                        && !off.contains(probe.link().to().name()))
                .toList();
        awaitWorking("after the fault, its links work", possible);
        int skipped = undisturbed.size() - possible.size();
        return (undisturbed.isEmpty() && !evidence.isEmpty()
                        ? Observation.Fault.NOT_VERIFIED + ", because other faults still affect all its links"
                        : possible.size() + " probes work as before")
                + deadLinks()
                + (skipped == 0 ? "" : "; " + skipped + " not tried")
                + (off.isEmpty() || skipped + dead == 0
                        ? ""
                        : (skipped == 0 ? "; " : ", because ") + "these machines are off: " + String.join(", ", off));
    }

    /** Waits until all probes show working links; returns how long the slowest answer took. */
    private Duration awaitWorking(String expected, List<Probe> probes) {
        Map<Probe, Result> results = probeUntil(
                this::showsWorkingLink, "expected: " + expected, probes, ANSWER, WORKING_LIMIT, this::hostSpeed);
        double slowest =
                results.values().stream().mapToDouble(Result::millis).max().orElse(0);
        return Duration.ofNanos(Math.round(slowest * 1e6));
    }

    private boolean showsWorkingLink(Probe probe, Result result) {
        return probe.isAnsweredBy(result)
                && result.millis() <= SLOWEST_ANSWER.toMillis()
                && !requireNonNull(evidence.get(probe)).test(result);
    }

    /** The speed of the first machine, which stands for all: the machines of a cluster are of one kind. */
    private HostSpeed hostSpeed() {
        return machines.all().get(0).hostSpeed();
    }

    /**
     * Repeats each probe until it has the expected result once. One result is enough, because a latency that varies does not show in every
     * attempt. An attempt always ends before the time limit is checked: it has its own limits, and measures the speed of the host.
     *
     * @param failure what it means if a probe never has the expected result, for the message
     * @param answerLimit how long a probe waits for an answer, on a usual host
     * @param limit the limit for all attempts, on a usual host
     * @param answerSpeed by which the limit for an answer is extended
     * @return the expected results
     */
    private Map<Probe, Result> probeUntil(
            BiPredicate<Probe, Result> expected,
            String failure,
            List<Probe> probes,
            Duration answerLimit,
            Duration limit,
            Supplier<HostSpeed> answerSpeed) {
        Timeline clock = cluster.timeline();
        long start = clock.nanos();
        Map<Probe, Result> results = new HashMap<>();
        Set<Probe> open = new LinkedHashSet<>(probes);
        Waiting.await(failure).forever().until(() -> {
            results.putAll(Probe.run(cluster, machines, open, answerLimit, answerSpeed.get()));
            open.removeIf(probe -> expected.test(probe, requireNonNull(results.get(probe))));
            return open.isEmpty()
                    || clock.nanos() - start > hostSpeed().stretch(limit).toNanos();
        });
        if (!open.isEmpty()) {
            String seen =
                    open.stream().map(one -> one + ": " + results.get(one)).collect(Collectors.joining("; "));
            String what = failure + "; tried for " + hostSpeed().words(limit) + ": " + seen;
            throw new LinkException(fault.partition().description(), what, null);
        }
        return results;
    }
}
