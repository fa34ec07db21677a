package io.nonet.topology.file.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class YamlReaderTest {
    @Test
    void ownKeysComeBeforeMergedOnesAndEarlierMergesBeforeLater() {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            Map<String, Map<String, String>> expected = new HashMap<>();
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < 6; i++) {
                Map<String, String> values = new TreeMap<>();
                random.ints(random.nextInt(3), 0, 5).forEach(key -> values.put("k" + key, "v" + random.nextInt(99)));
                List<String> entries = new ArrayList<>();
                values.forEach((key, value) -> entries.add(key + ": " + value));
                List<String> merged = random.ints(Math.min(i, random.nextInt(3)), 0, Math.max(1, i))
                        .mapToObj(other -> "m" + other)
                        .toList();
                merged.forEach(other -> expected.get(other).forEach(values::putIfAbsent));
                entries.add("<<: "
                        + (merged.size() == 1
                                ? "*" + merged.get(0) + " "
                                : merged.stream()
                                        .map(other -> "*" + other + " ")
                                        .toList()));
                Collections.shuffle(entries, random);
                text.append("m%d: &m%<d {%s}\n".formatted(i, String.join(", ", entries)));
                expected.put("m" + i, values);
            }

            assertThat(read(text.toString())).as(text.toString()).isEqualTo(expected);
        }
    }

    @Test
    void keysThatOnlyHoldAnchorsArePassedOver() {
        assertThat(read("x-all: [&one 1, &both {a: *one }]\nm: *both")).isEqualTo(Map.of("m", Map.of("a", "1")));
    }

    @Test
    void takesAnAliasForEachOfManyJobs() {
        String jobs =
                IntStream.range(0, 2000).mapToObj(i -> "m" + i + ": *all\n").collect(Collectors.joining());

        assertThat(read("x-all: &all {a: 1}\n" + jobs)).hasSize(2000).containsEntry("m1999", Map.of("a", "1"));
    }

    static Stream<String> endless() {
        return Stream.of(
                "m: &m {<<: *m }",
                "m: {<<: text}",
                "x-deep: " + "[".repeat(100_000),
                chain("{<<: [*a%2$d , *a%2$d , *a%2$d ]}", 40),
                chain("{<<: *a%2$d }", 5000));
    }

    private static String chain(String link, int length) {
        return IntStream.range(1, length)
                .mapToObj(i -> ("x-%1$d: &a%1$d " + link).formatted(i, i - 1))
                .collect(Collectors.joining("\n", "x-0: &a0 {}\n", "\nm: *a" + (length - 1)));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("endless")
    void refusesWhatCannotBeExpanded(String text) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(TopologyException.class);
    }

    private static Map<String, Map<String, String>> read(String text) {
        Map<String, Map<String, String>> all = new HashMap<>();
        YamlReader yaml = new YamlReader(text, (line, column, broken) -> broken);
        yaml.document(yaml.entries("mappings", name -> {
            Map<String, String> values = all.computeIfAbsent(name, any -> new HashMap<>());
            return yaml.entries("texts", key -> yaml.text(value -> values.put(key, value)));
        }));
        return all;
    }
}
