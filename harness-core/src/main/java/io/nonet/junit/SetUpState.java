package io.nonet.junit;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Timeline;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The cluster of a class as its set-up has left it. Jobs and data stay from one test of the class to the next, since the set-up's own jobs
 * and applications write them, too. Faults and configuration files do not.
 */
final class SetUpState {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** Copies the agents' folders to {@code $0}. */
    private static final String SAVE = "mkdir -p $0 && cp -a /etc/consul.d /etc/nomad.d $0";

    /** Gives each agent the user's files of that copy, and prints its name if it had others. */
    private static final String RESTORE = """
        sums() { (cd $1 && cksum user-* 2>/dev/null); }
        for agent in consul nomad; do
            [ -d $0 ] && [ "$(sums $0/$agent.d)" != "$(sums /etc/$agent.d)" ] || continue
            rm -f /etc/$agent.d/user-* && find $0/$agent.d -name 'user-*' -exec cp -a {} /etc/$agent.d \\; && echo $agent || exit 1
        done
        """;

    private final RunningCluster cluster;
    private final Topology topology;
    private final FaultsOfTests faults;

    /** A nested class has a copy of its own. */
    private final String copy = "/var/tmp/nonet-set-up-" + UUID.randomUUID();

    private int knownChanges;

    SetUpState(RunningCluster cluster) {
        this.cluster = cluster;
        this.topology = cluster.topology();
        this.faults = new FaultsOfTests(cluster, cluster.directory().activeFaults());
        this.knownChanges = cluster.operations().lastingChanges().size();
        onMachines(SAVE);
    }

    /**
     * Undoes the faults and the configuration that the last test has left.
     *
     * @throws EnvironmentUnusableException if it has changed versions or nodes: a new cluster would lack what the set-up has made
     */
    void restore(Timeline next) {
        if (!cluster.topology().equals(topology)) {
            throw new EnvironmentUnusableException(
                    "An earlier test has changed the versions or the nodes of the cluster that this class has set up: "
                            + String.join(", ", cluster.operations().lastingChanges())
                            + ". A new cluster would lack what the set-up has made.",
                    "Move that test to a class of its own, or do the set-up in @BeforeEach.");
        }
        faults.heal(next);
        int changes = cluster.operations().lastingChanges().size();
        if (changes > knownChanges) {
            Map<NodeSpec, String> restored = onMachines(RESTORE);
            for (AgentSystem system : cluster.systems().all()) {
                system.inRollingOrder(restored.keySet().stream()
                                .filter(node -> restored.getOrDefault(node, "")
                                        .contains(system.agent().label()))
                                .toList())
                        .forEach(node -> new Story(next)
                                .step(
                                        "give " + system.agent().title() + " on " + node.name()
                                                + " the configuration of the set-up",
                                        () -> cluster.restarts().restart(system, node)));
            }
            knownChanges = changes;
        }
    }

    /** Passes over a machine that a fault of the set-up keeps off. */
    private Map<NodeSpec, String> onMachines(String script) {
        List<NodeSpec> nodes = cluster.machines().all().stream()
                .filter(Machine::isUp)
                .map(Machine::node)
                .toList();
        return Parallel.byItem(
                nodes,
                node -> cluster.machines()
                        .of(node)
                        .run(LIMIT, "cannot keep the set-up's configuration", List.of("sh", "-c", script, copy)));
    }
}
