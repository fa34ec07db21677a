package io.nonet.pipeline.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Verdict;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.trial.internal.finding.FindingType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EarlyNewsTest {
    private static final Finding MEMORY = FindingType.OUT_OF_MEMORY.finding("OOM Killed");
    private static final Finding REQUESTS = FindingType.FAILED_REQUESTS.finding("3 failed");

    private final List<String> told = new ArrayList<>();
    private final List<Finding> suspicions = new ArrayList<>();
    private final List<Accepted> accepted = new ArrayList<>();
    private final EarlyNews news = new EarlyNews(() -> suspicions, accepted, file -> file, told::add);

    @Test
    void aProblemIsToldWithItsCauseAfterTheFirstRoundThatShowsIt() {
        news.tried(failed("drained-client", REQUESTS, MEMORY));
        assertThat(told).singleElement().asString().contains(MEMORY.text());

        news.tried(failed("rolling-update", REQUESTS, MEMORY));
        assertThat(told).hasSize(1);

        news.tried(failed("lost-client", FindingType.WRITES_LOST.finding("7 are gone")));
        assertThat(told).hasSize(2).last().asString().contains("7 are gone");
    }

    @Test
    void aProblemIsNewsOnlyWhereItIsNotAccepted() {
        accepted.add(new Accepted(List.of(REQUESTS.id()), List.of("drained-client"), "", "known", 1));

        news.tried(failed("drained-client", REQUESTS, MEMORY));
        assertThat(told).isEmpty();

        news.tried(failed("rolling-update", REQUESTS, MEMORY));
        assertThat(told).hasSize(1);
    }

    @Test
    void aPulledImageAddsOnlyItsOwnSuspicions() {
        suspicions.add(REQUESTS);
        news.suspect();
        suspicions.add(0, FindingType.UNMOUNTED_VOLUME.finding("/data"));
        news.suspect();

        assertThat(told).hasSize(2).last().asString().contains("/data");
    }

    private static List<JobTried> failed(String disturbance, Finding... findings) {
        return List.of(new JobTried(
                disturbance,
                Verdict.FAILED,
                "a reason",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(new Details("web", "web.nomad", List.of(), List.of(), List.of(findings), List.of()))));
    }
}
