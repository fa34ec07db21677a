package io.nonet.digitalocean.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class BudgetTest {
    private static final long PROCESS = ProcessHandle.current().pid();
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2027-01-01T12:00:00Z"), ZoneOffset.UTC);

    /** In the format of the sixth release: two hours of a removed cluster, and one of a running one. */
    private static final String RELEASED = """
            launch first 2027-01-01T08:00:00Z 9 0.1
            removal first 2027-01-01T10:00:00Z
            launch second 2027-01-01T11:00:00Z 1 0.1 2 0.2
            """;

    @TempDir
    private Path folder;

    @Test
    void readsTheFileOfAnEarlierRelease() throws IOException {
        Files.writeString(folder.resolve(PROCESS + "-1798790400"), RELEASED);
        Path file = Budget.fileOf(folder, PROCESS, 1798790400);

        assertThat(new Budget(BigDecimal.TEN, file, CLOCK).spent()).isEqualByComparingTo("2.30");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux moves the start time of a process")
    void aBuildKeepsItsBudgetWhenTheClockIsSet() {
        assertThat(Budget.fileOf(folder, PROCESS, 1798790400)).isEqualTo(Budget.fileOf(folder, PROCESS, 1798790407));
    }
}
