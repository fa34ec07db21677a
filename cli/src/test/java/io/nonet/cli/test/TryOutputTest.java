package io.nonet.cli.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.cli.ReleasedJson;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.RunFileReader;
import io.nonet.observe.Verdict;
import io.nonet.reports.html.Survival;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TryOutputTest {
    private static final Advice ADVICE =
            new Advice("shutdown_delay", "It helps. ".repeat(20), "group \"g\" {\n  shutdown_delay = \"5s\"\n}");

    /** The samples are the run and the output of one {@code nonet try --json}. */
    @Test
    void jsonKeepsTheFieldsOfTheSecondRelease() throws IOException {
        Path samples = Path.of("src/test/resources/released/second/try");
        List<JobTried> tried = new ArrayList<>();
        RunFileReader.read(samples.resolve("run.json"), seen -> {
            if (seen.observation() instanceof JobTried one) {
                tried.add(one);
            }
        });

        ObjectNode now =
                TryCommand.json("web.nomad", tried, List.of(), Optional.of(Path.of("runs/latest/report.html")));

        ObjectNode released = (ObjectNode)
                new ObjectMapper().readTree(samples.resolve("result.json").toFile());
        ReleasedJson.requireKept(
                released.put("report", "runs/latest/report.html").toString(), now.toString());
    }

    @Test
    void resultTableFitsATerminal() {
        List<String> lines = TryCommand.lines(
                "web.nomad",
                List.of(
                        tried("isolated-consul-leader", Verdict.PASSED, 0, List.of()),
                        tried("drained-client", Verdict.FAILED, 123_456, List.of(ADVICE)),
                        tried("rolling-update", Verdict.FAILED, 1, List.of(ADVICE)),
                        tried("full-disk", Verdict.UNSUPPORTED, 0, List.of())));
        assertThat(lines).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
        assertThat(lines.get(1)).matches("isolated-consul-leader +yes +0 of 123456 +0.3 s +61.2 s +–");
        assertThat(lines.get(2)).matches("drained-client +no +123456 of 123456 .*");
        assertThat(lines)
                .contains(
                        "full-disk, " + Survival.word(tried("", Verdict.UNSUPPORTED, 0, List.of())) + ":",
                        "  because",
                        "    group \"g\" {");
        assertThat(lines)
                .filteredOn(line -> line.startsWith("  shutdown_delay: "))
                .hasSize(1);
    }

    @Test
    void jsonHasNullForUnknownResults() {
        JsonNode rows = TryCommand.json(
                        "web.nomad",
                        List.of(
                                tried("killed-task", Verdict.PASSED, 2, List.of()),
                                tried("drained-client", Verdict.FAILED, 2, List.of(ADVICE)),
                                tried("lost-client", Verdict.VACUOUS, 2, List.of())),
                        List.of(),
                        Optional.empty())
                .path("disturbances");
        assertThat(rows).extracting(row -> row.path("survived").toString()).containsExactly("true", "false", "null");
        assertThat(rows.get(1).path("backAfterSeconds").asDouble()).isEqualTo(61.23);
        assertThat(rows.get(1).path("advice").get(0).path("lines").asText()).isEqualTo(ADVICE.lines());
    }

    private static JobTried tried(String disturbance, Verdict verdict, int failed, List<Advice> advice) {
        return new JobTried(
                disturbance,
                verdict,
                "because",
                Optional.of(123_456),
                Optional.of(failed),
                Optional.of(Duration.ofMillis(340)),
                Optional.of(Duration.ofMillis(61_230)),
                List.of(),
                advice);
    }
}
