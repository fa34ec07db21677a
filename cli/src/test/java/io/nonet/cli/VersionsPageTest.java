package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.edit.NewerSetting;
import io.nonet.topology.Agent;
import io.nonet.topology.JobSetting;
import io.nonet.topology.VersionFact;
import io.nonet.topology.VersionFacts;
import io.nonet.topology.internal.VersionNumber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The tables of {@code docs/reference/version-differences.md} are those of the code. After a change, copy them from {@code cli/target/versions.md}.
 */
class VersionsPageTest {
    @Test
    void showsTheTableOfFacts() throws IOException {
        String facts = "| versions | behaviour | what Nonet does | source |\n|---|---|---|---|\n"
                + VersionFacts.ALL.stream().map(VersionsPageTest::row).collect(Collectors.joining()) + "\n";
        Map<String, List<JobSetting>> byVersions = JobSetting.ALL.stream()
                .sorted(Comparator.comparing(
                        setting -> VersionNumber.of(setting.versions().text().replaceAll("[<>= ]", ""))))
                .collect(Collectors.groupingBy(
                        setting -> setting.versions().text(), LinkedHashMap::new, Collectors.toList()));
        String settings = "| Nomad | settings |\n|---|---|\n"
                + byVersions.entrySet().stream()
                        .map(row -> "| " + row.getKey() + " | "
                                + row.getValue().stream()
                                        .map(VersionsPageTest::cell)
                                        .collect(Collectors.joining(", ")) + " |\n")
                        .collect(Collectors.joining())
                + "\n";
        Files.writeString(Path.of("target", "versions.md"), facts + settings);

        assertThat(Path.of("..", "docs", "reference", "version-differences.md"))
                .content(UTF_8)
                .contains(facts, settings);
        assertThat(Path.of("..", "docs", "reference", "versions.md"))
                .content(UTF_8)
                .contains(VersionFacts.newestRead(Agent.CONSUL), VersionFacts.newestRead(Agent.NOMAD));
    }

    private static String row(VersionFact fact) {
        String byStanding =
                switch (fact.standing()) {
                    case REFUSED -> "refuses it";
                    case DOUBTFUL -> "warns";
                    case TESTED, UNTESTED -> "";
                };
        String response = Stream.of(byStanding, fact.response())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
        return "| %s %s | %s | %s | `%s` |\n"
                .formatted(fact.agent().title(), fact.versions(), fact.behaviour(), response, fact.source());
    }

    private static String cell(JobSetting setting) {
        String treatment = NewerSetting.ALL.stream()
                .filter(row -> row.name().equals(setting.name()))
                .findFirst()
                .map(row -> switch (row.treatment()) {
                    case OMIT, CAVEAT -> "";
                    case TRANSLATE -> " (translated)";
                    case NEED -> " (needs it)";
                })
                .orElse("");
        return (setting.kind() == JobSetting.Kind.VALUE ? setting.name() : "`" + setting.name() + "`") + treatment;
    }
}
