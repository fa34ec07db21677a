package io.nonet.scenarios.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.scenarios.SmallTopology;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the waits and assertions against what the jobs' processes have recorded. It plays the cases of the seeds from {@code
 * nonet.witness.seed} on, for {@code nonet.witness.seconds}, and shrinks the first case of each kind of lie. Each case is one test of a {@link Sequence} on one cluster, and is followed by tests that leave random {@link Litter}.
 */
class WitnessIT {
    private static final Topology TOPOLOGY = Topology.builder()
            .versions(Versions.DEFAULT)
            .acl(true)
            .consulServers(1)
            .nomadServers(3)
            .group(NodeGroup.named("nomad-client")
                    .count(3)
                    .runs(Role.NOMAD_CLIENT)
                    .hostVolume("data", "/srv/data"))
            .configuration(SmallTopology.QUICK_HEARTBEATS)
            .build();

    private final Map<String, Integer> tally = new TreeMap<>();
    private final Map<String, String> reports = new LinkedHashMap<>();

    @Test
    void noCallLiesAndNoTestFindsWhatAnotherHasLeft(@TempDir Path folder) {
        long end = System.nanoTime()
                + Duration.ofSeconds(Long.getLong("nonet.witness.seconds", 150)).toNanos();
        try (Sequence tests = new Sequence(folder, TOPOLOGY)) {
            for (long seed = Long.getLong("nonet.witness.seed", 1); System.nanoTime() - end < 0; seed++) {
                play(tests, seed);
                Random random = new Random(new SplittableRandom(-seed).nextLong());
                for (int left = 1 + random.nextInt(4); left > 0; left--) {
                    tests.leave(Litter.draw(TOPOLOGY, random));
                }
            }
            System.out.println(tally);

            assertThat(tests.findings()).isEmpty();
        }
        assertThat(reports).isEmpty();
        assertThat(tally).containsKeys("WITHOUT_OVERLAP green", "RUNNING_IDS green");
    }

    private void play(Sequence tests, long seed) {
        Function<Case, Witness> play = one ->
                tests.test("seed " + seed + ", " + one, true, cluster -> Play.of(RunningCluster.of(cluster), one));
        Case drawn = Case.draw(seed);
        Witness witness = play.apply(drawn);
        witness.calls()
                .forEach(call ->
                        tally.merge(call.claim() + (call.failure().isEmpty() ? " green" : " red"), 1, Integer::sum));
        lies(witness).forEach((kind, lie) -> {
            System.out.println(lie);
            if (!reports.containsKey(kind)) {
                Case smallest =
                        drawn.shrunk(smaller -> lies(play.apply(smaller)).containsKey(kind));
                reports.put(kind, "seed " + seed + ", shrunk to " + smallest + "\nIn the whole case: " + lie);
                System.out.println(kind + ": shrunk to " + smallest);
            }
        });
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
