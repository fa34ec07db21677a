package io.nonet.scenarios.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.junit.NonetExtension;
import io.nonet.scenarios.SmallTopology;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the waits and assertions against what the jobs' processes have recorded. It plays the cases of the seeds from {@code
 * nonet.witness.seed} on, for {@code nonet.witness.seconds}, and shrinks the first case of each kind of lie.
 */
class WitnessIT {
    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(Topology.builder()
                    .versions(Versions.DEFAULT)
                    .consulServers(1)
                    .nomadServers(3)
                    .nomadClients(3)
                    .configuration(SmallTopology.QUICK_HEARTBEATS)
                    .build())
            .build();

    @Test
    void noCallIsGreenOrRedAgainstTheWitness(Cluster cluster) {
        // Tasks crash on purpose here. Each case has checks of its own, or none.
        LateChecks.of(cluster.name()).orElseThrow().close();
        Duration time = Duration.ofSeconds(Long.getLong("nonet.witness.seconds", 150));
        long begin = cluster.timeline().nanos();
        Map<String, Integer> tally = new TreeMap<>();
        Map<String, String> reports = new LinkedHashMap<>();

        for (long seed = Long.getLong("nonet.witness.seed", 1);
                cluster.timeline().since(begin).compareTo(time) < 0;
                seed++) {
            Case drawn = Case.draw(seed);
            Witness witness = Play.of(cluster, drawn);
            witness.calls()
                    .forEach(call -> tally.merge(
                            call.claim() + (call.failure().isEmpty() ? " green" : " red"), 1, Integer::sum));
            Map<String, String> lies = lies(witness);
            System.out.println(
                    "seed " + seed + ", " + drawn + (lies.isEmpty() ? "" : "\n" + String.join("\n", lies.values())));
            for (String kind : lies.keySet()) {
                if (!reports.containsKey(kind)) {
                    Case smallest = drawn.shrunk(
                            smaller -> lies(Play.of(cluster, smaller)).containsKey(kind));
                    reports.put(
                            kind,
                            "seed " + seed + ", shrunk to " + smallest + "\nIn the whole case: " + lies.get(kind));
                    System.out.println(kind + ": shrunk to " + smallest);
                }
            }
        }

        System.out.println(tally);
        assertThat(reports).isEmpty();
        assertThat(tally).containsKeys("WITHOUT_OVERLAP green", "RUNNING_IDS green");
    }

    /** The first of each kind, with the record. Times are milliseconds since the first call. */
    private static Map<String, String> lies(Witness witness) {
        Map<String, String> lies = new LinkedHashMap<>();
        long origin = witness.calls().stream().mapToLong(Call::from).min().orElse(0);
        String record = witness.lives().stream()
                .map(life -> "\n    " + life.described(origin))
                .collect(Collectors.joining());
        for (Call call : witness.calls()) {
            witness.lie(call)
                    .map(colour -> call.claim() + " was " + colour)
                    .ifPresent(kind -> lies.putIfAbsent(
                            kind,
                            "LIE: %s from %d to %d, with %d %s in %s %s%s"
                                    .formatted(
                                            kind,
                                            call.from() - origin,
                                            call.until() - origin,
                                            call.number(),
                                            call.words(),
                                            call.situation(),
                                            call.failure().map(String::valueOf).orElse(""),
                                            record)));
        }
        return lies;
    }
}
