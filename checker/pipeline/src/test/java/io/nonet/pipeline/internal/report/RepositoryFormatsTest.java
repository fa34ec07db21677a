package io.nonet.pipeline.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.report.JobFinding.Kind;
import io.nonet.pipeline.internal.report.JobFinding.Place;
import io.nonet.reports.model.internal.RehearsalSummary;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

class RepositoryFormatsTest {
    private static final String HOSTILE = "<script>a</script> | [b](http://c) @d {0} ``` \u001b\u0000\n# e";

    private final RepositoryReport report = new RepositoryReport(
            List.of(
                    job("sound", List.of()),
                    job("known", List.of(finding(Kind.FAILURE, "killed-task", Optional.of(HOSTILE)))),
                    job(
                            HOSTILE,
                            List.of(
                                    finding(Kind.FAILURE, "killed-task", Optional.empty()),
                                    finding(Kind.DOUBT, "lost-client", Optional.empty())))),
            List.of(HOSTILE));

    @Test
    void sarifHasEachFindingAtItsLineAndOnlyOpenOnesAreErrors() throws IOException {
        JsonNode results = new ObjectMapper().readTree(Sarif.write(report)).at("/runs/0/results");

        assertThat(results.findValuesAsText("level")).containsExactly("error", "error", "note");
        assertThat(results.at("/0/locations/0/physicalLocation/artifactLocation/uri")
                        .asText())
                .isEqualTo("my%20jobs/%C3%A4%231.nomad");
        assertThat(results.at("/0/locations/0/physicalLocation/region/startLine")
                        .asInt())
                .isEqualTo(12);
        assertThat(results.at("/0/message/text").asText())
                .contains("\\[b\\]", "{{0}}")
                .doesNotContain("\u001b");
        assertThat(results.findValues("suppressions")).hasSize(1);
    }

    @Test
    void junitHasACaseForEachJobAndDisturbance() throws Exception {
        Document xml = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(RepositoryJunitXml.write(report))));

        assertThat(Stream.of("testsuite", "testcase", "failure", "error", "skipped", "script")
                        .map(name -> xml.getElementsByTagName(name).getLength()))
                .containsExactly(3, 6, 1, 1, 1, 0);
    }

    @Test
    void namesAreTextInMarkdownAndOnThePage() {
        String outsideOfCode = RepositoryMarkdown.write(report).replaceAll("(?ms)^````$.*?^````$", "");

        assertThat(outsideOfCode).contains("sound").doesNotContain("<script", "](", "@d", "http://", "\n# e", "\u001b");
        assertThat(RepositoryPage.write(report)).contains("&lt;script").doesNotContain("<script", "\u001b");
    }

    @Test
    void markdownOfARehearsalHasItsSentencesAsText() {
        JobTried change = new JobTried(
                "change",
                Verdict.PASSED,
                "done",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(new JobTried.Details(
                        "sound",
                        "sound.nomad",
                        List.of(),
                        List.of(),
                        Stream.of("Rehearsed a limit " + HOSTILE)
                                .map(text -> new Finding("change", "note", text, Optional.empty()))
                                .toList(),
                        List.of())));
        RehearsalSummary summary = new RehearsalSummary(Verdict.PASSED, "", List.of(change), List.of(), false);

        assertThat(RepositoryMarkdown.write(
                        new RepositoryReport(List.of(job("sound", List.of())), List.of()), Map.of("sound", summary)))
                .contains(": " + summary.result() + "\n", "Rehearsed a limit")
                .doesNotContain("passed", "<script", "](", "\n# e", "\u001b");
    }

    @Test
    void markdownOfManyFailuresFitsIntoAComment() {
        JobFinding huge = new JobFinding(
                "outage",
                Kind.FAILURE,
                "killed-task",
                "x".repeat(100_000),
                "",
                List.of(new Place("a", 1)),
                List.of(),
                Optional.empty(),
                Optional.empty());

        assertThat(RepositoryMarkdown.write(new RepositoryReport(
                        Collections.nCopies(2000, job("<".repeat(200), List.of(huge))), List.of())))
                .hasSizeLessThan(65_536);
    }

    private static JobReport job(String name, List<JobFinding> findings) {
        return new JobReport(
                name,
                List.of(HOSTILE),
                "tried",
                List.of("killed-task", "lost-client"),
                findings,
                Diagnosis.NONE,
                false,
                List.of(HOSTILE),
                Optional.empty(),
                Duration.ofSeconds(3));
    }

    private static JobFinding finding(Kind kind, String step, Optional<String> reason) {
        return new JobFinding(
                "outage",
                kind,
                step,
                HOSTILE,
                "",
                List.of(new Place("my jobs/ä#1.nomad", 12)),
                List.of(),
                Optional.empty(),
                reason);
    }
}
