package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.digitalocean.fake.TestingTime;
import io.nonet.digitalocean.internal.api.ApiValue.Tag;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExactlyOnceTest {
    private static final RunId RUN = new RunId("nonet", Instant.parse("2030-01-02T03:04:05Z"), "1f0c");
    private static final List<String> NAMES = List.of("a", "b", "c");

    private final TestingTime time = new TestingTime();
    /** The names in each call. */
    private final List<List<String>> calls = new ArrayList<>();
    /** The resources that the API lists. */
    private final List<String> listed = new ArrayList<>();

    @TempDir
    private Path folder;

    private List<String> create(boolean unique, Function<List<String>, List<String>> answer) {
        return new ExactlyOnce(new Journal(folder, time), new CancellablePauses(time), RUN)
                        .createAll("thing", unique, NAMES, () -> things(listed), names -> {
                            calls.add(names);
                            return things(answer.apply(names));
                        })
                        .stream()
                        .map(Tag::name)
                        .toList();
    }

    private static List<Tag> things(List<String> names) {
        return names.stream().map(name -> new Tag(name, null)).toList();
    }

    @Test
    void repeatsTheCallOnlyForMissingResources() {
        assertThat(create(true, names -> names.subList(0, 1))).isEqualTo(NAMES);
        assertThat(calls).containsExactly(NAMES, List.of("b", "c"), List.of("c"));
    }

    @Test
    void makesOneCallIfTheApiWouldCreateDuplicates() {
        assertThatThrownBy(() -> create(false, names -> names.subList(0, 1)))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("unclear whether DigitalOcean has created the thing b, c of run " + RUN)
                .hasMessageContaining("the answer did not name them")
                .hasMessageContaining("nonet sweep --on digitalocean");
        assertThat(calls).containsExactly(NAMES);
    }

    @Test
    void findsResourcesThatTheAnswerDidNotName() {
        listed.addAll(List.of("c", "b", "of others"));
        assertThat(create(true, names -> names.subList(0, 1))).isEqualTo(NAMES);
        assertThat(calls).containsExactly(NAMES);
    }

    @Test
    void failsIfTheApiCreatesNothing() {
        assertThatThrownBy(() -> create(true, names -> List.of()))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("did not create every requested thing");
    }
}
