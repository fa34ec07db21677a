package io.nonet.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.observe.Observation.Placed;
import io.nonet.observe.Observation.RunFinished;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.Verdict;
import io.nonet.reports.internal.machine.Markdown;
import io.nonet.reports.model.RunReader;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.summary.internal.Narrative;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StockDifferencesTest {
    private final RunReport run;

    StockDifferencesTest(@TempDir Path folder) {
        StockDifference tides = new StockDifference("a", "No tides");
        List<StockDifference> all = List.of(tides, new StockDifference("b", "No gulls"));
        run = RunReader.read(new TestingRun()
                .at(1, new Placed("island", List.of("ferries"), Optional.empty(), Optional.of("harbour"), all))
                .at(2, tides)
                .at(3, new RunFinished(Verdict.PASSED, "fine"))
                .write(folder));
    }

    @Test
    void eachReportHasAllAndTheFolder() {
        assertThat(List.of(
                        ReportFormat.HTML.text(run),
                        ReportFormat.MD.text(run),
                        ReportFormat.JSON.text(run),
                        Markdown.write(List.of(run.brief()), List.of())))
                .allSatisfy(text -> assertThat(text).contains("No tides", "No gulls", "ferries", "harbour"));
    }

    @Test
    void theVerdictHasOnlyThoseThatBearOnIt() throws IOException {
        assertThat(Narrative.ofPage(run).story()).singleElement().asString().contains("No tides");
        assertThat(new ObjectMapper().readTree(ReportFormat.JSON.text(run)).findValuesAsText("bearsOnVerdict"))
                .containsExactly("true", "false");
    }
}
