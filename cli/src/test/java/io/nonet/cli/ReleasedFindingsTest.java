package io.nonet.cli;

import io.nonet.trial.internal.finding.FindingType;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Scripts and the files {@code nonet.yaml} of the last release name findings by their ids; see {@link ReleasedLines}. */
class ReleasedFindingsTest {
    @Test
    void eachIdStillExistsAndCanStillBeAccepted() throws IOException {
        ReleasedLines.requireKept(
                "fourth/findings.txt",
                Stream.concat(
                                Stream.of(FindingType.values()).map(type -> "finding: " + type.id()),
                                FindingType.acceptableIds().stream().map("accept: "::concat))
                        .toList());
    }
}
