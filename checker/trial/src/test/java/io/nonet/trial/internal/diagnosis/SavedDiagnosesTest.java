package io.nonet.trial.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.Strategy;
import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Observation.JobTried;
import io.nonet.reports.model.internal.ProblemWords;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.SavedRounds;
import io.nonet.trial.internal.verdict.RoundJudge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What holds for the diagnoses of all rounds that real clusters have recorded. */
class SavedDiagnosesTest {
    /** The text of such a failure has its reason, such as why Nomad cannot place an instance. */
    private static final Set<FindingType> WITH_OWN_REASON =
            Set.of(FindingType.STUCK_DRAIN, FindingType.TEMPLATE_GAVE_UP, FindingType.UNMOUNTED_VOLUME);

    private static final Map<String, List<RoundRecord>> ROUNDS = new TreeMap<>();
    private static final Map<String, List<Problem>> PROBLEMS = new TreeMap<>();

    @BeforeAll
    static void judge() throws IOException {
        for (Path file : SavedRounds.files()) {
            List<RoundRecord> rounds = SavedRounds.readAll(file);
            List<JobTried> results = rounds.stream()
                    .flatMap(round -> RoundJudge.verdicts(round).stream())
                    .toList();
            List<Problem> problems = Diagnoser.of(results).problems();
            if (!problems.isEmpty()) {
                ROUNDS.put(file.getFileName().toString(), rounds);
                PROBLEMS.put(file.getFileName().toString(), problems);
            }
        }
        assertThat(PROBLEMS).hasSizeGreaterThan(40);
    }

    @Test
    void theFirstProblemHasACause() {
        assertThat(PROBLEMS).allSatisfy((file, problems) -> {
            Problem first = problems.get(0);
            assertThat(!first.causes().isEmpty()
                            || WITH_OWN_REASON.stream().anyMatch(type -> type.matches(first.finding())))
                    .as("%s: %s", file, first.title())
                    .isTrue();
            assertThat(first.evidence().get(0).details()).as(file).noneMatch(FindingType.LAST_EVENT::matches);
        });
    }

    @Test
    void noChangeHasALineThatTheFileHas() {
        assertThat(PROBLEMS).allSatisfy((file, problems) -> {
            for (Problem problem : problems) {
                for (Advice change : problem.changes()) {
                    List<String> lines = ProblemWords.lines(change)
                            .lines()
                            .map(line -> line.replace(" ", ""))
                            .toList();
                    group(file, problem, change)
                            .ifPresent(group -> assertThat(lines)
                                    .as("%s: %s", file, group)
                                    .doesNotContainAnyElementsOf(linesOf(group)));
                }
            }
        });
    }

    @Test
    void aLossOfDataGetsOnlyChangesThatKeepData() {
        assertThat(problems(Severity.LOSES_DATA).stream().flatMap(problem -> problem.changes().stream()))
                .isNotEmpty()
                .allMatch(change -> AdviceKind.isAny(change, ResultParts.KEEP_DATA));
    }

    @Test
    void aSingleInstanceGetsAnotherOrTheReasonWhyNot() {
        Set<AdviceKind> another = Set.of(AdviceKind.SECOND_INSTANCE, AdviceKind.CANARY_UPDATE);
        assertThat(problems(Severity.SINGLE_DOWNTIME))
                .isNotEmpty()
                .allMatch(problem -> problem.changes().stream().anyMatch(change -> AdviceKind.isAny(change, another))
                        || ProblemWords.why(problem).orElseThrow().contains("a higher count"));
    }

    private static List<Problem> problems(Severity severity) {
        return PROBLEMS.values().stream()
                .flatMap(List::stream)
                .filter(problem -> problem.severity() == severity)
                .toList();
    }

    private static Optional<Group> group(String file, Problem problem, Advice change) {
        return ROUNDS.get(file).stream()
                .flatMap(round -> round.groups().stream())
                .map(GroupRecord::group)
                .filter(group -> group.job().equals(problem.subject().job())
                        && change.group().equals(Optional.of(group.name())))
                .findFirst();
    }

    /** Those that advice can have, with Nomad's defaults, and without spaces. */
    private static List<String> linesOf(Group group) {
        Strategy update = group.block().update();
        List<String> lines = new ArrayList<>(List.of(
                "count=" + group.block().count(),
                "max_parallel=" + update.maxParallel().orElse(1),
                "health_check=\"" + update.healthCheck().orElse("checks") + "\"",
                "canary=" + update.canary().orElse(0),
                "auto_revert=" + group.revertsByItself(),
                "sticky=" + group.block().disk().isSticky(),
                "migrate=" + group.block().disk().migrates()));
        if (!group.block().placement().spreads().isEmpty()) {
            lines.add("spread{");
        }
        if (group.checks().stream().map(CheckBlock::timeToRestart).anyMatch(Optional::isPresent)) {
            lines.add("check_restart{");
        }
        return lines;
    }
}
