package io.nonet.cli.internal.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedLogTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void hasEachLineOnceHoweverTheNodesLogIsRotatedOrLost(long seed) {
        Random random = new Random(seed);
        SavedLog log = new SavedLog(folder.resolve("consul.log"));
        List<String> all = new ArrayList<>();
        int oldest = 0;
        for (int round = 0; round < 40; round++) {
            oldest += random.nextInt(3) == 0 ? random.nextInt(all.size() - oldest + 1) : 0;
            for (int more = random.nextInt(4); more > 0; more--) {
                all.add(Instant.ofEpochSecond(all.size()) + " a line\n"
                        + (random.nextBoolean() ? "==> Starting\n" : ""));
            }
            assertThat(log.add(String.join("", all.subList(oldest, all.size()))))
                    .isTrue();
            assertThat(log.file()).hasContent(String.join("", all));
        }
    }

    @Test
    void aLongLogKeepsItsElectionsAndItsEnd() throws IOException {
        SavedLog log = new SavedLog(folder.resolve("consul.log"));
        assertThat(log.add("raft: entering leader state\n" + ("x".repeat(999) + "\n").repeat(2200)
                        + "last password=hunter2"))
                .isFalse();
        assertThat(Files.size(log.file())).isLessThan(SavedLog.MOST_BYTES);
        assertThat(Files.readAllLines(log.file()))
                .contains("raft: entering leader state")
                .last()
                .asString()
                .startsWith("last")
                .doesNotContain("hunter2");
    }
}
