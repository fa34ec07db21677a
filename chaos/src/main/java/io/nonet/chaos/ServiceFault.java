package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Way;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.List;
import java.util.Set;

/**
 * A fault of the calls to a service in Consul or Nomad: a job's, one that is registered at an agent, or one that a test has {@linkplain
 * io.nonet.cluster.Cluster#expose(String, int) exposed}. It follows instances and callers that move among the Nomad clients.
 *
 * <pre>{@code
 * try (Injection slow = chaos.inject(ServiceFault.between("web", "db", new Effect.Latency(ofMillis(300), ZERO)))) {
 *     slow.awaitEffect();
 *     // …
 *     slow.heal();
 *     slow.requireMetTraffic();
 * }
 * }</pre>
 *
 * <p>An effect that needs Toxiproxy, such as a latency, first resets the connections that are open.
 *
 * <p>It has these limits:
 *
 * <ul>
 *   <li>It hits only exposed services, and instances at the address of a node. Calls within an allocation over {@code localhost} are not hit.
 *   <li>It follows moves within about a second. A node that is no Nomad client keeps the instances that it had at the injection.
 *   <li>A check is hit if it calls the instance's port at the node's address. For a service that is no task, {@code 127.0.0.1} counts, too.
 *   <li>The proof needs a TCP port, and a delay cannot be proved for a service that closes each connection at once. UDP is not delayed.
 *   <li>Calls that match two delays of one service get only one of them.
 *   <li>Nodes normally repeat a SYN only once. While a fault drops calls, all Nomad clients use Linux's usual {@code tcp_syn_retries} of 6.
 * </ul>
 *
 * @param from the callers: {@code service:NAME}, {@code group:JOB/GROUP}, the name of a node, or {@code *} for all
 * @param to {@code service:NAME}
 * @param oneWay if not, and both are services, it also hits the calls of the second to the first
 * @param sparesChecks whether the instance's own node still reaches it, so that its health checks pass. They always do if the callers are tasks
 */
@JsonTypeName("service")
public record ServiceFault(String from, String to, Effect effect, boolean oneWay, boolean sparesChecks)
        implements Fault {
    public static final String SERVICE = "service:";

    /** Stands for all callers. */
    public static final String ANYONE = "*";

    /** @throws TopologyException if a side has another form, or both are the same */
    public ServiceFault {
        requireNonNull(from, "from");
        requireNonNull(to, "to");
        requireNonNull(effect, "effect");
        if (!to.matches("service:\\w[\\w.-]*")) {
            throw new TopologyException("the side that is called", "service:NAME", to);
        }
        if (!from.matches("\\*|(service:)?\\w[\\w.-]*|group:[^`]+/[^`/]+") || from.equals(to)) {
            throw new TopologyException(
                    "the callers of " + to, "another service:NAME, group:JOB/GROUP, a node or *", from);
        }
    }

    /** A mapper would take a missing {@code boolean} for false. */
    @JsonCreator
    static ServiceFault fromJson(
            @JsonProperty("from") String from,
            @JsonProperty("to") String to,
            @JsonProperty("effect") Effect effect,
            @JsonProperty("oneWay") Boolean oneWay,
            @JsonProperty("sparesChecks") Boolean sparesChecks) {
        return new ServiceFault(
                from, to, effect, requireNonNull(oneWay, "oneWay"), requireNonNull(sparesChecks, "sparesChecks"));
    }

    /** An effect on the calls between two services, by their names. */
    public static ServiceFault between(String caller, String service, Effect effect) {
        return new ServiceFault(SERVICE + caller, SERVICE + service, effect, false, false);
    }

    /** Drops all calls to a service, also its health checks. */
    public static ServiceFault isolate(String service) {
        return new ServiceFault(ANYONE, SERVICE + service, new Effect.Drop(), false, false);
    }

    /** Returns a copy of this fault, but health checks pass. */
    public ServiceFault sparingChecks() {
        return new ServiceFault(from, to, effect, oneWay, true);
    }

    /** The directions of the calls that it hits. */
    public List<Way> ways() {
        Way way = new Way(from, to);
        return oneWay || !from.startsWith(SERVICE) ? List.of(way) : List.of(way, way.reversed());
    }

    @Override
    public String kind() {
        return effect.kind();
    }

    @Override
    public List<String> targets() {
        return List.of(from + (ways().size() == 1 ? " > " : " | ") + to);
    }

    @Override
    public String deed() {
        return effect + ", calls of tasks" + (sparesChecks ? ", but no health checks" : "");
    }

    @Override
    public void check(Topology topology) {
        if (!from.equals(ANYONE) && !from.contains(":")) {
            topology.node(from);
        }
    }

    @Override
    public Footprint footprint() {
        return new Footprint(Set.copyOf(ways()), false, Set.of(), Set.of());
    }
}
