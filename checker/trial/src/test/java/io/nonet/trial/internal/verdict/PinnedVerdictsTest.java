package io.nonet.trial.internal.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Location;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.SavedRounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Judges rounds that real clusters have recorded again. {@code docs/internals/extending.md} says how to add one. */
class PinnedVerdictsTest {
    private static final Path PINNED = Path.of("src/test/resources/results");

    @ParameterizedTest
    @MethodSource("io.nonet.trial.internal.round.SavedRounds#files")
    void savedRoundsKeepTheirWholeResult(Path file) throws IOException {
        String name = file.getFileName().toString().replace(".json.gz", ".txt");
        StringBuilder text = new StringBuilder();
        for (RoundRecord round : SavedRounds.readAll(file)) {
            RoundJudge.verdicts(round).forEach(result -> text.append(text(round, result)));
        }
        Path made = Files.writeString(
                Files.createDirectories(Path.of("target/results")).resolve(name), text);

        assertThat(PINNED.resolve(name))
                .as("if the new result is right, run: cp checker/trial/%s checker/trial/%s", made, PINNED)
                .hasSameTextualContentAs(made, UTF_8);
    }

    /** The column must not say that requests may fail where that has failed the job, nor the opposite. */
    @ParameterizedTest
    @MethodSource("io.nonet.trial.internal.round.SavedRounds#names")
    void whatMayFailAgreesWithTheVerdict(String name) throws IOException {
        RoundRecord round = SavedRounds.read(name);

        for (JobTried verdict : RoundJudge.verdicts(round)) {
            boolean noneMay = RoundJudge.mayFail(round, verdict).startsWith("none");
            if (verdict.verdict() == Verdict.PASSED && verdict.failedRequests().orElse(0) > 0) {
                assertThat(noneMay).isFalse();
            } else if (FindingType.FAILED_REQUESTS.isIn(verdict)) {
                assertThat(noneMay).isEqualTo(round.impact().kind() != Kind.CRASH);
            }
        }
    }

    /** A round is saved only from a test that runs its disturbance on a cluster. */
    @Test
    void eachDisturbanceHasARound() throws IOException {
        Set<String> saved = new TreeSet<>();
        for (String name : SavedRounds.names()) {
            saved.add(SavedRounds.read(name).disturbance());
        }

        assertThat(saved)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Disturbance.values()).map(Disturbance::label).toList());
    }

    static String text(RoundRecord round, JobTried result) {
        Details details = result.details().orElseThrow();
        List<String> lines = new ArrayList<>();
        lines.add("== " + result.disturbance() + ", job " + details.job() + ": " + result.verdict());
        lines.add("reason: " + result.reason());
        lines.add("requests:" + part("sent", result.requests()) + part("failed", result.failedRequests())
                + part("silence", result.longestSilence()) + part("back after", result.backAfter()));
        lines.add("may fail: " + RoundJudge.mayFail(round, result));
        result.findings()
                .forEach(one -> lines.add(one.kind() + " " + one.id() + place(one.location())
                        + part("for", one.duration()) + part("of", one.call()) + ": " + one.text()));
        result.advice()
                .forEach(one -> lines.add(
                        "advice " + one.stanza() + place(one.location()) + ": " + one.why() + "\n" + one.lines()));
        details.asked().forEach(one -> lines.add("asked: " + one));
        details.notChecked().forEach(one -> lines.add("not checked: " + one));
        Stream.of(details.singles(), details.claims()).flatMap(List::stream).forEach(one -> lines.add(one.toString()));
        return lines.stream()
                .map(line -> line.replaceAll("\n(?=.)", "\n    ") + "\n")
                .collect(Collectors.joining());
    }

    private static String place(Optional<Location> location) {
        return part("at", location.map(at -> Path.of(at.file()).getFileName() + ":" + at.line()));
    }

    private static String part(String name, Optional<?> value) {
        return value.map(given -> " " + name + " " + given).orElse("");
    }
}
